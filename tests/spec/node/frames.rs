//! Frames of real brokers and clients, under `tests/bytes/frames`: our encoder gives the same bytes, and our walk accepts
//! them.

use bytes::{BufMut, Bytes, BytesMut};
use kafka_protocol::protocol::{Encodable, StrBytes};
use kraftbed::ids::{DirectoryId, Epoch, Offset, ReplicaId, ReplicaKey};
use kraftbed::internal::node::read_answer;
use kraftbed::internal::protocol::{
    Api, OFFERS, RequestStart, Shape, decode_request, encode_fetch_response, encode_response,
};
use kraftbed::internal::{node, protocol};
use kraftbed::raft::Request;
use kraftbed::raft::SaidHighWatermark;

use super::requests;
use crate::parsers::frames::{NAMES, captured};

fn frame(name: &str) -> Bytes {
    captured().into_iter().find(|(known, _)| known == name).unwrap_or_else(|| panic!("no frame {name}")).1
}

/// Decodes a request of a replica as the node does.
fn raft_request(frame: &Bytes) -> Request {
    let start = RequestStart::parse(frame).expect("a header");
    let (api, version) = (Api::find(start.key).expect("an API"), start.version);
    match api {
        Api::Fetch => {
            let shape = &protocol::FETCH_REQUEST;
            let asked = decode_request(api, shape, version, frame).expect("a Fetch");
            node::fetch(&asked, version, &NAMES).expect("passes the checks")
        }
        _ => node::request(api, version, frame, &NAMES).expect("well-formed").expect("passes the checks"),
    }
}

#[test]
fn requests_of_real_replicas_are_written_as_they_were_read() {
    for name in ["Fetch-v18-request", "Vote-v2-request", "BeginQuorumEpoch-v1-request", "EndQuorumEpoch-v1-request"] {
        let real = frame(name);
        let start = RequestStart::parse(&real).expect("a header");
        let request = raft_request(&real);
        let ours = node::call(&request, start.version, start.correlation, &NAMES).expect("the version can say it");
        assert_eq!(ours.payload(), real, "{name}");
    }
}

#[test]
fn answers_of_real_replicas_are_written_as_they_were_read() {
    for name in ["Fetch-v18", "Vote-v2", "BeginQuorumEpoch-v1", "EndQuorumEpoch-v1"] {
        let (asked, real) = (frame(&format!("{name}-request")), frame(&format!("{name}-response")));
        let start = RequestStart::parse(&asked).expect("a header");
        let api = Api::find(start.key).expect("an API");
        let answer = read_answer(api, start.version, real.slice(4..), Epoch::ZERO, &NAMES).expect("well-formed");
        let leader = answer.leader.zip(answer.endpoint.clone());
        let leader = leader.map(|(id, endpoint)| node::LeaderAt { id, endpoint });
        let ours = node::answer(api, start.version, start.correlation, &answer, leader.as_ref(), &NAMES);
        assert_eq!(ours.payload(), real, "{name}");
    }
}

#[test]
fn a_real_fetch_means_what_kafka_meant() {
    let Request::Fetch(fetch) = raft_request(&frame("Fetch-v18-request")) else { panic!("a Fetch") };
    let directory =
        requests::unhex("3d77c9d8beafe84a3dcac006701b71bb").expect("digits")[..].try_into().expect("16 bytes");
    assert_eq!(fetch.replica, Some(ReplicaKey { id: ReplicaId(0), directory: Some(DirectoryId(directory)) }));
    assert_eq!((fetch.offset, fetch.last_epoch, fetch.epoch), (Some(Offset(0)), Some(Epoch(0)), Epoch(0)));
    assert_eq!(fetch.high_watermark, SaidHighWatermark::Known(None));
}

/// A frame of three bytes an element would become a hundred times as much memory.
#[test]
fn a_frame_of_too_many_elements_is_refused() {
    use kafka_protocol::messages::{MetadataRequest, metadata_request::MetadataRequestTopic};
    for (count, is_fine) in [(protocol::ELEMENTS_MAX, true), (protocol::ELEMENTS_MAX + 1, false)] {
        let topics = vec![MetadataRequestTopic::default().with_name(Some(Default::default())); count];
        let mut bytes = BytesMut::new();
        MetadataRequest::default().with_topics(Some(topics)).encode(&mut bytes, 4).expect("encodable");
        assert_eq!(protocol::METADATA_REQUEST.check(4, &bytes).is_ok(), is_fine, "{count}");
    }
}

/// What real clients ask is answered, whatever they asked, in a frame that carries their correlation id.
#[test]
fn every_request_of_real_clients_is_answered() {
    let mut requests = captured();
    requests.retain(|(name, _)| name.starts_with("java-") || name.starts_with("kcat-"));
    assert!(!requests.is_empty(), "no captured frame has the name of a client");
    for (name, bytes) in requests {
        let start = RequestStart::parse(&bytes).expect("a header");
        let is_served = Api::find(start.key).is_some_and(|api| api.offer().serves(start.version));
        let answer = super::stage::answer_to(bytes);
        match is_served {
            true => assert_eq!(answer.expect(&name)[..4], start.correlation.to_be_bytes(), "{name}"),
            false => assert_eq!(answer, None, "{name}"),
        }
    }
}

/// Every version that a client can be led to send has an answer that this version can carry, from a leader and from a
/// node that does not lead.
#[test]
fn every_version_offered_is_answered() {
    for offer in OFFERS {
        for version in offer.served_from..=offer.max {
            for voters in [1, 3] {
                let words = [offer.name, &format!("v{version}")];
                let (frame, _) = requests::request(&mut requests::Args::words(&words), 9).expect("a request");
                let answer = super::stage::answer_among(voters, frame).unwrap_or_else(|| panic!("{words:?}"));
                let text = super::show::response(&answer, |_| (offer.api.key(), version));
                assert!(text.contains(offer.name) || text.contains("API"), "{text}");
            }
        }
    }
}

/// Every message of these versions that the codec writes is accepted whole and only whole.
fn check<T: Encodable + Default>(shape: &Shape, versions: std::ops::RangeInclusive<i16>, message: T) {
    for version in versions {
        for message in [&T::default(), &message] {
            let mut bytes = BytesMut::new();
            if message.encode(&mut bytes, version).is_err() {
                continue;
            }
            shape.check(version, &bytes).unwrap_or_else(|error| panic!("v{version}: {error}"));
            for end in 0..bytes.len() {
                assert!(shape.check(version, &bytes[..end]).is_err(), "v{version} cut at {end}");
            }
            bytes.put_u8(0);
            assert!(shape.check(version, &bytes).is_err(), "v{version} with a byte too many");
        }
    }
}

/// The shapes know every version that the decoders know: what the codec writes, the walk accepts, whole and only whole.
#[test]
fn shapes_agree_with_the_decoders() {
    use kafka_protocol::messages::*;
    let name = || TopicName(StrBytes::from_static_str("topic"));
    let partition = produce_request::PartitionProduceData::default().with_records(Some(Bytes::from_static(b"abc")));
    let topic = produce_request::TopicProduceData::default().with_partition_data(vec![partition]);
    check(&protocol::PRODUCE_REQUEST, 3..=13, ProduceRequest::default().with_topic_data(vec![topic]));
    let topic = fetch_request::FetchTopic::default().with_partitions(vec![fetch_request::FetchPartition::default()]);
    let forgotten = fetch_request::ForgottenTopic::default().with_partitions(vec![1, 2]);
    let fetch = FetchRequest::default().with_topics(vec![topic]).with_forgotten_topics_data(vec![forgotten]);
    check(&protocol::FETCH_REQUEST, 4..=18, fetch);
    let partition = list_offsets_request::ListOffsetsPartition::default();
    let topic = list_offsets_request::ListOffsetsTopic::default().with_name(name()).with_partitions(vec![partition]);
    check(&protocol::LIST_OFFSETS_REQUEST, 1..=10, ListOffsetsRequest::default().with_topics(vec![topic]));
    let topic = metadata_request::MetadataRequestTopic::default().with_name(Some(name()));
    check(&protocol::METADATA_REQUEST, 0..=12, MetadataRequest::default().with_topics(Some(vec![topic])));
    let topic = offset_fetch_request::OffsetFetchRequestTopic::default().with_partition_indexes(vec![1, 2]);
    check(&protocol::OFFSET_FETCH_REQUEST, 1..=7, OffsetFetchRequest::default().with_topics(Some(vec![topic])));
    let keys = vec![StrBytes::from_static_str("key")];
    check(&protocol::FIND_COORDINATOR_REQUEST, 0..=4, FindCoordinatorRequest::default().with_coordinator_keys(keys));
    check(&protocol::API_VERSIONS_REQUEST, 0..=4, ApiVersionsRequest::default());
    check(&protocol::INIT_PRODUCER_ID_REQUEST, 0..=5, InitProducerIdRequest::default());
    let partition = offset_for_leader_epoch_request::OffsetForLeaderPartition::default();
    let topic = offset_for_leader_epoch_request::OffsetForLeaderTopic::default().with_topic(name());
    let ends = OffsetForLeaderEpochRequest::default().with_topics(vec![topic.with_partitions(vec![partition])]);
    check(&protocol::OFFSET_FOR_LEADER_EPOCH_REQUEST, 2..=4, ends);
    check(&protocol::DESCRIBE_CLUSTER_REQUEST, 0..=2, DescribeClusterRequest::default());
    let topic = describe_quorum_request::TopicData::default().with_partitions(vec![Default::default()]);
    check(&protocol::DESCRIBE_QUORUM_REQUEST, 0..=2, DescribeQuorumRequest::default().with_topics(vec![topic]));
    let topic = vote_request::TopicData::default().with_topic_name(name()).with_partitions(vec![Default::default()]);
    check(&protocol::VOTE_REQUEST, 0..=2, VoteRequest::default().with_topics(vec![topic]));
    let topic = begin_quorum_epoch_request::TopicData::default().with_partitions(vec![Default::default()]);
    check(&protocol::BEGIN_QUORUM_EPOCH_REQUEST, 0..=1, BeginQuorumEpochRequest::default().with_topics(vec![topic]));
    let topic = end_quorum_epoch_request::TopicData::default().with_partitions(vec![Default::default()]);
    check(&protocol::END_QUORUM_EPOCH_REQUEST, 0..=1, EndQuorumEpochRequest::default().with_topics(vec![topic]));
    let listener = update_raft_voter_request::Listener::default().with_host(StrBytes::from_static_str("host"));
    let update = UpdateRaftVoterRequest::default().with_listeners(vec![listener]);
    check(&protocol::UPDATE_RAFT_VOTER_REQUEST, 0..=0, update);
    let leader = update_raft_voter_response::CurrentLeader::default().with_host(StrBytes::from_static_str("host"));
    let updated = UpdateRaftVoterResponse::default().with_current_leader(leader.with_port(9093));
    check(&protocol::UPDATE_RAFT_VOTER_RESPONSE, 0..=0, updated);
    let keys = vec![api_versions_response::ApiVersion::default()];
    check(&protocol::API_VERSIONS_RESPONSE, 0..=4, ApiVersionsResponse::default().with_api_keys(keys));
    let topic = vote_response::TopicData::default().with_partitions(vec![Default::default()]);
    check(&protocol::VOTE_RESPONSE, 0..=2, VoteResponse::default().with_topics(vec![topic]));
    let topic = begin_quorum_epoch_response::TopicData::default().with_partitions(vec![Default::default()]);
    let begin = BeginQuorumEpochResponse::default().with_topics(vec![topic]);
    check(&protocol::BEGIN_QUORUM_EPOCH_RESPONSE, 0..=1, begin);
    let topic = end_quorum_epoch_response::TopicData::default().with_partitions(vec![Default::default()]);
    check(&protocol::END_QUORUM_EPOCH_RESPONSE, 0..=1, EndQuorumEpochResponse::default().with_topics(vec![topic]));
    let partition = fetch_response::PartitionData::default().with_records(Some(Bytes::from_static(b"abc")));
    let topic = fetch_response::FetchableTopicResponse::default().with_partitions(vec![partition]);
    check(&protocol::FETCH_RESPONSE, 4..=18, FetchResponse::default().with_responses(vec![topic]));
}

/// The same for what clients and tools are answered.
#[test]
fn shapes_of_answers_agree_with_the_decoders() {
    use kafka_protocol::messages::*;
    let text = StrBytes::from_static_str;
    let errors = vec![produce_response::BatchIndexAndErrorMessage::default()];
    for version in 3..=13 {
        let mut partition = produce_response::PartitionProduceResponse::default();
        let mut body = ProduceResponse::default();
        if version >= 8 {
            partition = partition.with_record_errors(errors.clone()).with_error_message(Some(text("why")));
        }
        if version >= 10 {
            partition.current_leader = produce_response::LeaderIdAndEpoch::default().with_leader_id(1.into());
            body.node_endpoints = vec![produce_response::NodeEndpoint::default().with_host(text("host"))];
        }
        let topic = produce_response::TopicProduceResponse::default().with_partition_responses(vec![partition]);
        check(&protocol::PRODUCE_RESPONSE, version..=version, body.with_responses(vec![topic]));
    }
    let topic = list_offsets_response::ListOffsetsTopicResponse::default().with_partitions(vec![Default::default()]);
    check(&protocol::LIST_OFFSETS_RESPONSE, 1..=7, ListOffsetsResponse::default().with_topics(vec![topic]));
    let partition =
        metadata_response::MetadataResponsePartition::default().with_replica_nodes(vec![1.into(), 2.into()]);
    let topic = metadata_response::MetadataResponseTopic::default().with_partitions(vec![partition]);
    let topic = topic.with_name(Some(TopicName(text("topic"))));
    let broker = metadata_response::MetadataResponseBroker::default().with_host(text("host"));
    let metadata = MetadataResponse::default().with_topics(vec![topic]).with_brokers(vec![broker]);
    check(&protocol::METADATA_RESPONSE, 0..=12, metadata);
    check(&protocol::INIT_PRODUCER_ID_RESPONSE, 0..=5, InitProducerIdResponse::default());
    let broker = describe_cluster_response::DescribeClusterBroker::default().with_host(text("host"));
    check(
        &protocol::DESCRIBE_CLUSTER_RESPONSE,
        0..=2,
        DescribeClusterResponse::default().with_brokers(vec![broker]).with_cluster_id(text("cluster")),
    );
    let partition = describe_quorum_response::PartitionData::default()
        .with_current_voters(vec![Default::default()])
        .with_observers(vec![Default::default(), Default::default()]);
    let topic = describe_quorum_response::TopicData::default().with_partitions(vec![partition]);
    let quorum = DescribeQuorumResponse::default().with_topics(vec![topic]);
    check(&protocol::DESCRIBE_QUORUM_RESPONSE, 0..=1, quorum.clone());
    let node = describe_quorum_response::Node::default().with_listeners(vec![Default::default()]);
    check(&protocol::DESCRIBE_QUORUM_RESPONSE, 2..=2, quorum.with_nodes(vec![node]));
}

/// Fetch responses are written by hand: without records they must be what the codec writes.
#[test]
fn fetch_responses_are_what_the_codec_writes() {
    use kafka_protocol::messages::fetch_response::*;
    use kafka_protocol::messages::{FetchResponse, TopicName};
    let partition = PartitionData::default().with_records(Some(Bytes::new())).with_high_watermark(7);
    let leader = LeaderIdAndEpoch::default().with_leader_id(2.into()).with_leader_epoch(3);
    let diverging = EpochEndOffset::default().with_epoch(1).with_end_offset(4);
    let snapshot = SnapshotId::default().with_end_offset(9).with_epoch(2);
    for version in 4..=18 {
        let mut rich = partition.clone();
        if version >= 12 {
            rich = rich.with_current_leader(leader.clone());
            rich = rich.with_diverging_epoch(diverging.clone()).with_snapshot_id(snapshot.clone());
        }
        let topic = FetchableTopicResponse::default().with_topic(TopicName(StrBytes::from_static_str("topic")));
        let topic = topic.with_topic_id(uuid::Uuid::from_u128(1)).with_partitions(vec![partition.clone(), rich]);
        let mut response = FetchResponse::default().with_responses(vec![topic]).with_throttle_time_ms(5);
        if version >= 16 {
            let endpoint = NodeEndpoint::default().with_host(StrBytes::from_static_str("host")).with_port(9092);
            response.node_endpoints = vec![endpoint];
        }
        let ours = encode_fetch_response(version, 7, &response, Some((0, 1)), &[]);
        assert_eq!(ours, encode_response(Api::Fetch, version, 7, &response), "version {version}");
    }
}
