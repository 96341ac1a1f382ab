//! Promises that a node made too early, and that a power loss would break.

use crate::check::{Details, Fact, kinds};
use crate::report::story::remedy::fill;
use crate::trace::{Event, EventKind, words};

/// The promise in the violation, and the part of it that a power loss would leave; `None` for other violations.
pub fn at_stake(details: &Details, events: &[Event]) -> Option<String> {
    let violation = events.iter().rfind(|event| matches!(event.kind, EventKind::Violated(_)))?;
    fill(kinds::explanation(&details.kind)?.stake?, |name| {
        Some(match details.facts.get(name) {
            _ if name == "place" => words::place(violation.place),
            Some(Fact::Number(number)) => number.to_string(),
            Some(Fact::List(facts)) => facts.len().to_string(),
            _ => "0".to_owned(),
        })
    })
}
