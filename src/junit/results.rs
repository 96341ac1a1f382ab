//! The runs of all tests of a sweep, the verdict on each test, and the file `tests.json`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use crate::junit::run::{CALM, Outcome};
use crate::outcome::Exit;
use crate::plain::counted;

/// The content of `tests.json`.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Results {
    pub version: u32,
    pub kraftbed: String,
    /// A hash of the selected tests and the seeds, which all shares of one sweep have.
    pub sweep: String,
    /// The shares that are included, from 1, and the number of all shares.
    pub shares: (BTreeSet<u64>, u64),
    /// Whether a limit or a signal has left runs out.
    pub is_partial: bool,
    /// By name.
    pub tests: BTreeMap<String, TestResult>,
}

/// All runs of one test.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct TestResult {
    pub verdict: Verdict,
    /// By seed.
    pub runs: BTreeMap<u64, RunResult>,
    /// The smallest seed of each kind of trouble.
    pub troubles: Vec<Trouble>,
}

/// The part of a run that a sweep keeps.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct RunResult {
    pub outcome: Outcome,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub place: String,
    pub digest: String,
    /// The digest of the same seed in another JVM, if that digest differs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub other_digest: Option<String>,
    pub wall_ms: u64,
}

/// A run that has failed, is undecided, or does not replay.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Trouble {
    pub seed: u64,
    pub outcome: Outcome,
    pub place: String,
    pub story: String,
    pub replay: String,
    /// If `replay` is that of a smaller run, the command for the whole seed, which needs no file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replay_of_seed: Option<String>,
    pub folder: Option<PathBuf>,
}

/// The judgement of a test. The gravest comes first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Verdict {
    Flaky,
    AlwaysFails,
    DoesNotReplay,
    NotSimulated,
    NoResult,
    TimesOut,
    Passed,
    #[default]
    Skipped,
}

impl Verdict {
    /// The exit code of a sweep whose gravest verdict this is.
    pub fn exit(self) -> Exit {
        match self {
            Verdict::Flaky | Verdict::AlwaysFails => Exit::Violated,
            Verdict::DoesNotReplay => Exit::Nondeterminism,
            Verdict::NotSimulated | Verdict::NoResult | Verdict::TimesOut => Exit::Undecided,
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
            Verdict::Passed => "passed",
            Verdict::Skipped => "skipped",
        }
    }
}

impl Results {
    /// Adds another share of the same sweep.
    pub fn join(&mut self, other: Results) -> Result<(), String> {
        if (&self.sweep, self.shares.1, &self.kraftbed) != (&other.sweep, other.shares.1, &other.kraftbed) {
            return Err("it has other tests, seeds or shares, or is of another kraftbed".to_owned());
        }
        self.shares.0.extend(other.shares.0);
        self.is_partial |= other.is_partial;
        for (name, other) in other.tests {
            let test = self.tests.entry(name).or_default();
            other.runs.into_iter().for_each(|(seed, run)| test.add(seed, run));
            other.troubles.into_iter().for_each(|trouble| test.add_trouble(trouble));
        }
        Ok(())
    }

    /// The exit code, apart from signals and missing runs.
    pub fn exit(&self) -> Exit {
        self.tests.values().map(|test| test.verdict).min().unwrap_or_default().exit()
    }

    /// `3 tests in 63 runs: 1 flaky, 2 passed`.
    pub fn counts(&self) -> String {
        let mut counts: BTreeMap<Verdict, usize> = BTreeMap::new();
        self.tests.values().for_each(|test| *counts.entry(test.verdict).or_default() += 1);
        let counts = Vec::from_iter(counts.iter().map(|(verdict, count)| format!("{count} {}", verdict.words())));
        let runs: usize = self.tests.values().map(|test| test.runs.len()).sum();
        let cut = if self.is_partial { "; the sweep was cut short" } else { "" };
        format!("{} in {}: {}{cut}", counted(self.tests.len(), "test"), counted(runs, "run"), counts.join(", "))
    }
}

impl TestResult {
    /// Adds a run, or compares it with an earlier run of its seed, which it then replaces.
    pub fn add(&mut self, seed: u64, mut run: RunResult) {
        if let Some(earlier) = self.runs.remove(&seed).filter(|_| run.outcome != Outcome::NoResult) {
            let differs = (&earlier.digest, earlier.outcome) != (&run.digest, run.outcome);
            run.other_digest = differs.then_some(earlier.digest).or(earlier.other_digest).or(run.other_digest);
            run.wall_ms = earlier.wall_ms;
        }
        self.runs.insert(seed, run);
        self.verdict = self.judge();
    }

    /// Whether no smaller seed has shown this trouble.
    pub fn is_new(&self, seed: u64, outcome: Outcome, place: &str) -> bool {
        !self.troubles.iter().any(|it| it.outcome == outcome && it.place == place && it.seed <= seed)
    }

    /// Keeps it if [`TestResult::is_new`] holds.
    pub fn add_trouble(&mut self, new: Trouble) {
        if self.is_new(new.seed, new.outcome, &new.place) {
            self.troubles.retain(|it| it.outcome != new.outcome || it.place != new.place);
            let rank = |it: &Trouble| (!it.outcome.is_failure(), it.seed);
            self.troubles.insert(self.troubles.partition_point(|it| rank(it) < rank(&new)), new);
        }
    }

    /// The verdict as the predicate of a sentence about the test.
    pub fn sentence(&self) -> String {
        let seeded = || self.runs.range(CALM + 1..).map(|(_, run)| run.outcome);
        let share = |count: usize| format!("{count} of {}", counted(seeded().count(), "seed"));
        let failures = share(seeded().filter(|it| it.is_failure()).count());
        match self.verdict {
            Verdict::Flaky if self.runs.get(&CALM).is_some_and(|it| it.outcome.is_failure()) => {
                format!("is flaky: it fails without delays, and with {failures}")
            }
            Verdict::Flaky => format!("is flaky: it fails with {failures}"),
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
            Verdict::Skipped => "is skipped".to_owned(),
        }
    }

    fn judge(&self) -> Verdict {
        let has_passed = self.runs.values().any(|run| run.outcome == Outcome::Passed);
        let of = |run: &RunResult| match run.outcome {
            Outcome::Failed | Outcome::Blocked if has_passed => Verdict::Flaky,
            Outcome::Failed | Outcome::Blocked => Verdict::AlwaysFails,
            _ if run.other_digest.is_some() => Verdict::DoesNotReplay,
            Outcome::NotSimulated => Verdict::NotSimulated,
            Outcome::NoResult => Verdict::NoResult,
            Outcome::TimedOut => Verdict::TimesOut,
            Outcome::Passed => Verdict::Passed,
            Outcome::Skipped | Outcome::Absent => Verdict::Skipped,
        };
        self.runs.values().map(of).min().unwrap_or_default()
    }
}

/// The name of the file.
pub(crate) const JSON: &str = "tests.json";

/// The version of this file, and of a saved run.
pub(crate) const VERSION: u32 = 1;

#[cfg(test)]
mod tests {
    use super::*;

    fn verdict(runs: &[(u64, Outcome)]) -> Verdict {
        let mut test = TestResult::default();
        for &(seed, outcome) in runs {
            test.add(
                seed,
                RunResult { outcome, place: String::new(), digest: String::new(), other_digest: None, wall_ms: 0 },
            );
        }
        test.verdict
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
