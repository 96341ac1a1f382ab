//! The moments of snapshots: saved, installed, restored, and the cleaning of the log below them.

use crate::check::Details;
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight};
use crate::trace::event::{DiskChange, SnapshotEvent};
use crate::trace::{Event, words};

/// The last event of each kind on the accused node. Snapshots are routine, so most violations get only an install.
pub(super) fn of_accused(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    use SnapshotEvent as E;
    let violation = &past.trace[past.last()];
    let is_about_snapshots = past.violation().is_about_snapshots || details.kind.contains("snapshot");
    let last = |kind: E| {
        let is_meant = |row: &usize| past.trace[*row].kind.snapshot() == Some(kind);
        (0..past.last()).rev().filter(|&row| past.trace[row].place == violation.place).find(is_meant)
    };
    // A later event of an install says more than an earlier one.
    let install = [E::Downloading, E::Abandoned, E::KeepsLog, E::Installing, E::Installed].map(last).into_iter().max();
    let install = install.flatten();
    let is_append =
        |event: &Event| event.kind.disk_change() == Some(DiskChange::LogWritten) && event.place == violation.place;
    let (weight, rows) = match install {
        _ if is_about_snapshots => {
            (Weight::Essential, vec![install, last(E::Saved), last(E::Restored), last(E::Cleaned)])
        }
        // The node has not got beyond this snapshot.
        Some(row) if !past.trace[row..].iter().any(is_append) => (Weight::Essential, vec![install]),
        _ => (Weight::Helpful, vec![install]),
    };
    rows.into_iter().flatten().map(|row| Moment::new(weight, row, words::event(&past.trace[row]))).collect()
}
