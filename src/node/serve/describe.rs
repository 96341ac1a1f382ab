//! Answers Metadata, DescribeCluster and DescribeQuorum, which describe the cluster, and UpdateRaftVoter, with which
//! voters report their listeners.
//!
//! The voters are the brokers. A client gets their endpoints at the listener on which its request arrived, and voters
//! whose listener of that name is unknown are left out. The only topic has one partition, which every voter replicates.

use kafka_protocol::messages::describe_cluster_response::DescribeClusterBroker;
use kafka_protocol::messages::describe_quorum_response as quorum_response;
use kafka_protocol::messages::metadata_request::MetadataRequestTopic;
use kafka_protocol::messages::metadata_response::{
    MetadataResponseBroker, MetadataResponsePartition, MetadataResponseTopic,
};
use kafka_protocol::messages::update_raft_voter_response::CurrentLeader;
use kafka_protocol::messages::{
    BrokerId, DescribeClusterRequest, DescribeClusterResponse, DescribeQuorumRequest, DescribeQuorumResponse,
    MetadataRequest, MetadataResponse, TopicName, UpdateRaftVoterRequest, UpdateRaftVoterResponse,
};
use smallvec::SmallVec;
use uuid::Uuid;

use crate::ids::{Endpoint, Epoch, Listener, Offset, ReplicaId};
use crate::node::serve::errors;
use crate::node::serve::exchange::{Context, Handled, OutgoingResponse, leader_id};
use crate::node::serve::usual_frames;
use crate::node::vote_right::why_no_vote;
use crate::node::wire::translate;
use crate::node::wire::voter_changes::LISTENERS_MAX;
use crate::plant::Plant;
use crate::raft::message::ErrorCode;
use crate::raft::view::Progress;
use crate::raft::{Published, Voter};
use crate::time::Timestamp;

/// Answers Metadata for all topics, for topics by name or id, or for none.
pub(crate) fn metadata(cx: &Context<'_>, asked: &MetadataRequest) -> Handled {
    let (version, published) = (cx.caller.version, cx.replica.published());
    let ours = MetadataRequestTopic::default().with_name(Some(cx.names.topic.clone()));
    let topics = match &asked.topics {
        // Null stands for all topics from version 1 on. In version 0 an empty list does.
        None => vec![topic(cx, &ours)],
        Some(topics) if topics.is_empty() && version == 0 => vec![topic(cx, &ours)],
        Some(topics) => topics.iter().map(|asked| topic(cx, asked)).collect(),
    };
    let brokers = brokers(cx, &published).map(|(id, endpoint)| {
        let broker = MetadataResponseBroker::default().with_node_id(BrokerId(id.as_i32()));
        broker.with_host(translate::text(&endpoint.host)).with_port(i32::from(endpoint.port))
    });
    let response = MetadataResponse::default()
        .with_brokers(brokers.collect())
        .with_cluster_id(Some(cx.names.cluster.clone()))
        .with_controller_id(leader_id(&published))
        .with_topics(topics);
    let error = errors::first_error(response.topics.iter().map(|topic| topic.error_code));
    Handled::frame(cx.respond(&response), error)
}

/// Answers the usual Metadata, which names our topic alone.
pub(super) fn our_metadata(cx: &Context<'_>) -> Handled {
    let brokers: SmallVec<[_; 8]> = brokers(cx, &cx.replica.published()).collect();
    Handled::frame(
        usual_frames::write_metadata(cx.caller.correlation, &brokers, &partition(cx), cx.names),
        errors::NONE,
    )
}

fn topic(cx: &Context<'_>, asked: &MetadataRequestTopic) -> MetadataResponseTopic {
    let is_ours = match &asked.name {
        Some(name) => *name == cx.names.topic,
        None => asked.topic_id == cx.names.topic_id,
    };
    if is_ours {
        return MetadataResponseTopic::default()
            .with_name(Some(cx.names.topic.clone()))
            .with_topic_id(cx.names.topic_id)
            .with_partitions(vec![partition(cx)]);
    }
    // The name may be null from version 12 on.
    let nameless = (cx.caller.version < 12).then(TopicName::default);
    let error = match asked.name.is_some() || asked.topic_id == Uuid::nil() {
        true => errors::UNKNOWN_TOPIC_OR_PARTITION,
        false => errors::UNKNOWN_TOPIC_ID,
    };
    MetadataResponseTopic::default()
        .with_error_code(error)
        .with_name(asked.name.clone().or(nameless))
        .with_topic_id(asked.topic_id)
}

fn partition(cx: &Context<'_>) -> MetadataResponsePartition {
    let (published, progress) = (&cx.replica.published(), cx.replica.progress());
    let members = members(cx, published);
    let voters = || members.iter().map(|id| BrokerId(id.as_i32()));
    // A replica is in sync if it has all committed records. Only the leader knows that; the other nodes list every
    // voter.
    let lags = |id: BrokerId| {
        let row = progress.iter().find(|row| row.key.id.as_i32() == id.0);
        row.is_some_and(|row| row.end < published.high_watermark && Some(row.key.id) != published.leader)
    };
    let error = if published.leader.is_some() { errors::NONE } else { errors::LEADER_NOT_AVAILABLE };
    MetadataResponsePartition::default()
        .with_error_code(error)
        .with_leader_id(leader_id(published))
        .with_leader_epoch(published.epoch.as_i32())
        .with_replica_nodes(voters().collect())
        .with_isr_nodes(voters().filter(|&id| !lags(id)).collect())
}

/// The voters and the leader, as far as their endpoints are known. A leader may have removed itself, or be new to this node.
fn brokers<'a>(cx: &'a Context<'a>, published: &'a Published<'a>) -> impl Iterator<Item = (ReplicaId, Endpoint)> + 'a {
    let members = members(cx, published);
    let leader = published.leader.filter(|leader| !members.contains(leader));
    members.into_iter().chain(leader).filter_map(|id| Some((id, cx.endpoint_of(published, id)?)))
}

/// The voters. A node without configured voters learns them from the leader.
fn members(cx: &Context<'_>, published: &Published<'_>) -> SmallVec<[ReplicaId; 8]> {
    match published.voters.is_empty() {
        true => cx.listeners.ids().collect(),
        false => published.voters.iter().map(|voter| voter.key.id).collect(),
    }
}

/// Answers DescribeCluster. Brokers and controllers are the same nodes, so the answer is the same for both endpoint
/// types.
pub(crate) fn cluster(cx: &Context<'_>, asked: &DescribeClusterRequest) -> Handled {
    let published = cx.replica.published();
    if !(1..=2).contains(&asked.endpoint_type) {
        let response = DescribeClusterResponse::default().with_error_code(errors::UNSUPPORTED_ENDPOINT_TYPE);
        return Handled::frame(cx.respond(&response), errors::UNSUPPORTED_ENDPOINT_TYPE);
    }
    let brokers = brokers(cx, &published).map(|(id, endpoint)| {
        let broker = DescribeClusterBroker::default().with_broker_id(BrokerId(id.as_i32()));
        broker.with_host(translate::text(&endpoint.host)).with_port(i32::from(endpoint.port))
    });
    let response = DescribeClusterResponse::default()
        .with_endpoint_type(asked.endpoint_type)
        .with_cluster_id(cx.names.cluster.clone())
        .with_controller_id(leader_id(&published))
        .with_brokers(brokers.collect());
    Handled::frame(cx.respond(&response), errors::NONE)
}

/// Answers DescribeQuorum. Only the leader knows the positions of the other replicas.
///
/// Tools always ask for `__cluster_metadata`, so that name also stands for a topic that `kraftbed.topic` has renamed.
pub(crate) fn quorum(cx: &Context<'_>, asked: &DescribeQuorumRequest) -> Handled {
    let topics = asked.topics.iter().map(|topic| {
        let is_our_topic = topic.topic_name == cx.names.topic || topic.topic_name.as_str() == "__cluster_metadata";
        let partitions = topic.partitions.iter().map(|partition| {
            let is_ours = is_our_topic && partition.partition_index == 0;
            let described = match is_ours {
                true => quorum_partition(cx),
                false => quorum_response::PartitionData::default().with_error_code(errors::UNKNOWN_TOPIC_OR_PARTITION),
            };
            described.with_partition_index(partition.partition_index)
        });
        let partitions = partitions.collect();
        quorum_response::TopicData::default().with_topic_name(topic.topic_name.clone()).with_partitions(partitions)
    });
    let mut response = DescribeQuorumResponse::default().with_topics(topics.collect());
    if cx.caller.version >= 2 {
        response.nodes = cx.replica.voters().iter().map(|voter| quorum_node(cx, voter)).collect();
    }
    let partitions = response.topics.iter().flat_map(|topic| &topic.partitions);
    let error = errors::first_error(partitions.map(|partition| partition.error_code));
    // Kafka's brokers forward this request to the leader. So when the admin client gets NOT_LEADER_OR_FOLLOWER, it
    // repeats the request to the node that it is connected to. If the connection is closed, it tries another node: the
    // one that it has not tried for the longest time.
    match error == errors::NOT_LEADER_OR_FOLLOWER {
        true => Handled::Reply(OutgoingResponse::Last(cx.respond(&response), error)),
        false => Handled::frame(cx.respond(&response), error),
    }
}

fn quorum_partition(cx: &Context<'_>) -> quorum_response::PartitionData {
    let (published, progress) = (&cx.replica.published(), cx.replica.progress());
    let named = quorum_response::PartitionData::default();
    let named = named.with_leader_id(leader_id(published)).with_leader_epoch(published.epoch.as_i32());
    // A leader that steps down has no rows, even before its new state is durable and published.
    if progress.is_empty() {
        let refused = named.with_error_code(errors::NOT_LEADER_OR_FOLLOWER);
        // The text is only for people; no decision of the node depends on it.
        return match why_no_vote(cx.replica) {
            Some(why) if cx.caller.version >= 2 => refused.with_error_message(Some(translate::text(&why))),
            _ => refused,
        };
    }
    let rows = |is_voter: bool| {
        let rows = progress.iter().filter(move |row| row.is_voter == is_voter);
        rows.map(|row| replica_state(cx, row)).collect()
    };
    let tells_end = cx.config.raft.plants.contains(Plant::DescribesEndAsCommitted);
    named
        .with_high_watermark(
            if tells_end { Some(published.log_end) } else { published.high_watermark }.map_or(-1, Offset::as_i64),
        )
        .with_current_voters(rows(true))
        .with_observers(rows(false))
}

fn replica_state(cx: &Context<'_>, row: &Progress) -> quorum_response::ReplicaState {
    // The leader is always caught up with itself, also between the steps of its replica. (Kafka:
    // `LeaderState.describeReplicaState`.)
    let is_leader = row.key == cx.replica.view().key;
    let millis = |at: Option<Timestamp>| if is_leader { cx.now.wall.0 } else { at.map_or(-1, |at| at.0) };
    let state = quorum_response::ReplicaState::default()
        .with_replica_id(BrokerId(row.key.id.as_i32()))
        .with_log_end_offset(row.end.map_or(-1, Offset::as_i64))
        .with_last_fetch_timestamp(millis(row.last_fetch))
        .with_last_caught_up_timestamp(millis(row.last_caught_up));
    match row.key.directory.filter(|_| cx.caller.version >= 2) {
        Some(directory) => state.with_replica_directory_id(Uuid::from_bytes(directory.0)),
        None => state,
    }
}

/// A voter with its listeners: those that it reported, or else the one in the quorum's configuration.
fn quorum_node(cx: &Context<'_>, voter: &Voter) -> quorum_response::Node {
    let id = voter.key.id;
    let told = if id == cx.config.raft.id { Some(&cx.config.advertised[..]) } else { cx.listeners.of(id) };
    let is_added = || cx.replica.voter_history().at(Offset::ZERO).find(id).is_none();
    let is_lost = cx.config.raft.plants.contains(Plant::AddedVoterLacksEndpoints) && is_added();
    let listeners = if is_lost { &[] } else { told.unwrap_or(&voter.endpoints) };
    let listeners = listeners.iter().map(|at| {
        let listener = quorum_response::Listener::default().with_name(translate::text(&at.name));
        listener.with_host(translate::text(&at.endpoint.host)).with_port(at.endpoint.port)
    });
    let node = quorum_response::Node::default().with_node_id(BrokerId(id.as_i32()));
    node.with_listeners(listeners.collect())
}

/// Answers UpdateRaftVoter. Only the leader stores the listeners of a voter. It keeps them in memory, as Kafka's leader
/// does when the voters are configured. The node also passes the request to its replica, for the voter records. (Kafka: `UpdateVoterHandler`.)
pub(crate) fn update_voter(cx: &Context<'_>, asked: &UpdateRaftVoterRequest) -> Handled {
    let published = cx.replica.published();
    let voter = ReplicaId::from_i32(asked.voter_id).filter(|id| cx.replica.voters().find(*id).is_some());
    let (epoch, ours) = (Epoch::from_i32(asked.current_leader_epoch), Some(published.epoch));
    let refusal = match voter {
        _ if asked.cluster_id.as_ref().is_some_and(|named| *named != cx.names.cluster) => {
            Some(ErrorCode::InconsistentClusterId.code())
        }
        _ if epoch < ours => Some(errors::FENCED_LEADER_EPOCH),
        _ if epoch > ours => Some(errors::UNKNOWN_LEADER_EPOCH),
        _ if published.leader != Some(cx.config.raft.id) => Some(errors::NOT_LEADER_OR_FOLLOWER),
        _ if asked.voter_id < 0 || !(1..=LISTENERS_MAX).contains(&asked.listeners.len()) => {
            Some(errors::INVALID_REQUEST)
        }
        None => Some(errors::VOTER_NOT_FOUND),
        Some(_) => None,
    };
    let reply = voter_updated(cx, refusal.unwrap_or(errors::NONE));
    match voter.filter(|_| refusal.is_none()) {
        None => Handled::Reply(reply),
        Some(voter) => {
            let listeners = asked.listeners.iter();
            let listeners =
                listeners.map(|at| Listener { name: (*at.name).into(), endpoint: Endpoint::new(&at.host, at.port) });
            Handled::Learned(reply, voter, listeners.collect())
        }
    }
}

/// The response to an UpdateRaftVoter.
pub(crate) fn voter_updated(cx: &Context<'_>, error: i16) -> OutgoingResponse {
    let published = cx.replica.published();
    let mut leader =
        CurrentLeader::default().with_leader_id(leader_id(&published)).with_leader_epoch(published.epoch.as_i32());
    if let Some(at) = published.leader.and_then(|id| cx.quorum_endpoint_of(&published, id)) {
        leader = leader.with_host(translate::text(&at.host)).with_port(i32::from(at.port));
    }
    let response = UpdateRaftVoterResponse::default().with_error_code(error).with_current_leader(leader);
    OutgoingResponse::Frame(cx.respond(&response), error)
}
