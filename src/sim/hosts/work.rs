//! Counts the work of a node, for the check against busy loops.

use crate::check::WorkDone;
use crate::scenario::drawn::Plan;
use crate::sim::hosts::config::{connects_max, unflushed_bytes_allowed};
use crate::time::Instant;

/// Counts a node's work.
#[derive(Clone, Copy, Debug, Default)]
pub struct WorkCounter {
    second: u64,
    steps: u64,
    connects: u64,
    probes: u64,
    /// When the process last continued after a pause.
    continued_at: Option<Instant>,
    last_tick: Option<Instant>,
    was_idle: bool,
    pub(crate) done: WorkDone,
}

impl WorkCounter {
    /// A tick is about to be handled. Returns the number of ticks without effect so far.
    pub fn ticks(&mut self, at: Instant) -> u64 {
        let is_repeated = self.last_tick.replace(at) == Some(at);
        if is_repeated && self.was_idle {
            self.done.idle_ticks += 1;
        }
        self.done.idle_ticks
    }

    /// An input was handled, with this many outputs.
    pub fn stepped(&mut self, at: Instant, outputs: usize) {
        let second = at.0 / 1_000_000_000;
        if self.second != second {
            self.second = second;
            (self.steps, self.connects, self.probes) = (0, 0, 0);
        }
        // A process that continues handles the requests of its whole pause at this instant.
        self.steps += u64::from(!self.has_just_continued(at));
        self.was_idle = outputs == 0;
        self.done.steps_in_busiest_second = self.done.steps_in_busiest_second.max(self.steps);
    }

    /// The process continues after a pause.
    pub fn continues(&mut self, at: Instant) {
        self.continued_at = Some(at);
    }

    /// Whether the process has continued at this very moment.
    pub fn has_just_continued(&self, at: Instant) -> bool {
        self.continued_at == Some(at)
    }

    /// A leader has so many bytes of records in memory that are not durable yet.
    pub fn holds(&mut self, unflushed_bytes: usize) {
        self.done.unflushed_bytes_most = self.done.unflushed_bytes_most.max(unflushed_bytes as u64);
    }

    /// The last step asked for a tick at once.
    pub fn spins(&mut self) {
        self.done.idle_ticks += u64::from(self.was_idle);
    }

    /// The last step asked for a connection.
    pub fn connects(&mut self) {
        self.connects += 1;
        self.done.connects_in_busiest_second = self.done.connects_in_busiest_second.max(self.connects);
    }

    /// The last step asked for a connection for a probe. Probes have a backoff of their own, so they are counted apart.
    pub(crate) fn probes(&mut self) {
        self.probes += 1;
        self.done.connects_in_busiest_second = self.done.connects_in_busiest_second.max(self.probes);
    }

    /// The result, with the limits of this plan.
    pub(crate) fn with_limits(&self, plan: &Plan) -> WorkDone {
        WorkDone {
            connects_max: connects_max(plan),
            unflushed_bytes_allowed: unflushed_bytes_allowed(plan),
            ..self.done
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_that_waited_for_a_paused_process_are_no_busy_loop() {
        let mut counter = WorkCounter::default();
        counter.continues(Instant(5));
        (0..100_000).for_each(|_| counter.stepped(Instant(5), 1));
        counter.stepped(Instant(6), 1);
        assert_eq!(counter.done.steps_in_busiest_second, 1);
    }
}
