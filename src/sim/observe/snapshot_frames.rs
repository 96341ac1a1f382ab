//! Reads FetchSnapshot from the wire, for the judge and the trace.
//!
//! The released events of the judge have no variant for it, so they show it as a Fetch without an offset. That is its meaning for
//! the quorum: it counts for check-quorum and the fetch timer, and acknowledges no record (R17). The receiver decodes the frame itself.

use std::time::Duration;

use bytes::Bytes;

use crate::client::snapshots::Chunk;
use crate::client::usual_frames::expect_one_partition;
use crate::ids::{DirectoryId, Epoch, Offset, ReplicaId, ReplicaKey};
use crate::log::SnapshotId;
use crate::node::wire::peer_request::PeerRequest;
use crate::protocol::codec::{RequestStart, skip_client_id};
use crate::protocol::fields::{Fields, NO_TAGS};
use crate::protocol::maintenance::MaintenanceApi;
use crate::protocol::{Api, ConnectionId, errors};
use crate::raft::message::{
    ErrorCode, FetchRequest, FetchResponse, Request, Response, ResponseBody, SaidHighWatermark,
};
use crate::trace::phrase;

/// A FetchSnapshot request or its response.
#[derive(Debug)]
pub(crate) enum SnapshotFrame {
    Request(ChunkRequest),
    Response { correlation: i32, chunk: Chunk },
}

/// A request for the bytes of a snapshot from a position on.
#[derive(Debug)]
pub(crate) struct ChunkRequest {
    start: RequestStart,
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

    /// The text for the trace.
    pub fn describe(&self) -> String {
        match self {
            SnapshotFrame::Request(asked) => phrase::snapshot_request(asked.epoch, asked.id, asked.position),
            SnapshotFrame::Response { chunk, .. } => {
                let bytes = chunk.position..chunk.position + chunk.bytes.len() as i64;
                let found =
                    if chunk.error == errors::NONE { Ok((bytes, chunk.size)) } else { Err(errors::name(chunk.error)) };
                phrase::snapshot_response(as_fetch_response(chunk).epoch, found)
            }
        }
    }
}

impl ChunkRequest {
    /// Reads a request for one partition; `None` for any other frame.
    pub fn parse(frame: &[u8]) -> Option<ChunkRequest> {
        let start = RequestStart::parse(frame).ok().filter(|start| start.key == MaintenanceApi::FetchSnapshot.key())?;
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

    /// Whether the sender is a replica, and no client.
    pub fn is_of_replica(&self) -> bool {
        self.replica.is_some()
    }

    /// How far the sender has come.
    pub fn place(&self) -> (SnapshotId, i64) {
        (self.id, self.position)
    }

    /// The Fetch that stands for the request. Its version has a directory id if the request's version has one.
    pub fn as_fetch(&self) -> PeerRequest {
        let request = Request::Fetch(FetchRequest {
            replica: self.replica,
            epoch: self.epoch,
            offset: None,
            last_epoch: None,
            high_watermark: SaidHighWatermark::Unsaid,
            max_wait: Duration::ZERO,
            max_bytes: 0,
        });
        let version = if self.start.version >= 1 { 17 } else { 16 };
        PeerRequest { api: Api::Fetch, version, correlation: self.start.correlation, request }
    }
}

/// The Fetch response that stands for a chunk. A snapshot that is gone is no error of the fetch: the follower restarts its timer,
/// and fetches again at once. (Kafka: `handleFetchSnapshotResponse`.)
pub(crate) fn as_fetch_response(chunk: &Chunk) -> Response {
    let (leader, epoch) = chunk.leader.unwrap_or((-1, -1));
    Response {
        error: if chunk.error == errors::SNAPSHOT_NOT_FOUND {
            ErrorCode::None
        } else {
            ErrorCode::from_code(chunk.error)
        },
        epoch: Epoch::from_i32(epoch).unwrap_or(Epoch::ZERO),
        leader: ReplicaId::from_i32(leader),
        endpoint: None,
        body: ResponseBody::Fetch(FetchResponse::without_result(Offset::ZERO)),
    }
}
