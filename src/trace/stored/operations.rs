//! The operations of clients. An event could hold those on the log, a get, a put and a compare-and-set.
//!
//! From the first other operation of a run on, its events have only words, and the operations follow the states:
//!
//! ```text
//!  count ┤ per event: its id │ index │ 0, and an operation as in an event
//!  varint│                           │ 1, client │ name │ key │ expects │ writes │ times │ outcome
//!        │                           │ 2, client │ name │ text │ times │ 0 open, 1 failed or 2 done ├
//! ```

use crate::history::key::Command;
use crate::history::operation::offset_from_file;
use crate::history::{ClientId, Completion, Invocation, Operation, Outcome};
use crate::trace::codec::coded::Coded;
use crate::trace::codec::{DecodeError, Reader};
use crate::trace::{Event, EventId, EventKind};

/// Reads the operation of an event.
pub(super) fn read_of_event(reader: &mut Reader<'_>) -> Result<Operation, DecodeError> {
    read_with(reader, invocation, outcome)
}

/// Reads the later operations, and puts each into its event.
pub(super) fn read_later(reader: &mut Reader<'_>, events: &mut [Event]) -> Result<(), DecodeError> {
    for _ in 0..reader.number("count of operations")? {
        let id = reader.optional("event id", |reader| reader.number("event id").map(EventId))?;
        let index = reader.small("operation number")? as usize;
        let operation = match reader.number("form of an operation")? {
            0 => read_of_event(reader)?,
            1 => read_with(reader, key_invocation, outcome)?,
            2 => read_with(reader, authored_invocation, authored_outcome)?,
            other => return Err(reader.error("form of an operation", format!("tag {other}"))),
        };
        if let Ok(row) = events.binary_search_by_key(&id, |event| Some(event.id)) {
            events[row].kind = EventKind::Operation { index, operation };
        }
    }
    Ok(())
}

fn read_with(
    reader: &mut Reader<'_>,
    read_invocation: fn(&mut Reader<'_>) -> Result<Invocation, DecodeError>,
    read_outcome: fn(&mut Reader<'_>) -> Result<Outcome, DecodeError>,
) -> Result<Operation, DecodeError> {
    let (client, ask) = (ClientId(reader.small("client")?), read_invocation(reader)?);
    let (invoked, returned) = Coded::read(reader)?;
    Ok(Operation { client, ask, invoked, returned, outcome: read_outcome(reader)? })
}

fn invocation(reader: &mut Reader<'_>) -> Result<Invocation, DecodeError> {
    Ok(match reader.number("question")? {
        0 => Invocation::Append { values: Vec::read(reader)? },
        1 => Invocation::Tail,
        2 => Invocation::Read { from: reader.number("offset")? },
        3 => Invocation::get(reader.small("key")?),
        4 => Invocation::put(reader.small("key")?, reader.number("value")?),
        5 => {
            let (key, to) = (reader.small("key")?, reader.number("value")?);
            Invocation::cas(key, Option::read(reader)?, to)
        }
        other => return Err(reader.error("question", format!("tag {other}"))),
    })
}

fn key_invocation(reader: &mut Reader<'_>) -> Result<Invocation, DecodeError> {
    let (name, key) = (reader.text("name of an operation")?, reader.small("key")?);
    let (expects, writes) = Coded::read(reader)?;
    let command = Command::parse(&name, expects, writes);
    command.map(|command| command.on(key).into()).ok_or_else(|| reader.error("operation on a key", format!("{name:?}")))
}

fn authored_invocation(reader: &mut Reader<'_>) -> Result<Invocation, DecodeError> {
    Ok(Invocation::Authored { name: reader.text("name of an operation")?, text: reader.text("description")? })
}

fn outcome(reader: &mut Reader<'_>) -> Result<Outcome, DecodeError> {
    Ok(Outcome::Ok(match reader.number("outcome")? {
        0 => return Ok(Outcome::Open),
        1 => return Ok(Outcome::Failed),
        2 => Completion::Appended { offset: reader.number("offset")? },
        3 => Completion::Tail { end: reader.number("offset")? },
        4 => Completion::Read { next: reader.number("offset")?, values: Vec::read(reader)? },
        5 => Completion::Unreadable { reason: reader.text("reason")? },
        6 => Completion::Got { value: Option::read(reader)? },
        7 => Completion::Written { offset: offset_from_file(reader.number("offset")?) },
        8 => Completion::Compared { offset: offset_from_file(reader.number("offset")?), found: Option::read(reader)? },
        other => return Err(reader.error("outcome", format!("tag {other}"))),
    }))
}

fn authored_outcome(reader: &mut Reader<'_>) -> Result<Outcome, DecodeError> {
    match reader.number("outcome")? {
        0 => Ok(Outcome::Open),
        1 => Ok(Outcome::Failed),
        2 => Ok(Outcome::Ok(Completion::Done)),
        other => Err(reader.error("outcome", format!("tag {other}"))),
    }
}
