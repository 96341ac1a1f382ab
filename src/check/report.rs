//! The reports of a node with another core, for which [`ObservedEvent`](crate::check::ObservedEvent) has no variant.
//!
//! The judge gets a report together with a look at the node. The ledger holds it while the properties that subscribe to
//! [`Interests::REPORTED`](crate::check::Interests) are called.

use bytes::Bytes;

use crate::ids::{Epoch, Offset, ReplicaId};
use crate::record::RecordBatch;

/// Something that a core has told its application.
#[derive(Clone, Debug)]
pub(crate) enum Report {
    /// The application has all committed records up to `end`. `firsts` are those of the new batches that begin
    /// an epoch, read from the node's files.
    Applied { end: Offset, firsts: Vec<RecordBatch> },
    /// A client gets `records` as all those from `from` up to `end`. `stored` are the batches that the node's files have
    /// there.
    Read { from: Offset, end: Offset, records: Vec<(Offset, Bytes)>, stored: Vec<RecordBatch> },
    /// The application is told the leader of an epoch, or that none is known.
    Leadership { epoch: Epoch, leader: Option<ReplicaId> },
}
