//! The seam between the interpreter and a driver.

use crate::ids::Offset;
use crate::interpreter::HostId;
use crate::interpreter::orders::{Link, Order};
use crate::interpreter::progress::Progress;
use crate::outcome::missed::MissCause;
use crate::scenario::script::Action;
use crate::time::Instant;

/// All that a step can look at.
pub(crate) trait ClusterState {
    fn now(&self) -> Instant;
    fn node_count(&self) -> usize;
    fn client_count(&self) -> usize;
    /// The last committed set, ascending.
    fn voters(&self) -> &[HostId];
    /// The nodes that copy the log and do not vote, ascending.
    fn observers(&self) -> Vec<HostId>;
    /// False for a node that waits outside the cluster until it is added.
    fn gets_log(&self, node: HostId) -> bool;
    /// The leader of the highest epoch, or that of this partition of a whole server.
    fn leader(&self, partition: Option<&str>) -> Option<HostId>;
    /// Whether each node that runs and gets the log accepts this leader.
    fn agrees_on(&self, leader: HostId) -> bool;
    fn process(&self, node: HostId) -> Process;
    fn is_paused(&self, node: HostId) -> bool;
    /// Zero if the node knows none, and `None` if the node is down.
    fn high_watermark(&self, node: HostId) -> Option<Offset>;
    fn log_start(&self, node: HostId) -> Offset;
    /// Since the start of the run.
    fn acknowledged_writes(&self) -> u64;
    /// Whether a step has cut this direction of a link.
    fn is_cut_by_step(&self, link: Link) -> bool;
    /// Whether a link is cut or impaired, in either direction.
    fn has_fault(&self, link: Link) -> bool;

    /// Ascending.
    fn nodes(&self) -> impl Iterator<Item = HostId> + use<Self> {
        (0..self.node_count() as u32).map(HostId)
    }

    /// The fewest voters that elect a leader or commit a record.
    fn majority(&self) -> usize {
        self.voters().len() / 2 + 1
    }
}

/// The process of a node. A paused process has one of the first two states, too.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Process {
    Running,
    /// A step has asked it to stop.
    Stopping {
        will_restart: bool,
    },
    /// `will_restart`: a step has said when the next process starts.
    Down {
        has_power: bool,
        will_restart: bool,
    },
}

impl Process {
    /// Whether the node has a process.
    pub fn is_started(self) -> bool {
        !matches!(self, Process::Down { .. })
    }
}

/// The simulator, or the player of real nodes. An order may change the cluster at once, so the interpreter looks at the cluster
/// again after each order.
pub(crate) trait Driver {
    fn cluster(&self) -> &impl ClusterState;
    fn progress(&self) -> &Progress;
    fn progress_mut(&mut self) -> &mut Progress;
    /// A random index below `count`.
    fn draw(&mut self, count: usize) -> usize;
    /// The step with this index begins to act.
    fn on_step(&mut self, step: usize);
    /// That step has given these nodes a name.
    fn on_name(&mut self, name: &str, hosts: &[HostId]);
    /// That step is about to resolve the targets of this action.
    fn on_action(&mut self, _action: &Action) {}
    fn carry_out(&mut self, order: Order<'_>);
    /// That step does not do all that the scenario asks for.
    fn miss(&mut self, cause: MissCause, why: String);
    fn on_step_end(&mut self);
}
