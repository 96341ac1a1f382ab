//! The result of a benchmark of a real quorum.

use serde::{Deserialize, Serialize};

/// `bench --output-format json`, and the file that `bench` writes and `bench --baseline` reads.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct BenchResult {
    /// The speed of the disk, for each number of writers and each way to write.
    #[serde(default)]
    pub disk: Vec<DiskSpeed>,
    /// The floor under each row: bare processes that append, send and sync the same bytes.
    #[serde(default)]
    pub floor: Vec<BenchRow>,
    /// The limits of the machine.
    #[serde(default)]
    pub limits: MachineLimits,
    /// Whether a signal ended the command before everything was measured.
    #[serde(default)]
    pub partial: bool,
    /// The quorums, one row for each size and load.
    pub rows: Vec<BenchRow>,
    /// The version of this schema, 1.
    #[serde(default)]
    pub version: u64,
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

/// One load on one quorum, or on its floor. A threshold counts as missed if its figure is null or absent.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct BenchRow {
    /// The verdict on the history of the load; null without `--check`.
    pub check: Option<CheckedLoad>,
    /// The client's part of `cpu_seconds`, in the row of a quorum.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub client_cpu_seconds: Option<f64>,
    /// Clients.
    #[serde(default = "one")]
    pub clients: u32,
    /// CPU time of all processes.
    pub cpu_seconds: f64,
    /// Records that are under way at a time, of all clients together.
    pub in_flight: u64,
    /// The longest time from sending a record to its acknowledgement, in microseconds.
    pub max_us: Option<u64>,
    /// Bytes of acknowledged values in a second, in units of 2²⁰.
    pub mb_per_second: Option<f64>,
    /// Nodes of the quorum, or processes of the floor.
    pub nodes: u16,
    /// The median time from sending a record to its acknowledgement.
    pub p50_us: Option<u64>,
    /// The time that 95 % of the records keep.
    pub p95_us: Option<u64>,
    /// The time that 99.9 % of the records keep.
    pub p999_us: Option<u64>,
    /// The time that 99 % of the records keep.
    pub p99_us: Option<u64>,
    /// Bytes of a record's value.
    pub record_bytes: usize,
    /// Records that were acknowledged.
    pub records: u64,
    /// Records in a Produce request, on average.
    pub records_per_request: f64,
    /// Records that were acknowledged in a second.
    pub records_per_second: Option<f64>,
    /// How long the load was measured.
    pub seconds: f64,
    /// Syncs of files by all nodes.
    pub syncs: u64,
    /// The name of the way to write, in a row of the floor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub writes: Option<String>,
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
