//! The story of a broken assertion that names its own events, with the history of its subjects and the faults among these events.

use crate::check::Details;
use crate::report::story::brokers::{Focus, history};
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight, excerpt, faults};
use crate::sort::Sort;
use crate::trace::event::State;
use crate::trace::{EventKind, Place, words};

/// Empty unless the violation names story events.
pub(super) fn moments(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let named = details.facts.numbers("story");
    let event = |row: usize| match &past.trace[row].kind {
        EventKind::State(State::StoryEvent { number, words }) if named.contains(number) => {
            Some(Moment::essential(row, excerpt::brief(words)))
        }
        _ => None,
    };
    let events = Vec::from_iter((0..past.trace.len()).filter_map(event));
    let (Some(first), Some(last)) = (events.first(), events.last()) else { return events };
    let is_in_story = |place: &Place| events.iter().any(|event| past.trace[event.row].place == *place);
    let (mut near, mut far) = (Vec::new(), Vec::new());
    for (row, event) in past.trace.iter().enumerate().take(last.row).skip(first.row) {
        if let EventKind::Fault(fault) = &event.kind
            && fault.kind.is_some()
        {
            let list = if fault.places().iter().any(is_in_story) { &mut near } else { &mut far };
            list.push(Moment::new(Weight::Helpful, row, words::what(event)));
        }
    }
    near.truncate(NEAR_FAULTS_MAX);
    far.truncate(FAR_FAULTS_MAX);
    let mut all = [faults::in_force(past, &events[..1]), events, near, far].concat();
    all.extend(history::moments(past, &Focus::of(past, details), &all));
    all.sort_stable_by_key(|moment| moment.row);
    all
}

/// The faults at the nodes of the events, and those elsewhere. The first faults are the likely causes.
const NEAR_FAULTS_MAX: usize = 8;
const FAR_FAULTS_MAX: usize = 2;
