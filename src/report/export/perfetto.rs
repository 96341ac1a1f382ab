//! A trace for Perfetto, as Chrome's trace events in JSON. Only ticks are left out.
//!
//! Each node and each client is a process; another one has the faults. A node has tracks for its role, its disk and its
//! network. A message is an arrow between two network tracks, and a span while it is under way; a message that did not arrive
//! has neither. An operation is a span of its client. A fault is an instant that crosses all tracks. Epoch, log end and high
//! watermark are counters. `ts` is virtual time.
//!
//! An event without a duration is a slice of one nanosecond, because an arrow needs a slice to begin at. Perfetto binds an arrow
//! to the topmost slice at its time, so the events of one instant follow each other on their track, 2 ns apart. Spans that may
//! overlap are asynchronous ones with ids, because slices on a track may only nest.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::value::RawValue;

use crate::raft::note::Note;
use crate::report::export::processes::{OperationEvent, Processes};
use crate::report::schema::compact;
use crate::report::tracks::{self, Field};
use crate::sort::Sort;
use crate::time::Instant;
use crate::trace::core_log::LogLine;
use crate::trace::{Event, EventId, EventKind, Place, timeline, words};

/// The same, with a track for the log lines of each node that has any.
pub(super) fn write(events: &[Event], log: &[LogLine]) -> String {
    let mut processes = Processes::of(events);
    let mut tracks = Tracks::default();
    for arrival in events.iter().filter(|event| matches!(event.kind, EventKind::Received { .. })) {
        arrival.cause.into_iter().for_each(|sent| tracks.arrivals.entry(sent).or_default().push(arrival.id));
    }
    tracks.name_all(events);
    for event in events {
        tracks.add(event, &mut processes);
    }
    tracks.add_counters(events);
    tracks.add_log(log);
    let end = events.last().map_or(Instant::ZERO, |event| event.at);
    tracks.finish(end);
    let mut text = String::from("{\"displayTimeUnit\":\"ms\",\"traceEvents\":[\n");
    text.push_str(&tracks.out.join(",\n"));
    text.push_str("\n]}\n");
    text
}

/// A trace event. The names are those of Chrome's format, which gives each phase (`ph`) some of the fields.
#[derive(Serialize)]
struct Line<'a> {
    ph: &'static str,
    pid: u32,
    tid: u32,
    /// Microseconds with three decimals.
    ts: Box<RawValue>,
    name: &'a str,
    #[serde(flatten)]
    more: More<'a>,
}

/// The fields that only some phases have.
#[derive(Default, Serialize)]
struct More<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    args: Option<Args<'a>>,
    /// `e`: the arrow ends at the slice around it.
    #[serde(skip_serializing_if = "Option::is_none")]
    bp: Option<&'static str>,
    /// The category; beside an `id` it belongs to the name of a span or an arrow.
    #[serde(skip_serializing_if = "Option::is_none")]
    cat: Option<&'static str>,
    /// The length of a slice, as in `ts`.
    #[serde(skip_serializing_if = "Option::is_none")]
    dur: Option<Box<RawValue>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    id: Option<u64>,
    /// The scope of an instant: `g` is global.
    #[serde(skip_serializing_if = "Option::is_none")]
    s: Option<&'static str>,
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Args<'a> {
    Name(&'a str),
    SortIndex(u32),
    Ended(&'a str),
    Value(u64),
}

impl<'a> More<'a> {
    fn of(args: Args<'a>) -> More<'a> {
        More { args: Some(args), ..More::default() }
    }

    fn named((cat, id): (&'static str, u64)) -> More<'a> {
        More { cat: Some(cat), id: Some(id), ..More::default() }
    }
}

#[derive(Default)]
struct Tracks {
    out: Vec<String>,
    /// The role of each node, and the time of its beginning.
    roles: BTreeMap<Place, (Instant, String)>,
    /// Spans that have begun: operations by number, messages by event.
    under_way: BTreeMap<(&'static str, u64), (Place, String)>,
    /// The arrivals of each message, by the event that sent it. A repeated message has several.
    arrivals: BTreeMap<EventId, Vec<EventId>>,
    /// The beginning of each arrow, by the event at which it ends.
    arrows: BTreeMap<EventId, Instant>,
    /// The earliest time for the next event of each track.
    free_from: BTreeMap<(Place, u32), Instant>,
}

impl Tracks {
    fn name_all(&mut self, events: &[Event]) {
        let mut places: Vec<Place> = events.iter().map(|event| event.place).collect();
        places.sort_stable();
        places.dedup();
        for place in places {
            let name = words::place(place);
            self.raw(place, 0, "M", Instant::ZERO, "process_name", More::of(Args::Name(&name)));
            self.raw(place, 0, "M", Instant::ZERO, "process_sort_index", More::of(Args::SortIndex(pid(place))));
            for (track, name) in TRACKS.into_iter().filter(|_| matches!(place, Place::Node(_))) {
                self.raw(place, track, "M", Instant::ZERO, "thread_name", More::of(Args::Name(name)));
            }
        }
    }

    fn add(&mut self, event: &Event, processes: &mut Processes) {
        let what = words::event(event);
        match &event.kind {
            EventKind::State(state) if state.is_notable() => _ = self.moment(event, DISK, &what),
            // `add_counters` shows the states of nodes.
            EventKind::Tick | EventKind::State(_) => {}
            EventKind::Sent { .. } if !self.arrivals.contains_key(&event.id) => {
                self.moment(event, NETWORK, &format!("{what}  (did not arrive)"));
            }
            EventKind::Sent { to, .. } => {
                let at = self.moment(event, NETWORK, &what);
                for arrival in self.arrivals.remove(&event.id).unwrap_or_default() {
                    self.arrows.insert(arrival, at);
                    self.raw(event.place, NETWORK, "s", at, "message", More::named(("message", arrival.0)));
                }
                self.begin(event, ("message", event.id.0), &format!("→ {}", words::place(*to)));
            }
            EventKind::Received { .. } => {
                let sent_at = self.arrows.remove(&event.id);
                let earliest = sent_at.map_or(event.at, |sent_at| event.at.max(Instant(sent_at.0 + APART_NANOSECONDS)));
                let at = self.slice(event.place, NETWORK, earliest, &what);
                if let Some(EventId(sent)) = event.cause.filter(|_| sent_at.is_some()) {
                    let id = More { bp: Some("e"), ..More::named(("message", event.id.0)) };
                    self.raw(event.place, NETWORK, "f", at, "message", id);
                    self.end(event.at, ("message", sent), None);
                }
            }
            EventKind::Lost { .. } => _ = self.moment(event, NETWORK, &what),
            EventKind::Disk(_) => _ = self.moment(event, DISK, &what),
            EventKind::Fault(_) | EventKind::Violated(_) => {
                let scope = More { s: Some("g"), cat: Some(timeline::kind(&event.kind)), ..More::default() };
                self.raw(event.place, 0, "i", event.at, &what, scope);
            }
            EventKind::Note(note) => {
                self.moment(event, ROLE, &what);
                if let Note::Became { role, epoch, .. } = note {
                    self.role(event, format!("{} of epoch {epoch}", role.name()));
                }
            }
            EventKind::Started { .. } => self.role(event, "starting".to_owned()),
            EventKind::Down { .. } => self.role(event, what),
            EventKind::Operation { index, .. } => {
                let moment = processes.follow(event).map(|step| step.moment);
                let id = ("operation", *index as u64);
                match moment {
                    Some(OperationEvent::Over) => self.end(event.at, id, Some(&what)),
                    _ => self.begin(event, id, &what),
                }
            }
        }
    }

    /// Ends the span of the node's role, and begins that of the next one.
    fn role(&mut self, event: &Event, role: String) {
        let before = self.roles.insert(event.place, (event.at, role));
        self.role_was(event.place, before, event.at);
    }

    fn role_was(&mut self, place: Place, role: Option<(Instant, String)>, until: Instant) {
        if let Some((since, role)) = role.filter(|(since, _)| *since < until) {
            let span = Instant(until.0 - since.0);
            self.span(place, ROLE, since, span, &role);
        }
    }

    fn moment(&mut self, event: &Event, track: u32, what: &str) -> Instant {
        // Notes have a track of their own, because slices of one track may only nest.
        let track = if track == ROLE { NOTES } else { track };
        self.slice(event.place, track, event.at, what)
    }

    /// Adds a slice without a duration at the first free time of its track, and returns that time.
    fn slice(&mut self, place: Place, track: u32, earliest: Instant, what: &str) -> Instant {
        let free_from = self.free_from.entry((place, track)).or_insert(earliest);
        let at = earliest.max(*free_from);
        *free_from = Instant(at.0 + APART_NANOSECONDS);
        self.span(place, track, at, Instant(1), what);
        at
    }

    fn span(&mut self, place: Place, track: u32, since: Instant, span: Instant, what: &str) {
        self.raw(place, track, "X", since, what, More { dur: Some(micros(span)), ..More::default() });
    }

    fn begin(&mut self, event: &Event, id: (&'static str, u64), what: &str) {
        self.under_way.insert(id, (event.place, what.to_owned()));
        self.raw(event.place, NETWORK, "b", event.at, what, More::named(id));
    }

    fn end(&mut self, at: Instant, id: (&'static str, u64), ended: Option<&str>) {
        let Some((place, what)) = self.under_way.remove(&id) else { return };
        let more = More { args: ended.map(Args::Ended), ..More::named(id) };
        self.raw(place, NETWORK, "e", at, &what, more);
    }

    /// The counters of each node, as far as the trace shows them.
    fn add_counters(&mut self, events: &[Event]) {
        for (node, fields) in tracks::of(events) {
            for (field, name) in COUNTERS {
                for &(row, value) in fields.get(&field).into_iter().flatten() {
                    // -1 is unknown.
                    if let Ok(value) = u64::try_from(value) {
                        let more = More::of(Args::Value(value));
                        self.raw(Place::Node(node), 0, "C", events[row].at, name, more);
                    }
                }
            }
        }
    }

    fn add_log(&mut self, log: &[LogLine]) {
        let mut named = BTreeSet::new();
        for line in log {
            let place = line.place;
            if named.insert(place) {
                self.raw(place, LOG, "M", Instant::ZERO, "thread_name", More::of(Args::Name("log")));
            }
            self.slice(place, LOG, line.at, &line.text);
        }
    }

    /// Ends all open spans with the trace.
    fn finish(&mut self, end: Instant) {
        for id in self.under_way.keys().copied().collect::<Vec<_>>() {
            self.end(end, id, Some("not within the trace"));
        }
        for (place, role) in std::mem::take(&mut self.roles) {
            self.role_was(place, Some(role), end);
        }
    }

    fn raw(&mut self, place: Place, track: u32, phase: &'static str, at: Instant, name: &str, more: More<'_>) {
        self.out.push(compact(&Line { ph: phase, pid: pid(place), tid: track, ts: micros(at), name, more }));
    }
}

/// Nodes, then clients, after the world.
fn pid(place: Place) -> u32 {
    match place {
        Place::World => 1,
        Place::Node(node) => 10 + node,
        Place::Client(client) => 1000 + client,
    }
}

/// Microseconds to the nanosecond.
fn micros(at: Instant) -> Box<RawValue> {
    let text = format!("{}.{:03}", at.0 / 1000, at.0 % 1000);
    RawValue::from_string(text).expect("invariant: digits with a point are a number of JSON")
}

/// The distance of the events of one instant.
const APART_NANOSECONDS: u64 = 2;

const ROLE: u32 = 1;
const NOTES: u32 = 2;
const DISK: u32 = 3;
const NETWORK: u32 = 4;
const LOG: u32 = 5;

/// The tracks of a node.
const TRACKS: [(u32, &str); 4] = [(ROLE, "role"), (NOTES, "notes"), (DISK, "disk"), (NETWORK, "network")];

/// What is counted, and the name of each counter.
const COUNTERS: [(Field, &str); 3] =
    [(Field::Epoch, "epoch"), (Field::End, "log end"), (Field::HighWatermark, "high watermark")];
