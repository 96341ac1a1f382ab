//! ListOffsets and OffsetForLeaderEpoch: the offsets that belong to a time or to an epoch.
//!
//! The correct answers come from a plain search through the headers of all batches.

use kafka_protocol::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use kafka_protocol::messages::offset_for_leader_epoch_request::{OffsetForLeaderPartition, OffsetForLeaderTopic};
use kafka_protocol::messages::{
    BrokerId, ListOffsetsRequest, ListOffsetsResponse, OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse,
};

use crate::examiner::probe::Probe;
use crate::examiner::probe::elections::topic;
use crate::examiner::probe::table::{Check, Table, all, expected, one, one_is, stranger};
use crate::examiner::truth::Truth;
use crate::protocol::Api;
use crate::protocol::errors::*;
use crate::protocol::special::{EARLIEST, LATEST, NEWEST};
use crate::time::Timestamp;

/// Adds the probes for one node.
pub(super) fn ask(table: &mut Table<'_>, node: usize) {
    by_time(table, node);
    ends_of_epochs(table, node);
    if node == table.truth.leader {
        of_other_epochs(table, node);
    }
}

pub(super) fn listed(truth: &Truth, timestamp: i64, epoch: i32) -> ListOffsetsRequest {
    let partition = ListOffsetsPartition::default().with_timestamp(timestamp).with_current_leader_epoch(epoch);
    let asked = ListOffsetsTopic::default().with_name(topic(truth)).with_partitions(vec![partition]);
    ListOffsetsRequest::default().with_replica_id(BrokerId(-1)).with_topics(vec![asked])
}

/// ListOffsets of the newest record, when the log has a batch whose producer named a later time than its records have.
pub fn newest(truth: &Truth) -> Option<Probe> {
    // That batch lies behind this end, and its record has the smallest timestamp of all, as the examiner's others have.
    let (start, end) = (truth.start(), truth.end.as_i64().max(truth.start() + 1));
    let is_another = move |answer: &ListOffsetsResponse| {
        let partitions = answer.topics.iter().flat_map(|topic| &topic.partitions);
        one_is(partitions, |at| at.error_code == 0 && (start..end).contains(&at.offset))
    };
    let question = (truth.leader, "ListOffsets, the newest, after a batch with a false header");
    let check = expected!(is_another, "no error, and an offset from {start} to {}", end - 1);
    one(truth, |table| table.ask(question, LIST, &listed(truth, NEWEST, truth.epoch), check))
}

/// Searches that end inside the batch of [`timed`](crate::examiner::probe::samples::timed), which begins at `base`. Its second record is
/// the newest of the log.
pub fn inside_batch(truth: &Truth, base: i64) -> Vec<Probe> {
    let newest = truth.newest().0 + 3;
    let (offset, epoch) = (base + 1, truth.epoch);
    let finds_second = || {
        let is_second = lists(NONE, offset, epoch);
        let is_right = move |answer: &ListOffsetsResponse| {
            is_second(answer).is_ok() && answer.topics[0].partitions[0].timestamp == newest
        };
        expected!(is_right, "offset {offset} of epoch {epoch}, with timestamp {newest}")
    };
    let cases = [
        ("ListOffsets since a time inside a batch", newest - 1),
        ("ListOffsets, the newest, inside a batch", NEWEST),
        ("ListOffsets since the newest time", newest),
    ];
    all(truth, |table| {
        for (question, timestamp) in cases {
            table.ask((truth.leader, question), LIST, &listed(truth, timestamp, truth.epoch), finds_second());
        }
    })
}

/// A search for the first record, while the leader's disk reads more slowly than a request may wait. The leader may ask the client to
/// try again, but must not say that there is no such record.
pub fn from_slow_disk(truth: &Truth) -> Vec<Probe> {
    let right = [(NONE, truth.start()), (OFFSET_NOT_AVAILABLE, -1)];
    let is_first_or_busy = move |answer: &ListOffsetsResponse| {
        let partitions = answer.topics.iter().flat_map(|topic| &topic.partitions);
        one_is(partitions, |at| right.contains(&(at.error_code, at.offset)))
    };
    let question = (truth.leader, "ListOffsets since 1970, from a slow disk");
    let check = expected!(is_first_or_busy, "offset {}, or error {OFFSET_NOT_AVAILABLE}", right[0].1);
    all(truth, |table| table.ask(question, LIST, &listed(truth, 0, truth.epoch), check))
}

/// One partition with this error, offset and epoch.
pub(super) fn lists(error: i16, offset: i64, epoch: i32) -> impl Check<ListOffsetsResponse> {
    let is_right = move |answer: &ListOffsetsResponse| {
        let partitions = answer.topics.iter().flat_map(|topic| &topic.partitions);
        let said: Vec<_> = partitions.map(|at| (at.error_code, at.offset, at.leader_epoch)).collect();
        said == [(error, offset, epoch)]
    };
    expected!(is_right, "error {error}, offset {offset} and epoch {epoch}")
}

fn by_time(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let epoch = truth.epoch;
    let is_leader = node == truth.leader;
    // The batch with the first record of this time or a later one.
    let lists_since = |since: Timestamp| {
        let first = truth.kept().iter().find(|batch| batch.max_timestamp >= since).copied();
        let is_right = move |answer: &ListOffsetsResponse| {
            let partitions = answer.topics.iter().flat_map(|topic| &topic.partitions);
            one_is(partitions, |at| match first.filter(|_| is_leader) {
                Some(batch) => {
                    let is_in_batch = (batch.base.as_i64()..batch.end.as_i64()).contains(&at.offset);
                    let is_in_time = (since.0..=batch.max_timestamp.0).contains(&at.timestamp);
                    (at.error_code, at.leader_epoch) == (NONE, batch.epoch) && is_in_batch && is_in_time
                }
                None => (at.error_code, at.offset, at.leader_epoch) == (NOT_LEADER_OR_FOLLOWER, -1, -1),
            })
        };
        expected!(
            is_right,
            "{}",
            match first.filter(|_| is_leader) {
                Some(it) => format!(
                    "an offset of the batch {}..{} of epoch {}, with a timestamp from {} on",
                    it.base, it.end, it.epoch, since.0
                ),
                None => format!("error {NOT_LEADER_OR_FOLLOWER}"),
            }
        )
    };
    let earliest = match truth.kept().first().filter(|_| is_leader) {
        Some(first) => lists(NONE, truth.start(), first.epoch),
        None => lists(NOT_LEADER_OR_FOLLOWER, -1, -1),
    };
    table.ask((node, "ListOffsets, the earliest"), LIST, &listed(&truth, EARLIEST, epoch), earliest);
    table.ask((node, "ListOffsets since 1970"), LIST, &listed(&truth, 0, epoch), lists_since(Timestamp(0)));
    let newest = truth.kept().iter().map(|batch| batch.max_timestamp).max().unwrap_or(Timestamp(0));
    table.ask((node, "ListOffsets, the newest"), LIST, &listed(&truth, NEWEST, epoch), lists_since(newest));
    if let Some(middle) = truth.kept().get(truth.kept().len() / 2).filter(|_| is_leader) {
        let since = middle.max_timestamp;
        table.ask((node, "ListOffsets since a time"), LIST, &listed(&truth, since.0, epoch), lists_since(since));
    }
    let none = if is_leader { 0 } else { NOT_LEADER_OR_FOLLOWER };
    table.ask((node, "ListOffsets of a future time"), LIST, &listed(&truth, i64::MAX, epoch), lists(none, -1, -1));
    let mut elsewhere = listed(&truth, LATEST, epoch);
    elsewhere.topics[0].name = stranger();
    table.ask((node, "ListOffsets of another topic"), LIST, &elsewhere, lists(UNKNOWN_TOPIC_OR_PARTITION, -1, -1));
    let mut beside = listed(&truth, EARLIEST, epoch);
    beside.topics[0].partitions[0].partition_index = -1;
    table.ask((node, "ListOffsets of another partition"), LIST, &beside, lists(UNKNOWN_TOPIC_OR_PARTITION, -1, -1));
}

fn of_other_epochs(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let (epoch, end) = (truth.epoch, truth.end.as_i64());
    for (timestamp, question) in [
        (EARLIEST, "ListOffsets, the earliest, of another epoch"),
        (LATEST, "ListOffsets, the latest, of another epoch"),
    ] {
        let older = listed(&truth, timestamp, epoch - 1);
        table.ask((node, question), LIST, &older, lists(FENCED_LEADER_EPOCH, -1, -1));
        let newer = listed(&truth, timestamp, epoch + 1);
        table.ask((node, question), LIST, &newer, lists(UNKNOWN_LEADER_EPOCH, -1, -1));
    }
    table.ask((node, "ListOffsets, the latest"), LIST, &listed(&truth, LATEST, epoch), lists(0, end, epoch));
}

/// An epoch ends where the next one of the log begins. For an epoch without records, the answer is about the one before it. (KIP-320.)
fn ends_of_epochs(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let partition =
        |epoch| OffsetForLeaderPartition::default().with_current_leader_epoch(truth.epoch).with_leader_epoch(epoch);
    let refused = |error| (if node == truth.leader { error } else { NOT_LEADER_OR_FOLLOWER }, -1, -1);
    let end_of = |epoch| match truth.kept().iter().rfind(|batch| batch.epoch <= epoch).filter(|_| node == truth.leader)
    {
        Some(last) => (NONE, last.epoch, last.end.as_i64()),
        None => refused(NONE),
    };
    let first = truth.kept().first().map_or(truth.epoch, |batch| batch.epoch);
    let mut cases: Vec<_> =
        (first..=truth.epoch).rev().take(4).map(|epoch| (partition(epoch), end_of(epoch))).collect();
    cases.extend([
        (partition(first).with_current_leader_epoch(truth.epoch - 1), refused(FENCED_LEADER_EPOCH)),
        (partition(first).with_current_leader_epoch(truth.epoch + 1), refused(UNKNOWN_LEADER_EPOCH)),
        (partition(first).with_partition(1), (UNKNOWN_TOPIC_OR_PARTITION, -1, -1)),
    ]);
    let (partitions, mut right): (Vec<_>, Vec<_>) = cases.into_iter().unzip();
    let ours = OffsetForLeaderTopic::default().with_topic(topic(&truth)).with_partitions(partitions);
    let unknown = OffsetForLeaderTopic::default().with_topic(stranger()).with_partitions(vec![partition(first)]);
    right.push((UNKNOWN_TOPIC_OR_PARTITION, -1, -1));
    let check = move |answer: &OffsetForLeaderEpochResponse| {
        let partitions = answer.topics.iter().flat_map(|topic| &topic.partitions);
        let is_right = partitions.map(|at| (at.error_code, at.leader_epoch, at.end_offset)).eq(right.iter().copied());
        if is_right { Ok(()) } else { Err(format!("the errors, epochs and end offsets {right:?}")) }
    };
    let asked = OffsetForLeaderEpochRequest::default().with_topics(vec![ours, unknown]);
    let api = (Api::OffsetForLeaderEpoch, truth.version_of(Api::OffsetForLeaderEpoch));
    table.ask((node, "OffsetForLeaderEpoch"), api, &asked, check);
}

pub(super) const LIST: (Api, i16) = (Api::ListOffsets, 7);
