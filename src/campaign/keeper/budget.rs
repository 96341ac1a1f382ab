//! Divides the time or the runs of `keep` among its three phases. A phase that ends early leaves its rest to the next phase.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// The limit of all phases together.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Budget {
    Time(Duration),
    /// The result is then the same on every machine.
    Runs(u64),
}

impl Budget {
    /// The time limit, for the display of progress.
    pub fn time(self) -> Option<Duration> {
        match self {
            Budget::Time(time) => Some(time),
            Budget::Runs(_) => None,
        }
    }
}

pub(super) struct Phases {
    pub shrinking: Phase,
    pub search: Phase,
    pub measurement: Phase,
}

impl Phases {
    /// Shrinking gets a sixth of the budget, the search a half, and the measurement a third.
    pub fn new(budget: Budget) -> Phases {
        let [shrinking, search, measurement] = [1, 4, 6].map(|sixths: u32| {
            let (deadline, runs_max) = match budget {
                Budget::Time(time) => (Some(time / 6 * sixths), None),
                Budget::Runs(runs) => (None, Some(runs.saturating_mul(sixths.into()) / 6)),
            };
            Phase { deadline, runs_max, stop: AtomicBool::new(false) }
        });
        Phases { shrinking, search, measurement }
    }

    /// Stops the phases whose time is over, or all phases after a signal.
    pub fn stop_overdue(&self, elapsed: Duration, is_interrupted: bool) {
        for Phase { deadline, stop, .. } in [&self.shrinking, &self.search, &self.measurement] {
            stop.store(is_interrupted || deadline.is_some_and(|it| elapsed >= it), Ordering::Relaxed);
        }
    }
}

/// The end of one phase. Both limits count from the start of the first phase.
pub(super) struct Phase {
    deadline: Option<Duration>,
    pub runs_max: Option<u64>,
    /// Also ends the runs that are under way.
    pub stop: AtomicBool,
}

impl Phase {
    /// Whether another run may start after so many runs.
    pub fn allows_run(&self, earlier_runs: u64) -> bool {
        !self.stop.load(Ordering::Relaxed) && self.runs_max.is_none_or(|most| earlier_runs < most)
    }
}
