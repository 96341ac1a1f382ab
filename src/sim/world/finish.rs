//! The end of a run: the judge sees the final state, and the world gives up its results.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::check::{self, DiskView, End, WorkDone};
use crate::compat::plan::script::EnactedAction as ReleasedAction;
use crate::examiner::Examiner;
use crate::history::Operation;
use crate::outcome::{NOTHING_JUDGED, Outcome, Verdict};
use crate::scenario::drawn::Decisions;
use crate::sim::hosts::Host;
use crate::sim::world::World;
use crate::trace::packed::PackedEvents;
use crate::trace::states::NodeStates;
use crate::trace::{EventKind, Place};

/// A run that is over.
#[derive(Debug)]
pub struct Finished {
    /// The result.
    pub outcome: Outcome,
    /// The operations of clients with their answers, until the first one that [`Operation`] cannot say.
    pub history: Vec<Operation>,
    /// Every node's files as a process would find them: path below `log.dirs`, and bytes.
    pub disks: Vec<Vec<(String, Vec<u8>)>>,
    /// The value of every draw, if the run was recorded.
    pub decisions: Decisions,
    /// The faults of the nemesis and the steps of the script, if the run was recorded.
    // Only other programs read this field, so it has their type. `Played` has the live actions.
    pub actions: Vec<ReleasedAction>,
    /// The log lines of other cores than kraftbed's, if the run was recorded, and then their standard error.
    pub core_log: String,
}

impl World<'_> {
    /// Judges the end of the run, and returns its results.
    pub fn finish(self) -> Finished {
        self.finish_packed().0
    }

    /// The same, with the events that the recorder has packed, and the states. The trace of the outcome follows these events.
    pub(crate) fn finish_packed(mut self) -> (Finished, PackedEvents, NodeStates) {
        let is_stopped = self.run_judge.violation().is_none() && !self.ending.settle.is_over();
        let history = self.clients.take_history();
        if self.run_judge.violation().is_none() && self.ending.settle.is_over() {
            self.judge_end(&history);
        }
        self.record_logs();
        if let Some(violation) = self.run_judge.violation() {
            self.recorder.states.waits = self.waits();
            self.recorder.states.waits.append(&mut self.foreign_nodes.blocked);
            let place = violation.node.map_or(Place::World, |node| Place::Node(node as u32));
            let (property, message) = (violation.property, violation.message.clone());
            self.recorder.record(self.now, place, || EventKind::Violated { property, message });
        }
        self.hosts.iter().filter_map(Host::node).for_each(|node| self.observers.coverage.ended(node));
        let foreign_nodes = &self.foreign_nodes;
        // Only the files of a recorded run are saved.
        let zeros_max = if self.recorder.is_on() { RESERVED_BYTES_SAVED } else { 0 };
        let contents = |Host { id, disk, .. }: Host| {
            if let Some(tree) = &disk.files.tree {
                return tree
                    .listing()
                    .into_iter()
                    .filter_map(|(path, _, file)| Some((path, file?.to_bytes(zeros_max))))
                    .collect();
            }
            disk.into_files().into_iter().map(|(file, bytes)| (foreign_nodes.path(id, file), bytes)).collect()
        };
        let disks = self.hosts.take().into_iter().map(contents).collect();
        let (mut verdict, mut exercised) = (self.run_judge.verdict(), self.exercised());
        if verdict == Verdict::Passed && foreign_nodes.has_unjudged_core() {
            verdict = Verdict::Undecided(NOTHING_JUDGED.to_owned());
            exercised.retain(|mark, _| !mark.starts_with("property:"));
        }
        let (core_log, earlier) = (self.recorder.log_text(), self.recorder.earlier.take().unwrap_or_default());
        let states = std::mem::take(&mut self.recorder.states);
        let outcome = Outcome {
            scenario: self.plan.name.clone(),
            seed: self.plan.seed,
            verdict,
            details: self.run_judge.details().cloned(),
            digest: self.digest.value(),
            events: self.digest.events,
            messages: self.network.delivered,
            operations: self.clients.ended(),
            virtual_time: Duration::from_nanos(self.now.0),
            doses: self.faults.counts.to_map(),
            exercised,
            leader_changes: self.leader_changes(),
            settled_in: self.ending.settle.took(),
            is_stopped,
            trace: self.recorder.into_events(),
        };
        let finished = Finished {
            outcome,
            history,
            disks,
            decisions: self.decider.decisions(),
            actions: self.faults.enacted.actions().iter().map(|(at, action)| (*at, action.clone().into())).collect(),
            core_log,
        };
        (finished, earlier, states)
    }

    fn judge_end(&mut self, history: &[Operation]) {
        self.show_unfinished_changes();
        let views: Vec<_> = self.hosts.iter().map(Host::view).collect();
        let disks: Vec<DiskView<'_>> = self.hosts.iter().map(|host| host.marks.view()).collect();
        let done = |host: &Host| WorkDone {
            forgotten: self.ending.settle.forgotten_request(host, self.now, &self.plan),
            ..host.work.with_limits(&self.plan)
        };
        let efforts: Vec<WorkDone> = self.hosts.iter().map(done).collect();
        let end = End {
            at: self.now,
            views: &views,
            disks: if self.foreign_nodes.evidence.has(check::Evidence::LOG) { &disks } else { &[] },
            history,
            settle: self.ending.settle.for_judge(),
            unfinished: self.clients.unfinished(),
            efforts: &efforts,
            unanswered: self.ending.examiner.as_ref().and_then(Examiner::unanswered),
        };
        self.run_judge.close(&end);
    }

    fn exercised(&self) -> BTreeMap<String, u64> {
        let mut exercised: BTreeMap<String, u64> = self
            .run_judge
            .judge()
            .exercised()
            .into_iter()
            .map(|(name, count)| (format!("property:{name}"), count))
            .collect();
        exercised.extend(self.observers.coverage.by_name());
        exercised.extend(self.faults.counts.unreleased());
        exercised
    }
}

/// The most reserved bytes at the end of a saved file.
const RESERVED_BYTES_SAVED: u64 = 128 << 20;
