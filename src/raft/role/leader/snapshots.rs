//! FetchSnapshot: serves the bytes of a snapshot to a replica or a client. (Kafka: `handleFetchSnapshotRequest`.)
//!
//! Such a request counts for check-quorum. It acknowledges no record, and confirms no read (R17).

use bytes::Bytes;

use crate::log::{Gone, SnapshotId};
use crate::raft::context::Context;
use crate::raft::message::{FetchSnapshotRequest, SnapshotChunk};
use crate::raft::role::leader::Leader;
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
    /// Handles a FetchSnapshot of this epoch.
    pub fn on_fetch_snapshot(&mut self, ctx: &mut Context, ticket: Ticket, request: FetchSnapshotRequest) {
        if let Some(key) = request.replica.filter(|key| key.id != ctx.key.id) {
            let index = self.find_or_track(ctx, key);
            self.note_contact(ctx, index);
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
        let bytes_max = request.max_bytes.min(ctx.snapshots.settings().chunk_bytes);
        self.load(ctx, Loading::Chunk(ParkedChunk { ticket, id, size, position, bytes_max }));
    }
}

impl ParkedChunk {
    /// Answers with the result of the disk read. Cleaning may have removed the file since the request came.
    pub fn answer(self, ctx: &mut Context, bytes: Result<Bytes, Gone>) {
        let ParkedChunk { ticket, id, size, position, .. } = self;
        let chunk = bytes.map_or(SnapshotChunk::NotFound, |bytes| SnapshotChunk::Bytes { id, size, position, bytes });
        ctx.respond_chunk(ticket, ErrorCode::None, chunk);
    }
}
