//! The events of a file, before invocations and completions are paired.

use crate::history::format::names::Form;
use crate::history::format::operation_kind::{Kind, OperationKind};
use crate::history::name::Name;

/// One event.
#[derive(Clone, Copy, Debug)]
pub struct Event {
    /// Where it stands in the file.
    pub at: u32,
    /// The client.
    pub process: u32,
    /// The role of the event in its operation.
    pub kind: Kind,
    pub deed: OperationKind,
    /// Of which object, where a file says so beside the value.
    pub key: Name,
    pub value: Form,
    /// When, in nanoseconds, or [`UNTIMED`].
    pub time: u64,
}

/// The operations of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asked {
    Append,
    /// Where it ends.
    Tail,
    /// Reads values.
    Poll,
}

/// One event.
#[derive(Clone, Copy, Debug)]
pub struct LogEvent {
    /// Where it stands in the file.
    pub at: u32,
    /// The client.
    pub process: u32,
    /// Which client's that is.
    pub client: u32,
    /// The role of the event in its operation.
    pub kind: Kind,
    /// The operation.
    pub asked: Asked,
    pub value: Form,
    /// Where it stands; of a poll, where to go on.
    pub place: Option<u64>,
    /// The error in a completion.
    pub error: Form,
    /// When, in nanoseconds, or [`UNTIMED`].
    pub time: u64,
}

impl Asked {
    /// The operation of this name, given without a keyword's colon.
    pub fn parse(name: &[u8]) -> Option<Asked> {
        match name {
            b"append" => Some(Asked::Append),
            b"tail" => Some(Asked::Tail),
            b"poll" => Some(Asked::Poll),
            _ => None,
        }
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            Asked::Append => "append",
            Asked::Tail => "tail",
            Asked::Poll => "poll",
        }
    }
}

/// The time of an event that has none.
pub const UNTIMED: u64 = u64::MAX;
