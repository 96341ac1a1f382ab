//! Reads of consumers, which only get committed records. A read at or above the high watermark waits, also while the
//! high watermark is unknown. Only an offset outside the log is out of range, because clients take that error as proof
//! that the offset was never written.

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::Gone;
use crate::log::log::Slice;
use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::loaded::batches_from;
use crate::raft::role::leader::Leader;
use crate::raft::role::leader::loads::Loading;
use crate::raft::{ReadLimits, Refusal, Ticket, TicketResponse};
use crate::record::RecordBatch;

/// A read that waits for a commit, or for the disk.
#[derive(Clone, Copy, Debug)]
pub(in crate::raft) struct ParkedRead {
    pub ticket: Ticket,
    pub from: Offset,
    pub limits: ReadLimits,
    /// The committed bytes from `from` up to this offset.
    counted: (Offset, usize),
}

/// Whether a read may be parked again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Patience {
    MayWait,
    AnswerNow,
}

impl Leader {
    /// Answers a consumer with committed records, at once or when there are enough.
    pub fn on_read(&mut self, ctx: &mut Context, ticket: Ticket, from: Offset, limits: ReadLimits) {
        if from > ctx.log.end() {
            return self.refuse_when_confirmed(ctx, ticket, limits.deadline, Refusal::OutOfRange);
        }
        let read = ParkedRead { ticket, from, limits, counted: (from, 0) };
        let is_patient = limits.deadline > ctx.instant() && self.reads.len() < ctx.config.parked_max;
        self.serve_read(ctx, read, if is_patient { Patience::MayWait } else { Patience::AnswerNow });
    }

    /// The high watermark has risen: answers the reads that have enough records.
    pub(super) fn release_reads(&mut self, ctx: &mut Context) {
        let is_asleep = ctx.plants().contains(Plant::CommitsWakeNobody);
        let Some(high_watermark) = ctx.high_watermark.filter(|_| !is_asleep) else { return };
        for parked in self.reads.take_all(|parked| parked.what.from < high_watermark) {
            self.serve_read(ctx, parked.what, Patience::MayWait);
        }
    }

    pub(super) fn expire_reads(&mut self, ctx: &mut Context) {
        for parked in self.reads.take_due(ctx.instant()) {
            self.serve_read(ctx, parked.what, Patience::AnswerNow);
        }
    }

    /// Handles the records for a read from the disk. Committed records never change, so they are still valid,
    /// unless cleaning has passed them (R14).
    pub(super) fn on_read_loaded(&mut self, ctx: &mut Context, read: ParkedRead, bytes: Result<Bytes, Gone>) {
        if read.from < ctx.log.start() {
            return ctx.refuse(read.ticket, Refusal::OutOfRange);
        }
        let below = readable_end(ctx);
        let batches = bytes.map(|bytes| batches_from(&bytes, &ctx.log, read.from..below, read.limits.bytes_max));
        match batches {
            Ok(batches) if !batches.is_empty() => read.answer(ctx, batches),
            _ => {
                self.note_unreadable(ctx, read.from);
                // The Java client repeats a refused Fetch at once, and the leader would read the disk again each time.
                match read.limits.deadline > ctx.instant() {
                    true => self.loads.keep_until_deadline(read),
                    false => ctx.refuse(read.ticket, Refusal::Busy),
                }
            }
        }
    }

    pub(super) fn end_reads(&mut self, ctx: &mut Context) {
        for parked in self.reads.take_all(|_| true) {
            ctx.refuse_not_leader(parked.ticket);
        }
    }

    /// Answers a read, or parks it if it has too few bytes and may wait.
    fn serve_read(&mut self, ctx: &mut Context, mut read: ParkedRead, patience: Patience) {
        if read.from < ctx.log.start() {
            return ctx.refuse(read.ticket, Refusal::OutOfRange);
        }
        let below = readable_end(ctx);
        if patience == Patience::MayWait && !read.has_enough(ctx, below) {
            return self.reads.park(read.ticket, read.limits.deadline, read);
        }
        match ctx.log.read(read.from, below, read.limits.bytes_max) {
            Slice::Cold => self.load(ctx, Loading::Read(read)),
            Slice::Batches(batches) => read.answer(ctx, batches),
        }
    }
}

impl ParkedRead {
    /// Whether enough bytes are committed below this offset, or must be read from the disk. If the next batch does not
    /// fit into `bytes_max`, that is enough, too: the read gets no more by waiting. Only batches that were committed
    /// since the last call are counted, because thousands may be committed one by one while the read waits.
    fn has_enough(&mut self, ctx: &Context, below: Offset) -> bool {
        let enough = self.limits.bytes_min.min(self.limits.bytes_max);
        let (to, bytes) = self.counted;
        let Some(more) = ctx.log.bytes_in_memory(to, below, enough.saturating_sub(bytes)) else { return true };
        self.counted = (to.max(below), bytes + more);
        bytes + more >= enough
    }

    /// Sends these batches with the log start and the high watermark of this moment.
    pub fn answer(self, ctx: &mut Context, batches: Vec<RecordBatch>) {
        let (start, mut high_watermark) = (ctx.log.start(), ctx.high_watermark);
        if ctx.plants().contains(Plant::ReadsUncommitted) || ctx.plants().contains(Plant::TellsEndAsHighWatermark) {
            high_watermark = Some(ctx.log.end());
        }
        ctx.answer(self.ticket, TicketResponse::Records { batches, start, high_watermark });
    }
}

/// The end of the records that consumers may read.
fn readable_end(ctx: &Context) -> Offset {
    if ctx.plants().contains(Plant::ReadsUncommitted) {
        return ctx.log.end();
    }
    ctx.high_watermark.unwrap_or(ctx.log.start())
}
