//! A history for Porcupine: calls and returns in their order, with all other events as annotations.
//!
//! ```text
//! {"version":1,"unit":"ns",
//!  "events":[{"kind":"call","id":0,"client":3,"time":1200,"value":{"f":"append","values":["c3-0"]}},
//!            {"kind":"return","id":0,"client":3,"time":3400,"value":{"ok":{"offset":7}}}, …],
//!  "annotations":[{"tag":"n1","start":900,"end":5000,"description":"leader of epoch 2"}, …]}
//! ```
//!
//! Porcupine needs a return for every operation. An operation with an unknown outcome returns after everything else,
//! `{"open":true}`: its step allows both that it happened and that it did not. A failed operation is left out, for it did not
//! happen. Clients are processes, one for each operation that a client has under way at a time.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::Value;

use crate::history::key::KeyOperation;
use crate::history::operation::offset_in_file;
use crate::history::operation::{Completion, Invocation, Outcome};
use crate::history::value;
use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::report::export::processes::{OperationEvent, Processes, has_model};
use crate::report::schema::compact;
use crate::sort::IntoMap;
use crate::time::Instant;
use crate::trace::{Event, EventKind, Place, words};

pub(super) fn write(events: &[Event]) -> String {
    let end = events.last().map_or(Instant::ZERO, |event| event.at);
    format!(
        "{{\"version\":1,\"unit\":\"ns\",\"events\":[{}],\"annotations\":[{}]}}\n",
        lines(&calls_and_returns(events, end)),
        lines(&annotations(events, end))
    )
}

/// A call or a return.
#[derive(Serialize)]
struct Line<'a> {
    /// The process.
    client: usize,
    /// The number of the operation.
    id: usize,
    kind: &'static str,
    time: u64,
    value: Told<'a>,
}

/// The operation of a call, or the answer of a return.
#[derive(Serialize)]
#[serde(untagged)]
enum Told<'a> {
    Asked(Asked),
    Answered { ok: Answered<'a> },
    Open { open: bool },
}

#[derive(Serialize)]
#[serde(tag = "f", rename_all = "lowercase")]
enum Asked {
    Append {
        values: Vec<String>,
    },
    Tail,
    Read {
        from: u64,
    },
    /// The name as `f`, the key and the arguments.
    #[serde(untagged)]
    OnKey(BTreeMap<&'static str, Value>),
}

#[derive(Serialize)]
#[serde(untagged)]
enum Answered<'a> {
    Written { offset: u64 },
    Tail { end: u64 },
    Read { next: u64, values: Vec<(u64, String)> },
    Got { value: Option<String> },
    Compared { found: Option<String>, offset: u64 },
    Unreadable { unreadable: &'a str },
}

/// A moment or a span beside the history.
#[derive(Serialize)]
struct Annotation {
    description: String,
    end: u64,
    start: u64,
    tag: String,
}

/// Items of a list, a line each.
fn lines(items: &[impl Serialize]) -> String {
    let lines: Vec<String> = items.iter().map(compact).collect();
    if lines.is_empty() { String::new() } else { format!("\n{}\n", lines.join(",\n")) }
}

fn calls_and_returns<'e>(events: &'e [Event], end: Instant) -> Vec<Line<'e>> {
    let failed: BTreeSet<usize> = events.iter().filter_map(failed).collect();
    let mut processes = Processes::of(events);
    let mut out = Vec::new();
    let mut open: BTreeMap<usize, usize> = BTreeMap::new();
    for event in events.iter().filter(has_model) {
        let Some(step) = processes.follow(event) else { continue };
        if failed.contains(&step.index) {
            continue;
        }
        let value = match (step.moment, &step.operation.outcome) {
            (OperationEvent::Asked, _) => Told::Asked(asked(&step.operation.ask)),
            (OperationEvent::Over, Outcome::Ok(told)) => Told::Answered { ok: answered(told) },
            (OperationEvent::Over, _) => {
                open.insert(step.index, step.process);
                continue;
            }
        };
        out.push(line(step.moment, step.index, step.process, event.at, value));
    }
    open.extend(processes.under_way().filter(|(index, _)| !failed.contains(index)));
    let returns = open
        .into_iter()
        .map(|(index, process)| line(OperationEvent::Over, index, process, end, Told::Open { open: true }));
    out.extend(returns);
    out
}

/// The number of an operation that did not happen, where an event says so.
fn failed(event: &Event) -> Option<usize> {
    match &event.kind {
        EventKind::Operation { index, operation } if operation.outcome == Outcome::Failed => Some(*index),
        _ => None,
    }
}

fn line(moment: OperationEvent, id: usize, client: usize, at: Instant, value: Told<'_>) -> Line<'_> {
    let kind = if moment == OperationEvent::Asked { "call" } else { "return" };
    Line { client, id, kind, time: at.0, value }
}

fn asked(ask: &Invocation) -> Asked {
    match ask {
        Invocation::Append { values } => Asked::Append { values: names(values) },
        Invocation::Authored { .. } => unreachable!("an export leaves out an author's operations"),
        Invocation::Tail => Asked::Tail,
        Invocation::Read { from } => Asked::Read { from: *from },
        Invocation::Key(KeyOperation { key, command }) => {
            let arguments = command.arguments().map(|(name, value)| (name, value.map(value::word).into()));
            Asked::OnKey(arguments.chain([("f", command.name().into()), ("key", (*key).into())]).into_map())
        }
    }
}

fn answered(told: &Completion) -> Answered<'_> {
    match told {
        Completion::Appended { offset } => Answered::Written { offset: *offset },
        Completion::Written { offset } => Answered::Written { offset: offset_in_file(*offset) },
        Completion::Done => unreachable!("an export leaves out an author's operations"),
        Completion::Tail { end } => Answered::Tail { end: *end },
        Completion::Read { values, next } => {
            let values = values.iter().map(|&(offset, value)| (offset, value::name(value))).collect();
            Answered::Read { next: *next, values }
        }
        Completion::Got { value } => Answered::Got { value: value.map(value::word) },
        Completion::Compared { offset, found } => {
            Answered::Compared { found: found.map(value::word), offset: offset_in_file(*offset) }
        }
        Completion::Unreadable { reason } => Answered::Unreadable { unreadable: reason },
    }
}

fn names(values: &[u64]) -> Vec<String> {
    values.iter().map(|value| value::name(*value)).collect()
}

/// Faults as moments; leaderships, and times at which a node was down, as spans.
fn annotations(events: &[Event], end: Instant) -> Vec<Annotation> {
    let mut out = Vec::new();
    let mut spans: BTreeMap<Place, (Instant, String)> = BTreeMap::new();
    for event in events {
        let begun = match &event.kind {
            EventKind::Fault(_) => {
                out.push(annotation("faults", event.at, event.at, &words::event(event)));
                continue;
            }
            EventKind::Note(Note::Became { role, epoch, .. }) => {
                (*role == RoleKind::Leader).then(|| format!("leader of epoch {epoch}"))
            }
            EventKind::Down { .. } => Some(words::event(event)),
            EventKind::Started { .. } => None,
            _ => continue,
        };
        if let Some((since, what)) = spans.remove(&event.place) {
            out.push(annotation(&words::place(event.place), since, event.at, &what));
        }
        if let Some(what) = begun {
            spans.insert(event.place, (event.at, what));
        }
    }
    out.extend(spans.iter().map(|(place, (since, what))| annotation(&words::place(*place), *since, end, what)));
    out
}

fn annotation(tag: &str, start: Instant, end: Instant, what: &str) -> Annotation {
    Annotation { description: what.to_owned(), end: end.0, start: start.0, tag: tag.to_owned() }
}
