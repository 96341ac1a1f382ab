//! The state of a quiet cluster, from which the examiner knows the correct answers.
//!
//! The driver takes it from its own records and from the leader's files.

use std::sync::Arc;

use bytes::Bytes;
use kafka_protocol::protocol::StrBytes;

use crate::ids::{Endpoint, Offset, ReplicaKey};
use crate::log::SnapshotId;
use crate::protocol::Api;
use crate::time::Timestamp;

/// The true state of the quiet cluster. Many probes keep a clone, which shares all parts.
#[derive(Clone, Debug)]
pub(crate) struct Truth {
    /// The endpoint of every node, by id.
    pub nodes: Arc<[Endpoint]>,
    /// The endpoint of every node for its peers, by id.
    pub peers: Arc<[Endpoint]>,
    /// The name of the listener for peers.
    pub peer_listener: Arc<str>,
    /// The voters, ascending. These are the brokers that clients see. They have directories if `kraft.version` is 1.
    pub voters: Arc<[ReplicaKey]>,
    /// The leader's node id.
    pub leader: usize,
    /// The leader's epoch.
    pub epoch: i32,
    /// The end of the log, all of it committed.
    pub end: Offset,
    /// The topic's name.
    pub topic: StrBytes,
    /// The topic's id.
    pub topic_id: [u8; 16],
    /// The cluster's id.
    pub cluster: StrBytes,
    /// The most bytes to which a producer's batch may inflate.
    pub inflated_bytes_max: usize,
    /// The most bytes of a producer's batch.
    pub batch_bytes_max: usize,
    /// The most connections that a node serves at once.
    pub connections_max: usize,
    /// The most producers that a node remembers.
    pub producers_max: usize,
    /// The batches in the leader's files when the probes began.
    pub log: Arc<[StoredBatch]>,
    /// The leader's wall clock.
    pub now: Timestamp,
    /// Chooses among probes that would be too many for each run, such as one for every version of an API. Consecutive numbers
    /// choose all of them in turn.
    pub variant: u64,
    /// The part that may change in a quiet cluster, too.
    pub cleaning: Cleaning,
}

/// The start of the leader's log, and its snapshots. Timers and the examiner's own records change them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Cleaning {
    pub start: Offset,
    /// Whether the leader cleans its log.
    pub may_move: bool,
    /// Whether the first batch is compressed with zstd, which old consumers cannot read.
    pub starts_with_zstd: bool,
    /// The epoch of the record before the start; 0 if there is none.
    pub epoch_before: i32,
    /// Whether damage has left the leader no file with that epoch. It then offers a snapshot to a replica that fetches at the start.
    pub has_lost_epoch_before: bool,
    /// Oldest first.
    pub snapshots: Arc<[StoredSnapshot]>,
    /// The most bytes of a snapshot in one response.
    pub chunk_bytes: usize,
}

/// A snapshot that the leader serves.
#[derive(Clone, Debug)]
pub(crate) struct StoredSnapshot {
    pub id: SnapshotId,
    pub file: Bytes,
}

/// The header of a batch in the log.
#[derive(Clone, Copy, Debug)]
pub struct StoredBatch {
    pub base: Offset,
    pub end: Offset,
    pub epoch: i32,
    pub max_timestamp: Timestamp,
}

impl Truth {
    /// The one of these that the variant chooses.
    pub(crate) fn choose<T: Clone>(&self, among: &[T]) -> T {
        among[(self.variant % among.len() as u64) as usize].clone()
    }

    pub(crate) fn voter_ids(&self) -> impl Iterator<Item = i32> {
        self.voters.iter().map(|key| key.id.as_i32())
    }

    pub(crate) fn is_voter(&self, id: i32) -> bool {
        self.voter_ids().any(|voter| voter == id)
    }

    /// Whether `kraft.version` is 1.
    pub(crate) fn is_dynamic(&self) -> bool {
        self.voters.iter().any(|key| key.directory.is_some())
    }

    /// The version of this API that the variant chooses, among all that nodes serve.
    pub(crate) fn version_of(&self, api: Api) -> i16 {
        let offer = api.offer();
        offer.served_from + (self.variant % (offer.served_from..=offer.max).len() as u64) as i16
    }

    /// Whether the leader has certainly forgotten no producer: it remembers more of them than the log has records. Otherwise an
    /// unknown producer may begin at any sequence number. (KIP-360.)
    pub(crate) fn knows_all_producers(&self) -> bool {
        self.end.0 < self.producers_max as u64
    }

    /// The start of the leader's log.
    pub(crate) fn start(&self) -> i64 {
        self.cleaning.start.as_i64()
    }

    /// The batches of `log` that the leader still has.
    pub(crate) fn kept(&self) -> &[StoredBatch] {
        &self.log[self.log.partition_point(|batch| batch.base < self.cleaning.start)..]
    }

    /// The end and the epoch of the leader's newest snapshot.
    pub(crate) fn newest_snapshot(&self) -> Option<(i64, i32)> {
        self.cleaning.snapshots.last().map(|newest| (newest.id.end.as_i64(), newest.id.epoch.as_i32()))
    }

    /// The largest timestamp in `log`.
    pub(crate) fn newest(&self) -> Timestamp {
        self.log.iter().map(|batch| batch.max_timestamp).max().unwrap_or(Timestamp(0))
    }

    /// Whether the leader listens here, to clients or to its peers.
    pub(crate) fn leads_at(&self, host: &str, port: i32) -> bool {
        [&self.nodes, &self.peers].iter().any(|known| {
            let at = &known[self.leader];
            *at.host == *host && i32::from(at.port) == port
        })
    }
}
