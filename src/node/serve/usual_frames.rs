//! The usual Produce and Metadata of clients and their responses, read and written field by field.
//!
//! Nearly all of these requests have a flexible version, and name one topic. Such a frame needs no structs of
//! `kafka-protocol`. The readers return `None` for any other frame, which then takes the general way through
//! [`crate::protocol::codec`]. A test compares both ways.

use std::ops::RangeInclusive;

use bytes::BufMut;
use kafka_protocol::messages::metadata_response::MetadataResponsePartition;
use kafka_protocol::protocol::Encodable;

use crate::ids::{Endpoint, ReplicaId};
use crate::node::serve::errors;
use crate::node::wire::names::Names;
use crate::protocol::Frame;
use crate::protocol::codec::{self, SMALL_FRAME_BYTES, put_text, put_varint};
use crate::protocol::fields::{Fields, NO_ELEMENTS, NO_TAGS, NULL, ONE_ELEMENT};

/// A Produce for our partition alone, without a transaction.
#[derive(Debug, PartialEq)]
pub(super) struct Produce<'a> {
    pub acks: i16,
    pub timeout_ms: i32,
    pub records: &'a [u8],
}

pub(super) fn read_produce<'a>(frame: &'a [u8], version: i16, names: &Names) -> Option<Produce<'a>> {
    let mut fields = after_header(frame).filter(|_| PRODUCE_VERSIONS.contains(&version))?;
    fields.expect(NULL)?; // transactional_id
    let (acks, timeout_ms) = (fields.i16()?, fields.i32()?);
    fields.expect(ONE_ELEMENT)?;
    let is_our_topic = fields.compact_bytes()? == names.topic.as_bytes();
    fields.expect(ONE_ELEMENT)?;
    let (partition, records) = (fields.i32()?, fields.compact_bytes()?);
    (is_our_topic && partition == 0 && fields.rest == [NO_TAGS; 3]).then_some(Produce { acks, timeout_ms, records })
}

/// The response without an error to a Produce for our partition alone; `None` for other versions.
pub(super) fn write_produced(
    version: i16,
    correlation: i32,
    (base_offset, log_start_offset): (i64, i64),
    names: &Names,
) -> Option<Frame> {
    if !PRODUCE_VERSIONS.contains(&version) {
        return None;
    }
    let mut frame = codec::begin_flexible_response(correlation, PRODUCED_FIXED_BYTES + names.topic.len());
    frame.put_u8(ONE_ELEMENT);
    put_text(&mut frame, &names.topic);
    frame.put_u8(ONE_ELEMENT);
    frame.put_i32(0); // index
    frame.put_i16(errors::NONE);
    frame.put_i64(base_offset);
    frame.put_i64(-1); // log_append_time_ms
    frame.put_i64(log_start_offset);
    frame.put_slice(&[NO_ELEMENTS, NULL, NO_TAGS, NO_TAGS]); // record_errors and error_message
    frame.put_i32(0); // throttle_time_ms
    frame.put_u8(NO_TAGS);
    Some(Frame::of(codec::sealed(frame, 0)))
}

/// Whether this Metadata asks for our topic alone, by its name.
pub(super) fn is_metadata(frame: &[u8], version: i16, names: &Names) -> bool {
    let topic = || {
        let mut fields = after_header(frame)?;
        fields.expect(ONE_ELEMENT)?;
        let (_topic_id, name) = (fields.bytes(16)?, fields.compact_bytes()?);
        // The two fields between the tags allow the creation of topics, and ask for authorized operations.
        matches!(fields.rest, [NO_TAGS, _, _, NO_TAGS]).then_some(name)
    };
    version == METADATA_VERSION && topic() == Some(names.topic.as_bytes())
}

/// The response to such a Metadata. The leader of the partition is the controller.
pub(super) fn write_metadata(
    correlation: i32,
    brokers: &[(ReplicaId, Endpoint)],
    partition: &MetadataResponsePartition,
    names: &Names,
) -> Frame {
    let mut frame = codec::begin_flexible_response(correlation, SMALL_FRAME_BYTES);
    frame.put_i32(0); // throttle_time_ms
    put_varint(&mut frame, brokers.len() as u32 + 1);
    for (id, endpoint) in brokers {
        frame.put_i32(id.as_i32());
        put_text(&mut frame, &endpoint.host);
        frame.put_i32(endpoint.port.into());
        frame.put_slice(&[NULL, NO_TAGS]); // rack
    }
    put_text(&mut frame, &names.cluster);
    frame.put_i32(partition.leader_id.0);
    frame.put_u8(ONE_ELEMENT);
    frame.put_i16(errors::NONE);
    put_text(&mut frame, &names.topic);
    frame.put_slice(names.topic_id.as_bytes());
    frame.put_slice(&[0, ONE_ELEMENT]); // is_internal
    partition.encode(&mut frame, METADATA_VERSION).expect("invariant: a response is built for its version");
    frame.put_i32(i32::MIN); // topic_authorized_operations: unknown
    frame.put_slice(&[NO_TAGS; 2]);
    Frame::of(codec::sealed(frame, 0))
}

fn after_header(frame: &[u8]) -> Option<Fields<'_>> {
    let mut fields = Fields { rest: frame };
    codec::skip_client_id(&mut fields)?;
    fields.expect(NO_TAGS).map(|()| fields)
}

/// The flexible versions that name the topic.
const PRODUCE_VERSIONS: RangeInclusive<i16> = 9..=12;
const METADATA_VERSION: i16 = 12;

/// The response to a Produce without the name of the topic. The exact size saves an allocation: see [`codec::sealed`].
const PRODUCED_FIXED_BYTES: usize = 51;

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use kafka_protocol::messages::metadata_request::MetadataRequestTopic;
    use kafka_protocol::messages::metadata_response::{MetadataResponseBroker, MetadataResponseTopic};
    use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};
    use kafka_protocol::messages::produce_response::{PartitionProduceResponse, TopicProduceResponse};
    use kafka_protocol::messages::{MetadataRequest, MetadataResponse, ProduceRequest, ProduceResponse};

    use super::*;
    use crate::protocol::{Api, schema};
    use crate::raft::VoterSet;
    use crate::{node, raft};

    fn names() -> Names {
        Names::of(&node::Config::new(raft::Config::new(ReplicaId(0), VoterSet::default())))
    }

    /// The frame itself, and then each with one changed byte.
    fn variants(frame: Frame) -> impl Iterator<Item = Bytes> {
        let frame = frame.into_payload();
        let changed = (0..frame.len()).map({
            let frame = frame.clone();
            move |at| [&frame[..at], &[frame[at] ^ 1], &frame[at + 1..]].concat().into()
        });
        std::iter::once(frame).chain(changed)
    }

    #[test]
    fn a_produce_is_read_and_answered_as_by_the_general_way() {
        let names = names();
        let partition = PartitionProduceData::default().with_records(Some("records".into()));
        let topic = TopicProduceData::default().with_name(names.topic.clone()).with_partition_data(vec![partition]);
        let asked = ProduceRequest::default().with_acks(-1).with_timeout_ms(70).with_topic_data(vec![topic]);
        let partition = PartitionProduceResponse::default().with_base_offset(8).with_log_start_offset(3);
        let topic = TopicProduceResponse::default().with_name(names.topic.clone());
        let answer = ProduceResponse::default().with_responses(vec![topic.with_partition_responses(vec![partition])]);
        for version in PRODUCE_VERSIONS {
            let frame = codec::encode_request(Api::Produce, version, 9, &names.client, &asked);
            assert!(read_produce(&frame.payload(), version, &names).is_some(), "version {version}");
            for frame in variants(frame) {
                let Some(read) = read_produce(&frame, version, &names) else { continue };
                let mut same = asked.clone().with_acks(read.acks).with_timeout_ms(read.timeout_ms);
                same.topic_data[0].partition_data[0].records = Some(frame.slice_ref(read.records));
                assert_eq!(codec::decode_request(Api::Produce, &schema::PRODUCE_REQUEST, version, &frame), Ok(same));
            }
            let general = codec::encode_response(Api::Produce, version, 9, &answer);
            assert_eq!(general.size_bytes(), PRODUCED_FIXED_BYTES + names.topic.len());
            assert_eq!(write_produced(version, 9, (8, 3), &names), Some(general));
        }
    }

    #[test]
    fn a_metadata_is_read_and_answered_as_by_the_general_way() {
        let (names, version) = (names(), METADATA_VERSION);
        let ours = Some(names.topic.clone());
        let topic = MetadataRequestTopic::default().with_name(ours.clone());
        let asked = MetadataRequest::default().with_topics(Some(vec![topic]));
        let frame = codec::encode_request(Api::Metadata, version, 9, &names.client, &asked);
        assert!(is_metadata(&frame.payload(), version, &names));
        for frame in variants(frame).filter(|frame| is_metadata(frame, version, &names)) {
            let read = codec::decode_request(Api::Metadata, &schema::METADATA_REQUEST, version, &frame);
            let read: MetadataRequest = read.expect("a whole request");
            assert!(matches!(read.topics.as_deref(), Some([topic]) if topic.name == ours), "{frame:?}");
        }
        let partition = MetadataResponsePartition::default().with_leader_id(4.into()).with_isr_nodes(vec![4.into()]);
        let broker = MetadataResponseBroker::default().with_node_id(4.into()).with_host("n4".into()).with_port(9092);
        let topic = MetadataResponseTopic::default().with_name(ours).with_topic_id(names.topic_id);
        let answer = MetadataResponse::default()
            .with_brokers(vec![broker])
            .with_cluster_id(Some(names.cluster.clone()))
            .with_controller_id(4.into())
            .with_topics(vec![topic.with_partitions(vec![partition.clone()])]);
        assert_eq!(
            write_metadata(9, &[(ReplicaId(4), Endpoint::new("n4", 9092))], &partition, &names),
            codec::encode_response(Api::Metadata, version, 9, &answer)
        );
    }
}
