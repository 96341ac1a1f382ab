//! Fetch and Produce of clients: unknown partitions, nodes that do not lead, byte limits and waits.

use bytes::Bytes;
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};
use kafka_protocol::messages::{BrokerId, FetchRequest, FetchResponse, ProduceRequest, ProduceResponse};

use crate::examiner::probe::Probe;
use crate::examiner::probe::elections::topic;
use crate::examiner::probe::fetches::{MOMENT, brings};
use crate::examiner::probe::samples::{plain, timed};
use crate::examiner::probe::table::{Check, Table, all, expected, one_is, stranger};
use crate::examiner::truth::Truth;
use crate::protocol::Api;
use crate::protocol::errors::*;

/// Adds the probes for one node.
pub(super) fn ask(table: &mut Table<'_>, node: usize) {
    reads(table, node);
    writes(table, node);
    if node == table.truth.leader {
        bounded_reads(table, node);
        impatient_reads(table, node);
    }
}

pub(super) fn read(truth: &Truth, from: i64) -> FetchRequest {
    let partition = FetchPartition::default()
        .with_fetch_offset(from)
        .with_current_leader_epoch(truth.epoch)
        .with_partition_max_bytes(1 << 20);
    let asked = FetchTopic::default().with_topic(topic(truth)).with_partitions(vec![partition]);
    FetchRequest::default().with_replica_id(BrokerId(-1)).with_max_bytes(1 << 20).with_topics(vec![asked])
}

/// Fetches that every node answers: fetch sessions are not kept, partitions may be unknown, and followers name the
/// leader.
fn reads(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let session = read(&truth, 0).with_session_id(5).with_session_epoch(1);
    let is_unknown = |answer: &FetchResponse| answer.error_code == FETCH_SESSION_ID_NOT_FOUND;
    let check = expected!(is_unknown, "error {FETCH_SESSION_ID_NOT_FOUND}");
    table.ask((node, "Fetch of a session"), FETCH, &session, check);
    let mut elsewhere = read(&truth, 0);
    elsewhere.topics[0].topic = stranger();
    elsewhere.topics[0].partitions.push(FetchPartition::default().with_partition(1));
    let errors = |answer: &FetchResponse| -> Vec<i16> {
        answer.responses.iter().flat_map(|topic| &topic.partitions).map(|at| at.error_code).collect()
    };
    let are_unknown = move |answer: &FetchResponse| errors(answer) == [UNKNOWN_TOPIC_OR_PARTITION; 2];
    let check = expected!(are_unknown, "error {UNKNOWN_TOPIC_OR_PARTITION} for both partitions");
    table.ask((node, "Fetch of another topic"), FETCH, &elsewhere, check);
    let mut beside = read(&truth, 0);
    beside.topics[0].partitions[0].partition = 1;
    let is_unknown = move |answer: &FetchResponse| errors(answer) == [UNKNOWN_TOPIC_OR_PARTITION];
    let check = expected!(is_unknown, "error {UNKNOWN_TOPIC_OR_PARTITION}");
    table.ask((node, "Fetch of another partition"), FETCH, &beside, check);
    let mut twice = read(&truth, truth.end.as_i64());
    let again = twice.topics[0].partitions[0].clone();
    twice.topics[0].partitions.push(again);
    let first = if node == truth.leader { 0 } else { NOT_LEADER_OR_FOLLOWER };
    let is_repeated = move |answer: &FetchResponse| errors(answer) == [first, INVALID_REQUEST];
    let check = expected!(is_repeated, "the errors {first} and {INVALID_REQUEST}");
    table.ask((node, "Fetch of a partition that is named twice"), FETCH, &twice, check);
    let mut below = read(&truth, -5);
    below.topics[0].partitions[0].current_leader_epoch = -1;
    let is_outside = move |answer: &FetchResponse| errors(answer) == [OFFSET_OUT_OF_RANGE];
    let check = expected!(is_outside, "error {OFFSET_OUT_OF_RANGE}");
    table.ask((node, "Fetch from a negative offset"), FETCH, &below, check);
    let mut old = read(&truth, 0);
    old.topics[0].partitions[0].current_leader_epoch -= 1;
    let (named, is_leader) = ((truth.leader as i32, truth.epoch), node == truth.leader);
    let names_leader = move |answer: &FetchResponse| {
        let partitions = answer.responses.iter().flat_map(|topic| &topic.partitions);
        let said: Vec<_> = partitions
            .map(|at| (at.error_code, at.current_leader.leader_id.0, at.current_leader.leader_epoch))
            .collect();
        // Kafka checks the epoch before it checks the leadership. Either way the client learns which node leads.
        let is_right = |error: i16| said == [(error, named.0, named.1)];
        is_right(FENCED_LEADER_EPOCH) || (!is_leader && is_right(NOT_LEADER_OR_FOLLOWER))
    };
    let check = expected!(names_leader, "error {FENCED_LEADER_EPOCH}, and leader {} of epoch {}", named.0, named.1);
    table.ask((node, "Fetch of an older epoch, hinted"), FETCH, &old, check);
}

/// Fetches from the leader that test each byte limit, the log start offset and the last stable offset.
fn bounded_reads(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let (start, end) = (truth.start(), truth.end.as_i64());
    let brings_one = move |answer: &FetchResponse| {
        let partitions: Vec<_> = answer.responses.iter().flat_map(|topic| &topic.partitions).collect();
        let [at] = partitions[..] else { return false };
        let bounds = (at.error_code, at.log_start_offset, at.high_watermark, at.last_stable_offset);
        bounds == (0, start, end, end) && brings(at) == Some(1)
    };
    let one_batch =
        expected!(brings_one, "one batch, log start {start}, and {end} as high watermark and last stable offset");
    let mut small = read(&truth, truth.start());
    small.topics[0].partitions[0].partition_max_bytes = 1;
    table.ask((node, "Fetch of one byte of a partition"), FETCH, &small, one_batch);
    let whole = read(&truth, truth.start()).with_max_bytes(1);
    table.ask((node, "Fetch of one byte in total"), FETCH, &whole, one_batch);
    let stable = read(&truth, truth.start()).with_max_bytes(1).with_isolation_level(1);
    let is_stable = move |answer: &FetchResponse| {
        let mut partitions = answer.responses.iter().flat_map(|topic| &topic.partitions);
        brings_one(answer) && partitions.all(|at| at.aborted_transactions.as_ref().is_some_and(Vec::is_empty))
    };
    let check =
        expected!(is_stable, "one batch, the last stable offset {end}, and an empty list of aborted transactions");
    table.ask((node, "Fetch of committed transactions"), FETCH, &stable, check);
    let brings_nothing = move |answer: &FetchResponse| {
        let partitions = answer.responses.iter().flat_map(|topic| &topic.partitions);
        one_is(partitions, |at| (at.error_code, at.high_watermark) == (0, end) && brings(at) == Some(0))
    };
    let mut patient = read(&truth, end).with_min_bytes(1).with_max_wait_ms(MOMENT.as_millis() as i32);
    // One batch is returned whatever the limit, so a limit of 0 waits for it, too.
    patient.topics[0].partitions[0].partition_max_bytes = truth.choose(&[1 << 20, 0]);
    let question = (node, "Fetch at the end of the log", MOMENT);
    let check = expected!(brings_nothing, "no error, no records, and high watermark {end}");
    table.ask_patiently(question, FETCH, &patient, check);
}

/// Fetches that may wait for a long time, and must not.
fn impatient_reads(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let full = read(&truth, truth.start()).with_max_bytes(1).with_min_bytes(1 << 30).with_max_wait_ms(30_000);
    table.ask((node, "Fetch of at least more bytes than at most"), FETCH, &full, brings_batches(1));
    let mut half = read(&truth, truth.end.as_i64()).with_min_bytes(1).with_max_wait_ms(30_000);
    half.topics[0].partitions.push(FetchPartition::default().with_partition(1));
    let has_both = |answer: &FetchResponse| {
        let partitions = answer.responses.iter().flat_map(|topic| &topic.partitions);
        partitions.map(|at| at.error_code).eq([NONE, UNKNOWN_TOPIC_OR_PARTITION])
    };
    let check = expected!(has_both, "the errors {NONE} and {UNKNOWN_TOPIC_OR_PARTITION}");
    table.ask((node, "Fetch at the end, and of another partition"), FETCH, &half, check);
}

/// Fetches of the batch of [`timed`], which is the last one and begins at `base`. Its size decides whether a Fetch waits.
pub fn reads_of_least(truth: &Truth, base: i64) -> Vec<Probe> {
    let (node, size) = (truth.leader, timed(truth).len() as i32);
    all(truth, |table| {
        if truth.start() < base {
            table.ask((node, "Fetch of the last two batches"), FETCH, &read(truth, base - 1), brings_batches(2));
        }
        let enough = read(truth, base).with_min_bytes(size).with_max_wait_ms(30_000);
        table.ask((node, "Fetch of as many bytes as there are"), FETCH, &enough, brings_batches(1));
        let more = read(truth, base).with_min_bytes(size + 1).with_max_wait_ms(MOMENT.as_millis() as i32);
        table.ask_patiently((node, "Fetch of more bytes than there are", MOMENT), FETCH, &more, brings_batches(1));
    })
}

/// A producer's batch that the leader gets on another connection at the same time. One of the two is a retry, which waits for the
/// commit of the other one.
pub fn racing(truth: &Truth, records: Bytes, end: i64) -> Vec<Probe> {
    // The leader may clean its log while the batch waits.
    let starts = truth.start()..=if truth.cleaning.may_move { end } else { truth.start() };
    let first_start = truth.start();
    let is_appended = move |answer: &ProduceResponse| {
        let partitions = answer.responses.iter().flat_map(|topic| &topic.partition_responses);
        let is_right = one_is(partitions, |at| {
            (at.error_code, at.base_offset) == (NONE, end) && starts.contains(&at.log_start_offset)
        });
        // Only a refusal names the leader.
        is_right && answer.node_endpoints.is_empty()
    };
    let question = (truth.leader, "a batch that is sent twice at once");
    let check = expected!(is_appended, "no error, base offset {end}, log start {first_start}, and no endpoints");
    all(truth, |table| table.ask(question, (Api::Produce, 10), &written(truth, records), check))
}

/// One partition without an error, and with so many batches.
fn brings_batches(count: usize) -> impl Check<FetchResponse> {
    let is_right = move |answer: &FetchResponse| {
        let partitions = answer.responses.iter().flat_map(|topic| &topic.partitions);
        one_is(partitions, |at| at.error_code == NONE && brings(at) == Some(count))
    };
    expected!(is_right, "no error, and {count} as the number of batches")
}

/// A Fetch at the end of the log, which the next record ends.
pub fn awaiting(truth: &Truth, end: i64) -> Vec<Probe> {
    let patient = read(truth, end).with_min_bytes(1).with_max_wait_ms(30_000);
    let question = (truth.leader, "Fetch at the end, until a record comes");
    all(truth, |table| table.ask(question, FETCH, &patient, brings_batches(1)))
}

pub(super) fn written(truth: &Truth, records: Bytes) -> ProduceRequest {
    let partition = PartitionProduceData::default().with_records(Some(records));
    let asked = TopicProduceData::default().with_name(topic(truth)).with_partition_data(vec![partition]);
    ProduceRequest::default().with_acks(-1).with_timeout_ms(30_000).with_topic_data(vec![asked])
}

/// Not appended, with this error.
pub(super) fn refuses(error: i16) -> impl Check<ProduceResponse> {
    let is_right = move |answer: &ProduceResponse| {
        let partitions = answer.responses.iter().flat_map(|topic| &topic.partition_responses);
        let said: Vec<_> = partitions.map(|at| (at.error_code, at.base_offset)).collect();
        said == [(error, -1)]
    };
    expected!(is_right, "error {error}, and base offset -1")
}

/// Not appended, with this error, and a text for the producer's log that says why.
pub(super) fn explains(error: i16) -> impl Check<ProduceResponse> {
    let is_refused = refuses(error);
    let is_right = move |answer: &ProduceResponse| {
        let mut partitions = answer.responses.iter().flat_map(|topic| &topic.partition_responses);
        is_refused(answer).is_ok() && partitions.all(|at| at.error_message.as_ref().is_some_and(|why| !why.is_empty()))
    };
    expected!(is_right, "error {error} with a message, and base offset -1")
}

fn writes(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let mut elsewhere = written(&truth, plain());
    elsewhere.topic_data[0].name = stranger();
    table.ask((node, "Produce to another topic"), PRODUCE, &elsewhere, refuses(UNKNOWN_TOPIC_OR_PARTITION));
    let mut beside = written(&truth, plain());
    beside.topic_data[0].partition_data[0].index = 1;
    table.ask((node, "Produce to another partition"), PRODUCE, &beside, refuses(UNKNOWN_TOPIC_OR_PARTITION));
    let acks = written(&truth, plain()).with_acks(2);
    table.ask((node, "Produce with acks=2"), PRODUCE, &acks, explains(INVALID_REQUIRED_ACKS));
}

pub(super) const PRODUCE: (Api, i16) = (Api::Produce, 9);
pub(super) const FETCH: (Api, i16) = (Api::Fetch, 12);
