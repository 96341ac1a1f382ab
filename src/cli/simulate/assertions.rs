//! The lines of a sweep about the assertions and the workload of a whole server.

use std::collections::BTreeMap;

use crate::check::counter::Counter;
use crate::cli::shared::detail::Detail;
use crate::plain;

/// The counts of the events that must sometimes happen, and the names of all that no run has reached. `exercised` has the marks
/// of the sweep.
pub(super) fn lines(exercised: &BTreeMap<String, u64>, detail: Detail) -> Vec<String> {
    let mut lines = Vec::new();
    for (counter, counted, never) in [
        (Counter::Succeeded, "operations that succeeded", "never succeeded"),
        (Counter::Always, "always", "never checked"),
        (Counter::Sometimes, "sometimes", "never happened"),
    ] {
        let (reached, missed): (Vec<_>, Vec<_>) = counter.counts(exercised).partition(|(_, count)| *count > 0);
        if !reached.is_empty() && (counter == Counter::Sometimes || detail == Detail::Verbose) {
            let counts = Vec::from_iter(reached.iter().map(|(name, count)| format!("{} ({count})", plain::line(name))));
            lines.push(format!("{counted}: {}", counts.join("; ")));
        }
        if !missed.is_empty() {
            lines.push(format!("{never}: {}", Vec::from_iter(missed.iter().map(|it| plain::line(it.0))).join("; ")));
        }
    }
    lines
}
