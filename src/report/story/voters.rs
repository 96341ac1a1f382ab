//! The moments of changing voters: which node first had a set, and which sets the nodes of a violation have.

use std::collections::BTreeMap;

use crate::check::Details;
use crate::report::story::past::{self, Past};
use crate::report::story::{Moment, Weight, logs};
use crate::trace::event::{State, Voters};
use crate::trace::states::{Change, Configuration, NodeSet};
use crate::trace::{Event, EventKind, Place, words};

/// The last changes of voters, each on its leader, and the last ones on the nodes that the violation names.
pub(super) fn of(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let is_about_voters = past.violation().is_about_voters;
    let weight = if is_about_voters { Weight::Essential } else { Weight::Helpful };
    let sets = past.trace.iter().enumerate().filter_map(|(row, event)| Some((row, event.kind.voters()?)));
    let mut changes: Vec<(usize, &Voters)> = Vec::new();
    for (row, set) in sets.filter(|(_, set)| set.offset.is_some()) {
        let is_new = changes.iter().all(|(_, known)| *known != set);
        changes.extend(is_new.then_some((row, set)));
    }
    let firsts = changes.iter().rev().take(CHANGES_MAX).map(|(row, _)| *row);
    let last = |node: u64, is_meant: fn(&EventKind) -> bool| {
        past.trace.iter().rposition(|event| past::is_node(event.place, node) && is_meant(&event.kind))
    };
    let is_new_key = |kind: &EventKind| matches!(kind, EventKind::State(State::NewKey));
    let of_node = |node| [last(node, |kind| kind.voters().is_some()), last(node, is_new_key)];
    let named = details.facts.numbers("node").into_iter().filter(|_| is_about_voters).take(NODES_MAX);
    let accused = if let Place::Node(node) = past.trace[past.last()].place { Some(node.into()) } else { None };
    let rows = firsts.chain(accused.into_iter().chain(named).flat_map(of_node).flatten());
    rows.map(|row| Moment::new(weight, row, words::event(&past.trace[row]))).collect()
}

/// The event since which the accused node has a joint configuration. Its events name only the voters of both sets together.
pub(super) fn joint(past: &Past<'_>) -> Option<Moment> {
    let mut last = None;
    for (row, _, change) in past.changes().filter(|(_, node, _)| Place::Node(*node) == past.trace[past.last()].place) {
        if let Change::Voters { counted, .. } = change
            && last.is_none_or(|(_, before)| before != counted)
        {
            last = Some((row, counted));
        }
    }
    let (row, counted) = last.filter(|(_, counted)| counted.outgoing.is_some())?;
    Some(Moment::essential(past.own_event(past.trace[past.last()].place, row)?, format!("has the voters {counted}")))
}

/// For each running node that counts other voters than its log has, the event since which it does.
pub(super) fn miscounted(past: &Past<'_>) -> Vec<Moment> {
    let mut last = BTreeMap::new();
    for (row, node, change) in past.changes() {
        if let Change::Voters { counted, by_log } = change {
            last.insert(node, (row, counted, by_log));
        }
    }
    let has_ended = |node: u32, row: usize| {
        let is_end = |event: &Event| event.place == Place::Node(node) && matches!(event.kind, EventKind::Down { .. });
        past.trace[row..].iter().any(is_end)
    };
    let wrong = last.into_iter().filter(|&(node, (row, counted, by_log))| counted != by_log && !has_ended(node, row));
    let what = |counted, by_log| format!("counts the voters {counted}, although its log now has {by_log}");
    wrong.map(|(_, (row, counted, by_log))| Moment::essential(row, what(counted, by_log))).collect()
}

/// The event from which on a node has the voters that it has at the event `row`.
pub(super) fn in_force(past: &Past<'_>, node: u32, row: usize) -> Option<Moment> {
    let is_meant = |event: &Event| event.place == Place::Node(node) && event.kind.voters().is_some();
    let row = past.trace[..row].iter().rposition(is_meant)?;
    Some(Moment::essential(row, words::event(&past.trace[row])))
}

/// The voters that a node counts in the step of the event `row`; `None` if the voters never change.
pub(super) fn counted(past: &Past<'_>, node: u32, row: usize) -> Option<Configuration> {
    let mut sets = past.changes().filter_map(|(_, _, change)| match change {
        Change::Voters { counted, .. } if counted.voters != NodeSet::default() => Some(counted),
        _ => None,
    });
    let first = sets.next()?;
    sets.find(|other| *other != first)?;
    // A leader may append a voter record and commit with it in one step. The trace has the commit first.
    let is_in_step = |event: &&Event| {
        event.at == past.trace[row].at
            && !matches!(event.kind, EventKind::Received { .. } | EventKind::Tick | EventKind::Disk(_))
    };
    let last = row + past.trace[row + 1..].iter().take_while(is_in_step).count();
    Some(logs::at(past, last).get(&node)?.voters?.0)
}

/// The voters that a node has after these events; `None` if its process has told none.
pub(super) fn on_node(events: &[Event], node: u32) -> Option<NodeSet> {
    let own = events.iter().rev().filter(|event| event.place == Place::Node(node));
    let mut of_process = own.take_while(|event| !matches!(event.kind, EventKind::Down { .. }));
    of_process.find_map(|event| event.kind.voters()).map(|voters| voters.nodes.iter().copied().collect())
}

const CHANGES_MAX: usize = 3;
const NODES_MAX: usize = 3;
