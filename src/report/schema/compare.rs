//! `compare --output-format json`. Times are in microseconds.

use serde::Serialize;

use crate::outcome::Exit;
use crate::outcome::core_build::CoreBuild;
use crate::report::availability::figure::Figure;
use crate::report::comparison::obstacle::Obstacle;
use crate::report::schema::flags::RunFlags;

/// `compare --output-format json` prints these keys for sweeps.
#[derive(Debug, Serialize)]
pub(crate) struct CompareOutput {
    /// The value of `--max-regression`; null without that flag.
    pub max_regression_percent: Option<u64>,
    /// The statistical method, in words.
    pub method: String,
    /// Sentences about scenarios that are not compared, whose texts differ, or whose runs lack figures.
    pub notes: Vec<String>,
    /// The path of the page; null if it could not be written.
    pub page: Option<String>,
    /// One row for each scenario and figure.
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
    /// The cores of the sweep, with their versions.
    pub core_builds: Vec<CoreBuild>,
    /// Runs with an unexpected violation.
    pub failed: u64,
    /// The letter that stands for the sweep in the output.
    pub letter: char,
    /// The options that decide the runs.
    pub options: RunFlags,
    /// The place of the sweep, as the command line gives it.
    pub path: String,
    /// The build of kraftbed, in words.
    pub program: String,
    /// The number of all runs.
    pub runs: u64,
}

/// One figure of one scenario.
#[derive(Debug, Serialize)]
pub(crate) struct RowLine {
    /// The figure, with its unit.
    pub figure: Figure,
    /// The scenario whose runs are compared.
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
    /// The 50th percentile.
    pub median: u64,
    /// A difference between the samples that prevents a verdict.
    pub obstacle: Option<Obstacle>,
    /// The 90th percentile.
    pub p90: u64,
    /// The 99th percentile.
    pub p99: u64,
    /// Whether the side is worse by more than `--max-regression`.
    pub regression: bool,
    /// The number of runs that have measured the figure.
    pub runs: u64,
    /// Null unless the side is worse beyond chance.
    pub worse: Option<DifferenceLine>,
    /// The maximum.
    pub worst: u64,
}

/// A difference, at the threshold where it is the clearest.
#[derive(Debug, Serialize)]
pub(crate) struct DifferenceLine {
    /// An upper bound, corrected for the number of tests.
    pub p_value: f64,
    /// The number of this side's runs above the threshold.
    pub runs_above: u64,
    /// The number of the first side's runs above the threshold.
    pub runs_above_in_a: u64,
    /// By how much the sides differ, in the unit of the figure.
    pub size: u64,
    /// The place of that size: `median`, `p90`, `p99` or `worst`.
    pub size_at: String,
    /// The threshold, in the unit of the figure.
    pub threshold: u64,
}

/// The value of `p_value`.
pub(crate) fn probability(parts: u64, whole: u64) -> f64 {
    parts as f64 / whole as f64
}
