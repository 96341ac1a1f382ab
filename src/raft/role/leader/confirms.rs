//! Linearizable reads: confirms that this node still leads. (R10; the paper calls this a read index.)
//!
//! An error that a client takes as final waits for a confirm, too. Another leader may have the records that this log lacks,
//! and the client may have been sent here by a node that has not heard of that leader.
//!
//! The leader answers a confirm when a majority has fetched after an answer that left after the confirm arrived. The
//! fetch must arrive on the same connection as that answer. Without this condition a read could be stale:
//!
//! 1. A follower sends a fetch, and the network delays it.
//! 2. The follower votes for another leader, and that leader commits a record.
//! 3. A client asks this leader for the end of the log. The old fetch arrives, but says nothing about the present.
//!
//! A replica sends one request at a time on a connection, so a fetch that arrives after an answer was sent after it.
//! The script `a_fetch_sent_before_the_read_confirms_nothing` replays this. Confirms share rounds: one answered fetch
//! counts for all confirms that arrived before the answer.

use smallvec::SmallVec;

use crate::ids::ReplicaKey;
use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::role::leader::{Leader, ReplicaState};
use crate::raft::{LinkId, Refusal, Ticket, TicketResponse};
use crate::time::Instant;

/// A confirm that waits for a majority, or for the first commit of this epoch.
#[derive(Clone, Copy, Debug)]
pub(in crate::raft) struct Confirm {
    /// The leader's counter when the confirm arrived.
    arrived: u64,
    /// The refusal that waits for the confirm; `None` for a linearizable read.
    refusal: Option<Refusal>,
}

/// A fetch that was sent after an answer.
#[derive(Clone, Copy, Debug)]
pub(in crate::raft) struct Recognition {
    /// The leader's counter when the answer left.
    pub after: u64,
    /// The connection of the answer.
    pub answered_on: LinkId,
    /// The connection of the fetch, which must be the same.
    pub asked_on: LinkId,
}

impl ReplicaState {
    fn confirms(&self, ctx: &Context) -> bool {
        self.is_voter || ctx.plants().contains(Plant::ObserversConfirmReads)
    }

    /// The counter of the latest answer after which this replica has fetched again; 0 if there is none.
    fn recognised_after(&self) -> u64 {
        self.recognised.map_or(0, |last| last.after)
    }
}

impl Leader {
    /// Handles a client's request for the linearizable high watermark.
    pub fn on_confirm(&mut self, ctx: &mut Context, ticket: Ticket, deadline: Instant) {
        if deadline <= ctx.instant() {
            return ctx.refuse(ticket, Refusal::TimedOut);
        }
        if self.confirms.len() >= ctx.config.parked_max {
            return ctx.refuse(ticket, Refusal::Busy);
        }
        let high_watermark = ctx.high_watermark.filter(|_| ctx.plants().contains(Plant::ConfirmsUnasked));
        if let Some(offset) = high_watermark {
            return ctx.answer(ticket, TicketResponse::Confirmed { offset, epoch: ctx.election.epoch });
        }
        self.await_majority(ctx, ticket, deadline, None);
    }

    /// Refuses a request because of the records in this log, as soon as a majority has confirmed this leader.
    pub(super) fn refuse_when_confirmed(
        &mut self,
        ctx: &mut Context,
        ticket: Ticket,
        deadline: Instant,
        refusal: Refusal,
    ) {
        if self.confirms.len() >= ctx.config.parked_max {
            return ctx.refuse(ticket, Refusal::Busy);
        }
        // A client that does not wait for records still waits for an answer. A majority confirms within a fetch timeout, or the leader
        // steps down soon.
        let deadline = deadline.max(ctx.instant() + ctx.fetch_timeout());
        self.await_majority(ctx, ticket, deadline, Some(refusal));
    }

    fn await_majority(&mut self, ctx: &mut Context, ticket: Ticket, deadline: Instant, refusal: Option<Refusal>) {
        self.moment += 1;
        self.confirms.park(ticket, deadline, Confirm { arrived: self.moment, refusal });
        if !ctx.plants().contains(Plant::ConfirmsWaitForFetches) {
            self.release_fetches_for_confirms(ctx);
        }
        self.release_confirms(ctx);
    }

    /// Answers all confirms that a majority has confirmed, once a record of this epoch is committed.
    pub(super) fn release_confirms(&mut self, ctx: &mut Context) {
        let is_early = ctx.plants().contains(Plant::ConfirmsBeforeOwnCommit);
        let own = ctx.high_watermark.filter(|high_watermark| *high_watermark > self.epoch_start);
        let Some(mut high_watermark) = own.or(is_early.then_some(ctx.committed)) else { return };
        if ctx.plants().contains(Plant::TellsEndAsHighWatermark) {
            high_watermark = ctx.log.end();
        }
        if self.confirms.is_empty() {
            return;
        }
        let confirmed_up_to = self.confirmed_up_to(ctx);
        let epoch = ctx.election.epoch;
        for parked in self.confirms.take_all(|parked| parked.what.arrived < confirmed_up_to) {
            let is_behind =
                |replica: &&ReplicaState| replica.confirms(ctx) && replica.recognised_after() > parked.what.arrived;
            let behind = self.replicas.iter().filter(is_behind).count() + usize::from(ctx.is_voter());
            assert!(behind >= ctx.voters().majority(), "a majority confirms the leader after the request");
            match parked.what.refusal {
                Some(refusal) => ctx.refuse(parked.ticket, refusal),
                None => ctx.answer(parked.ticket, TicketResponse::Confirmed { offset: high_watermark, epoch }),
            }
        }
    }

    /// Whether a confirm waits for another fetch of this replica, so that it should be answered at once.
    pub(super) fn is_awaited_by_a_confirm(&self, key: ReplicaKey) -> bool {
        if self.confirms.is_empty() {
            return false;
        }
        let asker = self.replicas.iter().find(|replica| replica.is_voter && replica.key.admits(key));
        let newest = self.confirms.last().map(|parked| parked.what.arrived);
        asker.is_some_and(|replica| newest.is_some_and(|newest| replica.recognised_after() <= newest))
    }

    pub(super) fn expire_confirms(&mut self, ctx: &mut Context) {
        for parked in self.confirms.take_due(ctx.instant()) {
            ctx.refuse(parked.ticket, Refusal::TimedOut);
        }
    }

    pub(super) fn end_confirms(&mut self, ctx: &mut Context) {
        for parked in self.confirms.take_all(|_| true) {
            ctx.refuse_not_leader(parked.ticket);
        }
    }

    /// The counter up to which a majority has confirmed this leader. The leader counts itself.
    fn confirmed_up_to(&self, ctx: &Context) -> u64 {
        let needed = ctx.voters().majority() - usize::from(ctx.is_voter());
        if needed == 0 {
            return u64::MAX;
        }
        let mut moments: SmallVec<[u64; 8]> =
            self.replicas.iter().filter(|replica| replica.confirms(ctx)).map(ReplicaState::recognised_after).collect();
        moments.sort();
        moments.len().checked_sub(needed).map_or(0, |index| moments[index])
    }
}
