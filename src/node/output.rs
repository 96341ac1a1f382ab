//! The outputs of a node's step.
//!
//! **Invariant.** The notes about snapshots come first in the list, then those about voters, then all other outputs.
//! So a driver knows of a restored state before records are applied to it, and of a voter before it connects to it.

use crate::ids::{Endpoint, Offset, ReplicaId};
use crate::log::{FileOp, FileRange, LoadId, QueuedOp};
use crate::node::repair::wait::Wait;
use crate::protocol::{ConnectionId, Frame};
use crate::raft::{Conflict, Note, SnapshotNote, VoterNote};
use crate::record::RecordBatch;

/// An output of a node. The driver carries them out in order.
#[derive(Debug)]
pub enum Output {
    /// Open a connection, and report `Opened` or `Closed` with this id.
    Connect { connection: ConnectionId, endpoint: Endpoint, purpose: Purpose },
    /// The connection of a probe carries the requests to this replica from here on. Only the judge needs to know.
    Adopted { connection: ConnectionId, replica: ReplicaId },
    /// Send a frame.
    Frame { connection: ConnectionId, frame: Frame },
    /// Close a connection after all its frames are sent. The driver does not report `Closed` for it.
    Close { connection: ConnectionId },
    /// Stop reading from a connection, for backpressure.
    Hold { connection: ConnectionId },
    /// Read from the connection again.
    Resume { connection: ConnectionId },
    /// Put a file operation into the [`crate::log::FileQueue`].
    File(QueuedOp),
    /// Put these operations into the `crate::log::BackgroundQueue`.
    RaiseRecoveryPoint(Vec<FileOp>),
    /// Read this range of a file, and report `Loaded`.
    Load { load: LoadId, range: FileRange },
    /// Committed batches were applied; `machine` is the machine's digest after them.
    Applied { batches: Vec<RecordBatch>, end: Offset, machine: u64 },
    /// A line for the operator: a record that a verbose node prints, or a gap that the machine has found.
    Printed(String),
    /// A line for the server's log, such as the reason for refusing a client's records, or the limit that makes a
    /// client wait. The driver does not print all of them.
    Complaint { about: &'static str, line: String },
    /// A warning for the operator, which the node gives once.
    Warning(String),
    /// No peer has given the damaged records. The node repeats this every ten seconds.
    Waits(Box<Wait>),
    /// The replica cannot go on with another node. The same conflict may come with each of that node's requests.
    Conflict(Conflict),
    /// An event about roles, votes or the log, for the trace.
    Note(Note),
    /// The same about a snapshot.
    SnapshotNote(SnapshotNote),
    /// The same about the voters.
    VoterNote(VoterNote),
    /// The node has stopped. Drop it.
    Stopped,
}

/// The reason for which a node opens a connection. Its endpoint may lead to another node than the intended one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// Requests to this replica.
    Replica(ReplicaId),
    /// Requests to any node that knows the leader.
    Bootstrap,
    /// One request that asks which replica answers there.
    Probe,
    /// Requests for the copy of a damaged batch.
    Repair,
}

/// Adds a note after the other notes about snapshots.
pub(super) fn note_snapshot(note: SnapshotNote, out: &mut Vec<Output>) {
    let place = out.iter().take_while(|output| matches!(output, Output::SnapshotNote(_))).count();
    out.insert(place, Output::SnapshotNote(note));
}

/// Adds a note after the other notes about snapshots and voters.
pub(super) fn note_voters(note: VoterNote, out: &mut Vec<Output>) {
    out.insert(leading_notes(out), Output::VoterNote(note));
}

/// The number of notes about snapshots and voters, with which the list begins.
pub(crate) fn leading_notes(out: &[Output]) -> usize {
    out.iter().take_while(|output| matches!(output, Output::SnapshotNote(_) | Output::VoterNote(_))).count()
}
