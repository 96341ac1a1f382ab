//! Writes an operation of a run as a line of JSON. `lines` describes the format, and reads it.

use std::fmt::Write;

use crate::history::format::keys;
use crate::history::operation::offset_in_file;
use crate::history::{Completion, Invocation, Operation, Outcome, value};

/// Writes the line of an operation.
pub fn write(index: usize, operation: &Operation, line: &mut String) {
    // A string takes everything.
    let _ = write_line(index, operation, line);
}

fn write_line(index: usize, operation: &Operation, line: &mut String) -> std::fmt::Result {
    let Operation { client, ask, invoked, returned, outcome } = operation;
    write!(line, "{{\"index\":{index},\"client\":{client},\"invoked\":{},\"returned\":", invoked.0)?;
    match returned {
        Some(at) => write!(line, "{}", at.0)?,
        None => line.push_str("null"),
    }
    match ask {
        Invocation::Append { values } => {
            line.push_str(",\"f\":\"append\",\"values\":[");
            for (place, &value) in values.iter().enumerate() {
                line.push_str(if place == 0 { "\"" } else { ",\"" });
                value::write_name(value, line)?;
                line.push('"');
            }
            line.push(']');
        }
        Invocation::Tail => line.push_str(",\"f\":\"tail\""),
        Invocation::Read { from } => write!(line, ",\"f\":\"read\",\"from\":{from}")?,
        Invocation::Key(operation) => keys::write_ask(*operation, line)?,
        Invocation::Authored { name, text } => {
            line.push_str(",\"f\":\"workload\",\"operation\":");
            write_text(name, line)?;
            line.push_str(",\"description\":");
            write_text(text, line)?;
        }
    }
    match outcome {
        Outcome::Ok(told) => write_told(told, line)?,
        Outcome::Failed => line.push_str(",\"outcome\":\"failed\""),
        Outcome::Open => line.push_str(",\"outcome\":\"open\""),
    }
    line.push_str("}\n");
    Ok(())
}

fn write_told(told: &Completion, line: &mut String) -> std::fmt::Result {
    let word = if let Completion::Unreadable { .. } = told { "unreadable" } else { "ok" };
    write!(line, ",\"outcome\":\"{word}\"")?;
    match told {
        Completion::Appended { offset } => write!(line, ",\"offset\":{offset}"),
        Completion::Done => Ok(()),
        Completion::Tail { end } => write!(line, ",\"end\":{end}"),
        Completion::Read { values, next } => {
            line.push_str(",\"values\":[");
            for (place, &(offset, value)) in values.iter().enumerate() {
                write!(line, "{}[{offset},\"", if place == 0 { "" } else { "," })?;
                value::write_name(value, line)?;
                line.push_str("\"]");
            }
            write!(line, "],\"next\":{next}")
        }
        Completion::Got { value } => keys::write_value("value", *value, line),
        Completion::Written { offset } => write!(line, ",\"offset\":{}", offset_in_file(*offset)),
        Completion::Compared { offset, found } => {
            keys::write_value("found", *found, line)?;
            write!(line, ",\"offset\":{}", offset_in_file(*offset))
        }
        Completion::Unreadable { reason } => {
            line.push_str(",\"reason\":");
            write_text(reason, line)
        }
    }
}

fn write_text(text: &str, line: &mut String) -> std::fmt::Result {
    line.push('"');
    for letter in text.chars() {
        match letter {
            '"' | '\\' => {
                line.push('\\');
                line.push(letter);
            }
            control if control < ' ' => write!(line, "\\u{:04x}", u32::from(control))?,
            other => line.push(other),
        }
    }
    line.push('"');
    Ok(())
}
