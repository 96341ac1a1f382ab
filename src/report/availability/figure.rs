//! The figures of a run that a sweep gathers. For each of them, a higher value is worse.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::history::availability::parts::{Part, Phase};
use crate::history::availability::{Availability, Outage, Share};
use crate::text::plain;

/// A figure is one number of a run: a time in microseconds, a share in parts per million, or a count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Figure {
    #[serde(rename = "longest_outage_microseconds")]
    LongestOutage,
    /// The parts `no_majority` of the longest outage. This figure and the next six add up to that outage.
    #[serde(rename = "no_majority_microseconds")]
    NoMajority,
    /// Its parts `unnoticed`.
    #[serde(rename = "noticing_microseconds")]
    Noticing,
    /// Its parts `failed_round` and `waiting_again`.
    #[serde(rename = "failed_rounds_microseconds")]
    FailedRounds,
    /// Its parts `election`.
    #[serde(rename = "winning_round_microseconds")]
    WinningRound,
    /// Its parts `first_commit`.
    #[serde(rename = "first_commit_microseconds")]
    FirstCommit,
    /// Its part `finding_leader`.
    #[serde(rename = "finding_leader_microseconds")]
    FindingLeader,
    /// Its other parts.
    #[serde(rename = "with_leader_microseconds")]
    WithLeader,
    #[serde(rename = "total_outage_microseconds")]
    TotalOutage,
    #[serde(rename = "median_latency_microseconds")]
    MedianLatency,
    #[serde(rename = "p99_latency_microseconds")]
    P99Latency,
    /// The due writes that did not succeed within the threshold.
    #[serde(rename = "late_writes_per_million")]
    LateWrites,
    /// The same for the client with the most.
    #[serde(rename = "late_writes_of_worst_client_per_million")]
    LateWritesOfWorstClient,
    /// The operations that failed or stayed open.
    #[serde(rename = "failed_or_open")]
    Unsuccessful,
    #[serde(rename = "elections")]
    Elections,
    /// Only of the runs in which a node returned without all committed records.
    #[serde(rename = "longest_catch_up_microseconds")]
    LongestCatchUp,
}

impl Figure {
    /// The figures that a comparison judges.
    pub const ALL: [Figure; 9] = [
        Figure::LongestOutage,
        Figure::TotalOutage,
        Figure::MedianLatency,
        Figure::P99Latency,
        Figure::LateWrites,
        Figure::LateWritesOfWorstClient,
        Figure::Unsuccessful,
        Figure::Elections,
        Figure::LongestCatchUp,
    ];

    /// The phases of the longest outage. They get no verdict, because one may grow while the outage shrinks.
    pub const PHASES: [Figure; 7] = [
        Figure::NoMajority,
        Figure::Noticing,
        Figure::FailedRounds,
        Figure::WinningRound,
        Figure::FirstCommit,
        Figure::FindingLeader,
        Figure::WithLeader,
    ];

    /// `None` unless it is one of [`Figure::PHASES`].
    pub fn phase(self) -> Option<Phase> {
        match self {
            Figure::NoMajority => Some(Phase::NoMajority),
            Figure::Noticing => Some(Phase::Noticing),
            Figure::FailedRounds => Some(Phase::FailedRounds),
            Figure::WinningRound => Some(Phase::Election),
            Figure::FirstCommit => Some(Phase::FirstCommit),
            Figure::FindingLeader => Some(Phase::FindingLeader),
            Figure::WithLeader => Some(Phase::WithLeader),
            _ => None,
        }
    }

    /// Its name for people.
    pub fn name(self) -> &'static str {
        match self {
            Figure::LongestOutage => "longest outage",
            Figure::TotalOutage => "total outage",
            Figure::MedianLatency => "median latency",
            Figure::P99Latency => "p99 latency",
            Figure::LateWrites => "late writes",
            Figure::LateWritesOfWorstClient => "late, worst client",
            Figure::Unsuccessful => "failed or open",
            Figure::Elections => "elections",
            Figure::LongestCatchUp => "longest catch-up",
            _ => self.phase().expect("invariant: the other figures are phases").name(),
        }
    }

    /// A value for people: `2.06s`, `12.5%`, or `3`.
    pub fn words(self, value: u64) -> String {
        match self {
            Figure::Unsuccessful | Figure::Elections => value.to_string(),
            _ if value == 0 => "0".to_owned(),
            Figure::LateWrites | Figure::LateWritesOfWorstClient => percentage(value),
            _ => format!("{:?}", plain::rounded(Duration::from_micros(value))),
        }
    }

    /// Its value in a run, if it could be measured.
    pub fn of(self, run: &Availability) -> Option<u64> {
        let lengths = run.outages.as_ref().map(|outages| outages.iter().copied().map(Outage::length));
        let microseconds = |time: Duration| time.as_micros() as u64;
        match self {
            Figure::LongestOutage => lengths.map(|lengths| microseconds(lengths.max().unwrap_or_default())),
            Figure::TotalOutage => lengths.map(|lengths| microseconds(lengths.sum())),
            Figure::MedianLatency => run.latencies.map(|latencies| microseconds(latencies.median)),
            Figure::P99Latency => run.latencies.map(|latencies| microseconds(latencies.p99)),
            Figure::LateWrites => run.served.map(Share::rest_per_million),
            Figure::LateWritesOfWorstClient => run.worst_client.map(|(_, share)| share.rest_per_million()),
            Figure::Unsuccessful => run.began.map(|_| run.failed + run.open),
            Figure::Elections => run.elections,
            Figure::LongestCatchUp => run.longest_catch_up.map(microseconds),
            _ => {
                let parts = run.longest_outage().map_or(&[][..], |outage| run.parts_of(outage));
                let of_phase = parts.iter().filter(|part| Some(part.kind.phase()) == self.phase());
                run.parts.is_some().then(|| microseconds(of_phase.map(Part::length).sum()))
            }
        }
    }

    /// Whether a run may lack it although nothing is wrong with its measurement. A limit on regressions does not need such a figure.
    pub fn is_optional(self) -> bool {
        self == Figure::LongestCatchUp
    }

    /// Whether other clients would have other values in the same cluster.
    pub fn depends_on_clients(self) -> bool {
        !matches!(self, Figure::LongestOutage | Figure::TotalOutage | Figure::Elections)
    }

    /// Whether the threshold of an outage decides its values.
    pub fn depends_on_threshold(self) -> bool {
        !matches!(self, Figure::MedianLatency | Figure::P99Latency | Figure::Unsuccessful | Figure::Elections)
    }
}

/// `12.5%`, with as many decimals as three digits need.
pub(crate) fn percentage(per_million: u64) -> String {
    let per_million = rounded_up(per_million);
    let digits = format!("{}.{:04}", per_million / 10_000, per_million % 10_000);
    format!("{}%", digits.trim_end_matches('0').trim_end_matches('.'))
}

/// The next value with at most three significant digits.
pub(crate) fn rounded_up(value: u64) -> u64 {
    let unit = 10u64.pow(value.checked_ilog10().unwrap_or(0).saturating_sub(2));
    value.div_ceil(unit).saturating_mul(unit)
}
