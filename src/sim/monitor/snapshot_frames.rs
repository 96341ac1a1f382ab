//! Reads FetchSnapshot from the wire, for the judge and the trace.
//!
//! The receiver decodes the frame itself.

use bytes::Bytes;

use crate::check::step::{SnapshotAnswer, SnapshotFetch};
use crate::client::snapshots::Chunk;
use crate::client::usual_frames::expect_one_partition;
use crate::ids::{DirectoryId, Epoch, Offset, ReplicaId, ReplicaKey};
use crate::log::SnapshotId;
use crate::protocol::codec::{RequestStart, skip_client_id};
use crate::protocol::fields::{Fields, NO_TAGS};
use crate::protocol::{Api, ConnectionId};
use crate::sim::monitor::contents::error_name;
use crate::trace::event::{Message, Rpc};

/// A FetchSnapshot request or its response.
#[derive(Debug)]
pub(crate) enum SnapshotFrame {
    Request(ChunkRequest),
    Response { correlation: i32, chunk: Chunk },
}

/// A request for the bytes of a snapshot from a position on.
#[derive(Debug)]
pub(crate) struct ChunkRequest {
    pub start: RequestStart,
    replica: Option<ReplicaKey>,
    pub epoch: Epoch,
    id: SnapshotId,
    position: i64,
}

impl SnapshotFrame {
    /// Reads a frame that a node sends on this connection; `None` for any other API.
    pub fn sent(connection: ConnectionId, frame: &Bytes) -> Option<SnapshotFrame> {
        if connection.is_outbound() { SnapshotFrame::request(frame) } else { SnapshotFrame::response(frame) }
    }

    /// The same for a frame that a node receives.
    pub fn received(connection: ConnectionId, frame: &Bytes) -> Option<SnapshotFrame> {
        if connection.is_outbound() { SnapshotFrame::response(frame) } else { SnapshotFrame::request(frame) }
    }

    fn request(frame: &Bytes) -> Option<SnapshotFrame> {
        ChunkRequest::parse(frame).map(SnapshotFrame::Request)
    }

    /// A response does not name its API, but no other one has the fields of a chunk's partition.
    fn response(frame: &Bytes) -> Option<SnapshotFrame> {
        let (correlation, chunk) = Chunk::parse(frame).filter(|(_, chunk)| chunk.leader.is_some())?;
        Some(SnapshotFrame::Response { correlation, chunk })
    }

    /// The message for the trace.
    pub fn describe(&self) -> Message {
        Message::Rpc(match self {
            SnapshotFrame::Request(ChunkRequest { epoch, id, position, .. }) => Rpc::SnapshotRequest {
                epoch: epoch.0,
                snapshot_end_offset: id.end.0,
                snapshot_epoch: id.epoch.0,
                position: *position,
            },
            SnapshotFrame::Response { chunk, .. } => Rpc::SnapshotResponse {
                error: error_name(chunk.error),
                epoch: answer_of(chunk).epoch.0,
                position: chunk.position,
                end: chunk.position + chunk.bytes.len() as i64,
                size_bytes: chunk.size,
            },
        })
    }
}

impl ChunkRequest {
    /// Reads a request for one partition; `None` for any other frame.
    pub fn parse(frame: &[u8]) -> Option<ChunkRequest> {
        let start = RequestStart::parse(frame).ok().filter(|start| start.key == Api::FetchSnapshot.key())?;
        let mut fields = Fields { rest: frame };
        skip_client_id(&mut fields)?;
        fields.expect(NO_TAGS)?;
        let (replica, _bytes_max) = (ReplicaId::from_i32(fields.i32()?), fields.i32()?);
        expect_one_partition(&mut fields)?;
        let epoch = Epoch::from_i32(fields.i32()?)?;
        let id = SnapshotId { end: Offset::from_i64(fields.i64()?)?, epoch: Epoch::from_i32(fields.i32()?)? };
        fields.expect(NO_TAGS)?;
        let position = fields.i64()?;
        let directory = fields.first_tag().and_then(|mut tag| tag.array()).map(DirectoryId);
        Some(ChunkRequest { start, replica: replica.map(|id| ReplicaKey { id, directory }), epoch, id, position })
    }

    /// How far the sender has come.
    pub fn place(&self) -> (SnapshotId, i64) {
        (self.id, self.position)
    }

    /// The part that the judge reads.
    pub fn fetch(&self) -> SnapshotFetch {
        SnapshotFetch { replica: self.replica, epoch: self.epoch }
    }
}

/// The part of a response that the judge reads.
pub(crate) fn answer_of(chunk: &Chunk) -> SnapshotAnswer {
    let (leader, epoch) = chunk.leader.unwrap_or((-1, -1));
    let (leader, epoch) = (ReplicaId::from_i32(leader), Epoch::from_i32(epoch).unwrap_or(Epoch::ZERO));
    SnapshotAnswer { error: chunk.error, epoch, leader }
}
