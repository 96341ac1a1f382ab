//! The lines of another core's own log, and the text in which a run keeps them: the beginning of its `core.log`.
//!
//! A line is no event. It names the event that it follows, so the events of a run and their numbers are the same with
//! and without log lines. The core's standard error follows in the same text.
//!
//! ```text
//! 1.331s        n0     #57  INFO campaigns in term 1
//! ```

use std::collections::{BTreeSet, VecDeque};
use std::fmt;

use crate::text::plain;
use crate::time::Instant;
use crate::trace::{Event, EventId, Place, timeline, words};

/// A line of a core's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LogLine {
    /// True time.
    pub(crate) at: Instant,
    /// A node, or the machine of a client.
    pub(crate) place: Place,
    /// The last event before it.
    pub(crate) after: EventId,
    /// The level, if the core names one, and the message. Control characters are escaped.
    pub(crate) text: String,
}

/// The last lines of a run, up to [`LINES_MAX`] and [`BYTES_MAX`].
#[derive(Debug, Default)]
pub(crate) struct CoreLog {
    lines: VecDeque<LogLine>,
    bytes: usize,
    dropped: u64,
}

impl CoreLog {
    /// Keeps a line, and drops the oldest ones if there is no room for it.
    pub(crate) fn push(&mut self, mut line: LogLine) {
        line.text = plain::line(shortened(line.text.trim(), LINE_CHARS_MAX));
        self.bytes += line.text.len();
        self.lines.push_back(line);
        while self.lines.len() > LINES_MAX || self.bytes > BYTES_MAX {
            self.bytes -= self.lines.pop_front().map_or(0, |oldest| oldest.text.len());
            self.dropped += 1;
        }
    }

    /// The text that [`parse`] reads. If lines were dropped, the first one says so.
    pub(crate) fn to_text(&self) -> String {
        let note = |first: &LogLine| {
            let text = format!("(kraftbed keeps the end of a long log, and has left out {} lines)", self.dropped);
            LogLine { text, ..*first }
        };
        let note = self.lines.front().filter(|_| self.dropped > 0).map(note);
        note.iter().chain(&self.lines).map(|line| format!("{line}\n")).collect()
    }
}

impl LogLine {
    /// Whether its level is that of a warning, or higher. Each core spells its levels in its own way.
    pub(crate) fn is_warning(&self) -> bool {
        let is_level =
            |level: &&str| self.text.get(..level.len()).is_some_and(|first| first.eq_ignore_ascii_case(level));
        // Java's loggers print a time or a thread first.
        WARNINGS.iter().any(is_level) || self.text.split(' ').take(4).any(|word| WARNINGS.contains(&word))
    }

    fn parse(line: &str) -> Option<LogLine> {
        let (at, rest) = line.split_once(' ')?;
        let (place, rest) = rest.split_once(" #")?;
        let place = words::parse_place(place.trim());
        let (after, text) = rest.split_once("  ")?;
        Some(LogLine {
            at: parse_time(at)?,
            place: place.filter(|place| matches!(place, Place::Node(..256) | Place::Client(..256)))?,
            after: EventId(after.parse().ok()?),
            text: plain::line(text),
        })
    }

    fn time_and_place(&self) -> String {
        format!("{:<12}  {:<5}", self.at.to_string(), words::place(self.place))
    }
}

impl fmt::Display for LogLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}  #{}  {}", self.time_and_place(), self.after.0, self.text)
    }
}

/// The log lines with which a `core.log` begins.
pub(crate) fn parse(text: &str) -> Vec<LogLine> {
    text.lines().map_while(LogLine::parse).collect()
}

/// The lines in which an adapter names the values that it has drawn itself, each with its time and without repetitions.
pub(crate) fn drawn_settings(lines: &[LogLine]) -> Vec<String> {
    let mut seen = BTreeSet::new();
    let words = |line: &LogLine| {
        let (_, drawn) = line.text.split_once("the drawn settings of ")?;
        let is_new = !drawn.ends_with("{}") && seen.insert(drawn.to_owned());
        is_new.then(|| format!("{:<10}at {}, the settings of {drawn}", "drawn", line.at))
    };
    lines.iter().filter_map(words).collect()
}

/// A line for each event, as [`timeline::line`] writes it, with the log lines among them.
pub(crate) fn among(events: impl IntoIterator<Item = Event>, log: &[LogLine]) -> impl Iterator<Item = String> {
    let mut rest = log;
    events.into_iter().flat_map(move |event| {
        let (behind, later) = rest.split_at(rest.partition_point(|line| line.after <= event.id));
        rest = later;
        let behind = behind.iter().map(|line| format!("{}  log: {}", line.time_and_place(), line.text));
        std::iter::once(timeline::line(&event)).chain(behind)
    })
}

/// The part of `core.log` that the process has written to its standard error.
pub(crate) fn standard_error(text: &str) -> &str {
    match text.split_once(STANDARD_ERROR) {
        Some((_, rest)) => rest,
        None if parse(text).is_empty() => text,
        None => "",
    }
}

/// The line between the log lines and the standard error, if there are both.
pub(crate) const STANDARD_ERROR: &str = "\nstandard error:\n";

/// The last lines and warnings of a node for the text of a failure, with a heading; empty if it has none.
pub(crate) fn last_of(node: u32, log: &[LogLine]) -> String {
    let of_node: Vec<&LogLine> = log.iter().filter(|line| line.place == Place::Node(node)).collect();
    let (earlier, last) = of_node.split_at(of_node.len().saturating_sub(LINES_SHOWN));
    let warnings = Vec::from_iter(earlier.iter().copied().filter(|line| line.is_warning()));
    let warnings = &warnings[warnings.len().saturating_sub(LINES_SHOWN)..];
    let row = |line: &&LogLine| format!("  {:<7} {}\n", line.at.rounded(), shortened(&line.text, CHARS_SHOWN));
    let part = |heading: &str, lines: &[&LogLine]| match lines {
        [] => String::new(),
        _ => format!("{heading}:\n\n{}", lines.iter().map(row).collect::<String>()),
    };
    part(&format!("the last lines of n{node} in core.log"), last) + &part("\nits last warnings before these", warnings)
}

/// A time as [`Instant`] writes it: `12.5s`.
fn parse_time(text: &str) -> Option<Instant> {
    let number = text.strip_suffix('s')?;
    let (seconds, fraction) = number.split_once('.').unwrap_or((number, ""));
    format!("{seconds}{fraction:0<9}").parse().ok().map(Instant)
}

fn shortened(text: &str, chars_max: usize) -> String {
    match text.char_indices().nth(chars_max) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

const WARNINGS: [&str; 3] = ["WARN", "ERROR", "FATAL"];

/// The most lines that a run keeps.
const LINES_MAX: usize = 100_000;

/// The most bytes of their texts, 16 MiB.
const BYTES_MAX: usize = 16 << 20;

/// The most characters that are kept of one line.
const LINE_CHARS_MAX: usize = 4096;

/// The number of lines beside a failure, and the most characters of each.
const LINES_SHOWN: usize = 5;
const CHARS_SHOWN: usize = 200;
