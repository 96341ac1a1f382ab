//! The requests and responses for a cleaned log, for which `Request` and [`Response`] have no variant.
//!
//! A leader refuses a Fetch below the start of its log with OFFSET_OUT_OF_RANGE. kraftbed's node adds the start and the id of its
//! newest snapshot; a Kafka broker adds neither, and its clients ask for the earliest offset.

use bytes::Bytes;
use kafka_protocol::messages::{self as kafka, fetch_snapshot_request as asked};
use kafka_protocol::protocol::StrBytes;

use crate::client::messages::Response;
use crate::client::usual_frames::expect_one_partition;
use crate::client::wire::{self, Malformed};
use crate::ids::{Epoch, Offset};
use crate::log::SnapshotId;
use crate::protocol::fields::{Fields, NO_TAGS};
use crate::protocol::later::LaterApi;
use crate::protocol::special::EARLIEST;
use crate::protocol::{Api, Frame, codec, errors, schema};

/// A request of a session that `Request` lacks.
#[derive(Clone, Debug)]
pub(crate) enum LaterRequest {
    /// ListOffsets for the start of the log. The response is a [`Response::Tail`].
    Earliest { topic: StrBytes, leader_epoch: i32 },
    /// FetchSnapshot for the bytes of a snapshot from this position on.
    Chunk { topic: StrBytes, leader_epoch: i32, id: SnapshotId, position: usize, bytes_max: usize },
}

/// Any response to a session.
#[derive(Clone, Debug)]
pub(crate) enum AnyResponse {
    Basic(Response),
    /// A Fetch response with OFFSET_OUT_OF_RANGE that names the start of the log.
    OutOfRange(Response, LogStart),
    Chunk(Chunk),
}

/// The start of a leader's log, and the snapshot that stands for the records below it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LogStart {
    pub offset: Offset,
    pub snapshot: Option<SnapshotId>,
}

/// A response to FetchSnapshot. With an error, it has no size, position or bytes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Chunk {
    pub error: i16,
    /// The size of the whole snapshot.
    pub size: i64,
    pub position: i64,
    pub bytes: Bytes,
    /// The leader's id and epoch, −1 if unknown. `None` if the response has no partition.
    pub leader: Option<(i32, i32)>,
}

impl LaterRequest {
    /// Encodes the request. `list_version` is the agreed version of ListOffsets; FetchSnapshot has version 0.
    pub fn encode(&self, list_version: i16, correlation: i32, client_id: &StrBytes) -> Frame {
        match self {
            LaterRequest::Earliest { topic, leader_epoch } => {
                let body = wire::list_offsets(topic, *leader_epoch, EARLIEST);
                codec::encode_request(Api::ListOffsets, list_version, correlation, client_id, &body)
            }
            LaterRequest::Chunk { topic, leader_epoch, id, position, bytes_max } => {
                let id = asked::SnapshotId::default().with_end_offset(id.end.as_i64()).with_epoch(id.epoch.as_i32());
                let partition = asked::PartitionSnapshot::default()
                    .with_current_leader_epoch(*leader_epoch)
                    .with_snapshot_id(id)
                    .with_position(*position as i64);
                let topic =
                    asked::TopicSnapshot::default().with_name(topic.clone().into()).with_partitions(vec![partition]);
                let body = kafka::FetchSnapshotRequest::default()
                    .with_replica_id((-1).into())
                    .with_max_bytes(i32::try_from(*bytes_max).unwrap_or(i32::MAX))
                    .with_topics(vec![topic]);
                LaterApi::FetchSnapshot.encode_request(0, correlation, client_id, &body)
            }
        }
    }
}

impl AnyResponse {
    /// Decodes the response to a `Request` of this API and version. Returns it with its correlation id.
    pub fn decode(api: Api, version: i16, frame: &Bytes) -> Result<(i32, AnyResponse), Malformed> {
        let (correlation, response) = wire::decode(api, version, frame)?;
        let is_outside = matches!(response, Response::Fetch { error: errors::OFFSET_OUT_OF_RANGE, .. });
        Ok(match is_outside.then(|| log_start(version, frame)).flatten() {
            Some(start) => (correlation, AnyResponse::OutOfRange(response, start)),
            None => (correlation, AnyResponse::Basic(response)),
        })
    }

    /// The response without the parts that [`Response`] lacks; `None` for a chunk.
    pub fn into_basic(self) -> Option<Response> {
        match self {
            AnyResponse::Basic(response) | AnyResponse::OutOfRange(response, _) => Some(response),
            AnyResponse::Chunk(_) => None,
        }
    }
}

impl Chunk {
    /// Decodes a response to FetchSnapshot, of any version. Returns it with its correlation id.
    pub fn parse(frame: &Bytes) -> Option<(i32, Chunk)> {
        let mut fields = Fields { rest: frame };
        let correlation = fields.i32()?;
        fields.expect(NO_TAGS)?;
        let (_throttle_time, error) = (fields.i32()?, fields.i16()?);
        if error != errors::NONE {
            return Some((correlation, Chunk { error, ..Chunk::default() }));
        }
        expect_one_partition(&mut fields)?;
        let (error, _id) = (fields.i16()?, fields.bytes(12)?);
        fields.expect(NO_TAGS)?;
        let (size, position) = (fields.i64()?, fields.i64()?);
        let length = fields.varint()?.saturating_sub(1);
        let bytes = frame.slice_ref(fields.bytes(length as usize)?);
        let leader = fields.first_tag().and_then(|mut tag| tag.i32().zip(tag.i32())).or(Some((-1, -1)));
        Some((correlation, Chunk { error, size, position, bytes, leader }))
    }
}

/// The start of the log in a Fetch response, if it names one.
fn log_start(version: i16, frame: &Bytes) -> Option<LogStart> {
    let (_, body): (_, kafka::FetchResponse) =
        codec::decode_response_frame(Api::Fetch, &schema::FETCH_RESPONSE, version, frame).ok()?;
    let partition = body.responses.first()?.partitions.first()?;
    let (end, epoch) =
        (Offset::from_i64(partition.snapshot_id.end_offset), Epoch::from_i32(partition.snapshot_id.epoch));
    let snapshot = end.zip(epoch).map(|(end, epoch)| SnapshotId { end, epoch });
    Some(LogStart { offset: Offset::from_i64(partition.log_start_offset)?, snapshot })
}
