//! The runs of a sweep on real nodes. The command says how to make one, because this module knows no real node.
#![expect(clippy::disallowed_types, reason = "the threads of a sweep share the failed runs")]

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Mutex, PoisonError};

use crate::campaign::Named;
use crate::scenario::drawn::Plan;
use crate::sim::Finished;
use crate::sim::runner::Played;
use crate::trace::states::NodeStates;

/// The runs of a sweep that real nodes play.
pub struct RealRuns {
    play: Box<Play>,
    /// By the scenario's path and the seed. A real run cannot be made again to explain its failure.
    failed: Mutex<BTreeMap<(String, u64), (Finished, NodeStates)>>,
}

/// Plays a plan until it ends, or until the second argument returns false.
pub type Play = dyn Fn(&Plan, &dyn Fn() -> bool) -> Played + Send + Sync;

impl RealRuns {
    /// Runs that this function makes.
    pub fn new(play: Box<Play>) -> RealRuns {
        RealRuns { play, failed: Mutex::default() }
    }

    /// Makes a recorded run.
    pub fn play(&self, plan: &Plan, is_wanted: &dyn Fn() -> bool) -> Played {
        (self.play)(plan, is_wanted)
    }

    /// Keeps a failed run for the end of the sweep.
    pub fn keep(&self, named: &Named, finished: Finished, states: NodeStates) {
        let run = (named.path.clone(), finished.outcome.seed);
        self.failed.lock().unwrap_or_else(PoisonError::into_inner).insert(run, (finished, states));
    }

    /// Gives up such a run.
    pub fn take(&self, named: &Named, seed: u64) -> Option<(Finished, NodeStates)> {
        self.failed.lock().unwrap_or_else(PoisonError::into_inner).remove(&(named.path.clone(), seed))
    }
}

impl fmt::Debug for RealRuns {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RealRuns")
    }
}
