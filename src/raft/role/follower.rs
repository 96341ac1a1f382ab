//! Follower: copies the leader's log, one fetch at a time. Each fetch acknowledges the records of the one before.

use crate::ids::{Epoch, Offset};
use crate::log::LogId;
use crate::plant::Plant;
use crate::raft::calls::Peer;
use crate::raft::context::Context;
use crate::raft::message::{FetchResponse, Fetched, SnapshotChunk};
use crate::raft::role::fetching;
use crate::raft::role::next::{Next, Transition};
use crate::raft::snapshots::installing;
use crate::raft::{Conflict, Note, membership, recovering, shutdown};
use crate::record::{ControlRecord, RecordBatch};
use crate::time::Instant;

/// The state of a follower.
#[derive(Debug)]
pub(in crate::raft) struct Follower {
    /// When a voter gives up its leader and campaigns.
    pub fetch_deadline: Instant,
    /// Whether this leader has answered a fetch since the replica became its follower. If so, no pre-vote is granted.
    /// (KIP-996.)
    pub has_fetched: bool,
    /// Whether the replica has returned from a pre-vote, and has not heard from this leader since (R30).
    pub has_given_up: bool,
    /// Whether this log has had all committed records at least once under this leader. Under load, it may be a little
    /// behind again.
    pub is_caught_up: bool,
    /// Whether the leader has said that it resigned. Its earlier answers may arrive later, and then they must not
    /// postpone the campaign of a successor. (In Kafka they do.)
    pub leader_resigned: bool,
    /// The high watermark that the leader has reported for the confirmed part of the log. It takes effect only up to
    /// the flushed end, so that no applied record can be lost here. (Kafka flushes before it raises the high
    /// watermark.)
    pub promised: Option<Offset>,
}

impl Follower {
    /// Fetches from the leader, or campaigns if no fetch succeeded within the timeout.
    pub fn poll(&mut self, ctx: &mut Context) -> Next {
        if self.is_patient(ctx) || self.fetch_deadline > ctx.instant() {
            fetching::fetch_from_leader(ctx);
            return Next::Stay;
        }
        if ctx.plants().contains(Plant::BeginQuorumErasesVote) {
            (ctx.election.leader, ctx.election.leader_endpoint) = (None, None);
        }
        Next::Become(Transition::Prospective)
    }

    /// When the follower gives its leader up.
    pub fn deadline(&self, ctx: &Context) -> Option<Instant> {
        (!self.is_patient(ctx)).then_some(self.fetch_deadline)
    }

    /// Whether the replica waits for its leader without a limit: observers, recovering replicas, and nodes that shut
    /// down.
    fn is_patient(&self, ctx: &Context) -> bool {
        !ctx.may_campaign()
    }

    /// Handles the leader's answer to a fetch from `asked`, which was the end of the log. (Kafka:
    /// `handleFetchResponse`.)
    pub fn on_fetched(&mut self, ctx: &mut Context, from: Peer, asked: Offset, response: FetchResponse) {
        if !matches!(response.found, Fetched::Snapshot(_)) {
            installing::abandon(ctx, "the leader serves its log");
        }
        if let Some(conflict) = lacks_committed(ctx, &response.found) {
            return shutdown::on_conflict(ctx, conflict);
        }
        let accepted = match response.found {
            Fetched::Records(batches) => self.accept_records(ctx, asked, batches, response.high_watermark),
            Fetched::Diverging { epoch, end } => {
                if ctx.plants().contains(Plant::DivergingRaisesHighWatermark) {
                    raise_high_watermark(ctx, response.high_watermark, ctx.log.end());
                }
                self.promised = None;
                accept_divergence(ctx, epoch, end)
            }
            Fetched::Snapshot(id) => match installing::on_offer(ctx, id, response.log_start) {
                Ok(false) => return ctx.back_off(from),
                offer => offer.map(drop),
            },
        };
        if let Err(what) = accepted {
            ctx.contradiction(what);
            ctx.fetch_is_retry = true;
            return ctx.back_off(from);
        }
        self.restart_timer(ctx);
        self.has_fetched = true;
        ctx.on_leader_reached(from);
        ctx.fetch_is_retry = false;
    }

    /// Handles the leader's answer to a FetchSnapshot. (Kafka: `handleFetchSnapshotResponse`.)
    pub fn on_chunk(&mut self, ctx: &mut Context, from: Peer, chunk: SnapshotChunk, log: Option<LogId>) {
        self.restart_timer(ctx);
        if !installing::on_chunk(ctx, chunk, log) {
            ctx.back_off(from);
        }
    }

    /// Gives the leader another fetch timeout, unless it has resigned.
    pub fn restart_timer(&mut self, ctx: &Context) {
        self.has_given_up = false;
        if !self.leader_resigned {
            self.fetch_deadline = ctx.instant() + ctx.fetch_timeout();
        }
    }

    /// More of the log is flushed, so the reported high watermark takes effect up to there.
    pub fn on_flushed(&mut self, ctx: &mut Context) {
        raise_high_watermark(ctx, self.promised, ctx.log.flushed());
    }

    /// The leader confirms the log below `asked`, and sends further batches. (Kafka appends what it can and silently
    /// drops corrupt bytes. This replica accepts the whole answer or nothing.)
    fn accept_records(
        &mut self,
        ctx: &mut Context,
        asked: Offset,
        mut batches: Vec<RecordBatch>,
        high_watermark: Option<Offset>,
    ) -> Result<(), &'static str> {
        if asked != ctx.log.end() {
            assert!(!ctx.plants().is_empty(), "a follower's log does not move while its fetch is under way");
            rewrite_tail(ctx, &mut batches);
        }
        let mut end = ctx.log.end();
        let mut epoch = ctx.log.last_epoch();
        for batch in &batches {
            if batch.base_offset() != end {
                return Err("a batch does not begin where the log ends");
            }
            if batch.leader_epoch() < epoch || batch.leader_epoch() > ctx.election.epoch {
                return Err("a batch has an epoch that cannot follow");
            }
            if batch.is_control() && ControlRecord::parse_batch(batch).is_err() {
                // Recovery would refuse a log that contains it.
                return Err("a control batch cannot be read");
            }
            (end, epoch) = (batch.end(), batch.leader_epoch());
        }
        if !batches.is_empty() {
            ctx.append(batches);
        }
        self.is_caught_up |= high_watermark.is_some_and(|told| told <= ctx.log.end());
        // R3: this answer has confirmed the log up to its end, so its high watermark counts up to there.
        self.promised = high_watermark.map(|told| told.min(ctx.log.end())).or(self.promised);
        self.on_flushed(ctx);
        recovering::on_fetched(ctx, high_watermark);
        membership::on_fetched(ctx);
        Ok(())
    }
}

/// R29: a leader has all committed records, unless several disks were lost or replaced by old copies. If its answer shows that it lacks
/// some, this replica may have their last copy. The script `a_follower_keeps_committed_records_that_its_leader_lacks` replays it.
fn lacks_committed(ctx: &Context, found: &Fetched) -> Option<Conflict> {
    // A planted bug must be caught by its effects.
    if !ctx.plants().is_empty() {
        return None;
    }
    let committed = ctx.known_committed();
    let last_committed = Offset(committed.0.checked_sub(1)?);
    let lacks = match *found {
        Fetched::Records(_) => false,
        Fetched::Diverging { epoch, end } => shared_end(ctx, epoch, end) < committed,
        Fetched::Snapshot(id) => {
            let own_epoch = ctx.log.epochs().epoch_at(id.last_offset().min(last_committed));
            own_epoch.is_some_and(|own| if id.end <= committed { id.epoch != own } else { id.epoch < own })
        }
    };
    lacks.then_some(Conflict::LeaderLacksCommitted { leader: ctx.election.leader?, committed })
}

/// The offset below which this log may equal the leader's, whose `epoch` ends at `end`.
fn shared_end(ctx: &Context, epoch: Epoch, end: Offset) -> Offset {
    let (own_epoch, own_end) = ctx.log.end_of_epoch(epoch);
    match () {
        () if epoch == Epoch::ZERO => end,
        () if own_epoch == epoch && ctx.plants().contains(Plant::DivergenceKeepsTail) => own_end,
        () if own_epoch == epoch => own_end.min(end),
        () => own_end,
    }
}

/// The leader's log differs: keeps only the records that both logs have. (Kafka: `truncateToEndOffset`.)
fn accept_divergence(ctx: &mut Context, epoch: Epoch, end: Offset) -> Result<(), &'static str> {
    // A faulty leader may name an offset inside one of our batches.
    let keep = ctx.log.boundary(shared_end(ctx, epoch, end));
    if keep < ctx.log.start() || keep >= ctx.log.end() {
        return Err("a divergence outside the log");
    }
    if keep < ctx.committed && ctx.plants().is_empty() {
        return Err("a divergence below the high watermark");
    }
    ctx.note(Note::Diverged { keep });
    ctx.truncate(keep);
    Ok(())
}

fn raise_high_watermark(ctx: &mut Context, told: Option<Offset>, bound: Offset) {
    let Some(told) = told else { return };
    let to = told.min(bound);
    if ctx.high_watermark.is_none_or(|known| known < to) {
        ctx.raise_high_watermark(to);
    }
}

/// Only for plants that accept an answer although the log has changed since the request: the answer replaces the
/// records.
fn rewrite_tail(ctx: &mut Context, batches: &mut Vec<RecordBatch>) {
    if ctx.plants().contains(Plant::RetryFetchesUnflushed) {
        batches.retain(|batch| batch.base_offset() >= ctx.log.end());
    } else if let Some(first) = batches.first().map(RecordBatch::base_offset)
        && first < ctx.log.end()
        && first >= ctx.log.start()
    {
        ctx.truncate(first);
    }
}
