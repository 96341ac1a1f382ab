//! Resigned: has led this epoch and stepped down. Tells the voters which of them should lead next, and never votes in
//! this epoch.

use crate::ids::{ReplicaId, ReplicaKey};
use crate::plant::Plant;
use crate::raft::Request;
use crate::raft::calls::{Peer, SentRequest};
use crate::raft::context::{Context, next_epoch};
use crate::raft::message::EndQuorumEpochRequest;
use crate::raft::role::next::{Next, Transition};
use crate::time::Instant;

/// The state of a former leader.
#[derive(Debug)]
pub(in crate::raft) struct Resigned {
    /// The suggested next leaders, best first. Empty after a restart, so that all voters campaign at once.
    pub successors: Vec<ReplicaKey>,
    /// The voters that have not acknowledged the resignation.
    pub untold: Vec<ReplicaId>,
    pub election_deadline: Instant,
}

impl Resigned {
    /// Moves to the next epoch after an election timeout.
    pub fn poll(&mut self, ctx: &mut Context) -> Next {
        if self.election_deadline <= ctx.instant() {
            // KAFKA-17642: moves to the next epoch without campaigning for it, unless the node is shutting down.
            match next_epoch(ctx.election.epoch) {
                Some(epoch) if !ctx.shutdown.is_requested() && !ctx.plants().contains(Plant::ResignedForever) => {
                    return Next::Become(Transition::Unattached { epoch, leader: None });
                }
                _ => self.election_deadline = ctx.random_election_deadline(),
            }
            // There is no successor yet. The voters that know of the resignation may have stopped, too, which only another
            // request shows.
            if ctx.shutdown.is_requested() {
                self.untold = ctx.remote_voters().map(|voter| voter.key.id).collect();
            }
        }
        for index in 0..self.untold.len() {
            let id = self.untold[index];
            if !ctx.calls.is_ready(Peer::Replica(id)) {
                continue;
            }
            let request = EndQuorumEpochRequest {
                epoch: ctx.election.epoch,
                leader: Some(ctx.key.id),
                successors: self.successors.clone(),
                endpoints: ctx.config.listeners.clone(),
            };
            ctx.send_to_voter(id, SentRequest::EndQuorumEpoch, Request::EndQuorumEpoch(request));
        }
        Next::Stay
    }

    /// A voter has acknowledged the resignation.
    pub fn on_told(&mut self, ctx: &Context, from: Peer) {
        self.untold.retain(|id| Peer::Replica(*id) != from && !ctx.plants().contains(Plant::ResignationToldOnce));
    }
}
