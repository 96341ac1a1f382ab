//! Finds the outages: the times above the threshold in which a write was due, and no write succeeded.
//!
//! Clients see the cluster only while they try to write. A pause between their tries belongs to an outage
//!
//! - if the next write has no success either;
//! - if it is no longer than the threshold, or shorter than the outage so far;
//! - from a fault on, if the outage follows the fault within its own length.
//!
//! So the length of a failover does not depend on the rate, and a single slow write makes no long outage of a long pause.

use std::time::Duration;

use crate::history::availability::course::{Course, Window};
use crate::history::availability::{Attempt, Ending, Outage};
use crate::sort::Sort;
use crate::time::Instant;

/// A time in which a client wanted to write: its write was under way, or a stall held it back.
#[derive(Clone, Copy, Debug)]
pub(super) struct Try {
    from: Instant,
    /// Without an end, a write counts until another write succeeds.
    to: Option<Instant>,
    /// A write without an end may still succeed. So an outage never shrinks while a run goes on.
    is_in_vain: bool,
}

/// All tries and successes of some clients.
#[derive(Debug)]
pub(super) struct Tries {
    /// By their beginning.
    tries: Vec<Try>,
    /// Ascending.
    successes: Vec<Instant>,
}

impl Try {
    /// A write that was sent.
    pub fn of_write(write: &Attempt) -> Try {
        Try { from: write.begin, to: write.end, is_in_vain: write.end.is_some() && write.ending != Ending::Succeeded }
    }

    /// A time in which a write was held back.
    pub fn of_wait((from, to): (Instant, Instant)) -> Try {
        Try { from, to: Some(to), is_in_vain: false }
    }
}

impl Tries {
    /// Takes both in any order.
    pub fn new(mut tries: Vec<Try>, mut successes: Vec<Instant>) -> Tries {
        // Of writes that begin together, one without success bridges the pause before them.
        tries.sort_stable_by_key(|it| (it.from, !it.is_in_vain));
        successes.sort_stable_by_key(|at| *at);
        Tries { tries, successes }
    }

    /// The outages, in the order of time.
    pub fn outages(&self, course: &Course, window: &Window) -> Vec<Outage> {
        let mut successes = self.successes.iter().copied().filter(|at| *at > window.began);
        let mut outages = Vec::new();
        // The number of tries that have begun, and the latest end of these.
        let (mut begun, mut latest_end) = (0, None);
        let mut from = window.began;
        loop {
            let success = successes.next();
            let to = success.unwrap_or(window.end.max(from));
            while let Some(earlier) = self.tries.get(begun).filter(|it| it.from < from) {
                // No write has succeeded since it began, if the measurement begins with a fault.
                let open_end = (from == window.began && self.successes.first() != Some(&from)).then_some(to);
                (begun, latest_end) = (begun + 1, latest_end.max(earlier.to.or(open_end)));
            }
            if to.since(from) > course.threshold {
                let under_way = latest_end.filter(|end| *end > from).map(|end| span(from, end.min(to)));
                let later = self.tries[begun..].iter().take_while(|it| it.from < to);
                let mut times = joined(under_way, later, to, course.threshold);
                times.last_mut().into_iter().for_each(|last| last.is_endless = success.is_none());
                times.retain(|time| time.length() > course.threshold);
                extend_to_faults(&mut times, from, course);
                outages.append(&mut times);
            }
            let Some(success) = success else { return outages };
            from = success;
        }
    }

    /// The fault after which the clients had no write for the longest time of the load, and that time.
    pub fn longest_idle(&self, course: &Course, window: &Window) -> Option<(Instant, Duration)> {
        let (mut begun, mut latest_end) = (0, Instant::ZERO);
        let idle_after = |&fault: &Instant| {
            while let Some(earlier) = self.tries.get(begun).filter(|it| it.from <= fault) {
                (begun, latest_end) = (begun + 1, latest_end.max(earlier.to.unwrap_or(window.end)));
            }
            let next_try = self.tries.get(begun).map_or(window.load_end, |it| it.from.min(window.load_end));
            (latest_end <= fault && next_try > fault).then(|| (fault, next_try.since(fault)))
        };
        course.faults.iter().filter_map(idle_after).max_by_key(|(_, idle)| *idle)
    }
}

/// Joins the tries between two successes. The second success is at `until`.
fn joined<'a>(
    under_way: Option<Outage>,
    tries: impl Iterator<Item = &'a Try>,
    until: Instant,
    threshold: Duration,
) -> Vec<Outage> {
    let mut times = Vec::from_iter(under_way);
    for next in tries {
        let to = next.to.map_or(until, |end| end.clamp(next.from, until));
        let goes_on = |last: &&mut Outage| {
            next.is_in_vain || next.from <= last.to + threshold || next.from < last.to + last.length()
        };
        match times.last_mut().filter(goes_on) {
            Some(last) => last.to = last.to.max(to),
            None => times.push(span(next.from, to)),
        }
    }
    times
}

/// Lets each outage after this success begin with the fault before it.
fn extend_to_faults(outages: &mut [Outage], last_success: Instant, course: &Course) {
    // The answer of the last successful write may have been on its way when the fault began.
    let mut earliest_cause = last_success.saturating_sub(course.healthy_max);
    for outage in outages {
        let earliest = earliest_cause.max(outage.from.saturating_sub(outage.length()));
        let cause = course.faults.get(course.faults.partition_point(|fault| *fault < earliest));
        outage.from = cause.map_or(outage.from, |fault| outage.from.min(last_success.max(*fault)));
        earliest_cause = outage.to;
    }
}

fn span(from: Instant, to: Instant) -> Outage {
    Outage { from, to, is_endless: false }
}
