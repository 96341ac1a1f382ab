//! `sweep --output-format json`, if `--set` gives a key several values.

use serde::Serialize;
use serde_json::Value;

use crate::outcome::Exit;
use crate::report::comparison::contrast::Contrast;
use crate::report::schema::compare::CompareOutput;

/// A sweep whose `--set` has several values prints these keys.
#[derive(Debug, Serialize)]
pub(crate) struct ValuesOutput {
    /// Compares each value with the first one; null unless two values have figures.
    pub comparison: Option<CompareOutput>,
    /// One for every two sides of the comparison.
    pub pairs: Vec<PairLine>,
    /// The combinations of values, in the order of their sweeps.
    pub values: Vec<ValueLine>,
    /// The word of the exit code.
    pub verdict: Exit,
}

/// One combination of values.
#[derive(Debug, Serialize)]
pub(crate) struct ValueLine {
    /// The folder of its sweep, which is the `path` of its side in the comparison.
    pub folder: String,
    /// `KEY=VALUE` for each key that has several values.
    pub set: Vec<String>,
    /// The output of its sweep, as with one value; null if a signal came before that sweep.
    pub sweep: Option<Value>,
}

/// Two sides of the comparison.
#[derive(Debug, Serialize)]
pub(crate) struct PairLine {
    /// Whether the runs tell the two values apart.
    pub contrast: Contrast,
    /// The letter of the earlier side.
    pub first: char,
    /// The letter of the later side.
    pub later: char,
    /// The indexes of the comparison's rows in which the later side is better beyond chance.
    pub later_is_better: Vec<usize>,
    /// The same for the rows in which it is worse.
    pub later_is_worse: Vec<usize>,
}
