//! Runs many seeds of many scenarios on several threads.
//!
//! The scenarios take turns by their weights, so an interrupted sweep has made its share of each. Runs are not
//! recorded, unless all results are kept. The smallest seed of each kind of failure is run again with a recording. That
//! changes nothing in a run, so the second run must have the same digest. A thread makes one run at a time, or several in
//! turn if another core than kraftbed's plays nodes.
//!
//! At the time limit, runs get five more seconds, and are then undecided. `admission` begins none that is likely to need more.
//! A core that is silent for five seconds leaves all its runs undecided, up to 16; the first has its standard error.
#![expect(clippy::disallowed_types, reason = "campaigns bring threads and clocks")]

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use crate::adapters::{self, builds, runner};
use crate::campaign::admission::{Admission, on_threads};
use crate::campaign::attempts::{Made, run_with_cures};
use crate::campaign::judged;
use crate::campaign::known::met::LastRun;
use crate::campaign::known::{FindingList, Tally};
use crate::campaign::library::Named;
use crate::campaign::main_faults;
use crate::campaign::real_runs::RealRuns;
use crate::campaign::replay::record;
use crate::campaign::schedule::Schedule;
use crate::campaign::store::files::WriteError;
use crate::check::counter::Counter;
use crate::check::{Details, Violation};
use crate::outcome::missed::MissedStep;
use crate::outcome::{Outcome, Verdict};
use crate::plant::Plants;
use crate::report::availability::conditions::RunFigures;
use crate::report::index::baseline::{Baseline, LaterScenario};
use crate::report::index::{Run, RunFailure, count_pairs, digest_of};
use crate::report::schema::flags::RunFlags;
use crate::report::schema::sweep::KnownViolation;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::fault::Severity;
use crate::sim::adapter_protocol::turns::in_turn;
use crate::sim::{Finished, RunOptions};
use crate::trace::states::NodeStates;

/// The settings of a sweep. The default of a new field must turn its feature off.
#[derive(Debug, Default)]
pub struct SweepSettings {
    /// The scenarios, in the order in which runs are dealt.
    pub scenarios: Vec<Named>,
    /// Runs in all.
    pub seeds: u64,
    /// The first seed.
    pub seed_base: u64,
    /// Threads.
    pub jobs: usize,
    /// This share of the runs: `(m, n)` is the m-th of n, from 1.
    pub partition: (u64, u64),
    /// Begin no run after this, nor one that is unlikely to end in time. A run that must be stopped is undecided.
    pub time_limit: Option<Duration>,
    /// Begin no run after so many failed.
    pub failures_max: Option<u64>,
    /// A run that is not over after so many events is undecided.
    pub events_max: Option<u64>,
    /// Planted bugs, beside the scenarios' own.
    pub plants: Plants,
    /// Findings of the core that are counted apart.
    pub known: FindingList,
    /// The options of the command, for results and printed commands.
    pub flags: RunFlags,
    /// An earlier sweep. Failures like its own do not count for `failures_max`, and are recorded last.
    pub baseline: Option<Baseline>,
    /// This share of passing runs is run twice: numerator and denominator.
    pub check_determinism: (u64, u64),
    /// Record every run and write its folder below this one; otherwise only failures are recorded, and none is written.
    pub keep_all_below: Option<PathBuf>,
    /// Real nodes play the runs, in the place of the simulator.
    pub real: Option<RealRuns>,
    #[cfg(test)]
    pub(crate) made_up: Option<crate::campaign::attempts::MadeUpRuns>,
}

impl SweepSettings {
    /// So many runs from seed 1 on, on one thread, without limits.
    pub fn new(scenarios: Vec<Named>, seeds: u64) -> SweepSettings {
        let (partition, check_determinism) = ((1, 1), (0, 1));
        SweepSettings { scenarios, seeds, seed_base: 1, jobs: 1, partition, check_determinism, ..Default::default() }
    }

    /// How many runs take turns on a thread. A foreign core answers the questions of several runs at once. Where all
    /// results are kept, each run is alone, because otherwise the core's standard error would mix the runs.
    fn worlds_each(&self) -> u64 {
        let scenarios = self.scenarios.iter().filter(|_| self.keep_all_below.is_none());
        let cores = BTreeSet::from_iter(scenarios.flat_map(|named| named.scenario.cores()));
        builds::worlds_at_once(cores, WORLDS_EACH)
    }

    /// Whether the baseline has a failure like that of this run.
    pub fn is_in_baseline(&self, run: &Run) -> bool {
        let Some((baseline, failure)) = self.baseline.as_ref().zip(run.trouble.as_deref()) else { return false };
        let Named { path, scenario, .. } = &self.scenarios[run.scenario];
        baseline.has(failure, LaterScenario { path, hash: scenario.hash(), is_kept: scenario.kept.is_some() })
    }

    /// The runs of all shares. They are fewer than `seeds` if every scenario pins its seed.
    pub fn runs(&self) -> u64 {
        Schedule::new(&self.scenarios, self.seeds, self.seed_base, (1, 1)).runs()
    }

    /// How each run is run, if it is not recorded.
    pub fn run(&self) -> RunOptions {
        RunOptions { events_max: self.events_max, ..RunOptions::default() }
    }
}

/// One way to fail, and the smallest seed that does.
#[derive(Debug)]
#[non_exhaustive]
pub struct Failure {
    /// The scenario of the smallest seed; of several, the first by path.
    pub named: Named,
    /// The smallest seed.
    pub seed: u64,
    /// The digest of its run in the sweep.
    pub digest: u64,
    pub property: String,
    /// The violation of the smallest seed, as data.
    pub details: Option<Details>,
    /// Equal for failures that probably have the same cause.
    pub signature: String,
    /// Whether the scenarios expect it of their planted bugs.
    pub is_as_expected: bool,
    /// How many runs failed this way.
    pub count: u64,
    /// How many of them there were of each scenario.
    pub runs_of: BTreeMap<String, u64>,
    /// The recorded run of the smallest seed.
    pub finished: Option<Finished>,
}

/// The runs of an unexpected failure that have its lowest severity.
pub struct Mildest {
    pub severity: Severity,
    pub failure: Failure,
    /// Those of its recorded run.
    pub states: NodeStates,
}

impl Mildest {
    /// Whether these runs belong to that group.
    pub fn is_in(&self, group: &Failure) -> bool {
        !group.is_as_expected && group.signature == self.failure.signature
    }

    /// Whether one of them has the smallest seed of that group.
    pub fn is_smallest_of(&self, group: &Failure) -> bool {
        self.is_in(group) && (group.seed, &group.named.path) == (self.failure.seed, &self.failure.named.path)
    }
}

/// The runs of a sweep, counted.
#[derive(Debug, Default)]
pub struct SweptRuns {
    /// Runs that ended.
    pub runs: u64,
    /// Runs in which nothing forbidden was seen.
    pub passed: u64,
    /// Runs with a violation that no scenario expects of its planted bug.
    pub failed: u64,
    /// Runs with one that the scenario expects.
    pub caught: u64,
    /// Runs that the checker could not decide.
    pub undecided: u64,
    /// Whether a limit or a signal ended the sweep early.
    pub partial: bool,
    /// Simulated events.
    pub events: u64,
    /// Frames delivered.
    pub messages: u64,
    /// Client operations that ended.
    pub operations: u64,
    /// Virtual time of all runs.
    pub virtual_time: Duration,
    /// Real time.
    pub wall: Duration,
    /// Wrapping sum over runs, independent of order, jobs and partition.
    pub digest: u64,
    /// How often each mark was reached: `property:NAME`, `note:NAME`, `left:ROLE`, `fault:KIND`.
    pub exercised: BTreeMap<String, u64>,
    /// The number of injected faults, by kind.
    pub doses: BTreeMap<Fault, u64>,
    /// Runs of each scenario, by its path.
    pub runs_of: BTreeMap<String, u64>,
    /// The time from the end of the faults until the cluster was quiet, of every run that came so far.
    pub settle_times: Vec<Duration>,
    /// Ways to fail, the most frequent first.
    pub failures: Vec<Failure>,
    /// A seed that came out differently the second time: scenario, seed, both digests.
    pub nondeterminism: Option<(String, u64, u64, u64)>,
    /// The smallest undecided seed, with its scenario's path and the reason.
    pub first_undecided: Option<(u64, String, String)>,
    /// Known findings. A run that ended in one was made again with its cure, and the result of the last run counts.
    pub known: Tally,
    /// Every run, in the order in which they ended. Their replay lines are empty: `index::of` fills them in.
    pub made: Vec<Run>,
    /// The number of runs that had both of two kinds of fault.
    pub pairs: BTreeMap<(String, String), u64>,
    /// The first run in which kraftbed itself panicked, by the scenario's path and the seed; it ends the sweep.
    pub panicked: Option<(String, u64)>,
    /// The first folder that could not be written; it ends the sweep.
    pub unwritten: Option<WriteError>,
}

/// How far a sweep is.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Progress {
    /// Runs that ended.
    pub done: u64,
    /// Runs to do.
    pub total: u64,
    /// Runs that failed.
    pub failed: u64,
    /// Virtual time so far.
    pub virtual_time: Duration,
}

/// The news of a sweep that is under way. A run is named by its scenario and its seed.
pub enum Update<'a> {
    /// A run has ended.
    Progress(Progress),
    /// Neither the scenario nor the baseline expects this failure.
    Failed(&'a Named, u64, &'a RunFailure),
    /// The run has met known findings, and this is the scenario with their workarounds.
    Cured(&'a Named, u64),
    Warned(&'a Named, u64, &'a [Violation]),
    Measured(&'a Named, u64, &'a RunFigures),
    /// Steps of this seed did not do all that they should.
    Missed(&'a Named, u64, &'a [MissedStep]),
    /// The first seed that has come out differently the second time.
    Nondeterministic(&'a Named, u64),
    Undecided(&'a Named, &'a Finished, &'a NodeStates),
    /// The recorded replay of a failed run is undecided, or has another digest. `difference` describes the first differing step.
    OtherReplay {
        named: &'a Named,
        finished: &'a Finished,
        states: &'a NodeStates,
        difference: Option<String>,
    },
    /// The sweep keeps all runs, and this one has another folder than the usual one.
    OtherFolder(&'a Named, u64, &'a Path),
    /// A signal has stopped this run, so it does not count.
    Unfinished(&'a Named, u64),
}

/// Runs a sweep. `interrupted` ends it early. The states are those of the first failures. The mildest runs are not recorded yet.
pub fn run_sweep(
    options: &SweepSettings,
    interrupted: &AtomicBool,
    report: &(dyn Fn(Update<'_>) + Sync),
) -> (SweptRuns, Vec<NodeStates>, Vec<Mildest>) {
    let began = Instant::now();
    let deal = Schedule::new(&options.scenarios, options.seeds, options.seed_base, options.partition);
    let total = deal.runs();
    let threads = u64::try_from(options.jobs.max(1)).unwrap_or(u64::MAX).min(total);
    let shared = Shared::default();
    let sweeper = Sweeper {
        options,
        interrupted,
        report,
        deal,
        total,
        // No thread takes the work of another.
        worlds: options.worlds_each().min(total.div_ceil(threads.max(1))),
        next: AtomicU64::new(0),
        failed_anew: AtomicU64::new(0),
        has_misfit: AtomicBool::new(false),
        shared: &shared,
    };
    let limit = options.time_limit.and_then(|limit| began.checked_add(limit));
    // A thread that panicked has noted its run.
    on_threads(0..threads, limit, &|_, admission| in_turn((0..sweeper.worlds).map(|_| sweeper.work(admission))));
    let (mut sweep, failures) = shared.into_inner().expect("invariant: no run panics while it counts");
    let (failures, mildest) = in_order(failures, &sweep.made, options);
    sweep.failures = failures;
    let states = sweep.record_failures(options, report);
    judged::count_missing_evidence(&mut sweep, options);
    sweep.partial |= sweep.runs < total;
    sweep.wall = began.elapsed();
    (sweep, states, mildest)
}

/// The state that the threads of a sweep share.
struct Sweeper<'a> {
    options: &'a SweepSettings,
    interrupted: &'a AtomicBool,
    report: &'a (dyn Fn(Update<'_>) + Sync),
    deal: Schedule<'a>,
    /// The number of runs in `deal`.
    total: u64,
    /// The number of runs that take turns on a thread.
    worlds: u64,
    /// The number of the next run to begin.
    next: AtomicU64,
    /// The failed runs that are not like a failure of the baseline.
    failed_anew: AtomicU64,
    /// Whether an adapter does not fit the build of its core.
    has_misfit: AtomicBool,
    shared: &'a Shared,
}

impl Sweeper<'_> {
    /// Makes one run after another, until none is left or the sweep ends early.
    async fn work(&self, admission: &Admission) {
        let lock = || self.shared.lock().expect("invariant: no run panics while it counts");
        while admission.admit().await
            && let Some((scenario, seed)) = self.deal.run(self.next.fetch_add(1, Ordering::Relaxed))
        {
            if self.is_over(&lock().0) {
                lock().0.partial = true;
                return;
            }
            let named = &self.options.scenarios[scenario];
            let _underway = RunUnderway { named, seed, shared: self.shared };
            let ((cured, violations), cost) =
                admission.run(run_with_cures(named, seed, self.options, self.interrupted)).await;
            let wall_ms = u64::try_from(cost.as_millis()).unwrap_or(u64::MAX);
            let (sweep, failures) = &mut *lock();
            let Some(cured) = cured else {
                sweep.partial = true;
                return (self.report)(Update::Unfinished(named, seed));
            };
            sweep.known.note(&cured.named, seed, &cured.found);
            note_failure(failures, &cured.named, &cured.made.outcome);
            self.count(sweep, scenario, cured, &violations, wall_ms);
            let (done, failed, virtual_time) = (sweep.runs, sweep.failed, sweep.virtual_time);
            (self.report)(Update::Progress(Progress { done, total: self.total, failed, virtual_time }));
        }
    }

    /// Adds a run of this scenario to the sweep, and to the counts that can end it early.
    fn count(
        &self,
        sweep: &mut SweptRuns,
        scenario: usize,
        cured: LastRun<'_, Made>,
        violations: &[Violation],
        wall_ms: u64,
    ) {
        let LastRun { named, made, found } = cured;
        let failed = sweep.failed;
        if made.digests.is_some() && sweep.nondeterminism.is_none() {
            (self.report)(Update::Nondeterministic(&named, made.outcome.seed));
        }
        if let Cow::Owned(cured) = &named {
            (self.report)(Update::Cured(cured, made.outcome.seed));
        }
        if !made.missed_steps.is_empty() {
            (self.report)(Update::Missed(&named, made.outcome.seed, &made.missed_steps));
        }
        if !made.warnings.is_empty() {
            (self.report)(Update::Warned(&named, made.outcome.seed, &made.warnings));
        }
        if let Some(measured) = &made.availability {
            (self.report)(Update::Measured(&named, made.outcome.seed, measured));
        }
        sweep.count(&named, &made);
        judged::count_run(&mut sweep.exercised, &made.outcome, violations, (&self.options.known, &found));
        let entry = run_made(scenario, &made.outcome, self.options.known.violations(found), wall_ms);
        let has_failed_anew = sweep.failed > failed && !self.options.is_in_baseline(&entry);
        if let Some(failure) = entry.trouble.as_deref().filter(|_| has_failed_anew) {
            self.failed_anew.fetch_add(1, Ordering::Relaxed);
            (self.report)(Update::Failed(&named, entry.seed, failure));
        } else if adapters::misfit(&made.outcome).is_some() {
            self.has_misfit.store(true, Ordering::Relaxed);
        } else if let Some((finished, states)) = made.undecided.as_deref() {
            (self.report)(Update::Undecided(&named, finished, states));
        }
        sweep.made.push(entry);
        match made.other_folder {
            Ok(Some(folder)) => (self.report)(Update::OtherFolder(&named, made.outcome.seed, &folder)),
            Ok(None) => {}
            Err(error) => _ = sweep.unwritten.get_or_insert(error),
        }
    }

    /// Whether no further run may begin.
    fn is_over(&self, sweep: &SweptRuns) -> bool {
        self.options.failures_max.is_some_and(|most| self.failed_anew.load(Ordering::Relaxed) >= most)
            || self.has_misfit.load(Ordering::Relaxed)
            || self.interrupted.load(Ordering::Relaxed)
            || sweep.panicked.is_some()
            || sweep.unwritten.is_some()
    }
}

/// Unexpected failures first. Among them, those that the baseline lacks; then the most frequent. The mildest runs of the
/// unexpected ones have the same order, except that their severity counts before the frequency.
fn in_order(groups: Groups, made: &[Run], options: &SweepSettings) -> (Vec<Failure>, Vec<Mildest>) {
    let (mut failures, mut mildest) = (Vec::new(), Vec::new());
    for ((.., severity), failure) in groups {
        match severity {
            None => failures.push(failure),
            Some(severity) => mildest.push(Mildest { severity, failure, states: NodeStates::default() }),
        }
    }
    mildest.dedup_by(|harsher, milder| harsher.failure.signature == milder.failure.signature);
    let unseen = made.iter().filter(|run| !options.is_in_baseline(run));
    let unseen: BTreeSet<&String> = unseen.filter_map(|run| run.trouble.as_ref()?.signature.as_ref()).collect();
    let rank =
        |it: &Failure| (it.is_as_expected, !unseen.contains(&it.signature), Reverse(it.count), it.signature.clone());
    failures.sort_by_cached_key(rank);
    let place = |it: &Mildest| failures.iter().position(|group| it.is_in(group));
    mildest.sort_by_cached_key(|it| (!unseen.contains(&it.failure.signature), it.severity, place(it)));
    (failures, mildest)
}

/// The plan of a scenario with a seed and additional planted bugs, as the cores that play it can play it.
pub(crate) fn plan_for(named: &Named, seed: u64, plants: Plants) -> Plan {
    let mut plan = named.scenario.plan(seed, &named.name);
    plan.plants = plants.each().fold(plan.plants, Plants::and);
    runner::fit(plan)
}

/// A sweep so far, and its failures.
type Shared = Mutex<(SweptRuns, Groups)>;

/// Failures by whether they are expected, by signature, and by severity. The group without a severity has the runs of all.
type Groups = BTreeMap<(bool, String, Option<Severity>), Failure>;

/// A run that has begun. If it panics, it ends the sweep, which still gives the results of all other runs.
struct RunUnderway<'a> {
    named: &'a Named,
    seed: u64,
    shared: &'a Shared,
}

impl Drop for RunUnderway<'_> {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let mut shared = self.shared.lock().unwrap_or_else(PoisonError::into_inner);
            shared.0.panicked.get_or_insert_with(|| (self.named.path.clone(), self.seed));
            shared.0.partial = true;
        }
    }
}

fn note_failure(failures: &mut Groups, named: &Named, outcome: &Outcome) {
    let Verdict::Violated(violation) = &outcome.verdict else { return };
    let signature = outcome.signature().unwrap_or_default();
    let is_as_expected = outcome.as_expected(named.scenario.expect()) == Some(true);
    let own = (!is_as_expected).then(|| Some(Severity::of(outcome)));
    for severity in [None].into_iter().chain(own) {
        let failure = failures.entry((is_as_expected, signature.clone(), severity)).or_insert_with(|| Failure {
            named: named.clone(),
            seed: outcome.seed,
            digest: outcome.digest,
            property: violation.property.to_owned(),
            details: outcome.details().cloned(),
            signature: signature.clone(),
            is_as_expected,
            count: 0,
            runs_of: BTreeMap::new(),
            finished: None,
        });
        failure.count += 1;
        *failure.runs_of.entry(named.name.clone()).or_default() += 1;
        // Runs end in any order, so equal seeds are told apart by what does not depend on it.
        if (outcome.seed, &named.path) < (failure.seed, &failure.named.path) {
            failure.named = named.clone();
            failure.seed = outcome.seed;
            failure.digest = outcome.digest;
            failure.details = outcome.details().cloned();
        }
    }
}

/// The entry of a run in the index.
pub(crate) fn run_made(scenario: usize, outcome: &Outcome, known: Vec<KnownViolation>, wall_ms: u64) -> Run {
    let trouble = match &outcome.verdict {
        Verdict::Passed => None,
        Verdict::Violated(violation) => Some((Some(violation.property.to_owned()), violation.message.clone())),
        Verdict::Undecided(why) => Some((None, why.clone())),
    };
    let trouble = trouble.map(|(property, message)| {
        let (details, signature) = (outcome.details().cloned(), outcome.signature());
        Box::new(RunFailure { property, details, message, signature, replay: String::new() })
    });
    let (seed, digest, events) = (outcome.seed, outcome.digest, outcome.events);
    Run { scenario, seed, exit: outcome.exit(), digest, events, wall_ms, trouble, known }
}

impl SweptRuns {
    fn count(&mut self, named: &Named, Made { outcome, digests, .. }: &Made) {
        self.runs += 1;
        match outcome.verdict {
            Verdict::Passed => self.passed += 1,
            Verdict::Violated(_) if outcome.as_expected(named.scenario.expect()) == Some(true) => self.caught += 1,
            Verdict::Violated(_) => self.failed += 1,
            Verdict::Undecided(ref why) => {
                self.undecided += 1;
                let this = (outcome.seed, named.path.clone(), why.clone());
                self.first_undecided = self.first_undecided.take().into_iter().chain([this]).min();
            }
        }
        self.events += outcome.events;
        self.messages += outcome.messages;
        self.operations += outcome.operations;
        self.virtual_time += outcome.virtual_time;
        *self.runs_of.entry(named.path.clone()).or_default() += 1;
        self.settle_times.extend(outcome.settled_in);
        self.digest = self.digest.wrapping_add(digest_of(named.scenario.hash(), outcome.seed, outcome.digest));
        for (what, count) in &outcome.exercised {
            *self.exercised.entry(what.clone()).or_default() += count;
        }
        for (&kind, count) in &outcome.doses {
            *self.doses.entry(kind).or_default() += count;
            Counter::Fault.add(&mut self.exercised, kind.name(), *count);
        }
        main_faults::count_run(&mut self.exercised, &named.scenario, outcome);
        count_pairs(&mut self.pairs, &outcome.faults().map(|(name, _)| name).collect());
        if let Some((first, second)) = *digests {
            self.nondeterminism.get_or_insert((outcome.scenario.clone(), outcome.seed, first, second));
        }
    }

    /// Records the smallest seed of the first ways to fail.
    fn record_failures(&mut self, options: &SweepSettings, report: &dyn Fn(Update<'_>)) -> Vec<NodeStates> {
        let first = self.failures.iter_mut().take(RECORDED_MAX);
        first.map_while(|failure| record(failure, &mut self.nondeterminism, options, report)).collect()
    }

    /// Records the first of the mildest runs, except those that are recorded as the smallest seed of their group.
    pub(crate) fn record_mildest(
        &mut self,
        mildest: &mut [Mildest],
        options: &SweepSettings,
        report: &dyn Fn(Update<'_>),
    ) {
        for mildest in mildest.iter_mut().take(RECORDED_MAX) {
            if !self.failures.iter().take(RECORDED_MAX).any(|group| mildest.is_smallest_of(group)) {
                let Some(states) = record(&mut mildest.failure, &mut self.nondeterminism, options, report) else {
                    return;
                };
                mildest.states = states;
            }
        }
    }
}

/// The number of runs that take turns on a thread if another core plays nodes.
pub const WORLDS_EACH: u64 = 16;

/// The number of kinds of failure that are recorded. The others have only a replay line.
const RECORDED_MAX: usize = 8;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;

    /// The other threads may have made runs for hours, whose results must not be lost.
    #[test]
    fn a_run_that_panics_leaves_the_results_of_the_others() {
        let text = r#"{"about": "Calm.", "version": 1, "voters": 1}"#;
        let scenario = Scenario::parse("calm.json", text, &[]).expect("a scenario");
        let named = Named { name: "calm".to_owned(), path: "calm.json".to_owned(), scenario };
        let shared = Shared::new((SweptRuns { failed: 1, ..SweptRuns::default() }, BTreeMap::new()));
        let run = |is_sound: bool| {
            let _underway = RunUnderway { named: &named, seed: 7, shared: &shared };
            assert!(is_sound, "the simulator panics");
        };
        std::thread::scope(|scope| assert!(scope.spawn(|| run(false)).join().is_err()));
        let (sweep, _) = shared.into_inner().expect("it can be read");
        assert_eq!((sweep.failed, sweep.partial, sweep.panicked), (1, true, Some(("calm.json".to_owned(), 7))));
    }
}
