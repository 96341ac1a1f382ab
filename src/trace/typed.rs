//! Events as reports see them: each fact is a variant or a field.
//!
//! The released [`EventKind`](crate::trace::EventKind) has only a sentence for most events. `phrase` parses it into a [`Kind`], and
//! reports match on that. The sentence stays with the event as a [`Text`], which they can show, but not search.

use std::fmt;
use std::ops::Deref;

use crate::history::operation::Operation;
use crate::ids::Offset;
use crate::raft::note::Note;
use crate::scenario::fault;
use crate::trace::{Event, Place, timeline};

/// An event with its typed kind. Its number, cause, time and place are those of the stored event.
#[derive(Debug)]
pub(crate) struct TypedEvent<'e> {
    pub kind: Kind<'e>,
    pub(super) stored: &'e Event,
}

/// The kinds of events, as in [`EventKind`](crate::trace::EventKind).
#[derive(Debug, PartialEq)]
pub(crate) enum Kind<'e> {
    Sent { to: Place, message: Message<'e> },
    Received { from: Place, message: Message<'e> },
    Lost { to: Place, message: Message<'e>, why: Text<'e> },
    Disk { change: DiskChange, text: Text<'e> },
    Note(&'e Note),
    Tick,
    Fault(Fault<'e>),
    Started { log_end: Option<Offset>, text: Text<'e> },
    Down { cause: Option<DownCause>, text: Text<'e> },
    Operation { index: usize, operation: Box<Operation> },
    State { state: State, text: Text<'e> },
    Violated(Violation),
}

/// The sentence of an event, or a part of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Text<'e>(pub(super) &'e str);

/// A request or a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Message<'e> {
    pub api: Api,
    /// `None` for a decoded message between replicas, and for a message of another protocol.
    pub correlation: Option<Correlation>,
    /// Whether the trace has only its size or its beginning, so that different messages may be equal here.
    pub is_opaque: bool,
    pub text: Text<'e>,
}

/// The API of a message between replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Api {
    PreVote,
    Vote,
    BeginQuorumEpoch,
    EndQuorumEpoch,
    /// `from` is the log end offset of the sender.
    FetchRequest {
        from: Option<Offset>,
    },
    /// `end` is the offset after the last record in the response; `None` without records.
    FetchResponse {
        end: Option<Offset>,
    },
    FetchSnapshot,
    /// AppendEntries, in a core that follows the Raft paper.
    Append,
    /// Any other message, such as that of a client.
    Other,
}

/// The id that pairs a response with its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Correlation {
    Request(i32),
    Response(i32),
}

/// The effect of a `Disk` event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DiskChange {
    LogWritten,
    LogSynced,
    /// A segment is truncated, or removed although no snapshot replaces it.
    LogShortened,
    /// A power loss has changed files, on a node with directories.
    PowerLoss,
    Other,
}

/// A fault, its end, or another act of the simulator.
#[derive(Debug, PartialEq)]
pub(crate) struct Fault<'e> {
    pub kind: Option<fault::Fault>,
    /// The node that it hits, if it hits one alone.
    pub node: Option<u32>,
    /// Its effect on that node, if reports tell it from other faults.
    pub effect: Option<NodeFault>,
    /// Whether that node stops between two file operations.
    pub is_between_operations: bool,
    /// All nodes and clients that it names.
    pub places: Vec<Place>,
    pub text: Text<'e>,
}

/// A fault that hits one node, or its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeFault {
    PowerLoss,
    DiskLoss,
    /// A power loss that also damages synced bytes.
    Corruption,
    /// Synced bytes are damaged while the process runs.
    SilentCorruption,
    /// A power loss has kept a later unsynced write and lost an earlier one.
    UnorderedLoss,
    Pause,
    PauseEnd,
    StopDrill,
    ResignDrill,
    IsolationDrill,
}

/// Why a node went down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DownCause {
    PowerLost,
    ProcessEnded,
}

/// The content of a `State` event.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum State {
    /// The role or the log end has changed. A note tells the role.
    Role {
        log_end: Option<Offset>,
    },
    Snapshot(SnapshotEvent, Offset),
    Voters(Voters),
    /// The node has given up its key.
    NewKey,
    /// The node asks its leader for a change of voters.
    Joining,
    /// The node has asked for more connections within a second than the limit allows.
    Connections,
    /// These three are about the log of a core with its own files.
    EntriesWritten,
    EntriesSynced,
    EntriesCut,
    /// These five are the states of a whole server after its start.
    Ready,
    Idle,
    Leads,
    NoLongerLeads,
    LeadsPartition,
    /// An event for the model of topics. An anomaly names it by this number.
    TopicEvent {
        number: u64,
    },
    /// A sentence of a whole server. A broken assertion names it by this number.
    StoryEvent {
        number: u64,
    },
    Other,
}

/// A step in the life of a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SnapshotEvent {
    Saved,
    Downloading,
    Abandoned,
    Installing,
    Installed,
    Restored,
    Cleaned,
    KeepsLog,
    Damaged,
    DamagedSnapshot,
    IndexesRebuilt,
}

/// The voters that a node has.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Voters {
    pub nodes: Vec<u32>,
    /// The offset of their record; `None` if they are not from the log.
    pub offset: Option<Offset>,
}

/// A violated property, and the background that its story needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Violation {
    pub property: &'static str,
    pub is_about_snapshots: bool,
    pub is_about_voters: bool,
}

impl TypedEvent<'_> {
    /// The name of its kind in `events.jsonl`.
    pub fn kind_name(&self) -> &'static str {
        if let Kind::Operation { .. } = self.kind { "operation" } else { timeline::kind(&self.stored.kind) }
    }
}

impl Deref for TypedEvent<'_> {
    type Target = Event;

    fn deref(&self) -> &Event {
        self.stored
    }
}

impl Kind<'_> {
    /// `None` unless the event is about a snapshot.
    pub fn snapshot(&self) -> Option<SnapshotEvent> {
        if let Kind::State { state: State::Snapshot(event, _), .. } = self { Some(*event) } else { None }
    }

    /// `None` unless the event says which voters a node has.
    pub fn voters(&self) -> Option<&Voters> {
        if let Kind::State { state: State::Voters(voters), .. } = self { Some(voters) } else { None }
    }
}

impl fmt::Display for Text<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Fault<'_> {
    /// Whether this node loses synced data, or unsynced writes other than the last ones.
    pub fn loses_data(&self, node: u64) -> bool {
        use NodeFault::{Corruption, DiskLoss, SilentCorruption, UnorderedLoss};
        self.node.map(u64::from) == Some(node)
            && matches!(self.effect, Some(DiskLoss | Corruption | SilentCorruption | UnorderedLoss))
    }

    /// Whether this node stops between two file operations.
    pub fn stops(&self, node: u32) -> bool {
        self.node == Some(node) && self.is_between_operations
    }

    /// Whether it is the only disturbance of a quiet cluster, after the other faults have ended.
    pub fn is_drill(&self) -> bool {
        matches!(self.effect, Some(NodeFault::StopDrill | NodeFault::ResignDrill | NodeFault::IsolationDrill))
    }
}

impl State {
    /// Whether it is about snapshots, voters or keys. The other states are frequent, or follow from other events.
    pub fn is_notable(&self) -> bool {
        matches!(self, State::Snapshot(..) | State::Voters(_) | State::NewKey | State::Joining)
    }
}
