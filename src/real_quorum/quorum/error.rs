//! Why a local quorum could not be started, or did not end well.

use std::path::PathBuf;
use std::time::Duration;
use std::{fmt, io};

use crate::real_quorum::members::SystemError;
use crate::server::data::files::FileError;

/// The error of `quorum start`.
#[derive(Debug)]
#[non_exhaustive]
pub enum QuorumError {
    /// A file or a process could not be made.
    System(SystemError),
    /// More nodes than ports above the first.
    Ports,
    /// A node of this quorum runs already, or its files cannot be read.
    File(FileError),
    /// Another command runs the quorum in this folder.
    Running {
        directory: PathBuf,
    },
    /// The quorum needs the name of a file that kraftbed did not write.
    Foreign {
        file: PathBuf,
    },
    /// The properties of a node cannot be read.
    Missing {
        file: PathBuf,
        source: io::Error,
    },
    /// These properties are wrong, or would be with the options of this start.
    Properties {
        file: PathBuf,
        why: String,
    },
    /// An override contradicts a setting on which the node's data depends.
    Contradiction {
        file: PathBuf,
        what: &'static str,
        stored: String,
        asked: String,
    },
    /// The static quorum in this folder has another number of nodes.
    OtherSize {
        directory: PathBuf,
        nodes: usize,
    },
    /// The dynamic quorum in this folder would run without this voter.
    VoterLeftOut {
        directory: PathBuf,
        node: u16,
    },
    /// The quorum in this folder is not dynamic.
    Static {
        directory: PathBuf,
    },
    /// No node of the quorum in this folder has data. `data` is the directory of node 1.
    DataGone {
        directory: PathBuf,
        data: PathBuf,
    },
    AllDied,
    /// Nodes that did not stop in time were killed.
    Killed {
        nodes: Vec<u16>,
        after: Duration,
    },
    /// No leader was elected in time.
    NoLeader {
        after: Duration,
    },
}

impl fmt::Display for QuorumError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            QuorumError::System(error) => error.fmt(f),
            QuorumError::Ports => write!(f, "the last node's port would be above 65535"),
            QuorumError::File(error) => error.fmt(f),
            QuorumError::Running { directory } => write!(f, "the quorum in {} runs already", directory.display()),
            QuorumError::Foreign { file } => write!(
                f,
                "{}: the quorum needs this name, but `quorum start` has no record of writing it. Move it away, or name \
                 another folder with --dir",
                file.display()
            ),
            QuorumError::Missing { file, source } => {
                write!(f, "{}: {source}. It has the settings of a node of this quorum: put it back", file.display())
            }
            QuorumError::Properties { file, why } => write!(f, "{}: {why}", file.display()),
            QuorumError::Contradiction { file, what, stored, asked } => write!(
                f,
                "{}: {what} is {stored}, but --override asks for {asked}. The node's records depend on it: leave the \
                 override out, or name another folder with --dir",
                file.display()
            ),
            QuorumError::OtherSize { directory, nodes } => write!(
                f,
                "the quorum in {} was started with --nodes {nodes}. With another number, it could lose records: leave \
                 --nodes out, or name another folder with --dir",
                directory.display()
            ),
            QuorumError::VoterLeftOut { directory, node } => write!(
                f,
                "--nodes leaves out node {node}, which is a voter of the quorum in {}. Start it without --nodes, and first run \
                 `remove-controller --controller-id {node}`",
                directory.display()
            ),
            QuorumError::Static { directory } => write!(
                f,
                "{}: this quorum is static. Start it without --dynamic, and run `features upgrade --feature \
                 kraft.version=1`",
                directory.display()
            ),
            QuorumError::DataGone { directory, data } => write!(
                f,
                "the quorum in {} has run before, but no node has its data: that of node 1 is expected in {}. Put the data \
                 back, or delete the folder to begin an empty quorum",
                directory.display(),
                data.display()
            ),
            QuorumError::AllDied => write!(f, "every node has died"),
            QuorumError::Killed { nodes, after } => {
                write!(f, "killed nodes that did not stop within {after:?}: {nodes:?}")
            }
            QuorumError::NoLeader { after } => write!(f, "no node leads after {after:?}"),
        }
    }
}

impl std::error::Error for QuorumError {}

impl From<SystemError> for QuorumError {
    fn from(error: SystemError) -> QuorumError {
        QuorumError::System(error)
    }
}
