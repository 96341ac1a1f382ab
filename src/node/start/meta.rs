//! Writes a lost `meta.properties` again, if the quorum has other voters.
//!
//! The properties name the node and the cluster. The directory may be another node's, so the node also gives up its quorum-state,
//! and earns its vote back as after a lost disk (R11). It keeps its log, whose id tells it from the log of another quorum (R28).

use bytes::Bytes;

use crate::ids::{DirectoryId, Endpoint};
use crate::log::checkpoint::{read_meta, write_meta};
use crate::log::{Directory, FileName, FileOp, FileRange, Layout, OwnProperties};
use crate::node::start::{Machine, ReadError, StartSettings, meta_of, read_around_errors, recorded_voters, recover};
use crate::time::Timestamp;

/// The operations that give the directory this id; `None` if the file is intact, or an operator must put it back.
pub(super) fn rewrite(
    settings: &StartSettings,
    id: DirectoryId,
    files: &[(FileName, u64)],
    machine: &mut impl Machine,
) -> Option<Vec<FileOp>> {
    let file = FileName::MetaProperties;
    let length = files.iter().find(|(listed, _)| *listed == file).map_or(0, |(_, length)| *length);
    let text = read_around_errors(machine, FileRange { file, at: 0, length: length.min(META_BYTES_MAX) }).ok()?;
    if read_meta(&text).is_ok() || !settings.names_cluster {
        return None;
    }
    let meta = meta_of(&settings.config, id);
    let text = Bytes::from(write_meta(&meta));
    let mut files = Vec::from_iter(files.iter().copied().filter(|(listed, _)| *listed != file));
    files.push((file, text.len() as u64));
    let machine = &mut WithMeta { machine, text };
    let recorded = recorded_voters(settings, &files, machine);
    // A hole may hide the record that names another voter.
    let has_hole = recover(settings, &files, machine, Timestamp(0)).is_err_and(|refusal| refusal.hole().is_some());
    let voters = recorded.as_ref().unwrap_or(&settings.config.raft.voters);
    if voters.len() == 1 && voters.find(meta.node_id).is_some() && !has_hole {
        return None;
    }
    // With its former key, the node asks the leader by itself to replace that key.
    let former = voters.find(meta.node_id).and_then(|voter| voter.key.directory).filter(|former| *former != id);
    let own = OwnProperties { former_directories: Vec::from_iter(former), log_id: None };
    let mut operations =
        vec![FileOp::Remove { file: FileName::QuorumState }, FileOp::SyncDirectory(Directory::Partition)];
    operations.extend(Layout::replace_meta(&meta, &own));
    Some(operations)
}

/// A machine on which `meta.properties` has this text.
struct WithMeta<'a, M> {
    machine: &'a mut M,
    text: Bytes,
}

impl<M: Machine> Machine for WithMeta<'_, M> {
    fn read(&mut self, range: FileRange) -> Result<Bytes, ReadError> {
        if range.file == FileName::MetaProperties { Ok(self.text.clone()) } else { self.machine.read(range) }
    }

    fn has_file(&self, name: &str) -> bool {
        self.machine.has_file(name)
    }

    fn resolves(&self, endpoint: &Endpoint) -> bool {
        self.machine.resolves(endpoint)
    }
}

/// No `meta.properties` is longer.
const META_BYTES_MAX: u64 = 1 << 16;
