//! Counts over the runs of an index.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::counter::Counter;
use crate::check::{self, Evidence};
use crate::digest::Digest;
use crate::outcome::Exit;
use crate::outcome::missed::{exceeds_chance, is_of_step_in_vain};
use crate::report::index::{FailureGroup, Index, Run, Swept};
use crate::report::schema::sweep::{KnownFinding, KnownViolation};
use crate::sort::Sort;
use crate::text::plain::counted;

impl Index {
    /// The wrapping sum over all runs: independent of the number of jobs and of the division into shares.
    pub fn digest(&self) -> u64 {
        let digests = self.runs.iter().map(|run| digest_of(self.scenarios[run.scenario].hash, run.seed, run.digest));
        digests.fold(0, u64::wrapping_add)
    }

    /// The number of runs with this result.
    pub fn count(&self, exit: Exit) -> u64 {
        self.runs.iter().filter(|run| run.exit == exit).count() as u64
    }

    /// The number of runs without a verdict, including those in which nothing was judged.
    pub(crate) fn undecided(&self) -> u64 {
        self.count(Exit::Undecided) + self.count(Exit::NothingSelected)
    }

    /// The runs that are undecided only because a step has missed by chance, by the number of their scenario and their seed. They
    /// fail no sweep that has other runs.
    pub(crate) fn undecided_by_chance(&self) -> BTreeSet<(usize, u64)> {
        let has_step_in_vain = |run: &&Run| run.trouble.as_ref().is_some_and(|it| is_of_step_in_vain(&it.message));
        let in_vain =
            Vec::from_iter(self.runs.iter().filter(|run| run.exit == Exit::Undecided).filter(has_step_in_vain));
        if in_vain.len() == self.runs.len() {
            return BTreeSet::new();
        }
        let (mut runs, mut runs_in_vain) = (vec![0; self.scenarios.len()], vec![0; self.scenarios.len()]);
        self.runs.iter().for_each(|run| runs[run.scenario] += 1);
        in_vain.iter().for_each(|run| runs_in_vain[run.scenario] += 1);
        let is_chance = |run: &&Run| !exceeds_chance(runs_in_vain[run.scenario], runs[run.scenario]);
        in_vain.into_iter().filter(is_chance).map(|run| (run.scenario, run.seed)).collect()
    }

    /// How many properties were judged, in a sentence; `None` if kraftbed's own core played all nodes.
    pub(crate) fn judged_words(&self) -> Option<String> {
        (!self.maker.unjudged.is_empty())
            .then(|| check::judged_words(&self.exercised, &self.maker.unjudged, self.evidence()))
    }

    /// The main guarantees of Raft that no run has checked, in a sentence. `None` unless the sweep ends with a pass. A sweep
    /// that has only caught injected bugs claims no guarantee.
    pub(crate) fn unchecked_words(&self, exit: Exit) -> Option<String> {
        let is_checked = |name: &&str| Counter::Checks.is_reached(&self.exercised, name);
        let unchecked = GUARANTEES.iter().filter(|(_, properties)| !properties.iter().any(is_checked));
        let unchecked = Vec::from_iter(unchecked.map(|(guarantee, properties)| {
            match check::missing(properties[0], self.evidence()).as_slice() {
                [] => (*guarantee).to_owned(),
                _ if self.evidence().is_of_server() => format!("{guarantee} (this whole server does not show it)"),
                missing => format!("{guarantee} (needs {})", missing.join(" and ")),
            }
        }));
        let is_pass = exit == Exit::Passed && self.caught() < self.runs.len() as u64;
        (is_pass && !unchecked.is_empty()).then(|| format!("went unchecked: {}", unchecked.join(", ")))
    }

    /// The evidence that the cores of all runs have provided.
    pub(crate) fn evidence(&self) -> Evidence {
        Evidence::without(|words| Counter::CoreLacks.count(&self.exercised, words).is_some())
    }

    /// Whether a run caught its scenario's planted bug as the scenario says.
    pub fn is_as_expected(&self, run: &Run) -> bool {
        let expected = self.scenarios[run.scenario].expects.as_ref().map(|(property, _)| property);
        let violated = run.trouble.as_deref().and_then(|trouble| trouble.property.as_ref());
        violated.is_some() && violated == expected
    }

    /// A run's result for the sweep: a run that failed as expected has passed.
    pub fn judged(&self, run: &Run) -> Exit {
        if self.is_as_expected(run) { Exit::Passed } else { run.exit }
    }

    /// How many runs violated a property as expected.
    pub fn caught(&self) -> u64 {
        self.runs.iter().filter(|run| self.is_as_expected(run)).count() as u64
    }

    /// The number of runs that failed unexpectedly.
    pub fn failed(&self) -> u64 {
        let is_failed = |run: &&Run| matches!(self.judged(run), Exit::Violated | Exit::NoProgress);
        self.runs.iter().filter(is_failed).count() as u64
    }

    /// The scenarios with a planted bug that no run caught, each with the number of its runs and the resulting exit code.
    pub fn escaped(&self) -> Vec<(&Swept, u64, Exit)> {
        let mut runs = vec![(0u64, false); self.scenarios.len()];
        for run in &self.runs {
            let (count, is_caught) = &mut runs[run.scenario];
            *count += 1;
            *is_caught |= self.is_as_expected(run);
        }
        let escaped = self.scenarios.iter().zip(runs).filter(|(_, (count, is_caught))| *count > 0 && !is_caught);
        escaped
            .filter_map(|(swept, (count, _))| {
                let (_, within) = swept.expects.as_ref()?;
                Some((swept, count, Exit::of_escape(count, *within)))
            })
            .collect()
    }

    /// The same, a sentence each.
    pub fn escapes(&self) -> Vec<String> {
        let sentence = |(swept, runs, _): (&Swept, u64, Exit)| {
            let (property, within) = swept.expects.clone().unwrap_or_default();
            format!("{}: {}", swept.path, not_caught(&property, runs, within))
        };
        self.escaped().into_iter().map(sentence).collect()
    }

    /// Whether runs are missing: a shard was cut short, or a share was never joined.
    pub fn is_partial(&self) -> bool {
        self.shards.iter().any(|shard| shard.is_partial) || !self.missing_shares().is_empty()
    }

    /// The number of shares of the joined sweep; one for a sweep that was not joined, whose other shares are not expected.
    pub fn shares(&self) -> u64 {
        self.shards.first().filter(|_| self.is_joined).map_or(1, |shard| shard.partition.1)
    }

    /// The joined shares that ended early for another reason than their own limits, in words: `slice:2/3`. The rest of their
    /// runs is missing.
    pub fn interrupted_shares(&self) -> Vec<String> {
        let interrupted = self.shards.iter().filter(|shard| self.is_joined && shard.is_interrupted);
        interrupted.map(|shard| format!("slice:{}/{}", shard.partition.0, shard.partition.1)).collect()
    }

    /// The shares that are missing, in words: `slice:2/3`.
    pub fn missing_shares(&self) -> Vec<String> {
        if !self.is_joined {
            return Vec::new();
        }
        let (here, of): (BTreeSet<u64>, u64) =
            (self.shards.iter().map(|shard| shard.partition.0).collect(), self.shares());
        (1..=of).filter(|share| !here.contains(share)).map(|share| format!("slice:{share}/{of}")).collect()
    }

    /// The same in a line; nothing where none is missing.
    pub fn missing_words(&self) -> Option<String> {
        let missing = self.missing_shares();
        let named = missing.iter().take(SHARES_NAMED).map(String::as_str).collect::<Vec<_>>().join(", ");
        let more = missing.len().saturating_sub(SHARES_NAMED);
        let more = if more > 0 { format!(" and {more} more") } else { String::new() };
        (!missing.is_empty()).then(|| format!("{named}{more}: {} of {} shares", missing.len(), self.shares()))
    }

    /// Expected marks that were never reached; empty while there are too few runs to expect them.
    pub fn never_exercised(&self) -> Vec<&str> {
        let mut runs_of = vec![0; self.scenarios.len()];
        self.runs.iter().for_each(|run| runs_of[run.scenario] += 1);
        let is_due = self.scenarios.iter().zip(runs_of).all(|(swept, runs)| runs >= swept.covers_within);
        if !is_due || self.is_partial() || !self.maker.plants.is_empty() {
            return Vec::new();
        }
        let was_reached = |what: &str| self.exercised.get(what).is_some_and(|&count| count > 0);
        self.expected.iter().map(String::as_str).filter(|what| !was_reached(what)).collect()
    }

    /// The number of runs of each scenario that has had one, by its path.
    pub(crate) fn runs_by_path(&self) -> BTreeMap<&str, u64> {
        let mut runs_of = BTreeMap::new();
        self.runs.iter().for_each(|run| *runs_of.entry(self.scenarios[run.scenario].path.as_str()).or_default() += 1);
        runs_of
    }

    /// The ways to fail, the most frequent first.
    pub fn ways(&self) -> Vec<FailureGroup<'_>> {
        let mut ways: BTreeMap<(bool, &str), FailureGroup<'_>> = BTreeMap::new();
        for run in &self.runs {
            let Some(trouble) = run.trouble.as_deref() else { continue };
            let Some(signature) = trouble.signature.as_deref() else { continue };
            let is_as_expected = self.is_as_expected(run);
            let way = ways.entry((is_as_expected, signature)).or_insert_with(|| FailureGroup {
                smallest: run,
                trouble,
                is_as_expected,
                count: 0,
                runs_of: BTreeMap::new(),
            });
            way.count += 1;
            *way.runs_of.entry(&self.scenarios[run.scenario].name).or_default() += 1;
            let place = |run: &Run| (run.seed, self.scenarios[run.scenario].path.clone());
            if place(run) < place(way.smallest) {
                (way.smallest, way.trouble) = (run, trouble);
            }
        }
        let mut ways: Vec<FailureGroup<'_>> = ways.into_values().collect();
        ways.sort_stable_by_key(|way| (way.is_as_expected, std::cmp::Reverse(way.count)));
        ways
    }

    /// The known findings in which runs ended, by name.
    pub(crate) fn known_findings(&self) -> Vec<KnownFinding> {
        let mut findings: BTreeMap<&str, (u64, &Run, &KnownViolation)> = BTreeMap::new();
        for run in &self.runs {
            for known in &run.known {
                let (runs, smallest, violation) = findings.entry(&known.name).or_insert((0, run, known));
                *runs += 1;
                let place = |run: &Run| (run.seed, self.scenarios[run.scenario].path.clone());
                if place(run) < place(smallest) {
                    (*smallest, *violation) = (run, known);
                }
            }
        }
        let line = |(runs, run, violation): (u64, &Run, &KnownViolation)| KnownFinding {
            message: violation.message.clone(),
            name: violation.name.clone(),
            replay: self.flags.replay_without_workarounds(self, run),
            runs,
            scenario: self.scenarios[run.scenario].path.clone(),
            seed: run.seed,
            ticket: violation.ticket.clone(),
        };
        findings.into_values().map(line).collect()
    }

    /// The exit code of a command that made these runs.
    pub fn exit(&self) -> Exit {
        let by_chance = self.undecided_by_chance();
        let counting = self.runs.iter().filter(|run| !by_chance.contains(&(run.scenario, run.seed)));
        let came_to = |exit| counting.clone().any(|run| self.judged(run) == exit);
        let escaped = self.escaped();
        let escaped_to = |exit| escaped.iter().any(|(_, _, judged)| *judged == exit);
        match () {
            () if !self.nondeterminism.is_empty() => Exit::Nondeterminism,
            () if came_to(Exit::Violated) || self.has_risen_since_release() => Exit::Violated,
            () if came_to(Exit::NoProgress) => Exit::NoProgress,
            () if self.runs.is_empty() || came_to(Exit::NothingSelected) => Exit::NothingSelected,
            () if escaped_to(Exit::Missed) => Exit::Missed,
            () if came_to(Exit::Undecided) || escaped_to(Exit::Undecided) => Exit::Undecided,
            () if !self.missing_shares().is_empty() || !self.interrupted_shares().is_empty() => Exit::Missed,
            () if !self.never_exercised().is_empty() => Exit::Missed,
            () => Exit::Passed,
        }
    }

    /// Puts runs and shards into their order, which does not depend on who ended first.
    pub fn sort(&mut self) {
        self.runs.sort_stable_by_key(|run| (run.scenario, run.seed));
        self.shards.sort_stable();
        self.nondeterminism.sort_stable_by(|a, b| (&a.scenario, a.seed).cmp(&(&b.scenario, b.seed)));
    }
}

/// The sentence about a planted bug that none of `runs` runs caught.
pub fn not_caught(property: &str, runs: u64, within: u64) -> String {
    let (runs, within) = (counted(runs, "run"), counted(within, "run"));
    format!("{property} caught nothing in {runs}; the scenario allows {within} to catch the injected bug")
}

/// A run's part of the digest of a sweep.
pub fn digest_of(scenario_hash: u64, seed: u64, run: u64) -> u64 {
    let mut digest = Digest::new();
    [scenario_hash, seed, run].into_iter().for_each(|word| digest.word(word));
    digest.value()
}

/// Counts a run's kinds of fault, and every two of them that it was given together.
pub fn count_pairs(pairs: &mut BTreeMap<(String, String), u64>, kinds: &BTreeSet<&str>) {
    for (number, first) in kinds.iter().enumerate() {
        for second in kinds.iter().skip(number) {
            *pairs.entry((first.to_string(), second.to_string())).or_default() += 1;
        }
    }
}

/// The main guarantees of Raft. Each of the properties beside a guarantee suffices to check it.
const GUARANTEES: [(&str, &[&str]); 3] = [
    ("election safety", &["one_leader_per_epoch"]),
    ("agreement of logs", &["offset_and_epoch_identify_content", "machines_agree", "replicas_agree"]),
    ("progress", &["leader_emerges", "cluster_serves"]),
];

/// Of the shares that are missing, so many are named in a line.
const SHARES_NAMED: usize = 8;
