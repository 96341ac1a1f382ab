//! A trace as text: the last causes of a violation in one column per place, an event a line, an event as JSON.

use std::collections::BTreeSet;
use std::fmt::Write;

use serde::Serialize;
use serde_json::{Map, Value};

use crate::text::plain;
use crate::trace::event::DiskChange;
use crate::trace::{Event, EventKind, Place, words};

/// Columns of a terminal that a timeline fills at most.
const WIDTH: usize = 120;
/// Columns of the time, its gap included.
const TIME_WIDTH: usize = 14;
/// Lines that one event may take.
const LINES_MAX: usize = 4;

/// A table of the last violation and the events that led to it, `count` in all, with a column for each node or client.
/// If the chain of causes is shorter, the latest earlier events of the same places are added. Routine disk operations are
/// left out. In a trace without a violation, the last event takes its place.
pub fn last_causes(events: &[Event], count: usize) -> String {
    let is_violation = |event: &Event| matches!(event.kind, EventKind::Violated(_));
    let Some(last) = events.iter().rposition(is_violation).or(events.len().checked_sub(1)) else {
        return String::new();
    };
    table(&causes(events, last, count))
}

/// One event, one line: `12.345s  n1  note: high watermark 7`.
pub fn line(event: &Event) -> String {
    format!(
        "{:<12}  {:<5}  {}",
        event.at.to_string(),
        words::place(event.place),
        plain::line(words::with_fields(event))
    )
}

/// A line of `events.jsonl`. The fields that may be absent belong to one kind of event, but for `cause`.
#[derive(Default, Serialize)]
struct EventLine {
    /// The virtual time, in nanoseconds.
    at_ns: u64,
    /// The event that led to this one.
    #[serde(skip_serializing_if = "Option::is_none")]
    cause: Option<u64>,
    /// The kind of fault; absent for a step of the scenario.
    #[serde(skip_serializing_if = "Option::is_none")]
    fault: Option<&'static str>,
    /// The fields of a message that was sent, if it was decoded.
    #[serde(skip_serializing_if = "Map::is_empty")]
    fields: Map<String, Value>,
    /// The sender of a message that arrived.
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<String>,
    id: u64,
    /// How often the node had started before.
    #[serde(skip_serializing_if = "Option::is_none")]
    incarnation: Option<u32>,
    kind: &'static str,
    /// The name of a message that was sent, if it was decoded.
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<String>,
    /// The name of a node's note.
    #[serde(skip_serializing_if = "Option::is_none")]
    note: Option<&'static str>,
    /// The number of the operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    operation: Option<usize>,
    /// A node, a client or the world.
    place: String,
    /// The violated property.
    #[serde(skip_serializing_if = "Option::is_none")]
    property: Option<String>,
    /// The receiver of a message that was sent or lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    to: Option<String>,
    /// The event in words.
    what: String,
}

/// One event as one line of JSON.
pub fn json_line(event: &Event) -> String {
    let mut line = EventLine {
        at_ns: event.at.0,
        cause: event.cause.map(|cause| cause.0),
        id: event.id.0,
        kind: kind(&event.kind),
        place: words::place(event.place),
        what: words::event(event),
        ..EventLine::default()
    };
    match &event.kind {
        EventKind::Sent { to, message } => {
            line.to = Some(words::place(*to));
            line.message = message.name();
            line.fields = message.fields();
        }
        EventKind::Lost { to, .. } => line.to = Some(words::place(*to)),
        EventKind::Received { from, .. } => line.from = Some(words::place(*from)),
        EventKind::Note(note) => line.note = Some(note.name()),
        EventKind::Fault(act) => line.fault = act.kind.map(|kind| kind.name()),
        EventKind::Started { incarnation, .. } => line.incarnation = Some(*incarnation),
        EventKind::Operation { index, .. } => line.operation = Some(*index),
        EventKind::Violated(violation) => line.property = Some(violation.property.to_owned()),
        _ => {}
    }
    serde_json::to_string(&line).expect("invariant: names are keys, and the line is written to a string")
}

/// The name of a kind of event.
pub fn kind(kind: &EventKind) -> &'static str {
    match kind {
        EventKind::Sent { .. } => "sent",
        EventKind::Received { .. } => "received",
        EventKind::Lost { .. } => "lost",
        EventKind::Disk(_) => "disk",
        EventKind::Note(_) => "note",
        EventKind::Tick => "tick",
        EventKind::Fault(_) => "fault",
        EventKind::Started { .. } => "started",
        EventKind::Down { .. } => "down",
        EventKind::Operation { .. } => "operation",
        EventKind::State(_) => "state",
        EventKind::Violated(_) => "violated",
    }
}

/// The rows of the causes of the event `last`, the nearest first, without routine disk operations. A disk operation that is
/// the direct cause stays, because the violation was found in what it did.
pub(crate) fn chain(events: &[Event], last: usize) -> impl Iterator<Item = usize> {
    let cause = move |&row: &usize| {
        let found = events.binary_search_by_key(&events[row].cause?, |event| event.id).ok();
        // An altered trace may name a later event as the cause.
        found.filter(|&found| found < row)
    };
    let direct = cause(&last);
    std::iter::successors(direct, cause).filter(move |&row| Some(row) == direct || !is_routine_disk(&events[row].kind))
}

/// Whether an event is a disk operation that does not shorten the log.
fn is_routine_disk(kind: &EventKind) -> bool {
    matches!(kind, EventKind::Disk(operation) if operation.change() != DiskChange::LogShortened)
}

fn causes(events: &[Event], last: usize, count: usize) -> Vec<&Event> {
    let mut chosen: BTreeSet<usize> = chain(events, last).take(count.saturating_sub(1)).chain([last]).collect();
    let places: BTreeSet<Place> = chosen.iter().map(|&row| events[row].place).collect();
    for (row, event) in events[..last].iter().enumerate().rev() {
        if chosen.len() >= count {
            break;
        }
        if places.contains(&event.place) && !is_routine_disk(&event.kind) {
            chosen.insert(row);
        }
    }
    chosen.into_iter().map(|row| &events[row]).collect()
}

/// These events, in one column per node or client.
pub fn table(events: &[&Event]) -> String {
    // A violation is no column of its own: it is what the others lead to.
    let is_violation = |event: &&&Event| matches!(event.kind, EventKind::Violated(_));
    let places: BTreeSet<Place> = events.iter().filter(|event| !is_violation(event)).map(|event| event.place).collect();
    let places: Vec<Place> = places.into_iter().collect();
    let width = (WIDTH - TIME_WIDTH) / places.len().max(1);
    let mut text = format!("{:<TIME_WIDTH$}", "time");
    for place in &places {
        write!(text, "{:<width$}", words::place(*place)).expect("invariant: writing to a string succeeds");
    }
    end_line(&mut text);
    for event in events {
        let (before, room) = match places.iter().position(|place| *place == event.place) {
            Some(column) if !is_violation(&event) => (column * width, width.saturating_sub(2).max(1)),
            _ => (0, WIDTH - TIME_WIDTH),
        };
        for (index, part) in wrapped(&plain::line(words::event(event)), room).iter().enumerate() {
            let time = if index == 0 { event.at.to_string() } else { String::new() };
            write!(text, "{time:<TIME_WIDTH$}{:before$}{part}", "").expect("invariant: writing to a string succeeds");
            end_line(&mut text);
        }
    }
    text
}

fn end_line(text: &mut String) {
    text.truncate(text.trim_end_matches(' ').len());
    text.push('\n');
}

/// The text in lines of at most `width` characters, broken at blanks where there are any.
fn wrapped(text: &str, width: usize) -> Vec<String> {
    let mut lines = Vec::from_iter(textwrap::wrap(text, plain::wrapping(width)).into_iter().map(String::from));
    if lines.len() > LINES_MAX {
        lines.truncate(LINES_MAX);
        let line = lines.last_mut().expect("invariant: there is always a line");
        while line.chars().count() >= width {
            line.pop();
        }
        line.push('…');
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_are_kept_whole_where_they_fit() {
        assert_eq!(wrapped("high watermark 7", 9), ["high", "watermark", "7"]);
        assert_eq!(wrapped("0123456789ab cd", 8), ["01234567", "89ab cd"]);
        assert_eq!(wrapped("a b c d e f", 1), ["a", "b", "c", "…"]);
    }
}
