//! The result of `torture`: faults dealt to a real quorum, and records checked after them.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// `torture --output-format json` prints these keys.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TortureOutput {
    /// The rounds that passed.
    pub each: Vec<TortureRound>,
    /// Rounds that failed: 0 or 1, because the first ends the command.
    pub failed: usize,
    /// The round that failed.
    pub failure: Option<FailedRound>,
    /// How long clients had to wait, by the name of the fault.
    pub faults: BTreeMap<String, WaitAfterFault>,
    /// Nodes of the quorum.
    pub nodes: u16,
    /// Rounds that passed.
    pub passed: usize,
    /// Records that were acknowledged in rounds that passed.
    pub records_acked: u64,
    /// Rounds in all.
    pub rounds: usize,
    /// The seed of all draws.
    #[serde(flatten, with = "super::seeds::seed")]
    pub seed: u64,
    /// The word of the exit code.
    pub verdict: String,
    /// Real time.
    pub wall_seconds: f64,
    /// How often a node has replaced its log by the leader's snapshot. Missing if the nodes keep all records.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub snapshots_installed: Option<usize>,
}

/// A round: a load, and a fault during it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TortureRound {
    /// Records that were acknowledged.
    pub acked: u64,
    /// From the beginning of the load to the fault, in milliseconds.
    pub after_ms: u64,
    /// Clients at a time.
    pub clients: u32,
    /// The end of the log after the round.
    pub end: u64,
    /// The name of the fault.
    pub fault: String,
    /// From the fault to the next acknowledgement, in milliseconds.
    pub next_ack_ms: f64,
    /// The number of the round, from 1.
    pub number: u64,
    /// The promise to the clients: `exactly once` or `at least once`.
    pub promise: String,
    /// The rate of the load.
    pub records_per_second: u64,
    /// Records that were refused.
    pub refused: u64,
    /// Records with an unknown outcome.
    pub unknown: u64,
    /// Bytes of a record's value.
    pub value_bytes: usize,
    /// The id of the node that the fault hit.
    pub victim: u16,
}

/// A round that failed.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct FailedRound {
    /// The round.
    pub round: TortureRound,
    /// The error.
    pub why: String,
}

/// How long clients had to wait for an acknowledgement after one kind of fault.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct WaitAfterFault {
    /// The longest time.
    pub next_ack_max_ms: f64,
    /// The median.
    pub next_ack_median_ms: f64,
    /// Rounds with this fault.
    pub rounds: usize,
}
