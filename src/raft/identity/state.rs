//! The state of R28. Only `identity.rs` changes it.

use crate::log::{Beginning, FoundSnapshots, LogId, LogIdentity};

#[derive(Debug)]
pub(in crate::raft) struct Identity {
    /// `None` while the log is empty, and if it was cleaned before any node stored its id.
    pub log: Option<LogIdentity>,
    pub(super) beginning: Beginning,
}

impl Identity {
    /// The state of a recovered log. The start has stored its id if that is final.
    pub fn new(found: &FoundSnapshots) -> Identity {
        let tentative = found.beginning.id.map(LogIdentity::Tentative);
        Identity { log: found.own.log_id.map(LogIdentity::Final).or(tentative), beginning: found.beginning }
    }

    /// The id of the log, once it is final.
    pub fn final_id(&self) -> Option<LogId> {
        self.log?.final_id()
    }

    /// Whether a later leader may still replace the first batch.
    pub fn is_tentative(&self) -> bool {
        matches!(self.log, Some(LogIdentity::Tentative(_)))
    }
}
