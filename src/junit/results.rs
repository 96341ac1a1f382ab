//! The runs of all tests of a sweep, the verdict on each test, and the file `tests.json`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use crate::adapters::build::junit::subject::Date;
use crate::junit::deaths::Death;
use crate::junit::run::{CALM, Category, Ending, MetLimit, Outcome, Run};
use crate::outcome::Exit;
use crate::text::plain::{self, counted};

/// The tests of a sweep, with their runs.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Results {
    /// The version of this schema, 1.
    pub version: u32,
    /// The version of kraftbed.
    pub kraftbed: String,
    /// A hash of the selected tests and the seeds, which all shares of one sweep have.
    pub sweep: String,
    /// The shares that are included, from 1, and the number of all shares.
    pub shares: (BTreeSet<u64>, u64),
    /// Whether a limit or a signal has left runs out.
    pub is_partial: bool,
    /// The included shares that a signal or `--max-fail` has ended.
    #[serde(default)]
    pub interrupted_shares: BTreeSet<u64>,
    /// Whether `merge` has made these results, so that all shares are expected.
    #[serde(default)]
    pub is_joined: bool,
    /// The start of each run's clock, as `2026-12-15T12:00:00Z`.
    ///
    /// The results of commit fb8a05ca lack the date.
    pub date: Option<Date>,
    /// A sentence for each setting of the project that kraftbed cannot follow.
    #[serde(default)]
    pub unfollowed: BTreeSet<String>,
    /// The reason why the build leaves out each of these tests, by name.
    #[serde(default)]
    pub left_out: BTreeMap<String, String>,
    /// The jars that have run, and whose threads do not switch at plain fields.
    #[serde(default)]
    pub undelayed_jars: BTreeSet<String>,
    /// The tests, by name.
    pub tests: BTreeMap<String, TestResult>,
}

/// All runs of one test.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct TestResult {
    /// The gravest verdict that one of the runs calls for. The gravest value comes first.
    pub verdict: Verdict,
    /// Whether the test can only pass with a seed, because the sweep has asked for seeds.
    #[serde(default)]
    pub needs_seed: bool,
    /// The reason that the engine gives for a skipped run.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub skip_reason: String,
    /// The runs, by seed. The run without delays has the key `0`.
    pub runs: BTreeMap<u64, RunResult>,
    /// The smallest seed of each kind of trouble.
    pub troubles: Vec<Trouble>,
}

/// The part of a run that a sweep keeps.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct RunResult {
    #[serde(flatten)]
    pub ending: Ending,
    /// The digest of the run: runs with equal digests are equal.
    pub digest: String,
    /// The digest of the same seed in another JVM, if that digest differs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub other_digest: Option<String>,
    /// The limits of the simulator that the run has met.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub limits: Vec<MetLimit>,
    /// The other threads that have died of an exception.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub deaths: Vec<Death>,
    /// Real time, in milliseconds.
    pub wall_ms: u64,
}

/// A run that has failed, is undecided, or does not replay.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Trouble {
    /// The seed.
    pub seed: u64,
    #[serde(flatten)]
    pub ending: Ending,
    /// The failure and its cause, as text.
    pub story: String,
    /// The command that repeats the run.
    pub replay: String,
    /// If `replay` is that of a smaller run, the command for the whole seed, which needs no file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replay_of_seed: Option<String>,
    /// The folder of the run's files, if they were written.
    pub folder: Option<PathBuf>,
}

/// The judgement of a test. The gravest comes first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Verdict {
    /// A run has failed, and another run has passed.
    Flaky,
    /// A run has failed, and no run has passed.
    AlwaysFails,
    /// One seed has given two different runs.
    DoesNotReplay,
    /// The test needs a call that is not simulated.
    NotSimulated,
    /// The test has failed after meeting a limit of the simulator, on which the failure can depend.
    MeetsLimit,
    /// A run has no result.
    NoResult,
    /// A run has timed out, and the delays explain the timeout.
    TimesOut,
    /// The sweep has ended before the test ran with a seed.
    #[default]
    NotRun,
    Passed,
    Skipped,
}

impl Verdict {
    /// The exit code of a sweep whose gravest verdict this is.
    pub fn exit(self) -> Exit {
        match self {
            Verdict::Flaky | Verdict::AlwaysFails => Exit::Violated,
            Verdict::DoesNotReplay => Exit::Nondeterminism,
            Verdict::NotSimulated | Verdict::MeetsLimit | Verdict::NoResult | Verdict::TimesOut | Verdict::NotRun => {
                Exit::Undecided
            }
            Verdict::Passed => Exit::Passed,
            Verdict::Skipped => Exit::NothingSelected,
        }
    }

    /// Its name in counts and tables.
    pub fn words(self) -> &'static str {
        match self {
            Verdict::Flaky => "flaky",
            Verdict::AlwaysFails => "always failing",
            Verdict::DoesNotReplay => "not replaying",
            Verdict::NotSimulated => "not simulated",
            Verdict::NoResult => "without a result",
            Verdict::TimesOut => "timing out under delays",
            Verdict::MeetsLimit => "meeting a limit of the simulator",
            Verdict::NotRun => "not run",
            Verdict::Passed => "passed",
            Verdict::Skipped => "skipped",
        }
    }
}

impl Results {
    /// The number of tests with each verdict.
    pub fn verdicts(&self) -> BTreeMap<Verdict, usize> {
        let mut counts = BTreeMap::new();
        self.tests.values().for_each(|test| *counts.entry(test.verdict).or_default() += 1);
        counts
    }

    /// `3 tests in 63 runs: 1 flaky, 2 passed`.
    pub fn counts(&self) -> String {
        let counts =
            Vec::from_iter(self.verdicts().iter().map(|(verdict, count)| format!("{count} {}", verdict.words())));
        let runs: usize = self.tests.values().map(|test| test.runs.len()).sum();
        let cut = if self.is_partial { "; the sweep was cut short" } else { "" };
        format!("{} in {}: {}{cut}", counted(self.tests.len(), "test"), counted(runs, "run"), counts.join(", "))
    }

    /// The code that has had fewer delays than the project's own, and how to include that code.
    pub fn undelayed_words(&self) -> Option<String> {
        let first = self.undelayed_jars.first()?.trim_end_matches(".jar");
        let example = if self.undelayed_jars.len() == 1 { plain::word(first) } else { "NAME".to_owned() };
        let jars = some_of(self.undelayed_jars.iter());
        Some(format!("no delays at plain fields and collections in {jars}; to include a jar, add --delay-in {example}"))
    }
}

impl RunResult {
    /// The entry of a run that has taken this real time.
    pub fn new(run: &Run, wall_ms: u64) -> RunResult {
        let (digest, limits) = (run.digest.clone(), run.limits.clone());
        RunResult { ending: run.ending(), digest, other_digest: None, limits, deaths: Vec::new(), wall_ms }
    }
}

impl TestResult {
    /// Adds the runs that another share has made.
    pub fn join(&mut self, other: TestResult) {
        self.needs_seed |= other.needs_seed;
        self.skip_reason = other.skip_reason.max(std::mem::take(&mut self.skip_reason));
        other.runs.into_iter().for_each(|(seed, run)| self.add(seed, run));
        other.troubles.into_iter().for_each(|trouble| self.add_trouble(trouble));
        self.verdict = self.judge();
    }

    /// Adds a run, or compares it with an earlier run of its seed, which it then replaces.
    pub fn add(&mut self, seed: u64, mut run: RunResult) {
        if let Some(earlier) = self.runs.remove(&seed).filter(|_| run.ending.outcome != Outcome::NoResult) {
            let differs = (&earlier.digest, earlier.ending.outcome) != (&run.digest, run.ending.outcome);
            run.other_digest = differs.then_some(earlier.digest).or(earlier.other_digest).or(run.other_digest);
            run.wall_ms = earlier.wall_ms;
        }
        self.runs.insert(seed, run);
        self.verdict = self.judge();
    }

    /// Whether no smaller seed has shown this trouble.
    pub fn is_new(&self, seed: u64, ending: &Ending) -> bool {
        !self.troubles.iter().any(|it| it.ending.is_like(ending) && it.seed <= seed)
    }

    /// Keeps it if [`TestResult::is_new`] holds.
    pub fn add_trouble(&mut self, new: Trouble) {
        if self.is_new(new.seed, &new.ending) {
            self.troubles.retain(|it| !it.ending.is_like(&new.ending));
            let rank = |it: &Trouble| (!it.ending.outcome.is_failure(), it.ending.category, it.seed);
            self.troubles.insert(self.troubles.partition_point(|it| rank(it) < rank(&new)), new);
        }
    }

    /// Gives all runs with this ending the category that a search has found.
    pub fn correct_category(&mut self, former: &Ending, category: Option<Category>) {
        let of_runs = self.runs.values_mut().map(|run| &mut run.ending);
        let endings = of_runs.chain(self.troubles.iter_mut().map(|trouble| &mut trouble.ending));
        endings.filter(|ending| ending.is_like(former)).for_each(|ending| ending.category = category);
    }

    /// The verdict as the predicate of a sentence about the test.
    pub fn sentence(&self) -> String {
        let seeded = || self.runs.range(CALM + 1..).map(|(_, run)| run.ending.outcome);
        let share = |count: usize| format!("{count} of {}", counted(seeded().count(), "seed"));
        let failures = share(seeded().filter(|it| it.is_failure()).count());
        match self.verdict {
            Verdict::Flaky if self.runs.get(&CALM).is_some_and(|it| it.ending.outcome.is_failure()) => {
                format!("is flaky: it fails without delays, and with {failures}")
            }
            Verdict::Flaky
                if self.runs.values().filter_map(|it| it.ending.category).min() == Some(Category::TightTimeBound) =>
            {
                format!("is flaky: it has a tight time bound, and fails with {failures}")
            }
            Verdict::Flaky => format!("is flaky: it fails with {failures}"),
            Verdict::MeetsLimit => "fails after meeting a limit of the simulator".to_owned(),
            Verdict::NotRun if self.runs.is_empty() => "has not run, because the sweep was cut short".to_owned(),
            Verdict::NotRun => "has run with no seed, because the sweep was cut short".to_owned(),
            Verdict::AlwaysFails => "always fails, also without delays".to_owned(),
            Verdict::DoesNotReplay => "is not replaying: one seed gives two different runs".to_owned(),
            Verdict::NotSimulated => "needs a call that is not simulated".to_owned(),
            Verdict::NoResult => "has a run without a result".to_owned(),
            Verdict::TimesOut => {
                format!(
                    "times out under the delays of {}",
                    share(seeded().filter(|it| *it == Outcome::TimedOut).count())
                )
            }
            Verdict::Passed => "passes".to_owned(),
            Verdict::Skipped if self.skip_reason.is_empty() => "is skipped".to_owned(),
            Verdict::Skipped => format!("is skipped: {}", self.skip_reason),
        }
    }

    /// The limits that may be the cause of the failures: the calm run has met them and failed, and no passed run has met them.
    pub fn suspected_limits(&self) -> Vec<&MetLimit> {
        let met =
            self.runs.get(&CALM).filter(|run| run.ending.outcome.is_failure()).into_iter().flat_map(|run| &run.limits);
        let passed = || self.runs.values().filter(|run| run.ending.outcome == Outcome::Passed);
        met.filter(|limit| !passed().any(|run| run.limits.contains(limit))).collect()
    }

    /// The verdict that each run calls for, in the order of the seeds.
    pub fn verdicts_of_runs(&self) -> impl Iterator<Item = Verdict> {
        let has_passed = self.runs.values().any(|run| run.ending.outcome == Outcome::Passed);
        let lacks_seed = self.needs_seed && self.runs.range(CALM + 1..).next().is_none();
        let suspected = self.suspected_limits();
        let is_suspected = move |met: &MetLimit| suspected.iter().any(|limit| limit.name == met.name);
        self.runs.values().map(move |run| match run.ending.outcome {
            Outcome::Failed | Outcome::Blocked if run.limits.iter().any(&is_suspected) => Verdict::MeetsLimit,
            Outcome::Failed | Outcome::Blocked if has_passed => Verdict::Flaky,
            Outcome::Failed | Outcome::Blocked => Verdict::AlwaysFails,
            _ if run.other_digest.is_some() => Verdict::DoesNotReplay,
            Outcome::NotSimulated => Verdict::NotSimulated,
            Outcome::NoResult => Verdict::NoResult,
            Outcome::TimedOut => Verdict::TimesOut,
            Outcome::Passed if lacks_seed => Verdict::NotRun,
            Outcome::Passed => Verdict::Passed,
            Outcome::Skipped | Outcome::Absent => Verdict::Skipped,
        })
    }

    fn judge(&self) -> Verdict {
        self.verdicts_of_runs().min().unwrap_or_default()
    }
}

/// The first names of a list, and the number of the others.
pub(crate) fn some_of<'a>(mut names: impl Iterator<Item = &'a String>) -> String {
    let first = Vec::from_iter(names.by_ref().take(NAMED_MAX).map(plain::line)).join(", ");
    match names.count() {
        0 => first,
        more => format!("{first} and {more} more"),
    }
}

const NAMED_MAX: usize = 4;

/// The version of this file, and of a saved run.
pub(crate) const VERSION: u32 = 1;

#[cfg(test)]
mod tests {
    use super::*;

    fn verdict(runs: &[(u64, Outcome)]) -> Verdict {
        verdict_with_limit(runs, &[])
    }

    /// The runs of these seeds have met a limit.
    fn verdict_with_limit(runs: &[(u64, Outcome)], seeds: &[u64]) -> Verdict {
        let mut test = TestResult { needs_seed: true, ..TestResult::default() };
        for &(seed, outcome) in runs {
            let limit = MetLimit { name: "weak references".to_owned(), place: String::new() };
            let limits = Vec::from_iter(seeds.contains(&seed).then_some(limit));
            test.add(seed, RunResult::new(&Run { outcome, limits, ..Run::default() }, 0));
        }
        test.verdict
    }

    #[test]
    fn a_test_without_a_seed_has_not_passed() {
        assert_eq!([verdict(&[]), verdict(&[(0, Outcome::Passed)])], [Verdict::NotRun; 2]);
        assert_eq!(verdict(&[(0, Outcome::Skipped)]), Verdict::Skipped);
    }

    #[test]
    fn a_limit_explains_a_failure_only_if_the_test_never_passes_with_the_limit() {
        let [failed, passed] = [Outcome::Failed, Outcome::Passed];
        assert_eq!(verdict_with_limit(&[(0, failed), (1, failed)], &[0, 1]), Verdict::MeetsLimit);
        assert_eq!(verdict_with_limit(&[(0, failed), (1, passed)], &[0]), Verdict::MeetsLimit);
        assert_eq!(verdict_with_limit(&[(0, failed), (1, failed)], &[0]), Verdict::AlwaysFails);
        assert_eq!(verdict_with_limit(&[(0, failed), (1, passed)], &[0, 1]), Verdict::Flaky);
        assert_eq!(verdict_with_limit(&[(0, passed), (1, failed)], &[1]), Verdict::Flaky);
    }

    #[test]
    fn a_passed_run_hides_no_other_outcome() {
        assert_eq!(verdict(&[(0, Outcome::Passed), (1, Outcome::TimedOut), (2, Outcome::Blocked)]), Verdict::Flaky);
        assert_eq!(verdict(&[(0, Outcome::Failed), (1, Outcome::TimedOut)]), Verdict::AlwaysFails);
        for outcome in [Outcome::TimedOut, Outcome::NotSimulated, Outcome::NoResult] {
            assert_eq!(verdict(&[(0, Outcome::Passed), (1, outcome), (2, Outcome::Passed)]).exit(), Exit::Undecided);
        }
    }

    #[test]
    fn a_failure_that_another_jvm_does_not_confirm_is_no_failure() {
        assert_eq!(
            verdict(&[(0, Outcome::Passed), (1, Outcome::Failed), (1, Outcome::Passed)]),
            Verdict::DoesNotReplay
        );
    }
}
