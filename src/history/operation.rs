//! The operations of clients, as the checkers, the trace and reports have them.
//!
//! A new operation on one key is a [`Command`]. Any other is a variant of [`Invocation`], and the compiler then names the formats that must write it.

use std::mem::discriminant;

use crate::history::ClientId;
use crate::history::key::{Command, Held, KeyOperation};
use crate::time::Instant;

/// One operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    pub client: ClientId,
    pub ask: Invocation,
    pub invoked: Instant,
    /// `None` for an open operation.
    pub returned: Option<Instant>,
    pub outcome: Outcome,
}

/// The request of an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Invocation {
    /// Appends these values to the log: all of them at adjacent offsets, or none. Each is unique in the history.
    Append {
        values: Vec<u64>,
    },
    /// Reads the end of the log, linearizably.
    Tail,
    /// Reads committed values from this offset on. They need not be up to date.
    Read {
        from: u64,
    },
    Key(KeyOperation),
    /// A part of the workload that the author of a server has written. Only its own assertions judge it. `text` has its arguments and
    /// its result or error, once it has ended.
    Authored {
        name: String,
        text: String,
    },
}

/// How an operation ended.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Outcome {
    /// It happened between its invocation and its return.
    Ok(Completion),
    /// It did not happen and never will.
    Failed,
    /// It may happen at any time after its invocation, or never.
    Open,
}

/// The answer to an operation. A write to a key has an offset in a log, but none on a whole server.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Completion {
    /// The first value is at this offset, and the others follow without a gap.
    Appended { offset: u64 },
    /// All acknowledged records are below this offset.
    Tail { end: u64 },
    /// All values from the requested offset up to `next`, each after its offset.
    Read { values: Vec<(u64, u64)>, next: u64 },
    /// The answer to a read of a key.
    Got { value: Held },
    /// The answer to a write without a condition.
    Written { offset: Option<u64> },
    /// The answer to a write with a condition, which has taken effect if it found the expected value.
    Compared { offset: Option<u64>, found: Held },
    /// The end of an author's operation.
    Done,
    /// An answer that no correct server can give. It is always a violation.
    Unreadable { reason: String },
}

impl Invocation {
    /// A read of a key.
    #[doc(hidden)]
    pub const fn get(key: u32) -> Invocation {
        Invocation::Key(KeyOperation { key, command: Command::Get })
    }

    /// A write to a key.
    #[doc(hidden)]
    pub const fn put(key: u32, value: u64) -> Invocation {
        Invocation::Key(KeyOperation { key, command: Command::Put { value } })
    }

    /// A write that takes effect only if the key has the value `from`.
    #[doc(hidden)]
    pub const fn cas(key: u32, from: Held, to: u64) -> Invocation {
        Invocation::Key(KeyOperation { key, command: Command::Cas { from, to } })
    }

    /// Whether it appends to the log or reads it.
    #[doc(hidden)]
    pub fn is_on_log(&self) -> bool {
        matches!(self, Invocation::Append { .. } | Invocation::Tail | Invocation::Read { .. })
    }

    /// `None` for any other operation.
    #[doc(hidden)]
    pub fn on_key(&self) -> Option<KeyOperation> {
        if let Invocation::Key(operation) = self { Some(*operation) } else { None }
    }

    /// Whether it may change something. An operation of an author's workload counts as a write.
    pub(crate) fn is_write(&self) -> bool {
        match self {
            Invocation::Append { .. } | Invocation::Authored { .. } => true,
            Invocation::Tail | Invocation::Read { .. } => false,
            Invocation::Key(operation) => operation.command.writes().is_some(),
        }
    }

    /// Whether the answer is of the kind that this operation gets.
    pub(crate) fn is_answered_by(&self, told: &Completion) -> bool {
        match self {
            Invocation::Append { .. } => matches!(told, Completion::Appended { .. }),
            Invocation::Tail => matches!(told, Completion::Tail { .. }),
            Invocation::Read { .. } => matches!(told, Completion::Read { .. }),
            Invocation::Authored { .. } => *told == Completion::Done,
            Invocation::Key(KeyOperation { command, .. }) => {
                discriminant(&command.completion(None)) == discriminant(told)
            }
        }
    }
}

impl From<KeyOperation> for Invocation {
    fn from(operation: KeyOperation) -> Invocation {
        Invocation::Key(operation)
    }
}

impl Completion {
    /// The value that the operation found under its key, if the answer tells it.
    pub(crate) fn found(&self) -> Option<Held> {
        if let Completion::Got { value: found } | Completion::Compared { found, .. } = self {
            Some(*found)
        } else {
            None
        }
    }

    /// The offset of a write to a key.
    pub(crate) fn key_offset(&self) -> Option<u64> {
        if let Completion::Written { offset } | Completion::Compared { offset, .. } = self { *offset } else { None }
    }

    /// Whether it answers an operation that may change something.
    pub(crate) fn is_of_write(&self) -> bool {
        matches!(self, Completion::Appended { .. } | Completion::Written { .. } | Completion::Compared { .. })
    }
}

/// The offset of a write to a key, as files have it. No write is at 0, because a log begins with a record of its own.
pub(crate) fn offset_in_file(offset: Option<u64>) -> u64 {
    offset.unwrap_or(0)
}

/// The inverse of [`offset_in_file`].
pub(crate) fn offset_from_file(offset: u64) -> Option<u64> {
    (offset != 0).then_some(offset)
}

impl Operation {
    /// The key and its new value, if the operation is a write that has taken effect or still may.
    pub(crate) fn written(&self) -> Option<(u32, Held)> {
        let KeyOperation { key, command } = self.ask.on_key()?;
        let is_void = match &self.outcome {
            Outcome::Ok(told) => command.is_refused_by(told),
            Outcome::Failed => true,
            Outcome::Open => false,
        };
        command.writes().filter(|_| !is_void).map(|value| (key, value))
    }

    /// Whether it had returned when `later` was invoked.
    pub(crate) fn precedes(&self, later: &Operation) -> bool {
        self.returned.is_some_and(|returned| returned < later.invoked)
    }
}
