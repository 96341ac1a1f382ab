//! The orders on the page of a recorded history.

use std::sync::atomic::AtomicBool;
use std::time::Duration;

use crate::history::engine::Budget;
use crate::history::explain::steps::{Numbering, Steps};
use crate::history::format::Subject;
use crate::history_files::check::{Options, Places};
use crate::history_files::reading::Watch;

/// `conflict` has the indexes in the subject of the operations that show a violation.
pub(super) fn of(
    subject: &Subject,
    number: Numbering<'_>,
    conflict: &[usize],
    options: &Options,
    interrupted: &AtomicBool,
) -> Steps {
    let time_max = if conflict.is_empty() { options.time_max } else { Some(AFTER_VIOLATION) };
    let watch = Watch::new(time_max, Some(interrupted));
    let mut steps = Steps::default();
    if let Some(history) = &subject.objects {
        let places = Places::new(subject, &[]);
        let Options { steps_max, bytes_max, .. } = *options;
        let budget = Budget { steps_max, bytes_max, is_over: &|| watch.is_over() };
        let conflict = Vec::from_iter(conflict.iter().filter_map(|&index| number(index)));
        steps.add_objects(history, &|index| number(places.of(index)?), &conflict, &budget);
    }
    if subject.log_model.is_some() && !subject.log.is_empty() {
        steps.add_log(&subject.log, number, conflict);
    }
    steps
}

/// How long the search for the orders of a violated history may take.
const AFTER_VIOLATION: Duration = Duration::from_secs(3);
