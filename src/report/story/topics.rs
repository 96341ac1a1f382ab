//! The moments of an anomaly of topics: the sends, acknowledgements and polls that show it.

use crate::check::Details;
use crate::report::story::Moment;
use crate::report::story::past::Past;
use crate::trace::typed::{Kind, State};

/// The topic events that the violation names, in their order.
pub(super) fn events(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let named = details.facts.numbers("event");
    let moment = |row: usize| match &past.trace[row].kind {
        Kind::State { state: State::TopicEvent { number }, text } if named.contains(number) => {
            Some(Moment::essential(row, text.without_number().to_owned()))
        }
        _ => None,
    };
    (0..past.trace.len()).filter_map(moment).collect()
}
