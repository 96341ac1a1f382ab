//! A log for ShiViz: for each event a line of text, and a line with its vector clock.
//!
//! ShiViz reads the first line of an uploaded file as its parser, and the second as the delimiter of executions, which is empty here.
//!
//! ```text
//! (?<event>.*)\n(?<host>\S*) (?<clock>{.*})
//!
//! becomes leader of epoch 4, leader n2
//! n2 {"n2":17,"n1":9}
//! ```
//!
//! Each host counts its own events. An event with a cause on another host takes over the counts of that cause.
//!
//! The log has the last [`EVENTS_MAX`] events before the violation, or before the end, because ShiViz searches the
//! whole text for every event. Ticks and changes of cursors are left out. If earlier events are missing, the first
//! event says so. The clocks begin with the first event of the log, because ShiViz demands that each host starts at 1.

use std::collections::BTreeMap;
use std::fmt::Write;

use crate::trace::{Event, EventId, EventKind, Place, words};

/// A vector clock.
type Clock = BTreeMap<Place, u64>;

pub(super) fn write(events: &[Event]) -> String {
    let is_violation = |event: &Event| matches!(event.kind, EventKind::Violated(_));
    let end = events.iter().rposition(is_violation).map_or(events.len(), |last| last + 1);
    let is_hidden = |kind: &EventKind| match kind {
        EventKind::State(state) => !state.is_notable(),
        other => *other == EventKind::Tick,
    };
    let shown: Vec<_> = events[..end].iter().filter(|event| !is_hidden(&event.kind)).collect();
    let cut = shown.len().saturating_sub(EVENTS_MAX);
    let mut log = Log { text: format!("{PARSER}\n\n"), ..Log::default() };
    if cut > 0 {
        let what = format!("{cut} earlier events are left out: ShiViz takes long for many");
        log.add(Place::World, None, &what);
    }
    // An event that is not shown passes its cause on.
    let mut causes: BTreeMap<EventId, Option<EventId>> = BTreeMap::new();
    for event in &events[..end] {
        if is_hidden(&event.kind) {
            let cause = event.cause.map(|cause| causes.get(&cause).copied().unwrap_or(Some(cause)));
            causes.insert(event.id, cause.flatten());
        }
    }
    for event in &shown[cut..] {
        let cause = event.cause.and_then(|cause| causes.get(&cause).copied().unwrap_or(Some(cause)));
        let known = log.add(event.place, cause, &format!("{} {}", event.at, words::event(event)));
        log.known.insert(event.id, known);
    }
    log.text
}

#[derive(Default)]
struct Log {
    text: String,
    /// The vector clock of each place.
    clocks: BTreeMap<Place, Clock>,
    /// The vector clock of each event.
    known: BTreeMap<EventId, Clock>,
}

impl Log {
    fn add(&mut self, place: Place, cause: Option<EventId>, what: &str) -> Clock {
        let clock = self.clocks.entry(place).or_default();
        for (other, count) in cause.and_then(|cause| self.known.get(&cause)).into_iter().flatten() {
            let known = clock.entry(*other).or_default();
            *known = (*known).max(*count);
        }
        *clock.entry(place).or_default() += 1;
        let counts: Vec<String> =
            clock.iter().map(|(place, count)| format!("\"{}\":{count}", words::place(*place))).collect();
        let what: String = what.chars().map(|c| if c.is_control() { ' ' } else { c }).collect();
        let host = words::place(place);
        writeln!(self.text, "{what}\n{host} {{{}}}", counts.join(","))
            .expect("invariant: writing to a string succeeds");
        clock.clone()
    }
}

/// ShiViz's default parser.
const PARSER: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

/// Events of a log, at most.
pub const EVENTS_MAX: usize = 2_000;
