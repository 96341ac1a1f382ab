//! The events of a run, each with its cause, and the format in which results keep them.
//!
//! A trace is a list of [`Event`]s, ascending by number. Every event but the first ones names its cause, so that a reader
//! can walk back from a violation to its beginnings ([`timeline`]). A sweep keeps only digests, and runs a failing seed
//! again to record its trace. `states` has the logs of the nodes beside the events.
//!
//! Each fact of an event is a variant or a field of the types in [`event`]. Reports match on these, and [`words`] makes the
//! sentences from them. Only `stored` parses sentences, because the older formats have nothing else.

pub(crate) mod brokers;
pub(crate) mod codec;
pub(crate) mod core_log;
pub(crate) mod event;
pub(crate) mod packed;
pub(crate) mod quorum;
pub(crate) mod recorder;
pub(crate) mod run_timeline;
pub(crate) mod states;
mod stored;
pub(crate) mod threads;
pub(crate) mod timeline;
pub(crate) mod words;

use crate::history::Operation;
use crate::raft::note::Note;
use crate::time::Instant;
use crate::trace::event::{Act, DiskOperation, DownCause, Message, Start, State, Violation};

/// The number of an event within its run; causes are smaller than their effects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct EventId(pub u64);

/// Where an event happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Place {
    /// On a node, by dense number.
    Node(u32),
    /// In a client, by number.
    Client(u32),
    /// Elsewhere: a fault, a step of the scenario, or a violation that belongs to no node.
    World,
}

/// One event of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    /// Its number.
    pub id: EventId,
    pub cause: Option<EventId>,
    /// True time.
    pub at: Instant,
    /// Where.
    pub place: Place,
    /// The kind of event, with its data.
    pub kind: EventKind,
}

/// The kinds of events.
#[derive(Clone, Debug, PartialEq)]
pub enum EventKind {
    /// A frame was sent.
    Sent { to: Place, message: Message },
    /// A frame arrived; the cause is its `Sent`.
    Received { from: Place, message: Message },
    /// A frame was lost with its connection.
    Lost { to: Place, message: Message, why: &'static str },
    /// A file operation was carried out.
    Disk(DiskOperation),
    /// A replica emitted a note.
    Note(Note),
    /// A timer was due.
    Tick,
    /// A fault took effect or ended, or the simulator did something else.
    Fault(Act),
    /// A node started. `incarnation` counts its earlier starts, so it is 0 at the first one.
    Started { incarnation: u32, start: Start },
    /// A node went down.
    Down { cause: DownCause },
    /// An operation was invoked, or ended. `index` is its number in the history.
    Operation { index: usize, operation: Operation },
    /// The state of a node or a client has changed.
    State(State),
    /// A property did not hold.
    Violated(Violation),
}
