//! Takes fixed failures out of a baseline that each sweep hands on to the next, so that a bug which returns is new.
//!
//! One sweep may be too short to show that a failure is gone. So each result stores the number of runs since the failure was last
//! seen, and the next sweep counts on. The failure leaves once chance no longer explains its absence.
//!
//! - A failure also leaves single scenarios, because another bug may go on to fail in the same way elsewhere.
//! - Sweeps with other options count apart, because a waiver or a missing fault can hide the bug.
//! - A run that the previous sweep has made too is no further evidence. The exception is a job that always has the
//!   baseline's seeds: the failed seed passes, so the code has changed, and other evidence would never come.
//! - A sweep with a new failure is no evidence, because the new bug may end just the runs that would show the old one.

use std::collections::{BTreeMap, BTreeSet};

use crate::report::index::rate::{ONE_IN, Rate, has_risen};
use crate::report::index::tally::Tally;
use crate::report::index::{Index, Run, digest_of};
use crate::report::schema::baseline::{Absence, AbsenceCount, Scope};
use crate::report::schema::flags::RunFlags;

/// The counts of the sweeps since the baseline.
#[derive(Debug, Default)]
pub struct Absences {
    pub(super) counted: Vec<Absence>,
    /// The digests of the previous sweep's runs.
    previous_runs: BTreeSet<u64>,
}

/// The decided runs of one sweep.
#[derive(Default)]
pub(super) struct Evidence<'a> {
    pub runs: RunsByPlace<'a>,
    /// The runs with each failure of the baseline.
    pub failures: BTreeMap<&'a String, RunsByPlace<'a>>,
    /// The seed of each run, with the path of its scenario in the baseline.
    pub seeds: BTreeSet<(&'a String, u64)>,
    pub has_new_failure: bool,
}

/// By the path of the scenario in the baseline; `None` for the scenarios that the baseline lacks.
type RunsByPlace<'a> = BTreeMap<Option<&'a String>, Runs>;

/// A number of runs.
#[derive(Clone, Copy, Default)]
pub(super) struct Runs {
    all: u64,
    /// Those that the previous sweep has not made.
    fresh: u64,
}

impl Absences {
    /// `counted` is what the previous sweep has stored.
    pub fn new(counted: Vec<Absence>, previous: &Index) -> Absences {
        Absences { counted, previous_runs: previous.runs.iter().map(|run| digest(previous, run)).collect() }
    }

    /// Adds a run to this number.
    pub(super) fn count(&self, runs: &mut Runs, index: &Index, run: &Run) {
        runs.all += 1;
        runs.fresh += u64::from(!self.previous_runs.contains(&digest(index, run)));
    }

    /// The counts after a further sweep with these options.
    pub(super) fn after(&self, evidence: &Evidence<'_>, baseline: &Tally, options: &RunFlags) -> Vec<Absence> {
        let mut all = self.counted.clone();
        all.retain(|absence| baseline.failures.contains_key(&absence.failure));
        for failure in baseline.failures.keys() {
            if !all.iter().any(|absence| absence.failure == *failure && absence.options == *options) {
                all.extend(first_counts(failure, baseline, options));
            }
        }
        for absence in all.iter_mut().filter(|absence| absence.options == *options && !absence.has_left) {
            absence.add(evidence, baseline);
        }
        all
    }
}

impl Absence {
    /// The number of runs since the failure was last seen.
    pub(super) fn runs_since(&self) -> u64 {
        self.scenarios.iter().map(|count| count.runs_since).sum()
    }

    fn add(&mut self, evidence: &Evidence<'_>, baseline: &Tally) {
        let mut failed = evidence.failures.get(&self.failure).cloned().unwrap_or_default();
        failed.retain(|place, _| self.scope.covers(*place));
        if !failed.is_empty() {
            return self.add_sighting(evidence, &failed);
        }
        // New scenarios stand in for those of the failure only if the sweep has none of these any more.
        let mut own_paths = baseline.failures[&self.failure].runs.keys();
        let has_own_scenario = own_paths.any(|path| evidence.runs.contains_key(&Some(path)));
        if evidence.has_new_failure || (self.scope == Scope::NewScenarios && has_own_scenario) {
            return;
        }
        let has_passed = |(path, seed)| self.scope.covers(Some(path)) && evidence.seeds.contains(&(path, seed));
        let repeats_failed_seed = baseline.failures[&self.failure].seeds().any(has_passed);
        for count in &mut self.scenarios {
            let runs = runs_in(&evidence.runs, count);
            count.runs_since += if count.runs_since == 0 || repeats_failed_seed { runs.all } else { runs.fresh };
        }
        self.has_left = self.exceeds_chance(baseline);
    }

    /// The absence ends. Its runs and those of this sweep make the failure's rate more exact.
    fn add_sighting(&mut self, evidence: &Evidence<'_>, failed: &RunsByPlace<'_>) {
        let is_evidence = !evidence.has_new_failure && failed.values().any(|runs| runs.fresh > 0);
        self.sightings += u64::from(is_evidence);
        for count in &mut self.scenarios {
            if is_evidence {
                count.failed += runs_in(failed, count).fresh;
                count.runs += count.runs_since + runs_in(&evidence.runs, count).fresh;
            }
            count.runs_since = 0;
        }
    }

    fn exceeds_chance(&self, baseline: &Tally) -> bool {
        let since_and_before = |count: &AbsenceCount| {
            (Rate { failed: 0, of: count.runs_since }, Rate { failed: count.failed.min(count.runs), of: count.runs })
        };
        let pairs = Vec::from_iter(self.scenarios.iter().map(since_and_before));
        // Each gap between two sightings is one more opportunity for chance. The limits 1, 3, 6, … add up to twice the first.
        let of_gap = self.sightings.saturating_mul(self.sightings + 1) / 2;
        let of_scope = match &self.scope {
            Scope::Scenario(path) => {
                let is_kept = baseline.scenarios.get(path).is_some_and(|scenario| scenario.is_kept);
                baseline.scenarios.values().filter(|scenario| scenario.is_kept == is_kept).count() as u64
            }
            Scope::AllScenarios | Scope::NewScenarios => 1,
        };
        has_risen(&pairs, of_gap.saturating_mul(ONE_IN * of_scope))
    }
}

impl Scope {
    /// `place` is the path of a scenario in the baseline, or `None` for one that the baseline lacks.
    pub(super) fn covers(&self, place: Option<&String>) -> bool {
        match self {
            Scope::AllScenarios => true,
            Scope::Scenario(path) => place == Some(path),
            Scope::NewScenarios => place.is_none(),
        }
    }
}

/// The counts of a failure that has last been seen in the baseline, one for each scope.
fn first_counts(failure: &String, baseline: &Tally, options: &RunFlags) -> Vec<Absence> {
    let failed = &baseline.failures[failure].runs;
    let count = |scenario, Rate { failed, of }| AbsenceCount { failed, runs: of, runs_since: 0, scenario };
    let of_scenario = |path: &String| count(Some(path.clone()), baseline.rate(failed, [path]));
    let of_new_scenarios = count(None, baseline.rate(failed, baseline.ordinary_scenarios()));
    let absence = |scope, scenarios| Absence {
        failure: failure.clone(),
        has_left: false,
        options: options.clone(),
        scenarios,
        scope,
        sightings: 1,
    };
    let mut all = vec![absence(Scope::AllScenarios, failed.keys().map(of_scenario).collect())];
    all.extend(failed.keys().map(|path| absence(Scope::Scenario(path.clone()), vec![of_scenario(path)])));
    all.push(absence(Scope::NewScenarios, vec![of_new_scenarios]));
    all
}

fn runs_in(runs: &RunsByPlace<'_>, count: &AbsenceCount) -> Runs {
    runs.get(&count.scenario.as_ref()).copied().unwrap_or_default()
}

fn digest(index: &Index, run: &Run) -> u64 {
    digest_of(index.scenarios[run.scenario].hash, run.seed, run.digest)
}
