//! The input and the effects of a replica's step. The effects form one list, in the order that R1 and the gate need.
//!
//! Every step moves these values, so the big payloads of rare variants are boxed.

use bytes::Bytes;

use crate::ids::{Epoch, Offset};
use crate::log::snapshot::Snapshot;
use crate::log::verification::Verified;
use crate::log::{
    Cleaning, DiskOp, DiskSeq, Gone, LoadId, LogIdentity, MetaProperties, OwnProperties, Patch, SnapshotId, SnapshotOp,
    Stored,
};
use crate::raft::message::{ChangeOutcome, FetchSnapshotRequest, FetchSnapshotResponse, ProbeAnswer, VoterChange};
use crate::raft::{
    Acks, CallError, CallId, Conflict, Destination, LinkId, Note, ReadLimits, Request, Response, SnapshotNote, Ticket,
    TicketResponse, VoterNote,
};
use crate::record::RecordBatch;
use crate::time::Instant;

/// An input from the driver to the replica.
#[derive(Debug)]
#[non_exhaustive]
pub enum Input {
    /// Time has passed; a deadline may have come.
    Tick,
    /// A request from a peer. `link` is the connection on which it arrived, and `log` the identity of the sender's log.
    Request { ticket: Ticket, link: LinkId, log: Option<LogIdentity>, body: Request },
    /// The response to a request of this replica, or the reason why there is none.
    Response { call: CallId, body: Result<Response, CallError> },
    /// A FetchSnapshot of a replica or a client.
    FetchSnapshot { ticket: Ticket, body: FetchSnapshotRequest },
    /// The response to an [`Effect::SendFetchSnapshot`], or the reason why there is none.
    SnapshotChunk { call: CallId, body: Box<Result<FetchSnapshotResponse, CallError>> },
    /// A request to change the voters.
    ChangeVoters { ticket: Ticket, change: VoterChange },
    /// The answer to an [`Effect::Probe`], or the reason why there is none.
    Probed { call: CallId, body: Box<Result<ProbeAnswer, CallError>> },
    /// A client wants to append these batches; they are validated (`record::RecordBatch::validate_from_client`).
    Propose { ticket: Ticket, acks: Acks, deadline: Instant, batches: Vec<RecordBatch> },
    /// A client wants committed records.
    Read { ticket: Ticket, epoch: Option<Epoch>, from: Offset, limits: ReadLimits },
    /// A client wants the linearizable high watermark (R10).
    Confirm { ticket: Ticket, epoch: Option<Epoch>, deadline: Instant },
    /// This disk operation and all before it are durable.
    DiskDone { seq: DiskSeq },
    /// The bytes of a load: batches in order, of which the first begins at or before the requested offset.
    Loaded { load: LoadId, bytes: Result<Bytes, Gone> },
    /// The end of an [`Effect::Verify`], with the result if the whole segment is verified.
    Verified { load: LoadId, result: Option<Box<Verified>> },
    /// A step of the repair that the node carries out beside the replica.
    Repair(Box<RepairStep>),
    /// The content of the file that [`Effect::TakeSnapshot`] has asked for.
    SnapshotTaken { id: SnapshotId, bytes: Bytes },
    /// The driver's choice after each [`Effect::MayClean`]; `None` if all files stay.
    Clean(Option<Cleaning>),
    /// Step down as leader, and keep running.
    Resign,
    /// Step down as leader, sync the log, and stop, at the deadline at the latest.
    Shutdown { deadline: Instant },
}

/// An effect of a step. The driver carries them out in order.
#[derive(Debug)]
#[non_exhaustive]
pub enum Effect {
    /// Send a request. It replaces an unanswered request to the same destination.
    Send { to: Destination, call: CallId, body: Request },
    /// The same for a FetchSnapshot.
    SendFetchSnapshot { to: Destination, call: CallId, body: FetchSnapshotRequest },
    /// Send a request on a new connection, or on that of a probe of this address whose answer has just arrived.
    Probe { to: Destination, call: CallId, body: Request },
    /// Answer a ticket. Every ticket is answered exactly once, unless the node stops.
    Answer { ticket: Ticket, body: TicketResponse },
    /// The same for the ticket of an [`Input::FetchSnapshot`].
    AnswerFetchSnapshot { ticket: Ticket, body: FetchSnapshotResponse },
    /// The same for the ticket of an [`Input::ChangeVoters`].
    AnswerChange { ticket: Ticket, outcome: ChangeOutcome },
    /// Carry out this disk operation after all earlier ones.
    Disk { seq: DiskSeq, op: DiskOp },
    /// The same for an operation on snapshots.
    SnapshotDisk { seq: DiskSeq, op: SnapshotOp },
    /// Replace `meta.properties`, as a disk operation with this number.
    ReplaceMeta { seq: DiskSeq, meta: MetaProperties, own: OwnProperties },
    /// Raise the recovery point, at any time before the next disk operation that writes the point. It has no completion.
    RaiseRecoveryPoint(Offset),
    /// Read these bytes from the disk, at any time.
    Load { load: LoadId, what: Stored },
    /// Read and verify a piece of a segment or of its indexes, and report [`Input::Verified`].
    Verify { load: LoadId, piece: Piece },
    /// Apply committed records. They come in order, once in each incarnation, with the control batches.
    Apply { batches: Vec<RecordBatch> },
    /// Encode the state after the records that were applied so far.
    TakeSnapshot(SnapshotId),
    /// Replace the applied state by this one. The next records to apply are those after it.
    RestoreSnapshot(Box<Snapshot>),
    /// Choose the files to remove, if any. The snapshot `needed` must stay.
    MayClean { needed: SnapshotId },
    /// The replica cannot go on with another node.
    Conflict(Conflict),
    /// The replica has stopped. Drop it.
    Stopped,
    /// An event about roles, votes or the log, for the server's log and for checkers.
    Note(Note),
    /// The same about a snapshot.
    SnapshotNote(SnapshotNote),
    /// The same about the voters.
    VoterNote(VoterNote),
}

/// The part of a segment that an [`Effect::Verify`] is about.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Piece {
    /// The beginning of the segment with the record at `from`. The check ends at `flushed` at the latest.
    First { from: Offset, flushed: Offset },
    /// The part after the last piece.
    Next,
}

/// The part of a repair that concerns the replica (R27).
#[derive(Debug)]
#[non_exhaustive]
pub enum RepairStep {
    /// Write these batches over a hole.
    Write(Patch),
    /// The segment with this base offset has no further hole.
    Finished { segment: Offset },
    /// A read for a damaged peer has met a hole at this offset.
    Unreadable { from: Offset },
    /// A damaged peer begins to fetch the newest snapshot.
    SnapshotRequested,
    /// The peers give their batches only as leaders.
    HandOver,
}

impl Effect {
    /// Whether the effect sends something, and so must pass the gate.
    pub(crate) fn is_frame(&self) -> bool {
        matches!(self, Effect::Send { .. } | Effect::Answer { .. }) || self.is_maintenance_frame()
    }

    /// Whether the effect sends something about a snapshot or a change of voters.
    pub(crate) fn is_maintenance_frame(&self) -> bool {
        matches!(
            self,
            Effect::SendFetchSnapshot { .. }
                | Effect::Probe { .. }
                | Effect::AnswerFetchSnapshot { .. }
                | Effect::AnswerChange { .. }
        )
    }

    /// The request that the effect sends.
    pub(crate) fn call(&self) -> Option<CallId> {
        match self {
            Effect::Send { call, .. } | Effect::SendFetchSnapshot { call, .. } | Effect::Probe { call, .. } => {
                Some(*call)
            }
            _ => None,
        }
    }
}
