//! The progress of a scenario's steps in a simulated run.

use std::time::Duration;

use crate::check::kinds::driver::Kind;
use crate::ids::{Epoch, Offset};
use crate::interpreter::progress::Progress;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::decide::{Decider, Stream};
use crate::sim::drivers::script::missed::Missed;
use crate::sim::drivers::workload::servers::patience_with_servers;

/// The progress of the steps.
#[derive(Debug)]
pub struct Script {
    pub(crate) progress: Progress,
    pub(super) stream: Stream,
    /// The epoch in which a node with another core first knew a committed record. The judge may not be able to read its log.
    first_commit: Option<Epoch>,
    pub(crate) missed: Missed,
}

impl Script {
    /// The script of a plan, before its first step.
    pub(crate) fn of(plan: &Plan, decider: &Decider) -> Script {
        let (progress, stream) = (Progress::new(plan), decider.stream("script"));
        Script { progress, stream, first_commit: None, missed: Missed::default() }
    }

    /// Records the high watermark and the log end of a node.
    pub fn reached(&mut self, host: HostId, high_watermark: Option<Offset>, log_end: Offset) {
        self.progress.reached(host, high_watermark, log_end);
    }

    /// A node with another core knows a committed record in this epoch.
    pub fn knows_commit(&mut self, epoch: Epoch) {
        self.first_commit.get_or_insert(epoch);
    }

    /// The first of these epochs.
    pub fn first_commit(&self) -> Option<Epoch> {
        self.first_commit
    }

    /// A violation if the next step has waited too long for its condition.
    pub(crate) fn stuck_step(&self, cluster: &Cluster<'_>) -> Option<Kind> {
        let (plan, index) = (cluster.plan(), self.progress.present_step());
        let could_act = self.progress.could_act_at(plan)?;
        let condition = plan.steps[index].trigger.when.as_ref();
        let awaits_writes = condition.is_some_and(|condition| condition.acknowledged.is_some());
        // A whole server that has stopped answering is dear to run, and the audit says more about it than a longer wait.
        let owed = match awaits_writes && cluster.cores().evidence.is_of_server() {
            true => (cluster.monitor().history().answered_at.max(could_act).since(could_act)
                + patience_with_servers(cluster))
            .min(STEP_PATIENCE),
            false => STEP_PATIENCE,
        };
        let is_late = cluster.now() >= could_act + owed;
        let status = || self.progress.words(cluster.monitor().history().acknowledged_writes);
        is_late.then(|| Kind::StepStuck { step: index + 1, owed, status: status() })
    }
}

/// The longest wait of a step for its condition, after its time has come and the time of faults is over.
const STEP_PATIENCE: Duration = Duration::from_secs(600);
