//! The results of tests as the [`Index`] of a sweep, and the verdict on the whole sweep.
//!
//! A test takes the place of a scenario. So shards are joined, baselines are compared and gaps are found as for `kraftbed sweep`.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use crate::check::{Details, Fact, Facts, ORIGIN};
use crate::digest::Digest;
use crate::junit::results::{Results, RunResult, TestResult, Verdict};
use crate::junit::run::{CALM, Category, Outcome};
use crate::outcome::Exit;
use crate::report::index::baseline::{Baseline, Comparison, LaterScenario};
use crate::report::index::join::{Unjoinable, join};
use crate::report::index::{Index, Run, RunFailure, Shard, SweepOrigin, Swept};

/// A sweep that has ended.
pub(crate) struct Judged {
    pub results: Results,
    pub index: Index,
    pub comparison: Option<Comparison>,
    /// The tests that are failed or undecided only as in the baseline.
    pub old: BTreeSet<String>,
    /// By the name of the test.
    pub changes: BTreeMap<String, Change>,
    pub exit: Exit,
}

/// A test without its old failures.
#[derive(Default)]
pub(crate) struct Change {
    pub verdict: Verdict,
    /// That of the gravest new failure or timeout.
    pub category: Option<Category>,
    pub old_seeds: BTreeSet<u64>,
    /// For each seed with a new failure, the reason why the failure counts as new.
    pub reasons: BTreeMap<u64, String>,
}

impl Judged {
    /// Old failures count as passed.
    pub fn new(results: Results, baseline: Option<&Baseline>) -> Judged {
        let index = results.index();
        let comparison = baseline.map(|baseline| baseline.compare(&index));
        let (mut old, mut changes) = (BTreeSet::new(), BTreeMap::new());
        let (mut runs, mut gravest) = (index.runs.iter(), Verdict::Skipped);
        for (name, test) in &results.tests {
            let change = Change::of(test, &mut runs, comparison.as_ref());
            old.extend((change.verdict == Verdict::Passed && test.verdict < change.verdict).then(|| name.clone()));
            gravest = gravest.min(change.verdict);
            changes.insert(name.clone(), change);
        }
        let lacks_shares = !index.missing_shares().is_empty() || !index.interrupted_shares().is_empty();
        let exit = if lacks_shares && gravest == Verdict::Passed { Exit::Missed } else { gravest.exit() };
        let mut judged = Judged { results, index, comparison, old, changes, exit };
        judged.end_with(exit);
        judged
    }

    /// The tests with a new failure or timeout of this category, and with no graver one.
    pub fn tests_with(&self, category: Category) -> impl Iterator<Item = &String> {
        self.changes.iter().filter(move |(_, change)| change.category == Some(category)).map(|(name, _)| name)
    }

    /// The position of a test in a list that begins with the gravest.
    pub fn rank(&self, name: &str) -> impl Ord + use<> {
        let (Change { verdict, category, .. }, own) = (&self.changes[name], self.results.tests[name].verdict);
        let has_failed = verdict.exit() == Exit::Violated;
        (own >= Verdict::NotRun, !has_failed, category.filter(|_| has_failed), *verdict, own)
    }

    /// For `--complete`: a sweep that was cut short does not pass.
    pub fn demand_all_runs(&mut self) {
        if self.exit == Exit::Passed && self.results.is_partial {
            self.end_with(Exit::Missed);
        }
    }

    /// Replaces the exit code, also in the comparison with the baseline.
    pub fn end_with(&mut self, exit: Exit) {
        self.exit = exit;
        self.comparison.iter_mut().for_each(|comparison| comparison.report.verdict = exit);
    }
}

impl Change {
    /// Takes the test's runs from the runs of the index.
    fn of<'a>(
        test: &TestResult,
        indexed: &mut impl Iterator<Item = &'a Run>,
        comparison: Option<&Comparison>,
    ) -> Change {
        let (mut change, mut verdicts, mut categories) = (Change::default(), Vec::new(), Vec::new());
        for ((own, verdict), run) in test.runs.values().zip(test.verdicts_of_runs()).zip(indexed) {
            if comparison.is_some_and(|comparison| comparison.is_old(run)) {
                change.old_seeds.insert(run.seed);
                verdicts.push(Verdict::Passed);
                continue;
            }
            let signature = run.trouble.as_ref().and_then(|it| it.signature.as_deref());
            let compared = comparison.zip(signature).and_then(|(it, signature)| it.of_group(signature).next());
            change.reasons.extend(compared.map(|failure| (run.seed, failure.reason.clone())));
            verdicts.push(verdict);
            categories.extend(own.ending.category.filter(|_| verdict != Verdict::MeetsLimit));
        }
        Change {
            verdict: verdicts.into_iter().min().unwrap_or_default(),
            category: categories.into_iter().min(),
            ..change
        }
    }
}

impl Results {
    /// Joins the shares of one sweep, each with the path that it was read from.
    pub fn join(parts: Vec<(String, Results)>) -> Result<Results, Unjoinable> {
        // Each share finds the invocations of its own tests, so only the selection is equal in all shares.
        let selection = |part: &Results| Swept { hash: Digest::of(part.sweep.as_bytes()), ..swept(SELECTION) };
        let head = |part: &Results| Index { scenarios: vec![selection(part)], ..part.index_without_tests() };
        join(parts.iter().map(|(path, part)| (path.clone(), head(part))).collect())?;
        let mut parts = parts.into_iter().map(|(_, part)| part);
        let mut whole = Results { is_joined: true, ..parts.next().unwrap_or_default() };
        for part in parts {
            whole.shares.0.extend(part.shares.0);
            whole.interrupted_shares.extend(part.interrupted_shares);
            whole.is_partial |= part.is_partial;
            whole.undelayed_jars.extend(part.undelayed_jars);
            part.tests.into_iter().for_each(|(name, test)| whole.tests.entry(name).or_default().join(test));
        }
        Ok(whole)
    }

    /// An undecided run counts as a failure here, so that a baseline also knows the tests that kraftbed cannot simulate.
    pub fn index(&self) -> Index {
        let mut index = self.index_without_tests();
        for (scenario, (name, test)) in self.tests.iter().enumerate() {
            index.scenarios.push(swept(name));
            for ((&seed, run), verdict) in test.runs.iter().zip(test.verdicts_of_runs()) {
                let told = test.troubles.iter().find(|it| it.ending.is_like(&run.ending));
                let replay =
                    || told.map(|it| it.replay_of_seed.as_ref().unwrap_or(&it.replay).clone()).unwrap_or_default();
                let trouble =
                    failure(name, seed, run, verdict).map(|it| Box::new(RunFailure { replay: replay(), ..it }));
                let exit = if trouble.is_some() { Exit::Violated } else { Exit::Passed };
                let (digest, wall_ms) = (Digest::of(run.digest.as_bytes()), run.wall_ms);
                index.runs.push(Run { scenario, seed, exit, digest, events: 0, wall_ms, trouble, known: Vec::new() });
            }
        }
        index
    }

    fn index_without_tests(&self) -> Index {
        let shard = |share: &u64| Shard {
            seeds: 0,
            seed_base: 0,
            partition: (*share, self.shares.1),
            is_partial: self.is_partial,
            is_interrupted: self.interrupted_shares.contains(share),
            wall: Duration::ZERO,
        };
        let maker = SweepOrigin { version: self.kraftbed.clone(), ..SweepOrigin::default() };
        Index {
            maker,
            shards: self.shares.0.iter().map(shard).collect(),
            is_joined: self.is_joined,
            ..Index::default()
        }
    }
}

/// The run as a baseline compares it: by test and signature. Older results have only the class of the exception.
///
/// A failure of the calm run is a kind of its own, so that a known flaky test is new when it begins to fail always.
pub(crate) fn failure(test: &str, seed: u64, run: &RunResult, verdict: Verdict) -> Option<RunFailure> {
    let kind = match verdict {
        Verdict::NotRun | Verdict::Passed | Verdict::Skipped => return None,
        Verdict::Flaky | Verdict::AlwaysFails | Verdict::MeetsLimit => {
            let exception = run.ending.place.split(" at ").next().filter(|_| run.ending.outcome == Outcome::Failed);
            format!("{}{}", exception.unwrap_or("stays blocked"), if seed == CALM { ", without delays" } else { "" })
        }
        undecided => undecided.words().to_owned(),
    };
    // A seed that does not replay has no failure of its own.
    let origin = run.ending.signature.clone().filter(|_| verdict != Verdict::DoesNotReplay).map(Fact::Text);
    let message = format!("{test}: {}", if origin.is_some() { run.ending.headline() } else { kind.clone() });
    let details = Details { kind, facts: Facts::default().with(ORIGIN, origin) };
    let (property, signature) = (Some(test.to_owned()), Some(details.signature(test)));
    Some(RunFailure { property, details: Some(details), message, signature, replay: String::new() })
}

/// A test in the place of a scenario.
pub(crate) fn as_scenario(test: &str) -> LaterScenario<'_> {
    LaterScenario { path: test, hash: Digest::of(test.as_bytes()), is_kept: false }
}

fn swept(name: &str) -> Swept {
    let (path, hash) = (name.to_owned(), as_scenario(name).hash);
    Swept { name: path.clone(), path, hash, is_pinned: false, covers_within: 0, expects: None }
}

/// The words for [`Results::sweep`] in the error of a join.
const SELECTION: &str = "the choice of tests, seeds and date";
