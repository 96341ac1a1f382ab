//! The rounds of a load: their length, the result of each, and the row that sums them up.

use std::time::Duration;

use crate::history_files::check::Verdict;
use crate::report::bench::case::{Case, Load};
use crate::report::schema::bench::{BenchRound, BenchRow, BenchWindow, CheckedLoad, CommitTime, Percentile};
use crate::server::load::histogram::Latencies;
use crate::server::load::meter::{Metered, Window};

/// The rounds of one load.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Schedule {
    pub rounds: u32,
    /// The time of each round, without its warm-up.
    pub time: Duration,
}

/// The result of one round on a quorum, or on its floor.
#[derive(Clone, Debug, Default)]
pub(super) struct Round {
    /// From the start to the last acknowledgement.
    pub took: Duration,
    pub acknowledged: Metered,
    /// The times until a consumer had the records.
    pub delivered: Option<Latencies>,
    /// Produce requests.
    pub requests: u64,
    /// Those of them that repeated a batch.
    pub retries: u64,
    pub cost: Cost,
    pub checked: Option<Checked>,
}

/// Sums that grow while a quorum works.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Cost {
    /// Of all nodes on this machine, or of all processes of the floor.
    pub cpu_seconds: f64,
    /// Of this process.
    pub client_cpu_seconds: f64,
    pub syncs: f64,
    /// The records that leaders have committed.
    pub committed: f64,
    /// The times of these records, by the phases of `server::commit_phases`.
    pub waiting_seconds: f64,
    pub sync_seconds: f64,
    pub replication_seconds: f64,
}

/// A history that was checked.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Checked {
    pub operations: u64,
    /// How long that took.
    pub seconds: f64,
    pub verdict: Verdict,
}

impl Schedule {
    /// With a number of rounds, `time` is that of each. Otherwise it is that of all, and is divided into up to ten rounds. A round
    /// at a rate is longer, because a rate that is a little too high shows only after a while.
    pub fn of(load: Load, time: Option<Duration>, rounds: Option<u32>) -> Schedule {
        let (usual, shortest) = match load {
            Load::InFlight { .. } => (Duration::from_secs(2), Duration::from_millis(200)),
            Load::Rate(_) => (Duration::from_secs(5), Duration::from_secs(1)),
        };
        let time = time.unwrap_or(usual);
        let parts = (time.as_nanos() / shortest.as_nanos()).clamp(1, 10) as u32;
        rounds.map_or(Schedule { rounds: parts, time: time / parts }, |rounds| Schedule { rounds, time })
    }

    /// The load before each round, which does not count.
    pub(super) fn warm_up(self) -> Schedule {
        Schedule { time: self.time / 4, ..self }
    }

    /// The length of a point in the charts over time.
    pub(super) fn window(self) -> Duration {
        (self.time / WINDOWS.div_ceil(self.rounds)).max(WINDOW_LEAST)
    }

    /// The records that are due in a round at this rate.
    pub fn records_at(self, rate: u64) -> u64 {
        (rate as f64 * self.time.as_secs_f64()) as u64
    }

    /// When a client sends no more. At a rate, a client that has fallen behind gets the time of a second round to catch up.
    pub(super) fn time_limit(self, load: Load) -> Duration {
        match load {
            Load::InFlight { .. } => self.time,
            Load::Rate(_) => self.time * 2,
        }
    }
}

impl Round {
    /// Acknowledged records.
    pub fn records(&self) -> u64 {
        self.acknowledged.latencies.count()
    }

    /// Its figures for comparisons.
    pub fn figures(&self, load: Load) -> BenchRound {
        let p50_us = self.acknowledged.latencies.quantile_us(0.5);
        BenchRound { p50_us, records_per_second: self.records() as f64 / self.seconds(load) }
    }

    /// At a rate, the last record is acknowledged one latency after the round's end. The shortest latency is therefore no delay.
    fn seconds(&self, load: Load) -> f64 {
        let took = self.took.as_secs_f64();
        match load {
            Load::InFlight { .. } => took,
            Load::Rate(rate) => {
                let shortest = self.acknowledged.latencies.quantile_us(0.0) as f64 / 1e6;
                (took - shortest).max(self.records() as f64 / rate as f64)
            }
        }
    }
}

impl Cost {
    /// Each sum of this cost, combined with that of another.
    pub fn with(self, other: Cost, combine: fn(f64, f64) -> f64) -> Cost {
        Cost {
            cpu_seconds: combine(self.cpu_seconds, other.cpu_seconds),
            client_cpu_seconds: combine(self.client_cpu_seconds, other.client_cpu_seconds),
            syncs: combine(self.syncs, other.syncs),
            committed: combine(self.committed, other.committed),
            waiting_seconds: combine(self.waiting_seconds, other.waiting_seconds),
            sync_seconds: combine(self.sync_seconds, other.sync_seconds),
            replication_seconds: combine(self.replication_seconds, other.replication_seconds),
        }
    }

    /// Divides a mean latency into the leader's phases and the rest.
    fn commit_time(self, mean_us: f64) -> Option<CommitTime> {
        let phases = [self.waiting_seconds, self.sync_seconds, self.replication_seconds];
        let [waiting_us, sync_us, replication_us] = phases.map(|seconds| seconds * 1e6 / self.committed);
        let client_us = (mean_us - waiting_us - sync_us - replication_us).max(0.0);
        (self.committed > 0.0).then_some(CommitTime { client_us, replication_us, sync_us, waiting_us })
    }
}

/// The row of these rounds together.
pub(super) fn row(case: Case, rounds: &[Round]) -> BenchRow {
    let (mut latencies, mut delivered) = (Latencies::new(), Latencies::new());
    for round in rounds {
        latencies.add(&round.acknowledged.latencies);
        round.delivered.iter().for_each(|of_round| delivered.add(of_round));
    }
    let cost = rounds.iter().fold(Cost::default(), |sum, round| sum.with(round.cost, |sum, part| sum + part));
    let (records, figures) = (latencies.count(), latencies.percentiles());
    let requests: u64 = rounds.iter().map(|round| round.requests).sum();
    let seconds: f64 = rounds.iter().map(|round| round.seconds(case.load)).sum();
    let window = |&Window { length, records, p50_us, p99_us }: &Window| BenchWindow {
        p50_us,
        p99_us,
        records,
        seconds: length.as_secs_f64(),
    };
    BenchRow {
        check: check(rounds),
        client_cpu_seconds: Some(cost.client_cpu_seconds),
        commit_time: cost.commit_time(figures.mean_us),
        consumer_percentiles: percentiles(&delivered),
        cpu_seconds: cost.cpu_seconds + cost.client_cpu_seconds,
        max_us: Some(figures.max_us),
        mb_per_second: Some(records as f64 * case.record_bytes as f64 / f64::from(1 << 20) / seconds),
        p50_us: Some(figures.p50_us),
        p95_us: Some(figures.p95_us),
        p999_us: Some(figures.p999_us),
        p99_us: Some(figures.p99_us),
        percentiles: percentiles(&latencies),
        records,
        records_per_request: records as f64 / requests.max(1) as f64,
        records_per_second: Some(records as f64 / seconds),
        retries: rounds.iter().map(|round| round.retries).sum(),
        rounds: rounds.iter().map(|round| round.figures(case.load)).collect(),
        seconds,
        syncs: cost.syncs as u64,
        timeline: rounds.iter().flat_map(|round| &round.acknowledged.windows).map(window).collect(),
        ..case.empty_row()
    }
}

fn percentiles(latencies: &Latencies) -> Vec<Percentile> {
    let point = |percent: f64| Percentile { percent, us: latencies.quantile_us(percent / 100.0) };
    if latencies.count() == 0 { Vec::new() } else { PERCENTS.map(point).to_vec() }
}

/// The worst verdict on the histories of the rounds.
fn check(rounds: &[Round]) -> Option<CheckedLoad> {
    let all = || rounds.iter().filter_map(|round| round.checked.as_ref());
    let ranked = all().map(|checked| match &checked.verdict {
        Verdict::Linearizable => (0, "linearizable", None),
        Verdict::Undecided { why } => (1, "undecided", Some(why)),
        Verdict::NotLinearizable { message, .. } => (2, NOT_LINEARIZABLE, Some(message)),
    });
    let (_, verdict, message) = ranked.max()?;
    let (operations, seconds) = (all().map(|it| it.operations).sum(), all().map(|it| it.seconds).sum());
    Some(CheckedLoad { message: message.cloned(), operations, seconds, verdict: verdict.to_owned() })
}

/// Whether the history of a row is one that no log and its producers could have given.
pub(crate) fn is_violated(row: &BenchRow) -> bool {
    row.check.as_ref().is_some_and(|check| check.verdict == NOT_LINEARIZABLE)
}

const NOT_LINEARIZABLE: &str = "not_linearizable";

const PERCENTS: [f64; 13] = [1.0, 25.0, 50.0, 75.0, 90.0, 95.0, 98.0, 99.0, 99.5, 99.9, 99.95, 99.99, 100.0];

/// The points of a chart over time.
const WINDOWS: u32 = 50;

const WINDOW_LEAST: Duration = Duration::from_millis(10);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::server::load::meter::Meter;
    use crate::time::Instant;

    #[test]
    fn the_time_is_divided_unless_the_rounds_are_given() {
        let (closed, ms) = (Load::InFlight { records: 1, clients: 1 }, Duration::from_millis);
        assert_eq!(Schedule::of(closed, None, None), Schedule { rounds: 10, time: ms(200) });
        assert_eq!(Schedule::of(closed, Some(ms(100)), None), Schedule { rounds: 1, time: ms(100) });
        assert_eq!(Schedule::of(closed, Some(ms(900)), Some(3)), Schedule { rounds: 3, time: ms(900) });
        assert_eq!(Schedule::of(Load::Rate(9), Some(ms(60_000)), None), Schedule { rounds: 10, time: ms(6000) });
    }

    /// A round in which record `i` of 100 is due after `i` ms, and acknowledged at this time.
    fn round(acknowledged_ms: impl Fn(u64) -> u64) -> Round {
        let at = |ms: u64| Instant(ms * 1_000_000);
        let mut meter = Meter::new(at(0), None);
        (1..=100).for_each(|due| meter.record(at(due), at(acknowledged_ms(due)), 1));
        let end = at(acknowledged_ms(100));
        Round { took: end.since(at(0)), acknowledged: meter.finish(end), ..Round::default() }
    }

    #[test]
    fn a_distant_quorum_keeps_a_rate_and_a_slow_one_does_not() {
        let rate = |round: Round| round.figures(Load::Rate(1000)).records_per_second.round();
        assert_eq!([rate(round(|due| due + 80)), rate(round(|due| due * 2))], [1000.0, 503.0]);
    }

    #[test]
    fn a_row_has_the_slowest_record_of_any_round() {
        let case = Case { nodes: Some(1), record_bytes: 1, load: Load::Rate(1000) };
        let row = row(case, &[round(|due| due + 1), round(|due| due.max(2) + 1), round(|due| due + 1)]);
        assert_eq!((row.records, row.p50_us, row.max_us, row.rounds.len()), (300, Some(1000), Some(2000), 3));
    }
}
