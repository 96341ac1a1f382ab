//! Compares the failures of a sweep with those of an earlier sweep, the baseline.
//!
//! A changed core makes other runs from the same seeds, so seeds and numbers say nothing. Two failures are *alike* if they
//! have the same signature, role and request; stored signatures are computed anew. Two bugs can still look alike. So
//! a failure is *old* only if all of this holds:
//!
//! - The baseline has a failure like it. For a kept file, the baseline has that failure in the same file.
//! - The failure has not left the baseline through its absence.
//! - The failure has not become more frequent than chance explains.
//!   Runs are compared with those of the same scenario, so a changed weight is no rise.
//! - The baseline does not record the failure as new itself. Only `--accept`, or a sweep without `--baseline`, makes it old.
//!
//! A new bug can also look like a known finding, so those must not become more frequent either. No limit depends on how the
//! later runs have ended, so a further failure never excuses another one.
//!
//! Panics are told apart by their words and by the function or file that they name, without values and line numbers.
//! The checks of a JUnit test or of an application's test are told apart by the statement that has failed.
//!
//! # Details
//!
//! `Tally::pairings` lists the rates that are compared. Older baselines work, too. They lack the failed statement, and the
//! oldest are compared only by property.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::{Details, kinds};
use crate::digest::Digest;
use crate::outcome::Exit;
use crate::report::index::absence::{Absences, Evidence};
use crate::report::index::rate::{ONE_IN, Rate};
use crate::report::index::tally::{Alike, ByScenario, Pairing, Tally, unexpected_failure};
use crate::report::index::{Index, Run, RunFailure};
use crate::report::schema::Hexadecimal;
use crate::report::schema::baseline::{
    Absence, BaselineReport, ComparedFailure, RisenFinding, Scope, Status, StoredComparison,
};
use crate::report::schema::flags::{KnownFlag, RunFlags};
use crate::report::schema::sweep::KnownFinding;
use crate::report::stored;
use crate::sort::IntoMap;
use crate::text::plain::counted;

/// The failures of an earlier sweep.
#[derive(Debug)]
pub struct Baseline {
    pub file: String,
    /// False for results that have only the property and a message.
    has_details: bool,
    /// False for results that have only some of their options.
    has_options: bool,
    /// The [`RunFlags::conditions`] of the baseline, and those of the later sweep.
    conditions: RunFlags,
    later_conditions: RunFlags,
    tally: Tally,
    pub origin: Origin,
    pub absences: Absences,
    /// The text of its file. The later result keeps a copy, which the sweep after it takes as its baseline.
    pub text: Option<String>,
    /// With `--accept`: the earlier baseline. It stays in force if the sweep is undecided or interrupted.
    pub replaced: Option<Box<Baseline>>,
}

/// The way in which a command has come by its baseline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// The user has named it. The command does not change it, so a failure never leaves it.
    Named,
    /// Each result hands it on to the next sweep.
    HandedOn,
    /// It has no runs, because this is the first job.
    Missing,
    /// `--accept`: the later sweep is its own baseline.
    Accepted,
}

/// A sweep as its baseline makes it look.
#[derive(Debug)]
pub struct Comparison {
    pub report: BaselineReport,
    /// The text of the baseline's file, if it has one.
    pub baseline_text: Option<String>,
    origin: Origin,
    /// The runs with an old failure, by the number of their scenario and their seed.
    old_runs: BTreeSet<(usize, u64)>,
}

/// The scenario of a run in the later sweep.
#[derive(Clone, Copy)]
pub struct LaterScenario<'a> {
    pub path: &'a str,
    pub hash: u64,
    pub is_kept: bool,
}

impl Baseline {
    /// `file` is where the index was read from, and `later` has the options of the sweep that is compared with it.
    pub fn new(file: String, index: &Index, later: &RunFlags) -> Baseline {
        let mut failures = index.runs.iter().filter_map(|run| unexpected_failure(index, run));
        let mut baseline = Baseline {
            file,
            has_details: failures.all(|failure| failure.details.is_some()),
            has_options: index.flags.options.is_some(),
            conditions: index.flags.of_command(index).conditions(),
            later_conditions: later.conditions(),
            tally: Tally::default(),
            origin: Origin::Named,
            absences: Absences::default(),
            text: None,
            replaced: None,
        };
        baseline.tally = Tally::of(index, |failure| baseline.likeness(failure));
        baseline
    }

    /// A baseline without runs, in the place of this file.
    pub fn empty(file: String, origin: Origin, later: &RunFlags) -> Baseline {
        Baseline { origin, ..Baseline::new(file, &Index::default(), later) }
    }

    /// Forgets the failures that were new against the baseline's own baseline, and the known findings that had risen.
    pub fn forget_unaccepted(&mut self, stored: &StoredComparison) {
        let new = stored.failures.iter().filter(|failure| failure.status == Status::New);
        let signatures = BTreeSet::from_iter(new.map(|failure| Some(failure.signature.clone())));
        self.tally.failures.retain(|_, alike| !signatures.contains(&alike.example().signature));
        self.tally.findings.retain(|name, _| stored.more_frequent.iter().all(|risen| risen.name != *name));
    }

    /// Whether it judges the known findings of a changed core, so that the core's release need not repeat the runs.
    pub fn replaces_release(&self) -> bool {
        self.origin != Origin::Missing
    }

    /// Whether this failure is old, unless it turns out to have become more frequent.
    pub fn has(&self, failure: &RunFailure, scenario: LaterScenario<'_>) -> bool {
        let is_seen = |(likeness, _): (&String, _)| self.why_unseen(likeness, scenario).is_none();
        self.origin == Origin::Accepted || self.like(failure).is_some_and(is_seen)
    }

    /// Sorts the failures of a later sweep into old and new.
    pub fn compare(&self, index: &Index) -> Comparison {
        if self.origin != Origin::Accepted {
            return self.compare_runs(index);
        }
        let own = Baseline::new(self.file.clone(), index, &self.later_conditions);
        let accepted = Baseline { origin: Origin::Accepted, ..own }.compare_runs(index);
        let is_whole =
            accepted.report.verdict == Exit::Passed && index.shards.iter().all(|shard| !shard.is_interrupted);
        match &self.replaced {
            Some(replaced) if !is_whole => replaced.compare_runs(index),
            _ => accepted,
        }
    }

    fn compare_runs(&self, index: &Index) -> Comparison {
        let now = Tally::of(index, |failure| self.likeness(failure));
        let pairings = self.tally.pairings(&now);
        let present = now.failures.iter().map(|(likeness, alike)| (likeness, self.judge(alike, &now, &pairings)));
        let present: BTreeMap<&String, ComparedFailure> = present.into_map();
        let is_old = |failure| present[&self.likeness(failure)].status == Status::Old;
        let old = index.runs.iter().filter(|run| unexpected_failure(index, run).is_some_and(is_old));
        let old_runs: BTreeSet<(usize, u64)> = old.map(|run| (run.scenario, run.seed)).collect();
        let old_failures = index.runs.iter().filter_map(|run| unexpected_failure(index, run)).filter(|it| is_old(it));
        let old_unsure = old_failures.filter(|failure| self.is_vague(failure)).count() as u64;
        let mut rest = index.clone();
        for run in rest.runs.iter_mut().filter(|run| old_runs.contains(&(run.scenario, run.seed))) {
            (run.exit, run.trouble) = (Exit::Passed, None);
        }
        let evidence = Evidence { has_new_failure: rest.failed() > 0, ..self.evidence(index) };
        let absences = match self.text {
            Some(_) => self.absences.after(&evidence, &self.tally, &self.later_conditions),
            None => Vec::new(),
        };
        let matched = BTreeSet::from_iter(now.failures.values().filter_map(|it| Some(self.like(it.example())?.0)));
        let absent = self.tally.failures.keys().filter(|likeness| !matched.contains(likeness));
        let gone = absent.filter_map(|likeness| self.gone(likeness, &now, &absences));
        let more_frequent = self.risen_findings(index.known_findings(), &now, &pairings);
        let is_risen = !more_frequent.is_empty() && !matches!(rest.exit(), Exit::Nondeterminism);
        let has_other_options = self.has_options && self.conditions != self.later_conditions;
        let report = BaselineReport {
            more_frequent,
            failures: present.into_values().chain(gone).collect(),
            absences,
            copy_hash: self.text.as_deref().map(hash_of_copy),
            file: self.file.clone(),
            new: rest.failed(),
            old: old_runs.len() as u64,
            old_unsure,
            other_options: has_other_options.then(|| self.conditions.clone()),
            runs: self.tally.runs(),
            verdict: if is_risen { Exit::Violated } else { rest.exit() },
        };
        Comparison { report, baseline_text: self.text.clone(), origin: self.origin, old_runs }
    }

    /// The failures of the baseline that are like this one, with their likeness. The baseline may be older than a split of its kind,
    /// than the fact of its origin, or than its property.
    fn like(&self, failure: &RunFailure) -> Option<(&String, &Alike)> {
        let unsplit =
            || Some(RunFailure { details: Some(kinds::before_split(failure.details.as_ref()?)?), ..failure.clone() });
        let find = |failure: &RunFailure| self.tally.failures.get_key_value(&self.likeness(failure));
        let as_earlier = |(property, details): (&str, Details)| {
            find(&RunFailure { property: Some(property.to_owned()), details: Some(details), ..failure.clone() })
        };
        let found = find(failure).or_else(|| find(&unsplit()?)).or_else(|| find(&without_origin(failure)?));
        found.or_else(|| stored::earlier_reports(failure.details.as_ref()?).into_iter().find_map(as_earlier))
    }

    /// Whether the baseline knows too little about the failures like this one to tell them from other bugs.
    fn is_vague(&self, failure: &RunFailure) -> bool {
        let lacks_origin = |then: &Alike| without_origin(failure).is_some() && without_origin(then.example()).is_none();
        !self.has_details || self.like(failure).is_some_and(|(_, then)| lacks_origin(then))
    }

    fn judge(&self, alike: &Alike, now: &Tally, pairings: &[Pairing<'_>]) -> ComparedFailure {
        let (failure, runs) = (alike.example(), alike.runs.values().sum());
        let Some((likeness, then)) = self.like(failure) else {
            let is_near = self.tally.failures.values().any(|then| then.example().signature == failure.signature);
            let reason = match is_near {
                true => "the baseline has this kind of failure only with another role or request",
                false => "the baseline has no failure like this",
            };
            return compared(failure, Status::New, reason.to_owned(), [0, runs]);
        };
        let counts = [then.runs.values().sum(), runs];
        for path in alike.runs.keys() {
            let counted = &now.scenarios[path];
            let scenario = LaterScenario { path, hash: counted.hash, is_kept: counted.is_kept };
            if let Some(reason) = self.why_unseen(likeness, scenario) {
                return compared(alike.example_in([path]), Status::New, reason, counts);
            }
        }
        // Each failure of the baseline is one more opportunity for chance.
        let one_in = ONE_IN * self.tally.failures.len().div_ceil(FAILURES_PER_LIMIT) as u64;
        for pairing in pairings {
            if let Some(rates) = pairing.rise((&self.tally, &then.runs), (now, &alike.runs), one_in) {
                let example = alike.example_in(pairing.later());
                return compared(example, Status::New, format!("it has become more frequent: {rates}"), counts);
            }
        }
        let before = Rate { failed: counts[0], of: self.tally.runs() }.words();
        let how = match self.is_vague(failure) {
            false => "",
            true if self.has_details => "; the baseline does not name the assertion or the method",
            true => "; the baseline names only the property",
        };
        compared(failure, Status::Old, format!("{before} of the baseline failed like this{how}"), counts)
    }

    /// The reason why a failure of the baseline excuses not even one run of this scenario.
    fn why_unseen(&self, likeness: &str, LaterScenario { path, hash, is_kept }: LaterScenario<'_>) -> Option<String> {
        let counterpart = self.tally.counterpart(path, hash);
        if let Some(absence) = self.departures(likeness).find(|absence| absence.scope.covers(counterpart)) {
            let runs = counted(absence.runs_since(), "run");
            return Some(format!("the failure is back in {path}; it had left the baseline after {runs} without it"));
        }
        match counterpart {
            _ if !is_kept => None,
            Some(earlier) if self.tally.failures[likeness].runs.contains_key(earlier) => None,
            Some(_) => Some(format!("the kept file {path} did not fail like this in the baseline")),
            None => Some(format!("the baseline has no run of the kept file {path}")),
        }
    }

    /// The scopes that a failure has left, under the options of the baseline or under those of the later sweep.
    fn departures(&self, likeness: &str) -> impl Iterator<Item = &Absence> {
        self.absences.counted.iter().filter(move |absence| self.is_departure(absence, likeness))
    }

    fn is_departure(&self, absence: &Absence, likeness: &str) -> bool {
        let applies = absence.options == self.conditions || absence.options == self.later_conditions;
        absence.has_left && absence.failure == likeness && applies
    }

    fn evidence(&self, index: &Index) -> Evidence<'_> {
        let (mut evidence, absences) = (Evidence::default(), &self.absences);
        for run in index.runs.iter().filter(|run| !matches!(run.exit, Exit::Undecided | Exit::NothingSelected)) {
            let swept = &index.scenarios[run.scenario];
            let place = self.tally.counterpart(&swept.path, swept.hash);
            evidence.seeds.extend(place.map(|path| (path, run.seed)));
            absences.count(evidence.runs.entry(place).or_default(), index, run);
            if let Some((likeness, _)) = unexpected_failure(index, run).and_then(|failure| self.like(failure)) {
                absences.count(evidence.failures.entry(likeness).or_default().entry(place).or_default(), index, run);
            }
        }
        evidence
    }

    /// Most findings need a certain scenario, so a new scenario may meet them at any rate.
    fn risen_findings(&self, found: Vec<KnownFinding>, now: &Tally, pairings: &[Pairing<'_>]) -> Vec<RisenFinding> {
        // After `--known none`, the baseline has the known findings as failures.
        if self.conditions.known == Some(KnownFlag::NoFindings) {
            return Vec::new();
        }
        // Each finding of the baseline is one more opportunity for chance.
        let (never, one_in) = (ByScenario::new(), ONE_IN * self.tally.findings.len().max(1) as u64);
        let risen = |KnownFinding { name, replay, .. }| {
            let earlier = (&self.tally, self.tally.findings.get(&name).unwrap_or(&never));
            let later = (now, now.findings.get(&name)?);
            let mut common = pairings.iter().filter(|pairing| !pairing.is_new);
            let rates = common.find_map(|pairing| pairing.rise(earlier, later, one_in))?;
            Some(RisenFinding { name, rates, replay })
        };
        found.into_iter().filter_map(risen).collect()
    }

    /// `None` if this sweep could not have shown the failure, or if the failure has left the baseline before.
    fn gone(&self, likeness: &str, now: &Tally, absences: &[Absence]) -> Option<ComparedFailure> {
        let then = &self.tally.failures[likeness];
        let failure = then.example();
        let had_failure = |path, hash| self.tally.counterpart(path, hash).is_some_and(|it| then.runs.contains_key(it));
        let scenarios = now.scenarios.iter().filter(|(path, scenario)| had_failure(path, scenario.hash));
        let runs: u64 = scenarios.map(|(_, scenario)| scenario.runs).sum();
        let mut names = failure.property.iter().chain(failure.details.iter().map(|details| &details.kind));
        let is_waived = names.any(|name| self.later_conditions.waive.contains(name));
        let is_whole = |absence: &Absence| absence.scope == Scope::AllScenarios && self.is_departure(absence, likeness);
        if runs == 0 || is_waived || self.departures(likeness).any(is_whole) {
            return None;
        }
        let before = self.tally.rate(&then.runs, then.runs.keys());
        let consequence = match self.origin {
            Origin::Named | Origin::Missing | Origin::Accepted => "",
            Origin::HandedOn if absences.iter().any(is_whole) => "; the failure leaves the baseline",
            Origin::HandedOn => "; the failure stays in the baseline until its absence exceeds chance",
        };
        let reason = format!(
            "in its scenarios, {} of the baseline failed like this, and none of {} here{consequence}",
            before.words(),
            counted(runs, "run")
        );
        Some(compared(failure, Status::Gone, reason, [before.failed, 0]))
    }

    /// A text that is equal for failures that are alike.
    fn likeness(&self, failure: &RunFailure) -> String {
        let property = crate::check::present_name(failure.property.as_deref().unwrap_or_default());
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
        let BaselineReport { file, new, old, old_unsure, runs, more_frequent, other_options, .. } = &self.report;
        let risen: String =
            more_frequent.iter().map(|finding| format!("; {} is more frequent", finding.name)).collect();
        let options = match other_options.as_ref().map(RunFlags::words).as_deref() {
            None => String::new(),
            Some("") => ", made without the options of this sweep".to_owned(),
            Some(words) => format!(", made with other options:{words}"),
        };
        let doubt = match old_unsure {
            0 => String::new(),
            count => format!(
                ". An older kraftbed has made this baseline, which cannot tell similar failures apart, so {} may have a new \
                 bug; record the baseline again",
                counted(*count, "run")
            ),
        };
        let counts = format!("{} with a new failure, {old} with an old one{risen}", counted(*new, "run"));
        let baseline = format!("the baseline is {file}, of {}{options}{doubt}", counted(*runs, "run"));
        let is_stuck = self.origin != Origin::Named && (*new > 0 || !more_frequent.is_empty());
        let advice = if is_stuck { "; a failure stays new until a command with --accept has it" } else { "" };
        match self.origin {
            Origin::Named | Origin::HandedOn => format!("{counts}; {baseline}{advice}"),
            Origin::Missing => format!("{counts}; there is no baseline in {file} yet{advice}"),
            Origin::Accepted => format!("accepted: {} with a failure; from now on, {baseline}", counted(*old, "run")),
        }
    }
}

impl RisenFinding {
    /// The failure of the sweep, in a sentence.
    pub fn words(&self) -> String {
        format!("the known finding {} has become more frequent: {}", self.name, self.rates)
    }
}

/// The hash by which a result knows the copy of its baseline.
pub(crate) fn hash_of_copy(text: &str) -> Hexadecimal {
    Hexadecimal(Digest::of(text.as_bytes()))
}

fn compared(failure: &RunFailure, status: Status, reason: String, [baseline_runs, runs]: [u64; 2]) -> ComparedFailure {
    let RunFailure { message, replay, signature, .. } = failure.clone();
    ComparedFailure { baseline_runs, message, reason, replay, runs, signature: signature.unwrap_or_default(), status }
}

fn without_origin(failure: &RunFailure) -> Option<RunFailure> {
    Some(RunFailure { details: Some(stored::without_origin(failure.details.as_ref()?)?), ..failure.clone() })
}

/// The facts that tell the code path.
fn subjects(details: &Details) -> Vec<&str> {
    SUBJECTS.into_iter().filter_map(|name| details.facts.get(name)?.text()).collect()
}

/// The facts whose values are words from a fixed set.
const SUBJECTS: [&str; 4] = ["role", "request", "field", "what"];

/// So many failures of a baseline share one limit of chance. Then chance makes any of them rise in at most 4 of 100 sweeps.
const FAILURES_PER_LIMIT: usize = 2;
