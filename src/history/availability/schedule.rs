//! The due times of one client's writes, and the times in which the cluster kept the client waiting.
//!
//! A client has few operations under way at once, so a write may be sent long after it was due. A measurement from the sending
//! would omit just the slowest writes (*coordinated omission*). But a client whose rate exceeds its own limits is late with any
//! cluster. So the time between two invocations is a *stall* only if a healthy cluster cannot explain it. Each write counts from
//! the time at which the client would have sent it without the stalls. If that time is after the last stall, the write waits only
//! for the client's own backlog, and counts from its sending.

use std::time::Duration;

use crate::history::availability::course::{Course, Window};
use crate::history::availability::load::Series;
use crate::history::availability::{Attempt, Pace, Share, WhenLate};
use crate::time::Instant;

/// The writes that one series owed.
#[derive(Debug, Default)]
pub(super) struct Schedule {
    /// For each attempt: when it would have been sent without stalls.
    pub due: Vec<Instant>,
    /// The times in which a stall held back an operation that was due.
    pub waits: Vec<(Instant, Instant)>,
    /// The writes that were never sent because of stalls.
    pub unsent: Vec<Unsent>,
    /// The writes that were sent during the load, of those that the rate asks for.
    pub sent: Share,
}

/// Writes at even distances that were never sent.
#[derive(Clone, Copy, Debug)]
pub(super) struct Unsent {
    first_due: Instant,
    interval: Duration,
    /// The end of their stall.
    pub until: Instant,
}

impl Schedule {
    /// The schedule of a series.
    pub fn of(series: &Series, course: &Course, window: &Window) -> Schedule {
        let due = Vec::from_iter(series.attempts.iter().map(|attempt| attempt.begin));
        let writes = series.attempts.iter().filter(|attempt| attempt.is_write && attempt.begin < window.load_end);
        let writes = writes.count() as u64;
        let mut schedule = Schedule { due, sent: Share { part: writes, due: writes }, ..Schedule::default() };
        let mut stall_end = Instant::ZERO;
        for (index, (attempt, pace)) in series.attempts.iter().zip(&series.paces).enumerate() {
            let Some(next_due) = pace.next_due else { continue };
            let next = series.attempts.get(index + 1);
            let next_begin = next.map_or(window.load_end, |next| next.begin).max(attempt.begin);
            let gap = next_begin.since(attempt.begin);
            let healthy_max = course.healthy_max + if attempt.is_write { Duration::ZERO } else { course.read_wait };
            let is_stall = gap > healthy_max && next_due < next_begin && !window.leaves_out(attempt);
            if is_stall {
                // The last operation holds the others back until it ends, also after the load.
                let last_end = attempt.end.unwrap_or(window.end);
                let until = if next.is_some() { next_begin } else { next_begin.max(last_end) };
                schedule.waits.push((next_due.max(attempt.begin), until));
                stall_end = next_begin;
            }
            let own_delay = if is_stall { Duration::ZERO } else { gap };
            let without_stalls = next_due.max(schedule.due[index] + own_delay);
            match next {
                Some(next) if pace.when_late == WhenLate::CatchesUp => {
                    schedule.due[index + 1] = if without_stalls < stall_end { without_stalls } else { next.begin };
                    schedule.sent.due += u64::from(is_sent_after_load(next, next_due, window));
                }
                _ => {
                    let missing = next_begin.since(next_due).as_nanos().div_ceil(pace.write_interval.as_nanos().max(1));
                    schedule.sent.due += missing as u64;
                    schedule.add_unsent(pace, without_stalls, stall_end);
                }
            }
        }
        schedule
    }

    /// Notes the writes that a stall has held back until its end, and that the client never sends.
    fn add_unsent(&mut self, pace: &Pace, first_due: Instant, stall_end: Instant) {
        if first_due >= stall_end {
            return;
        }
        let interval = match pace.when_late {
            WhenLate::CatchesUp => pace.write_interval.max(self.own_interval()),
            WhenLate::Skips => pace.write_interval,
        };
        let least_interval = (stall_end.since(first_due) / UNSENT_MAX).max(Duration::from_nanos(1));
        self.unsent.push(Unsent { first_due, interval: interval.max(least_interval), until: stall_end });
    }

    /// The mean time between two writes that the client's own limits allow.
    fn own_interval(&self) -> Duration {
        let (Some(first), Some(last)) = (self.due.first(), self.due.last()) else { return Duration::ZERO };
        Duration::from_nanos(last.0.saturating_sub(first.0) / self.sent.part.max(1))
    }
}

impl Unsent {
    /// The due time of each.
    pub fn due_times(self) -> impl Iterator<Item = Instant> {
        let all = std::iter::successors(Some(self.first_due), move |due| Some(*due + self.interval));
        all.take_while(move |due| *due < self.until)
    }
}

fn is_sent_after_load(attempt: &Attempt, due: Instant, window: &Window) -> bool {
    attempt.is_write && due < window.load_end && attempt.begin >= window.load_end
}

/// The most unsent writes that one stall adds to the figures. This bounds the memory at any rate.
const UNSENT_MAX: u32 = 100_000;
