//! Descriptions of the cluster, and requests for features that do not exist. (Kafka: `KafkaApis`, `ControllerApis`.)

use kafka_protocol::messages::describe_quorum_request as quorum_request;
use kafka_protocol::messages::describe_quorum_response::{Node, PartitionData, ReplicaState};
use kafka_protocol::messages::metadata_request::MetadataRequestTopic;
use kafka_protocol::messages::offset_fetch_request::OffsetFetchRequestTopic;
use kafka_protocol::messages::update_raft_voter_request as update_request;
use kafka_protocol::messages::{
    ApiVersionsRequest, ApiVersionsResponse, BrokerId, DescribeClusterRequest, DescribeClusterResponse,
    DescribeQuorumRequest, DescribeQuorumResponse, FindCoordinatorRequest, FindCoordinatorResponse,
    InitProducerIdRequest, InitProducerIdResponse, MetadataRequest, MetadataResponse, OffsetFetchRequest,
    OffsetFetchResponse, TransactionalId, UpdateRaftVoterRequest, UpdateRaftVoterResponse,
};
use kafka_protocol::protocol::StrBytes;
use uuid::Uuid;

use crate::examiner::probe::Probe;
use crate::examiner::probe::elections::{self, topic};
use crate::examiner::probe::fetches::OBSERVER;
use crate::examiner::probe::table::{Table, UNKNOWN_VERSION, expected, one, one_is, stranger};
use crate::examiner::truth::Truth;
use crate::protocol::Api;
use crate::protocol::errors::*;
use crate::sort::Sort;

/// Adds the probes for one node.
pub(super) fn ask(table: &mut Table<'_>, node: usize) {
    metadata(table, node);
    cluster(table, node);
    absent(table, node);
    listeners(table, node);
    // This probe must be the last. A follower answers it, and then closes the connection so that the tool tries another
    // node.
    quorum(table, node);
}

/// Whether these are the voters with their endpoints.
fn are_voters(truth: &Truth, brokers: impl Iterator<Item = (i32, String, i32)>) -> bool {
    let mut found: Vec<_> = brokers.collect();
    found.sort_stable();
    let nodes = truth.voter_ids().map(|id| (id, &truth.nodes[id as usize]));
    found.into_iter().eq(nodes.map(|(id, at)| (id, at.host.to_string(), i32::from(at.port))))
}

fn metadata(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let ours = MetadataRequestTopic::default().with_name(Some(topic(&truth)));
    let unknown = MetadataRequestTopic::default().with_name(Some(stranger()));
    let unidentified = MetadataRequestTopic::default().with_name(None).with_topic_id(Uuid::from_bytes([7; 16]));
    let body = MetadataRequest::default().with_topics(Some(vec![ours, unknown, unidentified]));
    let voters: Vec<BrokerId> = truth.voter_ids().map(BrokerId).collect();
    // Newer clients fetch by this id.
    let identity = (Some(topic(&truth)), Uuid::from_bytes(truth.topic_id));
    let (leader, epoch) = (truth.leader, truth.epoch);
    let is_right = move |answer: &MetadataResponse| {
        let brokers = answer.brokers.iter().map(|at| (at.node_id.0, at.host.to_string(), at.port));
        let errors: Vec<i16> = answer.topics.iter().map(|topic| topic.error_code).collect();
        let leader = BrokerId(truth.leader as i32);
        let is_ours = answer.topics.first().is_some_and(|topic| {
            let [at] = &topic.partitions[..] else { return false };
            let led = (at.error_code, at.leader_id, at.leader_epoch) == (0, leader, truth.epoch);
            // Every voter is in sync.
            let is_named = (&topic.name, topic.topic_id) == (&identity.0, identity.1);
            led && is_named && at.replica_nodes == voters && at.isr_nodes == voters
        });
        let named = (answer.controller_id, answer.cluster_id.as_deref()) == (leader, Some(&truth.cluster[..]));
        let is_nameless = answer.topics.last().is_some_and(|topic| topic.name.is_none());
        is_ours
            && named
            && is_nameless
            && errors == [0, UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID]
            && are_voters(&truth, brokers)
    };
    let check = expected!(
        is_right,
        "leader {leader} of epoch {epoch}, all voters in sync and with their endpoints, and the errors \
         {UNKNOWN_TOPIC_OR_PARTITION} and {UNKNOWN_TOPIC_ID} for the other topics"
    );
    table.ask((node, "Metadata of known and unknown topics"), (Api::Metadata, 12), &body, check);
}

fn cluster(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let leader = BrokerId(truth.leader as i32);
    let is_right = move |answer: &DescribeClusterResponse| {
        let brokers = answer.brokers.iter().map(|at| (at.broker_id.0, at.host.to_string(), at.port));
        let named =
            (answer.error_code, answer.controller_id, &answer.cluster_id[..]) == (0, leader, &truth.cluster[..]);
        named && are_voters(&truth, brokers)
    };
    let ask = |kind: i8| DescribeClusterRequest::default().with_endpoint_type(kind);
    let api = (Api::DescribeCluster, table.truth.version_of(Api::DescribeCluster));
    let check =
        expected!(is_right, "the id of the cluster, controller {}, and the voters with their endpoints", leader.0);
    table.ask((node, "DescribeCluster"), api, &ask(1), check);
    let is_refused = |answer: &DescribeClusterResponse| answer.error_code == UNSUPPORTED_ENDPOINT_TYPE;
    let question = (node, "DescribeCluster of an unknown endpoint type");
    let check = expected!(is_refused, "error {UNSUPPORTED_ENDPOINT_TYPE}");
    table.ask(question, (Api::DescribeCluster, 1), &ask(3), check);
}

/// Only the leader knows the positions of the replicas. In a quiet cluster they are all at the end of the log.
fn quorum(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let asked = |name, index| {
        let partition = quorum_request::PartitionData::default().with_partition_index(index);
        quorum_request::TopicData::default().with_topic_name(name).with_partitions(vec![partition])
    };
    let unknown = truth.choose(&[asked(stranger(), 0), asked(topic(&truth), 1)]);
    let body = DescribeQuorumRequest::default().with_topics(vec![asked(topic(&truth), 0), unknown]);
    // Times come with version 1, and the voters' listeners with 2.
    let version = truth.version_of(Api::DescribeQuorum);
    let (leader, epoch, end) = (truth.leader, truth.epoch, truth.end.as_i64());
    let ids = move |rows: &[ReplicaState]| -> Vec<i32> { rows.iter().map(|row| row.replica_id.0).collect() };
    let is_right = move |answer: &DescribeQuorumResponse| {
        let found: Vec<_> = answer.topics.iter().flat_map(|topic| &topic.partitions).collect();
        let [ours, unknown] = found[..] else { return false };
        let named = (ours.leader_id.0, ours.leader_epoch) == (leader as i32, truth.epoch);
        let has_nodes = if version >= 2 { are_listeners(&truth, &answer.nodes) } else { answer.nodes.is_empty() };
        let is_named = named && unknown.error_code == UNKNOWN_TOPIC_OR_PARTITION && has_nodes;
        if node != leader {
            return is_named && ours.error_code == NOT_LEADER_OR_FOLLOWER && ours.current_voters.is_empty();
        }
        let is_at_end = |row: &ReplicaState| {
            let has_times = row.last_fetch_timestamp != -1 && row.last_caught_up_timestamp != -1;
            // A wall clock that jumps back does not lower the time at which the replica was caught up.
            let is_caught_up = row.last_caught_up_timestamp >= row.last_fetch_timestamp;
            row.log_end_offset == end && has_times == (version >= 1) && is_caught_up
        };
        let observers = (0..truth.nodes.len() as i32).filter(|&id| !truth.is_voter(id)).chain([OBSERVER.0]);
        // A node that lost its directory is a new observer with the same id. The leader remembers the old one for a
        // while, also if the new one has become a voter.
        let mut observing = ids(&ours.observers);
        observing.retain(|&id| !truth.is_dynamic() || !truth.is_voter(id));
        observing.dedup();
        let has_all = |id: &i32| ours.observers.iter().any(|row| row.replica_id.0 == *id && is_at_end(row));
        is_named
            && (ours.error_code, ours.high_watermark) == (0, end)
            && ids(&ours.current_voters).into_iter().eq(truth.voter_ids())
            && ours.current_voters.iter().all(is_at_end)
            && (version < 2 || are_directories(&truth, ours))
            && observing.iter().all(has_all)
            && observers.eq(observing)
    };
    let check = expected!(
        is_right,
        "leader {leader} of epoch {epoch}, {}, and error {UNKNOWN_TOPIC_OR_PARTITION} for the other partition",
        match node == leader {
            true => format!("high watermark {end}, each voter and observer once and at that offset"),
            false => format!("error {NOT_LEADER_OR_FOLLOWER} without voters"),
        }
    );
    table.ask((node, "DescribeQuorum"), (Api::DescribeQuorum, version), &body, check);
}

/// Whether these are the voters, each with the listener that its peers use.
fn are_listeners(truth: &Truth, nodes: &[Node]) -> bool {
    let has_peer_listener = |node: &Node| {
        let peer = &truth.peers[node.node_id.0 as usize];
        node.listeners.iter().any(|at| *at.host == *peer.host && at.port == peer.port)
    };
    nodes.iter().map(|node| node.node_id.0).eq(truth.voter_ids()) && nodes.iter().all(has_peer_listener)
}

/// Whether each voter has its directory, and is no observer as well. A static quorum shows at least the leader's.
fn are_directories(truth: &Truth, described: &PartitionData) -> bool {
    described.current_voters.iter().zip(&*truth.voters).all(|(row, key)| match key.directory {
        Some(directory) => {
            let has_it = |row: &ReplicaState| *row.replica_directory_id.as_bytes() == directory.0;
            has_it(row) && !described.observers.iter().any(has_it)
        }
        None => row.replica_id != described.leader_id || !row.replica_directory_id.is_nil(),
    })
}

/// Reports of listeners that the node must refuse, because it would send clients there. (Kafka: `UpdateVoterHandler`.)
fn listeners(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let (name, host) = (StrBytes::from_string(truth.peer_listener.to_string()), StrBytes::from_static_str("elsewhere"));
    let listener = update_request::Listener::default().with_name(name).with_host(host).with_port(1);
    let versions = update_request::KRaftVersionFeature::default().with_max_supported_version(1);
    let report = || {
        UpdateRaftVoterRequest::default()
            .with_cluster_id(Some(elections::cluster(&truth)))
            .with_current_leader_epoch(truth.epoch)
            .with_voter_directory_id(uuid::Uuid::from_bytes([7; 16]))
            .with_k_raft_version_feature(versions.clone())
            .with_listeners(vec![listener.clone()])
    };
    let at_leader = |error| if node == truth.leader { error } else { NOT_LEADER_OR_FOLLOWER };
    let foreign = Some(StrBytes::from_static_str(elections::FOREIGN));
    let (question, body, error) = truth.choose(&[
        ("UpdateRaftVoter of another cluster", report().with_cluster_id(foreign), INCONSISTENT_CLUSTER_ID),
        ("UpdateRaftVoter of an older epoch", report().with_current_leader_epoch(truth.epoch - 1), FENCED_LEADER_EPOCH),
        ("UpdateRaftVoter of a later epoch", report().with_current_leader_epoch(truth.epoch + 1), UNKNOWN_LEADER_EPOCH),
        ("UpdateRaftVoter without listeners", report().with_listeners(Vec::new()), at_leader(INVALID_REQUEST)),
        ("UpdateRaftVoter of an observer", report().with_voter_id(OBSERVER.0), at_leader(VOTER_NOT_FOUND)),
    ]);
    let named = (error, truth.leader as i32, truth.epoch);
    let is_refused = move |answer: &UpdateRaftVoterResponse| {
        (answer.error_code, answer.current_leader.leader_id.0, answer.current_leader.leader_epoch) == named
    };
    let check = expected!(is_refused, "error {error}, and leader {} of epoch {}", named.1, named.2);
    table.ask((node, question), (Api::UpdateRaftVoter, 0), &body, check);
}

/// There are no consumer groups, no transactions, and only the versions that ApiVersions lists.
fn absent(table: &mut Table<'_>, node: usize) {
    let key = StrBytes::from_static_str("key");
    let (leader, at) = (table.truth.leader as i32, table.truth.nodes[table.truth.leader].clone());
    let address = at.clone();
    let is_found = move |answer: &FindCoordinatorResponse| {
        let found = (answer.error_code, answer.node_id.0, &answer.host[..], answer.port);
        found == (0, leader, &*at.host, i32::from(at.port))
    };
    let group = FindCoordinatorRequest::default().with_key(key.clone());
    let (found_in, refused_in) = table.truth.choose(&[(2, 1), (3, 0)]);
    let check = expected!(is_found, "node {leader} at {address}");
    table.ask((node, "FindCoordinator of a group"), (Api::FindCoordinator, found_in), &group, check);
    let is_refused = |answer: &FindCoordinatorResponse| answer.error_code == GROUP_AUTHORIZATION_FAILED;
    let check = expected!(is_refused, "error {GROUP_AUTHORIZATION_FAILED}");
    table.ask((node, "FindCoordinator before version 2"), (Api::FindCoordinator, refused_in), &group, check);
    let is_refused = |answer: &FindCoordinatorResponse| {
        let coordinators = answer.coordinators.iter().map(|coordinator| coordinator.error_code);
        coordinators.eq([CLUSTER_AUTHORIZATION_FAILED])
    };
    let transaction = FindCoordinatorRequest::default().with_key_type(1).with_coordinator_keys(vec![key]);
    let check = expected!(is_refused, "error {CLUSTER_AUTHORIZATION_FAILED} for its key");
    table.ask((node, "FindCoordinator of a transaction"), (Api::FindCoordinator, 4), &transaction, check);
    let transaction = TransactionalId(StrBytes::from_static_str("transaction"));
    let body = InitProducerIdRequest::default().with_transactional_id(Some(transaction));
    let is_refused = |answer: &InitProducerIdResponse| answer.error_code == INVALID_REQUEST;
    let api = (Api::InitProducerId, table.truth.version_of(Api::InitProducerId));
    let check = expected!(is_refused, "error {INVALID_REQUEST}");
    table.ask((node, "InitProducerId of a transaction"), api, &body, check);
    let ours = OffsetFetchRequestTopic::default().with_name(topic(table.truth)).with_partition_indexes(vec![0]);
    let has_none = |answer: &OffsetFetchResponse| {
        let partitions = answer.topics.iter().flat_map(|topic| &topic.partitions);
        answer.error_code == NONE && partitions.map(|at| (at.error_code, at.committed_offset)).eq([(NONE, -1)])
    };
    let api = (Api::OffsetFetch, table.truth.version_of(Api::OffsetFetch));
    let check = expected!(has_none, "no error, and the committed offset -1");
    table.ask(
        (node, "OffsetFetch of a group"),
        api,
        &OffsetFetchRequest::default().with_topics(Some(vec![ours])),
        check,
    );
    let is_refused = |answer: &ApiVersionsResponse| answer.error_code == UNSUPPORTED_VERSION;
    let body = ApiVersionsRequest::default();
    let check = expected!(is_refused, "error {UNSUPPORTED_VERSION}");
    table.ask((node, "ApiVersions of a later version"), (Api::ApiVersions, UNKNOWN_VERSION), &body, check);
}

/// DescribeQuorum at a leader that is cut off, and has appended records that it cannot commit. It may have stepped down already.
pub(super) fn uncommitted_end(truth: &Truth) -> Option<Probe> {
    let partitions = vec![quorum_request::PartitionData::default()];
    let ours = quorum_request::TopicData::default().with_topic_name(topic(truth)).with_partitions(partitions);
    let (body, end) = (DescribeQuorumRequest::default().with_topics(vec![ours]), truth.end.as_i64());
    let is_right = move |answer: &DescribeQuorumResponse| {
        let partitions = answer.topics.iter().flat_map(|topic| &topic.partitions);
        one_is(partitions, |at| {
            at.error_code == NOT_LEADER_OR_FOLLOWER || (at.error_code, at.high_watermark) == (NONE, end)
        })
    };
    let question = (truth.leader, "DescribeQuorum at a leader that is cut off");
    let check = expected!(is_right, "high watermark {end}, or error {NOT_LEADER_OR_FOLLOWER}");
    one(truth, |table| table.ask(question, (Api::DescribeQuorum, 1), &body, check))
}
