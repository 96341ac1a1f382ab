//! The end of a run: the judge sees the final state, and the world gives up its results.

use std::time::Duration;

use crate::check::counter::Counter;
use crate::history::Operation;
use crate::outcome::missed::MissedStep;
use crate::outcome::{NOTHING_JUDGED, Outcome, Verdict};
use crate::scenario::drawn::Decisions;
use crate::sim::adapter_protocol::ForeignNodes;
use crate::sim::hosts::Host;
use crate::sim::monitor::{Demand, Results};
use crate::sim::world::World;
use crate::trace::packed::PackedEvents;
use crate::trace::states::NodeStates;

/// A run that is over.
#[derive(Debug)]
#[non_exhaustive]
pub struct Finished {
    /// The result.
    pub outcome: Outcome,
    /// The operations of clients with their answers.
    pub history: Vec<Operation>,
    /// Every node's files as a process would find them: path below `log.dirs`, and bytes.
    pub disks: Vec<Vec<(String, Vec<u8>)>>,
    /// The value of every draw, if the run was recorded.
    #[doc(hidden)]
    pub decisions: Decisions,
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
        let is_sound = !self.cluster.monitor().run_judge().has_violation();
        let history = self.cluster.monitor_mut().history_mut().take_operations();
        if is_sound && self.drivers.settle().is_over() {
            self.drivers.judge_end(&mut self.cluster, &history);
            self.cluster.judge_demand(Demand::LongestOutage);
        }
        if self.cluster.monitor().run_judge().has_violation() {
            self.cluster.count_drill();
        }
        self.cluster.record_end();
        let mut outcome = Outcome { is_stopped: is_sound && !self.drivers.settle().is_over(), ..self.outcome() };
        let decisions = self.cluster.decider().decisions();
        // A sweep would save the files of many such runs.
        let keeps_files = !self.cluster.has_too_much_data();
        let now = self.cluster.now();
        let availability = self.cluster.monitor_mut().explained_availability(now);
        let (hosts, cores, mut recorder) = self.cluster.into_parts();
        // Only the files of a recorded run are saved.
        let zeros_max = if recorder.is_on() { RESERVED_BYTES_SAVED } else { 0 };
        let saved = hosts.into_vec().into_iter().filter(|_| keeps_files);
        let disks = saved.map(|host| files_of(host, &cores, zeros_max)).collect();
        let (core_log, earlier) = (recorder.log_text(), recorder.earlier.take().unwrap_or_default());
        let states = NodeStates { availability, ..std::mem::take(&mut recorder.states) };
        outcome.trace = recorder.into_events();
        (Finished { outcome, history, disks, decisions, core_log }, earlier, states)
    }

    /// The steps that have not done all that the scenario asked for.
    pub(crate) fn missed_steps(&self) -> Vec<MissedStep> {
        self.drivers.missed_steps()
    }

    /// The outcome, without the trace.
    fn outcome(&self) -> Outcome {
        let (cluster, monitor) = (&self.cluster, self.cluster.monitor());
        let Results { mut verdict, digest, mut exercised } = monitor.results();
        if verdict == Verdict::Passed && cluster.cores().has_unjudged_core() {
            verdict = Verdict::Undecided(NOTHING_JUDGED.to_owned());
            exercised.retain(|mark, _| Counter::Checks.name_in(mark).is_none());
        }
        Outcome {
            scenario: cluster.plan().name.clone(),
            seed: cluster.plan().seed,
            verdict,
            digest,
            events: monitor.digest().events,
            messages: cluster.network().delivered,
            operations: cluster.monitor().history().ended(),
            virtual_time: Duration::from_nanos(cluster.now().0),
            doses: cluster.faults().counts.to_map(),
            exercised,
            leader_changes: self.leader_changes(),
            settled_in: self.drivers.settle().took(),
            is_stopped: false,
            trace: Vec::new(),
        }
    }
}

/// The files of a host as a process would find them.
fn files_of(Host { id, disk, .. }: Host, cores: &ForeignNodes<'_>, zeros_max: u64) -> Vec<(String, Vec<u8>)> {
    if let Some(tree) = &disk.tree {
        return tree
            .listing()
            .into_iter()
            .filter_map(|(path, _, file)| Some((path, file?.to_bytes(zeros_max))))
            .collect();
    }
    disk.into_files().into_iter().map(|(file, bytes)| (cores.path(id, file), bytes)).collect()
}

/// The most reserved bytes at the end of a saved file.
const RESERVED_BYTES_SAVED: u64 = 128 << 20;
