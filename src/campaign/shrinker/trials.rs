//! Runs scenarios that were proposed, and finds the first that fails as the original one did.
#![expect(clippy::disallowed_types, reason = "campaigns bring threads")]

use std::rc::Rc;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use crate::adapters::builds;
use crate::adapters::runner::take_turns;
use crate::campaign::shrinker::options::{Progress, ShrinkOptions};
use crate::campaign::workers::Workers;
use crate::check;
use crate::outcome::Outcome;
use crate::scenario::drawn::Plan;
use crate::scenario::{Scenario, ScenarioError};
use crate::sim::RunOptions;
use crate::sim::adapter_protocol::turns::in_turn;
use crate::sim::runner::Runner;
use crate::sort::Sort;
use crate::time::Instant;

/// How a run failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failed {
    /// Equal for failures of the same kind.
    pub signature: String,
    /// When, after the start of the run.
    pub at: Duration,
    pub events: u64,
    /// Operations of clients that had ended.
    pub operations: u64,
    /// Whether the violation shows only at the end, because something did not happen in time, or because the whole
    /// history is judged. Then a run that lasts longer may fail in the same way.
    pub is_late: bool,
}

impl Failed {
    /// How this run failed; `None` if it did not.
    pub fn of(outcome: &Outcome) -> Option<Failed> {
        Some(Failed {
            signature: outcome.signature()?,
            at: outcome.virtual_time,
            events: outcome.events,
            operations: outcome.operations,
            is_late: outcome.is_late(),
        })
    }
}

/// The runs of one search.
pub struct Trials<'a> {
    options: &'a ShrinkOptions,
    interrupted: &'a AtomicBool,
    signature: String,
    /// The last failure, which bounds the length of the next runs.
    last: Failed,
    runs: u64,
    runs_max: u64,
    events: u64,
    workers: Workers,
}

/// A run that was tried: its number, its events, and how it failed, if it did.
type Tried = (usize, u64, Option<Failed>);

impl<'a> Trials<'a> {
    /// No runs yet. All must fail like this one.
    pub fn new(options: &'a ShrinkOptions, interrupted: &'a AtomicBool, failed: &Failed) -> Trials<'a> {
        let (signature, last) = (failed.signature.clone(), failed.clone());
        Trials {
            options,
            interrupted,
            signature,
            last,
            runs: 0,
            runs_max: u64::MAX,
            events: 0,
            workers: Workers::default(),
        }
    }

    /// The same search with a limit of runs.
    pub(crate) fn with_runs_max(self, runs_max: u64) -> Trials<'a> {
        Trials { runs_max, ..self }
    }

    /// Whether no more runs may be made.
    pub fn is_over(&self) -> bool {
        self.runs >= self.runs_max || self.events >= self.options.events_max || self.interrupted.load(Ordering::Relaxed)
    }

    /// How far the search is.
    pub fn progress(&self, parts: u64) -> Progress {
        Progress { runs: self.runs, events: self.events, parts }
    }

    /// The first plan that fails in the same way. Each is run with its own seed, and then with the seeds from 1 on.
    pub(crate) fn first_failing(&mut self, plans: &[Plan], tries: u64) -> Option<(Plan, Failed)> {
        let seeds = |plan: &Plan| {
            std::iter::once(plan.seed).chain((1..).filter({
                let own = plan.seed;
                move |seed| *seed != own
            }))
        };
        let mut all = plans
            .iter()
            .flat_map(|plan| seeds(plan).take(tries as usize).map(move |seed| Plan { seed, ..plan.clone() }));
        // Batches bound the work that other threads do in vain, and let the search end in time. The plan of a long run
        // has thousands of steps, so there are never more copies than for one batch.
        loop {
            let length = (self.runs_max - self.runs).min(BATCH as u64) as usize;
            let batch: Vec<Plan> = all.by_ref().take(length).collect();
            if batch.is_empty() || self.is_over() {
                return None;
            }
            let tried = self.run_all(&batch);
            let found = tried.iter().position(|(_, _, failed)| failed.is_some());
            let counted = &tried[..found.map_or(tried.len(), |found| found + 1)];
            self.runs += counted.len() as u64;
            self.events += counted.iter().map(|(_, events, _)| events).sum::<u64>();
            if let Some((index, _, Some(failed))) = counted.last() {
                self.last = failed.clone();
                return Some((batch[*index].clone(), failed.clone()));
            }
        }
    }

    /// Runs these plans, up to the first that fails; in order.
    fn run_all(&mut self, plans: &[Plan]) -> Vec<Tried> {
        let (next, found) = (AtomicUsize::new(0), AtomicUsize::new(usize::MAX));
        let tried = Mutex::new(Vec::new());
        let (limits, interrupted, signature) = (self.limits(), self.interrupted, &self.signature);
        let work = async || {
            loop {
                let index = next.fetch_add(1, Ordering::Relaxed);
                let Some(plan) = plans.get(index) else { return };
                let is_wanted = || found.load(Ordering::Relaxed) > index && !interrupted.load(Ordering::Relaxed);
                if !is_wanted() {
                    return;
                }
                let runner = Runner { is_wanted: &is_wanted, ..Runner::new(limits) };
                let outcome = take_turns(plan, runner, &Rc::default()).await.finished.outcome;
                let failed = Failed::of(&outcome).filter(|failed| failed.signature == *signature && is_readable(plan));
                if failed.is_some() {
                    found.fetch_min(index, Ordering::Relaxed);
                }
                tried.lock().expect("invariant: no run panics while it counts").push((index, outcome.events, failed));
            }
        };
        let is_foreign = plans.iter().any(|plan| !plan.cores.is_empty());
        let worlds = builds::worlds_at_once(plans.iter().flat_map(Plan::all_cores), WORLDS_EACH) as usize;
        // Some cores take seconds to start, so a short search has only the process that it began with.
        let is_short = is_foreign && self.runs < BATCH as u64;
        let jobs = if is_short { 1 } else { self.options.jobs.min(plans.len().div_ceil(worlds)) };
        self.workers.run(jobs, &|| in_turn((0..worlds).map(|_| work())));
        let mut tried = tried.into_inner().expect("invariant: no run panics while it counts");
        tried.sort_stable_by_key(|(index, ..)| *index);
        tried
    }

    /// A run need not be much longer than the last one that failed.
    fn limits(&self) -> RunOptions {
        let until = (!self.last.is_late).then(|| Instant::ZERO + self.last.at * 2 + Duration::from_secs(1));
        RunOptions { until, events_max: Some(self.last.events * 4 + EVENTS_LEAST), ..RunOptions::default() }
    }
}

/// Whether this plan can be a scenario. If a step is removed, another may use a name that nothing binds, and
/// `beyond_budget` needs a waived property.
fn is_readable(plan: &Plan) -> bool {
    read(&plan.to_short_text()).is_ok()
}

/// Runs that are made before it is looked whether one failed.
const BATCH: usize = 32;

/// Runs with another core than ours that take turns on a thread. Fewer than in a sweep, because those after the first failure are in vain.
const WORLDS_EACH: u64 = 8;

/// The smallest limit of events.
const EVENTS_LEAST: u64 = 20_000;

/// Reads a smaller scenario.
pub(crate) fn read(text: &str) -> Result<Scenario, ScenarioError> {
    let properties: Vec<&str> = check::all().iter().chain(&check::OF_SCENARIOS).map(|(name, _)| *name).collect();
    Scenario::parse("the smaller scenario", text, &properties)
}
