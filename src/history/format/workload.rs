//! Reads a history of any workload, and keeps its values as the file has them.
//!
//! Events come as maps in EDN or JSON, or as the lines of a log. In `jsonl`, a line has both events of an operation, and the times
//! give their order.

use std::collections::BTreeMap;

use crate::history::format::allowance::Allowance;
use crate::history::format::body::Body;
use crate::history::format::clock::FileClock;
use crate::history::format::edn::{Cursor, Syntax};
use crate::history::format::event::UNTIMED;
use crate::history::format::fields::{entries, wrong};
use crate::history::format::import::{detect, is_json, text_of};
use crate::history::format::jepsen::{KINDS, NAMES_SHOWN};
use crate::history::format::names::{Form, NOTHING, Values};
use crate::history::format::operation_kind::Kind;
use crate::history::format::parse_error::{Bad, ParseError, ParseErrorKind, newlines};
use crate::history::format::skipped::{Skipped, SkippedKind};
use crate::history::format::times::{self, Times};
use crate::history::format::unknown_fields::{NAMES_MAX, is_harmless};
use crate::history::format::{Format, Hints, Order, jepsen_log};
use crate::history::name::Name;
use crate::history::objects::{Clock, Names};
use crate::history::topics::Ending;
use crate::history::topics::recorded::Moment;
use crate::history::workload::recorded::{Recorded, RecordedOperation, Told};
use crate::sort::Sort;

/// The fields that the reader keeps beside the value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fields {
    /// It keeps none, and notes the unknown ones.
    Usual,
    All,
}

pub(crate) fn read(
    bytes: &[u8],
    hints: &Hints,
    kept: Fields,
    allowance: &Allowance<'_>,
) -> Result<Recorded, ParseError> {
    let text = text_of(bytes, allowance)?;
    read_text(&text, hints, kept, &allowance.beside(text.len())).map_err(|bad| bad.located(&text))
}

fn read_text(text: &[u8], hints: &Hints, kept: Fields, allowance: &Allowance<'_>) -> Result<Recorded, Bad> {
    if text.len() > u32::MAX as usize {
        return Err(Bad { at: 0, wrong: ParseErrorKind::TooLarge });
    }
    let format = hints.format.map_or_else(|| detect(text), Ok)?;
    let mut passed = Skipped::default();
    let mut reader = FileClock::read(&mut passed, |clock, passed| {
        let mut reader = Reader::new(text, format, kept);
        match format {
            Format::Edn | Format::PorcupineKv | Format::Json | Format::Lines => {
                reader.read_maps(clock, passed, allowance)
            }
            Format::JepsenLog | Format::EtcdLog => reader.read_lines(passed, allowance),
            Format::Columns => Err(Bad::expected(0, "EDN, JSON or the lines of a log", "a history in columns")),
        }
        .map(|()| reader)
    })?;
    reader.order(hints.order)?;
    let is_timed = reader.events.iter().all(|event| event.time.is_some()) && reader.times.are_nanoseconds();
    let clock = if is_timed { Clock::Nanoseconds } else { Clock::Lines };
    let events = reader.events.len();
    let operations = reader.pair(&mut passed)?;
    let nemesis = std::mem::take(&mut passed.nemesis);
    let positions = nemesis.positions(&[], |at: &u32| *at);
    let faults = nemesis.into_faults(text, clock, positions);
    let unknown_fields = passed.unknown_fields.located(text);
    Ok(Recorded {
        operations,
        events,
        values: reader.values,
        format,
        clock,
        faults,
        notes: passed.notes(text),
        unknown_fields,
    })
}

struct Reader<'b> {
    text: &'b [u8],
    format: Format,
    kept: Fields,
    values: Values,
    /// The clients as the file writes them.
    clients: Names,
    times: Times,
    events: Vec<Event>,
    /// The line at the place `counted_to`.
    line: u32,
    counted_to: usize,
}

/// An invocation or a completion.
#[derive(Clone)]
struct Event {
    at: u32,
    line: u32,
    client: Name,
    kind: Kind,
    f: Name,
    told: Told,
    time: Option<u64>,
    is_final: bool,
}

/// A map or a line, as far as it is read.
#[derive(Default)]
struct Entry {
    process: Option<Name>,
    client: Option<Name>,
    kind: Option<Kind>,
    f: Option<Name>,
    value: Option<Form>,
    fields: Vec<(Name, Form)>,
    /// The names of the fields that are not kept, and that may change the verdict.
    unknown: Vec<Vec<u8>>,
    time: Option<u64>,
    returned: Option<u64>,
    is_final: bool,
}

impl<'b> Reader<'b> {
    fn new(text: &'b [u8], format: Format, kept: Fields) -> Reader<'b> {
        let (values, clients, times) = (Values::with_maps(), Names::new(), Times::default());
        Reader { text, format, kept, values, clients, times, events: Vec::new(), line: 1, counted_to: 0 }
    }

    fn read_maps(&mut self, clock: &mut FileClock, passed: &mut Skipped, allowance: &Allowance<'_>) -> Result<(), Bad> {
        let syntax = if is_json(self.text) || self.format == Format::Lines { Syntax::Json } else { Syntax::Edn };
        let body = Body::find(self.text, syntax, allowance, passed)?;
        let mut cursor = Cursor::new(&self.text[..body.end], body.start, syntax, allowance);
        let mut closes = Vec::new();
        while body.next_map(&mut cursor, syntax, &mut closes)? {
            cursor.allow(self.kept_bytes())?;
            let (at, mut entry) = (cursor.at(), Entry::default());
            entries(&mut cursor, syntax, |name, cursor| {
                match (name, self.format == Format::Lines) {
                    (b"kraftbed_history", true) => cursor.skip()?,
                    (b"clock", true) => {
                        clock.set(cursor.clone(), passed)?;
                        cursor.skip()?;
                    }
                    (b"invoked", true) => entry.time = clock.time(cursor)?,
                    (b"returned", true) => entry.returned = clock.time(cursor)?,
                    (b"outcome", true) => self.read_outcome(cursor, &mut entry)?,
                    // Only in events do these fields have a meaning.
                    (b"type" | b"time", true) => self.read_other(name, cursor, &mut entry, passed)?,
                    _ => self.read_field(name, cursor, &mut entry, passed)?,
                }
                Ok(())
            })?;
            self.keep(at, entry, passed)?;
        }
        Ok(())
    }

    fn read_lines(&mut self, passed: &mut Skipped, allowance: &Allowance<'_>) -> Result<(), Bad> {
        for (line, place) in jepsen_log::lines(self.text) {
            allowance.check(line.start, self.kept_bytes())?;
            let Some(at) = place else {
                passed.add(line.start, SkippedKind::Line, b"");
                continue;
            };
            let mut cursor = Cursor::new(&self.text[..line.end], at, Syntax::Edn, allowance);
            let mut entry = Entry::default();
            for name in ["process", "type", "f"] {
                self.read_field(name.as_bytes(), &mut cursor, &mut entry, passed)?;
            }
            if self.is_nemesis(&entry) {
                // In a log, the value of the nemesis need not be EDN.
                entry.value = Some(self.values.token(String::from_utf8_lossy(cursor.rest()).trim()));
            } else if cursor.peek()?.is_some() {
                entry.value = Some(cursor.form(&mut self.values)?);
                self.read_error(cursor, &mut entry);
            }
            self.keep(at, entry, passed)?;
        }
        Ok(())
    }

    fn read_field(
        &mut self,
        name: &[u8],
        cursor: &mut Cursor<'_>,
        entry: &mut Entry,
        passed: &mut Skipped,
    ) -> Result<(), Bad> {
        cursor.peek()?;
        let start = cursor.clone();
        let is_repeated = match name {
            b"process" => entry.process.replace(self.clients.name(&String::from_utf8_lossy(&cursor.word()?))).is_some(),
            b"client" => entry.client.replace(self.clients.name(&String::from_utf8_lossy(&cursor.word()?))).is_some(),
            b"type" => entry.kind.replace(Kind::parse(&cursor.word()?).ok_or_else(|| start.wrong(KINDS))?).is_some(),
            b"f" => entry.f.replace(self.values.names.name(&String::from_utf8_lossy(&cursor.word()?))).is_some(),
            b"value" => entry.value.replace(cursor.form(&mut self.values)?).is_some(),
            b"time" => {
                let time = self.times.read(cursor)?.filter(|time| *time != UNTIMED);
                std::mem::replace(&mut entry.time, time).is_some()
            }
            b"final?" | b"final" => std::mem::replace(&mut entry.is_final, *cursor.word()? == *b"true"),
            _ => {
                self.read_other(name, cursor, entry, passed)?;
                false
            }
        };
        let twice =
            || ParseErrorKind::Twice { what: format!("the key {} is twice in the map", String::from_utf8_lossy(name)) };
        if is_repeated { Err(Bad { at: start.at(), wrong: twice() }) } else { Ok(()) }
    }

    /// Reads a field that only a model of the user can understand.
    fn read_other(
        &mut self,
        name: &[u8],
        cursor: &mut Cursor<'_>,
        entry: &mut Entry,
        passed: &mut Skipped,
    ) -> Result<(), Bad> {
        if self.kept == Fields::All {
            let name = self.values.names.name(&String::from_utf8_lossy(name));
            entry.fields.push((name, cursor.form(&mut self.values)?));
            return Ok(());
        }
        if !matches!(name, b"index" | b"error" | b"exception") {
            passed.add(cursor.at(), SkippedKind::Key, name);
        }
        if !is_harmless(name) && entry.unknown.len() <= NAMES_MAX {
            entry.unknown.push(name.to_vec());
        }
        cursor.skip()
    }

    /// Keeps the rest of a log's line as the field `error`: as a value if it is one, and else as a text.
    fn read_error(&mut self, mut cursor: Cursor<'_>, entry: &mut Entry) {
        let text = cursor.rest().trim_ascii();
        if self.kept == Fields::All && !text.is_empty() {
            let value = cursor.form(&mut self.values).ok().filter(|_| cursor.rest().trim_ascii().is_empty());
            let error = value.unwrap_or_else(|| self.values.text(&String::from_utf8_lossy(text)));
            entry.fields.push((self.values.names.name("error"), error));
        }
    }

    /// Reads the outcome of a line of `jsonl`. A model of the user gets the two special ones as a field.
    fn read_outcome(&mut self, cursor: &mut Cursor<'_>, entry: &mut Entry) -> Result<(), Bad> {
        let mut after = cursor.clone();
        let (kind, word) = match (&*after.word()?, self.kept) {
            (b"refused", Fields::All) => (Kind::Fail, "refused"),
            (b"unreadable", Fields::All) => (Kind::Ok, "unreadable"),
            _ => return outcome(cursor).map(|kind| entry.kind = Some(kind)),
        };
        cursor.skip()?;
        entry.kind = Some(kind);
        entry.fields.push((self.values.names.name("outcome"), self.values.text(word)));
        Ok(())
    }

    fn is_nemesis(&self, entry: &Entry) -> bool {
        entry.process.is_some_and(|process| self.clients.text(process) == "nemesis")
    }

    /// Keeps the events of a client. Elle's files may leave out the name of the operation, and the process.
    fn keep(&mut self, at: usize, entry: Entry, passed: &mut Skipped) -> Result<(), Bad> {
        let value = entry.value.unwrap_or(NOTHING);
        if self.is_nemesis(&entry) {
            let f = entry.f.map_or("nemesis", |f| self.values.names.text(f));
            passed.nemesis.add(at, entry.time, f.as_bytes(), &self.values.spelled(value));
            return Ok(());
        }
        let client = entry.process.or(entry.client);
        if client.is_none() && entry.kind.is_none() && entry.f.is_none() && entry.value.is_none() {
            if self.format != Format::Lines {
                passed.add(at, SkippedKind::Entry, b"");
            }
            return Ok(());
        }
        let missing = |what| Bad { at, wrong: ParseErrorKind::Missing { what } };
        entry.unknown.iter().for_each(|name| passed.unknown_fields.add(at, name));
        let is_of_line = self.format == Format::Lines;
        let kind = entry.kind.ok_or_else(|| missing(if is_of_line { "outcome" } else { ":type" }))?;
        let f = entry.f.or_else(|| matches!(value, Form::Row(..)).then(|| self.values.names.name("txn")));
        self.line += newlines(&self.text[std::mem::replace(&mut self.counted_to, at)..at]) as u32;
        let event = Event {
            at: at as u32,
            line: self.line,
            client: client.unwrap_or_else(|| self.clients.name("0")),
            kind,
            f: f.ok_or_else(|| missing(":f"))?,
            told: Told { value, fields: entry.fields },
            time: entry.time,
            is_final: entry.is_final,
        };
        if !is_of_line {
            self.events.push(event);
            return Ok(());
        }
        let invoked = entry.time.ok_or_else(|| missing("invoked"))?;
        self.events.push(Event { kind: Kind::Invoke, ..event.clone() });
        match entry.returned {
            Some(returned) if returned < invoked => return Err(Bad { at, wrong: ParseErrorKind::Backwards }),
            None if kind == Kind::Ok => return Err(missing("returned")),
            None if kind == Kind::Info => {}
            returned => self.events.push(Event { time: returned.or(entry.time), ..event }),
        }
        Ok(())
    }

    /// Puts the events into their order. Of events at one time, the invocations come first.
    fn order(&mut self, order: Option<Order>) -> Result<(), Bad> {
        if order == Some(Order::Times) || self.format == Format::Lines {
            if let Some(untimed) = self.events.iter().find(|event| event.time.is_none()) {
                return Err(Bad { at: untimed.at as usize, wrong: ParseErrorKind::Missing { what: ":time" } });
            }
            let is_late = |event: &Event| self.format == Format::Lines && event.kind != Kind::Invoke;
            let mut events = std::mem::take(&mut self.events);
            events.sort_stable_by_key(|event| (event.time, is_late(event)));
            self.events = events;
        } else if order.is_none() {
            let times = self.events.iter().map(|event| (event.at, event.time.unwrap_or(UNTIMED)));
            times::agree(self.text, times, self.times)?;
        }
        Ok(())
    }

    fn pair(&mut self, passed: &mut Skipped) -> Result<Vec<RecordedOperation>, Bad> {
        let first = self.events.first().ok_or(Bad { at: 0, wrong: ParseErrorKind::NoOperation })?.at as usize;
        let processes = self.processes(first, passed);
        let mut operations: Vec<RecordedOperation> = Vec::with_capacity(self.events.len() / 2);
        // The open operations: by client, or by line where a client may have several.
        let mut open = BTreeMap::<u32, usize>::new();
        for (number, event) in std::mem::take(&mut self.events).into_iter().enumerate() {
            let (at, process) = (event.at as usize, processes[event.client as usize]);
            let caller = if self.format == Format::Lines { event.at } else { event.client };
            let moment = Moment { event: number as u32, line: event.line, time: event.time };
            if event.kind == Kind::Invoke {
                if let Some(earlier) = open.insert(caller, operations.len()) {
                    let line = operations[earlier].invoked.line as usize;
                    return Err(Bad { at, wrong: ParseErrorKind::AsksTwice { process, line } });
                }
                let Event { f, told: asked, is_final, .. } = event;
                let (outcome, answered, completed) = (Ending::Unknown, None, None);
                operations.push(RecordedOperation {
                    process,
                    f,
                    outcome,
                    asked,
                    answered,
                    invoked: moment,
                    completed,
                    is_final,
                });
                continue;
            }
            let index = open.remove(&caller).ok_or(Bad { at, wrong: ParseErrorKind::NeverAsked { process } })?;
            let operation = &mut operations[index];
            if operation.f != event.f {
                let line = operation.invoked.line;
                return Err(wrong(at, format!("this completion has another :f than its :invoke in line {line}")));
            }
            operation.outcome = match event.kind {
                Kind::Ok => Ending::Ok,
                Kind::Fail => Ending::Failed,
                Kind::Info | Kind::Invoke => Ending::Unknown,
            };
            operation.is_final |= event.is_final;
            (operation.answered, operation.completed) = (Some(event.told), Some(moment));
        }
        Ok(operations)
    }

    /// The number of each client, by its name. Clients that have no number get the first free ones.
    fn processes(&self, first_event: usize, passed: &mut Skipped) -> Vec<u32> {
        let texts = Vec::from_iter((0..self.clients.len()).map(|name| self.clients.text(name as Name)));
        let mut free =
            texts.iter().filter_map(|text| text.parse::<u32>().ok()).max().map_or(0, |last| last.saturating_add(1));
        let mut named = Vec::new();
        let number = |text: &&str| match text.parse() {
            Ok(number) => number,
            Err(_) if matches!(*text, "nil" | "nemesis") => 0,
            Err(_) => {
                named.push(format!("{free} is {text}"));
                let next = free.saturating_add(1);
                std::mem::replace(&mut free, next)
            }
        };
        let numbers = texts.iter().map(number).collect();
        if !named.is_empty() {
            let more = if named.len() > NAMES_SHOWN { ", and so on" } else { "" };
            named.truncate(NAMES_SHOWN);
            passed.note(first_event, format!("clients have names here: {}{more}", named.join(", ")));
        }
        numbers
    }

    fn kept_bytes(&self) -> usize {
        self.values.kept_bytes() + self.events.len() * BYTES_PER_EVENT
    }
}

/// Reads the outcome of a line of `jsonl`.
fn outcome(cursor: &mut Cursor<'_>) -> Result<Kind, Bad> {
    let start = cursor.clone();
    match &*cursor.word()? {
        b"ok" => Ok(Kind::Ok),
        b"failed" => Ok(Kind::Fail),
        b"open" => Ok(Kind::Info),
        _ => Err(start.wrong("ok, failed or open")),
    }
}

/// The memory of an event, and of its half of the operation.
const BYTES_PER_EVENT: usize = size_of::<Event>() + size_of::<RecordedOperation>() / 2;
