//! The time for which a step keeps a node from running.
//!
//! Only a later step on the same node shortens that time. A random fault may still hit the node, but no start comes earlier.

use std::time::Duration;

use crate::sim::hosts::Host;
use crate::time::Instant;

/// When the next process of a node may start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Downtime {
    /// At any time.
    #[default]
    None,
    Until(Instant),
    /// When a step restarts the node, or the faults end.
    UntilRestart,
    /// The process shuts down, and the next one starts `lasting` after its end. That end is expected at `due`.
    AfterExit {
        lasting: Duration,
        due: Instant,
    },
}

/// The origin of a pause.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum PauseCause {
    #[default]
    RandomFault,
    Step,
    /// The fault `task_stall`, in a core without separate tasks.
    TaskStall,
}

/// The faults wait this much longer than `within` for a process that shuts down. Its disk may be slow, and another core does
/// not know of `within`.
const EXIT_PATIENCE: Duration = Duration::from_secs(30);

impl Host {
    /// Whether a process may start at this time.
    pub fn may_start(&self, now: Instant) -> bool {
        match self.downtime {
            Downtime::None => true,
            Downtime::Until(at) => at <= now,
            Downtime::UntilRestart | Downtime::AfterExit { .. } => false,
        }
    }

    /// Whether the process is paused for this cause.
    pub fn is_paused_by(&self, cause: PauseCause) -> bool {
        self.is_paused && self.pause_cause == cause
    }

    /// Whether the process shuts down, and a step has said when the next one starts.
    pub fn is_about_to_restart(&self) -> bool {
        matches!(self.downtime, Downtime::AfterExit { .. })
    }

    /// Whether the process shuts down, and the `lasting` of that step is still to begin.
    pub fn owes_downtime(&self) -> bool {
        matches!(self.downtime, Downtime::AfterExit { lasting, .. } if !lasting.is_zero())
    }

    /// Whether the `lasting` of a step that has stopped or paused this node is not over.
    pub fn has_timed_fault(&self, now: Instant) -> bool {
        let is_down = match self.downtime {
            Downtime::Until(_) => true,
            Downtime::AfterExit { due, .. } => {
                let is_paused_for_good = self.is_paused && self.continues_at.is_none();
                self.owes_downtime() && now < due + EXIT_PATIENCE && !is_paused_for_good
            }
            Downtime::None | Downtime::UntilRestart => false,
        };
        is_down || (self.is_paused_by(PauseCause::Step) && self.continues_at.is_some())
    }

    /// Lets a step override the earlier steps that have stopped or paused this node.
    pub fn forget_downtime(&mut self) {
        (self.downtime, self.pause_cause) = Default::default();
    }

    /// The process ends. If a step has paused it, the node stays down for the rest of that pause.
    pub fn begin_downtime(&mut self, now: Instant) {
        if let Downtime::AfterExit { lasting, .. } = self.downtime {
            self.downtime = Downtime::Until(now + lasting);
        }
        if self.is_paused_by(PauseCause::Step) {
            self.downtime = match (self.downtime, self.continues_at) {
                (Downtime::UntilRestart, _) | (_, None) => Downtime::UntilRestart,
                (Downtime::Until(at), Some(continues_at)) => Downtime::Until(at.max(continues_at)),
                (_, Some(continues_at)) => Downtime::Until(continues_at),
            };
        }
    }
}
