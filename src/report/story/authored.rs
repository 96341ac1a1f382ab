//! The story of a broken assertion that names its own events, with the faults among these events.

use crate::check::Details;
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight, faults};
use crate::sort::Sort;
use crate::trace::typed::{Kind, State};
use crate::trace::words;

/// Empty unless the violation names story events.
pub(super) fn moments(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let named = details.facts.numbers("story");
    let event = |row: usize| match &past.trace[row].kind {
        Kind::State { state: State::StoryEvent { number }, text } if named.contains(number) => {
            Some(Moment::essential(row, text.without_number().to_owned()))
        }
        _ => None,
    };
    let events = Vec::from_iter((0..past.trace.len()).filter_map(event));
    let (Some(first), Some(last)) = (events.first(), events.last()) else { return events };
    let fault = |row: usize| {
        let Kind::Fault(fault) = &past.trace[row].kind else { return None };
        (!fault.places.is_empty()).then(|| Moment::new(Weight::Helpful, row, words::what(&past.trace[row])))
    };
    // The first faults have caused the trouble, and the later ones have only prolonged it.
    let among = Vec::from_iter((first.row..last.row).filter_map(fault).take(FAULTS_MAX));
    let mut all = [faults::in_force(past, &events[..1]), events, among].concat();
    all.sort_stable_by_key(|moment| moment.row);
    all
}

const FAULTS_MAX: usize = 6;
