//! The options of a search for a smaller scenario, and its progress.

use std::time::Duration;

/// How to make a failure smaller.
#[derive(Clone, Copy, Debug)]
pub struct ShrinkOptions {
    /// Runs at a time.
    pub jobs: usize,
    /// Events of all runs together, after which the smallest scenario so far is the result.
    pub events_max: u64,
}

/// How far it is.
#[derive(Clone, Copy, Debug, Default)]
pub struct Progress {
    /// Runs so far.
    pub runs: u64,
    /// Their events.
    pub events: u64,
    /// The size of the scenario: its nodes, clients, faults, actions and decisions together.
    pub parts: u64,
}

/// The time of one search, unless a flag says otherwise. Only a slow core needs so long for its events.
pub(crate) const USUAL_TIME_LIMIT: Duration = Duration::from_secs(600);
