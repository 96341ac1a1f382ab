//! Both ways to write a session's requests and to read their responses give the same.

use super::*;

use std::time::Duration;

use kafka_protocol::messages as kafka;
use kafka_protocol::protocol::{Encodable, StrBytes};

use crate::client::codec::{decode_general, encode_general};
use crate::ids::Offset;
use crate::prng::Prng;

const CASES: usize = 4_000;

#[test]
fn requests_are_written_as_by_the_general_way() {
    let (mut prng, client) = (Prng::new(1, 0), StrBytes::from_static_str("a client"));
    let mut usual = 0;
    for _ in 0..CASES {
        let topic = StrBytes::from_string("t".repeat(1 + prng.below(200) as usize));
        let (leader_epoch, time) = (prng.below(1000) as i32 - 1, Duration::from_millis(prng.below(100_000)));
        let bytes = prng.below(2) * prng.below(20_000);
        let request = match prng.below(4) {
            0 => Request::Produce { topic, records: vec![7; bytes as usize].into(), timeout: time, acks: -1 },
            1 => {
                let (from, bytes_max) = (Offset(prng.below(1 << 40)), bytes as usize);
                Request::Fetch { topic, leader_epoch, from, wait_max: time, bytes_max }
            }
            2 => Request::Tail { topic, leader_epoch },
            _ => Request::Metadata { topic },
        };
        let (least, most) = request.api().spoken();
        let version = least + prng.below((most - least + 1) as u64) as i16;
        if let Some(frame) = write(&request, version, 9, &client) {
            let general = encode_general(&request, version, 9, &client);
            assert_eq!(frame.payload(), general.payload(), "version {version}: {request:?}");
            assert_eq!(frame.parts[0][..4], general.parts[0][..4], "the length of {request:?}");
            usual += 1;
        }
    }
    assert!(usual > CASES / 5, "{usual} usual requests");
}

#[test]
fn responses_are_read_as_by_the_general_way() {
    let mut prng = Prng::new(2, 0);
    let mut usual = [0; 4];
    for _ in 0..CASES {
        for (index, api) in [Api::Produce, Api::Fetch, Api::ListOffsets, Api::Metadata].into_iter().enumerate() {
            let (_, version) = api.spoken();
            let frame = damaged(&response(api, version, &mut prng), &mut prng);
            if let Some(read) = read(api, version, &frame) {
                assert_eq!(decode_general(api, version, &frame), Ok(read), "{api}: {frame:?}");
                usual[index] += 1;
            }
        }
    }
    assert!(usual.iter().all(|&usual| usual > CASES / 8), "{usual:?} usual responses");
}

#[test]
fn a_response_about_another_partition_is_malformed() {
    let partition = kafka::produce_response::PartitionProduceResponse::default().with_index(7);
    let topic = kafka::produce_response::TopicProduceResponse::default().with_partition_responses(vec![partition]);
    let frame = encoded(Api::Produce, 12, &kafka::ProduceResponse::default().with_responses(vec![topic]));
    let malformed = Response::parse(Api::Produce, 12, &frame).expect_err("another partition");
    assert_eq!(malformed.what, "expected partition 0, found 7");
}

#[test]
fn the_leader_of_partition_0_is_found_wherever_it_is_listed() {
    let partition = |index: i32| {
        let partition = kafka::metadata_response::MetadataResponsePartition::default().with_partition_index(index);
        partition.with_leader_id((index + 10).into()).with_leader_epoch(4)
    };
    let name = StrBytes::from_static_str("a topic");
    let topic = kafka::metadata_response::MetadataResponseTopic::default().with_name(Some(name.clone().into()));
    let topic = topic.with_partitions(vec![partition(2), partition(0), partition(1)]);
    let body = kafka::MetadataResponse::default().with_cluster_id(Some(name)).with_topics(vec![topic]);
    let (_, response) = Response::parse(Api::Metadata, 12, &encoded(Api::Metadata, 12, &body)).expect("a response");
    assert_eq!(response, Response::Metadata { error: 0, brokers: Vec::new(), leader: 10, epoch: 4 });
}

/// A response frame that is sometimes an unusual one.
fn response(api: Api, version: i16, prng: &mut Prng) -> Bytes {
    let error = prng.below(2) as i16 * prng.below(80) as i16;
    let (offset, leader) = (prng.below(1 << 40) as i64 - 1, prng.below(4) as i32 - 1);
    let name = || StrBytes::from_static_str("a topic");
    let copies = 1 + usize::from(prng.chance(1, 20));
    match api {
        Api::Produce => {
            let mut partition = kafka::produce_response::PartitionProduceResponse::default()
                .with_error_code(error)
                .with_base_offset(offset)
                .with_error_message(prng.chance(1, 20).then(name));
            partition.current_leader.leader_id = leader.max(prng.below(20) as i32 - 18).into();
            if prng.chance(3, 4) {
                partition.current_leader = Default::default();
            }
            let topic = kafka::produce_response::TopicProduceResponse::default().with_name(name().into());
            let topic = topic.with_partition_responses(vec![partition; copies]);
            encoded(api, version, &kafka::ProduceResponse::default().with_responses(vec![topic]))
        }
        Api::Fetch => {
            let partition = kafka::fetch_response::PartitionData::default()
                .with_error_code(error)
                .with_high_watermark(offset)
                .with_aborted_transactions(prng.chance(1, 2).then(Vec::new))
                .with_records(prng.chance(9, 10).then(|| vec![b'r'; prng.below(300) as usize].into()));
            let topic = kafka::fetch_response::FetchableTopicResponse::default().with_topic(name().into());
            let topic = topic.with_partitions(vec![partition; copies]);
            let body = kafka::FetchResponse::default().with_responses(vec![topic]);
            encoded(api, version, &body.with_error_code(i16::from(prng.chance(1, 20))))
        }
        Api::ListOffsets => {
            let partition = kafka::list_offsets_response::ListOffsetsPartitionResponse::default();
            let partition = partition.with_error_code(error).with_offset(offset);
            let topic = kafka::list_offsets_response::ListOffsetsTopicResponse::default().with_name(name().into());
            let topic = topic.with_partitions(vec![partition; copies]);
            encoded(api, version, &kafka::ListOffsetsResponse::default().with_topics(vec![topic]))
        }
        _ => {
            let broker = |id: i32| {
                let broker = kafka::metadata_response::MetadataResponseBroker::default().with_node_id(id.into());
                broker.with_host(name()).with_port(if id == 3 { 70_000 } else { 9092 })
            };
            let partition = kafka::metadata_response::MetadataResponsePartition::default()
                .with_error_code(error)
                .with_leader_id(leader.into())
                .with_leader_epoch(leader + 1)
                .with_replica_nodes((0..prng.below(130) as i32).map(Into::into).collect());
            let topic = kafka::metadata_response::MetadataResponseTopic::default().with_name(Some(name().into()));
            let topic = topic.with_error_code(prng.below(2) as i16 * 5).with_partitions(vec![partition; copies]);
            let body = kafka::MetadataResponse::default().with_brokers((0..prng.below(5) as i32).map(broker).collect());
            encoded(api, version, &body.with_cluster_id(Some(name())).with_topics(vec![topic]))
        }
    }
}

fn encoded<T: Encodable>(api: Api, version: i16, body: &T) -> Bytes {
    codec::encode_response(api, version, 5, body).payload()
}

/// The frame, with a few bytes changed or its end missing, or as it is.
fn damaged(frame: &Bytes, prng: &mut Prng) -> Bytes {
    let mut bytes = frame.to_vec();
    match prng.below(4) {
        0 => bytes.truncate(prng.below(bytes.len() as u64) as usize),
        1 => (0..=prng.below(3)).for_each(|_| {
            let at = prng.below(bytes.len() as u64) as usize;
            bytes[at] = bytes[at].wrapping_add(prng.below(256) as u8);
        }),
        _ => {}
    }
    Bytes::from(bytes)
}
