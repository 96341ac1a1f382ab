//! The moments of a whole server, whose trace has no roles and no records.

use std::collections::BTreeMap;

use crate::check::{Details, kinds};
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight, topics};
use crate::report::tracks::Field;
use crate::trace::event::{DiskChange, State};
use crate::trace::{Event, EventKind, Place, words};

/// The first stops and starts since the trouble can have begun, on the accused node or else on any.
pub(super) fn stops(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let (first, accused) = (first_row(past, details), past.trace[past.last()].place);
    let stops =
        past.trace.iter().enumerate().skip(first.unwrap_or(usize::MAX)).filter(|(_, event)| match &event.kind {
            // Only the fault says between which file operations the node has stopped.
            EventKind::Fault(fault) => {
                fault.is_between_operations() && (accused == Place::World || fault.places().contains(&accused))
            }
            kind => {
                (is_ready(event)
                    || is_loss(event)
                    || matches!(kind, EventKind::Down { .. } | EventKind::Started { .. }))
                    && [event.place, Place::World].contains(&accused)
            }
        });
    let stops = stops.take(STOPS_SHOWN).map(|(row, event)| Moment::new(Weight::Helpful, row, words::what(event)));
    let mut moments = Vec::from_iter(stops);
    // A long story drops its earliest moments, but the first loss after a write is the one that can take it.
    if let Some(loss) = moments.iter_mut().find(|moment| is_loss(&past.trace[moment.row])) {
        loss.weight = Weight::Essential;
    }
    moments
}

/// Of a server's starts in a row that end before it is ready, only the first and the last one stay.
pub(super) fn fold_failed_starts(past: &Past<'_>, moments: &mut Vec<Moment>) {
    // A Raft core reports its epoch, and is never ready.
    let is_server = past.nodes().all(|node| past.track(node, Field::Epoch).is_empty());
    for place in past.nodes().filter(|_| is_server).map(Place::Node) {
        let is_start = |row: usize| matches!(past.trace[row].kind, EventKind::Started { .. });
        let own = (0..past.last()).filter(|&row| past.trace[row].place == place);
        let steps = Vec::from_iter(own.filter(|&row| is_start(row) || is_ready(&past.trace[row])));
        for starts in steps.split(|&row| !is_start(row)) {
            let &[_, second, .., last] = starts else { continue };
            let is_repeat = |Moment { row, .. }: &mut Moment| {
                let event = &past.trace[*row];
                let is_attempt = matches!(event.kind, EventKind::Started { .. } | EventKind::Down { .. });
                is_attempt && event.place == place && (second..=last).contains(row)
            };
            if moments.extract_if(.., is_repeat).count() > 0 {
                let what = format!("starts again, after {} starts that ended before it was ready", starts.len() - 1);
                moments.push(Moment::new(Weight::Helpful, last, what));
            }
        }
    }
}

/// The files that the last stop of the accused node has damaged.
pub(super) fn last_loss(past: &Past<'_>) -> Option<Moment> {
    let accused = past.trace[past.last()].place;
    let is_stop = |event: &Event| is_loss(event) || matches!(event.kind, EventKind::Down { .. });
    let row = past.trace.iter().rposition(|event| event.place == accused && is_stop(event))?;
    is_loss(&past.trace[row]).then(|| Moment::new(Weight::Helpful, row, words::what(&past.trace[row])))
}

/// Who led the cluster when the trouble can have begun, and the first changes since. The same for each partition that the violation
/// names.
pub(super) fn leaders(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let Some(first) = first_row(past, details) else { return Vec::new() };
    let named = &past.violation().message;
    let mut by_subject = BTreeMap::<String, Vec<usize>>::new();
    for (row, event) in past.trace.iter().enumerate() {
        let EventKind::State(State::Leads { partition }) = &event.kind else { continue };
        // An assertion of the server's author has only its message.
        if partition.as_ref().is_none_or(|partition| named.contains(partition)) {
            by_subject.entry(words::what(event)).or_default().push(row);
        }
    }
    let moments = |(what, rows): (String, Vec<usize>)| {
        let before = rows.partition_point(|row| *row < first).saturating_sub(1);
        rows.into_iter()
            .skip(before)
            .take(LEADERS_SHOWN)
            .map(move |row| Moment::new(Weight::Helpful, row, what.clone()))
    };
    by_subject.into_iter().flat_map(moments).collect()
}

/// The trouble can have begun with the operations or events of the violation, or when a node that does not start was last ready.
fn first_row(past: &Past<'_>, details: &Details) -> Option<usize> {
    let (operations, accused) = (details.facts.numbers("operation"), past.trace[past.last()].place);
    let is_named = |event: &Event| matches!(event.kind, EventKind::Operation { index, .. } if operations.contains(&(index as u64)));
    match details.kind.as_str() {
        "start_fails" | "start_hangs" => {
            past.trace.iter().rposition(|it| it.place == accused && is_ready(it)).or(Some(0))
        }
        _ if operations.is_empty() => topics::events(past, details).first().map(|moment| moment.row),
        _ => past.trace.iter().position(is_named).filter(|_| past.trace.iter().any(is_ready)),
    }
}

fn is_loss(event: &Event) -> bool {
    event.kind.disk_change() == Some(DiskChange::PowerLoss)
}

fn is_ready(event: &Event) -> bool {
    matches!(event.kind, EventKind::State(State::Ready))
}

/// The operations that the violation of a whole server names, and that have no answer: each at its last event.
pub(super) fn unanswered(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let named = details.facts.numbers("operation").into_iter().filter(|_| kinds::servers::has(&details.kind));
    let last_event = |named: u64| {
        past.trace.iter().enumerate().rev().find_map(|(row, event)| match &event.kind {
            EventKind::Operation { index, operation } if *index as u64 == named => {
                Some(Moment::essential(row, words::numbered(*index, operation)))
            }
            _ => None,
        })
    };
    named.filter(|named| past.answered(*named).is_none()).filter_map(last_event).collect()
}

const STOPS_SHOWN: usize = 8;
const LEADERS_SHOWN: usize = 4;
