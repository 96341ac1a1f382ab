//! Our own operations by key, as lines of JSON have them.

use std::fmt::{Result, Write};

use crate::history::format::line::{End, Line};
use crate::history::format::names::{Form, Values};
use crate::history::key::{Command, Held, KeyOperation};
use crate::history::name::NIL;
use crate::history::operation::offset_from_file;
use crate::history::{ClientId, Completion, Invocation, Operation, Outcome, value};
use crate::time::Instant;

/// Writes the name, the key and the arguments.
pub(super) fn write_ask(KeyOperation { key, command }: KeyOperation, line: &mut String) -> Result {
    write!(line, ",\"f\":\"{}\",\"key\":{key}", command.name())?;
    command.arguments().try_for_each(|(name, value)| write_value(name, value, line))
}

/// Writes a field with a key's value: small numbers as such, others by their names. ([`value::word`].)
pub(super) fn write_value(name: &str, value: Held, line: &mut String) -> Result {
    write!(line, ",\"{name}\":")?;
    match value {
        None => line.write_str("null"),
        Some(small) if small >> 32 == 0 => write!(line, "{small}"),
        Some(number) => {
            line.push('"');
            value::write_name(number, line)?;
            line.push('"');
            Ok(())
        }
    }
}

/// The operation of a line that one of our runs may have written, if it is a get, a put or a compare-and-set. The others
/// are read as operations on objects only, as those of other programs are.
pub(in crate::history::format) fn operation(line: &Line<'_>, values: &Values) -> Option<Operation> {
    let value = |form: Form| match form {
        Form::One(NIL) => Some(None),
        Form::One(name) => {
            let text = values.names.text(name);
            text.parse().ok().or_else(|| value::parse(text)).map(Some)
        }
        Form::Row(..) | Form::Set(..) | Form::Map(..) => None,
    };
    let key = u32::try_from(value(line.key?)??).ok()?;
    let command = match line.f.as_deref()? {
        "get" => Command::Get,
        "put" => Command::Put { value: value(line.value?)?? },
        "cas" => Command::Cas { from: value(line.from?)?, to: value(line.to?)?? },
        _ => return None,
    };
    let offset = line.offset.map(offset_from_file);
    let outcome = match (line.end_of?, command) {
        (End::Failed, _) => Outcome::Failed,
        (End::Open, _) => Outcome::Open,
        (End::Unreadable, _) => Outcome::Ok(Completion::Unreadable { reason: line.reason.as_deref()?.to_owned() }),
        (End::Ok, Command::Get) => Outcome::Ok(Completion::Got { value: value(line.value?)? }),
        (End::Ok, Command::Put { .. }) => Outcome::Ok(Completion::Written { offset: offset? }),
        (End::Ok, _) => Outcome::Ok(Completion::Compared { offset: offset?, found: value(line.found?)? }),
        (End::Refused, _) => return None,
    };
    let ask = Invocation::Key(command.on(key));
    let (client, invoked) = (ClientId(line.client?), Instant(line.invoked?));
    Some(Operation { client, ask, invoked, returned: line.returned.map(Instant), outcome })
}
