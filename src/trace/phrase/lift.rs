//! Turns stored events into typed ones. A sentence that no parser knows gives `Other` or `None`, never an error.

use crate::trace::phrase::{faults, files, messages, states};
use crate::trace::typed::{Kind, Text, TypedEvent, Violation};
use crate::trace::{Event, EventKind};

impl<'e> TypedEvent<'e> {
    /// Parses the sentence of an event.
    pub fn of(stored: &'e Event) -> TypedEvent<'e> {
        TypedEvent { kind: Kind::of(&stored.kind), stored }
    }

    /// The same for a trace. Each event keeps its index.
    pub fn all(events: &'e [Event]) -> Vec<TypedEvent<'e>> {
        events.iter().map(TypedEvent::of).collect()
    }
}

impl<'e> Kind<'e> {
    /// Parses the sentence of a kind.
    pub fn of(kind: &'e EventKind) -> Kind<'e> {
        match kind {
            EventKind::Sent { to, what } => Kind::Sent { to: *to, message: messages::parse(what) },
            EventKind::Received { from, what } => Kind::Received { from: *from, message: messages::parse(what) },
            EventKind::Lost { to, what, why } => Kind::Lost { to: *to, message: messages::parse(what), why: Text(why) },
            EventKind::Disk { what } => Kind::Disk { change: files::parse(what), text: Text(what) },
            EventKind::Note(note) => Kind::Note(note),
            EventKind::Tick => Kind::Tick,
            EventKind::Fault { kind, what } => Kind::Fault(faults::parse(*kind, what)),
            EventKind::Started { what, .. } => Kind::Started { log_end: states::parse_start(what), text: Text(what) },
            EventKind::Down { what } => Kind::Down { cause: states::parse_down(what), text: Text(what) },
            EventKind::Operation { index, operation } => {
                Kind::Operation { index: *index, operation: Box::new(operation.clone()) }
            }
            EventKind::State { what } => Kind::State { state: states::parse(what), text: Text(what) },
            EventKind::Violated { property, message } => Kind::Violated(violation(property, message)),
        }
    }
}

/// Each property writes its own messages, so only single words are looked for.
fn violation(property: &'static str, message: &str) -> Violation {
    let has = |word: &str| property.contains(word) || message.contains(word);
    let is_about_voters = ["voter", "key", "electable"].into_iter().any(has);
    Violation { property, is_about_snapshots: has("snapshot"), is_about_voters }
}
