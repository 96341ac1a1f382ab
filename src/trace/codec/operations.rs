//! The later operations as bytes. They follow the states in a trace of version 3.
//!
//! ```text
//!  count ┤ per event: its id │ index │ 0, and an operation as in an event
//!  varint│                           │ 1, client │ name │ key │ expects │ writes │ times │ outcome ├
//! ```

use crate::history::ClientId;
use crate::history::key::{Command, Held, KeyOperation};
use crate::history::operation::{Invocation, Operation, Outcome};
use crate::trace::EventId;
use crate::trace::codec::{DecodeError, Reader, Writer};
use crate::trace::operations::{LaterOperations, OperationEvent};

impl Writer {
    pub(super) fn later_operations(&mut self, LaterOperations(events): &LaterOperations) {
        self.number(events.len() as u64);
        for OperationEvent { event, index, operation } in events {
            self.optional(event.map(|event| event.0), Writer::number);
            self.number(*index as u64);
            match operation.ask {
                Invocation::Append { .. } | Invocation::Tail | Invocation::Read { .. } => {
                    self.number(0);
                    self.operation(
                        &operation.clone().released().expect("invariant: the log's operations are released"),
                    );
                }
                Invocation::Key(KeyOperation { key, command }) => {
                    self.numbers(&[1, operation.client.0.into()]);
                    self.text(command.name());
                    self.number(key.into());
                    for value in [command.expects(), command.writes()] {
                        self.optional(value, |writer, value| writer.optional(value, Writer::number));
                    }
                    self.times(operation.invoked, operation.returned);
                    self.outcome(&operation.outcome.clone().released());
                }
            }
        }
    }
}

impl Reader<'_> {
    pub(super) fn later_operations(&mut self) -> Result<LaterOperations, DecodeError> {
        let count = self.number("count of operations")?;
        (0..count).map(|_| self.operation_event()).collect::<Result<_, _>>().map(LaterOperations)
    }

    fn operation_event(&mut self) -> Result<OperationEvent, DecodeError> {
        let event = self.optional("event id", |reader| reader.number("event id").map(EventId))?;
        let index = self.small("operation number")? as usize;
        let operation = match self.number("form of an operation")? {
            0 => Operation::of_stored(&self.operation()?),
            1 => {
                let (client, ask) = (ClientId(self.small("client")?), self.key_operation()?.into());
                let (invoked, returned) = self.times()?;
                Operation { client, ask, invoked, returned, outcome: Outcome::of_stored(self.outcome()?) }
            }
            other => return Err(self.error("form of an operation", format!("tag {other}"))),
        };
        Ok(OperationEvent { event, index, operation })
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
