//! The events of a run, each with its cause, and the format in which results keep them.
//!
//! A trace is a list of [`Event`]s, ascending by number. Every event but the first ones names its cause, so that a reader
//! can walk back from a violation to its beginnings ([`timeline`]). A sweep keeps only digests, and runs a failing seed
//! again to record its trace. `states` has the logs of the nodes beside the events. Most events are stored as sentences.
//! `phrase` writes and parses them, and reports match on the `typed` events that it gives.

pub(crate) mod brokers;
pub(crate) mod codec;
pub(crate) mod core_log;
pub(crate) mod packed;
pub(crate) mod phrase;
pub(crate) mod recorder;
pub(crate) mod run_timeline;
pub(crate) mod states;
pub(crate) mod threads;
pub(crate) mod timeline;
pub(crate) mod typed;
pub(crate) mod words;

use crate::history::Operation;
use crate::raft::note::Note;
use crate::scenario::fault::Fault;
use crate::time::Instant;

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
    /// A frame was sent. `what` is its content in a few words: `Fetch@4 98@3` is a Fetch in epoch 4 from offset 98,
    /// after a record of epoch 3.
    Sent { to: Place, what: String },
    /// A frame arrived; the cause is its `Sent`.
    Received { from: Place, what: String },
    /// A frame was lost with its connection.
    Lost { to: Place, what: String, why: &'static str },
    /// A file operation was carried out.
    Disk { what: String },
    /// A replica emitted a note.
    Note(Note),
    /// A timer was due.
    Tick,
    /// A fault took effect, or ended.
    Fault { kind: Option<Fault>, what: String },
    /// A node started. `incarnation` counts its earlier starts, so it is 0 at the first one.
    Started { incarnation: u32, what: String },
    /// A node went down.
    Down { what: String },
    /// An operation was invoked, or ended. `index` is its number in the history.
    Operation { index: usize, operation: Operation },
    /// Role, epoch and the end of the log, after a change of role: `leader@4 end=7`. A node of another core also has
    /// such an event for each change of the end. If that core does not report the end, it is left out. The steps of a
    /// snapshot have this kind, too: `has saved snapshot 120@3, 900 bytes`.
    // Snapshots, voters and entries are sentences and not variants, because the format of the trace is released.
    State { what: String },
    /// A property did not hold.
    Violated { property: &'static str, message: String },
}
