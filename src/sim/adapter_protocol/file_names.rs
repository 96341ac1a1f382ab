//! Checks the names that another core gives its files.

use crate::log::FileName;
use crate::sim::HostId;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::file_limits::NAMES_MAX;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::{ForeignNodes, Rule};
use crate::sim::disk::tree::ROOT_PATH;
use crate::sim::hosts::Host;

impl ForeignNodes<'_> {
    pub(crate) fn file_named(&mut self, host: HostId, name: &str) -> Result<FileName, Breach> {
        let is_wrong =
            |name: &str| matches!(name, "" | "." | "..") || name.len() > NAME_BYTES_MAX || name.contains(['/', '\0']);
        let is_path =
            || self.has_feature(host, Feature::Directories) && (name == ROOT_PATH || !name.split('/').any(is_wrong));
        match is_wrong(name) && !is_path() {
            true => Err((
                Rule::ReferencesExist,
                format!("no file can be called {name:?}: a name has 1 to {NAME_BYTES_MAX} bytes without `/`"),
            )),
            false => match self.file(host, name) {
                FileName::Numbered(NAMES_MAX..) => Err((
                    Rule::ValidJson,
                    format!("a node uses at most {NAMES_MAX} names of files in a run, and {name:?} is one more"),
                )),
                file => Ok(file),
            },
        }
    }

    pub(crate) fn file_there(&mut self, host: &Host, name: &str) -> Result<FileName, Breach> {
        let file = self.file_named(host.id, name)?;
        let is_there = host.disk.names.contains_key(&file);
        is_there.then_some(file).ok_or_else(|| (Rule::ReferencesExist, format!("the node has no file {name:?}")))
    }

    /// The file that a `stored` names. In a tree it has the number of its inode, which no rename changes.
    pub(crate) fn stored_file(&mut self, host: &Host, path: Option<&str>) -> Result<FileName, Breach> {
        let path = path.ok_or_else(|| (Rule::ValidJson, "`stored` lacks its `file`".to_owned()))?;
        match &host.disk.tree {
            Some(tree) => tree.find(path).map(FileName::Numbered).map_err(|what| (Rule::ReferencesExist, what)),
            None => self.file_named(host.id, path),
        }
    }
}

/// The longest name of a file.
const NAME_BYTES_MAX: usize = 255;
