//! The properties file of one node of a local quorum. A change replaces the lines of one key, and leaves the user's other lines
//! and comments as they are.

use std::path::PathBuf;

use crate::node::Properties;
use crate::node::settings::ServerConfig;
use crate::node::settings::properties::without_key;
use crate::real_quorum::members::property_line;
use crate::real_quorum::quorum::QuorumError;
use crate::server::config_file;

/// A file in memory.
#[derive(Clone, Debug)]
pub(super) struct NodeFile {
    pub node: u16,
    pub path: PathBuf,
    bytes: Vec<u8>,
    properties: Properties,
}

impl NodeFile {
    /// Fails only on a malformed escape or encoding. [`NodeFile::settings`] checks the values.
    pub fn parse(node: u16, path: PathBuf, bytes: Vec<u8>) -> Result<NodeFile, QuorumError> {
        match Properties::parse(&bytes) {
            Ok(properties) => Ok(NodeFile { node, path, bytes, properties }),
            Err(error) => Err(QuorumError::Properties { file: path, why: error.to_string() }),
        }
    }

    /// Gives a key this value, unless it has it.
    pub fn set(&mut self, key: &str, value: &str) {
        if self.value(key) == Some(value) {
            return;
        }
        let mut bytes = without_key(&self.bytes, key);
        bytes.extend(property_line(key, value).bytes());
        self.replace(bytes);
    }

    /// Removes all lines of a key.
    pub fn remove(&mut self, key: &str) {
        if self.properties.find(key).is_some() {
            self.replace(without_key(&self.bytes, key));
        }
    }

    /// The value that counts, without blanks at its ends.
    pub fn value(&self, key: &str) -> Option<&str> {
        self.properties.find(key).map(|property| property.value.trim())
    }

    /// The properties, with their variables not replaced.
    pub fn properties(&self) -> &Properties {
        &self.properties
    }

    /// The content to write.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// The settings that the node would read.
    pub fn settings(&self) -> Result<ServerConfig, QuorumError> {
        config_file::settings_of(self.properties.clone(), &[]).map_err(|why| self.error(why))
    }

    /// An error in this file.
    pub fn error(&self, why: String) -> QuorumError {
        QuorumError::Properties { file: self.path.clone(), why }
    }

    fn replace(&mut self, bytes: Vec<u8>) {
        self.properties = Properties::parse(&bytes).expect("invariant: whole, well-formed lines were exchanged");
        self.bytes = bytes;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_leaves_the_other_lines_alone() {
        let text = "# Mine.\r\nverbose = true\n\nlog.dirs=a,\\\n  b\n! verbose=old\nverbose:TRUE\nlast=1\\";
        let mut file = NodeFile::parse(1, PathBuf::new(), text.into()).unwrap();
        file.set("last", "1");
        assert_eq!(file.bytes(), text.as_bytes());
        file.set("verbose", "false");
        file.remove("log.dirs");
        assert_eq!(String::from_utf8_lossy(file.bytes()), "# Mine.\n\n! verbose=old\nlast=1\\\n\nverbose=false\n");
        assert_eq!((file.value("last"), file.value("verbose")), (Some("1"), Some("false")));
    }
}
