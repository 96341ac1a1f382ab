//! The acknowledgements of a core with tasks. A stalled task may show a commit when its node has left the epoch, and these tell
//! whether that commit was right.

use crate::check::allowances::Allowance;
use crate::check::{BatchMark, Ledger};
use crate::ids::{Epoch, Offset, ReplicaKey};
use crate::raft::voters::VoterSet;

impl Ledger {
    /// A follower tells this leader that their logs are equal below `end`.
    pub(super) fn enter_acknowledgement(&mut self, follower: usize, epoch: Epoch, (leader, end): (usize, Offset)) {
        if !self.allows(follower, Allowance::TaskStalls) {
            return;
        }
        for node in [leader, follower] {
            let known = self.acknowledged.entry((epoch, node)).or_default();
            *known = end.max(*known);
        }
    }

    /// Whether a majority of each set has acknowledged a batch in the batch's own epoch. Later copies commit nothing (Raft figure 8).
    pub(super) fn is_acknowledged(&self, sets: &[VoterSet], mark: &BatchMark) -> bool {
        let has_it = |key: &ReplicaKey| self.acknowledged.get(&(mark.epoch, key.id.0 as usize)) >= Some(&mark.end);
        sets.iter().all(|voters| voters.keys().filter(has_it).count() >= voters.majority())
    }
}
