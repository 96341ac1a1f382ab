//! The result of `producer-perf-test`.

use serde::{Deserialize, Serialize};

/// `producer-perf-test --output-format json` prints these keys.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct PerfOutput {
    /// Bytes of acknowledged values.
    pub bytes: u64,
    /// How fast the records were read back; absent without `--consume`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consume: Option<Consumption>,
    /// How long records took from when they were due; null if the throughput is unlimited, because nothing is due then.
    pub corrected: Option<LatencySummary>,
    /// Connections that were lost.
    pub disconnects: u64,
    /// Records that were not acknowledged.
    pub failed: u64,
    /// How long records took from when they were sent.
    pub latency: LatencySummary,
    /// Bytes of acknowledged values in a second, in units of 2²⁰.
    pub mb_per_second: f64,
    /// Records that were acknowledged.
    pub records: u64,
    /// Records in a Produce request, on average.
    pub records_per_request: f64,
    /// Records that were acknowledged in a second.
    pub records_per_second: f64,
    /// Produce requests.
    pub requests: u64,
    /// Requests that were sent again.
    pub retries: u64,
    /// From the first record to the last answer.
    pub seconds: f64,
    /// The comparison of the log with the acknowledgements; absent without `--verify`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub verify: Option<Verification>,
}

/// Times in microseconds: the mean, percentiles and the longest.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LatencySummary {
    /// The maximum.
    pub max_us: u64,
    /// The arithmetic mean.
    pub mean_us: f64,
    /// The median.
    pub p50_us: u64,
    /// The 75th percentile.
    pub p75_us: u64,
    /// The 95th percentile.
    pub p95_us: u64,
    /// The 99.99th percentile.
    pub p9999_us: u64,
    /// The 99.9th percentile.
    pub p999_us: u64,
    /// The 99th percentile.
    pub p99_us: u64,
}

/// How fast records were read.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Consumption {
    /// Bytes of their batches' bodies.
    pub bytes: u64,
    /// Fetches that brought records.
    pub fetches: u64,
    /// Bytes in a second, in units of 2²⁰.
    pub mb_per_second: f64,
    /// Records.
    pub records: u64,
    /// Records in a second.
    pub records_per_second: f64,
    /// How long reading took.
    pub seconds: f64,
}

/// The comparison of the log with the acknowledgements.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Verification {
    /// Acknowledged records.
    pub acked: u64,
    /// Whether nothing was wrong.
    pub clean: bool,
    /// Records that were read a second time.
    pub duplicated: u64,
    /// A description of the first error.
    pub first_wrong: Option<String>,
    /// Records of others, between the two ends that were read.
    pub foreign: u64,
    /// Records that were refused and are in the log.
    pub forged: u64,
    /// Acknowledged records that are in the log, each counted once.
    pub found: u64,
    /// Records at another offset than the one that was acknowledged.
    pub misplaced: u64,
    /// Acknowledged records that are not in the log.
    pub missing: u64,
    /// Records that come after one that was made later.
    pub reordered: u64,
    /// Records with an unknown outcome that are in the log, which is allowed.
    pub surfaced: u64,
}
