//! The search: several starting points race, the cheapest is improved change by change, and new seeds measure the result.

#![expect(clippy::disallowed_types, reason = "campaigns bring threads and clocks")]

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, Instant};

use crate::adapters::builds;
use crate::campaign::keeper::budget::{Budget, Phases};
use crate::campaign::keeper::proposals::{PASSES, Pass, dense};
use crate::campaign::keeper::rate::Rate;
use crate::campaign::keeper::sampler::Sampler;
use crate::campaign::keeper::{conditions, file};
use crate::campaign::shrinker::demands::{drop_waivers_of_cores, is_demand, waive_demands};
use crate::campaign::shrinker::simplifications::round;
use crate::campaign::shrinker::trials::Failed;
use crate::campaign::shrinker::{ShrinkOptions, shrink};
use crate::campaign::sweep::plan_for;
use crate::campaign::workers::Workers;
use crate::campaign::{FindingList, Named, SweepSettings};
use crate::check::{self, Subject};
use crate::scenario::core_settings::{split_settings, with_setting};
use crate::scenario::drawn::{Decisions, Plan};
use crate::scenario::json::Value;
use crate::scenario::kept::Kept;

/// The failure that is to be kept.
pub(crate) struct Failure {
    pub plan: Plan,
    pub property: String,
    pub failed: Failed,
    /// The scenario from which the plan was drawn, if it is still there.
    pub original: Option<Value>,
    /// The key `about` of the file.
    pub about: String,
}

pub(crate) struct KeepOptions<'a> {
    pub jobs: usize,
    pub budget: Budget,
    pub known: FindingList,
    pub interrupted: &'a AtomicBool,
    /// Gets the runs so far, and the events for one failure of the best scenario, several times a second.
    pub report: &'a (dyn Fn(u64, Option<u64>) + Sync),
}

/// A regression test.
pub(crate) struct KeptFile {
    pub text: String,
    pub kept: Kept,
    /// The core with which it was measured.
    pub core: Option<String>,
}

/// Makes the regression test. `None` if the scenario cannot do without its plant, or without its different cores.
pub(crate) fn keep(failure: &Failure, options: KeepOptions<'_>) -> Option<KeptFile> {
    let KeepOptions { jobs, budget, known, interrupted, report } = options;
    let shared = &Shared { phases: Phases::new(budget), runs: AtomicU64::new(0), cost: AtomicU64::new(0) };
    let (running, ended) = mpsc::channel::<()>();
    let sampler = Sampler {
        signature: &failure.failed.signature,
        core: failure.plan.cores.values().next().map(|core| without_settings(core, &known)),
        upgrade: failure.plan.upgrade.as_ref().map(|upgrade| without_settings(&upgrade.to, &known)),
        sweep: SweepSettings { jobs, known, plants: failure.plan.plants, ..SweepSettings::new(Vec::new(), 0) },
        workers: Workers::default(),
        runs: &shared.runs,
    };
    std::thread::scope(|scope| {
        let (began, _running) = (Instant::now(), running);
        scope.spawn(move || {
            while ended.recv_timeout(Duration::from_millis(100)) == Err(RecvTimeoutError::Timeout) {
                shared.phases.stop_overdue(began.elapsed(), interrupted.load(Ordering::Relaxed));
                report(
                    shared.runs.load(Ordering::Relaxed),
                    Some(shared.cost.load(Ordering::Relaxed)).filter(|it| *it > 0),
                );
            }
        });
        Search { failure, sampler, shared }.run()
    })
}

/// The state that the search shares with the thread that watches the time.
struct Shared {
    phases: Phases,
    runs: AtomicU64,
    /// The events for one failure of the best scenario; 0 until there is one.
    cost: AtomicU64,
}

struct Search<'a> {
    failure: &'a Failure,
    sampler: Sampler<'a>,
    shared: &'a Shared,
}

struct Candidate {
    named: Named,
    /// `None` for the original scenario, which has ranges.
    plan: Option<Plan>,
    rate: Rate,
}

impl Search<'_> {
    fn run(mut self) -> Option<KeptFile> {
        let mut best = self.race(self.starting_points())?;
        if best.rate.failed() > 0 && !self.is_demand_of_scenario() {
            self.improve(&mut best);
        }
        let is_enough = |rate: &Rate| rate.failed() >= FAILURES_MEASURED;
        let rate = self.sampler.extend(Rate::default(), &best.named, &self.shared.phases.measurement, &is_enough);
        let failure = self.failure.failed.signature.clone();
        let found_in = builds::of(self.sampler.core.as_deref()).pop().map(|build| build.name);
        let kept = Kept { failure, found_in, failed: rate.failed(), tried: rate.runs, runs: rate.runs_needed() };
        Some(KeptFile {
            text: file::text(best.named.scenario.root, &self.failure.about, &kept),
            kept,
            core: self.sampler.core,
        })
    }

    /// A changed scenario could miss its own conditions with any core.
    fn is_demand_of_scenario(&self) -> bool {
        is_demand(&self.failure.property)
    }

    /// The fallback comes first.
    fn starting_points(&self) -> Vec<Candidate> {
        let Failure { plan, failed, original, .. } = self.failure;
        let drawn = self.for_all_seeds(plan);
        let original = original.clone().and_then(|it| self.sampler.open(&file::of_original(it, &drawn)));
        let mut plans = vec![drawn.clone()];
        if !self.is_demand_of_scenario() {
            let mut short = drawn.clone();
            short.duration = short.duration.min(Duration::from_secs(failed.at.as_secs() * 2 + 2));
            short.dense.ends_early |= !failed.is_late;
            plans = Vec::from_iter([short.clone(), dense(&short)].into_iter().chain(self.shrunk()));
            plans.dedup();
        }
        let original = original.map(|named| Candidate { named, plan: None, rate: Rate::default() });
        original.into_iter().chain(plans.into_iter().filter_map(|plan| self.candidate(plan))).collect()
    }

    /// The smallest scenario that fails like the run: with conditions, and with its fixed times.
    fn shrunk(&self) -> Vec<Plan> {
        let options = ShrinkOptions { jobs: self.sampler.sweep.jobs, events_max: SHRINK_EVENTS_MAX };
        let phase = &self.shared.phases.shrinking;
        let Ok(shrunk) = shrink(&self.failure.plan, &options, phase.runs_max, &phase.stop, &|_| {}) else {
            return Vec::new();
        };
        self.shared.runs.store(shrunk.progress.runs, Ordering::Relaxed);
        let mut fixed = self.for_all_seeds(&shrunk.plan);
        fixed.dense.ends_early |= !self.failure.failed.is_late;
        fixed.steps.iter_mut().for_each(|step| round(step, Duration::from_millis(1)));
        let elections = conditions::elections(&shrunk.played.finished.outcome.trace);
        let relative =
            conditions::by_roles(&fixed.steps, fixed.voters, &elections).map(|steps| Plan { steps, ..fixed.clone() });
        relative.into_iter().chain([fixed]).filter(|plan| plan.steps.len() <= STEPS_MAX).collect()
    }

    /// The plan of a run with the settings that its seed drew for the core, and with only the waivers that any core needs.
    fn for_all_seeds(&self, plan: &Plan) -> Plan {
        let mut general = Plan { decisions: Decisions::new(), branches: Default::default(), ..plan.clone() };
        for core in general.cores.values_mut() {
            let (command, words) = split_settings(core);
            let given = words.into_iter().filter(|word| word.contains('=')).map(str::to_owned);
            let declared = builds::declared(core);
            let drawn = declared.draw(plan, core).into_iter().filter(|(name, _)| declared.has_range(name));
            let words = given.chain(drawn.map(|(name, value)| format!("{name}={value}")));
            *core = words.fold(command.to_owned(), |core, word| with_setting(&core, &word));
        }
        drop_waivers_of_cores(&mut general);
        // The judge leaves these out where a scenario expects another violation.
        let implied = check::judging(Subject::Steps)
            .filter(|it| self.failure.plan.expect.violates.as_ref().is_some_and(|name| name != it));
        general.waive.extend(implied.map(str::to_owned));
        general
    }

    /// A changed scenario does not demand that its conditions come true.
    fn candidate(&self, mut plan: Plan) -> Option<Candidate> {
        if !self.is_demand_of_scenario() {
            (plan.until, plan.expect.leader_changes, plan.expect.longest_outage) = (None, None, None);
            waive_demands(&mut plan);
        }
        Some(Candidate { named: self.sampler.open(&file::of_plan(&plan))?, plan: Some(plan), rate: Rate::default() })
    }

    fn extend(&mut self, candidate: &mut Candidate, is_enough: &(dyn Fn(&Rate) -> bool + Sync)) {
        let rate = std::mem::take(&mut candidate.rate);
        candidate.rate = self.sampler.extend(rate, &candidate.named, &self.shared.phases.search, is_enough);
    }

    /// Gives all the same number of events, and doubles it until one has failed often enough. Fixed times count as twice as dear,
    /// because they depend on the core's timing.
    fn race(&mut self, mut all: Vec<Candidate>) -> Option<Candidate> {
        let mut events = RACE_EVENTS_MIN;
        while all.iter().map(|it| it.rate.failed()).max()? < FAILURES_RACED && !self.is_over() {
            all.iter_mut()
                .for_each(|it| self.extend(it, &|rate| rate.events >= events || rate.failed() >= FAILURES_RACED));
            events = events.saturating_mul(2);
        }
        let has_times =
            |it: &Candidate| it.plan.iter().flat_map(|plan| &plan.steps).any(|step| step.trigger.at.is_some());
        all.into_iter().min_by_key(|it| it.rate.cost().saturating_mul(1 + u64::from(has_times(it))))
    }

    fn improve(&mut self, best: &mut Candidate) {
        self.extend(best, &|rate| rate.failed() >= FAILURES_COMPARED);
        self.shared.cost.store(best.rate.cost(), Ordering::Relaxed);
        if best.plan.is_none() {
            let drawn = |seed: &u64| self.for_all_seeds(&plan_for(&best.named, *seed, self.failure.plan.plants));
            Vec::from_iter(best.rate.failing.iter().map(drawn))
                .into_iter()
                .any(|plan| self.challenge(best, plan, best.rate.cost()));
        }
        let mut lowest = best.rate.cost();
        for Pass { propose, cost_percent_max } in std::iter::repeat_n(PASSES, ROUNDS).flatten() {
            let mut rejected = 0;
            while let Some(plan) = best.plan.as_ref().filter(|_| !self.is_over())
                && let Some(proposal) = propose(plan, &self.failure.failed).into_iter().nth(rejected)
            {
                // Small losses must not add up.
                let limit = (best.rate.cost() * cost_percent_max / 100).min(lowest * 3 / 2);
                rejected += usize::from(!self.challenge(best, proposal, limit));
                lowest = lowest.min(best.rate.cost());
            }
        }
    }

    /// Takes a proposal if a failure costs at most so many events. Its runs end as soon as it is a few failures behind.
    fn challenge(&mut self, best: &mut Candidate, proposal: Plan, limit: u64) -> bool {
        let Some(mut other) = self.candidate(proposal).filter(|other| other.plan != best.plan) else { return false };
        self.extend(&mut other, &|rate| {
            rate.failed() >= FAILURES_COMPARED || rate.events > (rate.failed() + 3) * limit
        });
        let is_better = other.rate.failed() >= FAILURES_COMPARED && other.rate.cost() <= limit;
        if is_better {
            // A winner was often lucky.
            self.extend(&mut other, &|rate| rate.failed() >= FAILURES_COMPARED * 2);
        }
        let stays_better = is_better && other.rate.cost() <= limit;
        if stays_better {
            self.shared.cost.store(other.rate.cost(), Ordering::Relaxed);
            *best = other;
        }
        stays_better
    }

    fn is_over(&self) -> bool {
        !self.shared.phases.search.allows_run(self.shared.runs.load(Ordering::Relaxed))
    }
}

/// The core without the settings that go into the file, and without the workarounds that a sweep adds by itself.
fn without_settings(core: &str, known: &FindingList) -> String {
    let (command, words) = split_settings(core);
    let is_cure = |word: &str| known.findings.iter().any(|finding| finding.cure.as_deref() == Some(word));
    let own = words.into_iter().filter(|word| !word.contains('=') && !is_cure(word));
    own.fold(command.to_owned(), |core, word| with_setting(&core, word))
}

const SHRINK_EVENTS_MAX: u64 = 3_000_000;

/// A longer script is not readable.
const STEPS_MAX: usize = 30;

const RACE_EVENTS_MIN: u64 = 10_000;

const FAILURES_RACED: u64 = 5;

const FAILURES_COMPARED: u64 = 10;

const FAILURES_MEASURED: u64 = 40;

/// How often the search goes through all kinds of change.
const ROUNDS: usize = 2;
