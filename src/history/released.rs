//! The released form of operations, and its conversions to and from the successor in `operation`.
//!
//! Kafka's sessions invoke these operations, and the checkers of one log read them. So they stand here, and not in `compat`.
//!
//! A run may have operations that this form cannot say. Its released history then ends before the first of them: a history that is
//! cut off is still legal, and keeps its indexes. One with gaps would show reads of writes that it lacks.

use crate::history::ClientId;
use crate::history::key::{Command, KeyOperation};
use crate::history::operation as live;
use crate::time::Instant;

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
    /// The put is in the log, at this offset. A whole server tells no offset, and its writes have 0.
    Put { offset: u64 },
    /// The compare-and-set is in the log, at this offset, and found this there. (It has succeeded if that is what it expected.)
    Compared { offset: u64, found: Option<u64> },
    /// Something that no log could have answered: bytes that are no records, records out of order or above the high
    /// watermark. Always a violation.
    Unreadable { reason: String },
}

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

impl From<Invocation> for live::Invocation {
    fn from(ask: Invocation) -> live::Invocation {
        match ask {
            Invocation::Append { values } => live::Invocation::Append { values },
            Invocation::Tail => live::Invocation::Tail,
            Invocation::Read { from } => live::Invocation::Read { from },
            Invocation::Get { key } => Command::Get.on(key).into(),
            Invocation::Put { key, value } => Command::Put { value }.on(key).into(),
            Invocation::Cas { key, from, to } => Command::Cas { from, to }.on(key).into(),
        }
    }
}

impl From<Outcome> for live::Outcome {
    fn from(outcome: Outcome) -> live::Outcome {
        live::Outcome::Ok(match outcome {
            Outcome::Failed => return live::Outcome::Failed,
            Outcome::Open => return live::Outcome::Open,
            Outcome::Ok(Completion::Appended { offset }) => live::Completion::Appended { offset },
            Outcome::Ok(Completion::Tail { end }) => live::Completion::Tail { end },
            Outcome::Ok(Completion::Read { values, next }) => live::Completion::Read { values, next },
            Outcome::Ok(Completion::Got { value }) => live::Completion::Got { value },
            Outcome::Ok(Completion::Put { offset }) => live::Completion::Written { offset: Some(offset) },
            Outcome::Ok(Completion::Compared { offset, found }) => {
                live::Completion::Compared { offset: Some(offset), found }
            }
            Outcome::Ok(Completion::Unreadable { reason }) => live::Completion::Unreadable { reason },
        })
    }
}

impl From<Operation> for live::Operation {
    fn from(Operation { client, ask, invoked, returned, outcome }: Operation) -> live::Operation {
        live::Operation { client, ask: ask.into(), invoked, returned, outcome: outcome.into() }
    }
}

impl live::Invocation {
    pub(crate) fn has_released_form(&self) -> bool {
        match self {
            live::Invocation::Append { .. } | live::Invocation::Tail | live::Invocation::Read { .. } => true,
            live::Invocation::Key(operation) => operation.released().is_some(),
            live::Invocation::Authored { .. } => false,
        }
    }

    fn released(self) -> Option<Invocation> {
        match self {
            live::Invocation::Append { values } => Some(Invocation::Append { values }),
            live::Invocation::Tail => Some(Invocation::Tail),
            live::Invocation::Read { from } => Some(Invocation::Read { from }),
            live::Invocation::Key(operation) => operation.released(),
            live::Invocation::Authored { .. } => None,
        }
    }
}

impl KeyOperation {
    fn released(self) -> Option<Invocation> {
        let key = self.key;
        let alike = match (self.command.expects(), self.command.writes().flatten()) {
            (_, None) => Invocation::Get { key },
            (None, Some(value)) => Invocation::Put { key, value },
            (Some(from), Some(to)) => Invocation::Cas { key, from, to },
        };
        Some(alike).filter(|alike| live::Invocation::from(alike.clone()) == self.into())
    }
}

impl live::Outcome {
    pub(crate) fn released(self) -> Outcome {
        Outcome::Ok(match self {
            live::Outcome::Failed => return Outcome::Failed,
            live::Outcome::Open => return Outcome::Open,
            live::Outcome::Ok(told) => match told {
                live::Completion::Appended { offset } => Completion::Appended { offset },
                live::Completion::Tail { end } => Completion::Tail { end },
                live::Completion::Read { values, next } => Completion::Read { values, next },
                live::Completion::Got { value } => Completion::Got { value },
                live::Completion::Written { offset } => Completion::Put { offset: stored_offset(offset) },
                live::Completion::Compared { offset, found } => {
                    Completion::Compared { offset: stored_offset(offset), found }
                }
                live::Completion::Unreadable { reason } => Completion::Unreadable { reason },
                live::Completion::Done => unreachable!("an author's operation has no released form"),
            },
        })
    }

    /// The outcome in a result or a file, where a write without an offset has [`stored_offset`].
    pub(crate) fn of_stored(stored: Outcome) -> live::Outcome {
        let mut outcome = stored.into();
        if let live::Outcome::Ok(live::Completion::Written { offset } | live::Completion::Compared { offset, .. }) =
            &mut outcome
        {
            offset.take_if(|offset| *offset == stored_offset(None));
        }
        outcome
    }
}

impl live::Operation {
    /// `None` if the released form cannot say it.
    pub(crate) fn released(self) -> Option<Operation> {
        let live::Operation { client, ask, invoked, returned, outcome } = self;
        Some(Operation { client, ask: ask.released()?, invoked, returned, outcome: outcome.released() })
    }

    /// An operation in a result or a file.
    pub(crate) fn of_stored(stored: &Operation) -> live::Operation {
        let Operation { client, ask, invoked, returned, outcome } = stored.clone();
        live::Operation { client, ask: ask.into(), invoked, returned, outcome: live::Outcome::of_stored(outcome) }
    }

    /// The same for a history.
    pub(crate) fn all_stored(stored: &[Operation]) -> Vec<live::Operation> {
        stored.iter().map(live::Operation::of_stored).collect()
    }
}

/// The offset of a write in released types and stored formats, which always have one. No write is at 0, because a log begins with
/// a record of its own.
pub(crate) fn stored_offset(offset: Option<u64>) -> u64 {
    offset.unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_released_operation_comes_back_unchanged() {
        let pairs = [
            (Invocation::Append { values: vec![1, 2] }, Completion::Appended { offset: 3 }),
            (Invocation::Tail, Completion::Tail { end: 4 }),
            (Invocation::Read { from: 1 }, Completion::Read { values: vec![(1, 7)], next: 2 }),
            (Invocation::Get { key: 1 }, Completion::Got { value: None }),
            (Invocation::Put { key: 1, value: 2 }, Completion::Put { offset: 0 }),
            (Invocation::Put { key: 1, value: 2 }, Completion::Unreadable { reason: "no records".into() }),
            (Invocation::Cas { key: 1, from: None, to: 2 }, Completion::Compared { offset: 5, found: Some(3) }),
        ];
        for (ask, told) in pairs {
            let (invoked, returned, outcome) = (Instant(1), Some(Instant(2)), Outcome::Ok(told));
            let operation = Operation { client: ClientId(3), ask, invoked, returned, outcome };
            assert_eq!(live::Operation::from(operation.clone()).released().as_ref(), Some(&operation));
            assert_eq!(live::Operation::of_stored(&operation).released(), Some(operation));
        }
    }

    #[test]
    fn a_stored_write_of_a_whole_server_has_no_offset() {
        let outcome = live::Outcome::Ok(live::Completion::Written { offset: None });
        assert_eq!(live::Outcome::of_stored(outcome.clone().released()), outcome);
    }
}
