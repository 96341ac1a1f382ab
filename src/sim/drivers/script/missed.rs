//! The steps of a run that were due, and did not do all that the scenario asked for.

use crate::sim::HostId;
use crate::sim::hosts::Hosts;

/// A step whose action found no node or link, was not allowed, or waited in vain for its moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MissedStep {
    /// The index among the steps of the plan.
    pub step: usize,
    /// The first reason, as a sentence.
    pub why: String,
}

/// Collects them while the steps act.
#[derive(Debug, Default)]
pub(crate) struct Missed {
    steps: Vec<MissedStep>,
    /// The crashes that wait for their moments, each with its step.
    awaited: Vec<(usize, HostId)>,
    /// The same for the crashes in a recovery, which the cluster carries out by itself.
    in_recovery: Vec<(usize, HostId)>,
}

impl Missed {
    /// Notes a reason, unless the step has one.
    pub fn add(&mut self, step: usize, why: String) {
        if self.steps.iter().all(|known| known.step != step) {
            self.steps.push(MissedStep { step, why });
        }
    }

    /// A step has planned a crash of this node.
    pub fn await_crash(&mut self, step: usize, host: HostId) {
        self.awaited.push((step, host));
    }

    /// A step has planned a crash in the next recovery of this node.
    pub fn await_recovery(&mut self, step: usize, host: HostId) {
        self.in_recovery.retain(|(_, earlier)| *earlier != host);
        self.in_recovery.push((step, host));
    }

    /// The crash that was planned last for this node has happened. It has replaced any earlier one.
    pub fn on_crash(&mut self, host: HostId) {
        if let Some(last) = self.awaited.iter().rposition(|(_, awaited)| *awaited == host) {
            self.awaited.remove(last);
        }
    }

    /// The faults are over, so no crash that still waits will happen.
    pub fn end_waits(&mut self, hosts: &Hosts) {
        self.awaited.extend(self.in_recovery.drain(..).filter(|(_, host)| hosts[*host].dies_in_boot_after.is_some()));
        for (step, host) in std::mem::take(&mut self.awaited) {
            self.add(step, format!("n{} does not reach the moment in `during` before the faults end", host.0));
        }
    }

    /// All of them so far.
    pub fn all(&self) -> &[MissedStep] {
        &self.steps
    }
}
