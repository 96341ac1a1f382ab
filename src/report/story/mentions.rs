//! All events and log lines of one subject.
//!
//! An event belongs to a subject if its broker event says so, or if its sentence names the subject. Of a log line only the words are
//! known, so a library needs no support from kraftbed.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::plain;
use crate::report::story::excerpt::is_in_name;
use crate::time::Instant;
use crate::trace::brokers::{About, BrokerEventKind};
use crate::trace::core_log::LogLine;
use crate::trace::states::NodeStates;
use crate::trace::typed::{Kind, State, TypedEvent};
use crate::trace::{Place, words};

/// The indexes of a subject's events and log lines, ascending.
#[derive(Serialize)]
pub(crate) struct Mentions {
    pub rows: Vec<usize>,
    pub lines: Vec<usize>,
}

impl Mentions {
    /// `name` is that of a subject, of a node or of a client's machine, or any other words.
    pub fn of(name: &str, trace: &[TypedEvent<'_>], states: &NodeStates, log: &[LogLine]) -> Mentions {
        let has_name = |about: &About| about.named().is_some_and(|(_, own)| own == name);
        let typed = states.brokers.iter().filter(|it| match it.what.kind {
            // These have no sentence, and stand at the event before them.
            BrokerEventKind::HighWatermark { .. } | BrokerEventKind::Subjects => false,
            _ => it.what.partition() == Some(name) || it.what.about.iter().any(has_name),
        });
        let (typed, place) = (BTreeSet::from_iter(typed.map(|it| it.event)), words::parse_place(name));
        let is_own = |event: &TypedEvent<'_>| match (&event.kind, place) {
            (Kind::Tick | Kind::Disk { .. }, _) => false,
            (Kind::Sent { .. } | Kind::Received { .. }, Some(_)) => false,
            (Kind::Fault(fault), Some(place)) => fault.places.contains(&place),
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
    pub fn in_words(&self, trace: &[TypedEvent<'_>], log: &[LogLine]) -> Vec<String> {
        let line = |at: Instant, place: Place, text: String| {
            plain::line(format!("{:<8} {:<5}  {text}", at.rounded(), words::place(place)))
        };
        let events = self.rows.iter().map(|&row| &trace[row]);
        let events = events.map(|event| ((event.id, None), line(event.at, event.place, sentence(event))));
        let lines = self.lines.iter().map(|&index| (index, &log[index]));
        let lines =
            lines.map(|(index, it)| ((it.after, Some(index)), line(it.at, it.place, format!("log: {}", it.text))));
        BTreeMap::from_iter(events.chain(lines)).into_values().collect()
    }
}

/// The words of an event, without the number of a topic event or a story event.
pub(super) fn sentence(event: &TypedEvent<'_>) -> String {
    match &event.kind {
        Kind::State { state: State::TopicEvent { .. } | State::StoryEvent { .. }, text } => {
            text.without_number().to_owned()
        }
        _ => words::event(event),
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
