//! Serves Kafka clients for a node whose Raft core can only append and read.
//!
//! The simulator's clients speak Kafka's protocol to every node. If a node runs another core than kraftbed's, its gateway
//! answers requests about the cluster itself. It turns each Produce, Fetch and ListOffsets into a [`CoreRequest`] for the
//! core, and the core's result into a response.
//!
//! A core may also write entries of its own into its log. Their offsets are filled with control batches, because consumers
//! expect no gaps. Each offset has its own batch, so that every reader gets a record in the same batch.
//!
//! A core with snapshots no longer has the records below its start. A Fetch there gets OFFSET_OUT_OF_RANGE.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

use bytes::Bytes;
use kafka_protocol::messages::api_versions_response::ApiVersion;
use kafka_protocol::messages::metadata_response::{
    MetadataResponseBroker, MetadataResponsePartition, MetadataResponseTopic,
};
use kafka_protocol::messages::{
    ApiVersionsResponse, BrokerId, FetchRequest, FetchResponse, InitProducerIdResponse, ListOffsetsRequest,
    ListOffsetsResponse, MetadataResponse, ProduceRequest, ProduceResponse, TopicName, fetch_response,
    list_offsets_response, produce_response,
};
use kafka_protocol::protocol::Encodable;

use crate::ids::{Endpoint, Epoch, Offset, ReplicaId};
use crate::node::output::Output;
use crate::node::serve::{api, errors};
use crate::node::wire::translate;
use crate::protocol::codec::RequestStart;
use crate::protocol::connection::{Inbound, Slot};
use crate::protocol::special::EARLIEST;
use crate::protocol::{Api, ConnectionId, Frame, Software, codec, schema};
use crate::record::{BatchBuilder, ControlRecord, RecordBatch};
use crate::time::Timestamp;

/// The connections of a node's clients, and the requests to its core that are under way.
#[derive(Debug)]
pub struct Gateway {
    id: ReplicaId,
    /// The endpoints of all nodes. The index is the node's id.
    nodes: Vec<Endpoint>,
    topic: TopicName,
    inbound: BTreeMap<ConnectionId, Inbound>,
    /// The clients' requests that wait for the core, by the number of the request to the core.
    waiting: BTreeMap<u64, Waiting>,
    /// The number of the last request to the core.
    core_requests: u64,
    log_start: Offset,
    /// Whether the core takes the operator's requests.
    pub(crate) changes_voters: bool,
    /// The connections that the core knows, each with the requests that the core must answer.
    passed: BTreeMap<ConnectionId, VecDeque<Slot>>,
}

/// A request of the gateway to the core, on behalf of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CoreRequest {
    /// Append this record.
    Append { value: Bytes },
    /// Read at most `limit` committed records from this offset on.
    Read { from: Offset, limit: u64 },
}

/// The core's result of a [`CoreRequest`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Done {
    /// The record is committed at this offset.
    Appended { at: Offset },
    /// These records are committed, in the order of their offsets. If they are fewer than the limit, there are no others
    /// below `end`.
    Read { records: Vec<(Offset, Bytes)>, end: Offset },
    /// The request failed. The code is one of Maelstrom's.
    Failed { code: u32 },
}

/// A client's request that waits for the core.
#[derive(Debug)]
struct Waiting {
    connection: ConnectionId,
    slot: Slot,
    start: RequestStart,
    api: Api,
    /// The requested offset of a Fetch; 0 for other requests.
    from: Offset,
    /// Whether this is a Produce with `acks=0`, which gets no response.
    is_silent: bool,
    /// Whether this is a ListOffsets for the start of the log.
    is_earliest: bool,
}

impl Gateway {
    /// The gateway of node `id`. `nodes` are the endpoints of all nodes, in the order of their ids.
    pub fn new(id: ReplicaId, nodes: Vec<Endpoint>, topic: &str) -> Gateway {
        let topic = TopicName(translate::text(topic));
        let (inbound, waiting, passed) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        Gateway {
            id,
            nodes,
            topic,
            inbound,
            waiting,
            core_requests: 0,
            log_start: Offset::ZERO,
            changes_voters: false,
            passed,
        }
    }

    /// Whether the core answers this request of a client by itself.
    pub(crate) fn is_for_core(&self, frame: &Bytes) -> bool {
        self.changes_voters
            && RequestStart::parse(frame).is_ok_and(|start| passed_versions().any(|it| it.api_key == start.key))
    }

    /// Registers such a request. Returns false instead if the core must first be told of the connection.
    pub(crate) fn pass(&mut self, connection: ConnectionId) -> bool {
        let is_known = self.has_passed(connection);
        let slot = self.inbound.get_mut(&connection).filter(|_| is_known).map(|inbound| inbound.open_slot(0));
        self.passed.entry(connection).or_default().extend(slot);
        is_known
    }

    /// Whether the core knows this connection of a client.
    pub(crate) fn has_passed(&self, connection: ConnectionId) -> bool {
        self.passed.contains_key(&connection)
    }

    /// Takes the core's response to such a request. A frame without a request is dropped.
    pub(crate) fn on_response(&mut self, connection: ConnectionId, frame: Frame, out: &mut Vec<Output>) {
        if let Some(slot) = self.passed.get_mut(&connection).and_then(VecDeque::pop_front) {
            self.answer(connection, slot, Some(frame), out);
        }
    }

    /// The `msg_id` of the next request to the core.
    pub(crate) fn next_number(&mut self) -> u64 {
        self.core_requests += 1;
        self.core_requests
    }

    /// The core can no longer tell the records below this offset.
    pub(crate) fn raise_start(&mut self, to: Offset) {
        self.log_start = self.log_start.max(to);
    }

    /// The first offset that clients can read.
    pub(crate) fn log_start(&self) -> Offset {
        self.log_start
    }

    /// Handles a new connection of a client.
    pub fn on_opened(&mut self, connection: ConnectionId) {
        self.inbound.insert(connection, Inbound::new(0));
    }

    /// Forgets a lost connection. Its requests may still take effect.
    pub fn on_closed(&mut self, connection: ConnectionId) {
        self.inbound.remove(&connection);
        self.passed.remove(&connection);
    }

    /// Whether this is an open connection of a client.
    pub fn has(&self, connection: ConnectionId) -> bool {
        self.inbound.contains_key(&connection)
    }

    /// Handles a frame of a client. Returns the request for the core, with its number, unless the gateway can answer the
    /// request itself. `leader` is the leader that the node knows. An unsupported request closes its connection.
    pub(crate) fn serve(
        &mut self,
        connection: ConnectionId,
        frame: &Bytes,
        leader: Option<(ReplicaId, Epoch)>,
        out: &mut Vec<Output>,
    ) -> Option<(u64, CoreRequest)> {
        let inbound = self.inbound.get_mut(&connection)?;
        let start = RequestStart::parse(frame).ok();
        let known = start.and_then(|start| Some((start, Api::find(start.key)?)));
        let Some((start, api)) = known.filter(|(start, api)| serves(*api, start.version)) else {
            self.on_closed(connection);
            out.push(Output::Close { connection });
            return None;
        };
        let slot = inbound.open_slot(0);
        let produce = (api == Api::Produce).then(|| produce_of(&start, frame)).flatten();
        let is_silent = produce.as_ref().is_some_and(|asked| asked.acks == 0);
        let core_request = match api {
            Api::Produce => {
                produce.as_ref().and_then(value_of).map(|value| (Offset::ZERO, CoreRequest::Append { value }))
            }
            Api::Fetch => position_of(&start, frame).map(|from| (from, CoreRequest::Read { from, limit: RECORDS_MAX })),
            Api::ListOffsets => Some((Offset::ZERO, CoreRequest::Read { from: Offset::ZERO, limit: 0 })),
            _ => None,
        };
        if let Some((from, core_request)) = core_request {
            let number = self.next_number();
            let is_earliest = api == Api::ListOffsets && timestamp_of(&start, frame) == Some(EARLIEST);
            let waiting = Waiting { connection, slot, start, api, from, is_silent, is_earliest };
            self.waiting.insert(number, waiting);
            return Some((number, core_request));
        }
        if is_silent {
            self.refuse_silently(connection, out);
            return None;
        }
        let frame = match api {
            Api::ApiVersions if start.version > Api::ApiVersions.offer().max => {
                api::unknown_api_versions(start.correlation)
            }
            Api::ApiVersions => respond(api, &start, &versions(passed_versions().filter(|_| self.changes_voters))),
            Api::Metadata => respond(api, &start, &self.metadata(leader)),
            Api::InitProducerId => {
                let refused = InitProducerIdResponse::default().with_error_code(errors::INVALID_REQUEST);
                respond(api, &start, &refused)
            }
            _ => refusal(api, &start, &self.topic, errors::INVALID_RECORD),
        };
        self.answer(connection, slot, Some(frame), out);
        None
    }

    /// Checks that a log can have this result. A core with a bug may name any offset.
    pub fn check(&self, number: u64, done: &Done) -> Result<(), String> {
        match done {
            Done::Appended { at } => check_offset(*at),
            Done::Read { records, end } => {
                check_offset(*end)?;
                self.fetch_offset(number).map_or(Ok(()), |from| check_read(from, records, *end))
            }
            Done::Failed { .. } => Ok(()),
        }
    }

    /// The offsets that the result of a read covers, if the request with this number is a Fetch.
    pub(crate) fn fetched(&self, number: u64, records: &[(Offset, Bytes)], end: Offset) -> Option<Range<Offset>> {
        Some(self.fetch_offset(number)?..end_of_read(records, end))
    }

    /// The offset of the request with this number, if it is a Fetch that is not below the start.
    fn fetch_offset(&self, number: u64) -> Option<Offset> {
        let fetch = self.waiting.get(&number).filter(|waiting| waiting.api == Api::Fetch)?;
        Some(fetch.from).filter(|from| *from >= self.log_start)
    }

    /// Answers the client whose request the core has carried out. Returns false if no request with this number is
    /// under way, or if the result does not fit it.
    pub(crate) fn complete(&mut self, number: u64, done: Done, out: &mut Vec<Output>) -> bool {
        let Some(waiting) = self.waiting.remove(&number) else { return false };
        let Waiting { connection, slot, start, api, from, is_silent, is_earliest } = waiting;
        if is_silent && self.has(connection) {
            match done {
                Done::Appended { .. } => self.answer(connection, slot, None, out),
                Done::Failed { .. } => self.refuse_silently(connection, out),
                Done::Read { .. } => return false,
            }
            return true;
        }
        let frame = match (api, done) {
            (Api::Produce, Done::Appended { at }) => respond(api, &start, &produced(&self.topic, at, errors::NONE)),
            (Api::Fetch, Done::Read { records, end }) => {
                let (error, batches) = match from < self.log_start {
                    true => (errors::OFFSET_OUT_OF_RANGE, Vec::new()),
                    false => (errors::NONE, batches(from, &records, end)),
                };
                let response = fetched(&self.topic, error, end.as_i64(), self.log_start);
                codec::encode_fetch_response(start.version, start.correlation, &response, Some((0, 0)), &batches)
            }
            (Api::ListOffsets, Done::Read { end, .. }) => {
                let offset = if is_earliest { self.log_start } else { end };
                respond(api, &start, &listed(&self.topic, errors::NONE, offset.as_i64()))
            }
            (_, Done::Failed { code }) => refusal(api, &start, &self.topic, error_of(code)),
            // The result does not fit the request.
            (_, Done::Appended { .. } | Done::Read { .. }) => return false,
        };
        self.answer(connection, slot, Some(frame), out);
        true
    }

    /// Refuses a Produce with `acks=0`. There is no response, so only a closed connection tells the client.
    fn refuse_silently(&mut self, connection: ConnectionId, out: &mut Vec<Output>) {
        self.on_closed(connection);
        out.push(Output::Close { connection });
    }

    fn answer(&mut self, connection: ConnectionId, slot: Slot, frame: Option<Frame>, out: &mut Vec<Output>) {
        let Some(inbound) = self.inbound.get_mut(&connection) else { return };
        inbound.answer(slot, frame);
        while let Some(frame) = inbound.next_frame() {
            out.push(Output::Frame { connection, frame });
        }
    }

    fn metadata(&self, leader: Option<(ReplicaId, Epoch)>) -> MetadataResponse {
        let brokers = (0..).zip(&self.nodes).map(|(id, endpoint)| {
            let broker = MetadataResponseBroker::default().with_node_id(BrokerId(id));
            broker.with_host(translate::text(&endpoint.host)).with_port(i32::from(endpoint.port))
        });
        let error = if leader.is_some() { errors::NONE } else { errors::LEADER_NOT_AVAILABLE };
        let (leader, epoch) = leader.map_or((-1, -1), |(leader, epoch)| (leader.as_i32(), epoch.as_i32()));
        let partition = MetadataResponsePartition::default()
            .with_error_code(error)
            .with_leader_id(BrokerId(leader))
            .with_leader_epoch(epoch);
        let topic =
            MetadataResponseTopic::default().with_name(Some(self.topic.clone())).with_partitions(vec![partition]);
        MetadataResponse::default()
            .with_brokers(brokers.collect())
            .with_controller_id(BrokerId(self.id.as_i32()))
            .with_topics(vec![topic])
    }
}

fn serves(api: Api, version: i16) -> bool {
    api == Api::ApiVersions || VERSIONS.contains(&(api, version))
}

/// The requests of the operator, in the versions that Kafka has had since 3.9.
fn passed_versions() -> impl Iterator<Item = ApiVersion> {
    let newest =
        [(Api::UpdateFeatures, 1), (Api::AddRaftVoter, 0), (Api::RemoveRaftVoter, 0), (Api::DescribeQuorum, 2)];
    newest.into_iter().map(|(api, most)| ApiVersion::default().with_api_key(api.key()).with_max_version(most))
}

fn versions(passed: impl Iterator<Item = ApiVersion>) -> ApiVersionsResponse {
    let range = |api: Api, least: i16, most: i16| {
        ApiVersion::default().with_api_key(api.key()).with_min_version(least).with_max_version(most)
    };
    let own = Api::ApiVersions.offer();
    let ranges = VERSIONS.iter().map(|&(api, version)| range(api, version, version));
    let ranges = ranges.chain([range(own.api, own.min, own.max)]).chain(passed).collect();
    Software::sign(ApiVersionsResponse::default().with_api_keys(ranges))
}

fn respond<T: Encodable>(api: Api, start: &RequestStart, body: &T) -> Frame {
    codec::encode_response(api, start.version, start.correlation, body)
}

fn produce_of(start: &RequestStart, frame: &Bytes) -> Option<ProduceRequest> {
    codec::decode_request(Api::Produce, &schema::PRODUCE_REQUEST, start.version, frame).ok()
}

/// The value of the record in a Produce; `None` unless there is exactly one record.
fn value_of(asked: &ProduceRequest) -> Option<Bytes> {
    let records = asked.topic_data.first()?.partition_data.first()?.records.clone()?;
    let batch = RecordBatch::parse_produced(&records).ok()?;
    let mut values = Vec::new();
    batch.each_value(|_, value| values.push(Bytes::copy_from_slice(value.unwrap_or_default()))).ok()?;
    values.pop().filter(|_| values.is_empty())
}

/// The offset that a Fetch asks for.
fn position_of(start: &RequestStart, frame: &Bytes) -> Option<Offset> {
    let asked: FetchRequest = codec::decode_request(Api::Fetch, &schema::FETCH_REQUEST, start.version, frame).ok()?;
    Offset::from_i64(asked.topics.first()?.partitions.first()?.fetch_offset)
}

/// The time that a ListOffsets asks for.
fn timestamp_of(start: &RequestStart, frame: &Bytes) -> Option<i64> {
    let asked: ListOffsetsRequest =
        codec::decode_request(Api::ListOffsets, &schema::LIST_OFFSETS_REQUEST, start.version, frame).ok()?;
    Some(asked.topics.first()?.partitions.first()?.timestamp)
}

fn check_offset(at: Offset) -> Result<(), String> {
    match at.0 < INTEGERS_END {
        true => Ok(()),
        false => Err(format!("offset {at}, where all integers are below 2^53")),
    }
}

/// Checks that the records begin at `from` or later and are in the order of the log, and that their gaps are small enough
/// for [`batches`].
fn check_read(from: Offset, records: &[(Offset, Bytes)], end: Offset) -> Result<(), String> {
    let mut next = from;
    for &(at, _) in records {
        check_offset(at)?;
        if at < next {
            return Err(format!("`read_ok` has a record at offset {at}, where the next one is at {next} or later"));
        }
        next = at + 1;
    }
    let end = if records.len() as u64 >= RECORDS_MAX { next } else { end };
    match end.0.saturating_sub(from.0 + records.len() as u64) > GAPS_MAX {
        true => Err(format!("`read_ok` has only {} records from offset {from} up to {end}", records.len())),
        false => Ok(()),
    }
}

/// A read that has reached its limit says nothing about the offsets behind its last record.
fn end_of_read(records: &[(Offset, Bytes)], end: Offset) -> Offset {
    records.last().filter(|_| records.len() as u64 >= RECORDS_MAX).map_or(end, |(last, _)| *last + 1)
}

/// One batch for each offset from `from` up to `end`, or up to the last record if that is the limit.
fn batches(from: Offset, records: &[(Offset, Bytes)], end: Offset) -> Vec<RecordBatch> {
    let end = end_of_read(records, end);
    let mut records = records.iter().peekable();
    let batch = |at: u64| match records.next_if(|(offset, _)| offset.0 == at) {
        Some((offset, value)) => {
            let mut builder = BatchBuilder::new(Timestamp(0));
            builder.push(None, Some(value));
            builder.build().stamped(*offset, Epoch::ZERO)
        }
        None => BatchBuilder::control(Offset(at), Epoch::ZERO, Timestamp(0), &[ControlRecord::SnapshotFooter]),
    };
    (from.0..end.0).map(batch).collect()
}

fn refusal(api: Api, start: &RequestStart, topic: &TopicName, error: i16) -> Frame {
    match api {
        Api::Produce => respond(api, start, &produced(topic, Offset::ZERO, error)),
        Api::Fetch => {
            let response = fetched(topic, error, -1, Offset::ZERO);
            codec::encode_fetch_response(start.version, start.correlation, &response, None, &[])
        }
        _ => respond(api, start, &listed(topic, error, -1)),
    }
}

fn produced(topic: &TopicName, at: Offset, error: i16) -> ProduceResponse {
    let base = if error == errors::NONE { at.as_i64() } else { -1 };
    let partition = produce_response::PartitionProduceResponse::default().with_error_code(error).with_base_offset(base);
    let topic = produce_response::TopicProduceResponse::default().with_name(topic.clone());
    ProduceResponse::default().with_responses(vec![topic.with_partition_responses(vec![partition])])
}

fn fetched(topic: &TopicName, error: i16, high_watermark: i64, log_start: Offset) -> FetchResponse {
    let partition = fetch_response::PartitionData::default()
        .with_error_code(error)
        .with_high_watermark(high_watermark)
        .with_last_stable_offset(high_watermark)
        .with_log_start_offset(if log_start > Offset::ZERO { log_start.as_i64() } else { -1 })
        .with_aborted_transactions(Some(Vec::new()));
    let topic = fetch_response::FetchableTopicResponse::default().with_topic(topic.clone());
    FetchResponse::default().with_responses(vec![topic.with_partitions(vec![partition])])
}

fn listed(topic: &TopicName, error: i16, end: i64) -> ListOffsetsResponse {
    let partition = list_offsets_response::ListOffsetsPartitionResponse::default()
        .with_error_code(error)
        .with_timestamp(-1)
        .with_offset(end);
    let topic = list_offsets_response::ListOffsetsTopicResponse::default().with_name(topic.clone());
    ListOffsetsResponse::default().with_topics(vec![topic.with_partitions(vec![partition])])
}

/// Kafka's error code for one of Maelstrom's. If the outcome is unknown, this is REQUEST_TIMED_OUT, the only error that
/// leaves it open.
fn error_of(code: u32) -> i16 {
    match code {
        10 => errors::UNSUPPORTED_VERSION,
        // After both, the client may try again. An error such as INVALID_RECORD would blame the client.
        11 | 14 => errors::NOT_LEADER_OR_FOLLOWER,
        _ => errors::REQUEST_TIMED_OUT,
    }
}

/// The only version of each API that is served. In these versions, requests name topics by name and not by id.
const VERSIONS: &[(Api, i16)] =
    &[(Api::Produce, 8), (Api::Fetch, 11), (Api::ListOffsets, 5), (Api::Metadata, 8), (Api::InitProducerId, 1)];

/// The most records in the response to a Fetch.
const RECORDS_MAX: u64 = 256;

/// The most offsets without a record in the range of a Fetch, 65,536.
const GAPS_MAX: u64 = 1 << 16;

/// The integers in a core's messages are below this one.
const INTEGERS_END: u64 = 1 << 53;

#[cfg(test)]
mod tests {
    use super::*;
    use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};

    /// The request to the core and the outputs of a gateway for a Produce with this number of records. It accepts only one record.
    fn produce(records: usize, acks: i16) -> (Option<(u64, CoreRequest)>, Vec<Output>) {
        let mut gateway = Gateway::new(ReplicaId(0), Vec::new(), "log");
        gateway.on_opened(ConnectionId(7));
        let mut builder = BatchBuilder::new(Timestamp(0));
        (0..records).for_each(|_| builder.push(None, Some(b"value")));
        let mut parts = Vec::new();
        builder.build().gather(&mut parts);
        let batch = PartitionProduceData::default().with_records(Some(parts.concat().into()));
        let topic = TopicProduceData::default().with_name(gateway.topic.clone()).with_partition_data(vec![batch]);
        let request = ProduceRequest::default().with_acks(acks).with_topic_data(vec![topic]);
        let frame = codec::encode_request(Api::Produce, 8, 1, &translate::text("client"), &request).into_payload();
        let mut out = Vec::new();
        (gateway.serve(ConnectionId(7), &frame, None, &mut out), out)
    }

    #[test]
    fn a_refused_produce_closes_the_connection_only_with_acks_0() {
        let (core_request, out) = produce(2, 1);
        assert_eq!(core_request, None);
        assert!(matches!(&out[..], [Output::Frame { connection: ConnectionId(7), .. }]), "{out:?}");

        let (core_request, out) = produce(2, 0);
        assert_eq!(core_request, None);
        assert!(matches!(&out[..], [Output::Close { connection: ConnectionId(7) }]), "{out:?}");
    }

    #[test]
    fn impossible_results_of_a_read_are_refused() {
        let read = |offsets: &[u64], end: u64| {
            let records: Vec<_> = offsets.iter().map(|&at| (Offset(at), Bytes::new())).collect();
            check_read(Offset(3), &records, Offset(end))
        };
        assert_eq!(read(&[3, 5], 9), Ok(()));
        assert_eq!(read(&[], 2), Ok(()), "a node that is behind has no records at this offset");
        for (offsets, end) in [(vec![2, 3], 9), (vec![5, 4], 9), (vec![u64::MAX], 9), (vec![], u64::from(u32::MAX))] {
            assert!(read(&offsets, end).is_err(), "{offsets:?} up to {end}");
        }
    }

    #[test]
    fn a_produce_with_one_record_becomes_a_request_for_the_core() {
        let (core_request, out) = produce(1, 0);
        assert_eq!(core_request, Some((1, CoreRequest::Append { value: Bytes::from_static(b"value") })));
        assert!(out.is_empty(), "{out:?}");
    }
}
