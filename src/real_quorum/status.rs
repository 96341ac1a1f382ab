//! The status that a node sends to the process that has started it, after each change.
//!
//! Polling would miss short roles, and would load the node. A status is nine numbers of eight bytes, big-endian, in the order of
//! the fields. A missing number has all bits set.

use std::io::{self, Read};

use crate::ids::{Epoch, Offset, ReplicaId};
use crate::node::Node;
use crate::raft::view::{RoleKind, VoteRight};
use crate::trace::states::NodeSet;

/// The state of a node, as far as steps and checks look at it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Status {
    pub role: RoleKind,
    pub epoch: Epoch,
    pub leader: Option<ReplicaId>,
    pub high_watermark: Option<Offset>,
    pub log_start: Offset,
    pub flushed: Offset,
    pub log_end: Offset,
    /// The set in force at the high watermark.
    pub voters: NodeSet,
    pub may_vote: bool,
}

/// The node's side: it writes to its stdin, which is a socket.
#[derive(Debug, Default)]
pub(crate) struct StatusTeller {
    told: Option<Status>,
}

impl StatusTeller {
    /// Sends the status, if it has changed.
    pub fn tell(&mut self, node: &Node) {
        let status = Status::of(node);
        if self.told.replace(status) != Some(status) {
            // The parent no longer listens if it was interrupted.
            let _ = rustix::io::retry_on_intr(|| rustix::io::write(io::stdin(), &status.encode()));
        }
    }
}

impl Status {
    /// The next status; `None` at the end of the stream, or after bytes that are no status.
    pub fn read(from: &mut impl Read) -> Option<Status> {
        let mut bytes = [[0; 8]; 9];
        from.read_exact(bytes.as_flattened_mut()).ok()?;
        let [role, epoch, leader, high_watermark, log_start, flushed, log_end, voters, may_vote] =
            bytes.map(u64::from_be_bytes);
        Some(Status {
            role: *RoleKind::ALL.get(usize::try_from(role).ok()?)?,
            epoch: Epoch(epoch.try_into().ok()?),
            leader: u32::try_from(leader).ok().map(ReplicaId),
            high_watermark: (high_watermark != MISSING).then_some(Offset(high_watermark)),
            log_start: Offset(log_start),
            flushed: Offset(flushed),
            log_end: Offset(log_end),
            voters: NodeSet(voters.try_into().ok()?),
            may_vote: may_vote == 1,
        })
    }

    fn of(node: &Node) -> Status {
        let (replica, view) = (node.replica(), node.replica().view());
        let voters = replica.voter_history().at(view.high_watermark.unwrap_or_default());
        Status {
            role: view.role,
            epoch: view.epoch,
            leader: view.leader,
            high_watermark: view.high_watermark,
            log_start: view.log_start,
            flushed: view.flushed,
            log_end: view.log_end,
            voters: voters.keys().map(|key| key.id.0).collect(),
            may_vote: replica.vote_right() == VoteRight::Voter,
        }
    }

    fn encode(&self) -> Vec<u8> {
        let numbers = [
            self.role as u64,
            self.epoch.0.into(),
            self.leader.map_or(MISSING, |leader| leader.0.into()),
            self.high_watermark.map_or(MISSING, |end| end.0),
            self.log_start.0,
            self.flushed.0,
            self.log_end.0,
            self.voters.0.into(),
            self.may_vote.into(),
        ];
        numbers.map(u64::to_be_bytes).concat()
    }
}

const MISSING: u64 = u64::MAX;
