//! The errors that a round can find, in words.

use std::fmt;
use std::io;
use std::process::ExitStatus;
use std::time::Duration;

use crate::real_quorum::members::{ExitedNode, SystemError, system};
use crate::server::load::reading::ReadError;

/// An error that a round found, or the reason why it could not go on.
#[derive(Debug)]
pub enum RoundError {
    /// The operating system refuses.
    System(SystemError),
    /// A process that should run has ended.
    Died { node: u16, status: ExitStatus, last_line: String },
    /// A node that was asked to stop did not, or not with 0.
    BadEnd { node: u16, how: String },
    /// No node leads, or nodes do not catch up, in time.
    NoQuiet { what: String },
    /// No record was acknowledged in time.
    NoAck { within: Duration },
    /// A node uses more memory than its requests justify.
    Swollen { node: u16, mebibytes: u64, owed: u64 },
    /// The log cannot be read.
    Unreadable { what: String },
    /// The log differs from the acknowledgements.
    Wrong { place: String, what: String },
}

impl RoundError {
    /// A read that the system or an interrupt has ended says nothing about the log.
    pub(super) fn of_read(error: ReadError) -> RoundError {
        match error {
            ReadError::System(source) => system("read the log", source).into(),
            error => RoundError::Unreadable { what: error.to_string() },
        }
    }

    /// Whether it is a broken promise, and not a lack of progress or of resources.
    pub fn is_violation(&self) -> bool {
        match self {
            RoundError::Wrong { .. } | RoundError::Unreadable { .. } => true,
            RoundError::Died { .. } | RoundError::BadEnd { .. } => !self.is_environment(),
            _ => false,
        }
    }

    /// Whether nothing is known to be wrong with the quorum: the testbed could not go on, or the disk is full.
    pub fn is_environment(&self) -> bool {
        match self {
            RoundError::System(_) => true,
            RoundError::Died { last_line, .. } | RoundError::BadEnd { how: last_line, .. } => {
                FULL.into_iter().any(|code| last_line.contains(&io::Error::from_raw_os_error(code).to_string()))
            }
            _ => false,
        }
    }

    /// Whether a node ended as it does when it refuses its properties, or when its port is in use.
    pub fn is_refusal(&self) -> bool {
        matches!(self, RoundError::Died { status, .. } if status.code() == Some(1))
    }
}

impl fmt::Display for RoundError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RoundError::System(error) => error.fmt(f),
            RoundError::Died { node, status, last_line } => {
                write!(f, "node {node} died by itself, {status}: {last_line}")
            }
            RoundError::BadEnd { node, how } => write!(f, "node {node} was asked to stop: {how}"),
            RoundError::NoQuiet { what } => write!(f, "the quorum does not come to rest: {what}"),
            RoundError::NoAck { within } => {
                write!(f, "no record that was sent after the fault is acknowledged within {within:?}")
            }
            RoundError::Swollen { node, mebibytes, owed } => {
                write!(f, "node {node} holds {mebibytes} MiB of memory, the limit is {owed}")
            }
            RoundError::Unreadable { what } => f.write_str(what),
            RoundError::Wrong { place, what } => write!(f, "{place}: {what}"),
        }
    }
}

impl std::error::Error for RoundError {}

impl From<SystemError> for RoundError {
    fn from(error: SystemError) -> RoundError {
        RoundError::System(error)
    }
}

impl From<ExitedNode> for RoundError {
    fn from(ExitedNode { node, status, last_line }: ExitedNode) -> RoundError {
        RoundError::Died { node, status, last_line }
    }
}

/// Linux's codes for a full disk and for a full quota. (ENOSPC, EDQUOT)
const FULL: [i32; 2] = [28, 122];

#[cfg(test)]
mod tests {
    use std::os::unix::process::ExitStatusExt;

    use super::*;

    #[test]
    fn a_node_may_end_when_the_disk_is_full() {
        let died = |last_line: &str| RoundError::Died {
            node: 1,
            status: ExitStatus::from_raw(1 << 8),
            last_line: last_line.to_owned(),
        };
        let full = died("Exiting: cannot write 0.log: No space left on device (os error 28); the node stops");
        assert_eq!((full.is_violation(), full.is_environment()), (false, true));
        let stopped = RoundError::BadEnd { node: 1, how: format!("exit status: 1: {full}") };
        assert_eq!((stopped.is_violation(), stopped.is_environment()), (false, true));
        let panicked = died("thread 'main' panicked");
        assert_eq!((panicked.is_violation(), panicked.is_environment()), (true, false));
    }
}
