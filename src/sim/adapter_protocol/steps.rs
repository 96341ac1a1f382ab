//! The steps of a process with another core: their running time, and the reads and appends that it has not answered.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::ids::Epoch;
use crate::sim::adapter_protocol::messages::Fields;
use crate::time::Instant;

/// The steps of one process so far.
#[derive(Debug, Default)]
pub(crate) struct Steps {
    /// See [`crate::check::core_step`].
    running: Duration,
    /// When its last step ended, by its own clock; `None` during a step, and while one of its tasks may be held up.
    pub idle_since: Option<Instant>,
    /// Whether its last answer has said that a thread stalls.
    pub is_stalled: bool,
    /// When its last step began, in true time.
    pub began_at: Instant,
    /// Its unanswered operations, by `msg_id`.
    open: BTreeMap<u64, Operation>,
    /// See [`crate::check::core_step::CoreStep::last_told`].
    pub last_told: Option<(usize, Epoch)>,
    /// Whether it has been asked to stop.
    pub is_stopping: bool,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Operation {
    Append,
    Read { arrived_at: Instant },
}

impl Steps {
    /// Begins a step with this message, and returns the running time. The wait before it counts up to `idle_until`, if that is given.
    pub(crate) fn begin(&mut self, fields: &Fields<'_>, now: Instant, idle_until: Option<Instant>) -> Duration {
        self.running +=
            self.idle_since.take().zip(idle_until).map_or(Duration::ZERO, |(since, until)| until.since(since));
        match *fields {
            Fields::Append { msg_id, .. } => _ = self.open.insert(msg_id, Operation::Append),
            Fields::Read { msg_id, .. } => _ = self.open.insert(msg_id, Operation::Read { arrived_at: now }),
            _ => {}
        }
        self.running
    }

    /// Takes out the operation that the core answers.
    pub(crate) fn answer(&mut self, msg_id: u64) -> Option<Operation> {
        self.open.remove(&msg_id)
    }
}
