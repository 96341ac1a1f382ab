//! The moments of a node that does too much within a second: the connections or the steps that were counted.

use std::collections::BTreeMap;

use crate::check::Details;
use crate::raft::note::Note;
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight, voters};
use crate::time::Instant;
use crate::trace::event::{State, Tally};
use crate::trace::{EventKind, Place, words};

/// The busiest second of the accused node, and the state of the cluster in it; empty for other kinds of violation.
pub(super) fn of(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let place @ Place::Node(node) = past.trace[past.last()].place else { return Vec::new() };
    let Some(busiest) = connections(past, details).or_else(|| steps(past, details)) else { return Vec::new() };
    let before = || past.trace[..busiest.row].iter().enumerate().rev();
    let roles = Vec::from_iter(
        before().filter(|(_, it)| it.place == place && matches!(it.kind, EventKind::Note(Note::Became { .. }))),
    );
    // The node has the next older role when the second begins.
    let since = past.trace[busiest.row].at.start_of_second();
    let in_second = roles.iter().take_while(|(_, event)| event.at >= since).count();
    let roles = roles.into_iter().take(ROLES_MAX.min(in_second + 1));
    let stops = past.nodes().filter_map(|other| {
        let mut own = before().filter(|(_, event)| event.place == Place::Node(other));
        let last = own.find(|(_, event)| matches!(event.kind, EventKind::Started { .. } | EventKind::Down { .. }));
        last.filter(|(_, event)| matches!(event.kind, EventKind::Down { .. }))
    });
    let state = roles.chain(stops).map(|(row, event)| Moment::new(Weight::Helpful, row, words::what(event)));
    let mut told = Vec::from_iter(state.chain(voters::in_force(past, node, busiest.row)));
    told.push(busiest);
    told
}

/// The last counted connection, if the node has asked for too many. The checker finds this when the run ends, so the story ends here.
pub(super) fn connections(past: &Past<'_>, details: &Details) -> Option<Moment> {
    if details.kind != "too_many_connections" {
        return None;
    }
    let place = past.trace[past.last()].place;
    let is_count = |kind: &EventKind| matches!(kind, EventKind::State(State::Connections(_)));
    let row = past.trace.iter().rposition(|event| event.place == place && is_count(&event.kind))?;
    Some(Moment::essential(row, words::event(&past.trace[row])))
}

/// The last input in the node's busiest second, with the sources of all its inputs in that second.
fn steps(past: &Past<'_>, details: &Details) -> Option<Moment> {
    if details.kind != "too_many_steps" {
        return None;
    }
    let place = past.trace[past.last()].place;
    let mut seconds = BTreeMap::<Instant, (usize, BTreeMap<String, u64>)>::new();
    for (row, event) in past.trace.iter().enumerate().filter(|(_, event)| event.place == place) {
        let source = match &event.kind {
            EventKind::Received { from, .. } => format!("from {}", words::place(*from)),
            EventKind::Tick => "from its timer".to_owned(),
            EventKind::Disk(_) => "from its disk".to_owned(),
            _ => continue,
        };
        let (last, counts) = seconds.entry(event.at.start_of_second()).or_default();
        *last = row;
        *counts.entry(source).or_default() += 1;
    }
    let (since, (row, counts)) = seconds.into_iter().max_by_key(|(_, (_, counts))| counts.values().sum::<u64>())?;
    let (inputs, last) = (Tally::of(since, &counts).in_words("inputs"), words::what(&past.trace[row]));
    Some(Moment::essential(row, format!("has handled {inputs}; the last one: {last}")))
}

const ROLES_MAX: usize = 4;
