//! Snapshots and the start of the log: FetchSnapshot, and a consumer's Fetch of cleaned records. (KIP-630; Kafka:
//! `KafkaRaftClient.handleFetchSnapshotRequest`.)

use kafka_protocol::messages::fetch_snapshot_request::{self as request, PartitionSnapshot, TopicSnapshot};
use kafka_protocol::messages::fetch_snapshot_response as response;
use kafka_protocol::messages::{BrokerId, FetchResponse, FetchSnapshotRequest, FetchSnapshotResponse};
use kafka_protocol::protocol::StrBytes;

use crate::examiner::probe::elections::{FOREIGN, cluster, topic};
use crate::examiner::probe::fetches::{OBSERVER, brings};
use crate::examiner::probe::table::{Check, Table, expected, one_is, stranger};
use crate::examiner::probe::versions;
use crate::examiner::truth::{StoredSnapshot, Truth};
use crate::protocol::Api;
use crate::protocol::errors::*;

/// Adds the probes for one node.
pub(super) fn ask(table: &mut Table<'_>, node: usize) {
    let truth = table.truth;
    if node != truth.leader {
        let asked = chunk(truth, truth.newest_snapshot().unwrap_or((1, 1)), 0);
        return send(table, (node, "FetchSnapshot from a follower"), &asked, refused(truth, NOT_LEADER_OR_FOLLOWER));
    }
    refusals(table, node);
    if let Some(newest) = truth.cleaning.snapshots.last() {
        whole_file(table, node, truth.choose(&[newest, newest, &truth.cleaning.snapshots[0]]));
    }
    if truth.start() > 0 {
        below_start(table, node);
    }
}

fn refusals(table: &mut Table<'_>, node: usize) {
    let truth = table.truth;
    let id = truth.newest_snapshot().unwrap_or((1, 1));
    let with = |change: &dyn Fn(&mut TopicSnapshot)| {
        let mut asked = chunk(truth, id, 0);
        change(&mut asked.topics[0]);
        asked
    };
    let of_epoch = |epoch| with(&move |topic| topic.partitions[0].current_leader_epoch = epoch);
    let mut cases = vec![
        ("FetchSnapshot of an unknown id", chunk(truth, (id.0, truth.epoch + 1), 0), SNAPSHOT_NOT_FOUND),
        ("FetchSnapshot of the bootstrap checkpoint", chunk(truth, (0, 0), 0), SNAPSHOT_NOT_FOUND),
        ("FetchSnapshot of an older epoch", of_epoch(truth.epoch - 1), FENCED_LEADER_EPOCH),
        ("FetchSnapshot of a later epoch", of_epoch(truth.epoch + 1), UNKNOWN_LEADER_EPOCH),
    ];
    match truth.cleaning.snapshots.last() {
        Some(newest) => cases.extend([
            ("FetchSnapshot at the end of the file", chunk(truth, id, newest.file.len() as i64), POSITION_OUT_OF_RANGE),
            ("FetchSnapshot at a negative position", chunk(truth, id, -1), POSITION_OUT_OF_RANGE),
        ]),
        None => cases = vec![truth.choose(&cases)],
    }
    for (question, asked, error) in cases {
        send(table, (node, question), &asked, refused(truth, error));
    }
    let foreign = chunk(truth, id, 0).with_cluster_id(Some(StrBytes::from_static_str(FOREIGN)));
    let twice = with(&|topic| topic.partitions.push(topic.partitions[0].clone()));
    // The error of the whole request, and those of its partitions.
    let (question, asked, errors): (_, _, (i16, &[i16])) = truth.choose(&[
        ("FetchSnapshot of another cluster", foreign, (INCONSISTENT_CLUSTER_ID, &[][..])),
        ("FetchSnapshot of two partitions", twice, (INVALID_REQUEST, &[])),
        (
            "FetchSnapshot of another topic",
            with(&|topic| topic.name = stranger()),
            (NONE, &[UNKNOWN_TOPIC_OR_PARTITION]),
        ),
        (
            "FetchSnapshot of another partition",
            with(&|topic| topic.partitions[0].partition = 1),
            (NONE, &[UNKNOWN_TOPIC_OR_PARTITION]),
        ),
    ]);
    let is_right = move |answer: &FetchSnapshotResponse| {
        let partitions = answer.topics.iter().flat_map(|topic| &topic.partitions);
        answer.error_code == errors.0 && partitions.map(|at| at.error_code).eq(errors.1.iter().copied())
    };
    let check = expected!(is_right, "error {}, and the errors {:?} for its partitions", errors.0, errors.1);
    send(table, (node, question), &asked, check);
}

/// Fetches a file in chunks: one byte, half of the rest, and then as much as the leader gives.
fn whole_file(table: &mut Table<'_>, node: usize, snapshot: &StoredSnapshot) {
    let (truth, size) = (table.truth, snapshot.file.len());
    let (id, chunk_bytes) = ((snapshot.id.end.as_i64(), snapshot.id.epoch.as_i32()), truth.cleaning.chunk_bytes);
    let mut position = 0;
    for number in 0..CHUNKS_MAX {
        if position == size {
            return;
        }
        if number + 1 == CHUNKS_MAX {
            position = position.max(size.saturating_sub(chunk_bytes));
        }
        let bytes_max = [1, size / 2].get(number).copied().unwrap_or(i32::MAX as usize);
        let bytes = snapshot.file.slice(position..size.min(position + bytes_max.min(chunk_bytes)));
        let replica = if number % 2 == 0 { OBSERVER } else { BrokerId(-1) };
        let asked = chunk(truth, id, position as i64).with_max_bytes(bytes_max as i32).with_replica_id(replica);
        let (right, length) = ((NONE, id, size as i64, position as i64), bytes.len());
        position += bytes.len();
        let is_true = names_leader(truth);
        let is_right = move |answer: &FetchSnapshotResponse| {
            is_true(answer).is_some_and(|at| {
                let id = (at.snapshot_id.end_offset, at.snapshot_id.epoch);
                (at.error_code, id, at.size, at.position) == right && at.unaligned_records == bytes
            })
        };
        let check = expected!(
            is_right,
            "the {length} bytes from position {} of snapshot {id:?}, whose size is {size}",
            right.3
        );
        send(table, (node, "FetchSnapshot of a chunk"), &asked, check);
    }
}

/// The start of the log comes with version 5, and the id of the snapshot with 12.
fn below_start(table: &mut Table<'_>, node: usize) {
    let truth = table.truth;
    for (version, from) in [(truth.version_of(Api::Fetch), truth.start() - 1), (12, 0)] {
        let start = if version >= 5 { truth.start() } else { -1 };
        let right = (OFFSET_OUT_OF_RANGE, start, truth.newest_snapshot().filter(|_| version >= 12).unwrap_or((-1, -1)));
        let is_right = move |answer: &FetchResponse| {
            one_is(answer.responses.iter().flat_map(|topic| &topic.partitions), |at| {
                let id = (at.snapshot_id.end_offset, at.snapshot_id.epoch);
                (at.error_code, at.log_start_offset, id) == right && brings(at) == Some(0)
            })
        };
        // The leader does not wait for records that it has removed.
        let asked = versions::read(truth, version, from).with_min_bytes(1).with_max_wait_ms(30_000);
        let check = expected!(is_right, "error {OFFSET_OUT_OF_RANGE}, log start {start}, and snapshot {:?}", right.2);
        table.ask((node, "Fetch below the start of the log"), (Api::Fetch, version), &asked, check);
    }
}

fn chunk(truth: &Truth, (end, epoch): (i64, i32), position: i64) -> FetchSnapshotRequest {
    let partition = PartitionSnapshot::default()
        .with_current_leader_epoch(truth.epoch)
        .with_snapshot_id(request::SnapshotId::default().with_end_offset(end).with_epoch(epoch))
        .with_position(position);
    FetchSnapshotRequest::default()
        .with_cluster_id(Some(cluster(truth)))
        .with_replica_id(OBSERVER)
        .with_topics(vec![TopicSnapshot::default().with_name(topic(truth)).with_partitions(vec![partition])])
}

fn send(
    table: &mut Table<'_>,
    question: (usize, &'static str),
    asked: &FetchSnapshotRequest,
    check: impl Check<FetchSnapshotResponse>,
) {
    table.ask_for_snapshot(question, version(table.truth), asked, check);
}

/// The version of FetchSnapshot. It changes more slowly than the variant's other choices, so that each meets both versions.
fn version(truth: &Truth) -> i16 {
    (truth.variant / 4 % 2) as i16
}

/// This error without bytes, and the true leader.
fn refused(truth: &Truth, error: i16) -> impl Check<FetchSnapshotResponse> {
    let is_true = names_leader(truth);
    let (leader, epoch) = (truth.leader, truth.epoch);
    let is_right = move |answer: &FetchSnapshotResponse| {
        is_true(answer).is_some_and(|at| at.error_code == error && at.unaligned_records.is_empty())
    };
    expected!(is_right, "error {error} without bytes, and leader {leader} of epoch {epoch}")
}

/// The only partition, if it names the true leader. The leader's endpoint comes with version 1.
fn names_leader(truth: &Truth) -> impl Fn(&FetchSnapshotResponse) -> Option<&response::PartitionSnapshot> + 'static {
    let (leader, truth) = (BrokerId(truth.leader as i32), truth.clone());
    move |answer| {
        let [topic] = &answer.topics[..] else { return None };
        let [partition] = &topic.partitions[..] else { return None };
        let named = (partition.current_leader.leader_id, partition.current_leader.leader_epoch);
        let is_at =
            answer.node_endpoints.iter().any(|at| at.node_id == leader && truth.leads_at(&at.host, at.port.into()));
        let is_true = answer.error_code == NONE && named == (leader, truth.epoch) && is_at == (version(&truth) >= 1);
        is_true.then_some(partition)
    }
}

/// The most requests for one file. The last one asks for the file's end.
const CHUNKS_MAX: usize = 32;
