//! The key `baseline` of `sweep.json` and of `sweep --output-format json`: which failures an earlier sweep had too.

use serde::{Deserialize, Serialize};

use crate::outcome::Exit;
use crate::report::schema::Hexadecimal;
use crate::report::schema::flags::RunFlags;

/// The key `baseline` compares a sweep with an earlier one.
#[derive(Debug, Serialize)]
pub struct BaselineReport {
    /// For the next sweep, if that takes this result as its baseline.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub absences: Vec<Absence>,
    /// The hash of the baseline's copy beside this file, `sweep.baseline.json`; absent in a first job, and after `--accept`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub copy_hash: Option<Hexadecimal>,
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
    /// So many of these runs may have a new failure, because the baseline's file cannot tell similar failures apart.
    pub old_unsure: u64,
    /// The baseline's options that can hide a bug, if those of this sweep differ.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other_options: Option<RunFlags>,
    /// The number of the baseline's runs.
    pub runs: u64,
    /// The verdict against the baseline. Old failures count as passed.
    pub verdict: Exit,
}

/// Failures that are alike. Several can have one signature.
#[derive(Debug, Serialize, Deserialize)]
pub struct ComparedFailure {
    /// The number of the baseline's runs that failed like this.
    pub baseline_runs: u64,
    /// The violation of the smallest seed. A failure that is gone has that of the baseline.
    pub message: String,
    /// The reason for the status, in a sentence.
    pub reason: String,
    /// The command that repeats that run.
    pub replay: String,
    /// The number of this sweep's runs that failed like this.
    pub runs: u64,
    /// Equal for failures that probably have the same cause.
    pub signature: String,
    /// The result of the comparison.
    pub status: Status,
}

/// A known finding that more runs meet than in the baseline, or with the release. A new mistake may look like it.
#[derive(Debug, Serialize, Deserialize)]
pub struct RisenFinding {
    /// The name, as `list findings` shows it.
    pub name: String,
    /// Both rates, in words.
    pub rates: String,
    /// The command that shows it with its smallest seed.
    pub replay: String,
}

/// A failure of this sweep, compared with the baseline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    New,
    Old,
    Gone,
}

/// The runs in which a failure of the baseline has not occurred.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Absence {
    /// The text that is equal for failures that are alike.
    pub failure: String,
    /// Whether the absence has exceeded chance. From then on, the failure is new in this scope.
    pub has_left: bool,
    /// Only sweeps with these options count.
    pub options: RunFlags,
    /// The runs of each scenario in the scope.
    pub scenarios: Vec<AbsenceCount>,
    /// The scenarios whose runs count.
    pub scope: Scope,
    /// The number of sweeps that have had the failure, including the baseline.
    pub sightings: u64,
}

/// The scenarios from which a failure is absent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    AllScenarios,
    /// With its path in the baseline.
    Scenario(String),
    /// Those that the baseline lacks.
    NewScenarios,
}

/// The runs of one scenario, up to the last sweep with the failure and after it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AbsenceCount {
    /// So many of the `runs` had the failure.
    pub failed: u64,
    /// The number of runs up to the last sweep with the failure.
    pub runs: u64,
    /// The number of runs after that sweep.
    pub runs_since: u64,
    /// The path in the baseline; null for the scenarios that the baseline lacks.
    pub scenario: Option<String>,
}

/// The part of a stored `sweep.json` that names its baseline.
#[derive(Debug, Deserialize)]
pub(crate) struct StoredBaseline {
    pub baseline: Option<StoredComparison>,
}

/// The fields of [`BaselineReport`] that the next sweep reads.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct StoredComparison {
    pub absences: Vec<Absence>,
    pub copy_hash: Option<Hexadecimal>,
    pub failures: Vec<ComparedFailure>,
    pub file: String,
    pub more_frequent: Vec<RisenFinding>,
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
