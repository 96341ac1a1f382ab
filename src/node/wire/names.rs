//! The names that messages contain: of the cluster, the topic and this client, and of the leader.

use kafka_protocol::messages::TopicName;
use kafka_protocol::protocol::StrBytes;
use uuid::Uuid;

use crate::ids::{Endpoint, ReplicaId};
use crate::node::Config;

/// Names that all messages contain, encoded only once.
#[derive(Clone, Debug)]
pub struct Names {
    /// The cluster id.
    pub cluster: StrBytes,
    /// The topic's name.
    pub topic: TopicName,
    /// The topic's id.
    pub topic_id: Uuid,
    /// The client id that peers see. (Kafka: `raft-client-<node.id>`.)
    pub client: StrBytes,
    /// The address at which peers reach this node.
    pub(crate) address: Option<Endpoint>,
}

/// The leader that a response names, with its endpoint for the receiver.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeaderAt {
    /// The leader's id.
    pub id: ReplicaId,
    /// The leader's endpoint.
    pub endpoint: Endpoint,
}

impl Names {
    /// Takes the names from a configuration.
    pub fn of(config: &Config) -> Names {
        Names {
            cluster: StrBytes::from_string(config.cluster_id.to_string()),
            topic: TopicName(StrBytes::from_string(config.topic.to_string())),
            topic_id: Uuid::from_bytes(config.topic_id),
            client: StrBytes::from_string(client_id(config.raft.id)),
            address: config.raft.listeners.first().map(|listener| listener.endpoint.clone()),
        }
    }
}

/// The client id in the requests of this node to its peers.
pub(crate) fn client_id(node: ReplicaId) -> String {
    format!("raft-client-{node}")
}
