//! How far a shutdown has come. All roles read it.

use crate::log::DiskSeq;
use crate::time::Instant;

/// The stages of a shutdown, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::raft) enum ShutdownStage {
    NotRequested,
    /// Waits until another node leads, at most until this time.
    Until(Instant),
    /// Waits for the last disk operation.
    Closing(DiskSeq),
    Stopped,
}

impl ShutdownStage {
    /// Whether the driver has asked the replica to stop.
    pub fn is_requested(self) -> bool {
        self != ShutdownStage::NotRequested
    }

    /// Whether the replica has emitted its last disk operation. It neither changes its role nor writes from then on.
    pub fn is_closing(self) -> bool {
        matches!(self, ShutdownStage::Closing(_) | ShutdownStage::Stopped)
    }

    /// When the wait for a successor ends.
    pub fn deadline(self) -> Option<Instant> {
        match self {
            ShutdownStage::Until(deadline) => Some(deadline),
            ShutdownStage::NotRequested | ShutdownStage::Closing(_) | ShutdownStage::Stopped => None,
        }
    }
}
