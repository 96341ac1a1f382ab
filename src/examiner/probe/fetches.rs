//! Fetches by replicas, from the leader and from other nodes. (Kafka: `KafkaRaftClient.handleFetchRequest`.)
//!
//! The prober sends them as an observer that is unknown to the cluster, so its fetch position does not matter to the
//! leader.

use std::time::Duration;

use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic, ReplicaState};
use kafka_protocol::messages::fetch_response::PartitionData;
use kafka_protocol::messages::{BrokerId, FetchRequest, FetchResponse};
use kafka_protocol::protocol::StrBytes;
use uuid::Uuid;

use crate::examiner::probe::elections::{FOREIGN, cluster};
use crate::examiner::probe::table::{Check, Table, expected};
use crate::examiner::truth::Truth;
use crate::protocol::Api;
use crate::protocol::errors::*;
use crate::record::RecordBatch;

/// Adds the probes for one node.
pub(super) fn ask(table: &mut Table<'_>, node: usize) {
    fenced(table, node);
    malformed(table, node);
    if node == table.truth.leader {
        served(table, node);
    }
}

/// The fetch position of a replica, and what it knows.
#[derive(Clone, Copy)]
struct Position {
    epoch: i32,
    offset: i64,
    last_epoch: i32,
    high_watermark: i64,
    wait: Duration,
    bytes_max: i32,
}

impl Position {
    fn end(truth: &Truth) -> Position {
        let (epoch, end) = (truth.epoch, truth.end.as_i64());
        Position {
            epoch,
            offset: end,
            last_epoch: epoch,
            high_watermark: end,
            wait: Duration::ZERO,
            bytes_max: 1 << 20,
        }
    }

    fn request(self, truth: &Truth) -> FetchRequest {
        let partition = FetchPartition::default()
            .with_current_leader_epoch(self.epoch)
            .with_fetch_offset(self.offset)
            .with_last_fetched_epoch(self.last_epoch)
            .with_high_watermark(self.high_watermark);
        let topic = FetchTopic::default().with_topic_id(Uuid::from_bytes(truth.topic_id));
        FetchRequest::default()
            .with_cluster_id(Some(cluster(truth)))
            .with_replica_state(ReplicaState::default().with_replica_id(OBSERVER))
            .with_max_wait_ms(self.wait.as_millis() as i32)
            .with_max_bytes(self.bytes_max)
            .with_session_epoch(-1)
            .with_topics(vec![topic.with_partitions(vec![partition])])
    }
}

/// A Fetch of a replica that has the whole log, up to `end`, and waits for more.
pub(super) fn patient(truth: &Truth, end: i64, wait: Duration) -> FetchRequest {
    Position { offset: end, wait, ..Position::end(truth) }.request(truth)
}

/// Fetches with a wrong epoch, and fetches from nodes that do not lead.
fn fenced(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let end = Position::end(&truth);
    let older = Position { epoch: end.epoch - 1, last_epoch: end.epoch - 1, ..end }.request(&truth);
    let question = (node, "a replica's Fetch of an older epoch");
    table.ask(question, FETCH, &older, refused(&truth, FENCED_LEADER_EPOCH));
    let newer = Position { epoch: end.epoch + 1, ..end }.request(&truth);
    table.ask((node, "a replica's Fetch of a later epoch"), FETCH, &newer, refused(&truth, UNKNOWN_LEADER_EPOCH));
    if node != truth.leader {
        let question = (node, "a replica's Fetch from a follower");
        table.ask(question, FETCH, &end.request(&truth), refused(&truth, NOT_LEADER_OR_FOLLOWER));
        return;
    }
    let mut own = end.request(&truth);
    own.replica_state.replica_id = BrokerId(node as i32);
    table.ask((node, "the leader's Fetch from itself"), FETCH, &own, refused(&truth, UNKNOWN_SERVER_ERROR));
}

/// Fetches with impossible positions, topics or clusters.
fn malformed(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let end = Position::end(&truth);
    let nowhere = Position { offset: -1, ..end }.request(&truth);
    table.ask((node, "a replica's Fetch from a negative offset"), FETCH, &nowhere, refused(&truth, INVALID_REQUEST));
    let ahead = Position { last_epoch: end.epoch + 1, ..end }.request(&truth);
    let question = (node, "a replica's Fetch after a record of a later epoch");
    table.ask(question, FETCH, &ahead, refused(&truth, INVALID_REQUEST));
    let is_refused = |error: i16| expected!(move |answer: &FetchResponse| answer.error_code == error, "error {error}");
    let mut elsewhere = end.request(&truth);
    elsewhere.topics[0].topic_id = Uuid::from_bytes([7; 16]);
    let question = (node, "a replica's Fetch of another topic");
    table.ask(question, FETCH, &elsewhere, is_refused(INVALID_REQUEST));
    let mut beside = end.request(&truth);
    beside.topics[0].partitions[0].partition = 1;
    table.ask((node, "a replica's Fetch of another partition"), FETCH, &beside, is_refused(INVALID_REQUEST));
    let foreign = end.request(&truth).with_cluster_id(Some(StrBytes::from_static_str(FOREIGN)));
    let question = (node, "a replica's Fetch of another cluster");
    table.ask(question, FETCH, &foreign, is_refused(INCONSISTENT_CLUSTER_ID));
}

/// Fetches that a leader serves.
fn served(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let end = Position::end(&truth);
    let (epoch, last) = (truth.epoch, truth.end.as_i64());
    let is_at = |diverging: (i32, i64)| {
        let is_right = move |at: &PartitionData| {
            (at.diverging_epoch.epoch, at.diverging_epoch.end_offset) == diverging
                && brings(at) == Some(0)
                && at.snapshot_id.end_offset == -1
        };
        expected!(
            is_right,
            "no records, no snapshot, and the diverging epoch {} with the end {}",
            diverging.0,
            diverging.1
        )
    };
    let beyond = Position { offset: last + 3, ..end }.request(&truth);
    let question = (node, "a replica's Fetch beyond the end");
    table.ask(question, FETCH, &beyond, found(&truth, is_at((epoch, last))));
    let ancient = Position { last_epoch: 0, ..end };
    match truth.start() {
        0 => {
            let question = (node, "a replica's Fetch after a record of epoch 0");
            table.ask(question, FETCH, &ancient.request(&truth), found(&truth, is_at((0, 0))));
        }
        _ => offered(table, node),
    }
    let is_nothing = is_at((-1, -1));
    let first = Position { offset: truth.start(), last_epoch: truth.cleaning.epoch_before, bytes_max: 1, ..end }
        .request(&truth);
    let question = (node, "a replica's Fetch of one batch");
    if !truth.cleaning.has_lost_epoch_before {
        let brings_one = expected!(|at: &PartitionData| brings(at) == Some(1), "one batch");
        table.ask(question, FETCH, &first, found(&truth, brings_one));
    }
    // Before KIP-1166 the leader parked such a fetch, so the probe only requires the true high watermark.
    let unaware = Position { high_watermark: last - 1, ..end }.request(&truth);
    let question = (node, "a replica's Fetch with an old high watermark");
    table.ask(question, FETCH, &unaware, found(&truth, is_nothing));
    let patient = Position { wait: MOMENT, ..end }.request(&truth);
    let question = (node, "a replica's Fetch at the end", MOMENT);
    table.ask_patiently(question, FETCH, &patient, found(&truth, is_nothing));
}

/// Fetches that a cleaned log cannot serve. The leader offers one of its snapshots (R15).
fn offered(table: &mut Table<'_>, node: usize) {
    let truth = table.truth;
    let (end, start, before) = (Position::end(truth), truth.start(), truth.cleaning.epoch_before);
    for (question, offset, last_epoch) in [
        ("a new replica's Fetch from a cleaned log", 0, 0),
        ("a replica's Fetch below the start", start - 1, before),
        ("a replica's Fetch at the start, after a record of an older epoch", start, before - 1),
        ("a replica's Fetch at the end, after a record of a cleaned epoch", end.offset, before - 1),
    ] {
        let ids = Vec::from_iter(truth.cleaning.snapshots.iter().map(|it| (it.id.end.as_i64(), it.id.epoch.as_i32())));
        let is_offer = move |at: &PartitionData| {
            let id = (at.snapshot_id.end_offset, at.snapshot_id.epoch);
            ids.contains(&id) && at.diverging_epoch.epoch == -1 && brings(at) == Some(0)
        };
        table.ask(
            (node, question),
            FETCH,
            &Position { offset, last_epoch, ..end }.request(truth),
            found(truth, expected!(is_offer, "no records, and the id of one of its snapshots")),
        );
    }
}

/// This error, with the true leader, its epoch and its endpoint.
fn refused(truth: &Truth, error: i16) -> impl Check<FetchResponse> {
    let is_true = names_leader(truth);
    let (leader, epoch) = (truth.leader, truth.epoch);
    let is_right =
        move |answer: &FetchResponse| is_true(answer).is_some_and(|at| at.error_code == error && brings(at) == Some(0));
    expected!(is_right, "error {error} without records, and leader {leader} of epoch {epoch} with its endpoint")
}

/// No error, the true high watermark, and a partition that passes `check`.
fn found(truth: &Truth, check: impl Check<PartitionData>) -> impl Check<FetchResponse> {
    let is_true = names_leader(truth);
    let (start, end) = (truth.start(), truth.end.as_i64());
    let (leader, epoch) = (truth.leader, truth.epoch);
    move |answer: &FetchResponse| match is_true(answer) {
        Some(at) if (at.error_code, at.high_watermark, at.log_start_offset) == (0, end, start) => check(at),
        _ => Err(format!(
            "no error, high watermark {end}, log start {start}, and leader {leader} of epoch {epoch} with its endpoint"
        )),
    }
}

/// The only partition, if it names the true leader and the response contains the leader's endpoint.
fn names_leader(truth: &Truth) -> impl Fn(&FetchResponse) -> Option<&PartitionData> + 'static {
    let (leader, epoch) = (BrokerId(truth.leader as i32), truth.epoch);
    let truth = truth.clone();
    move |answer| {
        let [topic] = &answer.responses[..] else { return None };
        let [partition] = &topic.partitions[..] else { return None };
        let named = &partition.current_leader;
        let is_at = answer.node_endpoints.iter().any(|at| at.node_id == leader && truth.leads_at(&at.host, at.port));
        let is_true = answer.error_code == 0 && (named.leader_id, named.leader_epoch) == (leader, epoch) && is_at;
        is_true.then_some(partition)
    }
}

/// The number of batches; `None` if the bytes are no batches.
pub(super) fn brings(partition: &PartitionData) -> Option<usize> {
    let records = partition.records.clone().unwrap_or_default();
    RecordBatch::parse_all(&records).ok().map(|batches| batches.len())
}

pub(super) const FETCH: (Api, i16) = (Api::Fetch, 18);

/// An id that no voter has.
pub(super) const OBSERVER: BrokerId = BrokerId(77);

/// How long a probe asks the leader to wait for records. Longer than any answer takes that does not wait.
pub(super) const MOMENT: Duration = Duration::from_millis(200);
