//! Unattached: knows no leader that it could follow. Waits for a message that names one, or for the election timeout,
//! and asks other nodes for the leader in the meantime (KAFKA-17030). If it has voted in this epoch, the vote is in the
//! election state.

use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::recovering;
use crate::raft::role::fetching;
use crate::raft::role::next::{Next, Transition};
use crate::time::Instant;

/// The state of an unattached replica.
#[derive(Debug)]
pub(in crate::raft) struct Unattached {
    /// When a voter campaigns; `None` if the replica may not campaign.
    pub election_deadline: Option<Instant>,
}

impl Unattached {
    /// Asks for pre-votes after an election timeout without a leader.
    pub fn poll(&mut self, ctx: &mut Context) -> Next {
        if !ctx.may_campaign() {
            self.election_deadline = None;
        } else if self.election_deadline.is_none() {
            // The recovery has ended, or this replica has become a voter, so it may campaign from here on.
            self.election_deadline = Some(ctx.random_election_deadline());
        }
        if self.election_deadline.is_some_and(|deadline| deadline <= ctx.instant()) {
            return Next::Become(Transition::Prospective);
        }
        if ctx.vote_recovery.is_unsure() {
            recovering::ask_for_epochs(ctx);
        } else if !ctx.plants().contains(Plant::LeaderNotSearched) {
            fetching::fetch_from_anybody(ctx);
        }
        Next::Stay
    }

    /// When that timeout ends. `None` if this replica may not campaign.
    pub fn deadline(&self) -> Option<Instant> {
        self.election_deadline
    }
}
