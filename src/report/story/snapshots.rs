//! The moments of snapshots: saved, installed, restored, and the cleaning of the log below them.

use crate::check::Details;
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight};
use crate::trace::phrase::{SegmentOp, SnapshotEvent};
use crate::trace::{Event, EventKind, words};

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
    let install = install.flatten();
    let is_append = |event: &Event| {
        let is_write =
            matches!(&event.kind, EventKind::Disk { what } if SegmentOp::parse(what) == Some(SegmentOp::Write));
        is_write && event.place == violation.place
    };
    let (weight, rows) = match install {
        _ if is_about_snapshots => {
            (Weight::Essential, vec![install, last(E::Saved), last(E::Restored), last(E::Cleaned)])
        }
        // The node has not got beyond this snapshot.
        Some(row) if !past.events[row..].iter().any(is_append) => (Weight::Essential, vec![install]),
        _ => (Weight::Helpful, vec![install]),
    };
    rows.into_iter().flatten().map(|row| Moment::new(weight, row, words::event(&past.events[row]))).collect()
}
