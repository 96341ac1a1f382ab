//! `bench`: a real quorum under fixed loads, beside the limits of the machine.
//!
//! Every load is measured twice in turn: on a quorum of real nodes, and on the *pull floor*, as many bare processes that
//! replicate bytes by pull with the same syncs and no protocol at all. No correct quorum can be much faster than that, so
//! a figure has a meaning only as a share of the floor of the same minute: absolute figures change threefold within the hour
//! on a shared machine.
//!
//! | file | is |
//! |---|---|
//! | [`limits`] | a disk's sync, a round trip, a sequential write |
//! | `disk` | the syncs of as many writers as a quorum has |
//! | [`floor`] | the bare processes |
//! | `appender` | their ways to write |
//! | [`run`] | all loads in turn |
//! | [`measured_quorum`] | a quorum with its counters |
//! | [`compare`] | thresholds, and one result against another |

pub(crate) mod appender;
pub(crate) mod compare;
pub(crate) mod disk;
pub(crate) mod floor;
pub(crate) mod limits;
pub(crate) mod measured_quorum;
pub(crate) mod run;

use std::path::PathBuf;
use std::time::Duration;

use crate::campaign::store::files::WriteError;
use crate::history_files::check::Verdict;
use crate::real_quorum::bench::appender::Writes;
use crate::real_quorum::bench::disk::DiskRate;
use crate::real_quorum::bench::limits::Limits;
use crate::real_quorum::members::SystemError;
use crate::server::load::histogram::Percentiles;
use crate::server::load::reading::ReadError;

/// The settings of `bench`.
#[derive(Clone, Debug)]
pub struct Options {
    /// Sizes of quorums.
    pub nodes: Vec<u16>,
    /// Bytes of a record's value.
    pub record_bytes: Vec<usize>,
    pub loads: Vec<Load>,
    /// How long each is measured, after a quarter of that to warm up.
    pub seconds: Duration,
    /// How often each is measured; the median counts.
    pub rounds: usize,
    /// Bytes of a batch. (`batch.size`)
    pub batch_bytes: usize,
    /// Port of the first node.
    pub base_port: u16,
    /// Properties for every node.
    pub overrides: Vec<(String, String)>,
    /// Where quorums and floors keep their files.
    pub directory: PathBuf,
    /// Whether every load writes a history, which is checked.
    pub check: bool,
}

/// A load that waits for its answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Load {
    /// Records under way at a time, all clients together.
    pub in_flight: u64,
    /// Clients, each with connections of its own.
    pub clients: u32,
}

/// The result of one load.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// Nodes of the quorum, or processes of the floor.
    pub nodes: u16,
    /// Bytes of a record's value.
    pub record_bytes: usize,
    pub load: Load,
    /// Records acknowledged.
    pub records: u64,
    /// In so many seconds.
    pub seconds: f64,
    /// How long each took, from when it was sent.
    pub latencies: Percentiles,
    /// Produce requests.
    pub requests: u64,
    /// Syncs of files, all nodes together.
    pub syncs: u64,
    /// CPU time of all processes, the client's included.
    pub cpu_seconds: f64,
    /// The client's part of it; `None` for the floor.
    pub client_cpu_seconds: Option<f64>,
    /// The floor's way to write; `None` for a quorum.
    pub(crate) writes: Option<Writes>,
    /// The verdict on its history, if one was written.
    pub checked: Option<Checked>,
}

/// A history that was checked.
#[derive(Clone, Debug, PartialEq)]
pub struct Checked {
    pub operations: u64,
    /// How long that took.
    pub seconds: f64,
    pub verdict: Verdict,
}

/// Everything that was measured.
#[derive(Clone, Debug)]
pub struct Measured {
    /// The limits of the machine.
    pub limits: Limits,
    /// The speed of the disk, for each number of writers and each way to write.
    pub(crate) disk: Vec<DiskRate>,
    /// The nodes.
    pub rows: Vec<Row>,
    /// The floor under each of them.
    pub floor: Vec<Row>,
    /// Whether it was told to stop before everything was measured.
    pub is_partial: bool,
    /// The error that ended it after the first load.
    pub error: Option<String>,
}

/// Why something could not be measured.
#[derive(Debug)]
pub enum BenchError {
    /// The operating system refuses.
    System(SystemError),
    /// The quorum does not come up, loses a node, or refuses records.
    NotReady { why: String },
    /// The load failed.
    Load(ReadError),
    /// A history that must be kept cannot be written.
    History(WriteError),
}

impl Row {
    /// Whether its history is one that no log and its producers could have given.
    pub fn is_violated(&self) -> bool {
        matches!(&self.checked, Some(Checked { verdict: Verdict::NotLinearizable { .. }, .. }))
    }

    /// The rate.
    pub fn records_per_second(&self) -> f64 {
        self.records as f64 / self.seconds
    }

    /// The rate of values, in units of 1024 · 1024 bytes, as Kafka's tools count.
    pub fn mb_per_second(&self) -> f64 {
        self.records_per_second() * self.record_bytes as f64 / (1024.0 * 1024.0)
    }

    /// How well records were batched.
    pub fn records_per_request(&self) -> f64 {
        if self.requests == 0 { 0.0 } else { self.records as f64 / self.requests as f64 }
    }
}

impl std::fmt::Display for BenchError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            BenchError::System(error) => error.fmt(f),
            BenchError::NotReady { why } => write!(f, "the quorum cannot be measured: {why}"),
            BenchError::Load(error) => error.fmt(f),
            BenchError::History(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for BenchError {}

impl From<SystemError> for BenchError {
    fn from(error: SystemError) -> BenchError {
        BenchError::System(error)
    }
}

impl From<ReadError> for BenchError {
    fn from(error: ReadError) -> BenchError {
        BenchError::Load(error)
    }
}
