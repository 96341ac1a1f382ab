//! Our own format: JSON lines, one operation each, written by every run and read back without loss.
//!
//! ```text
//! {"kraftbed_history":1,"clock":"nanoseconds"}
//! {"index":0,"client":3,"invoked":1200,"returned":3400,"f":"append","values":["c3-0","c3-1"],"outcome":"ok","offset":7}
//! {"index":1,"client":4,"invoked":1300,"returned":null,"f":"append","values":["c4-0"],"outcome":"open"}
//! {"index":2,"client":4,"invoked":1400,"returned":1500,"f":"tail","outcome":"ok","end":9}
//! {"index":3,"client":5,"invoked":1600,"returned":1700,"f":"read","from":7,"outcome":"ok","values":[[7,"c3-0"],[8,"c3-1"]],"next":9}
//! {"index":4,"client":5,"invoked":1800,"returned":1900,"f":"tail","outcome":"unreadable","reason":"bytes that are no records"}
//! ```
//!
//! The first line may be missing. With `"producers":true` in it, the log is judged as model `producer` unless another is asked for.
//! `invoked` and `returned` are times of one clock, in the header's unit or else in nanoseconds; `returned` is `null` for an
//! operation that was never answered. `outcome`:
//!
//! | | |
//! |---|---|
//! | `ok` | it happened between `invoked` and `returned` |
//! | `failed` | it did not happen and never will |
//! | `open` | it may happen at any time after `invoked`, or never |
//! | `refused` | of a `cas`: it found something other than what it expected |
//! | `unreadable` | it was answered with what nothing could have answered, for a `reason` |
//!
//! Values of a log are numbers below 2⁶⁴ or `c3-17`, value 17 of client 3; `foreign-…` is one that no client appended. An operation
//! on an object has a `key`, if there are several of them, and a `value`:
//!
//! ```text
//! {"client":1,"invoked":10,"returned":20,"f":"put","key":"a","value":5,"outcome":"ok"}
//! {"client":2,"invoked":15,"returned":30,"f":"get","key":"a","value":5,"outcome":"ok"}
//! {"client":1,"invoked":35,"returned":40,"f":"cas","key":"a","from":5,"to":6,"found":5,"outcome":"ok"}
//! ```
//!
//! `f` is one of read, write, cas; get, put, append, delete; enqueue, dequeue; add, remove, contains (with `found`: true or false);
//! acquire, release. `value` is what was written, or what was found; of a `read` that found a whole set, an array. A `cas` that is `ok` and
//! `found` something other than `from` changed nothing. An unknown field keeps a history from passing. The lines may stand in an
//! array as well. With `"f":"workload"`, a line has an `operation` of a server's own workload and its `description`; no model checks it.

use hashbrown::HashTable;

use crate::history::format::allowance::Allowance;
use crate::history::format::body::Body;
use crate::history::format::clock::FileClock;
use crate::history::format::edn::{Cursor, Syntax, pass_colon};
use crate::history::format::intervals::{BYTES_PER_INTERVAL, Interval, place};
use crate::history::format::line::{End, Line};
use crate::history::format::logs::append;
use crate::history::format::models::model_of;
use crate::history::format::names::{Form, NOTHING, Values};
use crate::history::format::operation_kind::{Kind, OperationKind};
use crate::history::format::origins::{FileLines, LeftOut, LineCounter};
use crate::history::format::pair::{self, Effect, Keys, bare, initial_of, say};
use crate::history::format::parse_error::{Bad, ParseErrorKind};
use crate::history::format::skipped::Skipped;
use crate::history::format::{Dialect, Subject, attempts, deletes, elsewhere, keys, locks};
use crate::history::objects::{Action, Clock, Failed, ObjectHistory};
use crate::history::{ClientId, Completion, Invocation, Model, Operation, Outcome};
use crate::time::Instant;

pub use crate::history::format::line_writer::write;

/// The first line of a file.
pub const HEADER: &str = "{\"kraftbed_history\":1,\"clock\":\"nanoseconds\"}\n";

/// The first line of a file in which the appends of each client are owed in the order in which it sent them.
pub const HEADER_OF_PRODUCERS: &str = "{\"kraftbed_history\":1,\"clock\":\"nanoseconds\",\"producers\":true}\n";

/// Reads a file; also how many operations were asked for.
pub fn read<'b>(
    bytes: &'b [u8],
    model: Option<Model>,
    dialect: &Dialect,
    allowance: &'b Allowance<'b>,
    passed: &mut Skipped,
) -> Result<(Subject, u64), Bad> {
    let lines = FileClock::read(passed, |clock, passed| read_lines(bytes, allowance, clock, passed))?;
    let count = lines.count;
    Ok((lines.subject(model, dialect, passed)?, count))
}

fn read_lines<'b>(
    bytes: &'b [u8],
    allowance: &'b Allowance<'b>,
    clock: &mut FileClock,
    passed: &mut Skipped,
) -> Result<Lines, Bad> {
    const EXPECTED: &str = "an operation such as {\"client\":3,\"invoked\":10,\"returned\":20,\"f\":\"tail\",…}";
    let body = Body::find(bytes, Syntax::Json, allowance, passed)?;
    let mut cursor = Cursor::new(&bytes[..body.end], body.start, Syntax::Json, allowance);
    let (mut lines, mut counter) = (Lines::default(), LineCounter::new(bytes));
    let (mut is_within, mut has_workload) = (false, false);
    while let Some(next) = cursor.peek()? {
        match next {
            b'{' => {
                let at = cursor.at();
                let line = Line::read(&mut cursor, &mut lines.values, clock, passed)?;
                match line.is_of_workload() {
                    true if std::mem::replace(&mut has_workload, true) => {}
                    true => passed.note(at, "passed over the operations of a server's own workload".to_owned()),
                    false => lines.push((at, counter.line_at(at)), line)?,
                }
                cursor.allow(lines.kept_bytes())?;
            }
            b'[' if !is_within => {
                is_within = true;
                cursor.pass();
            }
            b']' if is_within => {
                is_within = false;
                cursor.pass();
            }
            b'"' if body.has_labels => {
                cursor.skip()?;
                pass_colon(&mut cursor, Syntax::Json)?;
            }
            _ => return Err(cursor.wrong(EXPECTED)),
        }
    }
    if is_within {
        return Err(cursor.wrong("the end of the array of operations"));
    }
    Ok(lines)
}

/// The operations read so far.
#[derive(Debug, Default)]
struct Lines {
    log: Log,
    /// Whether anything was done to a log.
    is_of_log: bool,
    /// Whether its appends are numbered by their producers.
    has_producers: bool,
    objects: Vec<Object>,
    /// Whether an operation by key cannot be written as one of our own.
    has_others: bool,
    values: Values,
    count: u64,
}

impl Lines {
    /// Takes an operation that begins at this byte, in the line of this number.
    fn push(&mut self, (at, number): (usize, u32), line: Line<'_>) -> Result<(), Bad> {
        match line.version {
            Some(1) => {
                self.has_producers = line.has_producers;
                return Ok(());
            }
            Some(version) => return Err(Bad { at, wrong: ParseErrorKind::UnknownVersion { version } }),
            None => self.count += 1,
        }
        if line.returned.is_some_and(|returned| line.invoked.is_some_and(|invoked| returned < invoked)) {
            return Err(Bad { at, wrong: ParseErrorKind::Backwards });
        }
        if line.is_of_log() {
            self.is_of_log = true;
            return self.log.push(line, (at, number));
        }
        match keys::operation(&line, &self.values) {
            Some(operation) => self.log.keep(operation, number),
            None => self.has_others = true,
        }
        let object = Object::of((at, number), &line, &mut self.values).map_err(|wrong| Bad { at, wrong })?;
        self.objects.push(object);
        Ok(())
    }

    fn kept_bytes(&self) -> usize {
        self.log.kept_bytes + self.objects.len() * BYTES_PER_OBJECT + self.values.kept_bytes()
    }

    /// The subject of all lines. An explicit `--model` keeps only its operations.
    fn subject(self, model: Option<Model>, dialect: &Dialect, passed: &mut Skipped) -> Result<Subject, Bad> {
        let Lines { log, is_of_log, has_producers, mut objects, has_others, values, .. } = self;
        rewrite_deletes(&mut objects, model)?;
        let wants_log = model.is_none_or(|model| matches!(model, Model::Log | Model::Producer));
        let wants_objects = model.is_none_or(|model| !matches!(model, Model::Log | Model::Producer));
        let mismatch = |at, name: &str| {
            let (name, model) = (name.to_owned(), model.unwrap_or(Model::Log));
            Err(Bad { at, wrong: ParseErrorKind::NotOfModel { name, model } })
        };
        let mut subject = Subject::default();
        if wants_log && (is_of_log || objects.is_empty()) {
            subject.log_model = Some(model.unwrap_or(if has_producers { Model::Producer } else { Model::Log }));
        } else if let Some(first) = objects.first().filter(|_| !wants_objects) {
            return mismatch(first.at as usize, first.deed.name());
        } else if objects.is_empty() && is_of_log {
            return mismatch(0, "append");
        }
        (subject.log, passed.origins.log) = (log.operations, log.lines);
        // Pages show the log in the place of the objects, so it has all operations by key or none.
        if has_others {
            let mut operations = subject.log.iter();
            passed.origins.log.retain(|_| operations.next().is_some_and(|operation| operation.ask.is_on_log()));
            subject.log.retain(|operation| operation.ask.is_on_log());
        }
        if wants_objects && !objects.is_empty() {
            let model = match model {
                Some(model) => model,
                None => {
                    let deeds = objects.iter().map(|object| (object.at as usize, object.deed, object.is_whole));
                    model_of(&deeds.collect::<Vec<_>>())?
                }
            };
            subject.objects = Some(Box::new(history(&objects, model, values, dialect, passed)?));
        }
        Ok(subject)
    }
}

/// The operations of a log.
#[derive(Debug, Default)]
struct Log {
    /// The key of the first operation, which all others must have.
    key: Option<Form>,
    operations: Vec<Operation>,
    lines: Vec<FileLines>,
    appended: HashTable<u64>,
    kept_bytes: usize,
}

impl Log {
    fn keep(&mut self, operation: Operation, line: u32) {
        self.kept_bytes += bytes_of(&operation) + size_of::<FileLines>();
        self.lines.push(FileLines::single(line));
        self.operations.push(operation);
    }

    fn push(&mut self, line: Line<'_>, (at, number): (usize, u32)) -> Result<(), Bad> {
        let missing = |what| Bad { at, wrong: ParseErrorKind::Missing { what } };
        // Offsets of one log say nothing of another.
        let key = line.key.unwrap_or(NOTHING);
        if *self.key.get_or_insert(key) != key {
            return Err(Bad::expected(at, "operations on one log (each log can have its own file)", "another key"));
        }
        let end = line.end_of.ok_or_else(|| missing("\"outcome\""))?;
        let ask = match line.f.as_deref() {
            Some("append") => {
                let values = line.values.as_deref().ok_or_else(|| missing("\"values\""))?;
                let values: Vec<u64> = values.iter().map(|&(_, value)| value).collect();
                values
                    .iter()
                    .try_for_each(|&value| append(&mut self.appended, value))
                    .map_err(|wrong| Bad { at, wrong })?;
                Invocation::Append { values }
            }
            Some("tail") => Invocation::Tail,
            _ => Invocation::Read { from: line.from_offset.ok_or_else(|| missing("an offset in \"from\""))? },
        };
        let outcome = match (end, &ask) {
            (End::Failed, _) => Outcome::Failed,
            (End::Open, _) => Outcome::Open,
            (End::Unreadable, _) => {
                Outcome::Ok(Completion::Unreadable { reason: line.reason.unwrap_or_default().into_owned() })
            }
            (End::Refused, _) => {
                return Err(Bad::expected(at, "ok, failed, open or unreadable of a log", "refused"));
            }
            (End::Ok, Invocation::Append { .. }) => {
                Outcome::Ok(Completion::Appended { offset: line.offset.ok_or_else(|| missing("\"offset\""))? })
            }
            (End::Ok, Invocation::Tail) => {
                Outcome::Ok(Completion::Tail { end: line.end.ok_or_else(|| missing("\"end\""))? })
            }
            (End::Ok, _) if line.has_bare_values => return Err(missing("the offset of each value")),
            (End::Ok, _) => {
                let values = line.values.ok_or_else(|| missing("\"values\""))?;
                Outcome::Ok(Completion::Read { values, next: line.next.ok_or_else(|| missing("\"next\""))? })
            }
        };
        let invoked = Instant(line.invoked.ok_or_else(|| missing("\"invoked\""))?);
        let returned = line.returned.map(Instant);
        if matches!(outcome, Outcome::Ok(_)) && returned.is_none() {
            return Err(missing("\"returned\""));
        }
        let client = ClientId(line.client.ok_or_else(|| missing("\"client\""))?);
        self.keep(Operation { client, ask, invoked, returned, outcome }, number);
        Ok(())
    }
}

/// Bytes that an operation of a log needs.
pub(in crate::history::format) fn bytes_of(operation: &Operation) -> usize {
    let asked = if let Invocation::Append { values } = &operation.ask { values.len() * BYTES_PER_APPENDED } else { 0 };
    let told = match &operation.outcome {
        Outcome::Ok(Completion::Read { values, .. }) => size_of_val(&values[..]),
        Outcome::Ok(Completion::Unreadable { reason }) => reason.len(),
        _ => 0,
    };
    size_of::<Operation>() + asked + told
}

/// An operation on an object, as far as it can be understood without the model.
#[derive(Clone, Copy, Debug)]
struct Object {
    at: u32,
    line: u32,
    deed: OperationKind,
    /// Whether a whole set was read, or written.
    is_whole: bool,
    has_value: bool,
    process: u32,
    invoked: u64,
    returned: Option<u64>,
    key: Form,
    saying: LineContent,
}

/// The meaning of a line: fixed, or dependent on the dialect.
#[derive(Clone, Copy, Debug)]
enum LineContent {
    This(Action, Form, Form),
    Asked { given: Form, kind: Kind, told: Form },
}

impl Object {
    fn of((at, number): (usize, u32), line: &Line<'_>, values: &mut Values) -> Result<Object, ParseErrorKind> {
        let missing = |what| ParseErrorKind::Missing { what };
        let name = line.f.as_deref().ok_or(missing("\"f\""))?;
        let deed = OperationKind::parse(name.as_bytes()).filter(|_| !name.starts_with(':'));
        let elsewhere = || elsewhere::of_client(name.as_bytes());
        let deed = deed
            .ok_or_else(|| elsewhere().unwrap_or_else(|| ParseErrorKind::UnknownOperation { name: name.to_owned() }))?;
        if let Some(wrong) = line.value.and_then(|value| elsewhere::of_value(value, values)) {
            return Err(wrong);
        }
        Ok(Object {
            at: at as u32,
            line: number,
            deed,
            is_whole: matches!(line.value, Some(Form::Row(..) | Form::Set(..))),
            has_value: line.value.is_some(),
            process: line.client.ok_or(missing("\"client\""))?,
            invoked: line.invoked.ok_or(missing("\"invoked\""))?,
            returned: line.returned,
            key: line.key.unwrap_or(NOTHING),
            saying: saying(deed, line, values)?,
        })
    }
}

impl Object {
    /// The operation as one that the history leaves out. `failed` is its index among the failed changes.
    fn left_out(&self, key: Form, failed: Option<u32>, values: &mut Values) -> LeftOut {
        let &Object { line, deed, process, invoked, returned, .. } = self;
        let (given, ending) = match self.saying {
            LineContent::Asked { given, kind, .. } => (given, kind),
            LineContent::This(..) => (NOTHING, Kind::Ok),
        };
        let element = (deed == OperationKind::Contains).then(|| values.name_of(given));
        let (key, lines) = (values.name_of(key), FileLines::single(line));
        LeftOut { deed, ending, key, element, failed, process, invoked, returned, positions: None, lines }
    }

    /// The lock's name, taken from the value where the line has no key.
    fn lock(&self) -> Option<locks::Call> {
        match self.saying {
            LineContent::Asked { given, .. } if self.deed.is_of_lock() && self.key == NOTHING => {
                Some((self.at as usize, self.process, self.deed, given))
            }
            _ => None,
        }
    }
}

/// Turns deletes into writes of nil. The `remove` of a set needs its element.
fn rewrite_deletes(objects: &mut [Object], model: Option<Model>) -> Result<(), Bad> {
    let write = deletes::as_write(objects.iter().map(|object| (object.deed, object.has_value)), model);
    let has_keys = objects.iter().any(|object| object.key != NOTHING);
    for object in objects.iter_mut().filter(|object| object.deed == OperationKind::Remove) {
        let missing = |what| Err(Bad { at: object.at as usize, wrong: ParseErrorKind::Missing { what } });
        match write {
            None if !object.has_value => return missing("\"value\""),
            None => {}
            Some(_) if has_keys && object.key == NOTHING && object.has_value => return missing("\"key\""),
            Some(write) => {
                object.deed = write;
                if let LineContent::Asked { given, .. } = &mut object.saying {
                    *given = NOTHING;
                }
            }
        }
    }
    Ok(())
}

/// The history of operations on objects.
fn history(
    objects: &[Object],
    model: Model,
    mut values: Values,
    dialect: &Dialect,
    passed: &mut Skipped,
) -> Result<ObjectHistory, Bad> {
    let mut history = ObjectHistory::new(model, Clock::Nanoseconds);
    let has_named_locks = locks::are_named(objects.iter().filter_map(Object::lock), &values, passed)?;
    refuse_lists(objects)?;
    let (mut keys, mut intervals) = (Keys::default(), Vec::with_capacity(objects.len()));
    let mut lines = Vec::with_capacity(objects.len());
    for object in objects {
        let &Object { at, deed, process, invoked, returned, key, saying, .. } = object;
        let at = at as usize;
        let key = object.lock().filter(|_| has_named_locks).map_or(key, |(_, _, _, name)| name);
        let said = match saying {
            LineContent::This(action, a, b) => answered(deed, action, (a, b), model),
            LineContent::Asked { given, kind, told } => say(deed, given, Some((kind, told)), model, dialect, &values),
        };
        if let (LineContent::Asked { kind, .. }, false) = (saying, matches!(said, Ok(Effect::Did(..)))) {
            passed.attempts.push(attempts::of(deed, kind, invoked, returned));
        }
        let (action, a, b, is_open) = match said.map_err(|wrong| Bad { at, wrong })? {
            Effect::Did(action, a, b) => (action, a, b, false),
            Effect::MayDo(action, a, b) => (action, a, b, true),
            Effect::Failed => {
                history.dropped.failed += 1;
                let mut failed = None;
                if let LineContent::Asked { given, .. } = saying
                    && let Ok(Effect::MayDo(action, a, b)) = say(deed, given, None, model, dialect, &values)
                {
                    let deed = (action, values.name_of(a), values.name_of(b));
                    let key = keys.key(values.name_of(key), &values, &mut history.keys);
                    failed = Some(history.failed.len() as u32);
                    history.failed.push(Failed { deed, key, process, invoked });
                    passed.failed_returns.push(returned);
                }
                passed.origins.left_out.push(object.left_out(key, failed, &mut values));
                continue;
            }
            Effect::Nothing => {
                history.dropped.silent += 1;
                passed.origins.left_out.push(object.left_out(key, None, &mut values));
                continue;
            }
        };
        let missing = Bad { at, wrong: ParseErrorKind::Missing { what: "\"returned\"" } };
        let returned = if is_open { None } else { Some(returned.ok_or(missing)?) };
        let a = if action == Action::Elements { pair::list(&mut history, a, &mut values) } else { values.name_of(a) };
        let key = keys.key(values.name_of(key), &values, &mut history.keys);
        intervals.push(Interval { action, a, b: values.name_of(b), key, process, invoked, returned });
        lines.push(FileLines::single(object.line));
    }
    history.initial = initial_of(model, dialect, Syntax::Json, &mut values)?;
    passed.origins.place(&lines, &place(&mut history, &intervals));
    // An append that failed says as well that texts grow.
    if objects.iter().any(|object| object.deed == OperationKind::Append) {
        bare(&mut history, &mut values)?;
    }
    history.values = values.names;
    Ok(history)
}

/// Texts grow by appending; where a key holds a list, its elements would be taken for characters.
fn refuse_lists(objects: &[Object]) -> Result<(), Bad> {
    let is_list = |object: &&Object| object.is_whole && matches!(object.deed, OperationKind::Read | OperationKind::Get);
    match objects.iter().find(is_list).filter(|_| objects.iter().any(|of| of.deed == OperationKind::Append)) {
        Some(list) => Err(Bad { at: list.at as usize, wrong: elsewhere::lists() }),
        None => Ok(()),
    }
}

/// The effect of an operation that means the same in every dialect: a refused compare-and-set, or an impossible answer.
fn answered(deed: OperationKind, action: Action, (a, b): (Form, Form), model: Model) -> Result<Effect, ParseErrorKind> {
    if !deed.models().contains(&model) {
        return Err(ParseErrorKind::NotOfModel { name: deed.name().to_owned(), model });
    }
    let action = match model {
        // `a` is the reason why the answer is impossible. No operation adds an element with this name, so the search finds the
        // violation.
        Model::Queue => Action::Remove,
        Model::Set => Action::Contains,
        // A lock answers without a value.
        Model::Lock => {
            let found = format!("unreadable, of {}", deed.name());
            return Err(ParseErrorKind::Expected { expected: "ok, failed or open", found });
        }
        _ => action,
    };
    Ok(Effect::Did(action, a, b))
}

fn saying(deed: OperationKind, line: &Line<'_>, values: &mut Values) -> Result<LineContent, ParseErrorKind> {
    let missing = |what| ParseErrorKind::Missing { what };
    let kind = match line.end_of.ok_or(missing("\"outcome\""))? {
        End::Ok => Kind::Ok,
        End::Refused if deed != OperationKind::Cas => {
            let found = format!("refused, of {}", deed.name());
            return Err(ParseErrorKind::Expected { expected: "ok, failed, open or unreadable", found });
        }
        End::Failed | End::Refused => Kind::Fail,
        End::Open => Kind::Info,
        // It was told what nothing can have been there.
        End::Unreadable => {
            let reason = line.reason.as_deref().unwrap_or("what nothing could have answered");
            return Ok(LineContent::This(Action::Read, values.text(reason), NOTHING));
        }
    };
    let (given, told) = match deed {
        OperationKind::Cas => {
            let from = line.from.ok_or(missing("\"from\""))?;
            let to = line.to.ok_or(missing("\"to\""))?;
            match (line.end_of, line.found) {
                // It was told what was there: that is a read.
                (Some(End::Ok | End::Refused), Some(found)) if values.name_of(found) != values.name_of(from) => {
                    return Ok(LineContent::This(Action::Read, found, NOTHING));
                }
                (Some(End::Refused), _) => return Ok(LineContent::This(Action::Refused, from, to)),
                _ => (values.row(&[from, to]), NOTHING),
            }
        }
        OperationKind::Contains => (line.value.ok_or(missing("\"value\""))?, line.found.unwrap_or(NOTHING)),
        OperationKind::Read | OperationKind::Get | OperationKind::Dequeue => {
            let told = line.value.unwrap_or(NOTHING);
            if kind == Kind::Ok && line.value.is_none() {
                return Err(missing("\"value\""));
            }
            (NOTHING, told)
        }
        OperationKind::Acquire | OperationKind::Release | OperationKind::Remove => {
            (line.value.unwrap_or(NOTHING), NOTHING)
        }
        _ => (line.value.ok_or(missing("\"value\""))?, NOTHING),
    };
    Ok(LineContent::Asked { given, kind, told })
}

/// Bytes that an operation needs, with its place in the history.
const BYTES_PER_OBJECT: usize = size_of::<Object>() + BYTES_PER_INTERVAL + 2 * size_of::<FileLines>();

/// Bytes that an appended value needs, with its place in a table.
const BYTES_PER_APPENDED: usize = 8 + 24;
