//! The end of a run, and the monitor's part of its outcome.

use std::collections::BTreeMap;

use crate::check;
use crate::check::counter::Counter;
use crate::outcome::Verdict;
use crate::outcome::event;
use crate::sim::hosts::Host;
use crate::sim::monitor::{ClusterView, Monitor};
use crate::trace::Place;
use crate::trace::recorder::Recorder;
use crate::trace::states::Wait;
use crate::trace::threads::PlacedDump;

/// The fields of an [`Outcome`](crate::outcome::Outcome) that come from the judge, the digest and the marks.
#[derive(Debug)]
pub(crate) struct Results {
    pub verdict: Verdict,
    pub digest: u64,
    pub exercised: BTreeMap<String, u64>,
}

impl Monitor {
    /// Records the threads of a node or a client, unless the run has too many dumps already.
    pub(crate) fn record_thread_dump(&mut self, dump: PlacedDump) {
        if self.recorder.is_on() && self.recorder.states.dumps.len() < DUMPS_MAX {
            self.recorder.states.dumps.push(dump);
        }
    }

    /// Counts what the running nodes have reached, and records the last changes of the logs. After a violation, it also records
    /// that and the requests that wait.
    pub(crate) fn record_end(&mut self, cluster: &ClusterView<'_>, blocked_tasks: Vec<Wait>) {
        cluster.hosts.iter().filter_map(Host::node).for_each(|node| self.coverage.ended(node));
        self.record_logs(cluster);
        let Some(violation) = self.run_judge.violation() else {
            return self.recorder.states.dumps.clear();
        };
        self.recorder.states.dumps.retain(|it| it.dump.is_blamed || check::is_liveness(violation.property));
        let place = violation.node.map_or(Place::World, |node| Place::Node(node as u32));
        self.recorder.states.waits = self.exchanges.waits(cluster);
        self.recorder.states.waits.extend(blocked_tasks);
        self.recorder.record(cluster.now, place, || event::of_violation(violation));
    }

    /// Gives up the trace.
    pub(crate) fn into_recorder(self) -> Recorder {
        self.recorder
    }

    /// The results so far.
    pub(crate) fn results(&self) -> Results {
        let checks =
            self.run_judge.judge().exercised().into_iter().map(|(name, count)| (Counter::Checks.mark(name), count));
        Results {
            verdict: self.run_judge.verdict(),
            digest: self.digest.value(),
            exercised: checks.chain(self.coverage.by_name()).collect(),
        }
    }
}

/// A node or a client has at most two dumps at the end of a run.
const DUMPS_MAX: usize = 256;
