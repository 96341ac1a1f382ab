//! The chapters of a story: the events of each subject, with a sentence for each event.

use crate::check::Details;
use crate::raft::note::Note;
use crate::report::story::past::{self, Past};
use crate::report::story::subjects::{OF_TIGHT_BOUNDS, Subject};
use crate::report::story::{Moment, Weight};
use crate::report::story::{clients, elections, records, repeats};
use crate::trace::event::{DiskChange, SnapshotEvent, State};
use crate::trace::{EventKind, Place, words};

/// The moments of a subject.
pub fn of(past: &Past<'_>, subject: &Subject) -> Vec<Moment> {
    match *subject {
        Subject::Record { offset, epoch } => {
            let epoch = epoch.or_else(|| past.epoch_at(offset, past.last()));
            epoch.map_or(Vec::new(), |epoch| records::record(past, offset, epoch))
        }
        Subject::Election { epoch } => elections::election(past, epoch),
        Subject::Leader { epoch } => elections::leader(past, epoch),
        Subject::Votes { node, epoch } => elections::votes(past, node, epoch),
        Subject::Loss { node } => records::loss(past, node),
        Subject::Unsynced { node } => records::unsynced(past, node),
        Subject::Cut { node } => records::cut(past, node),
        Subject::Fetch { node, offset } => records::fetch(past, node, offset),
        Subject::Fetched { node } => records::fetched(past, node),
        Subject::Exchange { node, peer } => exchange(past, node, peer),
        Subject::Drill => elections::drill(past),
        Subject::Idle { node } => idle(past, node),
        Subject::Leaders => elections::leaders(past),
        Subject::Roles => elections::roles(past),
        Subject::Refusal => clients::refusal(past),
        Subject::Answer { operation } => clients::answer(past, operation),
    }
}

/// The message that led to the violation: the last one that arrived at its node before it.
pub fn trigger(past: &Past<'_>) -> Option<Moment> {
    let (row, (from, message)) = past.causes(past.last()).find_map(|row| Some((row, past.arrival(row)?)))?;
    Some(Moment::essential(row, format!("gets from {}: {}", words::place(from), message.without_correlation())))
}

/// The step in which the violation was seen: its input, what the node noted, and its only message. An answer to a client is left
/// out, because the operation says more.
pub(crate) fn last_step(past: &Past<'_>) -> Vec<Moment> {
    let violation = &past.trace[past.last()];
    let is_at_node = |moment: &Moment| matches!(past.trace[moment.row].place, Place::Node(_));
    let mut told = trigger(past).filter(is_at_node).map_or(Vec::new(), |trigger| repeats::of(past, trigger));
    let Some(input) = past.cause(past.last()).filter(|_| matches!(violation.place, Place::Node(_))) else {
        return told;
    };
    let own = || (input..past.last()).rev().filter(|&row| past.trace[row].place == violation.place);
    let is_sent = |row: &usize| matches!(past.trace[*row].kind, EventKind::Sent { to: Place::Node(_), .. });
    let sent = Vec::from_iter(own().filter(is_sent));
    let is_shown = |row: &usize| match &past.trace[*row].kind {
        // An operation of the disk that only releases messages is routine.
        EventKind::Disk(_) => *row == input && sent.is_empty(),
        EventKind::Tick | EventKind::Started { .. } => *row == input,
        // The trace does not say which of several messages was judged.
        kind => matches!(kind, EventKind::Note(_)) || sent == [*row],
    };
    let rows = own().filter(is_shown).take(STEP_EVENTS_MAX);
    told.extend(rows.map(|row| Moment::new(Weight::Helpful, row, in_words(past, row))));
    told
}

/// The last events that changed the accused node, or any node if none is accused.
pub(crate) fn recent(past: &Past<'_>) -> Vec<Moment> {
    let accused = past.trace[past.last()].place;
    let is_change = |row: &usize| {
        let event = &past.trace[*row];
        let is_routine = match &event.kind {
            EventKind::Note(note) => matches!(note, Note::HighWatermark { .. } | Note::StaleAnswer),
            EventKind::State(state) => !matches!(state, State::Snapshot { .. } | State::Leads { partition: None }),
            kind => !matches!(kind, EventKind::Started { .. } | EventKind::Down { .. }),
        };
        !is_routine && (event.place == accused || !matches!(accused, Place::Node(_)))
    };
    let rows = (0..past.last()).rev().filter(is_change).take(RECENT_EVENTS_MAX);
    let mut told = Vec::from_iter(rows.map(|row| Moment::new(Weight::Helpful, row, in_words(past, row))));
    if let (Place::Node(node), Some(first)) = (accused, told.last().map(|moment| moment.row)) {
        told.extend(records::cut(past, node.into()).into_iter().filter(|cut| cut.row >= first));
    }
    told
}

/// An event as a step of a story. A truncation of the log is told by its offsets.
pub(super) fn in_words(past: &Past<'_>, row: usize) -> String {
    let event = &past.trace[row];
    match (&event.kind, event.place) {
        (EventKind::Sent { to, message }, _) => {
            format!("sends {}: {}", words::place(*to), message.without_correlation())
        }
        (EventKind::Started { start, .. }, place) => {
            let end = past.trace[..row].iter().rev().find_map(|earlier| match &earlier.kind {
                EventKind::Down { cause } if earlier.place == place => Some(cause),
                _ => None,
            });
            end.map_or_else(|| words::what(event), |end| format!("starts again ({end}): {start}"))
        }
        (EventKind::Tick, _) => "its timer fires".to_owned(),
        (EventKind::Disk(operation), Place::Node(node)) => {
            let cut = records::cut(past, node.into()).pop().filter(|cut| cut.row == row);
            cut.map_or_else(|| format!("its disk completes `{operation}`"), |cut| cut.what)
        }
        _ => words::what(event),
    }
}

/// The violation itself, without its message, because the output begins with that.
pub fn violation(past: &Past<'_>) -> Moment {
    Moment::essential(past.last(), format!("VIOLATED {}", past.violation().property))
}

/// The restarts of a node, its installs and its losses of data, between two of its moments.
pub fn restarts(past: &Past<'_>, node: u32, (first, last): (usize, usize)) -> Vec<Moment> {
    let mut told = Vec::new();
    for (row, event) in past.trace.iter().enumerate().take(last).skip(first) {
        match &event.kind {
            EventKind::Started { .. } if event.place == Place::Node(node) => {
                told.push(Moment::new(Weight::Around, row, in_words(past, row)));
            }
            EventKind::State(state @ State::Snapshot { event: SnapshotEvent::Installed, .. })
                if event.place == Place::Node(node) =>
            {
                told.push(Moment::new(Weight::Around, row, state.to_string()));
            }
            EventKind::Fault(fault) if fault.loses_data(node.into()) || fault.stops(node) => {
                told.push(Moment::new(Weight::Helpful, row, fault.to_string()));
            }
            EventKind::Disk(operation)
                if operation.change() == DiskChange::PowerLoss && event.place == Place::Node(node) =>
            {
                told.push(Moment::new(Weight::Helpful, row, words::what(event)));
            }
            _ => {}
        }
    }
    // A power loss can have the same fault for each file.
    told.dedup_by(|one, other| one.what == other.what && past.trace[one.row].at == past.trace[other.row].at);
    told
}

/// The stop between two file operations that ended the last process of the accused node, if one did. It is essential if the node
/// has sent nothing since.
pub(crate) fn last_stop(past: &Past<'_>) -> Option<Moment> {
    let place @ Place::Node(node) = past.trace[past.last()].place else { return None };
    let is_stop = |kind: &EventKind| matches!(kind, EventKind::Fault(fault) if fault.stops(node));
    let row = past.trace.iter().rposition(|event| is_stop(&event.kind))?;
    let since = || past.trace[row..].iter().filter(|event| event.place == place).map(|event| &event.kind);
    let has_sent = since().any(|kind| matches!(kind, EventKind::Sent { .. }));
    let weight = if has_sent { Weight::Around } else { Weight::Essential };
    let is_last = since().filter(|kind| matches!(kind, EventKind::Down { .. })).count() == 1;
    is_last.then(|| Moment::new(weight, row, words::what(&past.trace[row])))
}

/// The last faults of a run that misses a tight bound. Such a run has few faults, and the bound counts from the last one.
pub(crate) fn lasting_faults(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    if !OF_TIGHT_BOUNDS.contains(&&*details.kind) {
        return Vec::new();
    }
    let rows = (0..past.last()).rev().filter(|&row| matches!(past.trace[row].kind, EventKind::Fault(_)));
    rows.take(RECENT_EVENTS_MAX).map(|row| Moment::new(Weight::Helpful, row, in_words(past, row))).collect()
}

/// The last message of each API in each direction between a node and its peers.
fn exchange(past: &Past<'_>, node: u64, peer: Option<u64>) -> Vec<Moment> {
    let mut shown = Vec::new();
    let moment = |row: usize| {
        let (other, message, is_sent) = match (&past.trace[row].kind, past.arrival(row)) {
            (EventKind::Sent { to, message }, _) => (*to, message, true),
            (_, arrival) => arrival.map(|(from, message)| (from, message, false))?,
        };
        let is_peer = peer.map_or(matches!(other, Place::Node(_)), |peer| past::is_node(other, peer));
        // Without a peer, the node is accused of what it has heard.
        let kind = (other, message.api(), is_sent);
        if !is_peer || is_sent && peer.is_none() || shown.contains(&kind) {
            return None;
        }
        shown.push(kind);
        let verb = if is_sent { "sends" } else { "gets from" };
        Some(Moment::essential(row, format!("{verb} {}: {}", words::place(other), message.without_correlation())))
    };
    let rows = (0..past.last()).rev().filter(|&row| past::is_node(past.trace[row].place, node));
    rows.filter_map(moment).take(RECENT_EVENTS_MAX).collect()
}

/// The last event of a node that was not a tick, and the last tick.
fn idle(past: &Past<'_>, of: u64) -> Vec<Moment> {
    let of_node = || past.trace.iter().enumerate().filter(|(_, event)| past::is_node(event.place, of));
    let Some((tick, _)) = of_node().rfind(|(_, event)| event.kind == EventKind::Tick) else { return Vec::new() };
    let active = of_node().rfind(|&(row, event)| row < tick && event.kind != EventKind::Tick);
    let since = active.map_or(0, |(row, _)| row);
    let ticks = of_node().filter(|&(row, event)| row > since && event.kind == EventKind::Tick).count();
    let last = active.map(|(row, event)| Moment::essential(row, words::event(event)));
    last.into_iter().chain([Moment::essential(tick, format!("has ticked {ticks} times since"))]).collect()
}

const STEP_EVENTS_MAX: usize = 4;
const RECENT_EVENTS_MAX: usize = 6;
