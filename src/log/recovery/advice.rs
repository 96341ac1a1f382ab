//! The advice for the operator of a node that refuses to start.

use crate::log::{FileName, RecoveryError};

/// One way to go on. The text of a refusal says the same in words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Advice {
    /// Delete this file. No record is lost.
    Delete(FileName),
    /// Put the damaged or missing file back, from a backup or from the place to which it was moved.
    PutBack,
    /// Start the node with an empty directory, if another voter has the records.
    CopyFromVoter,
    /// Delete this file, and go on without some records.
    AcceptLoss(FileName),
    /// Run `storage allow-vote --accept-data-loss`, and go on without some records.
    AllowVote,
}

/// Why recovery changes nothing, and the ways to go on, the least harmful first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refused {
    pub error: RecoveryError,
    pub advice: Vec<Advice>,
}

impl RecoveryError {
    pub(super) fn advising(self, advice: impl IntoIterator<Item = Advice>) -> Refused {
        Refused { error: self, advice: advice.into_iter().collect() }
    }
}

impl From<RecoveryError> for Refused {
    fn from(error: RecoveryError) -> Refused {
        error.advising([])
    }
}

/// The words for [`Advice::CopyFromVoter`], after a condition.
pub(crate) const COPY_FROM_VOTER: &str = "move the log directory away and start this node with an empty one, so that it copies the \
    log from the leader. In a dynamic quorum, then run the commands that `quorum describe --replication` shows. Keep the old \
    directory until the node votes again";

/// The words for [`Advice::AllowVote`].
pub(crate) const ALLOW_VOTE: &str = "`kraftbed storage allow-vote --accept-data-loss`";
