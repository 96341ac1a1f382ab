//! The service that clients saw: outages, latencies, and operations without success. Simulated runs and recorded histories are
//! measured here alike.
//!
//! An *outage* is a time of more than [`THRESHOLD`] in which clients try to write and no write succeeds. A client tries while its
//! write is under way. After a write without success, the client still wants to write, so the pause before the next write
//! without success counts, too. So does a pause of at most the threshold before any write.
//!
//! The measurement begins when the first write succeeds. So it leaves out the first election, and the operations that wait for it.

use std::time::Duration;

use crate::history::operation::Outcome;
use crate::sort::Sort;
use crate::time::Instant;

/// Shorter times without a successful write are no outages. A commit within one region takes far less.
pub(crate) const THRESHOLD: Duration = Duration::from_millis(200);

/// One operation, as its client saw it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Attempt {
    pub begin: Instant,
    /// When the client got an answer or gave up. Without that time, a write is under way until another write succeeds.
    pub end: Option<Instant>,
    pub is_write: bool,
    pub ending: Ending,
}

/// How an operation ended for its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    /// The cluster has served it. So it has a compare-and-set that found another value.
    Succeeded,
    Failed,
    /// The client never learned the outcome.
    Open,
}

/// A time in which clients tried to write, and no write succeeded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Outage {
    pub from: Instant,
    pub to: Instant,
}

/// The times from invocation to answer of the successful operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Latencies {
    pub median: Duration,
    pub p99: Duration,
    pub longest: Duration,
}

/// The result of a measurement. A figure that cannot be measured is `None`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Availability {
    /// When the first write succeeded.
    pub began: Option<Instant>,
    /// In the order of time. `None` if no write succeeded.
    pub outages: Option<Vec<Outage>>,
    /// The partition of whole Kafka that has these outages.
    pub partition: Option<String>,
    pub latencies: Option<Latencies>,
    pub succeeded: u64,
    pub failed: u64,
    pub open: u64,
    /// The leaders that were elected during the measurement. A history does not show them.
    pub elections: Option<u64>,
}

impl Ending {
    /// The ending of an operation of a run.
    pub fn of(outcome: &Outcome) -> Ending {
        match outcome {
            Outcome::Ok(_) => Ending::Succeeded,
            Outcome::Failed => Ending::Failed,
            Outcome::Open => Ending::Open,
        }
    }
}

impl Attempt {
    /// An operation without an end may still succeed. So an outage never shrinks while a run goes on.
    fn has_ended_in_vain(&self) -> bool {
        self.end.is_some() && self.ending != Ending::Succeeded
    }

    /// The end of a successful write.
    pub fn written_at(&self) -> Option<Instant> {
        self.end.filter(|_| self.is_write && self.ending == Ending::Succeeded)
    }
}

impl Outage {
    /// Its length.
    pub fn length(self) -> Duration {
        self.to.since(self.from)
    }
}

impl Availability {
    /// The first of the longest outages.
    pub fn longest_outage(&self) -> Option<Outage> {
        self.outages.iter().flatten().copied().rev().max_by_key(|outage| outage.length())
    }

    /// Whether any operation was measured.
    pub fn has_operations(&self) -> bool {
        self.succeeded + self.failed + self.open > 0
    }
}

/// Measures operations in any order, which were watched until `end`.
pub(crate) fn measure(attempts: &[Attempt], end: Instant) -> Availability {
    let began = attempts.iter().filter_map(Attempt::written_at).min();
    let outages = began.map(|_| outages(attempts, end));
    let mut measured = Availability { began, outages, ..Availability::default() };
    let mut latencies = Vec::with_capacity(attempts.len());
    for attempt in attempts.iter().filter(|attempt| began.is_none_or(|began| attempt.begin >= began)) {
        match attempt.ending {
            Ending::Succeeded => {
                measured.succeeded += 1;
                latencies.extend(attempt.end.map(|end| end.0.saturating_sub(attempt.begin.0)));
            }
            Ending::Failed => measured.failed += 1,
            Ending::Open => measured.open += 1,
        }
    }
    Availability { latencies: percentiles(latencies), ..measured }
}

/// Measures the operations of all partitions together, but takes the outages of the partition that has the longest outage.
pub(crate) fn measure_partitions(partitions: &[(&str, &[Attempt])], end: Instant) -> Availability {
    let all = Vec::from_iter(partitions.iter().flat_map(|(_, attempts)| attempts.iter().copied()));
    let together = measure(&all, end);
    let each = partitions.iter().map(|(name, attempts)| (*name, measure(attempts, end)));
    let with_outage =
        each.filter_map(|(name, measured)| Some((measured.longest_outage()?.length(), name, measured.outages)));
    match with_outage.max_by_key(|(longest, ..)| *longest) {
        Some((_, name, outages)) => Availability { outages, partition: Some(name.to_owned()), ..together },
        None => Availability { outages: together.began.map(|_| Vec::new()), ..together },
    }
}

/// The place, from 0, of the least of so many sorted values that at least this share of the values does not exceed.
pub(crate) fn rank(percent: u64, count: u64) -> u64 {
    (count * percent).div_ceil(100).saturating_sub(1)
}

fn percentiles(mut nanoseconds: Vec<u64>) -> Option<Latencies> {
    let longest = Duration::from_nanos(*nanoseconds.iter().max()?);
    let count = nanoseconds.len() as u64;
    let mut at = |percent| Duration::from_nanos(*nanoseconds.select_nth_unstable(rank(percent, count) as usize).1);
    Some(Latencies { median: at(50), p99: at(99), longest })
}

fn outages(attempts: &[Attempt], end: Instant) -> Vec<Outage> {
    let mut writes = Vec::from_iter(attempts.iter().filter(|attempt| attempt.is_write));
    // Of writes that begin together, one without success bridges the pause before them.
    writes.sort_stable_by_key(|write| (write.begin, !write.has_ended_in_vain()));
    let mut bounds = Vec::from_iter(attempts.iter().filter_map(Attempt::written_at));
    bounds.sort_stable_by_key(|at| *at);
    bounds.extend(bounds.last().map(|last| end.max(*last)));
    let mut outages = Vec::new();
    // The number of writes that have begun, and the latest end of these.
    let (mut begun, mut latest_end) = (0, None);
    for pair in bounds.windows(2) {
        let gap = Outage { from: pair[0], to: pair[1] };
        while let Some(write) = writes.get(begun).filter(|write| write.begin < gap.from) {
            (begun, latest_end) = (begun + 1, latest_end.max(write.end));
        }
        if gap.length() > THRESHOLD {
            let under_way = latest_end.filter(|end| *end > gap.from).map(|end| Outage { to: end.min(gap.to), ..gap });
            let later = writes[begun..].iter().copied().take_while(|write| write.begin < gap.to);
            outages.extend(times_of_trying(under_way, later, gap.to).into_iter().filter(|it| it.length() > THRESHOLD));
        }
    }
    outages
}

/// Joins the times of the writes between two successes. The second success is at `until`.
fn times_of_trying<'a>(
    under_way: Option<Outage>,
    writes: impl Iterator<Item = &'a Attempt>,
    until: Instant,
) -> Vec<Outage> {
    let mut times = Vec::from_iter(under_way);
    for write in writes {
        let to = write.end.map_or(until, |end| end.clamp(write.begin, until));
        let goes_on = |last: &&mut Outage| write.has_ended_in_vain() || write.begin <= last.to + THRESHOLD;
        match times.last_mut().filter(goes_on) {
            Some(last) => last.to = last.to.max(to),
            None => times.push(Outage { from: write.begin, to }),
        }
    }
    times
}

#[cfg(test)]
mod tests {
    use super::Ending::{Failed, Open, Succeeded};
    use super::*;

    fn at(milliseconds: u64) -> Instant {
        Instant(milliseconds * 1_000_000)
    }

    fn write((begin, end, ending): (u64, u64, Ending)) -> Attempt {
        Attempt { begin: at(begin), end: Some(at(end)), is_write: true, ending }
    }

    /// The outages of these writes, after one that has waited for the first election until 1 s.
    fn outages_of(writes: &[(u64, u64, Ending)]) -> Vec<(u64, u64)> {
        let attempts = Vec::from_iter(writes.iter().copied().chain([(0, 1000, Succeeded)]).map(write));
        let outages = measure(&attempts, at(20_000)).outages.expect("a write has succeeded");
        outages.iter().map(|outage| (outage.from.0 / 1_000_000, outage.to.0 / 1_000_000)).collect()
    }

    #[test]
    fn only_the_time_in_which_clients_want_to_write_counts() {
        assert_eq!(outages_of(&[(5000, 5010, Succeeded), (9000, 9200, Succeeded)]), []);
        assert_eq!(outages_of(&[(5000, 7000, Succeeded)]), [(5000, 7000)]);
        assert_eq!(outages_of(&[(5000, 7000, Open), (7100, 7110, Succeeded)]), [(5000, 7110)]);
        assert_eq!(outages_of(&[(5000, 7000, Open), (9000, 9010, Succeeded)]), [(5000, 7000)]);
        assert_eq!(outages_of(&[(5000, 5001, Failed), (6000, 6001, Failed), (9000, 9010, Succeeded)]), [(5000, 6001)]);
        assert_eq!(outages_of(&[(5000, 8000, Open), (5900, 6000, Succeeded)]), [(5000, 6000), (6000, 8000)]);
    }

    #[test]
    fn a_write_without_an_end_counts_until_the_next_success() {
        let endless = |begin| Attempt { end: None, ..write((begin, 0, Open)) };
        let attempts = [write((0, 10, Succeeded)), endless(1000), write((1990, 2000, Succeeded)), endless(5000)];
        let expected = vec![Outage { from: at(1000), to: at(2000) }, Outage { from: at(5000), to: at(9000) }];
        assert_eq!(measure(&attempts, at(9000)).outages, Some(expected));
    }

    #[test]
    fn a_read_ends_no_outage_and_the_first_election_has_no_latency() {
        let read = Attempt { is_write: false, ..write((2500, 2504, Succeeded)) };
        let measured = measure(&[write((0, 1900, Succeeded)), write((2000, 3000, Succeeded)), read], at(9000));
        assert_eq!(measured.outages, Some(vec![Outage { from: at(2000), to: at(3000) }]));
        let (median, longest) = (Duration::from_millis(4), Duration::from_secs(1));
        assert_eq!((measured.succeeded, measured.latencies), (2, Some(Latencies { median, p99: longest, longest })));
    }

    #[test]
    fn without_a_success_outages_and_latencies_are_absent() {
        let measured = measure(&[write((0, 900, Failed))], at(9000));
        assert_eq!(measured, Availability { failed: 1, ..Availability::default() });
    }

    #[test]
    fn a_busy_partition_hides_no_outage_of_another() {
        let busy = Vec::from_iter((0..90).map(|step| write((step * 100, step * 100 + 5, Succeeded))));
        let stalled = [write((0, 5, Succeeded)), write((2000, 5000, Succeeded))];
        let measured = measure_partitions(&[("a-0", &busy), ("a-1", &stalled)], at(9000));
        assert_eq!(measured.partition.as_deref(), Some("a-1"));
        assert_eq!(measured.longest_outage(), Some(Outage { from: at(2000), to: at(5000) }));
    }
}
