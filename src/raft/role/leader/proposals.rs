//! Proposals of producers: checked, stamped, appended, and answered when the requested acknowledgement is reached.
//!
//! A refused proposal has not entered the log. After the append a refusal is impossible. The answer is then the offset
//! at which the records are committed or flushed, or `Unknown`, because a later leader may still commit them.

use std::collections::VecDeque;

use crate::ids::Offset;
use crate::log::Measure;
use crate::log::producers::{Admission, SequenceError};
use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::parked::Parked;
use crate::raft::role::leader::Leader;
use crate::raft::{Acks, Proposed, Refusal, Ticket, TicketResponse};
use crate::record::RecordBatch;
use crate::time::Instant;

/// The proposals that were appended and not answered.
#[derive(Debug, Default)]
pub(in crate::raft) struct Proposals {
    waiting: Parked<Proposal>,
    /// In log order. The ticket of an expired proposal is no longer in `waiting`.
    for_flush: VecDeque<(Offset, Ticket)>,
    /// In log order, with the same exception.
    for_commit: VecDeque<(Offset, Ticket)>,
    /// Retries of batches that are in the log but not committed. They are rare, and in no order.
    duplicates: Vec<(Offset, Ticket)>,
}

#[derive(Debug)]
struct Proposal {
    base: Offset,
}

/// The handling of a proposal that has passed all checks.
enum ProposalAction {
    Append,
    Duplicate { base: Offset, end: Offset },
}

impl Leader {
    /// Whether new records are refused until earlier ones are flushed or committed.
    pub fn is_full(&self, ctx: &Context) -> bool {
        self.proposals.is_full(ctx)
    }

    /// Appends a client's batches, and answers when they are as safe as `acks` asks.
    pub fn on_propose(
        &mut self,
        ctx: &mut Context,
        ticket: Ticket,
        acks: Acks,
        deadline: Instant,
        batches: Vec<RecordBatch>,
    ) {
        // The deadline limits the wait for replication. The other kinds of acks do not wait for it.
        if acks == Acks::All && deadline <= ctx.instant() {
            return ctx.refuse(ticket, Refusal::TimedOut);
        }
        match judge(ctx, &self.proposals, self.forgotten_below(ctx), &batches) {
            Err(refusal @ Refusal::Sequence(_)) if acks != Acks::None => {
                self.refuse_when_confirmed(ctx, ticket, deadline, refusal);
            }
            Err(refusal) => ctx.refuse(ticket, refusal),
            Ok(ProposalAction::Duplicate { .. }) if acks == Acks::None => {
                ctx.answer(ticket, TicketResponse::Proposed(Proposed::Unknown));
            }
            Ok(ProposalAction::Duplicate { base, end }) => {
                self.proposals.await_original(ctx, ticket, deadline, (base, end))
            }
            Ok(ProposalAction::Append) => {
                let base = ctx.log.end();
                let stamped = stamp(ctx, batches);
                ctx.append(stamped);
                self.proposals.await_outcome(ctx, ticket, acks, deadline, base);
                self.on_appended(ctx);
            }
        }
    }

    /// The offset below which batches of producers are forgotten. It is 0 except with a plant, because the state of
    /// producers follows from the log.
    fn forgotten_below(&self, ctx: &Context) -> Offset {
        if ctx.plants().contains(Plant::ProducersForgottenAtFailover) { self.epoch_start } else { Offset::ZERO }
    }
}

impl Proposals {
    /// More of the log is flushed: answers the proposals with `acks=1`.
    pub fn on_flushed(&mut self, ctx: &mut Context) {
        while let Some(&(end, ticket)) = self.for_flush.front().filter(|(end, _)| *end <= ctx.log.flushed()) {
            assert!(end <= ctx.log.end(), "a leader does not truncate");
            self.for_flush.pop_front();
            if let Some(proposal) = self.waiting.take(ticket) {
                ctx.answer(ticket, TicketResponse::Proposed(Proposed::Appended(proposal.what.base)));
            }
        }
    }

    /// The high watermark has risen: answers the proposals with `acks=all`, and the retries of committed batches.
    pub fn on_committed(&mut self, ctx: &mut Context) {
        let Some(high_watermark) = ctx.high_watermark else { return };
        let acked_below = high_watermark + u64::from(ctx.plants().contains(Plant::AcksOneEarly));
        while let Some(&(_, ticket)) = self.for_commit.front().filter(|(end, _)| *end <= acked_below) {
            self.for_commit.pop_front();
            if let Some(proposal) = self.waiting.take(ticket) {
                ctx.answer(ticket, TicketResponse::Proposed(Proposed::Committed(proposal.what.base)));
            }
        }
        let waiting = &mut self.waiting;
        self.duplicates.retain(|&(end, ticket)| {
            if end > high_watermark || ctx.plants().contains(Plant::WaitingRetriesNotWoken) {
                return true;
            }
            if let Some(proposal) = waiting.take(ticket) {
                ctx.answer(ticket, TicketResponse::Proposed(Proposed::Duplicate(proposal.what.base)));
            }
            false
        });
    }

    /// Answers proposals whose deadline has passed: whether they will be committed is unknown.
    pub fn expire(&mut self, ctx: &mut Context) {
        for proposal in self.waiting.take_due(ctx.instant()) {
            ctx.answer(proposal.ticket, TicketResponse::Proposed(Proposed::Unknown));
        }
        if self.waiting.is_empty() {
            self.for_flush.clear();
            self.for_commit.clear();
            self.duplicates.clear();
        }
    }

    /// The leadership has ended: the outcome of all waiting proposals is unknown.
    pub fn end(&mut self, ctx: &mut Context) {
        for proposal in self.waiting.take_all(|_| true) {
            ctx.answer(proposal.ticket, TicketResponse::Proposed(Proposed::Unknown));
        }
    }

    /// When the first waiting proposal expires.
    pub fn deadline(&self) -> Option<Instant> {
        self.waiting.deadline()
    }

    /// Tells the sizes of its structures.
    pub fn measure(&self, ctx: &Context, tell: Measure<'_>) {
        // A retry of a batch in the log needs no room there.
        self.waiting.measure("waiting batches", ctx.config.parked_max + self.duplicates.len(), tell);
        let answered =
            |list: &VecDeque<(Offset, Ticket)>, end: Offset| list.partition_point(|(until, _)| *until <= end);
        tell("flushed batches that wait for a flush", answered(&self.for_flush, ctx.log.flushed()), 0);
        tell(
            "committed batches that wait for a commit",
            answered(&self.for_commit, ctx.high_watermark.unwrap_or_default()),
            0,
        );
    }

    fn is_full(&self, ctx: &Context) -> bool {
        let is_disk_behind = ctx.log.unflushed_bytes() >= ctx.config.unflushed_bytes_max;
        is_disk_behind && !ctx.plants().contains(Plant::SlowDisksFillMemory)
            || self.waiting.len() >= ctx.config.parked_max
            // R28: a log that another one may still replace takes no record of a client.
            || ctx.identity.is_tentative()
    }

    fn await_outcome(&mut self, ctx: &mut Context, ticket: Ticket, acks: Acks, deadline: Instant, base: Offset) {
        let end = ctx.log.end();
        match acks {
            // The client expects no answer, so the outcome does not matter.
            Acks::None => return ctx.answer(ticket, TicketResponse::Proposed(Proposed::Unknown)),
            Acks::All if ctx.plants().contains(Plant::AcksWhenFlushed) => self.for_flush.push_back((end, ticket)),
            Acks::Leader => self.for_flush.push_back((end, ticket)),
            Acks::All => self.for_commit.push_back((end, ticket)),
        }
        // With `acks=1` there is no replication to wait for, and the leader's own flush has no deadline.
        let deadline = if acks == Acks::Leader { Instant(u64::MAX) } else { deadline };
        self.waiting.park(ticket, deadline, Proposal { base });
    }

    /// A retry is answered when the original batch is committed, with the original's offset.
    fn await_original(&mut self, ctx: &mut Context, ticket: Ticket, deadline: Instant, original: (Offset, Offset)) {
        let (mut base, end) = original;
        if ctx.plants().contains(Plant::DuplicateAckedAtEnd) {
            base = ctx.log.end();
        }
        if end <= ctx.committed || ctx.plants().contains(Plant::RetryAckedEarly) {
            return ctx.answer(ticket, TicketResponse::Proposed(Proposed::Duplicate(base)));
        }
        self.duplicates.push((end, ticket));
        self.waiting.park(ticket, deadline, Proposal { base });
    }
}

/// Decides whether these batches may enter the log.
fn judge(
    ctx: &Context,
    proposals: &Proposals,
    forgotten_below: Offset,
    batches: &[RecordBatch],
) -> Result<ProposalAction, Refusal> {
    let is_unfit = |batch: &RecordBatch| batch.is_control() || batch.size_bytes() > ctx.config.batch_bytes_max;
    // Kafka allows an idempotent producer only one batch for a partition in a request, so only one sequence number must
    // be checked.
    let is_one_of_many = |batch: &RecordBatch| batches.len() > 1 && batch.producer().is_some();
    if batches.is_empty() || batches.iter().any(|batch| is_unfit(batch) || is_one_of_many(batch)) {
        return Err(Refusal::InvalidRecord);
    }
    if proposals.is_full(ctx) {
        return Err(Refusal::Busy);
    }
    let wraps = |batch: &RecordBatch| {
        batch
            .producer()
            .is_some_and(|stamp| stamp.base_sequence.checked_add_unsigned(batch.header.last_offset_delta).is_none())
    };
    match ctx.log.producers().admit(&batches[0], Offset::ZERO) {
        Ok(_) if ctx.plants().contains(Plant::SequencesNeverWrap) && wraps(&batches[0]) => {
            Err(Refusal::Sequence(SequenceError::OutOfOrder))
        }
        Ok(Admission::Append) => Ok(ProposalAction::Append),
        Ok(Admission::Duplicate { end, .. }) if end <= forgotten_below => Ok(ProposalAction::Append),
        Ok(Admission::Duplicate { end, .. })
            if end < ctx.log.end() && ctx.plants().contains(Plant::OneBatchRemembered) =>
        {
            Err(Refusal::Sequence(SequenceError::OutOfOrder))
        }
        Ok(Admission::Duplicate { base, end }) => Ok(ProposalAction::Duplicate { base, end }),
        Err(SequenceError::StaleEpoch) if ctx.plants().contains(Plant::StaleProducersAccepted) => {
            Ok(ProposalAction::Append)
        }
        Err(SequenceError::OutOfOrder) if ctx.plants().contains(Plant::SequenceGapsAccepted) => {
            Ok(ProposalAction::Append)
        }
        Err(error) => Err(Refusal::Sequence(error)),
    }
}

/// Sets the offsets and the epoch of the batches. The checksum covers neither.
fn stamp(ctx: &Context, batches: Vec<RecordBatch>) -> Vec<RecordBatch> {
    let mut base = ctx.log.end();
    let place = |batch: RecordBatch| {
        let stamped = batch.stamped(base, ctx.election.epoch);
        base = stamped.end();
        stamped
    };
    batches.into_iter().map(place).collect()
}
