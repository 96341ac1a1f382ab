//! The configuration of a replica: its id, the voters, the timeouts and all limits.

use std::time::Duration;

use crate::ids::{Endpoint, Listener, ReplicaId};
use crate::log::producers::PRODUCERS_MAX;
use crate::plant::Plants;
use crate::raft::VoterSet;
use crate::raft::membership::state::VoterSettings;

/// The configuration of a replica. The defaults are those of today's Kafka (`QuorumConfig`).
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Config {
    /// The replica's id. (`node.id`.)
    pub id: ReplicaId,
    /// The replica's own listeners, which BeginQuorumEpoch contains.
    pub listeners: Vec<Listener>,
    /// The static voters (`controller.quorum.voters`). Voter records in the log replace them.
    pub voters: VoterSet,
    /// The bootstrap servers (`controller.quorum.bootstrap.servers`). A replica asks them and the voters for the leader.
    pub bootstrap: Vec<Endpoint>,
    /// The shortest election timeout, 1 s; the longest is twice as long. (`controller.quorum.election.timeout.ms`.)
    pub election_timeout: Duration,
    /// How long a follower waits for its leader, 2 s. (`controller.quorum.fetch.timeout.ms`.)
    pub fetch_timeout: Duration,
    /// The longest wait of a successor before it campaigns, 1 s. (`controller.quorum.election.backoff.max.ms`.)
    pub election_backoff_max: Duration,
    /// How long a request waits for its answer, 2 s. (`controller.quorum.request.timeout.ms`.)
    pub request_timeout: Duration,
    /// The pause after a failed request, 20 ms. (`controller.quorum.retry.backoff.ms`.)
    pub retry_backoff: Duration,
    /// How long the leader may park a fetch of this replica, 500 ms. (Kafka: `MAX_FETCH_WAIT_MS`.) It must be shorter than
    /// `fetch_timeout` and `request_timeout`. Otherwise the replica gives up a leader that has no new records.
    pub fetch_max_wait: Duration,
    /// How long a fetch waits for records if the only news for it is a higher high watermark, 1 ms. A client that waits for each
    /// answer sends its next record sooner, and one answer then carries both.
    pub high_watermark_delay: Duration,
    /// The most bytes of a fetch, 1 MiB. (`controller.quorum.fetch.max.bytes`.)
    pub fetch_bytes_max: usize,
    /// The size of the part of the log that is kept in memory, 32 MiB.
    pub log_tail_bytes_max: usize,
    /// The number of unflushed bytes at which the log is full, 64 MiB. Producers then wait, and are refused at their
    /// deadline.
    pub unflushed_bytes_max: usize,
    /// The most simultaneous disk reads for fetches and reads, 64. Further ones wait for their turn.
    pub loads_max: usize,
    /// The most bytes of a disk read; without a limit by default. At least one batch is read.
    pub load_bytes_max: usize,
    /// The least time that a fetch or read waits for the disk, 500 ms. Then it is answered without records.
    pub load_timeout: Duration,
    /// The most fetches, reads, confirms, proposals, and requests waiting for the disk that may be parked, 10,000 of
    /// each kind.
    pub parked_max: usize,
    /// The most replicas that a leader keeps track of, observers included, 1,000.
    pub replicas_max: usize,
    /// The most idempotent producers that are remembered, 100,000: those that wrote last (`kraftbed.producers.max`).
    /// Others are forgotten, as Kafka forgets producers after a day without a write (`producer.id.expiration.ms`).
    pub producers_max: usize,
    /// The largest batch that a client may send, 8 MiB. (Kafka: `MAX_BATCH_SIZE_BYTES`.)
    pub batch_bytes_max: usize,
    /// The recovery point is written after this many flushed bytes, 1 MiB, and also after a delay and at shutdown.
    pub recovery_point_bytes: usize,
    /// The part that this replica takes in changes of voters.
    pub membership: VoterSettings,
    /// Planted bugs.
    pub plants: Plants,
}

impl Config {
    /// Kafka's defaults for a replica with this id among these static voters.
    pub fn new(id: ReplicaId, voters: VoterSet) -> Config {
        Config {
            id,
            listeners: Vec::new(),
            voters,
            bootstrap: Vec::new(),
            election_timeout: Duration::from_millis(1000),
            fetch_timeout: Duration::from_millis(2000),
            election_backoff_max: Duration::from_millis(1000),
            request_timeout: Duration::from_millis(2000),
            retry_backoff: Duration::from_millis(20),
            fetch_max_wait: Duration::from_millis(500),
            high_watermark_delay: Duration::from_millis(1),
            fetch_bytes_max: 1 << 20,
            log_tail_bytes_max: 32 << 20,
            unflushed_bytes_max: 64 << 20,
            loads_max: 64,
            load_bytes_max: usize::MAX,
            load_timeout: Duration::from_millis(500),
            parked_max: 10_000,
            replicas_max: 1_000,
            producers_max: PRODUCERS_MAX,
            batch_bytes_max: 8 << 20,
            recovery_point_bytes: 1 << 20,
            membership: VoterSettings::default(),
            plants: Plants::NONE,
        }
    }
}
