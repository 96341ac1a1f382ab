//! R27: a node repairs a damaged batch in place, from any peer that has it, with or without a leader.
//!
//! A *hole* is a bad or missing batch that was durable once. Within one log, the offset and the epoch identify a batch, so any
//! copy may fill the hole. The node writes the original bytes, and a crash leaves at worst a hole.
//!
//! | the hole is found by | the node |
//! |---|---|
//! | a running node | goes on voting and leading, and fills the hole in the background |
//! | a start | *stands still*: it gives its verified batches to damaged peers, and does not vote, acknowledge or apply |
//!
//! To Raft a standstill is a slow restart, so the voters, the producers and the state machine never see a gap. Verified prefixes
//! suffice as sources: the lowest hole of the quorum lies in the prefix of each node that has its batch.
//!
//! A node cuts its log at a hole only if a peer proves the batch uncommitted. If the peers have cleaned the batch, the node begins
//! its log where a peer does, with that peer's snapshot if it needs one. A running node starts again for that.
//!
//! R11 stays where a node cannot know what it has acknowledged: if later batches may have vanished with the last durable one.
//!
//! | file | job |
//! |---|---|
//! | `message` | the request for a copy, and its response |
//! | `sources` | the peers that a node asks, one after another, and their last replies |
//! | `proof` | decides whether a response has the missing batches, or proves them uncommitted |
//! | `serving` | finds the batches that a damaged peer asks for |
//! | `standstill` | the connections of a node that stands still |
//! | `mender` | the changes that such a node makes to its files |
//! | `wait` | the report of a node that cannot heal |
//!
//! `node/node/repairs.rs` has the same for a running node.
//!
//! Sources: Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage" (FAST 2018); TigerBeetle's `vsr`.

mod mender;
pub(crate) mod message;
pub(crate) mod proof;
pub(crate) mod serving;
pub(crate) mod sources;
pub(crate) mod standstill;
pub(crate) mod wait;

/// The most bytes of batches or of a snapshot in one response, 1 MiB. A response has at least one batch.
const COPY_BYTES_MAX: usize = 1 << 20;

/// The size to ask for after a patch of this size, if the next batch is damaged too. So a repair fetches at most twice the
/// damaged bytes.
pub(crate) fn next_copy_bytes(patch_bytes: u64) -> usize {
    usize::try_from(2 * patch_bytes).map_or(COPY_BYTES_MAX, |bytes| bytes.min(COPY_BYTES_MAX))
}
