//! The key `baseline` of `sweep.json` and of `sweep --output-format json`: which failures an earlier sweep had too.

use serde::{Deserialize, Serialize};

use crate::outcome::Exit;

/// The key. A sweep without a baseline lacks it.
#[derive(Serialize)]
pub(crate) struct BaselineKey<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline: Option<&'a BaselineReport>,
}

/// A sweep compared with an earlier one.
#[derive(Debug, Serialize)]
pub(crate) struct BaselineReport {
    /// The failures of this sweep, and then those that are gone.
    pub failures: Vec<ComparedFailure>,
    /// The earlier sweep's `sweep.json`.
    pub file: String,
    /// The known findings that have become more frequent. They fail the sweep.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub more_frequent: Vec<RisenFinding>,
    /// The number of runs with a new failure.
    pub new: u64,
    /// The number of runs with an old failure.
    pub old: u64,
    /// The number of the baseline's runs.
    pub runs: u64,
    /// The verdict if old failures count as passed.
    pub verdict: Exit,
}

/// Failures that are alike. Several can have one signature.
#[derive(Debug, Serialize)]
pub(crate) struct ComparedFailure {
    /// The number of the baseline's runs that failed like this.
    pub baseline_runs: u64,
    /// The violation of the smallest seed; of the baseline's, if the failure is gone.
    pub message: String,
    /// The reason for the status, in a sentence.
    pub reason: String,
    /// The command that repeats that run.
    pub replay: String,
    /// The number of this sweep's runs that failed like this.
    pub runs: u64,
    pub signature: String,
    pub status: Status,
}

/// A known finding that more runs meet than in the baseline, or with the release. A new mistake may look like it.
#[derive(Debug, Serialize)]
pub(crate) struct RisenFinding {
    pub name: String,
    /// Both rates, in words.
    pub rates: String,
    /// The command that shows it with its smallest seed.
    pub replay: String,
}

/// A failure of this sweep, compared with the baseline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Status {
    New,
    Old,
    Gone,
}

/// The part of a stored `sweep.json` that names its baseline.
#[derive(Debug, Deserialize)]
pub(crate) struct StoredBaseline {
    pub baseline: BaselineFile,
}

/// See [`BaselineReport::file`].
#[derive(Debug, Deserialize)]
pub(crate) struct BaselineFile {
    pub file: String,
}

impl Status {
    /// As in JSON.
    pub fn word(self) -> &'static str {
        match self {
            Status::New => "new",
            Status::Old => "old",
            Status::Gone => "gone",
        }
    }
}
