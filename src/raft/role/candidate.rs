//! Candidate: has voted for itself in a new epoch, durably, and asks the other voters for their votes.

use crate::raft::context::Context;
use crate::raft::role::campaign::{self, Poll, Tally};
use crate::raft::role::next::{Next, Transition};
use crate::time::Instant;

/// The state of a candidate.
#[derive(Debug)]
pub(in crate::raft) struct Candidate {
    pub tally: Tally,
    pub election_deadline: Instant,
}

impl Candidate {
    /// Leads with a majority of votes; without one, waits for the timeout and asks for pre-votes again.
    pub fn poll(&mut self, ctx: &mut Context) -> Next {
        // A node that shuts down sends no more requests. Its epoch may end without a leader, or when another node
        // starts a later one.
        if !ctx.may_campaign() {
            return Next::Stay;
        }
        if self.tally.is_won() {
            return Next::Become(Transition::Leader { granting: self.tally.granting() });
        }
        // A candidate that has lost waits until its timeout (KAFKA-18345), so that rivals retry at different times.
        // Before its vote for itself is on disk, it has asked no voter, and the timeout does not count.
        if self.election_deadline <= ctx.instant() && ctx.gate.is_open() {
            return Next::Become(Transition::Prospective);
        }
        campaign::ask_for_votes(ctx, &self.tally, Poll::Vote);
        Next::Stay
    }

    /// When the election times out. `None` while the vote for itself is being written.
    pub fn deadline(&self, ctx: &Context) -> Option<Instant> {
        (ctx.may_campaign() && ctx.gate.is_open()).then_some(self.election_deadline)
    }
}
