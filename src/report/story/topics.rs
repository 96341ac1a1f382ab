//! The moments of an anomaly of topics: the sends, acknowledgements and polls that show it.

use crate::check::Details;
use crate::report::story::Moment;
use crate::report::story::past::Past;
use crate::trace::EventKind;
use crate::trace::event::State;

/// The topic events that the violation names, in their order.
pub(super) fn events(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let named = details.facts.numbers("event");
    let moment = |row: usize| match &past.trace[row].kind {
        EventKind::State(State::TopicEvent { number, words }) if named.contains(number) => {
            Some(Moment::essential(row, words.clone()))
        }
        _ => None,
    };
    (0..past.trace.len()).filter_map(moment).collect()
}
