//! Only the leader of an epoch sends appends in it. A follower takes the sender of an append for its leader, and obeys it.
//!
//! A core may send its first appends before it shows its role. So an append is judged at the sender's next step, and the votes
//! of a majority count as the role.

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::election::Kind;
use crate::ids::{Epoch, ReplicaKey};
use crate::raft::voters::VoterSet;

/// The receiver and the epoch of an append that a node has sent in its last step, and not as a known leader.
#[derive(Debug, Default)]
pub(super) struct DoubtfulAppend(Option<(usize, Epoch)>);

impl DoubtfulAppend {
    /// Follows an event of the node, and returns the violation if it has not won the epoch of such an append.
    pub fn observe(&mut self, seen: &Seen<'_>) -> Option<Kind> {
        let ObservedEvent::ActsAsLeader { follower, epoch } = seen.observation.what else {
            // A process that has ended during its step has not shown its last role.
            let (follower_node, epoch) = self.0.take().filter(|_| seen.state().is_some())?;
            let leader_node = seen.ledger.winner(epoch);
            return (!has_won(seen, epoch)).then_some(Kind::AppendOfNoLeader { epoch, follower_node, leader_node });
        };
        if !has_won(seen, epoch) {
            self.0.get_or_insert((follower, epoch));
        }
        None
    }
}

fn has_won(seen: &Seen<'_>, epoch: Epoch) -> bool {
    let own = seen.own_id();
    let has_voted = |voter: &ReplicaKey| voter.id == own || seen.ledger.has_granted(epoch, *voter, own);
    let is_majority = |voters: &VoterSet| voters.keys().filter(has_voted).count() >= voters.majority();
    let sets = || seen.ledger.node(seen.observation.node).map(|it| it.voters.majorities(|record| record.epoch < epoch));
    seen.ledger.winner(epoch).map_or_else(|| sets().is_some_and(|sets| sets.iter().all(is_majority)), |it| it == own)
}
