//! The threads of a search that makes its runs in many small batches.

use crate::adapters::processes::pool::{self, Lent};

/// Keeps the processes of other cores from one batch to the next, because some take seconds to start.
#[derive(Default)]
pub(super) struct Workers {
    processes: Vec<Lent>,
}

impl Workers {
    /// Does the work on so many threads at once, of which the caller's is one.
    pub fn run(&mut self, jobs: usize, work: &(dyn Fn() + Sync)) {
        let lend = || {
            work();
            pool::lend()
        };
        std::thread::scope(|scope| {
            let others = Vec::from_iter((1..jobs).map(|_| scope.spawn(lend)));
            work();
            self.processes.extend(others.into_iter().flat_map(|other| other.join().expect("invariant: no run panics")));
        });
    }
}
