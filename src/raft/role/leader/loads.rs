//! Requests that must read the disk: for records that are no longer in memory, or for a snapshot.
//!
//! At most `loads_max` disk reads are under way. Further requests wait for their turn. One turn is for the most urgent
//! request: a replica's, or else that of the consumer with the earliest deadline. The next turn is for the consumer that
//! has waited longest. No request waits for the disk for ever: at its deadline it is answered without records, and the
//! client or replica asks again. The disk read still counts as under way until it ends, so that a disk that hangs does not
//! get more and more of them. Its result is then ignored.
//!
//! **Invariants**
//! - Every request that waits here is queued, has a disk read under way, or is a read of damaged records.
//! - Each process of a replica has at most one fetch that waits here or is parked.

use std::collections::VecDeque;

use bytes::Bytes;

use crate::ids::ReplicaKey;
use crate::log::{Gone, LoadId, Measure, Stored};
use crate::raft::context::Context;
use crate::raft::message::SnapshotChunk;
use crate::raft::parked::Parked;
use crate::raft::role::Role;
use crate::raft::role::leader::Leader;
use crate::raft::role::leader::fetches::ParkedFetch;
use crate::raft::role::leader::reads::ParkedRead;
use crate::raft::role::leader::snapshots::ParkedChunk;
use crate::raft::{ErrorCode, Replica, Ticket};
use crate::time::Instant;

/// The requests that wait for the disk.
#[derive(Debug, Default)]
pub(in crate::raft) struct Loads {
    /// The disk reads under way, each with the ticket of its request, which may have been answered in the meantime.
    under_way: Vec<(LoadId, Ticket)>,
    waiting: Parked<Loading>,
    /// The requests whose turn has not come, the most urgent one first.
    queued: VecDeque<Ticket>,
    /// Whether the next turn is for the most urgent request.
    is_urgent_next: bool,
    /// Whether the driver has no memory for the records of consumers. Only replicas get turns then.
    is_memory_full: bool,
}

/// A request that needs records from the disk.
#[derive(Clone, Copy, Debug)]
pub(in crate::raft) enum Loading {
    Fetch(ParkedFetch),
    Read(ParkedRead),
    Chunk(ParkedChunk),
}

impl Loading {
    fn ticket(&self) -> Ticket {
        match self {
            Loading::Fetch(fetch) => fetch.ticket,
            Loading::Read(read) => read.ticket,
            Loading::Chunk(chunk) => chunk.ticket,
        }
    }

    /// The request's own deadline, but with enough time for a healthy disk. Otherwise a client with a short timeout
    /// would never get records from the disk.
    fn deadline(&self, ctx: &Context) -> Instant {
        let own = match self {
            Loading::Fetch(fetch) => ctx.instant() + fetch.request.max_wait,
            Loading::Read(read) => read.limits.deadline,
            Loading::Chunk(_) => ctx.instant(),
        };
        own.max(ctx.instant() + ctx.config.load_timeout)
    }

    fn begin(&self, ctx: &mut Context) -> LoadId {
        match *self {
            Loading::Fetch(fetch) => ctx.load(fetch.offset, fetch.bytes_max(ctx)),
            Loading::Read(read) => ctx.load(read.from, read.limits.bytes_max),
            Loading::Chunk(ParkedChunk { id, position, bytes_max, .. }) => {
                ctx.load_stored(Stored::Snapshot { id, position, bytes_max })
            }
        }
    }
}

impl Loads {
    /// When the first request that waits for the disk has waited too long.
    pub fn deadline(&self) -> Option<Instant> {
        self.waiting.deadline()
    }

    /// Takes this replica's fetches that wait here. The results of their disk reads will be ignored.
    pub fn take_fetches(&mut self, key: ReplicaKey) -> Vec<ParkedFetch> {
        let is_its = |loading: &Loading| matches!(loading, Loading::Fetch(fetch) if fetch.replica == Some(key));
        let taken = self.waiting.take_all(|parked| is_its(&parked.what));
        self.queued.retain(|ticket| taken.iter().all(|parked| parked.ticket != *ticket));
        let fetches = taken.into_iter().filter_map(|parked| match parked.what {
            Loading::Fetch(fetch) => Some(fetch),
            Loading::Read(_) | Loading::Chunk(_) => None,
        });
        fetches.collect()
    }

    /// Keeps a read of damaged records until its deadline. Then it is answered without records.
    pub fn keep_until_deadline(&mut self, read: ParkedRead) {
        self.waiting.park(read.ticket, read.limits.deadline, Loading::Read(read));
    }

    /// The position of a new request in the queue. Replicas come before consumers, because the quorum may need a replica
    /// that is far behind. Among consumers, the earliest deadline comes first. Otherwise many consumers that can wait for
    /// seconds would keep the others from the disk.
    fn place(&self, loading: &Loading, deadline: Instant) -> usize {
        let rank = |loading: &Loading, deadline: Instant| (matches!(loading, Loading::Read(_)), deadline);
        let own = rank(loading, deadline);
        let is_ahead = |ticket: &Ticket| {
            self.waiting.get(*ticket).is_some_and(|parked| rank(&parked.what, parked.deadline) <= own)
        };
        self.queued.iter().rposition(is_ahead).map_or(0, |index| index + 1)
    }

    /// Tells the sizes of its structures.
    pub fn measure(&self, ctx: &Context, tell: Measure<'_>) {
        self.waiting.measure("requests that wait for a disk read", ctx.config.parked_max, tell);
        tell("disk reads under way", self.under_way.len(), ctx.config.loads_max);
        tell("turns of requests that wait for a disk read", self.queued.len(), self.waiting.len());
    }

    /// Starts disk reads for waiting requests, up to the limit.
    pub(super) fn begin(&mut self, ctx: &mut Context) {
        while self.under_way.len() < ctx.config.loads_max {
            let Some(ticket) = self.take_next() else { return };
            if let Some(parked) = self.waiting.get(ticket) {
                self.under_way.push((parked.what.begin(ctx), ticket));
                self.is_urgent_next = !self.is_urgent_next;
            }
        }
    }

    /// Takes the most urgent request or, every second time, that of the consumer that has waited longest. Otherwise a
    /// consumer would get no records while several replicas copy the log, or while consumers with earlier deadlines read.
    fn take_next(&mut self) -> Option<Ticket> {
        let is_read =
            |ticket: Ticket| self.waiting.get(ticket).is_some_and(|parked| matches!(parked.what, Loading::Read(_)));
        if self.is_memory_full {
            let index = self.queued.iter().position(|ticket| !is_read(*ticket))?;
            return self.queued.remove(index);
        }
        let index = match self.is_urgent_next {
            true => 0,
            false => {
                let reads = self.queued.iter().enumerate().filter(|(_, ticket)| is_read(**ticket));
                reads.min_by_key(|(_, ticket)| **ticket).map_or(0, |(index, _)| index)
            }
        };
        self.queued.remove(index)
    }
}

impl Replica {
    /// Takes the bytes that further responses may take in the driver. With none, consumers wait for the disk until a later step.
    pub(crate) fn set_response_room(&mut self, room_bytes: usize) {
        if let Role::Leader(leader) = &mut self.role {
            leader.loads.is_memory_full = room_bytes == 0;
        }
    }

    /// Whether a consumer waits for the disk because the driver had no memory.
    pub(crate) fn awaits_response_room(&self) -> bool {
        matches!(&self.role, Role::Leader(leader) if leader.loads.is_memory_full && !leader.loads.queued.is_empty())
    }
}

impl Leader {
    /// Queues a request whose records are not in memory.
    pub(super) fn load(&mut self, ctx: &mut Context, loading: Loading) {
        if self.loads.waiting.len() >= ctx.config.parked_max {
            return self.give_up(ctx, loading);
        }
        let (ticket, deadline) = (loading.ticket(), loading.deadline(ctx));
        let place = self.loads.place(&loading, deadline);
        self.loads.queued.insert(place, ticket);
        self.loads.waiting.park(ticket, deadline, loading);
        self.loads.begin(ctx);
    }

    /// Whether a request still waits for this disk read.
    pub fn awaits_load(&self, load: LoadId) -> bool {
        let ticket = self.loads.under_way.iter().find(|(known, _)| *known == load).map(|(_, ticket)| *ticket);
        ticket.is_some_and(|ticket| self.loads.waiting.get(ticket).is_some())
    }

    /// Handles the result of a disk read, whose request may have been answered already.
    pub fn on_loaded(&mut self, ctx: &mut Context, load: LoadId, bytes: Result<Bytes, Gone>) {
        let Some(index) = self.loads.under_way.iter().position(|(known, _)| *known == load) else { return };
        let (_, ticket) = self.loads.under_way.swap_remove(index);
        match self.loads.waiting.take(ticket).map(|parked| parked.what) {
            Some(Loading::Fetch(fetch)) => self.on_fetch_loaded(ctx, fetch, bytes),
            Some(Loading::Read(read)) => self.on_read_loaded(ctx, read, bytes),
            Some(Loading::Chunk(chunk)) => chunk.answer(ctx, bytes),
            None => {}
        }
        self.loads.begin(ctx);
    }

    pub(super) fn expire_loads(&mut self, ctx: &mut Context) {
        let due = self.loads.waiting.take_due(ctx.instant());
        if due.is_empty() {
            return;
        }
        let Loads { waiting, queued, .. } = &mut self.loads;
        queued.retain(|ticket| waiting.get(*ticket).is_some());
        for parked in due {
            self.give_up(ctx, parked.what);
        }
    }

    pub(super) fn end_loads(&mut self, ctx: &mut Context) {
        for parked in self.loads.waiting.take_all(|_| true) {
            match parked.what {
                Loading::Fetch(fetch) => ctx.respond_fetch_error(fetch.ticket, ErrorCode::NotLeaderOrFollower),
                Loading::Read(read) => ctx.refuse_not_leader(read.ticket),
                Loading::Chunk(chunk) => {
                    ctx.respond_chunk(chunk.ticket, ErrorCode::NotLeaderOrFollower, SnapshotChunk::None)
                }
            }
        }
    }

    /// Answers a request without records because the disk is too slow. Replicas and consumers then ask again.
    fn give_up(&mut self, ctx: &mut Context, loading: Loading) {
        match loading {
            Loading::Fetch(fetch) => self.reply_nothing(ctx, &fetch),
            Loading::Read(read) => read.answer(ctx, Vec::new()),
            Loading::Chunk(chunk) => chunk.answer(ctx, Ok(Bytes::new())),
        }
    }
}
