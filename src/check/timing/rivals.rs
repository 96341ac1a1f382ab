//! Reads a pre-vote as its receiver must, for the properties that judge the turns of voters (R30).

use std::cmp::Ordering;

use crate::check::Mirror;
use crate::ids::ReplicaId;
use crate::raft::message::Request;

/// Another voter that asks for a pre-vote in the receiver's epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Rival {
    pub id: ReplicaId,
    /// How its log compares with the receiver's.
    pub log: Ordering,
}

impl Rival {
    /// The sender of this request, if it is a rival of this node.
    pub fn of(mirror: &Mirror, request: &Request) -> Option<Rival> {
        let (Request::Vote(vote), Some(state)) = (request, mirror.state) else { return None };
        let sender = vote.candidate.filter(|sender| mirror.voters().contains(*sender))?;
        let log = (vote.last_epoch?, vote.last_offset?).cmp(&(state.last_epoch, state.log_end));
        (vote.pre_vote && vote.epoch == state.epoch).then_some(Rival { id: sender.id, log })
    }

    /// Whether the rival starts its election before this node does.
    pub fn goes_before(self, node: usize) -> bool {
        self.log == Ordering::Greater || self.log == Ordering::Equal && (self.id.0 as usize) < node
    }
}
