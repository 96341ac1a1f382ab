//! The moments of a whole server, whose trace has no roles and no records.

use crate::check::Details;
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight};
use crate::trace::typed::{DiskChange, Kind, State, TypedEvent};
use crate::trace::{Place, words};

/// The first stops and starts since the trouble can have begun, on the accused node or else on any. That is since the operations of
/// the violation, or since a node that does not start was last ready.
pub(super) fn stops(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let (operations, accused) = (details.facts.numbers("operation"), past.trace[past.last()].place);
    let is_named = |event: &TypedEvent<'_>| matches!(event.kind, Kind::Operation { index, .. } if operations.contains(&(index as u64)));
    let is_ready = |event: &TypedEvent<'_>| matches!(event.kind, Kind::State { state: State::Ready, .. });
    let is_loss = |event: &TypedEvent<'_>| matches!(event.kind, Kind::Disk { change: DiskChange::PowerLoss, .. });
    let first = match details.kind.as_str() {
        "start_fails" | "start_hangs" => {
            past.trace.iter().rposition(|it| it.place == accused && is_ready(it)).or(Some(0))
        }
        _ => past.trace.iter().position(is_named).filter(|_| past.trace.iter().any(is_ready)),
    };
    let stops =
        past.trace.iter().enumerate().skip(first.unwrap_or(usize::MAX)).filter(|(_, event)| match &event.kind {
            // Only the fault says between which file operations the node has stopped.
            Kind::Fault(fault) => {
                fault.is_between_operations && (accused == Place::World || fault.places.contains(&accused))
            }
            kind => {
                (is_ready(event) || is_loss(event) || matches!(kind, Kind::Down { .. } | Kind::Started { .. }))
                    && [event.place, Place::World].contains(&accused)
            }
        });
    stops.take(STOPS_SHOWN).map(|(row, event)| Moment::new(Weight::Helpful, row, words::what(event))).collect()
}

/// The operations that a broken assertion names, and that have no answer: each at its last event.
pub(super) fn unanswered(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let named = details.facts.numbers("operation").into_iter().filter(|_| details.kind == "assertion_broken");
    let last_event = |named: u64| {
        past.trace.iter().enumerate().rev().find_map(|(row, event)| match &event.kind {
            Kind::Operation { index, operation } if *index as u64 == named => {
                Some(Moment::essential(row, words::numbered(*index, operation)))
            }
            _ => None,
        })
    };
    named.filter(|named| past.answered(*named).is_none()).filter_map(last_event).collect()
}

const STOPS_SHOWN: usize = 8;
