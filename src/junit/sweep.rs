//! Runs each test calmly and then with its seeds, on the threads of a sweep. Each thread has a JVM.
//!
//! The tests take turns, so a time limit leaves all with about as many seeds. The first seed decides their order, so short
//! sweeps with different seeds reach different tests. A fresh JVM repeats and records the first failure of each kind.
//! Without a limit, the results do not depend on the number of JVMs.
#![expect(clippy::disallowed_types, reason = "a sweep has threads and a clock")]

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use crate::adapters::build::junit::subject::Subject;
use crate::adapters::processes::limits;
use crate::campaign::admission::order::Shuffler;
use crate::campaign::admission::{Admission, on_threads};
use crate::campaign::store::build;
use crate::campaign::store::files::WriteError;
use crate::digest::Digest;
use crate::junit::discovery::Found;
use crate::junit::jvm::{Jvm, Request};
use crate::junit::results::{Results, RunResult, TestResult, Trouble, VERSION, Verdict};
use crate::junit::run::{CALM, Ending, Outcome, Run, Size, Test};
use crate::junit::saved::{self, Saved};
use crate::junit::{judged, story};
use crate::report::index::baseline::Baseline;
use crate::sim::adapter_protocol::turns::wait;
use crate::sort::Sort;

/// The user's choices.
pub(crate) struct Settings<'a> {
    pub subject: &'a Subject,
    pub seeds: Range<u64>,
    pub jobs: usize,
    /// The m-th of n shares.
    pub share: (u64, u64),
    pub deadline: Option<Instant>,
    pub failures_max: Option<u64>,
    /// Failures like its own are not announced, and do not count for `failures_max`.
    pub baseline: Option<&'a Baseline>,
    /// The share of runs that a second JVM repeats, as a fraction.
    pub repeated: (u64, u64),
    pub log_level: &'a str,
    /// Above the folders of single runs.
    pub folder: &'a Path,
    pub interrupted: &'a AtomicBool,
    /// The command that replays a test with a seed.
    pub replay: &'a (dyn Fn(&str, u64) -> String + Sync),
    pub on_run: &'a (dyn Fn(Progress<'_>) + Sync),
}

/// The state after one more run.
pub(crate) struct Progress<'a> {
    pub runs: u64,
    /// It grows while the invocations of parameterized tests are found.
    pub planned: u64,
    pub failed_tests: u64,
    /// The name of a test, and its failure of a new kind.
    pub news: Option<(&'a str, &'a Trouble)>,
}

struct Sweep<'a> {
    settings: &'a Settings<'a>,
    /// The share of the seeds that this sweep runs.
    share_of_seeds: (u64, u64),
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    results: Results,
    runs: u64,
    planned: u64,
    failed: BTreeSet<String>,
    unwritten: Option<WriteError>,
}

/// The tests of one module.
struct Batch {
    /// Each thread takes one. They run only during the turn of this module.
    jvms: Vec<Jvm>,
    /// The selected tests that have had no calm run.
    waiting: Vec<Test>,
    /// The invocations that get seeds, each with the size of its calm run.
    ready: Vec<(Test, Size)>,
    seeds_begun: usize,
}

/// One thread.
struct Worker<'a> {
    jvm: &'a mut Jvm,
    admission: &'a Admission,
}

/// Each module has a JVM, which may be warm. Also returns the error of a folder that could not be written.
pub(crate) fn run(settings: &Settings<'_>, modules: Vec<(Jvm, Found)>) -> (Results, Option<WriteError>) {
    let ((m, n), date) = (settings.share, settings.subject.date());
    let names = Vec::from_iter(modules.iter().flat_map(|(_, found)| &found.tests).map(Test::name));
    let results = Results {
        version: VERSION,
        kraftbed: build::name().to_owned(),
        sweep: format!("{:#018x}", Digest::of(format!("{names:?} {:?} {date}", settings.seeds).as_bytes())),
        shares: ([m].into(), n),
        date: Some(date),
        ..Results::default()
    };
    // Each share needs the calm runs of its tests, so shares divide the seeds only if there are too few tests.
    let (of_tests, share_of_seeds) = if names.len() as u64 >= n { ((m, n), (1, 1)) } else { ((1, 1), (m, n)) };
    let own = BTreeSet::from_iter(share(BTreeSet::from_iter(names).into_iter(), of_tests));
    let sweep = Sweep { settings, share_of_seeds, state: Mutex::new(State { results, ..State::default() }) };
    let mut batches = Vec::from_iter(modules.into_iter().map(|(jvm, found)| sweep.plan(jvm, found, &own)));
    Shuffler::new(settings.seeds.start, OF_MODULES).shuffle(&mut batches);
    sweep.take_turns(&mut batches);
    for Batch { mut jvms, ready, .. } in batches {
        // In reverse order, each run follows other runs than before.
        let repeated = sweep.to_repeat(&ready);
        jvms.truncate(repeated.len().div_ceil(RUNS_OF_JVM_MIN));
        sweep.work(&mut jvms, &mut repeated.into_iter().rev(), &|worker, request| sweep.play(worker, request));
    }
    let State { mut results, unwritten, failed, .. } = sweep.state.into_inner().unwrap_or_else(PoisonError::into_inner);
    // A share may not know that its failures are old, and the undivided sweep would then have gone on.
    let has_reached_max_fail = settings.failures_max.is_some_and(|most| failed.len() as u64 >= most);
    if results.is_partial && (has_reached_max_fail || settings.interrupted.load(Ordering::Relaxed)) {
        results.interrupted_shares.insert(m);
    }
    (results, unwritten)
}

fn share<T>(all: impl Iterator<Item = T>, (m, n): (u64, u64)) -> impl Iterator<Item = T> {
    all.skip(m as usize - 1).step_by(n as usize)
}

fn requests(tests: &[(Test, Size)], seeds: impl Iterator<Item = u64>) -> impl Iterator<Item = Request<'_>> {
    let of = move |seed| tests.iter().map(move |(test, calm)| Request { seed, calm: *calm, ..Request::calm(test) });
    seeds.take_while(|_| !tests.is_empty()).flat_map(of)
}

impl Sweep<'_> {
    /// Enters the module's tests of this share into the results, so that a test without a run is listed, too.
    fn plan(&self, first: Jvm, found: Found, own: &BTreeSet<String>) -> Batch {
        for (class, message) in found.unreadable {
            let test = Test { class, method: "*".to_owned(), ..Test::default() };
            self.keep(Request::calm(&test), Run { message, ..Run::default() }, 0);
        }
        let mut waiting = Vec::from_iter(found.tests.into_iter().filter(|test| own.contains(&test.name())));
        Shuffler::new(self.settings.seeds.start, OF_TESTS).shuffle(&mut waiting);
        let (runs, jobs) = (self.runs_of(waiting.len()), self.settings.jobs.max(1));
        let first = if runs / jobs as u64 > QUICK_RUNS_MAX { first.optimizing() } else { first };
        let others = Vec::from_iter((1..jobs).map(|_| first.sibling()));
        let mut state = self.state();
        state.planned = state.planned.saturating_add(runs);
        state.results.left_out.extend(found.left_out);
        state.results.tests.extend(waiting.iter().map(|test| (test.name(), TestResult::default())));
        Batch { jvms: [first].into_iter().chain(others).collect(), waiting, ready: Vec::new(), seeds_begun: 0 }
    }

    /// Under a time limit, each module gets an equal part of the remaining time. The first round uses only half of each part,
    /// so that slow modules at the end get their first seed, too.
    fn take_turns(&self, batches: &mut [Batch]) {
        let (mut open, mut parts_of_module) = (Vec::from_iter(batches), 2);
        while !open.is_empty() && !self.state().results.is_partial {
            let has_rivals = open.len() > 1;
            for (left, batch) in (1..=open.len() as u32).rev().zip(&mut open) {
                let (now, deadline) = (Instant::now(), self.settings.deadline.filter(|_| has_rivals));
                self.take_turn(
                    batch,
                    deadline.map(|it| now + it.saturating_duration_since(now) / (left * parts_of_module)),
                );
            }
            open.retain(|batch| !batch.ready.is_empty() && batch.seeds_begun < self.seed_count());
            parts_of_module = 1;
        }
    }

    /// Makes the missing calm runs, one seed, and further seeds until the end of the turn.
    fn take_turn(&self, Batch { jvms, waiting, ready, seeds_begun }: &mut Batch, end: Option<Instant>) {
        let found = Mutex::new(&mut *ready);
        self.work(jvms, &mut waiting.drain(..), &|worker, test| {
            let invocations = self.run_calmly(worker, &test);
            found.lock().unwrap_or_else(PoisonError::into_inner).extend(invocations);
        });
        ready.sort_stable_by_key(|(test, _)| test.name());
        Shuffler::new(self.settings.seeds.start, OF_TESTS).shuffle(ready);
        let seeds = share(self.settings.seeds.clone(), self.share_of_seeds).skip(*seeds_begun).enumerate();
        let seeds = seeds.take_while(|(place, _)| *place == 0 || end.is_none_or(|end| Instant::now() < end));
        let seeds = seeds.map(|(_, seed)| seed).inspect(|_| *seeds_begun += 1);
        self.work(jvms, &mut requests(ready, seeds), &|worker, request| self.play(worker, request));
        jvms.iter_mut().for_each(|jvm| *jvm = jvm.sibling());
    }

    fn work<T>(
        &self,
        jvms: &mut [Jvm],
        tasks: &mut (dyn Iterator<Item = T> + Send),
        act: &(dyn Fn(&mut Worker<'_>, T) + Sync),
    ) {
        let tasks = Mutex::new(tasks);
        let next = || tasks.lock().unwrap_or_else(PoisonError::into_inner).next().filter(|_| !self.is_cut_short());
        let work = |jvm: &mut Jvm, admission: &Admission| {
            std::iter::from_fn(next).for_each(|task| act(&mut Worker { jvm, admission }, task));
        };
        assert!(on_threads(jvms, self.settings.deadline, &work), "invariant: no run of a test panics");
    }

    /// Returns the invocations of the test that get seeds.
    fn run_calmly(&self, worker: &mut Worker<'_>, test: &Test) -> Vec<(Test, Size)> {
        let (mut next, mut ready) = (Some(test.first_invocation()), Vec::new());
        while let Some(mut tried) = next {
            let Some((run, wall_ms)) = self.run_in_time(worker, |jvm| jvm.run_calmly(&mut tried)) else {
                return ready;
            };
            next = test.next_invocation(&tried, &run);
            if !test.has_ended_before(&tried, &run) {
                ready.extend(
                    (run.outcome == Outcome::Passed || run.outcome.is_failure()).then(|| (tried.clone(), run.size)),
                );
                self.count(worker.jvm, Request::calm(&tried), run, wall_ms);
            }
        }
        let State { results, planned, .. } = &mut *self.state();
        *planned = planned.saturating_add(self.runs_of(ready.len().saturating_sub(1)));
        // The invocations of a parameterized test replace the entry of the test.
        if !results.is_partial && results.tests.get(&test.name()).is_some_and(|it| it.runs.is_empty()) {
            results.tests.remove(&test.name());
        }
        ready
    }

    fn play(&self, worker: &mut Worker<'_>, request: Request<'_>) {
        if let Some((run, wall_ms)) = self.run_in_time(worker, |jvm| jvm.run(request)) {
            self.count(worker.jvm, request, run, wall_ms);
        }
    }

    /// The run and its real time; `None` if a limit of the sweep has prevented or ended the run.
    fn run_in_time(&self, worker: &mut Worker<'_>, make: impl FnOnce(&mut Jvm) -> Run) -> Option<(Run, u64)> {
        self.state().results.is_partial |= !wait(worker.admission.admit());
        let (run, cost) = (!self.is_cut_short()).then(|| wait(worker.admission.run(async { make(worker.jvm) })))?;
        (run.outcome != Outcome::NoResult || !self.is_cut_short()).then_some((run, cost.as_millis() as u64))
    }

    /// A fresh JVM repeats and records a failure of a new kind, also after the time limit.
    fn count<'a>(&'a self, jvm: &Jvm, mut request: Request<'a>, mut run: Run, wall_ms: u64) {
        let name = request.test.name();
        let is_new = self.state().results.tests.get(&name).is_none_or(|it| it.is_new(request.seed, &run.ending()));
        limits::set_time_limit(None);
        if (run.outcome.is_failure() || run.outcome == Outcome::TimedOut) && is_new {
            let recorded = Request { log_level: Some(self.settings.log_level), ..request };
            let confirmed = Jvm::new(&jvm.command).run(recorded);
            if confirmed.outcome != Outcome::NoResult || !self.is_cut_short() {
                self.state().results.tests.entry(name).or_default().add(request.seed, RunResult::new(&run, wall_ms));
                (request, run) = (recorded, confirmed);
            }
        }
        self.keep(request, run, wall_ms);
        self.explain_difference(jvm, request);
        limits::set_time_limit(self.settings.deadline);
    }

    /// Does nothing unless this is the test's first run that does not replay.
    fn explain_difference(&self, jvm: &Jvm, request: Request<'_>) {
        let (name, seed) = (request.test.name(), request.seed);
        let ending = Ending { outcome: Outcome::Passed, ..Ending::default() };
        let is_first = |test: &TestResult| test.runs[&seed].other_digest.is_some() && test.is_new(u64::MAX, &ending);
        if !is_first(&self.state().results.tests[&name]) {
            return;
        }
        let story = story::of_difference(Jvm::new(&jvm.command).compare(request));
        let replay = (self.settings.replay)(&name, seed);
        let trouble = Trouble { seed, ending, story, replay, replay_of_seed: None, folder: None };
        self.state().results.tests.entry(name).or_default().add_trouble(trouble);
    }

    fn keep(&self, request: Request<'_>, run: Run, wall_ms: u64) {
        let (name, seed) = (request.test.name(), request.seed);
        let saved = Saved::new(self.settings.subject, request, run);
        let (run, ending) = (&saved.run, saved.run.ending());
        let State { results, runs, planned, failed, unwritten, .. } = &mut *self.state();
        results.undelayed_jars.extend(run.undelayed_jars.iter().filter(|_| self.seed_count() > 0).cloned());
        let test = results.tests.entry(name.clone()).or_default();
        test.needs_seed = self.seed_count() > 0;
        let deaths = run.deaths.iter().map(|death| death.in_run((self.settings.replay)(&name, seed))).collect();
        test.add(seed, RunResult { deaths, ..RunResult::new(run, wall_ms) });
        if run.outcome == Outcome::Skipped && seed == CALM {
            test.skip_reason.clone_from(&run.message);
        }
        let scenario = judged::as_scenario(&name);
        let is_old = |failure| self.settings.baseline.is_some_and(|baseline| baseline.has(&failure, scenario));
        let has_failed_anew = run.outcome.is_failure()
            && test.verdict <= Verdict::AlwaysFails
            && !judged::failure(&name, seed, &test.runs[&seed], test.verdict).is_some_and(is_old);
        if has_failed_anew {
            failed.insert(name.clone());
        }
        let trouble = (run.outcome.is_trouble() && test.is_new(seed, &ending)).then(|| {
            let mut folder = request.log_level.map(|_| saved.folder(self.settings.folder, saved::RUN, None));
            if let Some(Err(error)) = folder.as_ref().map(|folder| saved.write(&folder.join(saved::RUN))) {
                (*unwritten, folder) = (Some(error), None);
            }
            let (story, replay) = (story::of(run), (self.settings.replay)(&name, seed));
            Trouble { seed, ending: ending.clone(), story, replay, replay_of_seed: None, folder }
        });
        *runs += 1;
        let is_news = has_failed_anew && test.is_new(u64::MAX, &ending);
        let news = trouble.as_ref().filter(|_| is_news).map(|trouble| (&*name, trouble));
        (self.settings.on_run)(Progress {
            runs: *runs,
            planned: *planned.max(runs),
            failed_tests: failed.len() as u64,
            news,
        });
        trouble.into_iter().for_each(|trouble| test.add_trouble(trouble));
    }

    /// The passed runs that the check of determinism picks.
    fn to_repeat<'a>(&self, tests: &'a [(Test, Size)]) -> Vec<Request<'a>> {
        let ((part, whole), state, mut picked) = (self.settings.repeated, self.state(), Vec::new());
        for (test, calm) in tests {
            let name = test.name();
            for (&seed, run) in &state.results.tests[&name].runs {
                if run.ending.outcome == Outcome::Passed
                    && Digest::of(format!("{name} {seed}").as_bytes()) % whole < part
                {
                    picked.push(Request { seed, calm: *calm, ..Request::calm(test) });
                }
            }
        }
        picked
    }

    /// Call it only when a run is due, because it notes that runs are missing.
    fn is_cut_short(&self) -> bool {
        let (Settings { deadline, failures_max, interrupted, .. }, mut state) = (self.settings, self.state());
        state.results.is_partial |= interrupted.load(Ordering::Relaxed)
            || deadline.is_some_and(|deadline| Instant::now() >= deadline)
            || failures_max.is_some_and(|most| state.failed.len() as u64 >= most);
        state.results.is_partial
    }

    fn seed_count(&self) -> usize {
        share(self.settings.seeds.clone(), self.share_of_seeds).size_hint().0
    }

    fn runs_of(&self, tests: usize) -> u64 {
        self.seed_count().saturating_add(1).saturating_mul(tests) as u64
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The streams of random numbers for the order of the modules, and for that of their tests.
const OF_MODULES: u64 = 0;
const OF_TESTS: u64 = 1;

/// Up to about so many runs, a JVM with only its quick compiler needs less time.
const QUICK_RUNS_MAX: u64 = 250;

/// Fewer runs are not worth the start of a further JVM.
const RUNS_OF_JVM_MIN: usize = 20;
