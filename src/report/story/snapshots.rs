//! The moments of snapshots: saved, installed, restored, and the cleaning of the log below them.

use crate::check::Details;
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight};
use crate::trace::phrase::SnapshotEvent;
use crate::trace::{EventKind, words};

/// The last event of each kind on the accused node. Snapshots are routine, so most violations get only an install.
pub(super) fn of_accused(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    use SnapshotEvent as E;
    let violation = &past.events[past.last()];
    let EventKind::Violated { property, message } = &violation.kind else { return Vec::new() };
    let is_about_snapshots = [*property, message, &details.kind].iter().any(|text| text.contains("snapshot"));
    let last = |kind: E| {
        let is_meant = |row: &usize| SnapshotEvent::of(&past.events[*row].kind).is_some_and(|(found, _)| found == kind);
        (0..past.last()).rev().filter(|&row| past.events[row].place == violation.place).find(is_meant)
    };
    // A later event of an install says more than an earlier one.
    let install = [E::Downloading, E::Abandoned, E::KeepsLog, E::Installing, E::Installed].map(last).into_iter().max();
    let (weight, rows) = match is_about_snapshots {
        true => (Weight::Essential, vec![install.flatten(), last(E::Saved), last(E::Restored), last(E::Cleaned)]),
        false => (Weight::Helpful, vec![install.flatten()]),
    };
    rows.into_iter().flatten().map(|row| Moment::new(weight, row, words::event(&past.events[row]))).collect()
}
