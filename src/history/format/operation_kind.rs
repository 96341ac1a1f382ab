//! The words of events: invocation or completion, and the operation's name.

use crate::history::Model;

/// The role of an event in its operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The call.
    Invoke,
    /// It happened.
    Ok,
    Fail,
    /// The outcome is unknown.
    Info,
}

/// The operation's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OperationKind {
    /// What does it hold?
    Read,
    /// It holds the value from here on.
    Write,
    /// Compare and set.
    Cas,
    /// What does the key hold?
    Get,
    /// The key holds the value from here on.
    Put,
    /// The key's text grows.
    Append,
    /// Into a queue.
    Enqueue,
    /// Out of a queue.
    Dequeue,
    /// Into a set.
    Add,
    /// Out of a set. In a history of registers or keys, it deletes the value.
    Remove,
    /// Is it in the set?
    Contains,
    /// Takes a lock.
    Acquire,
    /// Lets a lock go.
    Release,
}

impl Kind {
    /// The kind of that name, with or without the colon of a keyword.
    pub fn parse(name: &[u8]) -> Option<Kind> {
        match name.strip_prefix(b":").unwrap_or(name) {
            b"invoke" => Some(Kind::Invoke),
            b"ok" => Some(Kind::Ok),
            b"fail" => Some(Kind::Fail),
            b"info" => Some(Kind::Info),
            _ => None,
        }
    }
}

impl OperationKind {
    /// Whether it is done to a lock.
    pub fn is_of_lock(self) -> bool {
        matches!(self, OperationKind::Acquire | OperationKind::Release)
    }

    /// Whether an answer repeats what was asked, or says nothing.
    pub(in crate::history::format) fn is_echoed(self) -> bool {
        match self {
            OperationKind::Write
            | OperationKind::Cas
            | OperationKind::Put
            | OperationKind::Append
            | OperationKind::Enqueue
            | OperationKind::Add
            | OperationKind::Remove => true,
            OperationKind::Read
            | OperationKind::Get
            | OperationKind::Dequeue
            | OperationKind::Contains
            | OperationKind::Acquire
            | OperationKind::Release => false,
        }
    }

    /// The deed of that name, with or without the colon of a keyword.
    pub fn parse(name: &[u8]) -> Option<OperationKind> {
        Some(match name.strip_prefix(b":").unwrap_or(name) {
            b"read" => OperationKind::Read,
            b"write" => OperationKind::Write,
            b"cas" => OperationKind::Cas,
            b"get" => OperationKind::Get,
            b"put" => OperationKind::Put,
            b"append" => OperationKind::Append,
            b"enqueue" => OperationKind::Enqueue,
            b"dequeue" => OperationKind::Dequeue,
            b"add" => OperationKind::Add,
            b"remove" | b"delete" | b"del" => OperationKind::Remove,
            b"contains" => OperationKind::Contains,
            b"acquire" => OperationKind::Acquire,
            b"release" => OperationKind::Release,
            _ => return None,
        })
    }

    /// Its name.
    pub fn name(self) -> &'static str {
        match self {
            OperationKind::Read => "read",
            OperationKind::Write => "write",
            OperationKind::Cas => "cas",
            OperationKind::Get => "get",
            OperationKind::Put => "put",
            OperationKind::Append => "append",
            OperationKind::Enqueue => "enqueue",
            OperationKind::Dequeue => "dequeue",
            OperationKind::Add => "add",
            OperationKind::Remove => "remove",
            OperationKind::Contains => "contains",
            OperationKind::Acquire => "acquire",
            OperationKind::Release => "release",
        }
    }

    /// The models that have this operation, the most common first.
    pub(in crate::history::format) fn models(self) -> &'static [Model] {
        match self {
            OperationKind::Read => &[Model::Register, Model::CasRegister, Model::Kv, Model::Set],
            OperationKind::Write => &[Model::Register, Model::CasRegister, Model::Kv],
            OperationKind::Cas => &[Model::CasRegister, Model::Kv],
            OperationKind::Get | OperationKind::Put => &[Model::Kv, Model::Register, Model::CasRegister],
            OperationKind::Append => &[Model::Kv],
            OperationKind::Enqueue | OperationKind::Dequeue => &[Model::Queue],
            OperationKind::Add | OperationKind::Remove | OperationKind::Contains => &[Model::Set],
            OperationKind::Acquire | OperationKind::Release => &[Model::Lock],
        }
    }
}
