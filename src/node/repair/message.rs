//! The request for a copy, and its response. `node::wire::copy` encodes both as a Fetch without a replica id.
//!
//! kraftbed answers in any role, and adds a [`Holding`]. Kafka and earlier releases see an ordinary Fetch, and answer it only as
//! leaders.

use bytes::Bytes;

use crate::ids::{Endpoint, Epoch, Offset};
use crate::log::{LogIdentity, SnapshotId};
use crate::raft::Response;

/// A request for the batches from an offset on, or for a part of a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CopyRequest {
    /// The epoch that the receiver has named last. Kafka refuses any other.
    pub epoch: Epoch,
    pub offset: Offset,
    /// The epoch of the sender's record before that offset; 0 if it is unknown.
    pub previous_epoch: Epoch,
    /// The receiver adds its epoch at this offset, which shows whether both logs are equal up to there.
    pub witness: Offset,
    pub bytes_max: usize,
    /// A snapshot and a position in it, whose bytes the sender wants in place of batches.
    pub chunk: Option<(SnapshotId, u64)>,
}

/// The response to a [`CopyRequest`].
#[derive(Clone, Debug)]
pub(crate) struct CopyResponse {
    /// The fields of an ordinary Fetch response, with the batches.
    pub fetched: Response,
    /// `None` from Kafka and from earlier releases.
    pub holding: Option<Holding>,
}

/// The log of the responder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Holding {
    pub identity: Option<LogIdentity>,
    /// Whether the responder leads, or follows a leader that answers.
    pub has_leader: bool,
    pub start: Offset,
    pub end: Offset,
    /// The end of the records that the responder knows to be committed.
    pub committed: Offset,
    pub last_epoch: Epoch,
    /// The epoch at [`CopyRequest::witness`], if the log has that offset.
    pub witness_epoch: Option<Epoch>,
    /// The newest snapshot, and its size.
    pub snapshot: Option<(SnapshotId, u64)>,
    /// The requested part of that snapshot.
    pub chunk: Bytes,
    /// The voters, which the sender's damaged log may not name.
    pub voters: Vec<Endpoint>,
}
