//! Encodes and decodes a node's requests to the leader about listeners: UpdateRaftVoter and DescribeQuorum.
//!
//! `node::peer::listeners` decides which request to send and when. `node::serve::describe` answers them on the
//! leader.

use bytes::Bytes;
use kafka_protocol::messages::{
    DescribeQuorumRequest, DescribeQuorumResponse, UpdateRaftVoterRequest, UpdateRaftVoterResponse,
    describe_quorum_request, update_raft_voter_request,
};
use uuid::Uuid;

use crate::ids::{Endpoint, Epoch, Listener, ReplicaId, ReplicaKey};
use crate::node::wire::names::Names;
use crate::node::wire::translate::text;
use crate::protocol::schema::answers;
use crate::protocol::{Api, Frame, codec, schema};
use crate::record::DecodeError;

/// A request to the leader about listeners.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ListenerRequest {
    /// UpdateRaftVoter: reports the listeners of this voter.
    Tell { epoch: Epoch, voter: ReplicaKey, listeners: Vec<Listener> },
    /// DescribeQuorum: asks for the listeners of all voters.
    Ask,
}

/// The leader's answer to a [`ListenerRequest`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ListenerResponse {
    /// To [`ListenerRequest::Tell`]: the error code.
    Told(i16),
    /// To [`ListenerRequest::Ask`]: the voters whose listeners the leader knows. Empty if the node does not lead.
    Known(Vec<(ReplicaId, Vec<Listener>)>),
}

impl ListenerRequest {
    /// The request's API.
    pub fn api(&self) -> Api {
        match self {
            ListenerRequest::Tell { .. } => Api::UpdateRaftVoter,
            ListenerRequest::Ask => Api::DescribeQuorum,
        }
    }

    /// Encodes the request of a voter that supports this range of `kraft.version`.
    pub(crate) fn encode(&self, version: i16, correlation: i32, (least, most): (i16, i16), names: &Names) -> Frame {
        match self {
            ListenerRequest::Tell { epoch, voter, listeners } => {
                let listeners = listeners.iter().map(|at| {
                    let listener = update_raft_voter_request::Listener::default().with_name(text(&at.name));
                    listener.with_host(text(&at.endpoint.host)).with_port(at.endpoint.port)
                });
                let range = update_raft_voter_request::KRaftVersionFeature::default().with_min_supported_version(least);
                let body = UpdateRaftVoterRequest::default()
                    .with_cluster_id(Some(names.cluster.clone()))
                    .with_current_leader_epoch(epoch.as_i32())
                    .with_voter_id(voter.id.as_i32())
                    .with_voter_directory_id(voter.directory.map_or(Uuid::nil(), |id| Uuid::from_bytes(id.0)))
                    .with_k_raft_version_feature(range.with_max_supported_version(most))
                    .with_listeners(listeners.collect());
                codec::encode_request(self.api(), version, correlation, &names.client, &body)
            }
            ListenerRequest::Ask => {
                let topic = describe_quorum_request::TopicData::default()
                    .with_topic_name(names.topic.clone())
                    .with_partitions(vec![describe_quorum_request::PartitionData::default()]);
                let body = DescribeQuorumRequest::default().with_topics(vec![topic]);
                codec::encode_request(self.api(), version, correlation, &names.client, &body)
            }
        }
    }

    /// Decodes the response. `rest` begins after the correlation id.
    pub fn read(&self, version: i16, rest: Bytes) -> Result<ListenerResponse, DecodeError> {
        match self {
            ListenerRequest::Tell { .. } => {
                let shape = &schema::UPDATE_RAFT_VOTER_RESPONSE;
                let answer: UpdateRaftVoterResponse = codec::decode_response(self.api(), shape, version, rest)?;
                Ok(ListenerResponse::Told(answer.error_code))
            }
            ListenerRequest::Ask => {
                let shape = &answers::DESCRIBE_QUORUM_RESPONSE;
                let answer: DescribeQuorumResponse = codec::decode_response(self.api(), shape, version, rest)?;
                let mut partitions = answer.topics.iter().flat_map(|topic| &topic.partitions);
                if partitions.any(|partition| partition.error_code != 0) {
                    return Ok(ListenerResponse::Known(Vec::new()));
                }
                let nodes = answer.nodes.iter().filter_map(|node| {
                    let listeners = node
                        .listeners
                        .iter()
                        .map(|at| Listener { name: (*at.name).into(), endpoint: Endpoint::new(&at.host, at.port) });
                    Some((ReplicaId::from_i32(node.node_id.0)?, listeners.collect()))
                });
                Ok(ListenerResponse::Known(nodes.collect()))
            }
        }
    }
}
