//! Fetches of replicas. Each one acknowledges the records below its offset, and requests those after it. (Kafka:
//! `KafkaRaftClient.tryCompleteFetchRequest`.)
//!
//! The leader answers a fetch at once if it has records or a divergence, or if a linearizable read waits for the replica's
//! next fetch (R10). Otherwise it parks the fetch. A higher high watermark than the replica knows ends the wait after
//! `high_watermark_delay` (KIP-1166).
//! The answer is computed when the fetch is released, so the stale answer of Kafka's expired fetches (KAFKA-15100)
//! cannot occur.

use std::time::Duration;

use bytes::Bytes;

use crate::ids::{Epoch, Offset, ReplicaKey};
use crate::log::log::{Position, Slice};
use crate::log::{Gone, LogIdentity};
use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::loaded::batches_from;
use crate::raft::message::{FetchRequest, FetchResponse, Fetched, ResponseBody, SaidHighWatermark};
use crate::raft::parked::Waiting;
use crate::raft::role::leader::Leader;
use crate::raft::role::leader::loads::Loading;
use crate::raft::{ErrorCode, LinkId, Ticket, identity};
use crate::record::RecordBatch;

/// A fetch that waits for new records, or for records from the disk.
#[derive(Clone, Copy, Debug)]
pub(in crate::raft) struct ParkedFetch {
    pub ticket: Ticket,
    pub link: LinkId,
    pub replica: Option<ReplicaKey>,
    pub offset: Offset,
    pub request: FetchRequest,
}

impl ParkedFetch {
    /// The lower of the limits of the fetching replica and of this one.
    pub fn bytes_max(&self, ctx: &Context) -> usize {
        self.request.max_bytes.min(ctx.config.fetch_bytes_max)
    }
}

impl Leader {
    /// Handles a valid fetch of this epoch.
    pub fn on_fetch(
        &mut self,
        ctx: &mut Context,
        ticket: Ticket,
        link: LinkId,
        log: Option<LogIdentity>,
        request: FetchRequest,
    ) {
        let (Some(offset), Some(last_epoch)) = (request.offset, request.last_epoch) else {
            return ctx.respond_fetch_error(ticket, ErrorCode::InvalidRequest);
        };
        let fetch = ParkedFetch { ticket, link, replica: request.replica, offset, request };
        if let Some(key) = fetch.replica {
            self.note_fetch(ctx, key, link);
            self.supersede(ctx, key, link);
            self.release_confirms(ctx);
        }
        match ctx.log.position(offset, last_epoch) {
            // Equal offsets and epochs prove nothing if the first batches differ (R28).
            Position::Valid if offset > Offset::ZERO && identity::must_begin_again(ctx, log) => {
                self.reply(ctx, &fetch, Fetched::Diverging { epoch: Epoch::ZERO, end: Offset::ZERO })
            }
            Position::Valid => self.serve(ctx, fetch),
            Position::Diverging { epoch, end } => {
                if ctx.plants().contains(Plant::DivergingFetchCounts) {
                    self.acknowledge(ctx, &fetch, ctx.log.boundary(offset.min(ctx.log.end())));
                }
                self.reply(ctx, &fetch, Fetched::Diverging { epoch, end })
            }
            Position::BeforeStart => self.offer_snapshot(ctx, &fetch),
        }
    }

    /// The replica's log matches up to its offset. This counts as progress, and the replica gets the next records.
    fn serve(&mut self, ctx: &mut Context, fetch: ParkedFetch) {
        match ctx.log.read(fetch.offset, ctx.log.end(), fetch.bytes_max(ctx)) {
            Slice::Batches(batches) => self.serve_batches(ctx, fetch, batches),
            Slice::Cold => {
                // The fetch counts before the disk answers. An offset inside a committed batch may count as it is, because it
                // cannot raise the high watermark.
                let end = if fetch.offset <= ctx.committed { fetch.offset } else { ctx.log.boundary(fetch.offset) };
                self.acknowledge(ctx, &fetch, end);
                self.load(ctx, Loading::Fetch(fetch));
            }
        }
    }

    /// The replica has all records below `end`.
    fn acknowledge(&mut self, ctx: &mut Context, fetch: &ParkedFetch, end: Offset) {
        if let Some(key) = fetch.replica {
            let index = self.find_or_track(ctx, key);
            self.note_progress(ctx, index, fetch.link, end);
            self.update_high_watermark(ctx);
        }
    }

    fn serve_batches(&mut self, ctx: &mut Context, fetch: ParkedFetch, batches: Vec<RecordBatch>) {
        // A fetch from inside a batch acknowledges no part of that batch.
        let end = batches.first().map_or(fetch.offset, |first| first.base_offset().min(fetch.offset));
        // Before the answer is made, so that it contains the new high watermark.
        self.acknowledge(ctx, &fetch, end);
        let is_answered_at_once = !batches.is_empty()
            || fetch.replica.is_some_and(|key| self.is_awaited_by_a_confirm(key))
            || self.fetches.len() >= ctx.config.parked_max
            || ctx.plants().contains(Plant::FetchesNeverWait);
        if is_answered_at_once {
            return self.reply(ctx, &fetch, Fetched::Records(batches));
        }
        self.park(ctx, fetch);
    }

    /// Lets a fetch at the end of the log wait for records.
    fn park(&mut self, ctx: &mut Context, fetch: ParkedFetch) {
        match wait_of(ctx, &fetch.request) {
            Duration::ZERO => self.reply_nothing(ctx, &fetch),
            wait => self.fetches.park(fetch.ticket, ctx.instant() + wait, fetch),
        }
    }

    /// Handles the records for a fetch from the disk. A leader truncates nothing, so the fetch position is still valid,
    /// unless cleaning has passed it (R14).
    pub(super) fn on_fetch_loaded(&mut self, ctx: &mut Context, fetch: ParkedFetch, bytes: Result<Bytes, Gone>) {
        if fetch.offset < ctx.log.start() {
            return self.offer_snapshot(ctx, &fetch);
        }
        let batches =
            bytes.map(|bytes| batches_from(&bytes, &ctx.log, fetch.offset..ctx.log.end(), fetch.bytes_max(ctx)));
        match batches {
            Ok(batches) if !batches.is_empty() => self.reply(ctx, &fetch, Fetched::Records(batches)),
            _ => {
                self.note_unreadable(ctx, fetch.offset);
                self.note_answer(&fetch);
                ctx.respond_fetch_error(fetch.ticket, ErrorCode::UnknownServerError);
            }
        }
    }

    /// Answers the parked fetches for which there are new records. A new high watermark shortens the wait of the others.
    pub(super) fn release_fetches(&mut self, ctx: &mut Context) {
        let (end, now) = (ctx.log.end(), ctx.instant());
        let waits_too_long = |parked: &Waiting<ParkedFetch>| parked.deadline > now + wait_of(ctx, &parked.what.request);
        for parked in self.fetches.take_all(|parked| parked.what.offset < end || waits_too_long(parked)) {
            match parked.what.offset < end {
                true => self.answer_parked(ctx, parked.what),
                false => self.park(ctx, parked.what),
            }
        }
    }

    /// Answers the parked fetches of voters, because a confirm waits for their next fetches (R10).
    pub(super) fn release_fetches_for_confirms(&mut self, ctx: &mut Context) {
        let is_voter = |key: ReplicaKey| ctx.voters().contains(key);
        for parked in self.fetches.take_all(|parked| parked.what.replica.is_some_and(is_voter)) {
            self.answer_parked(ctx, parked.what);
        }
    }

    pub(super) fn expire_fetches(&mut self, ctx: &mut Context) {
        for parked in self.fetches.take_due(ctx.instant()) {
            self.answer_parked(ctx, parked.what);
        }
    }

    /// Ends all parked fetches with the leadership. Their replicas must look for the new leader.
    pub(super) fn end_fetches(&mut self, ctx: &mut Context) {
        for parked in self.fetches.take_all(|_| true) {
            ctx.respond_fetch_error(parked.ticket, ErrorCode::NotLeaderOrFollower);
        }
    }

    /// A replica has one fetch at a time. If an older one is still parked or waits for the disk, its answer is not read
    /// any more. But two processes of one replica would end each other's fetches without a pause, so each may park one.
    fn supersede(&mut self, ctx: &mut Context, key: ReplicaKey, link: LinkId) {
        let is_cloned = self.has_two_processes(ctx, key);
        let parked = self
            .fetches
            .take_all(|parked| parked.what.replica == Some(key) && (parked.what.link == link || !is_cloned));
        for fetch in parked.into_iter().map(|parked| parked.what).chain(self.loads.take_fetches(key)) {
            self.reply_nothing(ctx, &fetch);
            // The new fetch was sent before this answer, so the next fetch on that connection proves nothing (R10).
            let index = self.find_or_track(ctx, key);
            self.replicas[index].answered = None;
        }
    }

    /// Answers a matching fetch without records.
    pub(super) fn reply_nothing(&mut self, ctx: &mut Context, fetch: &ParkedFetch) {
        self.reply(ctx, fetch, Fetched::Records(Vec::new()));
    }

    /// Computes the answer to a parked fetch.
    fn answer_parked(&mut self, ctx: &mut Context, fetch: ParkedFetch) {
        if fetch.offset < ctx.log.start() {
            return self.offer_snapshot(ctx, &fetch);
        }
        match ctx.log.read(fetch.offset, ctx.log.end(), fetch.bytes_max(ctx)) {
            Slice::Batches(batches) => self.reply(ctx, &fetch, Fetched::Records(batches)),
            Slice::Cold => self.load(ctx, Loading::Fetch(fetch)),
        }
    }

    pub(super) fn reply(&mut self, ctx: &mut Context, fetch: &ParkedFetch, found: Fetched) {
        self.note_answer(fetch);
        let body = FetchResponse { high_watermark: ctx.high_watermark, log_start: ctx.log.start(), found };
        ctx.respond(fetch.ticket, ErrorCode::None, ResponseBody::Fetch(body));
    }

    /// Remembers the time and the connection of the last answer to this replica (R10).
    pub(super) fn note_answer(&mut self, fetch: &ParkedFetch) {
        let Some(key) = fetch.replica else { return };
        self.moment += 1;
        let moment = self.moment;
        if let Some(replica) = self.replicas.iter_mut().find(|replica| replica.is_of(key)) {
            replica.answered = Some((fetch.link, moment));
        }
    }
}

/// How long this fetch may wait for records, from now on.
fn wait_of(ctx: &Context, request: &FetchRequest) -> Duration {
    if knows_less(ctx, request) { request.max_wait.min(ctx.config.high_watermark_delay) } else { request.max_wait }
}

/// KIP-1166: whether the answer would raise the replica's high watermark.
fn knows_less(ctx: &Context, request: &FetchRequest) -> bool {
    if ctx.plants().contains(Plant::HarmlessParksUntilData) {
        return false;
    }
    match request.high_watermark {
        SaidHighWatermark::Unsaid => false,
        SaidHighWatermark::Known(known) => known < ctx.high_watermark,
    }
}
