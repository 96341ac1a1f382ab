//! The later operations as bytes. They follow the states in a trace of version 3.
//!
//! ```text
//!  count ┤ per event: its id │ index │ 0, and an operation as in an event
//!  varint│                           │ 1, client │ name │ key │ expects │ writes │ times │ outcome
//!        │                           │ 2, client │ name │ text │ times │ 0 open, 1 failed or 2 done ├
//! ```

use crate::history::ClientId;
use crate::history::key::{Command, Held, KeyOperation};
use crate::history::operation::{Completion, Invocation, Operation, Outcome};
use crate::trace::codec::{DecodeError, Reader, Writer};
use crate::trace::{Event, EventId, EventKind};

impl Writer {
    pub(super) fn any_operation(&mut self, operation: &Operation) {
        match &operation.ask {
            Invocation::Append { .. } | Invocation::Tail | Invocation::Read { .. } => {
                self.number(0);
                self.operation(operation);
            }
            &Invocation::Key(KeyOperation { key, command }) => {
                self.numbers(&[1, operation.client.0.into()]);
                self.text(command.name());
                self.number(key.into());
                for value in [command.expects(), command.writes()] {
                    self.optional(value, |writer, value| writer.optional(value, Writer::number));
                }
                self.times(operation.invoked, operation.returned);
                self.outcome(&operation.outcome);
            }
            Invocation::Authored { name, text } => {
                self.numbers(&[2, operation.client.0.into()]);
                self.text(name);
                self.text(text);
                self.times(operation.invoked, operation.returned);
                let outcome = AUTHORED_OUTCOMES.iter().position(|outcome| *outcome == operation.outcome);
                self.number(outcome.expect("invariant: an author's operation has no other outcome") as u64);
            }
        }
    }
}

impl Reader<'_> {
    /// Puts each operation into its event, which has only its words.
    pub(super) fn later_operations(&mut self, events: &mut [Event]) -> Result<(), DecodeError> {
        for _ in 0..self.number("count of operations")? {
            let id = self.optional("event id", |reader| reader.number("event id").map(EventId))?;
            let (index, operation) = (self.small("operation number")? as usize, self.any_operation()?);
            if let Ok(row) = events.binary_search_by_key(&id, |event| Some(event.id)) {
                events[row].kind = EventKind::Operation { index, operation };
            }
        }
        Ok(())
    }

    pub(super) fn any_operation(&mut self) -> Result<Operation, DecodeError> {
        Ok(match self.number("form of an operation")? {
            0 => self.operation()?,
            1 => {
                let (client, ask) = (ClientId(self.small("client")?), self.key_operation()?.into());
                let (invoked, returned) = self.times()?;
                Operation { client, ask, invoked, returned, outcome: self.outcome()? }
            }
            2 => self.authored_operation()?,
            other => return Err(self.error("form of an operation", format!("tag {other}"))),
        })
    }

    fn authored_operation(&mut self) -> Result<Operation, DecodeError> {
        let client = ClientId(self.small("client")?);
        let ask = Invocation::Authored { name: self.text("name of an operation")?, text: self.text("description")? };
        let ((invoked, returned), tag) = (self.times()?, self.small("outcome")?);
        let outcome = AUTHORED_OUTCOMES.get(tag as usize).ok_or_else(|| self.error("outcome", format!("tag {tag}")))?;
        Ok(Operation { client, ask, invoked, returned, outcome: outcome.clone() })
    }

    fn key_operation(&mut self) -> Result<KeyOperation, DecodeError> {
        let (name, key) = (self.text("name of an operation")?, self.small("key")?);
        let (expects, writes) = (self.optional("value", Reader::held)?, self.optional("value", Reader::held)?);
        let command = Command::parse(&name, expects, writes);
        command.map(|command| command.on(key)).ok_or_else(|| self.error("operation on a key", format!("{name:?}")))
    }

    fn held(&mut self) -> Result<Held, DecodeError> {
        self.optional("value", |reader| reader.number("value"))
    }
}

const AUTHORED_OUTCOMES: &[Outcome] = &[Outcome::Open, Outcome::Failed, Outcome::Ok(Completion::Done)];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::time::Instant;
    use crate::trace::{Place, codec};

    #[test]
    fn operations_are_read_as_written_and_damage_is_no_panic() {
        let commands = [Command::Delete, Command::Get, Command::Put { value: 7 }, Command::Cas { from: None, to: 8 }];
        let of_keys = commands.map(|command| (command.on(3).into(), Outcome::Ok(command.completion(Some(5)))));
        let authored = Invocation::Authored { name: "transfer".to_owned(), text: "5 to b".to_owned() };
        let others = [(Invocation::Tail, Outcome::Failed), (authored, Outcome::Ok(Completion::Done))];
        let events = (0..).zip(of_keys.into_iter().chain(others)).map(|(index, (ask, outcome))| {
            let operation =
                Operation { client: ClientId(2), ask, invoked: Instant(1), returned: Some(Instant(9)), outcome };
            let kind = EventKind::Operation { index, operation };
            Event { id: EventId(index as u64), cause: None, at: Instant(9), place: Place::Client(2), kind }
        });
        let events = Vec::from_iter(events);
        let bytes = codec::encode(&events);
        assert_eq!(codec::decode(&bytes), Ok(events));
        for at in 0..bytes.len() {
            assert!(codec::decode_with_states(&bytes[..at]).is_err(), "cut at {at}");
            let mut damaged = bytes.clone();
            damaged[at] ^= 1;
            assert_ne!(codec::decode_with_states(&damaged), codec::decode_with_states(&bytes), "flipped at {at}");
        }
    }
}
