//! The outages and latencies of a recorded history, and its plots. They cover all operations, also those on which no verdict
//! depends.

use crate::history::availability::course::Course;
use crate::history::availability::load::Load;
use crate::history::availability::measure::measure;
use crate::history::availability::{Attempt, Ending, THRESHOLD};
use crate::history::format::kafka::KafkaFile;
use crate::history::format::nemesis::{self, FaultSpan};
use crate::history::objects::{Action, Clock, Entry, OPEN, ObjectHistory};
use crate::history::topics::recorded::{KafkaOperation, Step};
use crate::history::workload::recorded::{Recorded, RecordedOperation};
use crate::history::{Operation, Outcome, topics};
use crate::history_files::files::CheckedFile;
use crate::report;
use crate::report::availability::measured::Measured;
use crate::report::plots::{Plots, Point};
use crate::sort::Sort;
use crate::time::Instant;

/// All operations of a history with times, and the faults of its nemesis.
pub(crate) struct Timed<'f> {
    load: Load,
    faults: Vec<FaultSpan<'f>>,
    begin: Instant,
    end: Instant,
}

impl Timed<'_> {
    /// `None` if the history has no times, or is too short to have an outage.
    pub fn of(file: &CheckedFile) -> Option<Timed<'_>> {
        let attempts = match (&file.kafka, &file.workload) {
            (Some(kafka), _) => of_kafka(kafka),
            (_, Some(workload)) => of_workload(&workload.history),
            _ => of_subject(file),
        }?;
        let begin = attempts.iter().map(|attempt| attempt.begin).min()?;
        let end = attempts.iter().map(|attempt| attempt.begin.max(attempt.end.unwrap_or(begin))).max()?;
        let faults = nemesis::spans(file.faults());
        (end.since(begin) > THRESHOLD).then(|| Timed { load: Load::of_history(attempts), faults, begin, end })
    }

    /// The outages and latencies.
    pub fn measure(&self) -> Measured {
        let mut faults = Vec::from_iter(self.faults.iter().map(|span| Instant(span.begin.stamp).max(self.begin)));
        faults.sort_stable();
        Measured::of(&measure(&self.load, &Course { faults, ..Course::default() }, self.end))
    }

    /// The plots, with the spans of the faults.
    pub fn plots(&self) -> Plots {
        let mut plots = Plots::new(self.load.attempts().map(point), (self.begin, self.end));
        for span in &self.faults {
            plots.add_fault((Instant(span.begin.stamp), span.end.map(Instant)), span.begin.words.clone());
        }
        plots
    }
}

fn of_subject(CheckedFile { subject, unchecked, .. }: &CheckedFile) -> Option<Vec<Attempt>> {
    // The log of a run's history also has the operations by key.
    let has_keys = subject.log.iter().any(|operation| operation.ask.on_key().is_some());
    let objects = subject.objects.as_deref().filter(|_| !has_keys);
    if unchecked.is_log_untimed || objects.is_some_and(|history| history.clock != Clock::Nanoseconds) {
        return None;
    }
    let of_objects = objects.map_or(0, |history| history.entries.len() + unchecked.attempts.len());
    let mut attempts = Vec::with_capacity(subject.log.len() + of_objects);
    attempts.extend(subject.log.iter().map(of_log));
    if let Some(history) = objects {
        let answered = history.entries.iter().filter(|entry| entry.ret != OPEN);
        attempts.extend(answered.map(|entry| of_entry(history, entry)));
        attempts.extend(&unchecked.attempts);
    }
    Some(attempts)
}

fn of_log(operation: &Operation) -> Attempt {
    let is_write = operation.ask.is_write();
    let ending = match operation.outcome {
        Outcome::Ok(_) => Ending::Succeeded,
        Outcome::Failed => Ending::Failed,
        Outcome::Open => Ending::Open,
    };
    Attempt { begin: operation.invoked, end: operation.returned, is_write, ending }
}

fn of_entry(history: &ObjectHistory, entry: &Entry) -> Attempt {
    let is_read =
        matches!(entry.action, Action::Read | Action::Contains | Action::Lacks | Action::Empty | Action::Elements);
    // An acquire may wait for another client, which is no outage.
    let is_write = !is_read && entry.action != Action::Acquire;
    let (begin, end) = (Instant(history.stamp(entry.call)), Instant(history.stamp(entry.ret)));
    Attempt { begin, end: Some(end), is_write, ending: Ending::Succeeded }
}

fn of_kafka(file: &KafkaFile) -> Option<Vec<Attempt>> {
    let attempt = |operation: &KafkaOperation| Attempt {
        begin: Instant(file.stamp(operation.invoked)),
        end: operation.completed.map(|moment| Instant(file.stamp(moment))),
        is_write: operation.steps.iter().any(|step| matches!(step, Step::Send { .. })),
        ending: ending_of(operation.outcome),
    };
    (file.clock == Clock::Nanoseconds).then(|| file.history.operations.iter().map(attempt).collect())
}

fn of_workload(history: &Recorded) -> Option<Vec<Attempt>> {
    let attempt = |operation: &RecordedOperation| Attempt {
        begin: Instant(history.stamp(operation.invoked)),
        end: operation.completed.map(|moment| Instant(history.stamp(moment))),
        is_write: !matches!(history.f(operation), "read" | "get"),
        ending: ending_of(operation.outcome),
    };
    (history.clock == Clock::Nanoseconds).then(|| history.operations.iter().map(attempt).collect())
}

fn ending_of(outcome: topics::Ending) -> Ending {
    match outcome {
        topics::Ending::Ok => Ending::Succeeded,
        topics::Ending::Failed => Ending::Failed,
        topics::Ending::Unknown => Ending::Open,
    }
}

fn point(attempt: &Attempt) -> Point {
    let ending = match attempt.ending {
        Ending::Succeeded => report::Ending::Done,
        Ending::Failed => report::Ending::Failed,
        Ending::Open => report::Ending::Open,
    };
    Point { invoked: attempt.begin, returned: attempt.end, ending }
}
