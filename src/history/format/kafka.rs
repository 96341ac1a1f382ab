//! Histories of Jepsen's Kafka workload, which Maelstrom runs too: as maps in EDN or JSON, or as the lines of a log.
//!
//! ```text
//! {:process 0, :type :ok, :f :assign, :value [3 4], :seek-to-beginning? true}
//! {:process 0, :type :ok, :f :txn, :value [[:send 3 [7 12]] [:poll {4 [[0 1] [2 2]]}]], :rebalance-log [{:keys [4]}]}
//! ```
//!
//! A send has its key, and then its value, or its offset and value. A poll has offsets and values for each key. The first
//! operation of a client decides whether a file is such a history.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use crate::history::format::allowance::Allowance;
use crate::history::format::body::Body;
use crate::history::format::edn::{Cursor, Syntax};
use crate::history::format::fields::{elements, entries, open, shut, wrong};
use crate::history::format::import::{detect, is_json, text_of};
use crate::history::format::jepsen::KINDS;
use crate::history::format::nemesis::Fault;
use crate::history::format::number::{integer, natural};
use crate::history::format::operation_kind::Kind;
use crate::history::format::parse_error::{Bad, ParseError, ParseErrorKind, newlines};
use crate::history::format::skipped::{Skipped, SkippedKind};
use crate::history::format::unknown_fields::{NAMES_MAX, UnknownField, is_harmless};
use crate::history::format::{Format, Hints, Order, jepsen_log};
use crate::history::name::Name;
use crate::history::objects::{Clock, Names};
use crate::history::topics::Ending;
use crate::history::topics::recorded::{KafkaHistory, KafkaOperation, Moment, Step};

/// A file with such a history.
#[derive(Debug)]
pub(crate) struct KafkaFile {
    pub history: KafkaHistory,
    pub format: Format,
    pub clock: Clock,
    pub faults: Vec<Fault>,
    pub notes: Vec<ParseError>,
    pub unknown_fields: Vec<UnknownField>,
}

impl KafkaFile {
    /// A moment on the clock of the file.
    pub fn stamp(&self, moment: Moment) -> u64 {
        moment.time.filter(|_| self.clock == Clock::Nanoseconds).unwrap_or(moment.line.into())
    }
}

/// Returns `None` for any other file, also for one that is broken before its first operation.
pub(crate) fn read(bytes: &[u8], hints: &Hints, allowance: &Allowance<'_>) -> Option<Result<KafkaFile, ParseError>> {
    let text = text_of(bytes, allowance).ok().filter(|text| text.len() <= u32::MAX as usize)?;
    let (format, beside) = (hints.format.or_else(|| detect(&text).ok())?, &allowance.beside(text.len()));
    let mut reader = Reader { bytes: &text, line: 1, ..Reader::default() };
    let read = match format {
        Format::Edn | Format::PorcupineKv | Format::Json => reader.read_maps(beside),
        Format::JepsenLog | Format::EtcdLog => reader.read_lines(beside),
        Format::Columns | Format::Lines => return None,
    };
    let first = reader.first?;
    let flag = hints.model.map(|_| "--model").or((hints.order == Some(Order::Times)).then_some("--order times"));
    let refused = flag.map(|flag| wrong(first, format!("{flag} does not apply to a history of the Kafka workload")));
    if let Some(bad) = refused.or(read.err()) {
        return Some(Err(bad.located(&text)));
    }
    let Reader { history, mut passed, lacks_times, .. } = reader;
    let clock = if lacks_times { Clock::Lines } else { Clock::Nanoseconds };
    let nemesis = std::mem::take(&mut passed.nemesis);
    let positions = nemesis.positions(&[], |at: &u32| *at);
    let faults = nemesis.into_faults(&text, clock, positions);
    let unknown_fields = passed.unknown_fields.located(&text);
    Some(Ok(KafkaFile { history, format, clock, faults, unknown_fields, notes: passed.notes(&text) }))
}

#[derive(Default)]
struct Reader<'b> {
    bytes: &'b [u8],
    syntax: Option<Syntax>,
    history: KafkaHistory,
    passed: Skipped,
    /// The place of the first operation, if it is one of this workload.
    first: Option<usize>,
    /// The line at the place `counted_to`.
    line: u32,
    counted_to: usize,
    lacks_times: bool,
    /// The operation that each process has invoked and not completed.
    open: BTreeMap<u32, usize>,
    /// Keys and values.
    sent: BTreeSet<(Name, Name)>,
    kept_bytes: usize,
}

/// An invocation or a completion, with a cursor at each of its fields.
#[derive(Default)]
struct Fields<'b> {
    process: Option<Cursor<'b>>,
    kind: Option<Cursor<'b>>,
    f: Option<Cursor<'b>>,
    value: Option<Cursor<'b>>,
    time: Option<Cursor<'b>>,
    seeks: Option<Cursor<'b>>,
    rebalances: Option<Cursor<'b>>,
    /// The names of the fields that may change the verdict.
    unknown: Vec<Vec<u8>>,
}

impl<'b> Reader<'b> {
    fn read_maps(&mut self, allowance: &'b Allowance<'b>) -> Result<(), Bad> {
        let syntax = *self.syntax.insert(if is_json(self.bytes) { Syntax::Json } else { Syntax::Edn });
        let body = Body::find(self.bytes, syntax, allowance, &mut self.passed)?;
        let (mut cursor, mut closes) =
            (Cursor::new(&self.bytes[..body.end], body.start, syntax, allowance), Vec::new());
        self.history.tells_rebalances = true;
        while body.next_map(&mut cursor, syntax, &mut closes)? {
            cursor.allow(self.kept_bytes)?;
            let (at, mut fields) = (cursor.at(), Fields::default());
            entries(&mut cursor, syntax, |name, cursor| {
                let field = match name {
                    b"process" => &mut fields.process,
                    b"type" => &mut fields.kind,
                    b"f" => &mut fields.f,
                    b"value" => &mut fields.value,
                    b"time" => &mut fields.time,
                    b"seek-to-beginning?" => &mut fields.seeks,
                    b"rebalance-log" => &mut fields.rebalances,
                    _ => {
                        if !is_harmless(name) && fields.unknown.len() <= NAMES_MAX {
                            fields.unknown.push(name.to_vec());
                        }
                        return cursor.skip();
                    }
                };
                if field.replace(cursor.clone()).is_some() {
                    let what = format!("the key {} is twice in the map", String::from_utf8_lossy(name));
                    return Err(Bad { at: cursor.at(), wrong: ParseErrorKind::Twice { what } });
                }
                cursor.skip()
            })?;
            self.on_event(at, fields)?;
        }
        Ok(())
    }

    fn read_lines(&mut self, allowance: &'b Allowance<'b>) -> Result<(), Bad> {
        for (line, place) in jepsen_log::lines(self.bytes) {
            allowance.check(line.start, self.kept_bytes)?;
            let Some(place) = place else {
                self.passed.add(line.start, SkippedKind::Line, b"");
                continue;
            };
            let mut cursor = Cursor::new(&self.bytes[..line.end], place, Syntax::Edn, allowance);
            let mut fields = Fields::default();
            for field in [&mut fields.process, &mut fields.kind, &mut fields.f] {
                cursor.peek()?;
                *field = Some(cursor.clone());
                cursor.token();
            }
            self.on_event(place, Fields { value: Some(cursor), ..fields })?;
        }
        Ok(())
    }

    fn on_event(&mut self, at: usize, fields: Fields<'b>) -> Result<(), Bad> {
        let missing = |what| Bad { at, wrong: ParseErrorKind::Missing { what } };
        let (process, name, time) = (word(&fields.process)?, word(&fields.f)?, natural(&word(&fields.time)?));
        if *process == *b"nemesis" {
            // In a log, the value of the nemesis need not be EDN.
            let value = fields.value.map_or(&[][..], |mut cursor| {
                let (rest, start) = (cursor.rest(), cursor.at());
                if self.syntax.is_some() && cursor.skip().is_ok() { &rest[..cursor.at() - start] } else { rest }
            });
            self.passed.nemesis.add(at, time, &name, &String::from_utf8_lossy(value.trim_ascii()));
            return Ok(());
        }
        if process.is_empty() && name.is_empty() && fields.kind.is_none() && fields.value.is_none() {
            self.passed.add(at, SkippedKind::Entry, b"");
            return Ok(());
        }
        let f = FUNCTIONS.into_iter().find(|known| known.as_bytes() == &*name);
        if self.first.is_none() && f.is_some_and(|f| is_of_workload(f, fields.value.clone())) {
            self.first = Some(at);
        }
        let f_cursor = fields.f.as_ref().ok_or_else(|| missing(":f"))?;
        let f = f.filter(|_| self.first.is_some()).ok_or_else(|| f_cursor.wrong(EXPECTED_FUNCTIONS))?;
        let process_cursor = fields.process.as_ref().ok_or_else(|| missing(":process"))?;
        let process = natural(&process).and_then(|number| u32::try_from(number).ok());
        let process = process.ok_or_else(|| process_cursor.wrong("the number of a process, or :nemesis"))?;
        let kind_cursor = fields.kind.as_ref().ok_or_else(|| missing(":type"))?;
        let outcome = match Kind::parse(&word(&fields.kind)?).ok_or_else(|| kind_cursor.wrong(KINDS))? {
            Kind::Invoke => None,
            Kind::Ok => Some(Ending::Ok),
            Kind::Fail => Some(Ending::Failed),
            Kind::Info => Some(Ending::Unknown),
        };
        self.line += newlines(&self.bytes[std::mem::replace(&mut self.counted_to, at)..at]) as u32;
        self.lacks_times |= time.is_none();
        let mut told = KafkaOperation {
            process,
            f,
            steps: Vec::new(),
            keys: Vec::new(),
            seeks_to_beginning: *word(&fields.seeks)? == *b"true",
            outcome: outcome.unwrap_or_default(),
            invoked: Moment { event: self.history.events.len() as u32, line: self.line, time },
            completed: None,
        };
        // These are the operations whose fields could be conditions or answers.
        if matches!(f, "send" | "poll" | "txn" | "assign" | "subscribe") {
            fields.unknown.iter().for_each(|name| self.passed.unknown_fields.add(at, name));
        }
        self.read_arguments(&mut told, fields)?;
        let index = if outcome.is_some() { self.complete(at, told)? } else { self.invoke(at, told)? };
        self.history.events.push(index as u32);
        self.kept_bytes += BYTES_PER_EVENT;
        Ok(())
    }

    fn read_arguments(&mut self, told: &mut KafkaOperation, fields: Fields<'b>) -> Result<(), Bad> {
        let syntax = self.syntax.unwrap_or(Syntax::Edn);
        match (told.f, fields.value) {
            ("send" | "poll" | "txn", Some(mut cursor)) => {
                elements(&mut cursor, STEPS, |cursor| {
                    self.read_step(cursor, syntax).map(|step| told.steps.push(step))
                })?;
            }
            ("assign" | "subscribe", Some(mut cursor)) => return self.read_keys(&mut cursor, &mut told.keys),
            _ => {}
        }
        let Some(mut cursor) = fields.rebalances else { return Ok(()) };
        elements(&mut cursor, "a vector of rebalances", |cursor| {
            entries(cursor, syntax, |name, cursor| match name {
                b"keys" => self.read_keys(cursor, &mut told.keys),
                _ => cursor.skip(),
            })
        })
    }

    fn read_keys(&mut self, cursor: &mut Cursor<'_>, keys: &mut Vec<Name>) -> Result<(), Bad> {
        elements(cursor, "a vector of keys", |cursor| name(cursor, &mut self.history.keys).map(|key| keys.push(key)))
    }

    fn read_step(&mut self, cursor: &mut Cursor<'_>, syntax: Syntax) -> Result<Step, Bad> {
        let close = open(cursor, STEP)?;
        cursor.peek()?;
        let start = cursor.clone();
        let step = match &*cursor.word()? {
            b"send" => {
                self.kept_bytes += BYTES_PER_SEND;
                let key = name(cursor, &mut self.history.keys)?;
                let (offset, value) = match cursor.peek()? {
                    Some(b'[' | b'(') => pair(cursor, &mut self.history.values)?,
                    _ => (None, name(cursor, &mut self.history.values)?),
                };
                Step::Send { key, value, offset }
            }
            b"poll" if cursor.peek()? == Some(close) => Step::BlankPoll,
            b"poll" => Step::Poll(self.read_polled(cursor, syntax)?),
            _ => return Err(start.wrong(":send or :poll")),
        };
        shut(cursor, close).map(|()| step)
    }

    fn read_polled(&mut self, cursor: &mut Cursor<'_>, syntax: Syntax) -> Result<Vec<Polled>, Bad> {
        let mut polled = Vec::new();
        entries(cursor, syntax, |key, cursor| {
            let (key, mut records) = (self.history.keys.name(&String::from_utf8_lossy(key)), Vec::new());
            elements(cursor, "a vector of records such as [[0 1] [2 2]]", |cursor| {
                let at = cursor.at();
                let (offset, value) = pair(cursor, &mut self.history.values)?;
                records.push((offset.ok_or_else(|| wrong(at, "a polled record has no offset".to_owned()))?, value));
                self.kept_bytes += BYTES_PER_POLLED;
                cursor.allow(self.kept_bytes)
            })?;
            polled.push((key, records));
            Ok(())
        })?;
        Ok(polled)
    }

    fn invoke(&mut self, at: usize, told: KafkaOperation) -> Result<usize, Bad> {
        let (index, process) = (self.history.operations.len(), told.process);
        if let Some(open) = self.open.insert(process, index) {
            let line = self.history.operations[open].invoked.line;
            return Err(wrong(at, format!("process {process} invokes an operation, but that of line {line} is open")));
        }
        if let Some((key, value)) = sends(&told).find(|&send| !self.sent.insert(send)) {
            let (key, value) = (self.history.keys.text(key), self.history.values.text(value));
            return Err(wrong(at, format!("value {value} is sent to key {key} again, expected unique values")));
        }
        self.history.operations.push(told);
        Ok(index)
    }

    fn complete(&mut self, at: usize, told: KafkaOperation) -> Result<usize, Bad> {
        let process = told.process;
        let index = self.open.remove(&process);
        let index =
            index.ok_or_else(|| wrong(at, format!("process {process} completes an operation without its :invoke")))?;
        let operation = &mut self.history.operations[index];
        // An operation that did not succeed may lack its value.
        let is_blank = told.steps.is_empty() && told.outcome != Ending::Ok;
        if told.f != operation.f || !is_blank && !sends(&told).eq(sends(operation)) {
            let line = operation.invoked.line;
            return Err(wrong(
                at,
                format!("this completion has another :f or other sends than its :invoke in line {line}"),
            ));
        }
        (operation.outcome, operation.completed) = (told.outcome, Some(told.invoked));
        operation.seeks_to_beginning |= told.seeks_to_beginning;
        if !is_blank {
            operation.steps = told.steps;
            operation.steps.shrink_to_fit();
        }
        if !told.keys.is_empty() {
            operation.keys = told.keys;
        }
        Ok(index)
    }
}

type Polled = (Name, Vec<(u64, Name)>);

/// Other workloads have `poll` and `txn` too, so their first step decides.
fn is_of_workload(f: &str, value: Option<Cursor<'_>>) -> bool {
    let has_step = |mut cursor: Cursor<'_>| {
        let is_nested = open(&mut cursor, STEPS).is_ok() && open(&mut cursor, STEP).is_ok();
        is_nested && cursor.word().is_ok_and(|word| matches!(&*word, b"send" | b"poll"))
    };
    !matches!(f, "poll" | "txn") || value.is_some_and(has_step)
}

fn sends(operation: &KafkaOperation) -> impl Iterator<Item = (Name, Name)> {
    operation.steps.iter().filter_map(|step| match *step {
        Step::Send { key, value, .. } => Some((key, value)),
        Step::Poll(_) | Step::BlankPoll => None,
    })
}

/// The word in a field; empty if it is absent.
fn word<'b>(field: &Option<Cursor<'b>>) -> Result<Cow<'b, [u8]>, Bad> {
    field.clone().map_or(Ok(Cow::Borrowed(&[])), |mut cursor| cursor.word())
}

/// Reads a key or a value. The text "1" is the number 1, because JSON has only texts as the keys of maps.
fn name(cursor: &mut Cursor<'_>, names: &mut Names) -> Result<Name, Bad> {
    match cursor.peek()? {
        None | Some(b'[' | b'(' | b'{' | b'#' | b']' | b')' | b'}') => {
            Err(cursor.wrong("a number, a text or a keyword"))
        }
        _ => Ok(names.name(&String::from_utf8_lossy(&cursor.word()?))),
    }
}

/// Reads an offset and a value. Kafka's clients write -1 for an unknown offset.
fn pair(cursor: &mut Cursor<'_>, values: &mut Names) -> Result<(Option<u64>, Name), Bad> {
    let close = open(cursor, "an offset and a value, such as [7 12]")?;
    cursor.peek()?;
    let start = cursor.clone();
    let offset = match cursor.token() {
        b"nil" | b"null" => None,
        token if integer(token) == Some(-1) => None,
        token => Some(natural(token).ok_or_else(|| start.wrong("an offset"))?),
    };
    let value = name(cursor, values)?;
    shut(cursor, close).map(|()| (offset, value))
}

const FUNCTIONS: [&str; 7] = ["send", "poll", "txn", "assign", "subscribe", "crash", "debug-topic-partitions"];
const EXPECTED_FUNCTIONS: &str = ":send, :poll, :txn, :assign, :subscribe, :crash or :debug-topic-partitions";
const STEPS: &str = "a vector of steps such as [[:send 3 12] [:poll]]";
const STEP: &str = "a step such as [:send 3 12] or [:poll]";

/// The memory for the history and for the model, by measurement. The invocation and the completion of a send both count.
const BYTES_PER_EVENT: usize = 192;
const BYTES_PER_SEND: usize = 256;
const BYTES_PER_POLLED: usize = 32;
