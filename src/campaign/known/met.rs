//! The known findings that the runs of one seed have met, and how each was recognised.

use std::borrow::Cow;

use crate::campaign::Named;

/// The run that gives the result of a seed.
#[derive(Debug)]
pub struct LastRun<'a, T> {
    /// The scenario as this run played it: with all cures that were tried.
    pub named: Cow<'a, Named>,
    pub made: T,
    /// The findings of all runs of the seed, without those whose violation survived the cure.
    pub found: Vec<MetFinding>,
}

/// A known finding in a run.
#[derive(Clone, Debug)]
pub struct MetFinding {
    pub name: String,
    pub cure: Option<String>,
    /// The violation or the report, in words.
    pub message: String,
    pub recognised: Recognised,
}

/// The evidence that a run has met a finding.
#[derive(Clone, Copy, Debug)]
pub enum Recognised {
    /// A run has ended in one of its listed violations.
    BySymptom { property: &'static str },
    /// Its cure has prevented the violation, and reported that.
    ByCause,
}
