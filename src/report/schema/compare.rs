//! `compare --output-format json`. Times are in microseconds.

use serde::Serialize;

use crate::outcome::Exit;
use crate::outcome::core_build::CoreBuild;
use crate::report::availability::figure::Figure;
use crate::report::schema::flags::RunFlags;

/// The whole output.
#[derive(Debug, Serialize)]
pub(crate) struct CompareOutput {
    /// The value of `--max-regression`; null without that flag.
    pub max_regression_percent: Option<u64>,
    /// The statistical method, in words.
    pub method: String,
    /// Sentences about scenarios that are not compared, or whose texts differ.
    pub notes: Vec<String>,
    /// The path of the page; null if it could not be written.
    pub page: Option<String>,
    pub rows: Vec<RowLine>,
    /// The sweeps, in the order of the command line.
    pub sides: Vec<SideLine>,
    /// The number by which each p-value was multiplied.
    pub tests: u64,
    /// The word of the exit code.
    pub verdict: Exit,
}

/// A sweep.
#[derive(Debug, Serialize)]
pub(crate) struct SideLine {
    pub core_builds: Vec<CoreBuild>,
    /// Runs with an unexpected violation.
    pub failed: u64,
    pub letter: char,
    pub options: RunFlags,
    pub path: String,
    /// The build of kraftbed, in words.
    pub program: String,
    pub runs: u64,
}

/// One figure of one scenario.
#[derive(Debug, Serialize)]
pub(crate) struct RowLine {
    pub figure: Figure,
    pub scenario: String,
    /// One for each side; null if that side has not measured the figure.
    pub sides: Vec<Option<CellLine>>,
}

/// The distribution of one side, and how it compares with that of the first side.
#[derive(Debug, Serialize)]
pub(crate) struct CellLine {
    /// Null unless the side is better beyond chance. A side can be both better and worse, at different thresholds.
    pub better: Option<DifferenceLine>,
    /// Whether the runs could show a difference; null if the side was not compared.
    pub enough_runs: Option<bool>,
    pub median: u64,
    pub p90: u64,
    pub p99: u64,
    /// Whether the side is worse by more than `--max-regression`.
    pub regression: bool,
    pub runs: u64,
    /// Null unless the side is worse beyond chance.
    pub worse: Option<DifferenceLine>,
    pub worst: u64,
}

/// A difference, at the threshold where it is the clearest.
#[derive(Debug, Serialize)]
pub(crate) struct DifferenceLine {
    /// An upper bound, corrected for the number of tests.
    pub p_value: f64,
    pub runs_above: u64,
    pub runs_above_in_a: u64,
    pub threshold: u64,
}

/// The value of `p_value`.
pub(crate) fn probability(parts: u64, whole: u64) -> f64 {
    parts as f64 / whole as f64
}
