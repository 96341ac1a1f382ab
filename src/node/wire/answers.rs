//! Decodes the responses of peers into [`crate::raft::message`].
//!
//! `node::wire::translate` does the same for requests, and encodes both.

use bytes::Bytes;
use kafka_protocol::messages::{
    BeginQuorumEpochResponse, BrokerId, EndQuorumEpochResponse, FetchResponse, VoteResponse,
};

use crate::ids::{Endpoint, Epoch, Offset, ReplicaId};
use crate::log::SnapshotId;
use crate::node::wire::fetched::batches;
use crate::node::wire::names::Names;
use crate::node::wire::replica_fetch;
use crate::protocol::fields::Fields;
use crate::protocol::{Api, codec, schema};
use crate::raft::Response;
use crate::raft::message::{ErrorCode, FetchResponse as Answered, Fetched, ResponseBody};
use crate::record::DecodeError;

/// The fields that all responses have, although each message keeps them at another place.
struct CommonFields {
    error: i16,
    leader: BrokerId,
    epoch: i32,
}

/// Converts the response to Vote, BeginQuorumEpoch or EndQuorumEpoch. They have the same shape with different type names.
/// `$body` makes the part that differs.
macro_rules! read_election_response {
    ($answer:expr, $asked_in:expr, $names:expr, |$partition:ident| $body:expr, $nothing:expr) => {{
        let answer = $answer;
        if answer.error_code != 0 {
            return Ok(message_error(answer.error_code, $asked_in, $nothing));
        }
        let topic = only(&answer.topics, "topics")?;
        let $partition = only(&topic.partitions, "partitions")?;
        check_place(topic.topic_name == $names.topic, $partition.partition_index)?;
        let said =
            CommonFields { error: $partition.error_code, leader: $partition.leader_id, epoch: $partition.leader_epoch };
        let endpoints = answer.node_endpoints.iter().map(|at| (at.node_id, &at.host[..], i32::from(at.port)));
        Ok(response(said, endpoints, $asked_in, $body))
    }};
}

/// Decodes the response to a request that was sent in epoch `asked_in`. `rest` begins after the correlation id.
///
/// A message-level error names neither an epoch nor a leader. It gets the epoch of the request: otherwise the replica
/// would drop it as stale, and would never back off.
pub fn answer(api: Api, version: i16, rest: Bytes, asked_in: Epoch, names: &Names) -> Result<Response, DecodeError> {
    match api {
        Api::Vote => {
            let answer: VoteResponse = codec::decode_response(api, &schema::VOTE_RESPONSE, version, rest)?;
            let nothing = ResponseBody::Vote { granted: false };
            let body = |granted| ResponseBody::Vote { granted };
            read_election_response!(answer, asked_in, names, |partition| body(partition.vote_granted), nothing)
        }
        Api::BeginQuorumEpoch => {
            let shape = &schema::BEGIN_QUORUM_EPOCH_RESPONSE;
            let answer: BeginQuorumEpochResponse = codec::decode_response(api, shape, version, rest)?;
            let body = ResponseBody::BeginQuorumEpoch;
            read_election_response!(answer, asked_in, names, |partition| body, body)
        }
        Api::EndQuorumEpoch => {
            let shape = &schema::END_QUORUM_EPOCH_RESPONSE;
            let answer: EndQuorumEpochResponse = codec::decode_response(api, shape, version, rest)?;
            let body = ResponseBody::EndQuorumEpoch;
            read_election_response!(answer, asked_in, names, |partition| body, body)
        }
        Api::Fetch => {
            let read = replica_fetch::read_response(&rest, Fields { rest: &rest }, version, asked_in, names, None);
            read.map_or_else(|| fetch(version, rest, asked_in, names), Ok)
        }
        other => unreachable!("{other:?} is no RPC of the quorum"),
    }
}

pub(super) fn fetch(version: i16, rest: Bytes, asked_in: Epoch, names: &Names) -> Result<Response, DecodeError> {
    let frame_bytes = rest.len();
    of_fetch(codec::decode_response(Api::Fetch, &schema::FETCH_RESPONSE, version, rest)?, frame_bytes, asked_in, names)
}

/// The meaning of a decoded Fetch response, whose frame had so many bytes.
pub(super) fn of_fetch(
    mut answer: FetchResponse,
    frame_bytes: usize,
    asked_in: Epoch,
    names: &Names,
) -> Result<Response, DecodeError> {
    if answer.error_code != 0 {
        let nothing = Answered::without_result(Offset::ZERO);
        return Ok(message_error(answer.error_code, asked_in, ResponseBody::Fetch(nothing)));
    }
    only(&answer.responses, "topics")?;
    let mut topic = answer.responses.remove(0);
    only(&topic.partitions, "partitions")?;
    let partition = topic.partitions.remove(0);
    check_place(topic.topic_id == names.topic_id || topic.topic == names.topic, partition.partition_index)?;
    let (diverging, snapshot) = (&partition.diverging_epoch, &partition.snapshot_id);
    let found = match (Epoch::from_i32(diverging.epoch), Offset::from_i64(diverging.end_offset)) {
        (Some(epoch), Some(end)) => Fetched::Diverging { epoch, end },
        _ => match (Offset::from_i64(snapshot.end_offset), Epoch::from_i32(snapshot.epoch)) {
            (Some(end), Some(epoch)) => Fetched::Snapshot(SnapshotId { end, epoch }),
            _ => Fetched::Records(batches(partition.records.unwrap_or_default(), frame_bytes)?),
        },
    };
    let leader = &partition.current_leader;
    let said = CommonFields { error: partition.error_code, leader: leader.leader_id, epoch: leader.leader_epoch };
    let endpoints = answer.node_endpoints.iter().map(|at| (at.node_id, &at.host[..], at.port));
    let fetched = Answered {
        high_watermark: Offset::from_i64(partition.high_watermark),
        log_start: Offset::from_i64(partition.log_start_offset).unwrap_or_default(),
        found,
    };
    Ok(response(said, endpoints, asked_in, ResponseBody::Fetch(fetched)))
}

fn message_error(error: i16, asked_in: Epoch, body: ResponseBody) -> Response {
    Response { error: ErrorCode::from_code(error), epoch: asked_in, leader: None, endpoint: None, body }
}

fn response<'a>(
    said: CommonFields,
    mut endpoints: impl Iterator<Item = (BrokerId, &'a str, i32)>,
    asked_in: Epoch,
    body: ResponseBody,
) -> Response {
    let endpoint = endpoints.find(|(id, ..)| *id == said.leader);
    let endpoint = endpoint.and_then(|(_, host, port)| Some(Endpoint::new(host, u16::try_from(port).ok()?)));
    Response {
        error: ErrorCode::from_code(said.error),
        epoch: Epoch::from_i32(said.epoch).unwrap_or(asked_in),
        leader: ReplicaId::from_i32(said.leader.0),
        endpoint,
        body,
    }
}

pub(super) fn only<'a, T>(list: &'a [T], what: &'static str) -> Result<&'a T, DecodeError> {
    match list {
        [only] => Ok(only),
        list => Err(DecodeError::new(0, what, "one", list.len())),
    }
}

pub(super) fn check_place(is_topic: bool, partition: i32) -> Result<(), DecodeError> {
    match is_topic && partition == 0 {
        true => Ok(()),
        false => {
            let found = format!("partition {partition}, perhaps of another topic");
            Err(DecodeError::new(0, "topic and partition", "those asked for", found))
        }
    }
}
