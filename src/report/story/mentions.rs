//! All events and log lines of one subject.
//!
//! An event belongs to a subject if its broker event says so, or if its sentence names the subject. The faults stand among them.
//! Of a log line only the words are
//! known, so a library needs no support from kraftbed.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::report::appearance::Subkind;
use crate::report::story::excerpt::is_in_name;
use crate::sort::map_of;
use crate::text::plain;
use crate::time::Instant;
use crate::trace::brokers::{About, BrokerEventKind as Of, PlacedBrokerEvent};
use crate::trace::core_log::LogLine;
use crate::trace::event::State;
use crate::trace::states::NodeStates;
use crate::trace::{Event, EventId, EventKind, Place, words};

/// The indexes of a subject's events and log lines, ascending.
#[derive(Serialize)]
pub(crate) struct Mentions {
    pub rows: Vec<usize>,
    pub lines: Vec<usize>,
}

impl Mentions {
    /// `name` is that of a subject, of a node or of a client's machine, or any other words.
    pub fn of(name: &str, trace: &[Event], states: &NodeStates, log: &[LogLine]) -> Mentions {
        let place = words::parse_place(name);
        let typed = typed_events(name, place, states);
        // The messages of whole Kafka are parts of streams, and only its broker events say which of them matter.
        let client = place.filter(|place| matches!(place, Place::Client(_)) && states.brokers.is_empty());
        let is_own = |event: &Event| match (&event.kind, place) {
            (
                EventKind::Sent { to: peer, .. }
                | EventKind::Received { from: peer, .. }
                | EventKind::Lost { to: peer, .. },
                _,
            ) if client.is_some_and(|client| [event.place, *peer].contains(&client)) => true,
            (EventKind::Tick | EventKind::Disk(_), _) => false,
            (EventKind::Sent { .. }, Some(place)) => event.place == place && typed.contains(&event.id),
            (EventKind::Received { .. }, _) if event.cause.is_some_and(|sent| typed.contains(&sent)) => {
                place.is_none_or(|place| event.place == place)
            }
            (EventKind::Received { .. }, Some(_)) => false,
            (EventKind::Fault(fault), Some(place)) => fault.places().contains(&place),
            (EventKind::Fault(fault), None) if fault.kind.is_some() && !typed.is_empty() => {
                !matches!(Subkind::of(&event.kind), Subkind::FrequentFault)
            }
            (_, Some(place)) => event.place == place,
            (_, None) => typed.contains(&event.id) || has_word(&words::what(event), name),
        };
        let is_own_line = |line: &LogLine| place.map_or_else(|| has_word(&line.text, name), |it| line.place == it);
        Mentions {
            rows: (0..trace.len()).filter(|&row| is_own(&trace[row])).collect(),
            lines: (0..log.len()).filter(|&index| is_own_line(&log[index])).collect(),
        }
    }

    /// A line of text for each of them, in their order.
    pub fn in_words(&self, trace: &[Event], log: &[LogLine]) -> Vec<String> {
        let line = |at: Instant, place: Place, text: String| {
            plain::line(format!("{:<8} {:<5}  {text}", at.rounded(), words::place(place)))
        };
        let events = self.rows.iter().map(|&row| &trace[row]);
        let events = events.map(|event| ((event.id, None), line(event.at, event.place, sentence(event))));
        let lines = self.lines.iter().map(|&index| (index, &log[index]));
        let lines =
            lines.map(|(index, it)| ((it.after, Some(index)), line(it.at, it.place, format!("log: {}", it.text))));
        map_of(events.chain(lines)).into_values().collect()
    }
}

/// The events that the broker events give to a subject: its own, the messages with its records, and the causes of known defects.
/// For a node, they are all messages with a record.
fn typed_events(name: &str, place: Option<Place>, states: &NodeStates) -> BTreeSet<EventId> {
    // These have no sentence, and stand at the event before them.
    let has_sentence = |it: &&PlacedBrokerEvent| !matches!(it.what.kind, Of::HighWatermark { .. } | Of::Subjects);
    let all = || states.brokers.iter().filter(has_sentence);
    let has_name = |about: &About| about.named().is_some_and(|(_, own)| own == name);
    let is_own = |it: &&PlacedBrokerEvent| {
        place.is_some() || it.what.partition() == Some(name) || it.what.about.iter().any(has_name)
    };
    let records = BTreeSet::from_iter(all().filter(is_own).flat_map(|it| &it.what.about).filter(|it| it.is_data()));
    let is_known = all().any(|it| is_own(&it));
    let is_near = |it: &&PlacedBrokerEvent| {
        is_known && matches!(it.what.kind, Of::Defect { .. }) || it.what.about.iter().any(|it| records.contains(it))
    };
    all().filter(|it| is_own(it) || is_near(it)).map(|it| it.event).collect()
}

/// The names of the groups, and of the partitions of users. Keys and clients are too many to list.
pub(crate) fn listed(states: &NodeStates) -> BTreeSet<String> {
    let groups = states.brokers.iter().flat_map(|it| &it.what.about).filter(|it| matches!(it, About::Group(_)));
    let partitions = states.brokers.iter().filter_map(|it| it.what.partition()).filter(|it| !it.starts_with("__"));
    groups.filter_map(About::named).map(|(_, name)| name).chain(partitions.map(str::to_owned)).collect()
}

/// The name in `partition t-0`, as a story has it, or in `partition: t-0`, as a page has it. Other words stay as they are.
pub(crate) fn without_kind<'w>(words: &'w str, states: &NodeStates) -> &'w str {
    let Some((kind, name)) = words.split_once(' ') else { return words };
    let is_meant = |about: &About| about.named().is_some_and(|it| (it.0, &*it.1) == (kind.trim_end_matches(':'), name));
    let mut all = states.brokers.iter().flat_map(|it| &it.what.about);
    if all.any(is_meant) { name } else { words }
}

/// The words of an event, without the number of a topic event or a story event.
pub(super) fn sentence(event: &Event) -> String {
    match &event.kind {
        EventKind::State(State::TopicEvent { words, .. } | State::StoryEvent { words, .. }) => words.clone(),
        _ => words::with_fields(event),
    }
}

/// Whether a search for this name finds little else. A small number stands for many things.
pub(super) fn is_distinct(name: &str) -> bool {
    name.contains(char::is_alphabetic) || name.len() > 4
}

/// Whether the text has this name, other than within a longer name: `t-1` is not in `t-12`, nor in `old-t-1`.
pub(super) fn has_word(text: &str, name: &str) -> bool {
    let stands_alone =
        |at: usize| !text[..at].ends_with(is_in_name) && !text[at + name.len()..].starts_with(is_in_name);
    !name.is_empty() && text.match_indices(name).any(|(at, _)| stands_alone(at))
}
