//! Counts the faults that took effect.

use std::collections::BTreeMap;

use crate::scenario::Fault;
use crate::sort::IntoMap;
use crate::trace::event::Act;

/// How many faults of each kind happened in one run.
#[derive(Clone, Debug)]
pub struct FaultCounts {
    counts: [u64; Fault::ALL.len()],
    /// Descriptions of the faults of this step, if the run is recorded.
    told: Option<Vec<(Fault, Act)>>,
}

impl Default for FaultCounts {
    fn default() -> FaultCounts {
        FaultCounts::new(false)
    }
}

impl FaultCounts {
    /// No faults so far. `is_recorded` says whether descriptions are kept.
    pub fn new(is_recorded: bool) -> FaultCounts {
        FaultCounts { counts: [0; Fault::ALL.len()], told: is_recorded.then(Vec::new) }
    }

    /// Counts a fault that no other event of the trace shows, and describes it.
    pub(crate) fn add_described(&mut self, kind: Fault, act: impl FnOnce() -> Act) {
        self.add(kind);
        if self.told.is_some() {
            self.tell(kind, act);
        }
    }

    /// Cold, so that descriptions take no room in the code of runs that are not recorded.
    #[cold]
    #[inline(never)]
    fn tell(&mut self, kind: Fault, act: impl FnOnce() -> Act) {
        self.told.get_or_insert_default().push((kind, act()));
    }

    /// The descriptions since the last call.
    pub(crate) fn take_descriptions(&mut self) -> Vec<(Fault, Act)> {
        self.told.as_mut().map(std::mem::take).unwrap_or_default()
    }

    /// Counts a fault of this kind.
    pub(crate) fn add(&mut self, kind: Fault) {
        self.counts[kind as usize] += 1;
    }

    /// All kinds that took effect, with their numbers.
    pub fn to_map(&self) -> BTreeMap<Fault, u64> {
        Fault::ALL.iter().copied().zip(self.counts).filter(|&(_, count)| count > 0).into_map()
    }
}
