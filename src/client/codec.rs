//! Encodes a session's requests, and decodes the responses.
//!
//! The message structs of the `kafka-protocol` crate stay inside this file. A session uses partition 0 of one topic, so
//! this module also unpacks the nested arrays of Kafka's messages. A response about another partition, or about several,
//! is malformed. Only Metadata lists all partitions of the topic, in any order.

use std::fmt;
use std::time::Duration;

use bytes::Bytes;
use kafka_protocol::messages as kafka;
use kafka_protocol::protocol::{Decodable, StrBytes};

use crate::client::message::{Request, Response, endpoint, hint, millis};
use crate::client::snapshots::Chunk;
use crate::client::usual_frames;
use crate::ids::Offset;
use crate::log::SnapshotId;
use crate::protocol::codec::encode_request;
use crate::protocol::schema::{Shape, answers};
use crate::protocol::special::{EARLIEST, LATEST, READ_COMMITTED};
use crate::protocol::{Api, Frame, Software, codec, schema};
use crate::record::RecordBatch;

/// A frame that is no valid response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Malformed {
    /// The API of the expected response.
    pub api: Api,
    /// The error in the frame.
    pub what: String,
}

impl fmt::Display for Malformed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} answer: {}", self.api, self.what)
    }
}

impl std::error::Error for Malformed {}

impl Request {
    /// Encodes the request as one frame.
    pub(crate) fn encode(&self, version: i16, correlation: i32, client_id: &StrBytes) -> Frame {
        let usual = usual_frames::write(self, version, correlation, client_id);
        usual.unwrap_or_else(|| encode_general(self, version, correlation, client_id))
    }
}

impl Response {
    /// Decodes the response to a request of this API and version. Returns it with its correlation id.
    pub fn parse(api: Api, version: i16, frame: &Bytes) -> Result<(i32, Response), Malformed> {
        usual_frames::read(api, version, frame).map_or_else(|| decode_general(api, version, frame), Ok)
    }
}

/// Encodes a request in the general way, which copies the records of a Produce.
pub(in crate::client) fn encode_general(
    request: &Request,
    version: i16,
    correlation: i32,
    client_id: &StrBytes,
) -> Frame {
    match request {
        Request::ApiVersions => {
            let body = kafka::ApiVersionsRequest::default()
                .with_client_software_name(StrBytes::from_static_str("kraftbed"))
                .with_client_software_version(StrBytes::from_static_str(env!("CARGO_PKG_VERSION")));
            encode_request(Api::ApiVersions, version, correlation, client_id, &body)
        }
        Request::Metadata { topic } => {
            let topic = kafka::metadata_request::MetadataRequestTopic::default().with_name(Some(topic.clone().into()));
            let body = kafka::MetadataRequest::default().with_topics(Some(vec![topic]));
            encode_request(Api::Metadata, version, correlation, client_id, &body)
        }
        Request::InitProducerId => {
            // No transaction and no earlier producer id. (KIP-360: −1 requests a new id.)
            let body = kafka::InitProducerIdRequest::default()
                .with_transactional_id(None)
                .with_transaction_timeout_ms(i32::MAX)
                .with_producer_id((-1).into())
                .with_producer_epoch(-1);
            encode_request(Api::InitProducerId, version, correlation, client_id, &body)
        }
        Request::Produce { topic, records, timeout, acks } => {
            let body = produce(topic, records, *timeout, *acks);
            encode_request(Api::Produce, version, correlation, client_id, &body)
        }
        Request::Fetch { topic, leader_epoch, from, wait_max, bytes_max } => {
            let body = fetch(topic, *leader_epoch, *from, *wait_max, *bytes_max);
            encode_request(Api::Fetch, version, correlation, client_id, &body)
        }
        Request::Tail { topic, leader_epoch } => {
            let body = list_offsets(topic, *leader_epoch, LATEST);
            encode_request(Api::ListOffsets, version, correlation, client_id, &body)
        }
        Request::Earliest { topic, leader_epoch } => {
            let body = list_offsets(topic, *leader_epoch, EARLIEST);
            encode_request(Api::ListOffsets, version, correlation, client_id, &body)
        }
        Request::FetchSnapshot { topic, leader_epoch, id, position, bytes_max } => {
            let body = fetch_snapshot(topic, *leader_epoch, *id, *position, *bytes_max);
            encode_request(Api::FetchSnapshot, version, correlation, client_id, &body)
        }
    }
}

/// The bytes of a batch in one piece, as a Produce request carries them.
pub fn batch_bytes(batch: &RecordBatch) -> Bytes {
    let mut bytes = Vec::with_capacity(batch.size_bytes());
    batch.copy_to(&mut bytes);
    bytes.into()
}

/// Decodes a response in the general way.
pub(in crate::client) fn decode_general(api: Api, version: i16, frame: &Bytes) -> Result<(i32, Response), Malformed> {
    match api {
        Api::ApiVersions => {
            let (id, body) = read::<kafka::ApiVersionsResponse>(api, &schema::API_VERSIONS_RESPONSE, version, frame)?;
            let apis = body.api_keys.iter().map(|api| (api.api_key, api.min_version, api.max_version)).collect();
            let software = Software::of(&body);
            Ok((id, Response::ApiVersions { error: body.error_code, apis, software }))
        }
        Api::Metadata => {
            let (id, body) = read::<kafka::MetadataResponse>(api, &answers::METADATA_RESPONSE, version, frame)?;
            Ok((id, metadata(body)?))
        }
        Api::InitProducerId => {
            let (id, body) =
                read::<kafka::InitProducerIdResponse>(api, &answers::INIT_PRODUCER_ID_RESPONSE, version, frame)?;
            let (producer, epoch) = (body.producer_id.0, body.producer_epoch);
            Ok((id, Response::InitProducerId { error: body.error_code, id: producer, epoch }))
        }
        Api::Produce => {
            let (id, body) = read::<kafka::ProduceResponse>(api, &answers::PRODUCE_RESPONSE, version, frame)?;
            Ok((id, produced(body)?))
        }
        Api::Fetch => {
            let (id, body) = read::<kafka::FetchResponse>(api, &schema::FETCH_RESPONSE, version, frame)?;
            Ok((id, fetched(body)?))
        }
        Api::ListOffsets => {
            let (id, body) = read::<kafka::ListOffsetsResponse>(api, &answers::LIST_OFFSETS_RESPONSE, version, frame)?;
            let topic = only(api, "topic", body.topics)?;
            let partition = only(api, "partition", topic.partitions)?;
            expect_ours(api, partition.partition_index)?;
            Ok((id, Response::Tail { error: partition.error_code, end: partition.offset }))
        }
        Api::FetchSnapshot => {
            let missing = || Malformed { api, what: "expected a chunk of a snapshot".to_owned() };
            let (id, chunk) = Chunk::parse(frame).ok_or_else(missing)?;
            Ok((id, Response::FetchSnapshot(chunk)))
        }
        _ => Err(Malformed { api, what: "no session sends such a request".to_owned() }),
    }
}

fn produce(topic: &StrBytes, records: &Bytes, timeout: Duration, acks: i16) -> kafka::ProduceRequest {
    let partition = kafka::produce_request::PartitionProduceData::default().with_records(Some(records.clone()));
    let topic = kafka::produce_request::TopicProduceData::default()
        .with_name(topic.clone().into())
        .with_partition_data(vec![partition]);
    kafka::ProduceRequest::default().with_acks(acks).with_timeout_ms(millis(timeout)).with_topic_data(vec![topic])
}

/// A Fetch without a fetch session: id 0 and epoch −1, as in librdkafka.
fn fetch(
    topic: &StrBytes,
    leader_epoch: i32,
    from: Offset,
    wait_max: Duration,
    bytes_max: usize,
) -> kafka::FetchRequest {
    let bytes_max = i32::try_from(bytes_max).unwrap_or(i32::MAX);
    let partition = kafka::fetch_request::FetchPartition::default()
        .with_current_leader_epoch(leader_epoch)
        .with_fetch_offset(from.as_i64())
        .with_partition_max_bytes(bytes_max);
    let topic =
        kafka::fetch_request::FetchTopic::default().with_topic(topic.clone().into()).with_partitions(vec![partition]);
    kafka::FetchRequest::default()
        .with_replica_id((-1).into())
        .with_max_wait_ms(millis(wait_max))
        .with_min_bytes(1)
        .with_max_bytes(bytes_max)
        .with_isolation_level(READ_COMMITTED)
        .with_session_epoch(-1)
        .with_topics(vec![topic])
}

fn list_offsets(topic: &StrBytes, leader_epoch: i32, timestamp: i64) -> kafka::ListOffsetsRequest {
    let partition = kafka::list_offsets_request::ListOffsetsPartition::default()
        .with_current_leader_epoch(leader_epoch)
        .with_timestamp(timestamp);
    let topic = kafka::list_offsets_request::ListOffsetsTopic::default()
        .with_name(topic.clone().into())
        .with_partitions(vec![partition]);
    kafka::ListOffsetsRequest::default()
        .with_replica_id((-1).into())
        .with_isolation_level(READ_COMMITTED)
        .with_topics(vec![topic])
}

fn fetch_snapshot(
    topic: &StrBytes,
    leader_epoch: i32,
    id: SnapshotId,
    position: usize,
    bytes_max: usize,
) -> kafka::FetchSnapshotRequest {
    let id = kafka::fetch_snapshot_request::SnapshotId::default()
        .with_end_offset(id.end.as_i64())
        .with_epoch(id.epoch.as_i32());
    let partition = kafka::fetch_snapshot_request::PartitionSnapshot::default()
        .with_current_leader_epoch(leader_epoch)
        .with_snapshot_id(id)
        .with_position(position as i64);
    let topic = kafka::fetch_snapshot_request::TopicSnapshot::default()
        .with_name(topic.clone().into())
        .with_partitions(vec![partition]);
    kafka::FetchSnapshotRequest::default()
        .with_replica_id((-1).into())
        .with_max_bytes(i32::try_from(bytes_max).unwrap_or(i32::MAX))
        .with_topics(vec![topic])
}

fn metadata(body: kafka::MetadataResponse) -> Result<Response, Malformed> {
    let topic = only(Api::Metadata, "topic", body.topics)?;
    let brokers =
        body.brokers.iter().filter_map(|broker| Some((broker.node_id.0, endpoint(&broker.host, broker.port)?)));
    let brokers = brokers.collect();
    // A topic that the broker cannot describe has no partitions, and its error says why.
    let Some(partition) = topic.partitions.iter().find(|partition| partition.partition_index == 0) else {
        return Ok(Response::Metadata { error: topic.error_code, brokers, leader: -1, epoch: -1 });
    };
    let error = if topic.error_code != 0 { topic.error_code } else { partition.error_code };
    Ok(Response::Metadata { error, brokers, leader: partition.leader_id.0, epoch: partition.leader_epoch })
}

fn produced(body: kafka::ProduceResponse) -> Result<Response, Malformed> {
    let nodes: Vec<_> =
        body.node_endpoints.iter().map(|node| (node.node_id.0, endpoint(&node.host, node.port))).collect();
    let topic = only(Api::Produce, "topic", body.responses)?;
    let partition = only(Api::Produce, "partition", topic.partition_responses)?;
    expect_ours(Api::Produce, partition.index)?;
    let hint = hint(partition.current_leader.leader_id.0, partition.current_leader.leader_epoch, &nodes);
    Ok(Response::Produce { error: partition.error_code, base: partition.base_offset, hint })
}

fn fetched(body: kafka::FetchResponse) -> Result<Response, Malformed> {
    // An error of the whole request (fetch sessions, versions) comes without partitions.
    if body.error_code != 0 {
        let (error, records) = (body.error_code, Bytes::new());
        return Ok(Response::Fetch { error, high_watermark: -1, records, hint: None });
    }
    let nodes: Vec<_> =
        body.node_endpoints.iter().map(|node| (node.node_id.0, endpoint(&node.host, node.port))).collect();
    let topic = only(Api::Fetch, "topic", body.responses)?;
    let partition = only(Api::Fetch, "partition", topic.partitions)?;
    expect_ours(Api::Fetch, partition.partition_index)?;
    Ok(Response::Fetch {
        error: partition.error_code,
        high_watermark: partition.high_watermark,
        records: partition.records.unwrap_or_default(),
        hint: hint(partition.current_leader.leader_id.0, partition.current_leader.leader_epoch, &nodes),
    })
}

/// The single element of an array; an error if the array has none or several.
fn only<T>(api: Api, what: &str, elements: Vec<T>) -> Result<T, Malformed> {
    let found = elements.len();
    let mut elements = elements.into_iter();
    match (elements.next(), elements.next()) {
        (Some(element), None) => Ok(element),
        _ => Err(Malformed { api, what: format!("expected one {what}, found {found}") }),
    }
}

/// An error unless this is the number of the session's partition.
fn expect_ours(api: Api, index: i32) -> Result<(), Malformed> {
    match index {
        0 => Ok(()),
        _ => Err(Malformed { api, what: format!("expected partition 0, found {index}") }),
    }
}

fn read<T: Decodable>(api: Api, shape: &Shape, version: i16, frame: &Bytes) -> Result<(i32, T), Malformed> {
    codec::decode_response_frame(api, shape, version, frame)
        .map_err(|error| Malformed { api, what: error.to_string().trim_end().to_owned() })
}
