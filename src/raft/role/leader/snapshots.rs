//! Offers snapshots to replicas, and serves their bytes to a replica or a client. (Kafka: `handleFetchSnapshotRequest`.)
//!
//! A FetchSnapshot counts for check-quorum. It acknowledges no record, and confirms no read (R17).

use bytes::Bytes;

use crate::log::{Gone, SnapshotId};
use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::message::{FetchRequest, FetchSnapshotRequest, Fetched, SnapshotChunk};
use crate::raft::role::leader::Leader;
use crate::raft::role::leader::fetches::ParkedFetch;
use crate::raft::role::leader::loads::Loading;
use crate::raft::{ErrorCode, Ticket, verification};

/// A FetchSnapshot that waits for the disk.
#[derive(Clone, Copy, Debug)]
pub(in crate::raft) struct ParkedChunk {
    pub ticket: Ticket,
    pub id: SnapshotId,
    size: u64,
    pub position: u64,
    pub bytes_max: usize,
}

impl Leader {
    /// R15: the log cannot serve this fetch, so the replica needs a snapshot.
    pub(super) fn offer_snapshot(&mut self, ctx: &mut Context, fetch: &ParkedFetch) {
        let Some(newest) = ctx.snapshots.newest() else {
            self.note_answer(fetch);
            return ctx.respond_fetch_error(fetch.ticket, ErrorCode::OffsetOutOfRange);
        };
        let replica = fetch.replica.and_then(|key| self.replicas.iter().find(|replica| replica.is_of(key)));
        let downloads = replica.map_or(0, |replica| replica.downloads);
        let id = older_snapshot(ctx, &fetch.request, downloads).unwrap_or(newest);
        // Only a download holds an older snapshot back from cleaning, because a replica may refuse offers for ever.
        if id == newest {
            ctx.snapshots.request(id, ctx.now.monotonic);
        }
        self.reply(ctx, fetch, Fetched::Snapshot(id));
    }

    /// Handles a FetchSnapshot of this epoch.
    pub fn on_fetch_snapshot(&mut self, ctx: &mut Context, ticket: Ticket, request: FetchSnapshotRequest) {
        if let Some(key) = request.replica.filter(|key| key.id != ctx.key.id) {
            let index = self.find_or_track(ctx, key);
            self.note_contact(ctx, index);
            self.replicas[index].downloads += usize::from(request.position == Some(0));
        }
        let now = ctx.instant();
        let Some((id, size)) = request.id.and_then(|id| Some((id, ctx.snapshots.request(id, now)?))) else {
            return ctx.respond_chunk(ticket, ErrorCode::None, SnapshotChunk::NotFound);
        };
        let Some(position) = request.position.filter(|position| *position < size) else {
            return ctx.respond_chunk(ticket, ErrorCode::None, SnapshotChunk::OutOfRange);
        };
        if position == 0 {
            verification::on_snapshot_requested(ctx);
        }
        let bytes_max = request.max_bytes.min(ctx.snapshots.settings.chunk_bytes);
        self.load(ctx, Loading::Chunk(ParkedChunk { ticket, id, size, position, bytes_max }));
    }
}

/// The snapshot to offer in place of the newest one, which Kafka offers. A replica gets no records below its snapshot, so the oldest
/// comes first. If downloads do not let the replica catch up, that snapshot may be damaged, or cleaning may overtake the replica. The
/// leader then offers later snapshots.
fn older_snapshot(ctx: &Context, request: &FetchRequest, downloads: usize) -> Option<SnapshotId> {
    if downloads >= DOWNLOADS_MAX || ctx.plants().contains(Plant::NewestSnapshotOffered) {
        return None;
    }
    // The replica refuses a snapshot whose records it has.
    let may_have = |id: &SnapshotId| Some(id.end) <= request.offset && Some(id.epoch) <= request.last_epoch;
    let mut usable = ctx.snapshots.named.iter().map(|named| named.id).filter(|id| !may_have(id));
    usable.nth(downloads / DOWNLOADS_OF_EACH)
}

/// A restart or a lost response may end a download, so a replica gets two attempts with each snapshot.
const DOWNLOADS_OF_EACH: usize = 2;

/// Each download stops the leader's cleaning for a while. A replica that crashes again and again must not stop it for ever.
const DOWNLOADS_MAX: usize = 6;

impl ParkedChunk {
    /// Answers with the result of the disk read. Cleaning may have removed the file since the request came.
    pub fn answer(self, ctx: &mut Context, bytes: Result<Bytes, Gone>) {
        let ParkedChunk { ticket, id, size, position, .. } = self;
        let chunk = bytes.map_or(SnapshotChunk::NotFound, |bytes| SnapshotChunk::Bytes { id, size, position, bytes });
        ctx.respond_chunk(ticket, ErrorCode::None, chunk);
    }
}
