//! The slow tasks that are under way in this process: builds, searches and single runs.
//!
//! Code that may take long holds a [`Task`]. This module prints nothing. `cli::shared::progress` asks for the [`status`] on a
//! thread of its own, so progress is shown even while the task waits for a compiler or a core.
#![expect(clippy::disallowed_types, reason = "tasks have a clock, and any thread may begin one")]

use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use crate::text::plain::counted;

/// A task, which ends when the value is dropped.
#[must_use]
pub(crate) struct Task {
    number: u64,
}

/// The state of a task, for people.
pub(crate) struct Status {
    pub words: String,
    /// The steps that are done, and all steps, if the task knows both.
    pub share: Option<(u64, u64)>,
}

struct State {
    what: String,
    began: Instant,
    limit: Option<Duration>,
    steps: Option<Steps>,
    note: String,
}

#[derive(Clone, Copy)]
struct Steps {
    noun: &'static str,
    done: u64,
    total: Option<u64>,
    /// The time that the finished steps have taken.
    took: Duration,
}

impl Task {
    /// `what` names the work: `building etcd`.
    pub fn begin(what: impl Display) -> Task {
        let state =
            State { what: what.to_string(), began: Instant::now(), limit: None, steps: None, note: String::new() };
        let mut tasks = tasks();
        let number = tasks.last_key_value().map_or(0, |(newest, _)| newest + 1);
        tasks.insert(number, state);
        Task { number }
    }

    /// The same for a build, of which the user is told at once.
    pub fn announced(what: &str, tell: &dyn Fn(&str)) -> Task {
        tell(what);
        Task::begin(what)
    }

    /// The task with a time limit.
    pub fn within(self, limit: Option<Duration>) -> Task {
        self.change(|state| state.limit = limit);
        self
    }

    /// Notes how many steps are done. The pace, and the time that is left, follow from that.
    pub fn count(&self, done: u64, total: Option<u64>, noun: &'static str) {
        self.change(|state| state.steps = Some(Steps { noun, done, total, took: state.began.elapsed() }));
    }

    /// Replaces the words that follow the count.
    pub fn note(&self, note: String) {
        self.change(|state| state.note = note);
    }

    fn change(&self, change: impl FnOnce(&mut State)) {
        change(tasks().get_mut(&self.number).expect("invariant: a task is listed until it is dropped"));
    }
}

impl Drop for Task {
    fn drop(&mut self) {
        tasks().remove(&self.number);
    }
}

/// The status of the newest task that has lasted a while, or else of the oldest one.
pub(crate) fn status() -> Option<Status> {
    let tasks = tasks();
    let state = tasks.values().rfind(|state| state.began.elapsed() >= NOTICED_AFTER).or(tasks.values().next())?;
    let share = state.steps.and_then(|steps| Some((steps.done, steps.total?)));
    Some(Status { words: state.words(state.began.elapsed()), share })
}

impl State {
    fn words(&self, elapsed: Duration) -> String {
        let note = Some(self.note.clone()).filter(|note| !note.is_empty());
        let parts = [self.steps.map(Steps::words), self.steps.and_then(Steps::pace), self.time_left(elapsed), note];
        match Vec::from_iter(parts.into_iter().flatten()).join(", ") {
            parts if parts.is_empty() => self.what.clone(),
            parts => format!("{}: {parts}", self.what),
        }
    }

    fn time_left(&self, elapsed: Duration) -> Option<String> {
        let allowed = self.limit.map(|limit| limit.saturating_sub(elapsed).as_secs_f64());
        let estimate = self.steps.and_then(Steps::seconds_left).filter(|needed| allowed.is_none_or(|it| *needed < it));
        let (word, seconds) = estimate.map(|it| ("about", it)).or(allowed.map(|it| ("at most", it)))?;
        Some(match seconds.ceil() as u64 {
            seconds @ ..120 => format!("{word} {seconds} s left"),
            seconds @ ..7200 => format!("{word} {} min left", seconds.div_ceil(60)),
            seconds => format!("{word} {} h left", seconds.div_ceil(3600)),
        })
    }
}

impl Steps {
    fn words(self) -> String {
        let Steps { noun, done, total, .. } = self;
        total.map_or_else(|| counted(done, noun), |total| format!("{done}/{total} {noun}s"))
    }

    fn pace(self) -> Option<String> {
        Some(match self.seconds_each()? {
            each @ ..1.0 => format!("{:.*} {}s/s", usize::from(each > 0.1), 1.0 / each, self.noun),
            each => format!("{each:.1} s a {}", self.noun),
        })
    }

    fn seconds_left(self) -> Option<f64> {
        Some(self.seconds_each()? * self.total?.saturating_sub(self.done) as f64)
    }

    fn seconds_each(self) -> Option<f64> {
        (self.done > 0).then(|| self.took.as_secs_f64().max(1e-3) / self.done as f64)
    }
}

fn tasks() -> MutexGuard<'static, BTreeMap<u64, State>> {
    static TASKS: Mutex<BTreeMap<u64, State>> = Mutex::new(BTreeMap::new());
    TASKS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A shorter task does not hide the task of which it is a part.
pub(crate) const NOTICED_AFTER: Duration = Duration::from_secs(1);

#[cfg(test)]
mod tests {
    use super::*;

    /// The words for a task of 100 runs, after a minute.
    fn words(done: u64, limit: Option<u64>) -> String {
        let (took, limit) = (Duration::from_secs(60), limit.map(Duration::from_secs));
        let steps = Some(Steps { noun: "run", done, total: Some(100), took });
        State { what: "sweeping".to_owned(), began: Instant::now(), limit, steps, note: String::new() }.words(took)
    }

    #[test]
    fn slow_runs_show_their_seconds_and_the_time_that_is_left() {
        assert_eq!(words(0, None), "sweeping: 0/100 runs");
        assert_eq!(words(4, None), "sweeping: 4/100 runs, 15.0 s a run, about 24 min left");
        assert_eq!(words(4, Some(90)), "sweeping: 4/100 runs, 15.0 s a run, at most 30 s left");
        assert_eq!(words(80, Some(90)), "sweeping: 80/100 runs, 1.3 runs/s, about 15 s left");
    }
}
