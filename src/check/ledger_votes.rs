//! Whether a vote still matters, by the winners and the granted votes in the ledger.

use crate::check::allowances::Allowance;
use crate::check::event::Seen;
use crate::check::{Evidence, Ledger};
use crate::ids::{Epoch, ReplicaId, ReplicaKey};
use crate::raft::view::RoleKind;

impl Ledger {
    /// The first node that was seen leading this epoch.
    pub(super) fn winner(&self, epoch: Epoch) -> Option<ReplicaId> {
        self.winners.get(&epoch).copied()
    }

    /// Whether this node has sent its vote of the epoch to another node.
    pub(super) fn has_voted_for_another(&self, epoch: Epoch, node: usize) -> bool {
        self.granted(epoch, node).is_some_and(|candidate| candidate.id.0 as usize != node)
    }
}

impl Seen<'_> {
    /// The id of the observed node.
    pub(super) fn own_id(&self) -> ReplicaId {
        ReplicaId(self.observation.node as u32)
    }

    /// Whether the node's vote for this candidate can elect no node any more.
    pub(super) fn is_void_vote(&self, epoch: Epoch, candidate: ReplicaId) -> bool {
        // A view may lag behind the node's messages.
        let may_campaign =
            self.state().is_some_and(|it| it.epoch < epoch || (it.epoch, it.role) == (epoch, RoleKind::Candidate));
        let has_given_up = candidate == self.own_id() && !may_campaign;
        self.ledger.is_shown(Evidence::ROLE | Evidence::EPOCH)
            && self.ledger.winner(epoch).map_or(has_given_up, |winner| winner != candidate)
    }

    /// The reason why it does no harm that the node's vote of this epoch changes, if there is one.
    pub(super) fn harmless_change_of_vote(
        &self,
        epoch: Epoch,
        from: ReplicaId,
        to: Option<ReplicaId>,
    ) -> Option<Allowance> {
        if self.is_void_vote(epoch, from) {
            return Some(Allowance::VoidVote);
        }
        let (own, mirror) = (self.own_id(), self.ledger.node(self.observation.node)?);
        let is_unsent = match self.ledger.is_shown(Evidence::MESSAGES) {
            _ if from == own => mirror.campaigned_in < epoch && self.ledger.winner(epoch) != Some(own),
            true => !self.ledger.has_granted(epoch, ReplicaKey::of(own), from),
            // Without labels, only the second write with which a node enters an epoch is known to replace such a vote.
            false => self.allows(Allowance::SeparateVoteWrites) && (to == Some(own) || mirror.before?.epoch < epoch),
        };
        is_unsent.then_some(Allowance::UnsentVote)
    }
}
