//! Damage to the synced bytes of one file of a tree.

use crate::sim::decide::Stream;
use crate::sim::disk::tree::Tree;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FileDamage {
    ChangedByte,
    LostTail,
}

impl Tree {
    /// Damages a file directly after a power loss, and says how. `None` if all files have only zeros.
    pub fn damage(&mut self, kind: FileDamage, stream: &mut Stream) -> Option<String> {
        let files = self.listing().into_iter().filter_map(|(path, id, content)| Some((path, id, content?.parts())));
        let mut files = Vec::from_iter(files.filter(|(.., parts)| !parts.is_empty()));
        if files.is_empty() {
            return None;
        }
        let (path, id, parts) = files.swap_remove(stream.index(files.len()));
        // Zeros behind the data are mostly unused space, where damage tests nothing.
        let (from, bytes) = &parts[stream.index(parts.len())];
        let used = bytes.iter().rposition(|byte| *byte != 0).expect("invariant: a part is not all zeros") + 1;
        let (file, index) = (self.inode_mut(id), stream.index(used));
        let at = from + index as u64;
        let what = match kind {
            FileDamage::ChangedByte => {
                file.platter.write(at, &vec![bytes[index] ^ (1 << stream.index(8))].into());
                format!("byte {at} of {path} is changed")
            }
            FileDamage::LostTail => {
                let what = format!("{path} is cut to {at} of {} bytes", file.platter.length);
                file.platter.resize(at);
                what
            }
        };
        file.cache = file.platter.clone();
        Some(what)
    }
}
