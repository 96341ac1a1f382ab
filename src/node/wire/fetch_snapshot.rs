//! Encodes and decodes FetchSnapshot, in both directions.

use bytes::Bytes;
use kafka_protocol::messages::{
    self as wire, BrokerId, fetch_snapshot_request as asked, fetch_snapshot_response as told,
};

use crate::ids::{Endpoint, Epoch, Offset, ReplicaId};
use crate::log::{LogId, SnapshotId};
use crate::node::wire::answers::{check_place, only};
use crate::node::wire::names::Names;
use crate::node::wire::translate::{directory_or_nil, id_or_none, replica, text};
use crate::protocol::errors::{POSITION_OUT_OF_RANGE, SNAPSHOT_NOT_FOUND};
use crate::protocol::schema::snapshots::{FETCH_SNAPSHOT_REQUEST, FETCH_SNAPSHOT_RESPONSE};
use crate::protocol::{Api, Frame, codec, errors};
use crate::raft::ErrorCode;
use crate::raft::message::{FetchSnapshotRequest, FetchSnapshotResponse, SnapshotChunk};
use crate::record::DecodeError;
use crate::record::control::OWN_TAG;

/// A request that fails a check before it reaches the replica.
#[derive(Debug)]
pub(crate) struct Refused {
    pub error: i16,
    response: wire::FetchSnapshotResponse,
}

impl Refused {
    /// The response that refuses the request.
    pub fn encode(&self, version: i16, correlation: i32) -> Frame {
        codec::encode_response(Api::FetchSnapshot, version, correlation, &self.response)
    }
}

pub(crate) fn write_request(request: &FetchSnapshotRequest, version: i16, correlation: i32, names: &Names) -> Frame {
    let (end, epoch) = wire_id(request.id);
    let mut partition = asked::PartitionSnapshot::default()
        .with_current_leader_epoch(request.epoch.map_or(-1, Epoch::as_i32))
        .with_snapshot_id(asked::SnapshotId::default().with_end_offset(end).with_epoch(epoch))
        .with_position(request.position.map_or(-1, u64::cast_signed));
    if version >= 1 {
        partition.replica_directory_id = directory_or_nil(request.replica);
    }
    let topic = asked::TopicSnapshot::default().with_name(names.topic.clone()).with_partitions(vec![partition]);
    let body = wire::FetchSnapshotRequest::default()
        .with_cluster_id(Some(names.cluster.clone()))
        .with_replica_id(id_or_none(request.replica))
        .with_max_bytes(i32::try_from(request.max_bytes).unwrap_or(i32::MAX))
        .with_topics(vec![topic]);
    codec::encode_request(Api::FetchSnapshot, version, correlation, &names.client, &body)
}

/// Decodes a request, and checks its cluster and its partition.
pub(crate) fn read_request(
    frame: &Bytes,
    version: i16,
    names: &Names,
) -> Result<Result<FetchSnapshotRequest, Refused>, DecodeError> {
    let body: wire::FetchSnapshotRequest =
        codec::decode_request(Api::FetchSnapshot, &FETCH_SNAPSHOT_REQUEST, version, frame)?;
    let refuse =
        |error| Ok(Err(Refused { error, response: wire::FetchSnapshotResponse::default().with_error_code(error) }));
    if body.cluster_id.is_some_and(|named| named != names.cluster) {
        return refuse(errors::INCONSISTENT_CLUSTER_ID);
    }
    let [topic] = &body.topics[..] else { return refuse(errors::INVALID_REQUEST) };
    let [partition] = &topic.partitions[..] else { return refuse(errors::INVALID_REQUEST) };
    if topic.name != names.topic || partition.partition != 0 {
        let error = errors::UNKNOWN_TOPIC_OR_PARTITION;
        let partition = told::PartitionSnapshot::default().with_index(partition.partition).with_error_code(error);
        let topic = told::TopicSnapshot::default().with_name(topic.name.clone()).with_partitions(vec![partition]);
        return Ok(Err(Refused { error, response: wire::FetchSnapshotResponse::default().with_topics(vec![topic]) }));
    }
    Ok(Ok(FetchSnapshotRequest {
        replica: replica(body.replica_id, partition.replica_directory_id),
        epoch: Epoch::from_i32(partition.current_leader_epoch),
        id: read_id(partition.snapshot_id.end_offset, partition.snapshot_id.epoch),
        position: partition.position.try_into().ok(),
        max_bytes: body.max_bytes.try_into().unwrap_or(0),
    }))
}

/// The error code of a response on the wire.
pub(crate) fn error_of(response: &FetchSnapshotResponse) -> i16 {
    match response.chunk {
        SnapshotChunk::NotFound => SNAPSHOT_NOT_FOUND,
        SnapshotChunk::OutOfRange => POSITION_OUT_OF_RANGE,
        SnapshotChunk::None | SnapshotChunk::Bytes { .. } => response.error.code(),
    }
}

pub(crate) fn write_response(response: &FetchSnapshotResponse, version: i16, correlation: i32, names: &Names) -> Frame {
    let leader = BrokerId(response.leader.map_or(-1, ReplicaId::as_i32));
    let current = told::LeaderIdAndEpoch::default().with_leader_id(leader).with_leader_epoch(response.epoch.as_i32());
    let mut partition =
        told::PartitionSnapshot::default().with_error_code(error_of(response)).with_current_leader(current);
    if let SnapshotChunk::Bytes { id, size, position, bytes } = &response.chunk {
        (partition.snapshot_id.end_offset, partition.snapshot_id.epoch) = wire_id(Some(*id));
        (partition.size, partition.position) = (size.cast_signed(), position.cast_signed());
        partition.unaligned_records = bytes.clone();
    }
    let topic = told::TopicSnapshot::default().with_name(names.topic.clone()).with_partitions(vec![partition]);
    let at =
        |at: &Endpoint| told::NodeEndpoint::default().with_node_id(leader).with_host(text(&at.host)).with_port(at.port);
    let endpoints = response.endpoint.iter().filter(|_| version >= 1).map(at).collect();
    let mut body = wire::FetchSnapshotResponse::default().with_topics(vec![topic]).with_node_endpoints(endpoints);
    let log = response.log.map(|id| (OWN_TAG.into(), Bytes::copy_from_slice(&id.0.to_be_bytes())));
    body.unknown_tagged_fields.extend(log);
    codec::encode_response(Api::FetchSnapshot, version, correlation, &body)
}

/// Decodes the response to a request that was sent in epoch `asked_in`. `rest` begins after the correlation id.
pub(crate) fn read_response(
    rest: Bytes,
    version: i16,
    asked_in: Epoch,
    names: &Names,
) -> Result<FetchSnapshotResponse, DecodeError> {
    let body: wire::FetchSnapshotResponse =
        codec::decode_response(Api::FetchSnapshot, &FETCH_SNAPSHOT_RESPONSE, version, rest)?;
    if body.error_code != errors::NONE {
        let (error, chunk) = (ErrorCode::from_code(body.error_code), SnapshotChunk::None);
        return Ok(FetchSnapshotResponse { error, epoch: asked_in, leader: None, endpoint: None, chunk, log: None });
    }
    let topic = only(&body.topics, "topics")?;
    let partition = only(&topic.partitions, "partitions")?;
    check_place(topic.name == names.topic, partition.index)?;
    let id = read_id(partition.snapshot_id.end_offset, partition.snapshot_id.epoch);
    let (error, chunk) = match (partition.error_code, id, partition.size.try_into(), partition.position.try_into()) {
        (errors::NONE, Some(id), Ok(size), Ok(position)) => {
            (ErrorCode::None, SnapshotChunk::Bytes { id, size, position, bytes: partition.unaligned_records.clone() })
        }
        (errors::NONE | SNAPSHOT_NOT_FOUND, ..) => (ErrorCode::None, SnapshotChunk::NotFound),
        (POSITION_OUT_OF_RANGE, ..) => (ErrorCode::None, SnapshotChunk::OutOfRange),
        (error, ..) => (ErrorCode::from_code(error), SnapshotChunk::None),
    };
    let leader = &partition.current_leader;
    let endpoint = body.node_endpoints.iter().find(|at| at.node_id == leader.leader_id);
    let log = body.unknown_tagged_fields.get(&OWN_TAG.into()).and_then(|field| field.first_chunk());
    Ok(FetchSnapshotResponse {
        log: log.map(|bytes| LogId(u64::from_be_bytes(*bytes))),
        error,
        epoch: Epoch::from_i32(leader.leader_epoch).unwrap_or(asked_in),
        leader: ReplicaId::from_i32(leader.leader_id.0),
        endpoint: endpoint.map(|at| Endpoint::new(&at.host, at.port)),
        chunk,
    })
}

fn wire_id(id: Option<SnapshotId>) -> (i64, i32) {
    id.map_or((-1, -1), |id| (id.end.as_i64(), id.epoch.as_i32()))
}

fn read_id(end: i64, epoch: i32) -> Option<SnapshotId> {
    Some(SnapshotId { end: Offset::from_i64(end)?, epoch: Epoch::from_i32(epoch)? })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::ReplicaKey;
    use crate::node::Config;
    use crate::raft::{self, VoterSet};

    /// The frame with each byte changed in turn, and cut at each byte.
    fn damaged(frame: &Bytes) -> impl Iterator<Item = Bytes> {
        let changed = |at: usize| Bytes::from([&frame[..at], &[!frame[at]], &frame[at + 1..]].concat());
        (0..frame.len()).flat_map(move |at| [changed(at), frame.slice(..at)])
    }

    #[test]
    fn messages_are_read_as_they_were_written_and_damage_does_not_panic() {
        let names = Names::of(&Config::new(raft::Config::new(ReplicaId(1), VoterSet::default())));
        let (id, epoch) = (SnapshotId { end: Offset(20), epoch: Epoch(3) }, Epoch(4));
        let replica = Some(ReplicaKey::of(ReplicaId(2)));
        let request =
            FetchSnapshotRequest { replica, epoch: Some(epoch), id: Some(id), position: Some(5), max_bytes: 9 };
        let bytes = SnapshotChunk::Bytes { id, size: 8, position: 5, bytes: Bytes::from_static(b"abc") };
        for version in [0, 1] {
            let frame = write_request(&request, version, 1, &names).payload();
            assert_eq!(read_request(&frame, version, &names).expect("a request").ok(), Some(request));
            damaged(&frame).for_each(|frame| drop(read_request(&frame, version, &names)));
            for chunk in [bytes.clone(), SnapshotChunk::NotFound, SnapshotChunk::OutOfRange] {
                let (leader, endpoint) = (Some(ReplicaId(1)), (version == 1).then(|| Endpoint::new("localhost", 1)));
                let log = (version == 1).then_some(LogId(7));
                let response = FetchSnapshotResponse { error: ErrorCode::None, epoch, leader, endpoint, chunk, log };
                let rest = write_response(&response, version, 1, &names).payload().slice(4..);
                damaged(&rest).for_each(|rest| drop(read_response(rest, version, epoch, &names)));
                assert_eq!(read_response(rest, version, epoch, &names), Ok(response));
            }
        }
    }
}
