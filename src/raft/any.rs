//! All inputs and effects of a replica. [`Input`] and [`Effect`] are released and get no further variants, so these types
//! wrap them. The effects of a step form one list, in the order that R1 and the gate need.

use bytes::Bytes;

use crate::ids::{DirectoryId, Offset};
use crate::log::snapshot::Snapshot;
use crate::log::{Cleaning, DiskSeq, MetaProperties, SnapshotId, SnapshotOp};
use crate::raft::message::{ChangeOutcome, FetchSnapshotRequest, FetchSnapshotResponse, VoterChange};
use crate::raft::{CallError, CallId, Destination, Effect, Input, SnapshotNote, Ticket, VoterNote};

#[derive(Debug)]
pub(crate) enum AnyInput {
    Basic(Input),
    Snapshot(Box<SnapshotInput>),
    Voters(Box<VoterInput>),
}

#[derive(Debug)]
pub(crate) enum AnyEffect {
    Basic(Effect),
    Snapshot(Box<SnapshotEffect>),
    Voters(Box<VoterEffect>),
}

#[derive(Debug)]
pub(crate) enum SnapshotInput {
    /// A FetchSnapshot of a replica or a client.
    Request { ticket: Ticket, body: FetchSnapshotRequest },
    /// As [`Input::Response`].
    Response { call: CallId, body: Result<FetchSnapshotResponse, CallError> },
    /// The content of the file that [`SnapshotEffect::Take`] has asked for.
    Taken { id: SnapshotId, bytes: Bytes },
    /// The driver's choice after each [`SnapshotEffect::MayClean`]; `None` if all files stay.
    Clean(Option<Cleaning>),
}

#[derive(Debug)]
pub(crate) enum SnapshotEffect {
    /// As [`Effect::Send`].
    Send {
        to: Destination,
        call: CallId,
        body: FetchSnapshotRequest,
    },
    /// As [`Effect::Answer`].
    Answer {
        ticket: Ticket,
        body: FetchSnapshotResponse,
    },
    /// As [`Effect::Disk`].
    Disk {
        seq: DiskSeq,
        op: SnapshotOp,
    },
    /// Encode the state after the records that were applied so far.
    Take(SnapshotId),
    /// Replace the applied state by this one. The next records to apply are those after it.
    Restore(Snapshot),
    /// Choose the files to remove, if any. The snapshot `needed` must stay, and the record at `damaged` should go.
    MayClean {
        needed: SnapshotId,
        damaged: Option<Offset>,
    },
    Note(SnapshotNote),
}

#[derive(Debug)]
pub(crate) enum VoterInput {
    Request {
        ticket: Ticket,
        change: VoterChange,
    },
    /// The range of `kraft.version` that the receiver of a [`VoterEffect::Probe`] supports.
    Probed {
        call: CallId,
        versions: Result<(i16, i16), CallError>,
    },
}

#[derive(Debug)]
pub(crate) enum VoterEffect {
    /// Ask a node for its versions, on a new connection.
    Probe {
        to: Destination,
        call: CallId,
    },
    /// As [`Effect::Answer`].
    Answer {
        ticket: Ticket,
        outcome: ChangeOutcome,
    },
    /// Replace `meta.properties`, as a disk operation with this number.
    ReplaceKey {
        seq: DiskSeq,
        meta: MetaProperties,
        former: Vec<DirectoryId>,
    },
    Note(VoterNote),
}

impl AnyEffect {
    /// Whether the effect sends something, and so must pass the gate.
    pub fn is_frame(&self) -> bool {
        match self {
            AnyEffect::Basic(effect) => matches!(effect, Effect::Send { .. } | Effect::Answer { .. }),
            AnyEffect::Snapshot(effect) => {
                matches!(**effect, SnapshotEffect::Send { .. } | SnapshotEffect::Answer { .. })
            }
            AnyEffect::Voters(effect) => matches!(**effect, VoterEffect::Probe { .. } | VoterEffect::Answer { .. }),
        }
    }

    /// The request that the effect sends.
    pub fn call(&self) -> Option<CallId> {
        match self {
            AnyEffect::Basic(Effect::Send { call, .. }) => Some(*call),
            AnyEffect::Basic(_) => None,
            AnyEffect::Snapshot(it) => {
                if let SnapshotEffect::Send { call, .. } = **it {
                    Some(call)
                } else {
                    None
                }
            }
            AnyEffect::Voters(it) => {
                if let VoterEffect::Probe { call, .. } = **it {
                    Some(call)
                } else {
                    None
                }
            }
        }
    }

    /// The effect of a replica from a released entry point.
    pub fn into_basic(self) -> Effect {
        match self {
            AnyEffect::Basic(effect) => effect,
            other => unreachable!("a replica without features has emitted {other:?}"),
        }
    }
}

impl From<Input> for AnyInput {
    fn from(input: Input) -> AnyInput {
        AnyInput::Basic(input)
    }
}

impl From<SnapshotInput> for AnyInput {
    fn from(input: SnapshotInput) -> AnyInput {
        AnyInput::Snapshot(Box::new(input))
    }
}

impl From<VoterInput> for AnyInput {
    fn from(input: VoterInput) -> AnyInput {
        AnyInput::Voters(Box::new(input))
    }
}

impl From<VoterEffect> for AnyEffect {
    fn from(effect: VoterEffect) -> AnyEffect {
        AnyEffect::Voters(Box::new(effect))
    }
}

impl From<Effect> for AnyEffect {
    fn from(effect: Effect) -> AnyEffect {
        AnyEffect::Basic(effect)
    }
}

impl From<SnapshotEffect> for AnyEffect {
    fn from(effect: SnapshotEffect) -> AnyEffect {
        AnyEffect::Snapshot(Box::new(effect))
    }
}
