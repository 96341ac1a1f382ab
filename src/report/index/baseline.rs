//! Compares the failures of a sweep with those of an earlier sweep, the baseline.
//!
//! A changed core makes other runs from the same seeds, so seeds and numbers say nothing. Two failures are *alike* if they
//! have the same signature, role and request; stored signatures are computed anew. Two bugs can still look alike. So
//! a failure is *old* only if the baseline has one like it, and it has not become more frequent than chance explains.
//! A new bug can also look like a known finding, so those must not become more frequent either.
//!
//! Panics are told apart by their words and by the function or file that they name, without values and line numbers.
//! Baselines of earlier releases work, too; the oldest are compared only by property.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::{Details, kinds};
use crate::outcome::Exit;
use crate::plain::counted;
use crate::report::index::{Index, Run, RunFailure};
use crate::report::schema::baseline::{BaselineReport, ComparedFailure, RisenFinding, Status};

/// The failures of an earlier sweep.
#[derive(Debug)]
pub(crate) struct Baseline {
    file: String,
    /// False for results that have only the property and a message.
    has_details: bool,
    /// False after `--known none`, where known findings were failures.
    counts_findings: bool,
    tally: Tally,
}

/// A sweep as its baseline makes it look.
#[derive(Debug)]
pub(crate) struct Comparison {
    pub report: BaselineReport,
    /// The runs with an old failure, by the number of their scenario and their seed.
    old_runs: BTreeSet<(usize, u64)>,
}

/// The runs of a sweep by the name of their scenario, and its unexpected failures by [`Baseline::likeness`].
#[derive(Debug, Default)]
struct Tally {
    runs: ByScenario,
    failures: BTreeMap<String, Alike>,
    /// The runs that met each known finding.
    findings: BTreeMap<String, ByScenario>,
}

/// Numbers of runs, by the name of their scenario.
type ByScenario = BTreeMap<String, u64>;

/// Failures that are alike.
#[derive(Debug)]
struct Alike {
    /// The failure of the smallest seed.
    smallest: (u64, RunFailure),
    runs: ByScenario,
}

/// Failed runs among all runs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rate {
    pub failed: u64,
    pub of: u64,
}

impl Baseline {
    /// `file` is where the index was read from.
    pub fn new(file: String, index: &Index) -> Baseline {
        let has_details = failures(index).all(|(_, failure)| failure.details.is_some());
        let counts_findings = index.maker.known_file.as_deref() != Some("none");
        let mut baseline = Baseline { file, has_details, counts_findings, tally: Tally::default() };
        baseline.tally = baseline.tally(index);
        baseline
    }

    /// Whether the baseline has a failure like this one, however rare.
    pub fn has(&self, failure: &RunFailure) -> bool {
        self.like(failure).is_some()
    }

    /// Whether a run of this scenario has failed in the baseline.
    pub fn has_failure_in(&self, scenario: &str) -> bool {
        self.tally.failures.values().any(|alike| alike.runs.contains_key(scenario))
    }

    /// Sorts the failures of a later sweep into old and new.
    pub fn compare(&self, index: &Index) -> Comparison {
        let now = self.tally(index);
        let present = now.failures.iter().map(|(likeness, alike)| (likeness, self.judge(alike, &now)));
        let present: BTreeMap<&String, ComparedFailure> = present.collect();
        let is_old = |failure| present[&self.likeness(failure)].status == Status::Old;
        let old = failures(index).filter(|(_, failure)| is_old(failure));
        let old_runs: BTreeSet<(usize, u64)> = old.map(|(run, _)| (run.scenario, run.seed)).collect();
        let mut rest = index.clone();
        for run in rest.runs.iter_mut().filter(|run| old_runs.contains(&(run.scenario, run.seed))) {
            (run.exit, run.trouble) = (Exit::Passed, None);
        }
        let matched = BTreeSet::from_iter(now.failures.values().filter_map(|it| Some(self.like(&it.smallest.1)?.0)));
        let absent = self.tally.failures.iter().filter(|(likeness, _)| !matched.contains(likeness));
        let gone = absent.filter_map(|(_, alike)| self.gone(alike, &now));
        let more_frequent = self.risen_findings(index, &now);
        let is_risen = !more_frequent.is_empty() && !matches!(rest.exit(), Exit::Nondeterminism);
        let report = BaselineReport {
            more_frequent,
            failures: present.into_values().chain(gone).collect(),
            file: self.file.clone(),
            new: rest.failed(),
            old: old_runs.len() as u64,
            runs: self.tally.runs.values().sum(),
            verdict: if is_risen { Exit::Violated } else { rest.exit() },
        };
        Comparison { report, old_runs }
    }

    /// The failures of the baseline that are like this one, with their likeness. The baseline may be older than a split of its kind.
    fn like(&self, failure: &RunFailure) -> Option<(&String, &Alike)> {
        let unsplit =
            || Some(RunFailure { details: Some(kinds::before_split(failure.details.as_ref()?)?), ..failure.clone() });
        let find = |failure: &RunFailure| self.tally.failures.get_key_value(&self.likeness(failure));
        find(failure).or_else(|| find(&unsplit()?))
    }

    fn judge(&self, alike: &Alike, now: &Tally) -> ComparedFailure {
        let (failure, runs) = (&alike.smallest.1, alike.runs.values().sum());
        let Some((_, then)) = self.like(failure) else {
            let is_near = self.tally.failures.values().any(|then| then.smallest.1.signature == failure.signature);
            let reason = match is_near {
                true => "the baseline has this kind of failure only with another role or request",
                false => "the baseline has no failure like this",
            };
            return compared(failure, Status::New, reason.to_owned(), [0, runs]);
        };
        let counts = [then.runs.values().sum(), runs];
        if let Some(rates) = self.rise((&then.runs, &alike.runs), now, ONE_IN) {
            return compared(failure, Status::New, format!("it has become more frequent: {rates}"), counts);
        }
        let before = Rate { failed: counts[0], of: self.tally.runs.values().sum() }.words();
        let how = if self.has_details { "" } else { "; the baseline names only the property" };
        compared(failure, Status::Old, format!("{before} of the baseline failed like this{how}"), counts)
    }

    fn risen_findings(&self, index: &Index, now: &Tally) -> Vec<RisenFinding> {
        // Each finding is one more opportunity for chance.
        let (never, one_in) = (ByScenario::new(), ONE_IN * now.findings.len() as u64);
        let risen = index.known().into_iter().filter(|_| self.counts_findings).filter_map(|found| {
            let then = self.tally.findings.get(&found.name).unwrap_or(&never);
            let rates = self.rise((then, now.findings.get(&found.name)?), now, one_in)?;
            Some(RisenFinding { name: found.name, rates, replay: found.replay })
        });
        risen.collect()
    }

    /// Both rates in words, if the later runs are more than chance explains: in all scenarios that both sweeps ran, or in one.
    fn rise(&self, (before, after): (&ByScenario, &ByScenario), now: &Tally, one_in: u64) -> Option<String> {
        let common: Vec<&String> = now.runs.keys().filter(|name| self.tally.runs.contains_key(*name)).collect();
        let rates = |names: &[&String]| (self.tally.rate(before, names), now.rate(after, names));
        // Each scenario is one more opportunity for chance, so its limit is stricter.
        let each = common.iter().map(|name| (format!(" of {name}"), rates(&[*name]), one_in * common.len() as u64));
        let mut trials = [(String::new(), rates(&common), one_in)].into_iter().chain(each);
        let (place, (before, after), _) = trials.find(|(_, rates, one_in)| has_risen(*rates, *one_in))?;
        Some(format!("{}{place}, and {} in the baseline", after.words(), before.words()))
    }

    /// `None` if this sweep has made no run of the scenarios that had the failure.
    fn gone(&self, then: &Alike, now: &Tally) -> Option<ComparedFailure> {
        let names: Vec<&String> = then.runs.keys().collect();
        let runs = Some(now.rate(&then.runs, &names).of).filter(|runs| *runs > 0)?;
        let (before, runs) = (self.tally.rate(&then.runs, &names), counted(runs, "run"));
        let reason =
            format!("in its scenarios, {} of the baseline failed like this, and none of {runs} here", before.words());
        Some(compared(&then.smallest.1, Status::Gone, reason, [before.failed, 0]))
    }

    fn tally(&self, index: &Index) -> Tally {
        let mut tally = Tally::default();
        let name = |run: &Run| index.scenarios[run.scenario].name.clone();
        index.runs.iter().for_each(|run| *tally.runs.entry(name(run)).or_default() += 1);
        for (run, found) in index.runs.iter().flat_map(|run| run.known.iter().map(move |found| (run, found))) {
            *tally.findings.entry(found.name.clone()).or_default().entry(name(run)).or_default() += 1;
        }
        for (run, failure) in failures(index) {
            let first = || Alike { smallest: (run.seed, failure.clone()), runs: BTreeMap::new() };
            let alike = tally.failures.entry(self.likeness(failure)).or_insert_with(first);
            *alike.runs.entry(name(run)).or_default() += 1;
            if run.seed < alike.smallest.0 {
                alike.smallest = (run.seed, failure.clone());
            }
        }
        tally
    }

    /// A text that is equal for failures that are alike.
    fn likeness(&self, failure: &RunFailure) -> String {
        let property = failure.property.as_deref().unwrap_or_default();
        match failure.details.as_ref().filter(|_| self.has_details) {
            Some(details) => format!("{} {:?}", details.signature(property), subjects(details)),
            None => property.to_owned(),
        }
    }
}

impl Comparison {
    /// Whether this run has failed, and the failure is old.
    pub fn is_old(&self, run: &Run) -> bool {
        self.old_runs.contains(&(run.scenario, run.seed))
    }

    /// Whether all failures with this signature are old.
    pub fn is_all_old(&self, signature: &str) -> bool {
        self.of_group(signature).next().is_some() && self.of_group(signature).all(|it| it.status == Status::Old)
    }

    /// The failures of this sweep that have this signature.
    pub fn of_group(&self, signature: &str) -> impl Iterator<Item = &ComparedFailure> {
        self.report.failures.iter().filter(move |it| it.status != Status::Gone && it.signature == signature)
    }

    /// The failures that only the baseline has.
    pub fn gone(&self) -> impl Iterator<Item = &ComparedFailure> {
        self.report.failures.iter().filter(|failure| failure.status == Status::Gone)
    }

    /// The result in a line.
    pub fn words(&self) -> String {
        let BaselineReport { file, new, old, runs, more_frequent, .. } = &self.report;
        let risen: String =
            more_frequent.iter().map(|finding| format!("; {} is more frequent", finding.name)).collect();
        format!(
            "{} with a new failure, {old} with an old one{risen}; the baseline is {file}, of {}",
            counted(*new, "run"),
            counted(*runs, "run")
        )
    }
}

impl RisenFinding {
    /// The failure of the sweep, in a sentence.
    pub fn words(&self) -> String {
        format!("the known finding {} has become more frequent: {}", self.name, self.rates)
    }
}

impl Tally {
    fn rate(&self, failed: &ByScenario, scenarios: &[&String]) -> Rate {
        let sum = |runs: &ByScenario| scenarios.iter().filter_map(|name| runs.get(*name)).sum();
        Rate { failed: sum(failed), of: sum(&self.runs) }
    }
}

impl Rate {
    fn words(self) -> String {
        format!("{} of {}", self.failed, counted(self.of, "run"))
    }
}

/// The violations that no scenario expects.
fn failures(index: &Index) -> impl Iterator<Item = (&Run, &RunFailure)> {
    let failed = index.runs.iter().filter(|run| matches!(index.judged(run), Exit::Violated | Exit::NoProgress));
    failed.filter_map(|run| Some((run, run.trouble.as_deref()?)))
}

fn compared(failure: &RunFailure, status: Status, reason: String, [baseline_runs, runs]: [u64; 2]) -> ComparedFailure {
    let RunFailure { message, replay, signature, .. } = failure.clone();
    ComparedFailure { baseline_runs, message, reason, replay, runs, signature: signature.unwrap_or_default(), status }
}

/// The facts that tell the code path.
fn subjects(details: &Details) -> Vec<&str> {
    SUBJECTS.into_iter().filter_map(|name| details.facts.get(name)?.text()).collect()
}

/// Whether chance gives the later sweep so many of the failures less often than once in `one_in` times. This is Fisher's
/// exact test, one-sided. Each weight is the probability of a split of the failures, relative to the observed split.
pub(super) fn has_risen((before, after): (Rate, Rate), one_in: u64) -> bool {
    let weights = |from: Rate, to: Rate| {
        let (mut weight, mut sum) = (OBSERVED, 0);
        for moved in 0..from.failed.min(to.of - to.failed) {
            let more = u128::from(from.failed - moved) * u128::from(to.of - to.failed - moved);
            let less = u128::from(to.failed + moved + 1) * u128::from(from.of - from.failed + moved + 1);
            weight = (weight.saturating_mul(more) / less).min(OBSERVED * OBSERVED);
            sum += weight;
        }
        sum
    };
    (OBSERVED + weights(before, after)).saturating_mul(u128::from(one_in - 1)) < weights(after, before)
}

/// The weight of the observed split. A split that is this many times as likely decides the test alone.
const OBSERVED: u128 = 1 << 32;

/// A failure has become more frequent if chance explains its count in fewer than one of so many sweeps.
const ONE_IN: u64 = 100;

/// The facts whose values are words from a fixed set.
const SUBJECTS: [&str; 4] = ["role", "request", "field", "what"];
