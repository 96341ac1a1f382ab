//! Runs the branches of a failed run, on several threads.
#![expect(clippy::disallowed_types, reason = "campaigns bring threads")]

use std::rc::Rc;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use crate::adapters::builds;
use crate::adapters::runner::take_turns;
use crate::campaign::why::search::{Brancher, Ending, Trial};
use crate::campaign::workers::Workers;
use crate::check::is_liveness;
use crate::outcome::{Outcome, Verdict};
use crate::scenario::branch::Branch;
use crate::scenario::drawn::Plan;
use crate::sim::RunOptions;
use crate::sim::adapter_protocol::turns::in_turn;
use crate::sim::runner::Runner;
use crate::sim::world::branching::DrawingEvent;

/// A failed run, and the limits of a search in it.
pub(crate) struct Parent<'a> {
    pub plan: &'a Plan,
    pub outcome: &'a Outcome,
    pub draws: &'a [DrawingEvent],
    pub jobs: usize,
    /// The search ends when this returns false.
    pub is_wanted: &'a (dyn Fn() -> bool + Sync),
    /// Gets the number of the branches that have ended.
    pub report: &'a (dyn Fn(u64) + Sync),
}

/// The branches of one search so far.
pub(crate) struct BranchRuns<'a> {
    parent: Parent<'a>,
    workers: Workers,
    runs: u64,
    events: u64,
}

impl Parent<'_> {
    /// The branches that a trial adds to those of the failed run.
    fn added_branches(&self, trial: Trial) -> Vec<Branch> {
        let event = self.draws[trial.position].event;
        let back = trial.is_single.then(|| Branch::at_event(event + 1, 0));
        [Branch::at_event(event, trial.salt)].into_iter().chain(back).collect()
    }

    /// The plan of a trial. If the failed run is a branch itself, its later changes of numbers are left out.
    pub(crate) fn plan_of(&self, trial: Trial) -> Plan {
        let (mut plan, first) = (self.plan.clone(), &self.draws[trial.position]);
        plan.branches.given.retain(|earlier| earlier.has_begun(first.event, first.at));
        plan.branches.given.extend(self.added_branches(trial));
        plan
    }

    /// A cluster that is stuck shows that in several ways, so all violations of one property about progress are the same failure.
    fn ending_of(&self, outcome: &Outcome) -> Ending {
        match (&outcome.verdict, &self.outcome.verdict) {
            (Verdict::Violated(found), Verdict::Violated(first)) => {
                let is_stuck = found.property == first.property && is_liveness(found.property);
                let is_same = is_stuck || outcome.signature() == self.outcome.signature();
                if is_same { Ending::SameFailure } else { Ending::OtherFailure }
            }
            (Verdict::Passed, _) if !outcome.is_stopped => Ending::Passed,
            _ => Ending::Undecided,
        }
    }
}

impl<'a> BranchRuns<'a> {
    /// No runs yet.
    pub(crate) fn new(parent: Parent<'a>) -> BranchRuns<'a> {
        BranchRuns { parent, workers: Workers::default(), runs: 0, events: 0 }
    }

    /// The failed run.
    pub(crate) fn parent(&self) -> &Parent<'a> {
        &self.parent
    }
}

impl Brancher for BranchRuns<'_> {
    fn run(&mut self, branches: &[Trial]) -> Vec<Ending> {
        let (parent, runs_before) = (&self.parent, self.runs);
        let (next, ended) = (AtomicUsize::new(0), Mutex::new(Vec::new()));
        let work = async || {
            loop {
                let index = next.fetch_add(1, Ordering::Relaxed);
                let Some(&trial) = branches.get(index).filter(|_| (parent.is_wanted)()) else { return };
                let runner = Runner { is_wanted: parent.is_wanted, ..Runner::new(RunOptions::default()) };
                let outcome = take_turns(&parent.plan_of(trial), runner, &Rc::default()).await.finished.outcome;
                let mut ended = ended.lock().expect("invariant: no run panics while it counts");
                ended.push((index, outcome.events, parent.ending_of(&outcome)));
                (parent.report)(runs_before + ended.len() as u64);
            }
        };
        let jobs = parent.jobs.min(branches.len()).max(1);
        let share = branches.len().div_ceil(jobs) as u64;
        let worlds = builds::worlds_at_once(parent.plan.all_cores(), share.clamp(1, WORLDS_EACH));
        self.workers.run(jobs, &|| in_turn((0..worlds).map(|_| work())));
        let mut endings = vec![Ending::Undecided; branches.len()];
        for (index, events, ending) in ended.into_inner().expect("invariant: no run panics while it counts") {
            endings[index] = ending;
            self.runs += 1;
            self.events += events;
        }
        endings
    }

    fn is_over(&self) -> bool {
        !(self.parent.is_wanted)()
    }

    fn is_costly(&self) -> bool {
        self.events > COSTLY_EVENTS
    }
}

/// The most runs with another core that take turns on a thread.
const WORLDS_EACH: u64 = 8;

/// About ten seconds of a processor with kraftbed's own nodes.
const COSTLY_EVENTS: u64 = 4_000_000;
