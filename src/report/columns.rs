//! Every event as numbers in columns, every text once: the page's data, as JSON.
//!
//! ```text
//!  places  ["world","c0",…,"n0",…]      texts  ["Fetch@4 98@4",…]
//!  at      [4962, 1348, …]              nanoseconds since the row before
//!  place   [4, 5, …]   kind [4, …]   text [0, …]     indexes
//!  subkind [3, 0, …]                    index; 3 is a message that replicates the log
//!  cause   [0, 12, …]                   this many rows before; 0 is none
//!  peer    [0, 3, …]                    index of the other end's place and 1; 0 is none
//! ```
//!
//! Columns of small numbers take a third of the room that an object for each event would, and a browser reads a million
//! rows of them in a second.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Serialize, Serializer};
use serde_json::{Value, json};

use crate::history::format::nemesis;
use crate::history::objects::Clock;
use crate::report::appearance::{self, Subkind};
use crate::report::availability::measured::Measured;
use crate::report::chances::Chances;
use crate::report::changes::Changes;
use crate::report::content::{CycleLink, KeyMarks};
use crate::report::plots::Plots;
use crate::report::story::brokers::Focus;
use crate::report::story::mentions::Mentions;
use crate::report::story::text::beside_node;
use crate::report::story::threads;
use crate::report::story::waits::Waiter;
use crate::report::tracks::{self, Field, STATES, Track};
use crate::report::{Operation, Report, schema};
use crate::sort::{IntoMap, Sort};
use crate::time::Instant;
use crate::trace::brokers::{About, BrokerEvent, BrokerEventKind};
use crate::trace::core_log::LogLine;
use crate::trace::states::{Change, NodeChange};
use crate::trace::{Event, EventKind, Place, timeline, words};

/// All data of a page, as the text of a JSON object.
pub(crate) fn json(report: &Report<'_>) -> String {
    let spans = vec![(None, None); report.operations.len()];
    let mut table = Table { spans, ..Table::default() };
    let events = report.events;
    table.name_places(events, &report.operations);
    match events.is_empty() {
        true => table.enter_operations(report),
        false => table.enter(events),
    }
    table.write(report, events)
}

/// The data as the page reads it: `run.js` says what it makes of them.
#[derive(Serialize)]
struct PageData<'a> {
    title: &'a str,
    /// The unit of times: `lines`, `events` or `nanoseconds`.
    clock: &'static str,
    /// Pairs of name and value.
    facts: &'a [(String, String)],
    finding: FindingData<'a>,
    /// The names of the world, clients and nodes.
    places: &'a [String],
    /// The names of the kinds of event.
    kinds: [&'static str; KINDS.len()],
    subkinds: [&'static str; Subkind::NAMES.len()],
    /// The names of the states of a node.
    roles: [&'static str; STATES.len()],
    /// Client, text, ending, row of the invoke, row of the return; -1 is none.
    operations: Vec<(usize, usize, u8, i64, i64)>,
    /// The state of each node over time, by the index of its place.
    tracks: BTreeMap<usize, NodeTracks>,
    texts: Vec<&'a str>,
    /// The words for the diagram, by the index of the text that they replace.
    labels: &'a BTreeMap<usize, String>,
    #[serde(rename = "shortLabels")]
    short_labels: &'a BTreeMap<usize, String>,
    /// Columns with one number for each event, as in the module's ruler.
    at: Vec<Exact>,
    place: Vec<usize>,
    kind: Vec<usize>,
    subkind: Vec<u8>,
    text: Vec<usize>,
    cause: Vec<usize>,
    peer: Vec<usize>,
    /// Rows whose time in the file is earlier than that of the row before, each with this time.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    early: &'a [(usize, Exact)],
    /// The log lines of cores: the row that each follows, its time, its place, its text, whether it warns, and its index in the run's log.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    log: Vec<LogData<'a>>,
    logs: LogsData,
    #[serde(skip_serializing_if = "Option::is_none")]
    brokers: Option<BrokersData<'a>>,
    /// The nodes and clients of a run without progress, each with sentences about its state and requests.
    waits: &'a [Waiter],
    /// All threads of the run's dumps, as text.
    #[serde(skip_serializing_if = "String::is_empty")]
    threads: String,
    /// The remaining fields are those of [`Report`].
    leads: &'a [(String, Option<usize>)],
    names: Option<&'a str>,
    logged: &'a [(usize, String)],
    subjects: &'a [(&'static str, Mentions, String)],
    keys: &'a KeyMarks,
    cycles: &'a [Vec<CycleLink>],
    order: &'a [(usize, String)],
    stops: &'a [(usize, String, String)],
    #[serde(skip_serializing_if = "Option::is_none")]
    changes: Option<&'a Changes>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    lines: &'a [(u32, u32)],
    answers: &'a [(usize, String)],
    #[serde(rename = "isAboutConflict")]
    is_about_conflict: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    availability: Option<&'a Measured>,
    /// The same in words.
    #[serde(skip_serializing_if = "Option::is_none")]
    measured: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    plots: Option<&'a Plots>,
    #[serde(skip_serializing_if = "Option::is_none")]
    chances: Option<&'a Chances<'a>>,
}

type LogData<'a> = (usize, Exact, usize, &'a str, bool, usize);

/// An integer that is written as a text if JavaScript would round it.
struct Exact(i128);

impl Serialize for Exact {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.0.abs() < 1 << 53 {
            true => serializer.serialize_i64(self.0 as i64),
            false => serializer.collect_str(&self.0),
        }
    }
}

/// The data of `partitions.js`.
#[derive(Serialize)]
struct BrokersData<'a> {
    /// The partitions and the data that the violation is about.
    partitions: Vec<&'a String>,
    data: Vec<&'a About>,
    /// Row, place and content.
    events: Vec<(usize, usize, &'a BrokerEvent)>,
    /// The words of the messages that carry this data, by the rows of their sending.
    carriers: BTreeMap<usize, &'a str>,
}

/// The data of `logs.js`.
#[derive(Serialize)]
struct LogsData {
    contested: Option<u64>,
    /// Each is a list: the row that it follows, its place, the name of the change, and its fields.
    changes: Vec<Value>,
}

/// [`Finding`](crate::report::Finding) on the page.
#[derive(Serialize)]
struct FindingData<'a> {
    at: Option<u64>,
    causes: &'a [usize],
    conflict: &'a [(usize, String)],
    /// The causes that are faults of one node, by their indexes: the place of the node, and the words beside it.
    hits: BTreeMap<usize, (usize, String)>,
    notes: &'a [(String, Option<usize>)],
    orders: &'a [String],
    prefix: Option<PrefixData<'a>>,
    remedy: Option<&'a str>,
    replay: Option<&'a str>,
    rule: Option<&'a (String, String)>,
    sentence: &'a str,
    times: &'a [usize],
    verdict: &'a str,
    words: &'a [String],
}

#[derive(Serialize)]
struct PrefixData<'a> {
    order: &'a [usize],
    sentence: &'a str,
}

/// The tracks of one node. On the page a field has two columns: `epochAt` with the rows of its changes, `epoch` with its values.
struct NodeTracks(BTreeMap<Field, Track>);

impl Serialize for NodeTracks {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let tracks = Field::ALL.into_iter().map(|field| (field.name(), self.0.get(&field)));
        serializer.collect_map(tracks.flat_map(|(name, track)| {
            let (rows, values) =
                track.into_iter().flatten().map(|&(row, value)| (Exact(row as i128), Exact(value.into()))).unzip();
            let columns: [(String, Vec<Exact>); 2] = [(format!("{name}At"), rows), (name.to_owned(), values)];
            columns
        }))
    }
}

#[derive(Default)]
struct Table {
    places: Vec<String>,
    /// The index of each place, by its name. A history may have thousands of clients.
    place_numbers: BTreeMap<String, usize>,
    texts: Texts,
    labels: BTreeMap<usize, String>,
    short_labels: BTreeMap<usize, String>,
    rows: Vec<Row>,
    early: Vec<(usize, Exact)>,
    /// For each operation: the rows of its invoke and its return.
    spans: Vec<(Option<usize>, Option<usize>)>,
}

struct Row {
    at: Instant,
    place: usize,
    kind: usize,
    subkind: Subkind,
    text: usize,
    /// The row of its cause.
    cause: Option<usize>,
    peer: Option<usize>,
}

#[derive(Default)]
struct Texts {
    numbers: BTreeMap<String, usize>,
}

impl Texts {
    fn number(&mut self, text: &str) -> usize {
        if let Some(number) = self.numbers.get(text) {
            return *number;
        }
        let number = self.numbers.len();
        self.numbers.insert(text.to_owned(), number);
        number
    }

    fn in_order(&self) -> Vec<&str> {
        let mut texts = vec![""; self.numbers.len()];
        for (text, &number) in &self.numbers {
            texts[number] = text;
        }
        texts
    }
}

impl Table {
    /// The world, clients, nodes.
    fn name_places(&mut self, events: &[Event], operations: &[Operation]) {
        let mut places: Vec<Place> = events.iter().map(|event| event.place).chain([Place::World]).collect();
        places.extend(events.iter().filter_map(|event| peer(&event.kind)));
        let rank = |place: &Place| match place {
            Place::World => (0, 0),
            Place::Client(client) => (1, *client),
            Place::Node(node) => (2, *node),
        };
        places.sort_stable_by_key(rank);
        places.dedup();
        self.places = places.into_iter().map(words::place).collect();
        let known: BTreeSet<&String> = self.places.iter().collect();
        let clients = operations.iter().map(|operation| &operation.client);
        let others: BTreeSet<&String> = clients.filter(|client| !known.contains(client)).collect();
        let mut others: Vec<String> = others.into_iter().cloned().collect();
        others
            .sort_stable_by_key(|client| client.trim_start_matches(|c: char| !c.is_ascii_digit()).parse::<u64>().ok());
        self.places.extend(others);
        self.place_numbers = self.places.iter().cloned().zip(0..).collect();
    }

    fn place(&self, name: &str) -> usize {
        *self.place_numbers.get(name).expect("invariant: all places were named")
    }

    fn enter(&mut self, events: &[Event]) {
        let places: BTreeMap<Place, usize> = (events.iter().map(|event| event.place))
            .chain(events.iter().filter_map(|event| peer(&event.kind)))
            .map(|place| (place, self.place(&words::place(place))))
            .into_map();
        let row_of = |id| events.binary_search_by_key(&id, |event| event.id).ok();
        for (row, event) in events.iter().enumerate() {
            let text = match &event.kind {
                EventKind::Sent { message, .. } | EventKind::Received { message, .. } => {
                    self.texts.number(&message.to_string())
                }
                EventKind::Lost { message, why, .. } => self.texts.number(&format!("{message}: {why}")),
                _ => self.texts.number(&words::event(event)),
            };
            self.labels.extend(appearance::label(event).map(|label| (text, label)));
            self.short_labels.extend(appearance::short_label(&event.kind).map(|label| (text, label)));
            if let EventKind::Operation { index, operation } = &event.kind {
                self.span(*index, row, operation.returned.is_some());
            }
            self.rows.push(Row {
                at: event.at,
                place: places[&event.place],
                kind: kind_number(timeline::kind(&event.kind)),
                subkind: Subkind::of(&event.kind),
                text,
                cause: event.cause.and_then(row_of).filter(|&cause| cause < row),
                peer: peer(&event.kind).map(|peer| places[&peer]),
            });
        }
    }

    /// The first row of an operation is its invoke, the last its return.
    fn span(&mut self, index: usize, row: usize, has_returned: bool) {
        let Some((invoke, end)) = self.spans.get_mut(index) else { return };
        match invoke {
            None if !has_returned => *invoke = Some(row),
            _ => *end = Some(row),
        }
    }

    /// A history alone: each operation is two rows, in the order of time. Events of one time have the order of their places,
    /// after the faults of that time.
    fn enter_operations(&mut self, report: &Report<'_>) {
        let operations = &report.operations;
        let mut moments: Vec<(Instant, u32, usize, bool)> = Vec::with_capacity(operations.len() * 2);
        for (index, operation) in operations.iter().enumerate() {
            let (call, end) = operation.places;
            moments.push((operation.invoked, call, index, false));
            moments.extend(operation.returned.map(|at| (at, end, index, true)));
        }
        moments.sort_stable();
        let mut faults: Vec<&nemesis::Fault> = report.faults.iter().collect();
        faults.sort_stable_by_key(|fault| fault.stamp);
        let mut faults = faults.into_iter().peekable();
        for (at, position, index, is_return) in moments {
            while let Some(fault) = faults.next_if(|fault| fault.stamp <= at.0) {
                self.enter_fault(fault);
            }
            let row = self.rows.len();
            let stamp = report.stamps.get(position as usize).filter(|&&stamp| stamp < at.0);
            self.early.extend(stamp.map(|&stamp| (row, Exact(stamp.into()))));
            let operation = &operations[index];
            let cause = self.spans[index].0.filter(|_| is_return);
            let (place, text) = (self.place(&operation.client), self.texts.number(&operation.what));
            match is_return {
                false => self.spans[index].0 = Some(row),
                true => self.spans[index].1 = Some(row),
            }
            self.rows.push(Row {
                at,
                place,
                kind: kind_number("operation"),
                subkind: Subkind::Other,
                text,
                cause,
                peer: None,
            });
        }
        faults.for_each(|fault| self.enter_fault(fault));
    }

    fn enter_fault(&mut self, fault: &nemesis::Fault) {
        let (place, text) = (self.place(&words::place(Place::World)), self.texts.number(&fault.words));
        let (at, kind) = (Instant(fault.stamp), kind_number("fault"));
        self.short_labels.extend(fault.brief().map(|label| (text, label.to_owned())));
        self.rows.push(Row { at, place, kind, subkind: Subkind::Other, text, cause: None, peer: None });
    }

    fn write(mut self, report: &Report<'_>, events: &[Event]) -> String {
        let operations = self.operations(report);
        let mut before = 0;
        let since = self.rows.iter().map(|row| row.at.0 - std::mem::replace(&mut before, row.at.0));
        let back = |(row, of): (usize, &Row)| of.cause.map_or(0, |cause| row - cause);
        let tracks = tracks::of(events).into_iter();
        schema::compact(&PageData {
            title: &report.title,
            clock: match report.clock {
                Clock::Lines => "lines",
                Clock::Events => "events",
                Clock::Nanoseconds => "nanoseconds",
            },
            facts: &report.facts,
            finding: self.finding(report, events),
            places: &self.places,
            kinds: KINDS,
            subkinds: Subkind::NAMES,
            roles: STATES,
            operations,
            tracks: tracks.map(|(node, of)| (self.place(&words::place(Place::Node(node))), NodeTracks(of))).into_map(),
            texts: self.texts.in_order(),
            labels: &self.labels,
            short_labels: &self.short_labels,
            at: since.map(|since| Exact(since.into())).collect(),
            early: &self.early,
            place: self.rows.iter().map(|row| row.place).collect(),
            kind: self.rows.iter().map(|row| row.kind).collect(),
            subkind: self.rows.iter().map(|row| row.subkind as u8).collect(),
            text: self.rows.iter().map(|row| row.text).collect(),
            cause: self.rows.iter().enumerate().map(back).collect(),
            peer: self.rows.iter().map(|row| row.peer.map_or(0, |peer| peer + 1)).collect(),
            log: report.log.iter().enumerate().filter_map(|line| self.log_line(report.events, line)).collect(),
            logs: LogsData {
                contested: report.contested.map(|offset| offset.0),
                changes: report.states.changes.iter().filter_map(|change| self.change(report.events, change)).collect(),
            },
            brokers: self.brokers(report),
            waits: &report.waits,
            threads: threads::whole_of_run(&report.states.dumps),
            leads: &report.leads,
            names: report.names.as_deref(),
            logged: &report.logged,
            subjects: &report.subjects,
            keys: &report.keys,
            cycles: &report.cycles,
            order: &report.order,
            stops: &report.stops,
            changes: report.changes.as_ref(),
            lines: &report.lines,
            answers: &report.answers,
            is_about_conflict: report.is_about_conflict,
            availability: report.availability.as_ref(),
            measured: report.availability.as_ref().map(|measured| measured.lines().join("; ")),
            plots: report.plots.as_ref(),
            chances: report.chances.as_ref(),
        })
    }

    /// `None` unless the run is one of whole Kafka.
    fn brokers<'a>(&self, Report { events: trace, states, focus, .. }: &'a Report<'_>) -> Option<BrokersData<'a>> {
        let all = states.brokers.iter().filter_map(|placed| {
            let row = trace.binary_search_by_key(&placed.event, |event| event.id).ok()?;
            Some((row, *self.place_numbers.get(&words::place(placed.place))?, &placed.what))
        });
        let is_state =
            |what: &BrokerEvent| what.partition().is_some() || matches!(what.kind, BrokerEventKind::Roles { .. });
        let (events, others): (Vec<_>, Vec<_>) = all.partition(|(.., what)| is_state(what));
        (!events.is_empty()).then(|| BrokersData {
            partitions: focus.iter().flat_map(Focus::partitions).collect(),
            data: focus.iter().flat_map(|focus| &focus.data).collect(),
            events,
            carriers: others
                .iter()
                .filter(|it| focus.iter().any(|focus| focus.has_data(it.2)))
                .filter_map(|&(row, _, what)| match &what.kind {
                    BrokerEventKind::Message { words, .. } => Some((row, words.as_str())),
                    _ => None,
                })
                .into_map(),
        })
    }

    /// `None` for a change that the picture of the logs does not show.
    fn change(&self, events: &[Event], NodeChange { after, node, what }: NodeChange) -> Option<Value> {
        let row = events.binary_search_by_key(&after, |event| event.id).ok()?;
        let place = self.place_numbers.get(&words::place(Place::Node(node)))?;
        Some(match what {
            Change::Appended { epoch, first, end } => json!([row, place, "appended", first.0, end.0, epoch.0]),
            Change::Truncated { end } => json!([row, place, "truncated", end.0]),
            Change::VoterRecord { offset, voters } => json!([row, place, "voters", offset.0, voters.to_string()]),
            Change::Durable { end } => json!([row, place, "durable", end.0]),
            Change::Committed { end } => json!([row, place, "committed", end.map_or(-1, |end| end.0 as i64)]),
            Change::Snapshot { end } => json!([row, place, "snapshot", end.0]),
            Change::Cleaned { start } => json!([row, place, "start", start.0]),
            Change::Voters { .. } | Change::TailKept { .. } | Change::TailDropped => return None,
        })
    }

    /// `None` for a line that is of another run.
    fn log_line<'l>(&self, events: &[Event], (index, line): (usize, &'l LogLine)) -> Option<LogData<'l>> {
        let row = events.binary_search_by_key(&line.after, |event| event.id).ok()?;
        Some((
            row,
            Exact(line.at.0.into()),
            *self.place_numbers.get(&words::place(line.place))?,
            &line.text,
            line.is_warning(),
            index,
        ))
    }

    fn operations(&mut self, report: &Report<'_>) -> Vec<(usize, usize, u8, i64, i64)> {
        let row = |row: Option<usize>| row.map_or(-1, |row| row as i64);
        let tuple = |(index, operation): (usize, &Operation)| {
            let (invoke, end) = self.spans.get(index).copied().unwrap_or_default();
            let text = self.texts.number(&operation.what);
            (self.place(&operation.client), text, operation.ending as u8, row(invoke), row(end))
        };
        report.operations.iter().enumerate().map(tuple).collect()
    }

    fn finding<'r>(&self, Report { finding, .. }: &'r Report<'_>, events: &[Event]) -> FindingData<'r> {
        let hit = |(index, &row): (usize, &usize)| {
            let event = events.get(row)?;
            let (node, words) = beside_node(&event.kind, finding.words.get(index).unwrap_or(&words::what(event)))?;
            Some((index, (*self.place_numbers.get(&words::place(node))?, words)))
        };
        let prefix = finding.prefix.as_ref();
        FindingData {
            at: finding.at.map(|at| at.0),
            causes: &finding.causes,
            conflict: &finding.conflict,
            hits: finding.causes.iter().enumerate().filter_map(hit).into_map(),
            notes: &finding.notes,
            orders: &finding.orders,
            prefix: prefix.map(|prefix| PrefixData { order: &prefix.order, sentence: &prefix.sentence }),
            remedy: finding.remedy.as_deref(),
            replay: finding.replay.as_deref(),
            rule: finding.rule.as_ref(),
            sentence: &finding.sentence,
            times: &finding.times,
            verdict: &finding.verdict,
            words: &finding.words,
        }
    }
}

fn peer(kind: &EventKind) -> Option<Place> {
    match kind {
        EventKind::Sent { to, .. } | EventKind::Lost { to, .. } => Some(*to),
        EventKind::Received { from, .. } => Some(*from),
        _ => None,
    }
}

fn kind_number(name: &str) -> usize {
    KINDS.iter().position(|known| *known == name).expect("invariant: every kind has a number")
}

/// The kinds of event, by their names in `events.jsonl`.
const KINDS: [&str; 12] =
    ["sent", "received", "lost", "disk", "note", "tick", "fault", "started", "down", "operation", "state", "violated"];
