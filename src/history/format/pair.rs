//! Events become operations: each invocation and its answer are one, and what they say depends on the dialect.

use std::mem::take;

use hashbrown::HashTable;

use crate::history::format::models::model_of_events;
use crate::history::format::operation_kind::{Kind, OperationKind};

use crate::history::Model;
use crate::history::availability::Attempt;
use crate::history::format::edn::{Syntax, value};
use crate::history::format::error_words::is_reason;
use crate::history::format::event::{Event, UNTIMED};
use crate::history::format::intervals::{Interval, place};
use crate::history::format::meanings::{Meanings, STRICT};
use crate::history::format::names::{Form, NOTHING, Values};
use crate::history::format::origins::{FileLines, LeftOut, Origins, lines_at};
use crate::history::format::parse_error::{Bad, ParseErrorKind, line_of};
use crate::history::format::recording::Recording;
use crate::history::format::{Dialect, FailedCas, Hints, NilRead, attempts, elsewhere, locks, missing_keys};
use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Clock, Entry, Failed, Names, OPEN, ObjectHistory};
use crate::sort::Sort;

/// The effect that an operation reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    Did(Action, Form, Form),
    /// It may have done this.
    MayDo(Action, Form, Form),
    /// It did not happen.
    Failed,
    /// It says nothing.
    Nothing,
}

/// The history of a file's events, and how many operations were asked for.
pub fn pair(
    bytes: &[u8],
    recording: &mut Recording,
    hints: &Hints,
    dialect: &Dialect,
) -> Result<(ObjectHistory, u64), Bad> {
    let (events, mut values) = (take(&mut recording.events), take(&mut recording.values));
    let is_keyed = is_keyed(&events, &values);
    refuse_lists(&events, &values, is_keyed)?;
    let calls = events.iter().filter(|event| event.kind == Kind::Invoke && event.deed.is_of_lock() && event.key == NIL);
    let calls = calls.map(|event| (event.at as usize, event.process, event.deed, event.value));
    let has_named_locks = !is_keyed && locks::are_named(calls, &values, &mut recording.passed)?;
    let model = match hints.model {
        Some(model) => model,
        None => model_of_events(&events, &values, is_keyed)?,
    };
    let mut pairing = Pairing {
        bytes,
        history: ObjectHistory::new(model, clock_of(bytes, &events)),
        is_keyed,
        has_named_locks,
        hints,
        dialect,
        meanings: &mut recording.passed.meanings,
        found: &recording.found,
        open: Vec::new(),
        many: HashTable::new(),
        keys: Keys::default(),
        operations: 0,
        failed_returns: Vec::new(),
        attempts: Vec::new(),
        lines: lines_at(bytes, events.iter().map(|event| event.at)),
        origins: &mut recording.passed.origins,
    };
    for (index, event) in (0u32..).zip(&events) {
        let stamp = match pairing.history.clock {
            Clock::Nanoseconds => event.time,
            Clock::Lines => u64::from(pairing.lines[index as usize]),
            Clock::Events => u64::from(index),
        };
        pairing.history.stamps.push(stamp);
        pairing.on_event(index, event, &events, &mut values).map_err(|wrong| Bad { at: event.at as usize, wrong })?;
    }
    pairing.close(&events, &mut values)?;
    let Pairing { mut history, operations, failed_returns, attempts, .. } = pairing;
    (recording.passed.failed_returns, recording.passed.attempts) = (failed_returns, attempts);
    history.initial = initial_of(model, dialect, Syntax::Edn, &mut values)?;
    // Keys beside values are Porcupine's, whose values are texts: a key that is missing reads as the empty one.
    let has_keys = events.iter().any(|event| event.key != NIL);
    // An append that failed says as well that texts grow.
    if events.iter().any(|event| event.deed == OperationKind::Append) || model == Model::Kv && has_keys {
        bare(&mut history, &mut values)?;
    }
    history.values = values.names;
    if recording.is_sorted {
        place_anew(&mut history, &mut recording.passed.origins);
    }
    Ok((history, operations))
}

/// Events of one time have no order, whatever the file says: calls come first.
fn place_anew(history: &mut ObjectHistory, origins: &mut Origins) {
    let (entries, stamps) = (take(&mut history.entries), take(&mut history.stamps));
    let interval = |entry: Entry| {
        let Entry { action, a, b, key, process, call, ret } = entry;
        let returned = stamps.get(ret as usize).copied();
        Interval { action, a, b, key, process, invoked: stamps[call as usize], returned }
    };
    let places = place(history, &entries.into_iter().map(interval).collect::<Vec<_>>());
    let lines = take(&mut origins.entries);
    origins.place(&lines, &places);
    origins.left_out.iter_mut().for_each(|operation| operation.positions = None);
}

/// Texts grow by appending; where a key holds a list, its elements would be taken for characters.
fn refuse_lists(events: &[Event], values: &Values, is_keyed: bool) -> Result<(), Bad> {
    let is_list = |event: &&Event| {
        let value = values.pair(event.value).filter(|_| is_keyed).map_or(event.value, |(_, value)| value);
        event.kind == Kind::Ok
            && matches!(event.deed, OperationKind::Read | OperationKind::Get)
            && !matches!(value, Form::One(_))
    };
    match events.iter().find(is_list).filter(|_| events.iter().any(|event| event.deed == OperationKind::Append)) {
        Some(list) => Err(Bad { at: list.at as usize, wrong: elsewhere::lists() }),
        None => Ok(()),
    }
}

struct Pairing<'d> {
    bytes: &'d [u8],
    history: ObjectHistory,
    is_keyed: bool,
    /// Whether the values of acquire and release are keys.
    has_named_locks: bool,
    hints: &'d Hints,
    dialect: &'d Dialect,
    meanings: &'d mut Meanings,
    found: &'d [(u32, Form)],
    /// The event and the entry under way, by process; of those with small numbers.
    open: Vec<Option<(u32, u32)>>,
    /// Of the others: process, event, entry.
    many: HashTable<(u32, u32, u32)>,
    keys: Keys,
    operations: u64,
    failed_returns: Vec<Option<u64>>,
    attempts: Vec<Attempt>,
    /// The line of each event.
    lines: Vec<u32>,
    origins: &'d mut Origins,
}

impl Pairing<'_> {
    fn on_event(
        &mut self,
        index: u32,
        event: &Event,
        events: &[Event],
        values: &mut Values,
    ) -> Result<(), ParseErrorKind> {
        if event.kind == Kind::Invoke {
            self.operations += 1;
            let entry = self.history.entries.len() as u32;
            self.history.entries.push(PLACEHOLDER);
            self.origins.entries.push(FileLines::default());
            return match self.begin(event.process, index, entry) {
                None => Ok(()),
                Some(before) => {
                    let line = line_of(self.bytes, events[before as usize].at as usize);
                    Err(ParseErrorKind::AsksTwice { process: event.process, line })
                }
            };
        }
        let Some((asked, entry)) = self.end(event.process) else {
            return Err(ParseErrorKind::NeverAsked { process: event.process });
        };
        let call = &events[asked as usize];
        if call.deed != event.deed {
            let name = |deed: OperationKind| deed.name().to_owned();
            return Err(ParseErrorKind::OtherAnswer { asked: name(call.deed), answered: name(event.deed) });
        }
        self.fill(entry, asked, call, Some((index, event)), values)
    }

    /// Ends the operations that have no completion.
    fn close(&mut self, events: &[Event], values: &mut Values) -> Result<(), Bad> {
        let mut rest: Vec<(u32, u32)> = self.open.drain(..).flatten().collect();
        rest.extend(self.many.drain().map(|(_, event, entry)| (event, entry)));
        rest.sort_stable();
        for (event, entry) in rest {
            let call = &events[event as usize];
            self.fill(entry, event, call, None, values).map_err(|wrong| Bad { at: call.at as usize, wrong })?;
        }
        self.history.entries.retain(|entry| *entry != PLACEHOLDER);
        self.origins.entries.retain(|lines| *lines != FileLines::default());
        Ok(())
    }

    fn fill(
        &mut self,
        place: u32,
        asked: u32,
        call: &Event,
        answer: Option<(u32, &Event)>,
        values: &mut Values,
    ) -> Result<(), ParseErrorKind> {
        let (key, given) = self.unkeyed(call, values);
        let answered = match answer {
            None => None,
            Some((_, event)) => {
                let (told_key, told) = self.unkeyed(event, values);
                self.compare(call, (key, given), event.kind, (told_key, told), values)?;
                Some((event, told))
            }
        };
        let model = self.history.model;
        let said = match answered {
            Some((completion, told)) => self.effect(call, given, (completion, told), values)?,
            None => say(call.deed, given, None, model, self.dialect, values)?,
        };
        if self.history.clock == Clock::Nanoseconds && !matches!(said, Effect::Did(..)) {
            self.attempts.push(attempts::of_events(call, answer.map(|(_, event)| event), values));
        }
        let (action, a, b, ret) = match said {
            Effect::Failed | Effect::Nothing => {
                self.leave_out(said, (asked, call), answer, values);
                return Ok(());
            }
            Effect::Did(action, a, b) => (action, a, b, answer.map_or(OPEN, |(index, _)| index)),
            Effect::MayDo(action, a, b) => (action, a, b, OPEN),
        };
        let a = if action == Action::Elements { list(&mut self.history, a, values) } else { values.name_of(a) };
        let key = self.keys.key(key, values, &mut self.history.keys);
        let (b, process) = (values.name_of(b), call.process);
        self.history.entries[place as usize] = Entry { action, a, b, key, process, call: asked, ret };
        self.origins.entries[place as usize] = self.lines_of(asked, answer);
        Ok(())
    }

    /// Counts and keeps an operation that failed or says nothing.
    fn leave_out(
        &mut self,
        said: Effect,
        (asked, call): (u32, &Event),
        answer: Option<(u32, &Event)>,
        values: &mut Values,
    ) {
        let ((key, given), process) = (self.unkeyed(call, values), call.process);
        let invoked = self.history.stamps[asked as usize];
        let returned = answer.map(|(index, _)| self.history.stamps[index as usize]);
        let mut failed = None;
        if said == Effect::Failed {
            self.history.dropped.failed += 1;
            let may_do = say(call.deed, given, None, self.history.model, self.dialect, values);
            if let Ok(Effect::MayDo(action, a, b)) = may_do {
                let deed = (action, values.name_of(a), values.name_of(b));
                let key = self.keys.key(key, values, &mut self.history.keys);
                failed = Some(self.history.failed.len() as u32);
                self.history.failed.push(Failed { deed, key, process, invoked });
                self.failed_returns.push(returned);
            }
        } else {
            self.history.dropped.silent += 1;
        }
        let lines = self.lines_of(asked, answer);
        self.origins.left_out.push(LeftOut {
            deed: call.deed,
            ending: answer.map_or(Kind::Info, |(_, event)| event.kind),
            key,
            element: (call.deed == OperationKind::Contains).then(|| values.name_of(given)),
            failed,
            process,
            invoked,
            returned,
            positions: Some((asked, answer.map_or(OPEN, |(index, _)| index))),
            lines,
        });
    }

    fn lines_of(&self, asked: u32, answer: Option<(u32, &Event)>) -> FileLines {
        let completed = answer.map_or(0, |(index, _)| self.lines[index as usize]);
        FileLines { invoked: self.lines[asked as usize], completed }
    }

    /// The effect of an operation with a completion. `given` and `told` are the values of its events, without the key.
    fn effect(
        &mut self,
        call: &Event,
        given: Form,
        (completion, told): (&Event, Form),
        values: &Values,
    ) -> Result<Effect, ParseErrorKind> {
        let model = self.history.model;
        let found = self.found.binary_search_by_key(&completion.at, |&(at, _)| at).ok();
        // It was told what was there: that is a read.
        if let Some(place) = found.filter(|_| OperationKind::Cas.models().contains(&model)) {
            return Ok(Effect::Did(Action::Read, self.found[place].1, NOTHING));
        }
        let counts = self.meanings.counts(completion, told, self.hints, self.dialect, values);
        let dialect = if counts { STRICT } else { self.dialect };
        let said = say(call.deed, given, Some((completion.kind, told)), model, dialect, values)?;
        let absence = missing_keys::observation(call, completion, values);
        match absence.filter(|_| self.meanings.counts_absence(self.hints)) {
            Some(Action::Read) => say(OperationKind::Read, NOTHING, Some((Kind::Ok, NOTHING)), model, STRICT, values),
            Some(Action::Lacks) => Ok(Effect::Did(Action::Lacks, given, NOTHING)),
            Some(action) => Ok(Effect::Did(action, NOTHING, NOTHING)),
            None => Ok(said),
        }
    }

    /// An answer of another key, or an acknowledgement of another value, is none to what was asked.
    fn compare(
        &self,
        call: &Event,
        (key, given): (Name, Form),
        kind: Kind,
        (told_key, told): (Name, Form),
        values: &mut Values,
    ) -> Result<(), ParseErrorKind> {
        let is_other_key = told_key != NIL && told_key != key;
        let is_other_value = kind == Kind::Ok && call.deed.is_echoed() && told != NOTHING && told != given;
        let is_equal = !is_other_value || values.name_of(told) == values.name_of(given);
        if is_equal && !is_other_key {
            return Ok(());
        }
        if self.has_version((key, given), (told_key, told), values) {
            return Err(elsewhere::versions());
        }
        let (line, name) = (line_of(self.bytes, call.at as usize), call.deed.name());
        let spelled = |key: Name, form: Form| match key {
            NIL => format!("{name} {}", values.spelled_within(form)),
            _ => format!("{name} [{} {}]", values.spelled_within(Form::One(key)), values.spelled_within(form)),
        };
        Err(ParseErrorKind::OtherValue { asked: spelled(key, given), answered: spelled(told_key, told), line })
    }

    /// Whether the answer has a version, and the call has nil in its place: `[nil 3]` becomes `[1 3]`.
    fn has_version(&self, (key, given): (Name, Form), (told_key, told): (Name, Form), values: &Values) -> bool {
        match (values.pair(given), values.pair(told)) {
            (Some((NOTHING, _)), Some((version, _))) => values.is_number(version),
            // Without keys, the version stands in the place of one.
            _ => self.is_keyed && key == NIL && values.is_number(Form::One(told_key)),
        }
    }

    /// The key of an event, by the name of its value, and what is left of the value.
    fn unkeyed(&self, event: &Event, values: &mut Values) -> (Name, Form) {
        if self.has_named_locks && event.value != NOTHING {
            return (values.name_of(event.value), NOTHING);
        }
        if let Some([key, from, to]) = flat_cas(event, values).filter(|_| self.is_keyed) {
            return (values.name_of(key), values.row(&[from, to]));
        }
        match values.pair(event.value).filter(|_| self.is_keyed) {
            Some((key, value)) => (values.name_of(key), value),
            None => (event.key, event.value),
        }
    }

    /// Remembers what a process asks; the answer is the event of what it has asked before, if that is under way.
    fn begin(&mut self, process: u32, event: u32, entry: u32) -> Option<u32> {
        if process < DENSE_MAX {
            let place = process as usize;
            if self.open.len() <= place {
                self.open.resize(place + 1, None);
            }
            return self.open[place].replace((event, entry)).map(|(before, _)| before);
        }
        let before = self.end(process).map(|(before, _)| before);
        self.many.insert_unique(u64::from(process), (process, event, entry), |&(process, _, _)| u64::from(process));
        before
    }

    fn end(&mut self, process: u32) -> Option<(u32, u32)> {
        if process < DENSE_MAX {
            return self.open.get_mut(process as usize).and_then(Option::take);
        }
        let found = self.many.find_entry(u64::from(process), |&(other, _, _)| other == process).ok()?;
        let ((_, event, entry), _) = found.remove();
        Some((event, entry))
    }
}

/// The elements of a set, sorted, as a list of the history.
pub fn list(history: &mut ObjectHistory, elements: Form, values: &mut Values) -> u32 {
    let forms = values.forms(elements).to_vec();
    let mut names: Vec<Name> = forms.into_iter().map(|form| values.name_of(form)).collect();
    names.sort_stable();
    let twice = names.windows(2).find(|pair| pair[0] == pair[1]).map(|pair| pair[0]);
    names.dedup();
    // A set has no element twice, so this read gets an element that no operation adds, and violates the model. (No text of a history
    // has this name, because a text that begins with a digit keeps its quotes.)
    if let Some(twice) = twice {
        let text = format!("1 more {}", values.names.text(twice));
        names.push(values.names.name(&text));
        names.sort_stable();
    }
    history.lists.push(names);
    history.lists.len() as u32 - 1
}

/// The effect of an operation, from its invocation and its completion, if any.
pub fn say(
    deed: OperationKind,
    given: Form,
    answered: Option<(Kind, Form)>,
    model: Model,
    dialect: &Dialect,
    values: &Values,
) -> Result<Effect, ParseErrorKind> {
    let (kind, told) = answered.unwrap_or((Kind::Info, NOTHING));
    let did = |action, a, b| match kind {
        Kind::Ok => Effect::Did(action, a, b),
        Kind::Fail => Effect::Failed,
        Kind::Info | Kind::Invoke => Effect::MayDo(action, a, b),
    };
    let pair = || {
        let expected = "[expected new], or [key [expected new]] where all operations have keys";
        let wrong = || ParseErrorKind::Expected { expected, found: values.spelled(given) };
        values.pair(given).ok_or_else(wrong)
    };
    let said = match deed {
        OperationKind::Read | OperationKind::Get => match kind {
            Kind::Ok if told == NOTHING && dialect.nil_read == NilRead::Silent => Effect::Nothing,
            Kind::Ok if model == Model::Set => match told {
                Form::One(_) if values.is_number(told) => return Err(elsewhere::counter()),
                Form::One(_) if told != NOTHING => {
                    return Err(ParseErrorKind::Expected {
                        expected: "the elements of a set",
                        found: values.spelled(told),
                    });
                }
                _ => Effect::Did(Action::Elements, told, NOTHING),
            },
            Kind::Ok => Effect::Did(Action::Read, told, NOTHING),
            Kind::Fail if !is_reason(values, told) => Effect::Failed,
            Kind::Fail | Kind::Info | Kind::Invoke => Effect::Nothing,
        },
        OperationKind::Write | OperationKind::Put => did(Action::Write, given, NOTHING),
        OperationKind::Append => did(Action::Append, given, NOTHING),
        // The client failed before it chose the values.
        OperationKind::Cas if kind == Kind::Fail && given == NOTHING => Effect::Failed,
        OperationKind::Cas => {
            let (from, to) = pair()?;
            // A compare-and-set that timed out was not refused.
            let is_refusal = dialect.failed_cas == FailedCas::Refused && !is_reason(values, told);
            match kind {
                Kind::Fail if is_refusal => Effect::Did(Action::Refused, from, to),
                _ => did(Action::Cas, from, to),
            }
        }
        OperationKind::Enqueue | OperationKind::Add => did(Action::Insert, given, NOTHING),
        OperationKind::Remove => did(Action::Discard, given, NOTHING),
        OperationKind::Dequeue => match kind {
            Kind::Ok if told == NOTHING => Effect::Did(Action::Empty, NOTHING, NOTHING),
            Kind::Ok => Effect::Did(Action::Remove, told, NOTHING),
            Kind::Fail => Effect::Failed,
            Kind::Info | Kind::Invoke => Effect::MayDo(Action::Take, NOTHING, NOTHING),
        },
        OperationKind::Contains => contains(given, kind, told, values)?,
        OperationKind::Acquire => did(Action::Acquire, NOTHING, NOTHING),
        OperationKind::Release => did(Action::Release, NOTHING, NOTHING),
    };
    let is_of_model = deed.models().contains(&model);
    if is_of_model { Ok(said) } else { Err(ParseErrorKind::NotOfModel { name: deed.name().to_owned(), model }) }
}

/// Answered with `true`, `false`, or the element and one of these.
fn contains(given: Form, kind: Kind, told: Form, values: &Values) -> Result<Effect, ParseErrorKind> {
    if kind != Kind::Ok {
        return Ok(if kind == Kind::Fail { Effect::Failed } else { Effect::Nothing });
    }
    let truth = values.pair(told).map_or(told, |(_, truth)| truth);
    match values.spelled(truth).as_str() {
        "true" => Ok(Effect::Did(Action::Contains, given, NOTHING)),
        "false" => Ok(Effect::Did(Action::Lacks, given, NOTHING)),
        other => Err(ParseErrorKind::Expected { expected: "true or false", found: other.to_owned() }),
    }
}

/// Whether values are `[key value]`: every value that was asked for is a pair, and one at least could not be one otherwise.
/// (`jepsen.independent`.)
pub(super) fn is_keyed(events: &[Event], values: &Values) -> bool {
    let mut calls = events.iter().filter(|event| event.kind == Kind::Invoke);
    let is_proof = |event: &Event| match values.pair(event.value) {
        Some((_, value)) => event.deed != OperationKind::Cas || values.pair(value).is_some(),
        None => flat_cas(event, values).is_some(),
    };
    events.iter().any(|event| event.kind == Kind::Invoke && is_proof(event))
        && calls.all(|event| values.pair(event.value).is_some() || flat_cas(event, values).is_some())
}

/// `[key expected new]`, which says what `[key [expected new]]` says.
fn flat_cas(event: &Event, values: &Values) -> Option<[Form; 3]> {
    let forms = Some(values.forms(event.value)).filter(|_| event.deed == OperationKind::Cas);
    forms.filter(|_| matches!(event.value, Form::Row(..)))?.try_into().ok()
}

fn clock_of(bytes: &[u8], events: &[Event]) -> Clock {
    let has_times = !events.is_empty() && events.iter().all(|event| event.time != UNTIMED);
    let are_apart = |pair: &[Event]| bytes[pair[0].at as usize..pair[1].at as usize].contains(&b'\n');
    match has_times {
        true => Clock::Nanoseconds,
        false if events.windows(2).all(are_apart) => Clock::Lines,
        // Many programs write JSON in one line.
        false => Clock::Events,
    }
}

/// Removes the quotes of texts that grow: appending joins their characters.
pub fn bare(history: &mut ObjectHistory, values: &mut Values) -> Result<(), Bad> {
    let bare = values.unquoted();
    let name = |name: Name| bare[name as usize].ok_or(Bad { at: 0, wrong: ParseErrorKind::TextNil });
    for entry in &mut history.entries {
        entry.a = name(entry.a)?;
        entry.b = if entry.action == Action::Refused { name(entry.b).unwrap_or(NIL) } else { name(entry.b)? };
    }
    let deeds = history.failed.iter_mut().flat_map(|failed| [&mut failed.deed.1, &mut failed.deed.2]);
    deeds.for_each(|name| *name = bare[*name as usize].unwrap_or(NIL));
    history.initial = name(history.initial)?;
    Ok(())
}

/// The names of keys, by their names as values.
#[derive(Clone, Debug, Default)]
pub struct Keys {
    known: Vec<Name>,
}

impl Keys {
    /// The name of a key.
    pub fn key(&mut self, value: Name, values: &Values, keys: &mut Names) -> Name {
        if value == NIL {
            return NIL;
        }
        if self.known.len() <= value as usize {
            self.known.resize(values.names.len(), OPEN);
        }
        let place = &mut self.known[value as usize];
        if *place == OPEN {
            *place = keys.name(values.names.text(value));
        }
        *place
    }
}

/// The initial value of registers in this dialect.
pub fn initial_of(model: Model, dialect: &Dialect, syntax: Syntax, values: &mut Values) -> Result<Name, Bad> {
    if matches!(model, Model::Queue | Model::Set | Model::Lock) {
        return Ok(NIL);
    }
    let text = &dialect.initial;
    let wrong = || Bad { at: 0, wrong: ParseErrorKind::Initial { text: format!("`{text}`") } };
    let form = value(text, syntax, values).ok_or_else(wrong)?;
    Ok(values.name_of(form))
}

/// An operation that has not ended, or says nothing.
const PLACEHOLDER: Entry = Entry { action: Action::Read, a: NIL, b: NIL, key: NIL, process: 0, call: OPEN, ret: 0 };

/// Processes below have a place in a table.
const DENSE_MAX: u32 = 1 << 16;
