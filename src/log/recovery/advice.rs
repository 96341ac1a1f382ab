//! The advice for the operator of a node that refuses to start.

use crate::log::{FileName, Hole, RecoveryError};

/// One way to go on. The text of a refusal says the same in words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Advice {
    /// Delete this file. No record is lost.
    Delete(FileName),
    /// Put the damaged or missing file back, from a backup or from the place to which it was moved.
    PutBack,
    /// Run `storage allow-vote --accept-data-loss`, and go on without some records.
    AllowVote,
}

/// Why recovery changes nothing, and the ways to go on, the least harmful first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refused {
    pub error: RecoveryError,
    pub advice: Vec<Advice>,
    /// Set if a peer can supply the missing part, so that no operator is needed.
    pub hole: Option<Box<Hole>>,
}

impl RecoveryError {
    pub(super) fn advising(self, advice: impl IntoIterator<Item = Advice>) -> Refused {
        Refused { error: self, advice: advice.into_iter().collect(), hole: None }
    }
}

impl From<RecoveryError> for Refused {
    fn from(error: RecoveryError) -> Refused {
        error.advising([])
    }
}

/// The words for [`Advice::AllowVote`].
pub(crate) const ALLOW_VOTE: &str = "`kraftbed storage allow-vote --accept-data-loss`";
