//! Translates between Kafka's messages and [`crate::raft::message`], for the RPCs of the quorum.
//!
//! The replica does not see topics, partitions, tagged fields and versions. This file also makes the checks that need
//! no replica: the cluster, the topic, and the number of partitions. Negative numbers become `None`, and the replica
//! decides what that means.

use std::time::Duration;

use bytes::Bytes;
use kafka_protocol::messages::begin_quorum_epoch_request as begin_request;
use kafka_protocol::messages::begin_quorum_epoch_response as begin_response;
use kafka_protocol::messages::end_quorum_epoch_request as end_request;
use kafka_protocol::messages::end_quorum_epoch_response as end_response;
use kafka_protocol::messages::fetch_request;
use kafka_protocol::messages::fetch_response;
use kafka_protocol::messages::vote_request;
use kafka_protocol::messages::vote_response;
use kafka_protocol::messages::{
    BeginQuorumEpochRequest, BeginQuorumEpochResponse, BrokerId, EndQuorumEpochRequest, EndQuorumEpochResponse,
    FetchRequest, FetchResponse, TopicName, VoteRequest, VoteResponse,
};
use kafka_protocol::protocol::StrBytes;
use uuid::Uuid;

use crate::ids::{DirectoryId, Endpoint, Epoch, Listener, Offset, ReplicaId, ReplicaKey};
use crate::node::wire::names::{LeaderAt, Names};
use crate::node::wire::replica_fetch;
use crate::protocol::{Api, Frame, codec, schema};
use crate::raft::message::{self, ErrorCode, FetchResponse as Answered, Fetched, ResponseBody, SaidHighWatermark};
use crate::raft::{Request, Response};
use crate::record::{DecodeError, RecordBatch};

/// The level at which a response reports an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refused {
    /// For the whole message, without any topic.
    Message(ErrorCode),
    /// For the partition, with epoch and leader.
    Partition(ErrorCode),
}

impl Names {
    /// Accepts null and our own cluster id.
    fn check_cluster(&self, named: Option<&StrBytes>) -> Result<(), Refused> {
        match named.is_none_or(|named| *named == self.cluster) {
            true => Ok(()),
            false => Err(Refused::Message(ErrorCode::InconsistentClusterId)),
        }
    }

    fn is_ours(&self, topic: &TopicName, partition: i32) -> bool {
        *topic == self.topic && partition == 0
    }
}

/// Decodes and checks a Vote, BeginQuorumEpoch or EndQuorumEpoch.
pub fn request(api: Api, version: i16, frame: &Bytes, names: &Names) -> Result<Result<Request, Refused>, DecodeError> {
    match api {
        Api::Vote => {
            let shape = &schema::VOTE_REQUEST;
            Ok(vote(&codec::decode_request(api, shape, version, frame)?, names))
        }
        Api::BeginQuorumEpoch => {
            let shape = &schema::BEGIN_QUORUM_EPOCH_REQUEST;
            Ok(begin_quorum_epoch(&codec::decode_request(api, shape, version, frame)?, names))
        }
        Api::EndQuorumEpoch => {
            let shape = &schema::END_QUORUM_EPOCH_REQUEST;
            Ok(end_quorum_epoch(&codec::decode_request(api, shape, version, frame)?, names))
        }
        other => unreachable!("{other:?} is no RPC of the election"),
    }
}

/// The only partition that a Vote, BeginQuorumEpoch or EndQuorumEpoch may name: ours, of our cluster.
macro_rules! our_partition {
    ($asked:expr, $names:expr) => {{
        $names.check_cluster($asked.cluster_id.as_ref())?;
        let [topic] = &$asked.topics[..] else { return Err(INVALID) };
        let [partition] = &topic.partitions[..] else { return Err(INVALID) };
        if !$names.is_ours(&topic.topic_name, partition.partition_index) {
            return Err(INVALID);
        }
        partition
    }};
}

fn vote(asked: &VoteRequest, names: &Names) -> Result<Request, Refused> {
    let partition = our_partition!(asked, names);
    Ok(Request::Vote(message::VoteRequest {
        epoch: epoch(partition.replica_epoch)?,
        candidate: replica(partition.replica_id, partition.replica_directory_id),
        voter: replica(asked.voter_id, partition.voter_directory_id),
        last_epoch: Epoch::from_i32(partition.last_offset_epoch),
        last_offset: Offset::from_i64(partition.last_offset),
        pre_vote: partition.pre_vote,
    }))
}

fn begin_quorum_epoch(asked: &BeginQuorumEpochRequest, names: &Names) -> Result<Request, Refused> {
    let partition = our_partition!(asked, names);
    let endpoints = asked.leader_endpoints.iter();
    Ok(Request::BeginQuorumEpoch(message::BeginQuorumEpochRequest {
        epoch: epoch(partition.leader_epoch)?,
        leader: ReplicaId::from_i32(partition.leader_id.0),
        voter: replica(asked.voter_id, partition.voter_directory_id),
        endpoints: endpoints.map(|at| listener(&at.name, &at.host, at.port)).collect(),
    }))
}

fn end_quorum_epoch(asked: &EndQuorumEpochRequest, names: &Names) -> Result<Request, Refused> {
    let partition = our_partition!(asked, names);
    // Version 0 names successors by id, version 1 by id and directory. The list of the other version is empty.
    let by_id = partition.preferred_successors.iter().map(|&id| replica(BrokerId(id), Uuid::nil()));
    let by_key = partition.preferred_candidates.iter().map(|at| replica(at.candidate_id, at.candidate_directory_id));
    let endpoints = asked.leader_endpoints.iter();
    Ok(Request::EndQuorumEpoch(message::EndQuorumEpochRequest {
        epoch: epoch(partition.leader_epoch)?,
        leader: ReplicaId::from_i32(partition.leader_id.0),
        successors: by_id.chain(by_key).flatten().collect(),
        endpoints: endpoints.map(|at| listener(&at.name, &at.host, at.port)).collect(),
    }))
}

/// The sender of a Fetch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fetcher {
    /// Another replica.
    Replica,
    /// A consumer, whose replica id is negative.
    Consumer,
}

/// The sender of a Fetch, by its replica id.
pub fn fetcher(asked: &FetchRequest, version: i16) -> Fetcher {
    if fetcher_id(asked, version).0 >= 0 { Fetcher::Replica } else { Fetcher::Consumer }
}

fn fetcher_id(asked: &FetchRequest, version: i16) -> BrokerId {
    match version {
        ..=14 => asked.replica_id,
        _ => asked.replica_state.replica_id,
    }
}

/// Checks a replica's Fetch. It names the topic by id from version 13 on.
pub fn fetch(asked: &FetchRequest, version: i16, names: &Names) -> Result<Request, Refused> {
    names.check_cluster(asked.cluster_id.as_ref())?;
    let [topic] = &asked.topics[..] else { return Err(INVALID) };
    let [partition] = &topic.partitions[..] else { return Err(INVALID) };
    let is_ours = match version {
        ..=12 => topic.topic == names.topic,
        _ => topic.topic_id == names.topic_id,
    };
    if !is_ours || partition.partition != 0 {
        return Err(INVALID);
    }
    let max_wait = u64::try_from(asked.max_wait_ms).map_err(|_| Refused::Partition(ErrorCode::InvalidRequest))?;
    Ok(Request::Fetch(message::FetchRequest {
        replica: replica(fetcher_id(asked, version), partition.replica_directory_id),
        epoch: epoch(partition.current_leader_epoch)?,
        offset: Offset::from_i64(partition.fetch_offset),
        last_epoch: Epoch::from_i32(partition.last_fetched_epoch),
        high_watermark: match partition.high_watermark {
            i64::MAX => SaidHighWatermark::Unsaid,
            known => SaidHighWatermark::Known(Offset::from_i64(known)),
        },
        max_wait: Duration::from_millis(max_wait),
        max_bytes: usize::try_from(asked.max_bytes).unwrap_or(0),
    }))
}

/// Makes the response to Vote, BeginQuorumEpoch or EndQuorumEpoch. They have the same shape with different type names.
macro_rules! election_response {
    ($response:ident, $names_of:ident, $partition:expr, $answer:expr, $leader:expr, $names:expr) => {{
        let partition = $partition
            .with_error_code($answer.error.code())
            .with_leader_id(leader_or_nobody($answer))
            .with_leader_epoch($answer.epoch.as_i32());
        let topic = $names_of::TopicData::default().with_topic_name($names.topic.clone());
        let endpoints = $leader.map(|at: &LeaderAt| {
            let endpoint = $names_of::NodeEndpoint::default().with_node_id(BrokerId(at.id.as_i32()));
            endpoint.with_host(text(&at.endpoint.host)).with_port(at.endpoint.port)
        });
        $response::default()
            .with_topics(vec![topic.with_partitions(vec![partition])])
            .with_node_endpoints(endpoints.into_iter().collect())
    }};
}

/// Encodes the response to a peer. `leader` is set if the leader's endpoint is known.
pub fn answer(
    api: Api,
    version: i16,
    correlation: i32,
    answer: &Response,
    leader: Option<&LeaderAt>,
    names: &Names,
) -> Frame {
    let told = leader.filter(|_| version >= 1);
    match (api, &answer.body) {
        (Api::Vote, ResponseBody::Vote { granted }) => {
            let partition = vote_response::PartitionData::default().with_vote_granted(*granted);
            let body = election_response!(VoteResponse, vote_response, partition, answer, told, names);
            codec::encode_response(api, version, correlation, &body)
        }
        (Api::BeginQuorumEpoch, _) => {
            let partition = begin_response::PartitionData::default();
            let body = election_response!(BeginQuorumEpochResponse, begin_response, partition, answer, told, names);
            codec::encode_response(api, version, correlation, &body)
        }
        (Api::EndQuorumEpoch, _) => {
            let partition = end_response::PartitionData::default();
            let body = election_response!(EndQuorumEpochResponse, end_response, partition, answer, told, names);
            codec::encode_response(api, version, correlation, &body)
        }
        (Api::Fetch, ResponseBody::Fetch(fetched)) => {
            replica_fetch::write_response(version, correlation, answer, fetched, leader, names)
                .unwrap_or_else(|| fetch_answer(version, correlation, answer, fetched, leader, names))
        }
        (api, body) => unreachable!("a {api:?} is answered with {body:?}"),
    }
}

pub(super) fn fetch_answer(
    version: i16,
    correlation: i32,
    answer: &Response,
    fetched: &Answered,
    leader: Option<&LeaderAt>,
    names: &Names,
) -> Frame {
    let mut partition = fetch_response::PartitionData::default()
        .with_error_code(answer.error.code())
        .with_high_watermark(fetched.high_watermark.map_or(-1, Offset::as_i64))
        .with_last_stable_offset(-1)
        .with_log_start_offset(fetched.log_start.as_i64())
        .with_aborted_transactions(Some(Vec::new()))
        .with_current_leader(
            fetch_response::LeaderIdAndEpoch::default()
                .with_leader_id(leader_or_nobody(answer))
                .with_leader_epoch(answer.epoch.as_i32()),
        );
    let mut batches: &[RecordBatch] = &[];
    match &fetched.found {
        Fetched::Records(found) => batches = found,
        Fetched::Diverging { epoch, end } => {
            partition.diverging_epoch.epoch = epoch.as_i32();
            partition.diverging_epoch.end_offset = end.as_i64();
        }
        Fetched::Snapshot(id) => {
            partition.snapshot_id.end_offset = id.end.as_i64();
            partition.snapshot_id.epoch = id.epoch.as_i32();
        }
    }
    let topic = fetch_response::FetchableTopicResponse::default()
        .with_topic(names.topic.clone())
        .with_topic_id(names.topic_id)
        .with_partitions(vec![partition]);
    // The field exists from version 16 on, and KRaft fills it from 17 on.
    let endpoints = leader.filter(|_| version >= 17).map(fetch_endpoint);
    let body = FetchResponse::default().with_responses(vec![topic]);
    let body = body.with_node_endpoints(endpoints.into_iter().collect());
    codec::encode_fetch_response(version, correlation, &body, Some((0, 0)), batches)
}

/// The response to a request that fails a check before it reaches the replica.
pub fn refuse(api: Api, version: i16, correlation: i32, error: ErrorCode) -> Frame {
    let code = error.code();
    match api {
        Api::Vote => codec::encode_response(api, version, correlation, &VoteResponse::default().with_error_code(code)),
        Api::BeginQuorumEpoch => {
            let body = BeginQuorumEpochResponse::default().with_error_code(code);
            codec::encode_response(api, version, correlation, &body)
        }
        Api::EndQuorumEpoch => {
            let body = EndQuorumEpochResponse::default().with_error_code(code);
            codec::encode_response(api, version, correlation, &body)
        }
        Api::Fetch => {
            let body = FetchResponse::default().with_error_code(code);
            codec::encode_fetch_response(version, correlation, &body, None, &[])
        }
        other => unreachable!("{other:?} is no RPC of the quorum"),
    }
}

/// The body of a response that refuses a request at the partition level.
pub fn empty_body(api: Api, log_start: Offset, high_watermark: Option<Offset>) -> ResponseBody {
    match api {
        Api::Vote => ResponseBody::Vote { granted: false },
        Api::BeginQuorumEpoch => ResponseBody::BeginQuorumEpoch,
        Api::EndQuorumEpoch => ResponseBody::EndQuorumEpoch,
        _ => ResponseBody::Fetch(Answered { high_watermark, ..Answered::without_result(log_start) }),
    }
}

/// The API of a request.
pub fn api_of(request: &Request) -> Api {
    match request {
        Request::Vote(_) => Api::Vote,
        Request::BeginQuorumEpoch(_) => Api::BeginQuorumEpoch,
        Request::EndQuorumEpoch(_) => Api::EndQuorumEpoch,
        Request::Fetch(_) => Api::Fetch,
    }
}

/// The epoch of a request. A response without an epoch is taken to have this one.
pub fn epoch_of(request: &Request) -> Epoch {
    request.epoch()
}

/// Encodes a request; `None` if the version cannot express it. Below version 2, a Vote has no pre-vote flag, and the
/// receiver would take a pre-vote for a vote. The sender learns this way that it must fall back (KIP-996).
pub fn call(request: &Request, version: i16, correlation: i32, names: &Names) -> Option<Frame> {
    let api = api_of(request);
    let client = &names.client;
    Some(match request {
        Request::Vote(vote) if vote.pre_vote && version < 2 => return None,
        Request::Vote(vote) => {
            codec::encode_request(api, version, correlation, client, &vote_call(vote, version, names))
        }
        Request::BeginQuorumEpoch(begin) => {
            codec::encode_request(api, version, correlation, client, &begin_call(begin, version, names))
        }
        Request::EndQuorumEpoch(end) => {
            codec::encode_request(api, version, correlation, client, &end_call(end, version, names))
        }
        Request::Fetch(fetch) => {
            replica_fetch::write_request(fetch, version, correlation, names).unwrap_or_else(|| {
                codec::encode_request(api, version, correlation, client, &fetch_call(fetch, version, names))
            })
        }
    })
}

fn vote_call(vote: &message::VoteRequest, version: i16, names: &Names) -> VoteRequest {
    let mut partition = vote_request::PartitionData::default()
        .with_replica_epoch(vote.epoch.as_i32())
        .with_replica_id(id_or_none(vote.candidate))
        .with_last_offset_epoch(vote.last_epoch.map_or(-1, Epoch::as_i32))
        .with_last_offset(vote.last_offset.map_or(-1, Offset::as_i64))
        .with_pre_vote(vote.pre_vote);
    let mut body = VoteRequest::default().with_cluster_id(Some(names.cluster.clone()));
    if version >= 1 {
        partition.replica_directory_id = directory_or_nil(vote.candidate);
        partition.voter_directory_id = directory_or_nil(vote.voter);
        body.voter_id = id_or_none(vote.voter);
    }
    let topic = vote_request::TopicData::default().with_topic_name(names.topic.clone());
    body.with_topics(vec![topic.with_partitions(vec![partition])])
}

fn begin_call(begin: &message::BeginQuorumEpochRequest, version: i16, names: &Names) -> BeginQuorumEpochRequest {
    let mut partition = begin_request::PartitionData::default()
        .with_leader_id(begin.leader.map_or(NOBODY, |id| BrokerId(id.as_i32())))
        .with_leader_epoch(begin.epoch.as_i32());
    let mut body = BeginQuorumEpochRequest::default().with_cluster_id(Some(names.cluster.clone()));
    if version >= 1 {
        partition.voter_directory_id = directory_or_nil(begin.voter);
        body.voter_id = id_or_none(begin.voter);
        body.leader_endpoints = begin
            .endpoints
            .iter()
            .map(|at| {
                let endpoint = begin_request::LeaderEndpoint::default().with_name(text(&at.name));
                endpoint.with_host(text(&at.endpoint.host)).with_port(at.endpoint.port)
            })
            .collect();
    }
    let topic = begin_request::TopicData::default().with_topic_name(names.topic.clone());
    body.with_topics(vec![topic.with_partitions(vec![partition])])
}

fn end_call(end: &message::EndQuorumEpochRequest, version: i16, names: &Names) -> EndQuorumEpochRequest {
    let mut partition = end_request::PartitionData::default()
        .with_leader_id(end.leader.map_or(NOBODY, |id| BrokerId(id.as_i32())))
        .with_leader_epoch(end.epoch.as_i32());
    let mut body = EndQuorumEpochRequest::default().with_cluster_id(Some(names.cluster.clone()));
    match version {
        ..=0 => partition.preferred_successors = end.successors.iter().map(|key| key.id.as_i32()).collect(),
        _ => {
            partition.preferred_candidates = end
                .successors
                .iter()
                .map(|&key| {
                    let candidate = end_request::ReplicaInfo::default().with_candidate_id(id_or_none(Some(key)));
                    candidate.with_candidate_directory_id(directory_or_nil(Some(key)))
                })
                .collect();
            body.leader_endpoints = end
                .endpoints
                .iter()
                .map(|at| {
                    let endpoint = end_request::LeaderEndpoint::default().with_name(text(&at.name));
                    endpoint.with_host(text(&at.endpoint.host)).with_port(at.endpoint.port)
                })
                .collect();
        }
    }
    let topic = end_request::TopicData::default().with_topic_name(names.topic.clone());
    body.with_topics(vec![topic.with_partitions(vec![partition])])
}

pub(super) fn fetch_call(fetch: &message::FetchRequest, version: i16, names: &Names) -> FetchRequest {
    let replica_id = id_or_none(fetch.replica);
    let mut partition = fetch_request::FetchPartition::default()
        .with_current_leader_epoch(fetch.epoch.as_i32())
        .with_fetch_offset(fetch.offset.map_or(-1, Offset::as_i64))
        .with_last_fetched_epoch(fetch.last_epoch.map_or(-1, Epoch::as_i32));
    if version >= 17 {
        partition.replica_directory_id = directory_or_nil(fetch.replica);
    }
    if let (18.., SaidHighWatermark::Known(known)) = (version, fetch.high_watermark) {
        partition.high_watermark = known.map_or(-1, Offset::as_i64);
    }
    let topic = fetch_request::FetchTopic::default()
        .with_topic(names.topic.clone())
        .with_topic_id(names.topic_id)
        .with_partitions(vec![partition]);
    let mut body = FetchRequest::default()
        .with_cluster_id(Some(names.cluster.clone()))
        .with_max_wait_ms(i32::try_from(fetch.max_wait.as_millis()).unwrap_or(i32::MAX))
        .with_max_bytes(i32::try_from(fetch.max_bytes).unwrap_or(i32::MAX))
        .with_session_epoch(-1)
        .with_topics(vec![topic]);
    match version {
        ..=14 => body.replica_id = replica_id,
        _ => body.replica_state.replica_id = replica_id,
    }
    body
}

const INVALID: Refused = Refused::Message(ErrorCode::InvalidRequest);
const NOBODY: BrokerId = BrokerId(-1);

fn epoch(value: i32) -> Result<Epoch, Refused> {
    Epoch::from_i32(value).ok_or(Refused::Partition(ErrorCode::InvalidRequest))
}

pub(super) fn replica(id: BrokerId, directory: Uuid) -> Option<ReplicaKey> {
    let directory = (!directory.is_nil()).then(|| DirectoryId(directory.into_bytes()));
    ReplicaId::from_i32(id.0).map(|id| ReplicaKey { id, directory })
}

fn leader_or_nobody(answer: &Response) -> BrokerId {
    answer.leader.map_or(NOBODY, |id| BrokerId(id.as_i32()))
}

pub(super) fn id_or_none(key: Option<ReplicaKey>) -> BrokerId {
    key.map_or(NOBODY, |key| BrokerId(key.id.as_i32()))
}

pub(super) fn directory_or_nil(key: Option<ReplicaKey>) -> Uuid {
    key.and_then(|key| key.directory).map_or(Uuid::nil(), |directory| Uuid::from_bytes(directory.0))
}

pub(super) fn listener(name: &str, host: &str, port: u16) -> Listener {
    Listener { name: name.into(), endpoint: Endpoint::new(host, port) }
}

/// The entry of a Fetch response for the leader's endpoint.
pub fn fetch_endpoint(at: &LeaderAt) -> fetch_response::NodeEndpoint {
    fetch_response::NodeEndpoint::default()
        .with_node_id(BrokerId(at.id.as_i32()))
        .with_host(text(&at.endpoint.host))
        .with_port(i32::from(at.endpoint.port))
}

/// Converts text to the string type of the messages.
pub fn text(text: &str) -> StrBytes {
    StrBytes::from_string(text.to_owned())
}
