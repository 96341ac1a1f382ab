//! The configuration of a node, and the limits of its connections, frames and requests.

use std::sync::Arc;
use std::time::Duration;

use crate::ids::{Listener, uuid_to_text};
use crate::log::CLUSTER_METADATA_ID;
use crate::raft;
use crate::record::INFLATED_BYTES_MAX;

/// The state machine to which committed records are applied.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MachineKind {
    /// Accepts every record.
    #[default]
    Log,
    /// A key-value store with put and compare-and-set.
    Kv,
    /// Reports gaps in the numbers that Kafka's VerifiableProducer writes.
    Monotonic,
}

/// Configuration of one node.
#[derive(Clone, Debug)]
pub struct Config {
    /// The configuration of the replica.
    pub raft: raft::Config,
    /// The cluster's id. (Kafka: `cluster.id`.)
    pub cluster_id: Arc<str>,
    /// The name of the only topic, `__cluster_metadata`.
    pub topic: Arc<str>,
    /// The topic's id: the UUID with the value 1.
    pub topic_id: [u8; 16],
    /// The addresses that clients connect to, one for each of the raft listeners, in the same order.
    pub advertised: Vec<Listener>,
    /// The state machine of the node.
    pub machine: MachineKind,
    /// Whether to print each committed record. (`verbose`.)
    pub verbose: bool,
    /// The largest accepted frame, 100 MiB. (Kafka: `socket.request.max.bytes`.)
    pub frame_bytes_max: usize,
    /// The most bytes of all requests that wait in a real node, 64 MiB. The unsent responses have a bound of the same size.
    /// (Kafka: `queued.max.request.bytes`.)
    pub queued_bytes_max: usize,
    /// The most connections that are served at once, 1,000; more connections wait. (Kafka: `max.connections`.)
    pub connections_max: usize,
    /// The most connections beyond `connections_max`: those of voters, and those that wait. 1,000, and three for each
    /// other voter, because a request that replaces an older one comes on a new connection, and requests about
    /// listeners have their own.
    pub connections_extra_max: usize,
    /// The most unanswered requests on a connection, 16. At this limit the node stops reading from it.
    pub requests_in_flight_max: usize,
    /// The most Produce requests that may wait for room in the log, 500; further ones are refused. (Kafka:
    /// `queued.max.requests`.)
    pub postponed_max: usize,
    /// The longest time that a Produce or a Fetch may wait, whatever the client asks for, in milliseconds, 60,000.
    pub wait_ms_max: u32,
    /// The largest Fetch response, 50 MiB.
    pub fetch_bytes_max: usize,
    /// A further limit for a consumer's Fetch, which a real node lowers while unsent responses fill its memory.
    pub(crate) consumer_share_bytes: usize,
    /// How far a record's timestamp may lie behind the leader's clock; unlimited by default. (Kafka:
    /// `log.message.timestamp.before.max.ms`.)
    pub timestamp_before_max: Duration,
    /// How far a record's timestamp may lie ahead of the leader's clock, 1 h. (Kafka:
    /// `log.message.timestamp.after.max.ms`.)
    pub timestamp_after_max: Duration,
    /// The most bytes of a batch after decompression. The default and the maximum is [`INFLATED_BYTES_MAX`].
    pub inflated_bytes_max: usize,
}

impl Config {
    /// A configuration with Kafka's limits for this replica.
    pub fn new(raft: raft::Config) -> Config {
        let voters = raft.voters.len();
        Config {
            advertised: raft.listeners.clone(),
            raft,
            cluster_id: uuid_to_text([0; 16]).into(),
            topic: "__cluster_metadata".into(),
            topic_id: CLUSTER_METADATA_ID,
            machine: MachineKind::Log,
            verbose: false,
            frame_bytes_max: 100 << 20,
            queued_bytes_max: 64 << 20,
            connections_max: 1000,
            connections_extra_max: 1000 + 3 * voters.saturating_sub(1),
            requests_in_flight_max: 16,
            postponed_max: 500,
            wait_ms_max: 60_000,
            fetch_bytes_max: 50 << 20,
            consumer_share_bytes: usize::MAX,
            timestamp_before_max: Duration::from_millis(i64::MAX as u64),
            timestamp_after_max: Duration::from_secs(3600),
            inflated_bytes_max: INFLATED_BYTES_MAX,
        }
    }

    /// Lowers the limits so that there are at most `most` connections, and half of them at most are extra ones.
    pub fn fit_connections(&mut self, most: usize) {
        self.connections_extra_max = self.connections_extra_max.min(most / 2);
        self.connections_max = self.connections_max.min(most - self.connections_extra_max);
    }
}
