//! A history in EDN, a map a line, as Jepsen's stores have it: `:index :time :type :process :f :value`.
//!
//! Times are nanoseconds. An operation with an unknown outcome is `:info`, and its process never acts again. Faults belong to
//! the `:nemesis`. Keys are registers: `:read`, `:write` and `:cas` with `[key value]`, as in `jepsen.independent`; a
//! compare-and-set that found another value is `:fail`, with `:error [:found value]`. The log has `:append` (its values, and
//! `:offset` once it is there), `:tail` (the end) and `:poll` (`:from` an offset: pairs of offset and value, and `:next`).
//!
//! An answer that no log or key can have given is `:ok` with `:unreadable` instead of the value read. A write has no such answer:
//! its outcome is unknown (`:info`), and a read that is added beside it returns `[key :unreadable]`, a value that was never
//! written. So every checker of registers refuses the history.
//!
//! `kraftbed check` reads the file back and gives the same verdict as for `history.jsonl`, except that it checks the order in which
//! a producer sent its appends only with `--model producer`. The first line marks the file as kraftbed's: reads of nil are
//! observations, and values are appended to one log. `:client` names the client of a process.
//!
//! Left out: all events that are neither a client's nor a fault.

use std::fmt::Write;

use crate::history::key::{Held, KeyOperation};
use crate::history::operation::offset_in_file;
use crate::history::operation::{Completion, Invocation, Operation, Outcome};
use crate::history::value;
use crate::report::export::processes::{OperationEvent, OperationStep, Processes, has_model, is_write_in_doubt};
use crate::trace::{Event, EventKind};

pub(super) fn write(events: &[Event]) -> String {
    let mut lines = Lines::default();
    lines.add(0, ":type :info, :process :nemesis, :f :kraftbed-history, :value 1");
    let mut processes = Processes::of(events);
    for event in events.iter().filter(has_model) {
        match (&event.kind, processes.follow(event)) {
            (_, Some(step)) => {
                lines.add(event.at.0, &of_client(&step));
                if let Some(refuted) = refuted(&step, &mut processes) {
                    refuted.iter().for_each(|told| lines.add(event.at.0, told));
                }
            }
            (EventKind::Fault(act), None) => {
                let f = act.kind.map_or("script".to_owned(), |kind| kind.name().replace('_', "-"));
                lines.add(
                    event.at.0,
                    &format!(":type :info, :process :nemesis, :f :{f}, :value {}", text(&act.to_string())),
                );
            }
            _ => {}
        }
    }
    lines.out
}

#[derive(Default)]
struct Lines {
    out: String,
    index: usize,
}

impl Lines {
    fn add(&mut self, time: u64, told: &str) {
        writeln!(self.out, "{{:index {}, :time {time}, {told}}}", self.index).expect(WRITES);
        self.index += 1;
    }
}

fn of_client(step: &OperationStep<'_>) -> String {
    let OperationStep { moment, process, operation, .. } = step;
    let (f, asked) = asked(&operation.ask);
    let (kind, value, more) = match (moment, &operation.outcome) {
        (OperationEvent::Asked, _) => ("invoke", asked, String::new()),
        (OperationEvent::Over, Outcome::Open) => ("info", asked, String::new()),
        (OperationEvent::Over, Outcome::Failed) => ("fail", asked, String::new()),
        (OperationEvent::Over, Outcome::Ok(told)) => answered(operation, told, asked),
    };
    let client = operation.client;
    format!(":type :{kind}, :process {process}, :client {client}, :f :{f}, :value {value}{more}")
}

/// A read, by another process, of a value that was never written; it follows a write with an impossible answer.
fn refuted(step: &OperationStep<'_>, processes: &mut Processes) -> Option<[String; 2]> {
    let OperationStep { moment: OperationEvent::Over, operation, .. } = step else { return None };
    let key = operation.ask.on_key().filter(|_| is_write_in_doubt(operation))?.key;
    let (process, client) = (processes.another(), operation.client);
    let read =
        |kind, value| format!(":type :{kind}, :process {process}, :client {client}, :f :read, :value [{key} {value}]");
    Some([read("invoke", "nil"), read("ok", ":unreadable")])
}

/// The name and the value of an invocation.
fn asked(ask: &Invocation) -> (&'static str, String) {
    match ask {
        Invocation::Append { values } => ("append", list(values.iter().map(|value| name(*value)))),
        Invocation::Authored { .. } => unreachable!("an export leaves out an author's operations"),
        Invocation::Tail => ("tail", "nil".to_owned()),
        Invocation::Read { from } => ("poll", format!("{{:from {from}}}")),
        Invocation::Key(KeyOperation { key, command }) => match (command.expects(), command.writes()) {
            (_, None) => ("read", format!("[{key} nil]")),
            (None, Some(value)) => ("write", format!("[{key} {}]", held(value))),
            (Some(from), Some(to)) => ("cas", format!("[{key} [{} {}]]", held(from), held(to))),
        },
    }
}

/// The type, the value and the further keys of a completion.
fn answered(operation: &Operation, told: &Completion, asked: String) -> (&'static str, String, String) {
    let on_key = operation.ask.on_key();
    let read = |value: &str| on_key.map_or(value.to_owned(), |asked| format!("[{} {value}]", asked.key));
    let impossible = |reason: &str| {
        let error = format!(", :error {}", text(reason));
        if is_write_in_doubt(operation) { ("info", asked.clone(), error) } else { ("ok", read(":unreadable"), error) }
    };
    match told {
        Completion::Unreadable { reason } => impossible(reason),
        _ if !operation.ask.is_answered_by(told) => impossible("another answer"),
        Completion::Appended { offset } => ("ok", asked, format!(", :offset {offset}")),
        Completion::Done => unreachable!("an export leaves out an author's operations"),
        Completion::Tail { end } => ("ok", end.to_string(), String::new()),
        Completion::Read { values, next } => {
            let pairs = values.iter().map(|(offset, value)| format!("[{offset} {}]", name(*value)));
            ("ok", list(pairs), format!(", :next {next}"))
        }
        Completion::Got { value } => ("ok", read(&held(*value)), String::new()),
        Completion::Compared { found, .. } if on_key.is_some_and(|asked| asked.command.is_refused_by(told)) => {
            ("fail", asked, format!(", :error [:found {}]", held(*found)))
        }
        Completion::Written { offset } | Completion::Compared { offset, .. } => {
            ("ok", asked, format!(", :offset {}", offset_in_file(*offset)))
        }
    }
}

fn name(number: u64) -> String {
    format!("\"{}\"", value::name(number))
}

/// The value of a key: small numbers as such, others by their names, as in `history.jsonl`.
fn held(value: Held) -> String {
    match value {
        None => "nil".to_owned(),
        Some(small) if small >> 32 == 0 => small.to_string(),
        Some(number) => name(number),
    }
}

fn list(items: impl Iterator<Item = String>) -> String {
    format!("[{}]", items.collect::<Vec<_>>().join(" "))
}

/// A string of EDN.
fn text(text: &str) -> String {
    let mut out = String::from("\"");
    for c in text.chars() {
        match c {
            '"' | '\\' => out.extend(['\\', c]),
            '\n' => out.push_str("\\n"),
            c if c.is_control() => out.push('\u{fffd}'),
            c => out.push(c),
        }
    }
    out.push('"');
    out
}

const WRITES: &str = "invariant: writing to a string succeeds";
