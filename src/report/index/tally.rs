//! The numbers of a sweep that a baseline compares: runs, failures and known findings, each by scenario.

use std::collections::{BTreeMap, BTreeSet};

use crate::outcome::Exit;
use crate::report::index::rate::{Rate, has_risen};
use crate::report::index::{Index, Run, RunFailure};

/// It has only the scenarios that had a run.
#[derive(Debug, Default)]
pub(super) struct Tally {
    /// By path.
    pub scenarios: BTreeMap<String, Counted>,
    /// The path of a scenario with each hash.
    paths: BTreeMap<u64, String>,
    /// The unexpected failures, by a text that is equal for failures that are alike.
    pub failures: BTreeMap<String, Alike>,
    /// The runs that met each known finding.
    pub findings: BTreeMap<String, ByScenario>,
}

/// A scenario of a sweep.
#[derive(Debug)]
pub(super) struct Counted {
    pub hash: u64,
    pub is_kept: bool,
    pub runs: u64,
}

/// Numbers of runs, by the path of their scenario.
pub(super) type ByScenario = BTreeMap<String, u64>;

/// Failures that are alike.
#[derive(Debug, Default)]
pub(super) struct Alike {
    /// The smallest seed of each scenario, with its failure.
    smallest: BTreeMap<String, (u64, RunFailure)>,
    pub runs: ByScenario,
}

/// Scenarios of a later sweep, and the scenarios of the baseline to whose rates they are held.
pub(super) struct Pairing<'a> {
    /// The later scenarios, by the earlier ones. Runs are compared only within one entry.
    groups: BTreeMap<Paths<'a>, Paths<'a>>,
    /// Whether the baseline has had no run of the later scenarios.
    pub is_new: bool,
    /// The words after the later rate.
    place: String,
    /// The number of such pairings. Each is one more opportunity for chance, so its limit is stricter.
    opportunities: u64,
}

type Paths<'a> = BTreeSet<&'a String>;

impl Tally {
    /// `likeness` gives the key of a failure.
    pub fn of(index: &Index, likeness: impl Fn(&RunFailure) -> String) -> Tally {
        let mut tally = Tally::default();
        for run in &index.runs {
            let swept = &index.scenarios[run.scenario];
            let path = || swept.path.clone();
            let first = || Counted { hash: swept.hash, is_kept: index.kept.kept.contains_key(&swept.path), runs: 0 };
            tally.scenarios.entry(path()).or_insert_with(first).runs += 1;
            tally.paths.entry(swept.hash).or_insert_with(path);
            for name in BTreeSet::from_iter(run.known.iter().map(|found| &found.name)) {
                *tally.findings.entry(name.clone()).or_default().entry(path()).or_default() += 1;
            }
            if let Some(failure) = unexpected_failure(index, run) {
                let alike = tally.failures.entry(likeness(failure)).or_default();
                *alike.runs.entry(path()).or_default() += 1;
                // An index has the runs of a scenario in the order of their seeds.
                alike.smallest.entry(path()).or_insert_with(|| (run.seed, failure.clone()));
            }
        }
        tally
    }

    /// The path that a scenario of a later sweep had in this one. The scenario may have been renamed or edited, but not both.
    pub fn counterpart(&self, path: &str, hash: u64) -> Option<&String> {
        match self.scenarios.get_key_value(path) {
            Some((own_path, scenario)) if scenario.hash == hash => Some(own_path),
            edited => self.paths.get(&hash).or(edited.map(|(own_path, _)| own_path)),
        }
    }

    /// The scenarios to whose rate a new scenario is held. Kept files are made to fail, so they count only if there are no others.
    pub fn ordinary_scenarios(&self) -> BTreeSet<&String> {
        let are_all_kept = self.scenarios.values().all(|scenario| scenario.is_kept);
        self.scenarios.iter().filter(|(_, scenario)| are_all_kept || !scenario.is_kept).map(|(path, _)| path).collect()
    }

    /// The rates to compare: of the common scenarios together, of each scenario, and of the new scenarios together.
    pub fn pairings<'a>(&'a self, later: &'a Tally) -> Vec<Pairing<'a>> {
        let together = |is_new, place: &str| Pairing {
            groups: BTreeMap::new(),
            is_new,
            place: place.to_owned(),
            opportunities: 1,
        };
        let mut common = together(false, "");
        let mut new = together(true, " of the scenarios that the baseline lacks");
        let mut single = Vec::new();
        for (path, scenario) in &later.scenarios {
            let counterpart = self.counterpart(path, scenario.hash);
            let earlier = counterpart.map_or_else(|| self.ordinary_scenarios(), |own_path| Paths::from([own_path]));
            single.push(Pairing {
                groups: BTreeMap::from([(earlier.clone(), Paths::from([path]))]),
                is_new: counterpart.is_none(),
                place: format!(" of {}{path}", if counterpart.is_none() { "the new scenario " } else { "" }),
                opportunities: later.scenarios.len() as u64,
            });
            // The runs of a kept file do not grow with `--seeds`, so they would raise the rate of the shorter sweep.
            if !scenario.is_kept {
                let pairing = if counterpart.is_some() { &mut common } else { &mut new };
                pairing.groups.entry(earlier).or_default().insert(path);
            }
        }
        [common].into_iter().chain(single).chain([new]).collect()
    }

    /// The rate of these failed runs in these scenarios.
    pub fn rate<'a>(&self, failed: &ByScenario, paths: impl IntoIterator<Item = &'a String>) -> Rate {
        let mut rate = Rate::default();
        for path in paths {
            rate.failed += failed.get(path).unwrap_or(&0);
            rate.of += self.scenarios[path].runs;
        }
        rate
    }

    /// The number of all runs.
    pub fn runs(&self) -> u64 {
        self.scenarios.values().map(|scenario| scenario.runs).sum()
    }
}

impl<'a> Pairing<'a> {
    /// The scenarios of the later sweep.
    pub fn later(&self) -> impl Iterator<Item = &'a String> {
        self.groups.values().flatten().copied()
    }

    /// Both rates in words, if chance explains the later failures in fewer than one of so many sweeps.
    pub fn rise(&self, earlier: (&Tally, &ByScenario), later: (&Tally, &ByScenario), one_in: u64) -> Option<String> {
        let rate =
            |(tally, failed): (&Tally, &ByScenario), paths: &Paths<'_>| tally.rate(failed, paths.iter().copied());
        let after = Some(later.0.rate(later.1, self.later())).filter(|rate| rate.failed > 0)?;
        let pairs = Vec::from_iter(self.groups.iter().map(|(then, now)| (rate(earlier, then), rate(later, now))));
        let before: Rate = pairs.iter().map(|(before, _)| *before).sum();
        // With another mix of scenarios, the sums can hide a rise in each of them.
        let is_hidden =
            u128::from(after.failed) * u128::from(before.of) <= u128::from(before.failed) * u128::from(after.of);
        let mix = if is_hidden { ", which has more runs of the scenarios that fail often" } else { "" };
        has_risen(&pairs, one_in * self.opportunities)
            .then(|| format!("{}{}, and {} in the baseline{mix}", after.words(), self.place, before.words()))
    }
}

impl Alike {
    /// The smallest seed in each scenario.
    pub fn seeds(&self) -> impl Iterator<Item = (&String, u64)> {
        self.smallest.iter().map(|(path, (seed, _))| (path, *seed))
    }

    /// The failure of the smallest seed.
    pub fn example(&self) -> &RunFailure {
        self.example_in(self.runs.keys())
    }

    /// The same in these scenarios, one of which must have the failure.
    pub fn example_in<'a>(&self, paths: impl IntoIterator<Item = &'a String>) -> &RunFailure {
        let smallest = paths.into_iter().filter_map(|path| self.smallest.get(path)).min_by_key(|(seed, _)| seed);
        &smallest.expect("invariant: one of the scenarios has the failure").1
    }
}

/// The violation of a run, unless its scenario expects it.
pub(super) fn unexpected_failure<'a>(index: &Index, run: &'a Run) -> Option<&'a RunFailure> {
    run.trouble.as_deref().filter(|_| matches!(index.judged(run), Exit::Violated | Exit::NoProgress))
}
