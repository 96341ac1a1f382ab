//! The result of a benchmark of a real quorum.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// `bench --output-format json`, and the file that `bench` writes. `bench --baseline`, `report` and `compare` read it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct BenchResult {
    /// The speed of the disk, for each number of writers and each way to write.
    #[serde(default)]
    pub disk: Vec<DiskSpeed>,
    /// The floor under each row: bare processes that append, send and sync the same bytes. Empty with `--bootstrap-server`.
    #[serde(default)]
    pub floor: Vec<BenchRow>,
    /// The highest rates of `--rate auto` that have kept the thresholds.
    #[serde(default)]
    pub highest_rates: Vec<HighestRate>,
    /// The limits of the machine; zeros with `--bootstrap-server`.
    #[serde(default)]
    pub limits: MachineLimits,
    /// Whether a signal ended the command before everything was measured.
    #[serde(default)]
    pub partial: bool,
    /// The quorums, one row for each size and load.
    pub rows: Vec<BenchRow>,
    /// The program, the machine and the settings.
    #[serde(default)]
    pub setup: BenchSetup,
    /// The version of this schema, 1.
    #[serde(default)]
    pub version: u64,
}

/// The circumstances of a result.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct BenchSetup {
    /// The commit of the program, with a `+` if its files were changed.
    pub commit: String,
    /// The file system of the nodes' data; null with `--bootstrap-server`.
    pub disk: Option<String>,
    /// The processor, the memory and the system of the machine on which `bench` ran.
    pub machine: String,
    /// The value of each option, by its name.
    pub settings: BTreeMap<String, String>,
}

/// The highest rate of one quorum and one size of records that has kept the thresholds.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct HighestRate {
    /// Nodes of the quorum; 0 with `--bootstrap-server`.
    pub nodes: u16,
    /// Records a second; null if no rate has kept the thresholds.
    pub rate: Option<u64>,
    /// Bytes of a record's value.
    pub record_bytes: usize,
}

/// The speed of writers that append to their own files, and sync each append.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct DiskSpeed {
    /// Bytes of each writer in a second, in units of 2²⁰.
    pub mb_per_second: f64,
    /// Writers at a time.
    pub writers: u16,
    /// The name of the way to write.
    pub writes: String,
}

/// The limits of the machine, measured without Kafka's protocol.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct MachineLimits {
    /// Median time of an append of 128 bytes with fdatasync, to a preallocated file, one writer.
    pub fdatasync_p50_us: u64,
    /// How many of them there are in a second.
    pub fdatasync_per_second: f64,
    /// Median round trip of 64 bytes over loopback, two threads.
    pub loopback_round_trip_p50_us: u64,
    /// MiB a second of a sequential write of 256 MiB in steps of 1 MiB, with one fdatasync at the end.
    pub sequential_write_mb_per_second: f64,
}

/// One load on one quorum, or on its floor, over all rounds. A latency runs to the acknowledgement of a record: from the time at
/// which the record was due if the row has a `rate`, and otherwise from its sending. A threshold counts as missed if its figure is null or absent.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct BenchRow {
    /// The producers' `batch.size`, in the row of a quorum.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub batch_bytes: Option<usize>,
    /// The verdict on the history of the load; null without `--check`.
    pub check: Option<CheckedLoad>,
    /// The client's part of `cpu_seconds`, in the row of a quorum.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub client_cpu_seconds: Option<f64>,
    /// Clients.
    #[serde(default = "one")]
    pub clients: u32,
    /// The parts of the mean latency, if the nodes' metrics were read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub commit_time: Option<CommitTime>,
    /// The times until a consumer had the records, in the row of a quorum with a `rate`.
    pub consumer_percentiles: Vec<Percentile>,
    /// CPU time of all processes on this machine.
    pub cpu_seconds: f64,
    /// Records that are under way at a time, of all clients together; 0 in a row with a `rate`.
    pub in_flight: u64,
    /// The longest latency, in microseconds.
    pub max_us: Option<u64>,
    /// Bytes of acknowledged values in a second, in units of 2²⁰.
    pub mb_per_second: Option<f64>,
    /// The values of `--threshold` that this row misses.
    pub missed_thresholds: Vec<String>,
    /// Nodes of the quorum, or processes of the floor; 0 with `--bootstrap-server`.
    pub nodes: u16,
    /// The median latency.
    pub p50_us: Option<u64>,
    /// The time that 95 % of the records keep.
    pub p95_us: Option<u64>,
    /// The time that 99.9 % of the records keep.
    pub p999_us: Option<u64>,
    /// The time that 99 % of the records keep.
    pub p99_us: Option<u64>,
    /// The distribution of the latencies.
    pub percentiles: Vec<Percentile>,
    /// Records that were due in a second, in a row of `--rate`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate: Option<u64>,
    /// Bytes of a record's value.
    pub record_bytes: usize,
    /// Records that were acknowledged.
    pub records: u64,
    /// Records in a Produce request, on average.
    pub records_per_request: f64,
    /// Records that were acknowledged in a second.
    pub records_per_second: Option<f64>,
    /// Batches that were sent again, after a lost connection or a change of the leader.
    pub retries: u64,
    /// The single measurements. Each one of a quorum has directly followed that of its floor.
    pub rounds: Vec<BenchRound>,
    /// How long the load was measured.
    pub seconds: f64,
    /// Syncs of files by all nodes.
    pub syncs: u64,
    /// The load over time, one round after the other.
    pub timeline: Vec<BenchWindow>,
    /// The name of the way to write, in a row of the floor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub writes: Option<String>,
}

/// One point of a distribution of latencies.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Percentile {
    /// The share of the records, such as 99.9.
    pub percent: f64,
    /// The latency that they keep, in microseconds.
    pub us: u64,
}

/// One measurement of a load.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct BenchRound {
    /// The median latency.
    pub p50_us: u64,
    /// Records that were acknowledged in a second.
    pub records_per_second: f64,
}

/// The records that were acknowledged in one stretch of time.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct BenchWindow {
    /// The median latency; 0 without records.
    pub p50_us: u64,
    /// The latency that 99 % of the records keep; 0 without records.
    pub p99_us: u64,
    /// Records.
    pub records: u64,
    /// The length of the stretch.
    pub seconds: f64,
}

/// The parts of a record's mean latency, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct CommitTime {
    /// Outside the leader's log: in the client's queue, in the network, and in the leader's socket.
    pub client_us: f64,
    /// From the end of the leader's sync until a majority has the record.
    pub replication_us: f64,
    /// The leader's write and sync. Followers fetch and sync meanwhile.
    pub sync_us: f64,
    /// In the leader's log, until its disk has finished the records before.
    pub waiting_us: f64,
}

/// The results of commit 50809fa may lack the number of clients.
fn one() -> u32 {
    1
}

/// The verdict on the history of a load.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CheckedLoad {
    /// The conflict, or the reason why the history is undecided.
    pub message: Option<String>,
    /// Operations in the history.
    pub operations: u64,
    /// How long the check took.
    pub seconds: f64,
    /// `linearizable`, `not_linearizable` or `undecided`.
    pub verdict: String,
}

/// `compare --output-format json` of results of `bench`.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct BenchComparison {
    /// Each compared figure of each later result.
    pub differences: Vec<BenchDifference>,
    /// The page; null if it could not be written.
    pub page: Option<String>,
    /// The word of the exit code.
    pub verdict: String,
    /// The version of this schema, 1.
    pub version: u64,
}

/// One figure of one load in a later result, against the first result.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct BenchDifference {
    /// The later figure divided by the first one.
    pub factor: f64,
    /// The least factor that is likely.
    pub factor_least: f64,
    /// The greatest factor that is likely.
    pub factor_most: f64,
    /// `records_per_second` or `p50_us`.
    pub figure: String,
    /// The quorum and the load in words.
    pub load: String,
    /// Whether each figure was divided by that of its floor first.
    pub relative_to_floor: bool,
    /// The later result, as it was named.
    pub result: String,
    /// `better`, `not_worse`, `worse`, `too_noisy` or `too_few_rounds`.
    pub verdict: String,
}
