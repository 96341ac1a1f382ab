//! Runs each test calmly and then with its seeds, on several JVMs.
//!
//! The tests take turns, so a time limit leaves all with about as many seeds. A fresh JVM repeats and records the first
//! failure of each kind. Without a limit, the results do not depend on the number of JVMs.
#![expect(clippy::disallowed_types, reason = "a sweep has threads and a clock")]

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use crate::campaign::store::build;
use crate::campaign::store::files::WriteError;
use crate::digest::Digest;
use crate::foreign::junit_build::subject::Subject;
use crate::foreign::limits;
use crate::junit::discovery::Found;
use crate::junit::jvm::{Jvm, Request};
use crate::junit::results::{Results, RunResult, TestResult, Trouble, VERSION, Verdict};
use crate::junit::run::{Outcome, Run, Size, Test};
use crate::junit::saved::{self, Saved};
use crate::junit::story;
use crate::outcome::Exit;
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
    state: Mutex<State>,
}

struct State {
    results: Results,
    /// The tests that get seeds, each with the size of its calm run.
    ready: Vec<(Test, Size)>,
    runs: u64,
    planned: u64,
    failed: BTreeSet<String>,
    unwritten: Option<WriteError>,
}

/// `first` is one of the JVMs, which may be warm. Also returns the error of a folder that could not be written.
pub(crate) fn run(settings: &Settings<'_>, found: Found, first: Jvm) -> (Results, Option<WriteError>) {
    let (m, n) = settings.share;
    let names = Vec::from_iter(found.tests.iter().map(Test::name));
    let results = Results {
        version: VERSION,
        kraftbed: build::name().to_owned(),
        sweep: format!("{:#018x}", Digest::of(format!("{names:?} {:?}", settings.seeds).as_bytes())),
        shares: ([m].into(), n),
        is_partial: false,
        tests: [].into(),
    };
    // Each share needs the calm runs of its tests, so shares divide the seeds only if there are too few tests.
    let (of_tests, of_seeds) = if names.len() as u64 >= n { ((m, n), (1, 1)) } else { ((1, 1), (m, n)) };
    let tests = Vec::from_iter(share(found.tests.into_iter(), of_tests));
    let seeds = || share(settings.seeds.clone(), of_seeds);
    let runs_of_test = (seeds().size_hint().0 as u64).saturating_add(1);
    let planned = runs_of_test.saturating_mul(tests.len() as u64);
    let state = State { results, ready: Vec::new(), runs: 0, planned, failed: [].into(), unwritten: None };
    let sweep = Sweep { settings, state: Mutex::new(state) };
    for (class, message) in found.unreadable {
        let test = Test { class, method: "*".to_owned(), ..Test::default() };
        sweep.keep(Request::calm(&test), Run { message, ..Run::default() }, 0);
    }
    let model = first.sibling();
    let fresh = || std::iter::repeat_with(|| model.sibling());
    let mut jvms = Vec::from_iter([first].into_iter().chain(fresh()).take(settings.jobs.max(1)));
    sweep.work(&mut jvms, &mut tests.into_iter(), &|jvm, test| sweep.run_calmly(jvm, test, runs_of_test));
    let mut ready = std::mem::take(&mut sweep.state().ready);
    ready.sort_stable_by_key(|(test, _)| test.name());
    let play = |jvm: &mut Jvm, request: Request<'_>| drop(sweep.play(jvm, request));
    sweep.work(&mut jvms, &mut requests(&ready, seeds().take(SEEDS_OF_FAILING)), &play);
    ready.retain(|(test, _)| sweep.state().results.tests[&test.name()].verdict != Verdict::AlwaysFails);
    sweep.work(&mut jvms, &mut requests(&ready, seeds().skip(SEEDS_OF_FAILING)), &play);
    // In reverse order, each run follows other runs than before.
    let repeated = sweep.to_repeat(&ready);
    jvms = Vec::from_iter(fresh().take(jvms.len().min(repeated.len().div_ceil(RUNS_OF_JVM_MIN))));
    sweep.work(&mut jvms, &mut repeated.into_iter().rev(), &play);
    let State { results, unwritten, .. } = sweep.state.into_inner().unwrap_or_else(PoisonError::into_inner);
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
    fn work<T>(
        &self,
        jvms: &mut [Jvm],
        tasks: &mut (dyn Iterator<Item = T> + Send),
        act: &(dyn Fn(&mut Jvm, T) + Sync),
    ) {
        let tasks = Mutex::new(tasks);
        let next = || tasks.lock().unwrap_or_else(PoisonError::into_inner).next().filter(|_| !self.is_cut_short());
        std::thread::scope(|scope| {
            for jvm in jvms {
                scope.spawn(move || std::iter::from_fn(next).for_each(|task| act(jvm, task)));
            }
        });
    }

    /// JUnit computes the invocations of a parameterized test while it runs, so this asks for one after another.
    fn run_calmly(&self, jvm: &mut Jvm, mut test: Test, runs_of_test: u64) {
        let is_counting = test.is_parameterized && test.invocation.is_none();
        for number in 1.. {
            test.invocation = if is_counting { Some(number) } else { test.invocation };
            let Some(run) = self.play(jvm, Request::calm(&test)) else { return };
            let mut state = self.state();
            if run.outcome == Outcome::Passed || run.outcome.is_failure() {
                state.ready.push((test.clone(), run.size));
                state.planned = state.planned.saturating_add(if number > 1 { runs_of_test } else { 0 });
            }
            drop(state);
            if !is_counting || run.display_name.is_none() || self.is_cut_short() {
                return;
            }
        }
    }

    /// `None` if there is no such run, or if a limit has ended the run.
    fn play(&self, jvm: &mut Jvm, request: Request<'_>) -> Option<Run> {
        let (began, mut request) = (Instant::now(), request);
        limits::set_time_limit(self.settings.deadline);
        let mut run = jvm.run(request);
        limits::set_time_limit(None);
        let wall_ms = began.elapsed().as_millis() as u64;
        let is_stopped = |run: &Run| run.outcome == Outcome::NoResult && self.is_cut_short();
        if run.outcome == Outcome::Absent && request.test.invocation > Some(1) || is_stopped(&run) {
            return None;
        }
        let name = request.test.name();
        let is_new =
            self.state().results.tests.get(&name).is_none_or(|it| it.is_new(request.seed, run.outcome, &run.place));
        if (run.outcome.is_failure() || run.outcome == Outcome::TimedOut) && is_new {
            request.log_level = Some(self.settings.log_level);
            let confirmed = Some(Jvm::new(&jvm.command).run(request)).filter(|run| !is_stopped(run))?;
            self.state().results.tests.entry(name).or_default().add(request.seed, result_of(&run, wall_ms));
            run = confirmed;
        }
        let run = self.keep(request, run, wall_ms);
        self.explain_difference(jvm, request);
        Some(run)
    }

    /// Does nothing unless this is the test's first run that does not replay.
    fn explain_difference(&self, jvm: &Jvm, request: Request<'_>) {
        let (name, seed, outcome) = (request.test.name(), request.seed, Outcome::Passed);
        let is_first =
            |test: &TestResult| test.runs[&seed].other_digest.is_some() && test.is_new(u64::MAX, outcome, "");
        if !is_first(&self.state().results.tests[&name]) {
            return;
        }
        let story = story::of_difference(Jvm::new(&jvm.command).compare(request));
        let replay = (self.settings.replay)(&name, seed);
        let trouble =
            Trouble { seed, outcome, place: String::new(), story, replay, replay_of_seed: None, folder: None };
        self.state().results.tests.entry(name).or_default().add_trouble(trouble);
    }

    fn keep(&self, request: Request<'_>, run: Run, wall_ms: u64) -> Run {
        let (name, seed) = (request.test.name(), request.seed);
        let saved = Saved::new(self.settings.subject, request, run);
        let run = &saved.run;
        let State { results, runs, planned, failed, unwritten, .. } = &mut *self.state();
        let test = results.tests.entry(name.clone()).or_default();
        test.add(seed, result_of(run, wall_ms));
        if test.verdict.exit() == Exit::Violated {
            failed.insert(name.clone());
        }
        let trouble = (run.outcome.is_trouble() && test.is_new(seed, run.outcome, &run.place)).then(|| {
            let mut folder = request.log_level.map(|_| saved.folder(self.settings.folder));
            if let Some(Err(error)) = folder.as_ref().map(|folder| saved.write(&folder.join(saved::RUN))) {
                (*unwritten, folder) = (Some(error), None);
            }
            let (story, replay) = (story::of(run), (self.settings.replay)(&name, seed));
            Trouble {
                seed,
                outcome: run.outcome,
                place: run.place.clone(),
                story,
                replay,
                replay_of_seed: None,
                folder,
            }
        });
        *runs += 1;
        let is_news = run.outcome.is_failure() && test.is_new(u64::MAX, run.outcome, &run.place);
        let news = trouble.as_ref().filter(|_| is_news).map(|trouble| (&*name, trouble));
        (self.settings.on_run)(Progress {
            runs: *runs,
            planned: *planned.max(runs),
            failed_tests: failed.len() as u64,
            news,
        });
        trouble.into_iter().for_each(|trouble| test.add_trouble(trouble));
        saved.run
    }

    /// The passed runs that the check of determinism picks.
    fn to_repeat<'a>(&self, tests: &'a [(Test, Size)]) -> Vec<Request<'a>> {
        let ((part, whole), state, mut picked) = (self.settings.repeated, self.state(), Vec::new());
        for (test, calm) in tests {
            let name = test.name();
            for (&seed, run) in &state.results.tests[&name].runs {
                if run.outcome == Outcome::Passed && Digest::of(format!("{name} {seed}").as_bytes()) % whole < part {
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

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn result_of(run: &Run, wall_ms: u64) -> RunResult {
    RunResult {
        outcome: run.outcome,
        place: run.place.clone(),
        digest: run.digest.clone(),
        other_digest: None,
        wall_ms,
    }
}

/// A test always fails if neither its calm run nor so many seeds pass. It gets no further seeds.
const SEEDS_OF_FAILING: usize = 8;

/// Fewer runs are not worth the start of a further JVM.
const RUNS_OF_JVM_MIN: usize = 20;
