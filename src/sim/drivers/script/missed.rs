//! The steps of a run that were due, and did not do all that the scenario asked for.

use std::collections::BTreeMap;

use crate::outcome::missed::{ENDS_AT_ONCE, MissCause, MissedStep};
use crate::scenario::Fault;
use crate::scenario::script::Action;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::phases::PHASE_POLL;
use crate::time::Instant;

/// Collects them while the steps act.
#[derive(Debug, Default)]
pub(crate) struct Missed {
    steps: Vec<MissedStep>,
    /// The crashes that wait for their moments, each with its step.
    awaited: Vec<(usize, HostId)>,
    /// The same for the crashes in a recovery, which the cluster carries out by itself.
    in_recovery: Vec<(usize, HostId)>,
    /// The last step with `shutdown` of each node.
    shutdowns: BTreeMap<HostId, usize>,
    /// The impairments that should hit frames or operations, each with its step and its number.
    impairments: Vec<(usize, Fault, u32)>,
    /// The last step that has begun a fault without an end, and its time, unless a later action may have ended that fault.
    open_ended: Option<(usize, Instant)>,
}

impl Missed {
    /// Notes a reason, unless the step has one that is at least as grave.
    pub fn add(&mut self, step: usize, cause: MissCause, why: String) {
        MissedStep { step, cause, why }.add_to(&mut self.steps);
    }

    /// A step is about to carry out this action.
    pub fn on_action(&mut self, cluster: &Cluster<'_>, step: usize, action: &Action) {
        match action {
            Action::Impair { impairment, .. } | Action::ImpairLinks { impairment, .. }
                if impairment.entry().odds.is_some() =>
            {
                self.impairments.push((step, impairment.kind, cluster.faults().impaired.next_number()));
            }
            Action::Restart(_) | Action::Heal | Action::HealNodes(_) | Action::HealLinks(_) => self.open_ended = None,
            _ => {}
        }
        if action.is_open_ended() {
            self.open_ended = Some((step, cluster.now()));
        }
    }

    /// A step has planned a crash of this node, in the place of any earlier one.
    pub fn await_crash(&mut self, step: usize, host: HostId) {
        if let Some((earlier, _)) = self.take_awaited(host) {
            let why = format!("n{} does not reach the moment in `during` before a later step plans another", host.0);
            self.add(earlier, MissCause::StateOfRun, why);
        }
        self.awaited.push((step, host));
    }

    /// A step has planned a crash in the next recovery of this node.
    pub fn await_recovery(&mut self, step: usize, host: HostId) {
        self.in_recovery.retain(|(_, earlier)| *earlier != host);
        self.in_recovery.push((step, host));
    }

    /// A step asks this node to stop.
    pub fn await_exit(&mut self, step: usize, host: HostId) {
        self.shutdowns.insert(host, step);
    }

    /// The crash that was planned for this node has happened.
    pub fn on_planned_crash(&mut self, host: HostId) {
        self.take_awaited(host);
    }

    /// The faults are over, so no fault that still waits will hit.
    pub fn on_end_of_faults(&mut self, cluster: &Cluster<'_>) {
        let hosts = cluster.hosts();
        self.awaited.extend(self.in_recovery.drain(..).filter(|(_, host)| hosts[*host].dies_in_boot_after.is_some()));
        for (step, host) in std::mem::take(&mut self.awaited) {
            let why = format!("n{} does not reach the moment in `during` before the faults end", host.0);
            self.add(step, MissCause::StateOfRun, why);
        }
        for (host, step) in std::mem::take(&mut self.shutdowns) {
            if hosts[host].owes_downtime() {
                self.add(step, MissCause::StateOfRun, format!("n{} has not stopped when the faults end", host.0));
            }
        }
        if let Some((step, _)) = self.open_ended.filter(|(_, at)| cluster.now().since(*at) <= PHASE_POLL) {
            self.add(step, MissCause::Text, ENDS_AT_ONCE.to_owned());
        }
        for (step, kind, number) in std::mem::take(&mut self.impairments) {
            if !cluster.impairment_has_hit(number) {
                self.add(step, MissCause::StateOfRun, format!("`{}` hits no {}", kind.name(), victims_of(kind)));
            }
        }
    }

    /// All of them so far.
    pub fn all(&self) -> &[MissedStep] {
        &self.steps
    }

    fn take_awaited(&mut self, host: HostId) -> Option<(usize, HostId)> {
        let place = self.awaited.iter().position(|(_, awaited)| *awaited == host)?;
        Some(self.awaited.remove(place))
    }
}

/// The things that an impairment hits.
fn victims_of(kind: Fault) -> &'static str {
    match kind {
        Fault::SlowSync | Fault::FailedSync => "sync",
        Fault::DiskFull => "write that needs space",
        Fault::TaskStall => "task",
        _ => "message",
    }
}
