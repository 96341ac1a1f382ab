//! Traces as bytes: magic, version, then every event with varints and differences.
//!
//! ```text
//!  "KBED"  version  count  ┤ per event: id − previous id │ cause: 0 none, else id − cause │ time − previous time │ place │ kind ├
//!  4 bytes 1 byte   varint │             zigzag varint         varint                         zigzag varint       …       …
//! ```
//!
//! `layouts` has the tags and fields of places and kinds. Behind the events follow the `states` of the nodes, the `courses` of
//! lasting faults, the events of Kafka's `brokers`, and the dumps of `threads`.
//!
//! This is version 7. The earlier versions have sentences in place of most fields, and `trace::stored` converts them.
//! The decoder trusts nothing: no length makes it allocate, nothing makes it panic.

mod brokers;
pub(super) mod coded;
mod courses;
mod layouts;
pub(crate) mod states;
mod threads;

use std::borrow::Borrow;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::io::Write;

use crate::ids::{Epoch, Offset};
use crate::time::Instant;
use crate::trace::codec::coded::Coded;
use crate::trace::states::NodeStates;
use crate::trace::{Event, EventId, EventKind, Place, stored};

const MAGIC: &[u8; 4] = b"KBED";
const VERSION: u8 = 7;
/// Distinct fixed words (property names and reasons) that one trace may hold, and the length of each. They are leaked,
/// because events hold them as `&'static str`; this bounds the leak of one decoding to 64 KiB.
const WORDS_MAX: usize = 256;
const WORD_BYTES_MAX: usize = 256;

/// Bytes that are no trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DecodeError {
    /// Where, in bytes from the start.
    pub at: usize,
    /// The expected part.
    pub what: &'static str,
    /// The part that was found instead.
    pub found: String,
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "byte {}: {}: found {}", self.at, self.what, self.found)
    }
}

impl std::error::Error for DecodeError {}

/// A trace as bytes.
pub fn encode(events: &[Event]) -> Vec<u8> {
    let mut bytes = Vec::new();
    write(events.len(), events.iter(), None, &mut bytes).expect("invariant: a vector takes all bytes");
    bytes
}

/// Writes a trace of `count` events, one event at a time.
pub(crate) fn write(
    count: usize,
    events: impl Iterator<Item: Borrow<Event>>,
    states: Option<&NodeStates>,
    out: &mut dyn Write,
) -> std::io::Result<()> {
    let mut writer = Writer::after(MAGIC.to_vec());
    writer.bytes.push(VERSION);
    writer.number(count as u64);
    let (mut id, mut at) = (0, 0);
    for event in events {
        let event = event.borrow();
        out.write_all(writer.bytes.drain(..).as_slice())?;
        writer.difference(id, event.id.0);
        writer.cause(event);
        writer.difference(at, event.at.0);
        (id, at) = (event.id.0, event.at.0);
        writer.place(event.place);
        event.kind.write(&mut writer);
    }
    let states = states.unwrap_or(NodeStates::NONE);
    writer.states(states);
    writer.courses(&states.courses);
    writer.broker_events(&states.brokers);
    writer.thread_dumps(&states.dumps);
    out.write_all(&writer.bytes)
}

/// The events of a trace, from its bytes.
pub fn decode(bytes: &[u8]) -> Result<Vec<Event>, DecodeError> {
    decode_with_states(bytes).map(|(events, _)| events)
}

/// A whole trace, from its bytes.
pub(crate) fn decode_with_states(bytes: &[u8]) -> Result<(Vec<Event>, NodeStates), DecodeError> {
    let mut reader = Reader::new(bytes);
    if reader.take(MAGIC.len(), "magic")? != MAGIC {
        return Err(DecodeError { at: 0, what: "magic", found: "other bytes than KBED".into() });
    }
    let (events, states) = match reader.byte("version")? {
        VERSION => reader.trace()?,
        version @ 1..VERSION => stored::read(&mut reader, version)?,
        version => return Err(DecodeError { at: MAGIC.len(), what: "version", found: version.to_string() }),
    };
    match reader.bytes.len() - reader.at {
        0 => Ok((events, states)),
        rest => Err(reader.error("end of the trace", format!("{rest} more bytes"))),
    }
}

pub(super) struct Writer {
    bytes: Vec<u8>,
    /// The number of each text that later events can refer to.
    known_texts: BTreeMap<String, u64>,
}

impl Writer {
    fn after(bytes: Vec<u8>) -> Writer {
        Writer { bytes, known_texts: BTreeMap::new() }
    }

    fn number(&mut self, mut number: u64) {
        while number >= 0x80 {
            self.bytes.push(number as u8 | 0x80);
            number >>= 7;
        }
        self.bytes.push(number as u8);
    }

    fn difference(&mut self, from: u64, to: u64) {
        let difference = to.wrapping_sub(from) as i64;
        self.number(((difference << 1) ^ (difference >> 63)) as u64);
    }

    fn cause(&mut self, event: &Event) {
        self.number(event.cause.map_or(0, |cause| event.id.0.wrapping_sub(cause.0)));
    }

    fn optional<T>(&mut self, value: Option<T>, write: impl FnOnce(&mut Writer, T)) {
        self.number(u64::from(value.is_some()));
        if let Some(value) = value {
            write(self, value);
        }
    }

    fn text(&mut self, text: &str) {
        self.number(text.len() as u64);
        self.bytes.extend_from_slice(text.as_bytes());
    }

    fn place(&mut self, place: Place) {
        place.write(self);
    }

    fn tagged_text(&mut self, tag: u64, text: &str) {
        self.number(tag);
        self.text(text);
    }

    fn numbers(&mut self, numbers: &[u64]) {
        numbers.iter().for_each(|number| self.number(*number));
    }
}

pub(super) struct Reader<'a> {
    bytes: &'a [u8],
    at: usize,
    words: BTreeSet<&'static str>,
    /// The texts that later events can refer to.
    known_texts: Vec<String>,
}

impl<'a> Reader<'a> {
    fn new(bytes: &'a [u8]) -> Reader<'a> {
        Reader { bytes, at: 0, words: BTreeSet::new(), known_texts: Vec::new() }
    }

    fn trace(&mut self) -> Result<(Vec<Event>, NodeStates), DecodeError> {
        let events = self.events(EventKind::read)?;
        let mut states = self.states()?;
        states.courses = self.courses()?;
        states.brokers = self.broker_events()?;
        states.dumps = self.thread_dumps()?;
        Ok((events, states))
    }

    /// The count of events, and the events. Only the layout of their kinds depends on the version.
    pub(super) fn events(
        &mut self,
        read_kind: impl Fn(&mut Self) -> Result<EventKind, DecodeError>,
    ) -> Result<Vec<Event>, DecodeError> {
        let count = self.number("count of events")?;
        let (mut id, mut at) = (0, 0);
        let mut events = Vec::new();
        for _ in 0..count {
            id = self.difference(id, "event id")?;
            let cause = match self.number("cause")? {
                0 => None,
                back => Some(EventId(id.wrapping_sub(back))),
            };
            at = self.difference(at, "time")?;
            let place = self.place()?;
            let kind = read_kind(self)?;
            events.push(Event { id: EventId(id), cause, at: Instant(at), place, kind });
        }
        Ok(events)
    }

    pub(super) fn error(&self, what: &'static str, found: impl Into<String>) -> DecodeError {
        DecodeError { at: self.at, what, found: found.into() }
    }

    fn take(&mut self, length: usize, what: &'static str) -> Result<&'a [u8], DecodeError> {
        let rest = &self.bytes[self.at..];
        let Some(taken) = rest.get(..length) else {
            return Err(self.error(what, format!("{} bytes left, {length} needed", rest.len())));
        };
        self.at += length;
        Ok(taken)
    }

    fn byte(&mut self, what: &'static str) -> Result<u8, DecodeError> {
        Ok(self.take(1, what)?[0])
    }

    pub(super) fn number(&mut self, what: &'static str) -> Result<u64, DecodeError> {
        let mut number = 0;
        for shift in (0..64).step_by(7) {
            let byte = self.byte(what)?;
            number |= u64::from(byte & 0x7f) << shift;
            if byte & 0x80 == 0 {
                return Ok(number);
            }
        }
        Err(self.error(what, "a varint of more than ten bytes"))
    }

    pub(super) fn small(&mut self, what: &'static str) -> Result<u32, DecodeError> {
        let number = self.number(what)?;
        u32::try_from(number).map_err(|_| self.error(what, number.to_string()))
    }

    fn difference(&mut self, from: u64, what: &'static str) -> Result<u64, DecodeError> {
        let zigzag = self.number(what)?;
        Ok(from.wrapping_add((zigzag >> 1) ^ (zigzag & 1).wrapping_neg()))
    }

    pub(super) fn optional<T>(
        &mut self,
        what: &'static str,
        read: impl FnOnce(&mut Self) -> Result<T, DecodeError>,
    ) -> Result<Option<T>, DecodeError> {
        match self.number(what)? {
            0 => Ok(None),
            1 => read(self).map(Some),
            other => Err(self.error(what, format!("{other} instead of 0 or 1"))),
        }
    }

    pub(super) fn text(&mut self, what: &'static str) -> Result<String, DecodeError> {
        let length = self.number(what)?;
        let length = usize::try_from(length).map_err(|_| self.error(what, format!("length {length}")))?;
        let bytes = self.take(length, what)?.to_vec();
        String::from_utf8(bytes).map_err(|_| self.error(what, "bytes that are not UTF-8"))
    }

    pub(super) fn word(&mut self, what: &'static str) -> Result<&'static str, DecodeError> {
        let text = self.text(what)?;
        if let Some(known) = self.words.get(text.as_str()) {
            return Ok(known);
        }
        if text.len() > WORD_BYTES_MAX || self.words.len() >= WORDS_MAX {
            return Err(self.error(what, format!("word number {} of {} bytes", self.words.len() + 1, text.len())));
        }
        let word: &'static str = Box::leak(text.into_boxed_str());
        self.words.insert(word);
        Ok(word)
    }

    pub(super) fn place(&mut self) -> Result<Place, DecodeError> {
        Place::read(self)
    }

    fn epoch(&mut self) -> Result<Epoch, DecodeError> {
        self.small("epoch").map(Epoch)
    }

    fn offset(&mut self) -> Result<Offset, DecodeError> {
        self.number("offset").map(Offset)
    }
}
