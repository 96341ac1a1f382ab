//! The results of the two searches that begin with a failed run. Each has written a scenario, and names its file.

use serde::{Deserialize, Serialize};

/// `shrink --output-format json` prints these keys.
#[derive(Debug, Serialize)]
pub(crate) struct ShrinkOutput {
    /// The events that led to the violation of the smaller scenario, as text.
    pub causes: String,
    /// The path of the smaller scenario.
    pub file: String,
    /// The nodes and actions that are left, in words.
    pub left: String,
    /// The limit that has ended the search; null if there was nothing more to try.
    pub limit: Option<Limit>,
    /// The violation in a sentence.
    pub message: String,
    /// The command that runs the file.
    pub replay: String,
    /// The runs that the search has made.
    pub runs: u64,
}

/// `--time-limit`, a limit of events, or a signal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Limit {
    Time,
    Events,
    Signal,
}

/// `keep --output-format json` prints these keys.
#[derive(Debug, Serialize)]
pub(crate) struct KeepOutput {
    /// So many of the `tried` new seeds have the failure.
    pub failed: u64,
    /// The path of the kept scenario.
    pub file: String,
    /// The runs that miss the bug less than once in 1,000 sweeps; null if the failure is too rare to tell.
    pub runs: Option<u64>,
    /// The command that sweeps the folder of the file.
    pub test: String,
    /// The number of new seeds that were run.
    pub tried: u64,
}
