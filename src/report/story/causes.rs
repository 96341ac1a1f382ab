//! The sentences beside a story: its likely causes, and the meaning of its names.

use std::collections::BTreeSet;

use crate::check::Details;
use crate::report::story::past::Past;
use crate::report::story::tail::KeptTail;
use crate::report::story::{Story, brokers};
use crate::trace::brokers::BrokerEventKind;
use crate::trace::event::State;
use crate::trace::{EventKind, Place, words};

/// Describes a known defect of a core, by its name.
pub(crate) type DefectLookup<'a> = &'a dyn Fn(&str) -> Option<String>;

/// A sentence for each cause, with the row of its event.
pub(crate) fn all(past: &Past<'_>, story: &Story, details: &Details, about: DefectLookup<'_>) -> Vec<(String, usize)> {
    of_defects(past, story, about).into_iter().chain(of_tail(past, details)).collect()
}

/// The known defects whose cause has occurred without its workaround.
pub(crate) fn of_defects(past: &Past<'_>, story: &Story, about: DefectLookup<'_>) -> Vec<(String, usize)> {
    let sentence = |brokers::Defect { name, is_in_story, row }| {
        let about = about(name).map_or(String::new(), |about| format!(": {about}"));
        let heading = if is_in_story { "a likely cause is" } else { "a possible cause is" };
        (format!("{heading} the known defect {name}{about}"), row)
    };
    brokers::defects(past, &story.moments).into_iter().map(sentence).collect()
}

/// The entries behind a snapshot, unless the violation itself is about them.
pub(super) fn of_tail(past: &Past<'_>, details: &Details) -> Option<(String, usize)> {
    let tail = KeptTail::of_accused(past).filter(|_| details.kind != "tail_kept_behind_snapshot")?;
    let moment = tail.moment();
    Some((format!("the likely cause: node {} {}", tail.node, moment.what), moment.row))
}

/// In a story of whole Kafka, a producer has three names: its machine's, the workload's and Kafka's. `None` for other stories.
pub(crate) fn names(past: &Past<'_>, story: &Story) -> Option<String> {
    let events = story.moments.iter().map(|moment| &past.trace[moment.row]);
    let machines = BTreeSet::from_iter(events.filter_map(|event| match (&event.kind, event.place) {
        (EventKind::State(State::TopicEvent { .. }), Place::Client(_)) => Some(event.place),
        _ => None,
    }));
    let has_brokers = past.states.brokers.iter().any(|it| matches!(it.what.kind, BrokerEventKind::Appended { .. }));
    let machine = words::place(*machines.first().filter(|_| has_brokers)?);
    Some(format!(
        "{machine} is a machine that runs clients. The workload numbers them, as \"producer N\" and \"consumer N\". \
         Kafka gives each producer another number, its \"producer id\". A value comes from one producer, so it links \
         the two numbers."
    ))
}
