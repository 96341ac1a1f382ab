//! The part of a cluster that the network uses while it acts.

use crate::sim::cluster::faults::fault_counts::FaultCounts;
use crate::sim::queue::Queue;
use crate::sim::scheduled::Scheduled;
use crate::time::Instant;

/// The time, the queue and the counts of faults.
#[derive(Debug)]
pub(crate) struct Context<'a> {
    /// The simulated time, without any clock's error.
    pub now: Instant,
    pub queue: &'a mut Queue<Scheduled>,
    /// Counts of the faults that took effect.
    pub fault_counts: &'a mut FaultCounts,
}

/// The [`Context`] of a cluster. It borrows single fields, so the caller can use the others at the same time.
macro_rules! context {
    ($cluster:expr) => {
        &mut $crate::sim::context::Context {
            now: $cluster.now,
            queue: &mut $cluster.queue,
            fault_counts: &mut $cluster.faults.counts,
        }
    };
}

pub(crate) use context;
