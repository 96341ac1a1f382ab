//! The figures of a run that a sweep gathers. For each of them, a higher value is worse.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::history::availability::{Availability, Outage};
use crate::plain;

/// One number of a run: a time in microseconds, or a count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Figure {
    #[serde(rename = "longest_outage_microseconds")]
    LongestOutage,
    #[serde(rename = "total_outage_microseconds")]
    TotalOutage,
    #[serde(rename = "median_latency_microseconds")]
    MedianLatency,
    #[serde(rename = "p99_latency_microseconds")]
    P99Latency,
    /// The operations that failed or stayed open.
    #[serde(rename = "failed_or_open")]
    Unsuccessful,
    #[serde(rename = "elections")]
    Elections,
}

impl Figure {
    pub const ALL: [Figure; 6] = [
        Figure::LongestOutage,
        Figure::TotalOutage,
        Figure::MedianLatency,
        Figure::P99Latency,
        Figure::Unsuccessful,
        Figure::Elections,
    ];

    /// Its name for people.
    pub fn name(self) -> &'static str {
        match self {
            Figure::LongestOutage => "longest outage",
            Figure::TotalOutage => "total outage",
            Figure::MedianLatency => "median latency",
            Figure::P99Latency => "p99 latency",
            Figure::Unsuccessful => "failed or open",
            Figure::Elections => "elections",
        }
    }

    /// A value for people: `2.06s`, or `3`.
    pub fn words(self, value: u64) -> String {
        match self {
            Figure::Unsuccessful | Figure::Elections => value.to_string(),
            _ if value == 0 => "0".to_owned(),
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
            Figure::Unsuccessful => run.has_operations().then_some(run.failed + run.open),
            Figure::Elections => run.elections,
        }
    }
}
