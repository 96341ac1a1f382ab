//! The operations on one key, each with its description.
//!
//! Files, exports, the trace, the protocol of whole servers and the properties know an operation only by its name, the value that
//! it expects, and the value that it writes. So a new operation is a variant of [`Command`], and needs no change in them. Only the
//! clients that choose it name it.

use crate::history::operation::Completion;
use crate::history::value;

/// The value of a key; `None` if the key is missing.
pub type Held = Option<u64>;

/// A command and its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeyOperation {
    pub key: u32,
    pub command: Command,
}

/// An operation without its key. All are linearizable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Command {
    Get,
    Put {
        value: u64,
    },
    Cas {
        from: Held,
        to: u64,
    },
    /// It also succeeds if the key is missing.
    Delete,
}

/// The facts about a command from which all other code works.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Description {
    /// The name in files and in the protocol.
    pub name: &'static str,
    /// The value that the key must have for the write to take effect.
    pub expects: Option<Held>,
    /// `None` for a read.
    pub writes: Option<Held>,
}

impl Command {
    /// Its name and its effect.
    pub(crate) fn describe(self) -> Description {
        let (name, expects, writes) = match self {
            Command::Get => ("get", None, None),
            Command::Put { value } => ("put", None, Some(Some(value))),
            Command::Cas { from, to } => ("cas", Some(from), Some(Some(to))),
            Command::Delete => ("delete", None, Some(None)),
        };
        Description { name, expects, writes }
    }

    /// The command with this description.
    pub(crate) fn parse(name: &str, expects: Option<Held>, writes: Option<Held>) -> Option<Command> {
        Some(match (name, expects, writes) {
            ("get", None, None) => Command::Get,
            ("put", None, Some(Some(value))) => Command::Put { value },
            ("cas", Some(from), Some(Some(to))) => Command::Cas { from, to },
            ("delete", None, Some(None)) => Command::Delete,
            _ => return None,
        })
    }

    /// The verb for people, and the words after it.
    pub(crate) fn words(self, key: u32) -> (&'static str, String) {
        match self {
            Command::Get => ("get", format!("key {key}")),
            Command::Put { value } => ("put", format!("{} under key {key}", value::word(value))),
            Command::Cas { from, to } => {
                ("compare-and-set", format!("key {key} from {} to {}", word(from), value::word(to)))
            }
            Command::Delete => ("delete", format!("key {key}")),
        }
    }

    /// The command on this key.
    #[doc(hidden)]
    pub fn on(self, key: u32) -> KeyOperation {
        KeyOperation { key, command: self }
    }

    /// See [`Description::name`].
    #[doc(hidden)]
    pub fn name(self) -> &'static str {
        self.describe().name
    }

    /// See [`Description::expects`].
    pub(crate) fn expects(self) -> Option<Held> {
        self.describe().expects
    }

    /// See [`Description::writes`].
    #[doc(hidden)]
    pub fn writes(self) -> Option<Held> {
        self.describe().writes
    }

    /// The values that a client passes, with their names in files: the expected one, then the new one.
    pub(crate) fn arguments(self) -> impl Iterator<Item = (&'static str, Held)> {
        let Description { expects, writes, .. } = self.describe();
        let new = writes.flatten().map(|value| (if expects.is_some() { "to" } else { "value" }, Some(value)));
        expects.map(|from| ("from", from)).into_iter().chain(new)
    }

    /// Whether its answer tells the value that the key had.
    #[doc(hidden)]
    pub fn finds_value(self) -> bool {
        self.writes().is_none() || self.expects().is_some()
    }

    /// Its answer, without an offset. `found` counts only if it [finds a value](Command::finds_value).
    pub(crate) fn completion(self, found: Held) -> Completion {
        match (self.expects(), self.writes()) {
            (_, None) => Completion::Got { value: found },
            (None, Some(_)) => Completion::Written { offset: None },
            (Some(_), Some(_)) => Completion::Compared { offset: None, found },
        }
    }

    /// Whether the answer says that the key did not have the expected value.
    pub(crate) fn is_refused_by(self, told: &Completion) -> bool {
        matches!((self.expects(), told), (Some(expected), Completion::Compared { found, .. }) if expected != *found)
    }
}

/// A key's value in words.
pub(crate) fn word(value: Held) -> String {
    value.map_or("nil".to_owned(), value::word)
}
