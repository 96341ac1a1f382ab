//! Events of a history as maps: Jepsen's, Knossos' and Porcupine's in EDN, and the same in JSON, as tables and other languages write
//! it. One after another, in a vector, a list or an array, or as an entry of a map (`body.rs`).
//!
//! Only the events of clients count: `:nemesis` is no client. Any other process is one, by its number or by its name.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use crate::history::format::allowance::Allowance;
use crate::history::format::body::Body;
use crate::history::format::edn::{Cursor, Syntax, pass_colon};
use crate::history::format::event::{Asked, Event, LogEvent, UNTIMED};
use crate::history::format::names::{Form, NOTHING};
use crate::history::format::number::{integer, natural};
use crate::history::format::operation_kind::{Kind, OperationKind};
use crate::history::format::parse_error::{Bad, ParseErrorKind};
use crate::history::format::recording::Recording;
use crate::history::format::skipped::SkippedKind;
use crate::history::format::{elsewhere, logs, missing_keys, refusals};
use crate::history::name::{NIL, Name};

/// Reads the events of a file; also whether keys stand beside values.
pub fn read<'b>(bytes: &'b [u8], syntax: Syntax, allowance: &'b Allowance<'b>) -> Result<(bool, Recording), Bad> {
    let mut recording = Recording::default();
    let body = Body::find(bytes, syntax, allowance, &mut recording.passed)?;
    let mut cursor = Cursor::new(&bytes[..body.end], body.start, syntax, allowance);
    let mut has_keys = false;
    let mut closes: Vec<u8> = Vec::new();
    cursor.allow(recording.kept_bytes())?;
    while body.next_map(&mut cursor, syntax, &mut closes)? {
        let at = cursor.at();
        let map = Map::read(&mut cursor, syntax, &mut recording)?;
        has_keys |= map.key != NIL;
        map.keep(at, &mut recording)?;
        cursor.allow(recording.kept_bytes())?;
    }
    Ok((has_keys, recording))
}

/// The process of an event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Actor {
    /// The event does not name it.
    #[default]
    Unsaid,
    /// The nemesis, which is no client.
    Nobody,
    /// A client, by its number.
    Numbered(u32),
    /// A client, by its name.
    Named(Name),
}

impl Actor {
    /// Reads the process of an event.
    fn read(cursor: &mut Cursor<'_>, recording: &mut Recording) -> Result<Actor, Bad> {
        let next = cursor.peek()?;
        let at = cursor.at();
        let has_name = matches!(next, Some(b'"' | b':'));
        let word = if has_name { cursor.word()? } else { cursor.token().into() };
        // Tables write whole numbers with a point where one of them is missing.
        match (&*word, integer(word.strip_suffix(b".0").unwrap_or(&word))) {
            (_, Some(number)) => {
                let wrong = || Bad::expected(at, "the number of a process, below 4294967296", number.to_string());
                u32::try_from(number).map(Actor::Numbered).map_err(|_| wrong())
            }
            (b"nil" | b"null", _) => Ok(Actor::Unsaid),
            (name, _) if has_name && !name.is_empty() => Ok(Actor::of_name(name, recording)),
            _ => Err(Cursor::new_at(cursor, at).wrong("the number of a process, or a keyword")),
        }
    }

    /// The process of this name.
    pub fn of_name(name: &[u8], recording: &mut Recording) -> Actor {
        match name.strip_prefix(b":").unwrap_or(name) {
            b"nemesis" => Actor::Nobody,
            name => Actor::Named(recording.clients.name(&String::from_utf8_lossy(name))),
        }
    }

    /// The number of the client: names count from the last number down.
    pub fn number(self) -> Option<u32> {
        match self {
            Actor::Unsaid | Actor::Nobody => None,
            Actor::Numbered(number) => Some(number),
            Actor::Named(name) => Some(u32::MAX - name),
        }
    }
}

/// Gives clients that have names the first numbers that no other client has.
pub fn number_clients(recording: &mut Recording) {
    let count = recording.clients.len() as u32;
    if count <= 1 {
        return;
    }
    let Recording { events, logs, clients, passed, .. } = recording;
    let processes = events.iter().map(|event| event.process);
    let processes = processes.chain(logs.iter().flat_map(|event| [event.process, event.client]));
    let (named, numbered): (BTreeSet<u32>, BTreeSet<u32>) = processes.partition(|&process| process > u32::MAX - count);
    let first = numbered.last().map_or(0, |last| last + 1);
    let numbers: BTreeMap<u32, u32> = named.into_iter().rev().zip(first..).collect();
    let renumber = |process: &mut u32| *process = numbers.get(process).copied().unwrap_or(*process);
    events.iter_mut().for_each(|event| renumber(&mut event.process));
    for event in logs {
        renumber(&mut event.process);
        renumber(&mut event.client);
    }
    let name = |(&named, &number): (&u32, &u32)| format!("{number} is {}", clients.text(u32::MAX - named));
    let names: Vec<String> = numbers.iter().rev().take(NAMES_SHOWN).map(name).collect();
    if let Some(first) = events.first().filter(|_| !names.is_empty()) {
        let more = if numbers.len() > NAMES_SHOWN { ", and so on" } else { "" };
        passed.note(first.at as usize, format!("clients have names here: {}{more}", names.join(", ")));
    }
}

/// One event as it is written.
struct Map<'b> {
    process: Actor,
    client: Actor,
    kind: Option<Kind>,
    f: Option<(usize, Cow<'b, [u8]>)>,
    key: Name,
    value: Form,
    error: Form,
    offset: Option<u64>,
    next: Option<u64>,
    time: u64,
    /// The keys that mean nothing here, each with its place.
    unknown: Vec<(usize, Cow<'b, [u8]>)>,
}

impl<'b> Map<'b> {
    fn read(cursor: &mut Cursor<'b>, syntax: Syntax, recording: &mut Recording) -> Result<Map<'b>, Bad> {
        let mut map = Map {
            process: Actor::Unsaid,
            client: Actor::Unsaid,
            kind: None,
            f: None,
            key: NIL,
            value: NOTHING,
            error: NOTHING,
            offset: None,
            next: None,
            time: UNTIMED,
            unknown: Vec::new(),
        };
        let mut seen = Seen::default();
        cursor.pass();
        while cursor.peek()?.is_some_and(|next| next != b'}') {
            let name_at = cursor.at();
            let name = cursor.word()?;
            let key = Key::parse(&name);
            if !seen.add(key, name.clone()) {
                return Err(twice(&name, name_at, syntax));
            }
            pass_colon(cursor, syntax)?;
            if key.is_none() {
                recording.passed.add(name_at, SkippedKind::Key, &name);
                cursor.allow(recording.kept_bytes() + size_of_val(&map.unknown[..]))?;
                map.unknown.push((name_at, name));
            }
            map.read_value(key, cursor, recording)?;
        }
        if cursor.peek()?.is_none() {
            return Err(cursor.wrong("the end of the operation's map"));
        }
        cursor.pass();
        Ok(map)
    }

    fn read_value(&mut self, key: Option<Key>, cursor: &mut Cursor<'b>, recording: &mut Recording) -> Result<(), Bad> {
        let peeked = cursor.peek()?;
        let at = cursor.at();
        let wrong = |cursor: &Cursor<'b>, expected| Err(Cursor::new_at(cursor, at).wrong(expected));
        match key {
            Some(Key::Value) => self.value = cursor.form(&mut recording.values)?,
            Some(Key::Process) => self.process = Actor::read(cursor, recording)?,
            Some(Key::Client) if matches!(peeked, Some(b'{' | b'[' | b'(' | b'#')) => cursor.skip()?,
            Some(Key::Client) => self.client = Actor::read(cursor, recording)?,
            Some(Key::Type) => match Kind::parse(&cursor.word()?) {
                Some(kind) => self.kind = Some(kind),
                None => return wrong(cursor, KINDS),
            },
            Some(Key::F) => match cursor.word()? {
                word if word.is_empty() => return wrong(cursor, "the name of an operation, such as :read"),
                word => self.f = Some((at, word)),
            },
            Some(Key::Object) => {
                let form = cursor.form(&mut recording.values)?;
                self.key = recording.values.name_of(form);
            }
            Some(Key::Time) => match recording.times.read(cursor)? {
                Some(time) => self.time = time,
                None => recording.passed.add(at, SkippedKind::Time, b""),
            },
            Some(Key::Offset) => self.offset = natural(&cursor.word()?),
            Some(Key::Next) => self.next = natural(&cursor.word()?),
            // An exception may be a whole map.
            Some(Key::Error) if matches!(peeked, Some(b'{' | b'#')) => {
                let rest = cursor.rest();
                cursor.skip()?;
                let map = String::from_utf8_lossy(&rest[..cursor.at() - at]);
                self.error = recording.values.token(refusals::word(&map));
            }
            // The value found instead, or a reason.
            Some(Key::Error) => self.error = cursor.form(&mut recording.values)?,
            _ => cursor.skip()?,
        }
        Ok(())
    }

    /// Puts it into the recording, if it is a client's.
    fn keep(self, at: usize, recording: &mut Recording) -> Result<(), Bad> {
        let Map { key, value, time, error, .. } = self;
        let actor = if self.process == Actor::Unsaid { self.client } else { self.process };
        if actor == Actor::Nobody {
            recording.has_nemesis = true;
            match self.f.as_ref().map_or(&b"nemesis"[..], |(_, name)| name) {
                OURS => recording.is_ours = true,
                name => recording.passed.nemesis.add(
                    at,
                    (time != UNTIMED).then_some(time),
                    name,
                    &recording.values.spelled(value),
                ),
            }
            return Ok(());
        }
        let missing = |what| Bad { at, wrong: ParseErrorKind::Missing { what } };
        if let Some(wrong) = elsewhere::of_value(value, &recording.values) {
            return Err(Bad { at, wrong });
        }
        // A description of the whole history, before its operations or after them.
        if actor == Actor::Unsaid && self.kind.is_none() && self.f.is_none() && value == NOTHING {
            recording.passed.add(at, SkippedKind::Entry, b"");
            return Ok(());
        }
        let (name_at, name) = self.f.clone().ok_or_else(|| missing(":f"))?;
        if let (Actor::Named(process), false) = (actor, is_known(&name)) {
            let process = recording.clients.text(process).as_bytes().to_vec();
            recording.passed.add(at, SkippedKind::Event, &process);
            return Ok(());
        }
        let process = actor.number().ok_or_else(|| missing(":process"))?;
        let kind = self.kind.ok_or_else(|| missing(":type"))?;
        self.note_unknown(at, &name, recording);
        let asked = Asked::parse(&name);
        if let Some(asked) = asked.filter(|asked| *asked != Asked::Append || key == NIL) {
            let (client, place) = (self.client.number().unwrap_or(process), self.offset.or(self.next));
            let at = at as u32;
            recording.logs.push(LogEvent { at, process, client, kind, asked, value, place, error, time });
            if asked != Asked::Append {
                if key != NIL {
                    return Err(logs::has_key(at as usize));
                }
                recording.has_log = true;
                return Ok(());
            }
        }
        let deed = deed(&name, name_at)?;
        if let (OperationKind::Cas, Kind::Fail, Some((what, found))) = (deed, kind, recording.values.pair(error))
            && recording.values.spelled(what).trim_start_matches(':') == FOUND
        {
            recording.found.push((at as u32, found));
        }
        let error = (kind == Kind::Fail && error != NOTHING).then(|| recording.values.spelled(error));
        let matters = |error: &String| match deed {
            OperationKind::Cas => true,
            OperationKind::Read | OperationKind::Get | OperationKind::Remove | OperationKind::Dequeue => {
                missing_keys::is_error(deed, refusals::word(error))
            }
            _ => false,
        };
        let reason = error.filter(matters).and_then(|error| refusals::reason(&error, at as u32, recording));
        let value = reason.unwrap_or(value);
        recording.events.push(Event { at: at as u32, process, kind, deed, key, value, time });
        Ok(())
    }

    /// Notes the keys of a client's event that its operation does not use.
    fn note_unknown(&self, at: usize, f: &[u8], recording: &mut Recording) {
        let fields = &mut recording.passed.unknown_fields;
        self.unknown.iter().for_each(|(at, name)| fields.add(*at, name));
        // kraftbed's exports have the offset of each write.
        let has_offsets = || matches!(f, b"write" | b"cas") || self.key == NIL && Asked::parse(f).is_some();
        if self.offset.is_some() && !has_offsets() {
            fields.add(at, b"offset");
        }
        if self.next.is_some() && Asked::parse(f).is_none_or(|asked| asked == Asked::Append) {
            fields.add(at, b"next");
        }
    }
}

/// The operation of this name.
pub fn deed(name: &[u8], at: usize) -> Result<OperationKind, Bad> {
    let unknown = || ParseErrorKind::UnknownOperation { name: format!(":{}", String::from_utf8_lossy(name)) };
    OperationKind::parse(name).ok_or_else(|| Bad { at, wrong: elsewhere::of_client(name).unwrap_or_else(unknown) })
}

/// Whether an operation of that name can be a client's.
pub fn is_known(name: &[u8]) -> bool {
    OperationKind::parse(name).is_some() || Asked::parse(name).is_some() || elsewhere::of_name(name).is_some()
}

/// A key that means something here, or that is usual and says nothing of the operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Key {
    Process,
    Type,
    F,
    Value,
    Time,
    Object,
    Error,
    Client,
    Offset,
    Next,
    Index,
    Node,
    Exception,
}

impl Key {
    fn parse(name: &[u8]) -> Option<Key> {
        Some(match name {
            b"process" => Key::Process,
            b"type" => Key::Type,
            b"f" => Key::F,
            b"value" => Key::Value,
            b"time" => Key::Time,
            // (Cassandra's clients for Accord have the last.)
            b"key" | b"lock" | b"register" => Key::Object,
            b"error" => Key::Error,
            b"client" => Key::Client,
            b"offset" => Key::Offset,
            b"next" => Key::Next,
            b"index" => Key::Index,
            b"node" => Key::Node,
            b"exception" => Key::Exception,
            _ => return None,
        })
    }
}

/// The keys of a map so far.
#[derive(Default)]
struct Seen<'b> {
    known: u32,
    others: Vec<Cow<'b, [u8]>>,
}

impl<'b> Seen<'b> {
    /// Whether it was not there before.
    fn add(&mut self, key: Option<Key>, name: Cow<'b, [u8]>) -> bool {
        match key {
            Some(key) => {
                let is_new = self.known & 1 << key as u32 == 0;
                self.known |= 1 << key as u32;
                is_new
            }
            None if name.is_empty() || self.others.len() >= OTHERS_MAX => true,
            None => {
                let is_new = !self.others.contains(&name);
                self.others.push(name);
                is_new
            }
        }
    }
}

fn twice(name: &[u8], at: usize, syntax: Syntax) -> Bad {
    let name = String::from_utf8_lossy(name);
    let name = if syntax == Syntax::Edn { format!(":{name}") } else { format!("\"{name}\"") };
    Bad { at, wrong: ParseErrorKind::Twice { what: format!("the key {name} is twice in the map") } }
}

/// The most clients whose names and numbers are shown.
pub(super) const NAMES_SHOWN: usize = 8;

/// The most unknown keys that are compared with each other.
const OTHERS_MAX: usize = 64;

/// The value of `:f` in the header of a history that kraftbed exported: in such a file reads of nil are observations, and values
/// are appended to one log.
pub const OURS: &[u8] = b"kraftbed-history";

/// How a compare-and-set that failed says what it found.
const FOUND: &str = "found";

/// The kinds of events, for an error.
pub const KINDS: &str = ":invoke, :ok, :fail or :info";
