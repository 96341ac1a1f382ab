//! The result of a hunt: which planted bugs are caught.

use serde::{Deserialize, Serialize};

/// `hunt --output-format json` prints these keys.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct HuntOutput {
    /// Whether a signal ended the hunt early.
    pub partial: bool,
    /// The planted bugs.
    pub plants: Vec<HuntedPlant>,
    /// How many of them escaped, or were accused although they are harmless.
    pub unexpected: usize,
}

/// A planted bug.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct HuntedPlant {
    /// Whether it was caught; or, if it is harmless, never accused.
    pub as_expected: bool,
    /// Whether the property that its scenario names caught it.
    pub caught: bool,
    /// Runs of the scenario `standard` in which it caused a failure.
    pub failed_in_standard: u64,
    /// Its name.
    pub plant: String,
    /// The property that caught it.
    pub property: Option<String>,
    /// The share of the runs of `standard` that failed, from 0 to 1; null without such runs.
    pub rate_in_standard: Option<f64>,
    /// Runs of `standard`.
    pub runs_of_standard: u64,
    /// The path of the scenario that was written for it.
    pub scenario: String,
    /// The number of seeds after which it was caught, from 1.
    pub seeds_to_catch: Option<u64>,
}
