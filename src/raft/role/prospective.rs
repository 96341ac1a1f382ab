//! Prospective: asks whether it would win an election, before it disturbs the quorum with a new epoch (KIP-996).
//!
//! Becoming prospective writes nothing to the disk: the epoch, the vote and the known leader stay.

use crate::ids::ReplicaId;
use crate::plant::Plant;
use crate::raft::context::{Context, next_epoch};
use crate::raft::role::campaign::{self, Poll, Tally};
use crate::raft::role::next::{Next, Transition};
use crate::raft::role::search::Search;
use crate::time::Instant;

/// The state of a prospective candidate.
#[derive(Debug)]
pub(in crate::raft) struct Prospective {
    pub tally: Tally,
    pub search: Search,
    pub election_deadline: Instant,
    /// Whether the known leader has said that it resigned. Its earlier BeginQuorumEpoch may arrive later, and then it must not end
    /// the campaign of a successor.
    pub leader_resigned: bool,
    /// The voters whose refusal is outdated, because they have given up the leader since (R30).
    pub to_ask_again: Vec<ReplicaId>,
    /// Whether another voter starts its election first (R30).
    pub yields: bool,
}

impl Prospective {
    /// Becomes a candidate with a majority of pre-votes; goes back to its leader without one.
    pub fn poll(&mut self, ctx: &mut Context) -> Next {
        // A node that shuts down leaves the election to others.
        if !ctx.may_campaign() {
            return Next::Become(self.back(ctx));
        }
        self.to_ask_again.retain(|&voter| !self.tally.forget_refusal(voter));
        let is_over = self.election_deadline <= ctx.instant();
        // The replica would win an election, so it starts one in its turn, if a later epoch is possible.
        let is_won = self.tally.is_won() || ctx.plants().contains(Plant::PreVoteSkipped);
        let has_turn = !self.yields || is_over;
        if is_won && has_turn && next_epoch(ctx.election.epoch).is_some() {
            return Next::Become(Transition::Candidate);
        }
        if self.tally.is_lost() || is_over {
            return Next::Become(self.back(ctx));
        }
        campaign::ask_for_votes(ctx, &self.tally, Poll::PreVote);
        self.search.poll(ctx, &self.tally);
        Next::Stay
    }

    /// Returns to the known leader, if its endpoint is known, because it may still be alive.
    pub fn back(&self, ctx: &Context) -> Transition {
        let epoch = ctx.election.epoch;
        let leader = ctx.election.leader;
        match (leader, ctx.leader_endpoint().cloned()) {
            (Some(leader), Some(endpoint)) if leader != ctx.key.id => Transition::Follower { epoch, leader, endpoint },
            _ => Transition::Unattached { epoch, leader },
        }
    }
}
