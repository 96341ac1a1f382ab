//! Both sides of the versions at which an API changes.
//!
//! Each run asks about topics by name and by id, and about zstd (KIP-516, KIP-110). It also sends the APIs of clients in one
//! version each, which the seed chooses, and expects exactly the fields of that version. Fifteen consecutive seeds send all versions.
//! Older versions of the quorum's APIs are sent by the nodes themselves, to [old voters](crate::protocol::old_voters).

use std::ops::RangeFrom;

use bytes::Bytes;
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};
use kafka_protocol::messages::{
    ApiVersionsRequest, ApiVersionsResponse, BrokerId, FetchRequest, FetchResponse, MetadataRequest, MetadataResponse,
    ProduceRequest, ProduceResponse,
};
use uuid::Uuid;

use crate::examiner::probe::Probe;
use crate::examiner::probe::elections::topic;
use crate::examiner::probe::fetches::brings;
use crate::examiner::probe::samples::{self, altered, plain};
use crate::examiner::probe::searches::{listed, lists};
use crate::examiner::probe::table::{Check, Table, all, expected, one_is};
use crate::examiner::truth::Truth;
use crate::protocol::Api;
use crate::protocol::errors::*;
use crate::protocol::special::{EARLIEST_LOCAL, LATEST, LATEST_TIERED, NEWEST};
use crate::protocol::versions::OFFERS;

/// Adds the probes for one node.
pub(super) fn ask(table: &mut Table<'_>, node: usize) {
    topics(table, node);
    produce(table, node);
    fetch(table, node);
    list_offsets(table, node);
    metadata(table, node);
    offers(table, node);
}

/// Topics have ids from version 13 on, and zstd comes with Produce 7.
fn topics(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let served = if node == truth.leader { NONE } else { NOT_LEADER_OR_FOLLOWER };
    for (version, question) in [(12, "Fetch by the topic's name"), (13, "Fetch by the topic's id")] {
        let asked = read(&truth, version, truth.start());
        let (name, id) = (asked.topics[0].topic.clone(), asked.topics[0].topic_id);
        let is_served = fetched(served, usize::from(node == truth.leader));
        // Clients skip a topic that they did not ask for.
        let is_right = move |answer: &FetchResponse| {
            is_served(answer)?;
            let is_named = answer.responses.iter().all(|at| at.topic == name && at.topic_id == id);
            if is_named { Ok(()) } else { Err("the name or the id of the topic, as in the request".to_owned()) }
        };
        table.ask((node, question), (Api::Fetch, version), &asked, is_right);
    }
    let mut elsewhere = read(&truth, 13, 0);
    elsewhere.topics[0].topic_id = Uuid::from_bytes([7; 16]);
    table.ask((node, "Fetch by an unknown id"), (Api::Fetch, 13), &elsewhere, fetched(UNKNOWN_TOPIC_ID, 0));
    // Each of these is refused for its records, so the topic was found.
    for (version, question) in [(12, "Produce by the topic's name"), (13, "Produce by the topic's id")] {
        let nothing = write(&truth, version, Bytes::new());
        table.ask((node, question), (Api::Produce, version), &nothing, produced(INVALID_RECORD));
    }
    let mut elsewhere = write(&truth, 13, Bytes::new());
    elsewhere.topic_data[0].topic_id = Uuid::from_bytes([7; 16]);
    table.ask((node, "Produce by an unknown id"), (Api::Produce, 13), &elsewhere, produced(UNKNOWN_TOPIC_ID));
    let zstd = write(&truth, 6, samples::zstd());
    let question = (node, "Produce of zstd before version 7");
    table.ask(question, (Api::Produce, 6), &zstd, produced(UNSUPPORTED_COMPRESSION_TYPE));
}

/// Reasons come with version 8 (KIP-467), and the name of the leader with 10 (KIP-951).
fn produce(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let version = truth.version_of(Api::Produce);
    let error = if version < 7 { UNSUPPORTED_COMPRESSION_TYPE } else { INVALID_RECORD };
    let is_refused = move |answer: &ProduceResponse| {
        let partitions = answer.responses.iter().flat_map(|topic| &topic.partition_responses);
        one_is(partitions, |at| at.error_code == error && at.error_message.is_some() == (version >= 8))
    };
    let unfit = write(&truth, version, altered(&samples::zstd(), 0, &7u64.to_be_bytes()));
    let check = expected!(is_refused, "error {error}, with a message from version 8 on");
    table.ask(
        (node, "Produce of zstd with a base offset, in the seed's version"),
        (Api::Produce, version),
        &unfit,
        check,
    );
    if node == truth.leader {
        return;
    }
    let (asked, right) = (write(&truth, version, plain()), redirection(&truth, version, 10..));
    let names_leader = move |answer: &ProduceResponse| {
        let partitions = answer.responses.iter().flat_map(|topic| &topic.partition_responses);
        let named = partitions.map(|at| (at.error_code, at.current_leader.leader_id.0, at.current_leader.leader_epoch));
        let endpoints = answer.node_endpoints.iter().map(|node| (node.node_id.0, &node.host[..], node.port));
        named.eq([right]) && endpoints.eq(leader_at(&truth).filter(|_| version >= 10))
    };
    let check = expected!(
        names_leader,
        "error {}, leader {} of epoch {}, and its endpoint from version 10 on",
        right.0,
        right.1,
        right.2
    );
    table.ask((node, "Produce to a follower, in the seed's version"), (Api::Produce, version), &asked, check);
}

/// The start of the log comes with version 5, the name of the leader with 12, and its endpoint with 16 (KIP-951).
fn fetch(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let (version, end) = (truth.version_of(Api::Fetch), truth.end.as_i64());
    let (first, at_end) = (read(&truth, version, truth.start()), read(&truth, version, end));
    if node == truth.leader {
        let (error, batches) =
            if version < 10 && truth.cleaning.starts_with_zstd { (UNSUPPORTED_COMPRESSION_TYPE, 0) } else { (NONE, 1) };
        let (brings_one, start) = (fetched(error, batches), if version >= 5 { truth.start() } else { -1 });
        let is_right = move |answer: &FetchResponse| {
            let mut partitions = answer.responses.iter().flat_map(|topic| &topic.partitions);
            brings_one(answer)?;
            let has_bounds = partitions.all(|at| (at.log_start_offset, at.high_watermark) == (start, end));
            if has_bounds { Ok(()) } else { Err(format!("log start {start}, and high watermark {end}")) }
        };
        table.ask((node, "Fetch in the seed's version"), (Api::Fetch, version), &first, is_right);
        return table.ask(
            (node, "Fetch at the end, in the seed's version"),
            (Api::Fetch, version),
            &at_end,
            fetched(NONE, 0),
        );
    }
    let right = redirection(&truth, version, 12..);
    let names_leader = move |answer: &FetchResponse| {
        let partitions = answer.responses.iter().flat_map(|topic| &topic.partitions);
        let named = partitions.map(|at| (at.error_code, at.current_leader.leader_id.0, at.current_leader.leader_epoch));
        let endpoints = answer.node_endpoints.iter().map(|node| (node.node_id.0, &node.host[..], node.port));
        named.eq([right]) && endpoints.eq(leader_at(&truth).filter(|_| version >= 16))
    };
    let check = expected!(
        names_leader,
        "error {}, leader {} of epoch {}, and its endpoint from version 16 on",
        right.0,
        right.1,
        right.2
    );
    table.ask((node, "Fetch from a follower, in the seed's version"), (Api::Fetch, version), &first, check);
}

/// Epochs come with version 4, and each of the versions 7 to 9 adds a special timestamp.
fn list_offsets(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let version = truth.version_of(Api::ListOffsets);
    let (Some(first), true) = (truth.kept().first(), node == truth.leader) else { return };
    let found = |offset, epoch| lists(NONE, offset, if version >= 4 { epoch } else { -1 });
    let since =
        |first_version, answer| if version >= first_version { answer } else { lists(UNSUPPORTED_VERSION, -1, -1) };
    let mut cases = vec![
        ("ListOffsets, the latest, in the seed's version", LATEST, found(truth.end.as_i64(), truth.epoch)),
        (
            "ListOffsets, the earliest on this disk, in the seed's version",
            EARLIEST_LOCAL,
            since(8, found(truth.start(), first.epoch)),
        ),
        ("ListOffsets of tiered storage, in the seed's version", LATEST_TIERED, since(9, found(-1, -1))),
    ];
    cases.extend(
        (version < 7)
            .then(|| ("ListOffsets, the newest, before version 7", NEWEST, lists(UNSUPPORTED_VERSION, -1, -1))),
    );
    for (question, timestamp, is_right) in cases {
        table.ask((node, question), (Api::ListOffsets, version), &listed(&truth, timestamp, -1), is_right);
    }
}

/// An empty list means all topics in version 0, and none in later ones. Epochs come with version 7.
fn metadata(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let version = truth.version_of(Api::Metadata);
    let led = (truth.leader as i32, if version >= 7 { truth.epoch } else { -1 });
    let describes = |count: usize| {
        let is_right = move |answer: &MetadataResponse| {
            let partitions = answer.topics.iter().flat_map(|topic| &topic.partitions);
            answer.topics.len() == count && partitions.map(|at| (at.leader_id.0, at.leader_epoch)).eq(vec![led; count])
        };
        expected!(is_right, "{count} as the number of topics, each with leader {} of epoch {}", led.0, led.1)
    };
    let (api, empty) = ((Api::Metadata, version), MetadataRequest::default().with_topics(Some(Vec::new())));
    table.ask(
        (node, "Metadata of an empty list, in the seed's version"),
        api,
        &empty,
        describes(usize::from(version == 0)),
    );
    if version > 0 && node == truth.leader {
        table.ask((node, "Metadata of all topics, in the seed's version"), api, &empty.with_topics(None), describes(1));
    }
}

/// ApiVersions offers the versions that these probes send.
fn offers(table: &mut Table<'_>, node: usize) {
    let is_right = |answer: &ApiVersionsResponse| {
        let offered = answer.api_keys.iter().map(|range| (range.api_key, range.min_version, range.max_version));
        answer.error_code == NONE && offered.eq(all_offers())
    };
    if node == table.truth.leader {
        let api = (Api::ApiVersions, table.truth.version_of(Api::ApiVersions));
        let check = expected!(is_right, "no error, and the keys and versions {:?}", all_offers());
        table.ask((node, "ApiVersions in the seed's version"), api, &ApiVersionsRequest::default(), check);
    }
}

/// The key and the range of versions of every API, in the order of the keys.
fn all_offers() -> Vec<(i16, i16, i16)> {
    OFFERS.iter().map(|offer| (offer.api.key(), offer.min, offer.max)).collect()
}

/// The error of a follower, with the leader and its epoch if the version is one of those that have them.
fn redirection(truth: &Truth, version: i16, naming: RangeFrom<i16>) -> (i16, i32, i32) {
    let (leader, epoch) = if naming.contains(&version) { (truth.leader as i32, truth.epoch) } else { (-1, -1) };
    (NOT_LEADER_OR_FOLLOWER, leader, epoch)
}

fn leader_at(truth: &Truth) -> Option<(i32, &str, i32)> {
    let at = truth.nodes.get(truth.leader)?;
    Some((truth.leader as i32, &at.host, i32::from(at.port)))
}

/// Fetches of a zstd batch at this offset, by an old client and by a newer one. The old client gets the batch before it.
pub fn reads_of_zstd(truth: &Truth, offset: i64) -> Vec<Probe> {
    let cases = [
        (9, "Fetch of zstd before version 10", offset, UNSUPPORTED_COMPRESSION_TYPE, 0),
        (9, "Fetch of the batch before zstd, before version 10", offset - 1, NONE, 1),
        (10, "Fetch of zstd from version 10 on", offset, NONE, 1),
    ];
    all(truth, |table| {
        for (version, question, from, error, batches) in cases.into_iter().filter(|case| case.2 >= truth.start()) {
            let mut body = read(truth, version, from).with_max_bytes(1 << 20);
            body.topics[0].partitions[0].partition_max_bytes = 1 << 20;
            table.ask((truth.leader, question), (Api::Fetch, version), &body, fetched(error, batches));
        }
    })
}

pub(super) fn read(truth: &Truth, version: i16, from: i64) -> FetchRequest {
    let partition = FetchPartition::default().with_fetch_offset(from).with_partition_max_bytes(1);
    let asked = match version {
        ..=12 => FetchTopic::default().with_topic(topic(truth)),
        _ => FetchTopic::default().with_topic_id(Uuid::from_bytes(truth.topic_id)),
    };
    let consumer = FetchRequest::default().with_max_bytes(1).with_topics(vec![asked.with_partitions(vec![partition])]);
    if version < 15 { consumer.with_replica_id(BrokerId(-1)) } else { consumer }
}

/// One partition with this error and this number of batches.
fn fetched(error: i16, batches: usize) -> impl Check<FetchResponse> {
    let is_right = move |answer: &FetchResponse| {
        let partitions: Vec<_> = answer.responses.iter().flat_map(|topic| &topic.partitions).collect();
        let [at] = partitions[..] else { return false };
        at.error_code == error && brings(at) == Some(batches)
    };
    expected!(is_right, "error {error}, and {batches} as the number of batches")
}

fn write(truth: &Truth, version: i16, records: Bytes) -> ProduceRequest {
    let partition = PartitionProduceData::default().with_records(Some(records));
    let asked = match version {
        ..=12 => TopicProduceData::default().with_name(topic(truth)),
        _ => TopicProduceData::default().with_topic_id(Uuid::from_bytes(truth.topic_id)),
    };
    let asked = asked.with_partition_data(vec![partition]);
    ProduceRequest::default().with_acks(-1).with_timeout_ms(30_000).with_topic_data(vec![asked])
}

/// One partition with this error.
fn produced(error: i16) -> impl Check<ProduceResponse> {
    let is_right = move |answer: &ProduceResponse| {
        let mut partitions = answer.responses.iter().flat_map(|topic| &topic.partition_responses);
        partitions.next().is_some_and(|at| at.error_code == error) && partitions.next().is_none()
    };
    expected!(is_right, "error {error}")
}
