//! When the faults are over, each key of a whole server holds a value that no acknowledged write has replaced.
//!
//! A write replaces the missing key, each write that had returned before its invocation, and the value that it has compared with.
//! A delete is a write of nil, and clients delete a key at most once.
//!
//! Source: the Raft paper, section 5.3: committed entries are durable.

use std::collections::BTreeMap;

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::servers::Kind;
use crate::check::server_event::ServerEvent;
use crate::check::{BuiltIn, Description, Evidence, Interests, Violation};
use crate::history::key::{Held, word};
use crate::history::operation::Operation;

#[derive(Debug, Default)]
pub(crate) struct AckedPutsSurvive {
    /// The writes of each key, with their indexes and values. The history has ended when they are collected.
    writes: BTreeMap<u32, Vec<(usize, Held)>>,
    keys: u64,
}

impl AckedPutsSurvive {
    fn judge(&self, key: u32, found: Held, history: &[Operation]) -> Option<Kind> {
        let mut writes = self.writes.get(&key).into_iter().flatten();
        let source = writes.clone().find(|(_, value)| *value == found).map(|(index, _)| *index);
        if found.is_some() && source.is_none() {
            return Some(Kind::KeyHasUnwrittenValue { key, value: word(found) });
        }
        let replaces = |write: &Operation| {
            source.is_none_or(|source| history[source].precedes(write))
                // A write that has compared with nil may have come before the delete.
                || found.is_some() && write.ask.on_key().is_some_and(|write| write.command.expects() == Some(found))
        };
        let &(lost, value) =
            writes.find(|(index, _)| history[*index].returned.is_some() && replaces(&history[*index]))?;
        let operations = source.into_iter().chain([lost]).collect();
        Some(Kind::AcknowledgedPutLost { key, value: word(value), found_value: word(found), operations })
    }
}

impl BuiltIn for AckedPutsSurvive {
    const DESCRIPTION: Description = Description {
        name: "acked_puts_survive",
        statement: "When faults are over, a whole server has each acknowledged write, or a later one (Raft paper, section 5.3).",
        needs: &[Evidence::KEYS],
        ..Description::OF_SERVERS
    };

    fn interests(&self) -> Interests {
        Interests::SERVER
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ObservedEvent::Server { event, history } = seen.observation.what else { return Ok(()) };
        let ServerEvent::LastValues { key, found, .. } = *event else { return Ok(()) };
        if self.keys == 0 {
            for (index, operation) in history.iter().enumerate() {
                let Some((key, value)) = operation.written() else { continue };
                self.writes.entry(key).or_default().push((index, value));
            }
        }
        self.keys += 1;
        // A write that any node still has is a matter of `replicas_agree`.
        let wrong: Option<Vec<Kind>> = found.iter().map(|(_, value)| self.judge(key, *value, history)).collect();
        wrong.and_then(|mut kinds| kinds.pop()).map_or(Ok(()), |kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.keys
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::check::fixture::Stage;
    use crate::check::fixture::servers::{delete, put};
    use crate::history::key::Command;
    use crate::history::operation::{Completion, Outcome};

    fn ends_with(value: Option<u64>) -> Result<(), String> {
        let refused = Operation { outcome: Outcome::Failed, ..put(5, 8, Some(9)) };
        let history = [put(1, 0, None), put(2, 1, Some(2)), put(3, 3, Some(6)), put(4, 5, Some(7)), refused];
        let event = ServerEvent::LastValues { key: 0, found: &[(0, value)], waited: Duration::ZERO };
        Stage::of(AckedPutsSurvive::default(), 1).serve(0, event, &history)
    }

    #[test]
    fn an_open_or_concurrent_write_may_be_the_last() {
        for value in [1, 3, 4] {
            ends_with(Some(value)).unwrap();
        }
    }

    #[test]
    fn a_deleted_key_is_missing_until_it_is_written_again() {
        let create = |invoked, returned| Operation {
            ask: Command::Cas { from: None, to: 1 }.on(0).into(),
            outcome: Outcome::Ok(Completion::Compared { offset: None, found: None }),
            ..put(1, invoked, Some(returned))
        };
        let ends_with = |value, history: &[Operation]| {
            let event = ServerEvent::LastValues { key: 0, found: &[(0, value)], waited: Duration::ZERO };
            Stage::of(AckedPutsSurvive::default(), 1).serve(0, event, history)
        };
        ends_with(None, &[create(0, 1), delete(2, Some(3))]).unwrap();
        for value in [None, Some(1)] {
            ends_with(value, &[create(0, 1), delete(2, None)]).unwrap();
            ends_with(value, &[create(0, 3), delete(1, Some(2))]).unwrap();
        }
        let returned = ends_with(Some(1), &[create(0, 1), delete(2, Some(3))]).unwrap_err();
        assert!(returned.starts_with("the write of nil to key 0 was acknowledged and is lost"), "{returned}");
        let refused = Operation { outcome: Outcome::Failed, ..delete(2, Some(3)) };
        for history in [[delete(0, Some(1)), create(2, 3)], [create(0, 1), refused]] {
            assert!(ends_with(None, &history).unwrap_err().starts_with("the write of 1 to key 0"));
        }
    }

    #[test]
    fn a_missing_replaced_or_refused_value() {
        assert!(ends_with(None).unwrap_err().starts_with("the write of 2 to key 0 was acknowledged and is lost"));
        assert!(ends_with(Some(2)).unwrap_err().starts_with("the write of 3 to key 0"));
        assert!(ends_with(Some(5)).unwrap_err().contains("which was refused"));
    }
}
