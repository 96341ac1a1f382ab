//! Checks the names that another core gives its files.

use crate::log::FileName;
use crate::sim::HostId;
use crate::sim::cluster::foreign::file_limits::NAMES_MAX;
use crate::sim::disk::tree::ROOT_PATH;
use crate::sim::foreign::features::Feature;
use crate::sim::foreign::host::Breach;
use crate::sim::foreign::{ForeignNodes, Rule};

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
}

/// The longest name of a file.
const NAME_BYTES_MAX: usize = 255;
