//! The part of a world that its parts share while they act.

use crate::sim::faults::fault_counts::FaultCounts;
use crate::sim::queue::Queue;
use crate::sim::world::ScheduledEvent;
use crate::time::Instant;

/// The state of the world that one of its parts, such as the network, may use while it acts.
#[derive(Debug)]
pub(crate) struct Context<'a> {
    /// The simulated time, without any clock's error.
    pub now: Instant,
    pub queue: &'a mut Queue<ScheduledEvent>,
    /// Counts of the faults that took effect.
    pub fault_counts: &'a mut FaultCounts,
}

/// The [`Context`] of a world. It borrows single fields, so the caller can use the others at the same time.
macro_rules! context {
    ($world:expr) => {
        &mut $crate::sim::context::Context {
            now: $world.now,
            queue: &mut $world.queue,
            fault_counts: &mut $world.faults.counts,
        }
    };
}

pub(crate) use context;
