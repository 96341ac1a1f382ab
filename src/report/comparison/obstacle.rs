//! The reasons why a figure of a later side gets no verdict, although both sides have measured it.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::report::availability::conditions::Conditions;
use crate::report::availability::figure::Figure;
use crate::report::comparison::side::{Sample, Side};

/// A difference between two samples that would pass for one between the clusters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Obstacle {
    /// The sides have different versions of the figures' definitions.
    OtherDefinition,
    /// Over 1 % of the runs of a side ended at a violation or undecided. These may be its worst runs.
    RunsCutShort,
    /// Over 1 % of the runs of a side may have missed part of an outage.
    BlindSpots,
    /// The sides have other kinds, numbers or rates of clients, or other durations.
    OtherClients,
    /// The sides have other thresholds of an outage.
    OtherThreshold,
}

/// The sample of one side.
#[derive(Clone, Copy, Debug)]
pub(super) struct SampleOfSide<'a> {
    pub side: &'a Side,
    pub letter: char,
    pub sample: &'a Sample,
}

/// Each obstacle between two samples, the gravest first, with a clause that says what was found.
pub(super) fn between(first: SampleOfSide<'_>, later: SampleOfSide<'_>) -> Vec<(Obstacle, String)> {
    let mut found = Vec::new();
    if first.definition() != later.definition() {
        let older = if first.definition() < later.definition() { first.letter } else { later.letter };
        let why =
            format!("{older} is from an older kraftbed, which defined the figures in another way; repeat its sweep");
        return vec![(Obstacle::OtherDefinition, why)];
    }
    found.extend(first.cut_short().or_else(|| later.cut_short()).map(|why| (Obstacle::RunsCutShort, why)));
    let both = first.measured_conditions().zip(later.measured_conditions());
    let Some((one, other)) = both else { return found };
    let contrast = |of_first: String, of_later: String| {
        format!("{} has {of_first}, and {} has {of_later}", first.letter, later.letter)
    };
    let has_blind_spots = |(_, it): &(char, &Conditions)| it.blind_spots > it.measured / CUT_SHORT_ONE_IN;
    if let Some((letter, _)) = [(first.letter, one), (later.letter, other)].into_iter().find(has_blind_spots) {
        let why = format!("{letter} may have missed parts of its outages; give it a longer duration, or a higher rate");
        found.push((Obstacle::BlindSpots, why));
    }
    if one.client_kinds != other.client_kinds {
        let kinds = contrast(listed(&one.client_kinds), listed(&other.client_kinds));
        found.push((Obstacle::OtherClients, format!("the kinds of clients differ: {kinds}")));
    } else if one.workload != other.workload {
        found.push((Obstacle::OtherClients, contrast(one.workload.clone(), other.workload.clone())));
    }
    // Seeds may draw their distances, so equal scenarios need not have equal thresholds.
    let thresholds = one.threshold_microseconds.zip(other.threshold_microseconds);
    if thresholds.is_some_and(|(one, other)| one.1 < other.0 || other.1 < one.0) {
        let thresholds = contrast(one.threshold_words(), other.threshold_words());
        let why = format!("the thresholds of an outage differ: {thresholds}; give both the same outage_threshold");
        found.push((Obstacle::OtherThreshold, why));
    }
    found
}

impl Obstacle {
    /// Whether it keeps this figure from a verdict.
    pub(super) fn concerns(self, figure: Figure) -> bool {
        match self {
            Obstacle::OtherDefinition | Obstacle::RunsCutShort => true,
            Obstacle::BlindSpots => figure != Figure::Elections,
            Obstacle::OtherClients => figure.depends_on_clients(),
            Obstacle::OtherThreshold => figure.depends_on_threshold(),
        }
    }

    /// Its words in the table.
    pub(super) fn words(self) -> &'static str {
        match self {
            Obstacle::OtherDefinition => "different definitions",
            Obstacle::RunsCutShort => "failed or undecided runs",
            Obstacle::BlindSpots => "outages that were seen only in part",
            Obstacle::OtherClients => "different loads",
            Obstacle::OtherThreshold => "different thresholds",
        }
    }

    /// The figures that it concerns, in words.
    pub(super) fn figures(self) -> &'static str {
        match self {
            Obstacle::OtherDefinition | Obstacle::RunsCutShort => "any figure",
            Obstacle::BlindSpots => "any figure but the elections",
            Obstacle::OtherClients => "latencies, late writes and failed operations",
            Obstacle::OtherThreshold => "outages and late writes",
        }
    }
}

impl SampleOfSide<'_> {
    fn definition(&self) -> Option<u64> {
        self.sample.conditions.as_ref().map(|conditions| conditions.definition)
    }

    fn measured_conditions(&self) -> Option<&Conditions> {
        self.sample.conditions.as_ref().filter(|conditions| conditions.measured > 0)
    }

    /// An older result counts only the failed runs of the whole sweep.
    fn cut_short(&self) -> Option<String> {
        let (cut_short, runs) = match &self.sample.conditions {
            Some(conditions) => (conditions.violated.saturating_add(conditions.undecided), conditions.runs()),
            None => (self.side.keys.failed, self.side.keys.runs_made),
        };
        let words = || format!("over 1% of the runs of {} failed or were undecided", self.letter);
        (cut_short > runs / CUT_SHORT_ONE_IN).then(words)
    }
}

fn listed(kinds: &BTreeSet<String>) -> String {
    Vec::from_iter(kinds.iter().map(|kind| format!("`{kind}`"))).join(", ")
}

/// So few missing runs cannot move the 99th percentile beyond the worst run that is known.
const CUT_SHORT_ONE_IN: u64 = 100;
