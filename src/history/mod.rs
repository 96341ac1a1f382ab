//! Histories: the operations of clients, with the times of invocation and return, and the answers.
//!
//! A history knows nothing of Kafka, of nodes, or of how it was recorded. It is evidence: [`Recorder`] writes it down
//! while a run goes on, and [`engine`] decides whether one log, read and written one operation at a time, could have
//! given these answers.
//!
//! An operation has one of three outcomes. One that *returned* happened between its invocation and its return. One that
//! *failed* did not happen and never will. One that is *open* may happen at any time after its invocation, or never: it timed
//! out, lost its connection, or got an answer that the client cannot interpret. To call an open operation failed causes false
//! alarms; to call a failed one open hides bugs. A client that records a history has this mapping in one table
//! (`client::outcome`).

pub mod engine;
pub(crate) mod explain;
pub mod format;
pub mod model;
pub(crate) mod name;
pub mod objects;
pub mod recorder;
pub mod value;

pub use model::Model;
pub use recorder::Recorder;

use std::fmt;

use crate::time::Instant;

pub use crate::compat::history::root::*;

/// A client, by its number in the workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ClientId(pub u32);

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// An operation on the log, or on the keys that its commands put values under.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Invocation {
    /// Append these values, each unique in the history, as one: all of them at adjacent offsets, or none.
    Append { values: Vec<u64> },
    /// Where does the log end (linearizably)?
    Tail,
    /// Read committed values from this offset on. No promise to be up to date.
    Read { from: u64 },
    /// What does this key hold (linearizably)?
    Get { key: u32 },
    /// The key holds this value from here on.
    Put { key: u32, value: u64 },
    /// If the key holds `from` (`None`: nothing was ever put there), it holds `to` from here on.
    Cas { key: u32, from: Option<u64>, to: u64 },
}

impl Invocation {
    /// The key that it is about, if one.
    pub fn key(&self) -> Option<u32> {
        match self {
            Invocation::Append { .. } | Invocation::Tail | Invocation::Read { .. } => None,
            Invocation::Get { key } | Invocation::Put { key, .. } | Invocation::Cas { key, .. } => Some(*key),
        }
    }
}

/// The answer to an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Completion {
    /// The first value is at this offset, the others follow without a gap.
    Appended { offset: u64 },
    /// Everything that was acknowledged lies below.
    Tail { end: u64 },
    /// These (offset, value) pairs, ascending, are all the values from the offset asked for to `next`, which is where
    /// to go on. Offsets without a value belong to the log itself (leader changes) and never get one.
    Read { values: Vec<(u64, u64)>, next: u64 },
    /// The key held this, or nothing.
    Got { value: Option<u64> },
    /// The put is in the log, at this offset.
    Put { offset: u64 },
    /// The compare-and-set is in the log, at this offset, and found this there. (It has succeeded if that is what it expected.)
    Compared { offset: u64, found: Option<u64> },
    /// Something that no log could have answered: bytes that are no records, records out of order or above the high
    /// watermark. Always a violation.
    Unreadable { reason: String },
}

/// The offset of a write to a whole server, which tells none. [`Completion`] is released, and a log begins with a record of its own.
pub(crate) const NO_OFFSET: u64 = 0;

/// How an operation ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It happened between invoke and return.
    Ok(Completion),
    /// It did not happen and never will.
    Failed,
    /// It may happen at any time after the invoke, or never.
    Open,
}

/// One operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    pub client: ClientId,
    pub ask: Invocation,
    /// When it was asked, on the history's own clock.
    pub invoked: Instant,
    /// When it was answered; `None` for an open operation.
    pub returned: Option<Instant>,
    /// The answer.
    pub outcome: Outcome,
}
