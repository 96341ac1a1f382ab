//! One order that explains a linearizable history, with the state after each operation. The history's page draws it.
//!
//! A check keeps no orders, because they need as much memory as the history. So each part is ordered again here.

use std::collections::BTreeMap;

use crate::history::engine::decide::parts;
use crate::history::engine::{Budget, log_order, order};
use crate::history::format::Subject;
use crate::history::model::Model;
use crate::history::model::state::State;
use crate::history::name::NIL;
use crate::history::objects::{Entry, ObjectHistory};
use crate::recorded::check::{Options, Places};
use crate::recorded::reading::Watch;

/// The operations that take effect, by their indexes on the page, each with the state of its object after it. `None` if a limit
/// ends the search.
pub(crate) fn of(subject: &Subject, options: &Options, watch: &Watch<'_>) -> Option<Vec<(usize, String)>> {
    let mut of_objects = Vec::new();
    if let Some(history) = &subject.objects {
        let places = Places::new(subject, &[]);
        let budget =
            Budget { steps_max: options.steps_max, bytes_max: options.bytes_max, is_over: &|| watch.is_over() };
        let steps = steps_of(history, &budget)?.into_iter();
        of_objects.extend(steps.filter_map(|(index, state)| Some((places.of(index)?, state))));
    }
    if subject.log_model.is_none() || subject.log.is_empty() {
        return Some(of_objects);
    }
    let of_log = log_order::of_log(&subject.log)?.into_iter();
    let of_log = of_log.map(|(index, end)| (index, format!("the log ends at {end}"))).collect();
    Some(order::merged(vec![of_objects, of_log], |(index, _)| subject.log[*index].invoked.0))
}

fn steps_of(history: &ObjectHistory, budget: &Budget<'_>) -> Option<Vec<(usize, String)>> {
    let orders = parts(history).into_iter().map(|part| order::of_part(history, &part.entries, budget));
    let mut states = BTreeMap::new();
    let steps =
        order::merged(orders.collect::<Option<_>>()?, |entry: &Entry| entry.call.into()).into_iter().map(|entry| {
            let state = states.entry(entry.key).or_insert_with(|| State::new(history));
            state.apply(history, &entry);
            let name = match (entry.key, history.model) {
                (NIL, Model::Queue | Model::Set | Model::Lock) => history.model.name(),
                (NIL, _) => "value",
                (key, _) => history.keys.text(key),
            };
            let words = format!("{name} = {}", state.words(history));
            (history.entries.partition_point(|other| other.call < entry.call), words)
        });
    Some(steps.collect())
}
