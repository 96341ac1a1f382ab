//! The faults at the nodes of a story.

use std::collections::BTreeSet;

use crate::report::appearance::Subkind;
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight, chapters};
use crate::trace::{EventKind, Place};

/// The faults, stops and starts between the first of these moments and the violation, at the places of the moments.
pub(super) fn faults(past: &Past<'_>, told: &[Moment]) -> Vec<Moment> {
    let places = BTreeSet::from_iter(told.iter().map(|moment| past.trace[moment.row].place));
    let accused = past.trace[past.last()].place;
    let weight = |at: &[Place]| match accused {
        Place::Node(_) if !at.contains(&accused) => Weight::Around,
        _ => Weight::Helpful,
    };
    let moment = |row: usize| {
        let event = &past.trace[row];
        let at = match &event.kind {
            // These are restarts, whose starts say more, and the many pauses of threads, of which the story has those in force.
            EventKind::Fault(fault) if fault.kind.is_none() && fault.effect().is_none() => return None,
            EventKind::Fault(fault) if !matches!(Subkind::of(&event.kind), Subkind::FrequentFault) => fault.places(),
            EventKind::Started { .. } => vec![event.place],
            _ => return None,
        };
        let is_near = at.iter().any(|place| *place != Place::World && places.contains(place));
        is_near.then(|| Moment::new(weight(&at), row, chapters::in_words(past, row)))
    };
    (told.iter().map(|moment| moment.row).min().unwrap_or(usize::MAX)..past.last()).filter_map(moment).collect()
}
