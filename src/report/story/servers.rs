//! The moments of a whole server, whose trace has no roles and no records.

use crate::check::Details;
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight};
use crate::trace::{EventKind, Place, words};

/// The first stops and starts since the operations of a violation began, on the accused node or else on any. A write is most
/// likely lost there.
pub(super) fn stops(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let operations = details.facts.numbers("operation");
    let is_named =
        |kind: &EventKind| matches!(kind, EventKind::Operation { index, .. } if operations.contains(&(*index as u64)));
    let first = past.events.iter().position(|event| is_named(&event.kind));
    let Some(first) = first.filter(|_| past.notes().next().is_none()) else { return Vec::new() };
    let accused = past.events[past.last()].place;
    let stops = past.events.iter().enumerate().skip(first).filter(|(_, event)| {
        matches!(event.kind, EventKind::Down { .. } | EventKind::Started { .. })
            && [event.place, Place::World].contains(&accused)
    });
    stops.take(STOPS_SHOWN).map(|(row, event)| Moment::new(Weight::Helpful, row, words::what(event))).collect()
}

const STOPS_SHOWN: usize = 4;
