//! The released functions of the simulator that name a `FaultKind`.

use crate::raft::RoleKind;
use crate::scenario::FaultKind;
use crate::sim::cluster::faults::fault_counts::FaultCounts;
use crate::sim::decide::Stream;
use crate::sim::drivers::nemesis::awaited_role::WaitingFault;
use crate::sim::monitor::coverage::Coverage;

impl FaultCounts {
    /// Counts a fault of this kind.
    pub fn count(&mut self, kind: FaultKind) {
        self.add(kind.into());
    }

    /// The former name of [`Self::count`].
    #[doc(hidden)]
    pub fn give(&mut self, kind: FaultKind) {
        self.count(kind);
    }

    /// Counts a fault that no other event of the trace shows, and describes it.
    pub fn count_and_tell(&mut self, kind: FaultKind, what: impl FnOnce() -> String) {
        self.add_described(kind.into(), what);
    }

    /// The descriptions since the last call.
    pub fn take_told(&mut self) -> Vec<(FaultKind, String)> {
        self.take_descriptions().into_iter().filter_map(|(kind, what)| Some((kind.released()?, what))).collect()
    }

    /// The number of faults of this kind.
    pub fn of(&self, kind: FaultKind) -> u64 {
        self.to_map().get(&kind).copied().unwrap_or(0)
    }
}

impl Coverage {
    /// Counts a fault by the role of the node that it hits.
    pub fn hit(&mut self, kind: FaultKind, role: RoleKind) {
        self.hit_by(kind.into(), role);
    }
}

impl WaitingFault {
    /// Decides whether the fault of this turn waits, and for which role: one decision, 0 for a fault that hits at once.
    pub fn draw(turn: u64, kind: FaultKind, stream: &mut Stream) -> Option<WaitingFault> {
        WaitingFault::for_role(turn, kind.into(), stream)
    }
}
