//! The state of R11. Only `recovering.rs` changes it; the roles ask whether the replica may vote.

use crate::ids::{Epoch, Offset};
use crate::raft::VoterSet;
use crate::raft::calls::Peer;
use crate::time::Instant;

/// The state of a replica that may have forgotten its votes. The default is a replica that has lost nothing.
#[derive(Debug, Default)]
pub(in crate::raft) struct VoteRecovery {
    /// The answers of the other voters, while this voter has no quorum-state.
    pub(super) inquiry: Option<Inquiry>,
    pub(super) loss: Option<Loss>,
    /// When a voter that does not vote repeats its note about that.
    pub(super) reminder: Option<Instant>,
}

/// A loss of synced data that no later leader has repaired yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Loss {
    /// The highest epoch this replica may have taken part in.
    pub above: Epoch,
    /// The high watermark that a leader of a later epoch has reported. The recovery ends when the log is flushed up to
    /// it.
    pub until_flushed: Option<Offset>,
}

/// The question of a replica without a quorum-state, and the epochs that others have answered since this process started.
#[derive(Debug)]
pub(super) struct Inquiry {
    pub kind: InquiryKind,
    /// The voters that must answer.
    pub voters: VoterSet,
    pub heard: Vec<(Peer, Epoch)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum InquiryKind {
    /// The replica may have voted by its id, so all other voters must answer.
    Static,
    /// The bootstrap checkpoint names the replica's key. Any epoch above 0 ends the inquiry, also that of a bootstrap server.
    Initial,
    /// The replica needs a new key, and may take none.
    Endless,
}

impl VoteRecovery {
    /// Whether this replica neither votes nor campaigns, because it may have forgotten its votes.
    pub fn withholds_vote(&self) -> bool {
        self.is_recovering() || self.is_unsure()
    }

    /// Whether this voter has no quorum-state, and waits for the epochs of the other voters.
    pub fn is_unsure(&self) -> bool {
        self.inquiry.is_some()
    }

    /// Whether this replica has lost synced data, and waits for a leader to restore it.
    pub fn is_recovering(&self) -> bool {
        self.loss.is_some()
    }

    /// When the next note about the withheld vote is due.
    pub fn deadline(&self) -> Option<Instant> {
        self.reminder
    }
}

impl Inquiry {
    /// Keeps the highest epoch that this peer has answered.
    pub fn hear(&mut self, from: Peer, epoch: Epoch) {
        match self.heard.iter_mut().find(|(known, _)| *known == from) {
            Some((_, known)) => *known = epoch.max(*known),
            None => self.heard.push((from, epoch)),
        }
    }

    /// Whether this peer has answered.
    pub fn has_heard(&self, voter: Peer) -> bool {
        self.heard.iter().any(|(known, _)| *known == voter)
    }

    /// The highest epoch in any answer.
    pub fn epoch_max(&self) -> Epoch {
        self.heard.iter().map(|&(_, epoch)| epoch).max().unwrap_or(Epoch::ZERO)
    }
}
