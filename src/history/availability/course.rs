//! The facts about a run that its operations do not show, and the time that a measurement covers.

use std::time::Duration;

use crate::history::availability::load::Series;
use crate::history::availability::{Attempt, Ending, THRESHOLD};
use crate::time::Instant;

/// The limits, the faults and the end of a load.
#[derive(Clone, Debug)]
pub(crate) struct Course {
    /// A longer time without a successful write is an outage, and a slower write is late.
    pub threshold: Duration,
    /// A healthy cluster serves an operation within this time. A wait behind such an operation is due to the client's own limits.
    pub healthy_max: Duration,
    /// The time for which a client lets a read wait for new records.
    pub read_wait: Duration,
    /// A first election that takes longer is an outage.
    pub first_election_max: Duration,
    /// Whether the clients wait from the start of the run, and invoke nothing until the servers are set up.
    pub waits_for_set_up: bool,
    /// When faults began, ascending.
    pub faults: Vec<Instant>,
    /// From this time on, no further operation becomes due.
    pub load_end: Option<Instant>,
    /// Whether the end of the load has also ended a fault that had no end of its own.
    pub end_heals: bool,
}

/// The time that a measurement covers.
#[derive(Clone, Copy, Debug)]
pub(super) struct Window {
    pub began: Instant,
    pub load_end: Instant,
    /// The end of the load, or of its last operation.
    pub end: Instant,
    first_fault: Option<Instant>,
    threshold: Duration,
}

impl Default for Course {
    /// The course of a recorded history without faults.
    fn default() -> Course {
        Course {
            threshold: THRESHOLD,
            healthy_max: THRESHOLD,
            read_wait: Duration::ZERO,
            first_election_max: Duration::from_secs(10),
            waits_for_set_up: false,
            faults: Vec::new(),
            load_end: None,
            end_heals: false,
        }
    }
}

impl Course {
    /// Notes the beginning of a fault. Faults after the load are not measured.
    pub fn on_fault(&mut self, now: Instant) {
        if self.load_end.is_none() && self.faults.last() != Some(&now) {
            self.faults.push(now);
        }
    }

    /// The window of operations that were watched until `now`; `None` if the load has not outlasted the first election.
    pub(super) fn window(&self, series: &[Series], now: Instant) -> Option<Window> {
        let attempts = || series.iter().flat_map(|series| &series.attempts);
        let load_begin = attempts().map(|attempt| attempt.begin).min()?;
        let load_end = self.load_end.unwrap_or(now);
        let end = attempts().map(|attempt| attempt.end.unwrap_or(now)).fold(load_end, Instant::max);
        let first_success = attempts().filter_map(Attempt::written_at).min().filter(|at| *at <= load_end);
        let first_fault = self.faults.first().copied();
        let first_event = Instant::earliest([first_success, first_fault]);
        let is_election_overdue = first_event.unwrap_or(load_end) > load_begin + self.first_election_max;
        let began = if is_election_overdue { load_begin } else { first_event? };
        Some(Window { began, load_end, end, first_fault, threshold: self.threshold })
    }
}

impl Window {
    /// Whether an operation has only waited for the first election.
    pub fn leaves_out(&self, attempt: &Attempt) -> bool {
        let Some(end) = attempt.end.filter(|_| attempt.begin < self.began) else { return false };
        let is_undisturbed = self.first_fault.is_none_or(|fault| end <= fault);
        // The election may have used up the operation's timeout, which then ends just after another client's first success.
        let is_served = attempt.ending == Ending::Succeeded || end <= self.began + self.threshold;
        end <= self.began || (is_served && is_undisturbed)
    }
}
