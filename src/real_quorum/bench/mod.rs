//! `bench`: a real quorum under fixed loads, beside the limits of the machine.
//!
//! Every load is measured in short rounds, in turn on a quorum of real nodes and on the *pull floor*: as many bare processes that
//! replicate bytes by pull with the same syncs and no protocol at all. No correct quorum can be much faster than that, so
//! a figure has a meaning only as a share of the floor of the same minute: absolute figures change threefold within the hour
//! on a shared machine. A quorum that runs elsewhere has no floor.
//!
//! | file | is |
//! |---|---|
//! | [`limits`] | a disk's sync, a round trip, a sequential write |
//! | `disk` | the syncs of as many writers as a quorum has |
//! | [`floor`] | the bare processes |
//! | `appender` | their ways to write |
//! | [`run`], `search` | all loads in turn; the rates that `--rate auto` tries |
//! | `measured_quorum` | one round on a quorum |
//! | [`local`], `counters` | the quorum that `bench` starts; the metrics of nodes |
//! | [`round`] | the length and the result of a round, and the row of all rounds |
//!
//! `report::bench` has the tables, the verdicts and the page.

pub(crate) mod appender;
mod counters;
pub(crate) mod disk;
pub(crate) mod floor;
pub(crate) mod limits;
pub(crate) mod local;
mod measured_quorum;
pub(crate) mod round;
pub(crate) mod run;
pub(crate) mod search;

use std::path::PathBuf;
use std::time::Duration;

use crate::campaign::store::files::WriteError;
use crate::ids::Endpoint;
use crate::real_quorum::members::SystemError;
use crate::report::bench::case::Load;
use crate::report::bench::threshold::Threshold;
use crate::server::load::reading::ReadError;

/// The settings of `bench`.
#[derive(Clone, Debug)]
pub(crate) struct Options {
    pub target: Target,
    /// Bytes of a record's value.
    pub record_bytes: Vec<usize>,
    pub loads: Vec<Load>,
    /// Whether the highest rate that keeps the thresholds is searched, after the loads.
    pub searches: bool,
    pub thresholds: Vec<Threshold>,
    /// See [`round::Schedule::of`].
    pub time: Option<Duration>,
    pub rounds: Option<u32>,
    /// Bytes of a batch (`batch.size`); `None` lets the load decide.
    pub batch_bytes: Option<usize>,
    /// Whether every load writes a history, which is checked.
    pub check: bool,
    /// Gets the first trouble of a round's producers, such as a lost connection.
    pub warn: fn(&str),
}

/// The quorums to measure.
#[derive(Clone, Debug)]
pub(crate) enum Target {
    Local(LocalQuorums),
    Remote(RemoteQuorum),
}

/// Quorums that `bench` starts itself.
#[derive(Clone, Debug)]
pub(crate) struct LocalQuorums {
    /// Their sizes.
    pub nodes: Vec<u16>,
    /// Port of the first node.
    pub base_port: u16,
    /// Properties for every node.
    pub overrides: Vec<(String, String)>,
    /// Where quorums and floors keep their files.
    pub directory: PathBuf,
}

/// A quorum that runs already, or partition 0 of a Kafka topic.
#[derive(Clone, Debug)]
pub(crate) struct RemoteQuorum {
    pub bootstrap: Vec<Endpoint>,
    pub topic: String,
    /// Where kraftbed's nodes serve their metrics; may be empty.
    pub metrics: Vec<Endpoint>,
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
    /// A history cannot be kept, or old data cannot be removed.
    Files(WriteError),
}

impl std::fmt::Display for BenchError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            BenchError::System(error) => error.fmt(f),
            BenchError::NotReady { why } => write!(f, "the quorum cannot be measured: {why}"),
            BenchError::Load(error) => error.fmt(f),
            BenchError::Files(error) => error.fmt(f),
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
