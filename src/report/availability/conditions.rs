//! The conditions under which a sweep has measured a scenario: the key `measurement` of `sweep.json`.
//!
//! A comparison needs them to compare like with like. Those of shards add up to exactly those of the whole sweep.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::history::availability::Availability;
use crate::outcome::Verdict;
use crate::outcome::missed::MissedStep;
use crate::report::availability::figure::Figure;
use crate::scenario::drawn::{Plan, Work};
use crate::scenario::text::{show_duration, show_rate};
use crate::text::plain::counted;

/// The runs of one scenario.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Conditions {
    /// The version of the definitions of the figures.
    ///
    /// Results without the key `measurement` have version 1.
    pub definition: u64,
    /// The scenario's groups of clients and its duration in words, as the first seed draws them.
    pub workload: String,
    /// The kinds of clients that have played them. A core may need simpler ones.
    pub client_kinds: BTreeSet<String>,
    /// The least and the largest threshold of an outage in the runs; null if no run gave figures.
    pub threshold_microseconds: Option<(u64, u64)>,
    /// The number of runs that gave figures.
    pub measured: u64,
    /// The number of these whose load fell short of its rate.
    pub short_loads: u64,
    /// The number of these in which the end of the faults cut an outage short, or no write was due for long after a fault.
    pub blind_spots: u64,
    /// The number of these that made no progress until their links and disks became fast.
    #[serde(default)]
    pub stalled: u64,
    /// The number of runs without figures that ended at a violation.
    pub violated: u64,
    /// The number of runs without figures that had a step in vain.
    pub in_vain: u64,
    /// The number of other runs without figures that were undecided.
    pub undecided: u64,
}

/// The contribution of a run with clients to the figures of a sweep.
#[derive(Clone, Debug)]
pub enum RunFigures {
    Measured(Box<Availability>),
    /// Such a run ends early, and so has seen fewer outages.
    Violated,
    /// Such a run lacks the fault whose effect was to be measured.
    StepInVain,
    /// Such a run may have been stopped at any time.
    Undecided,
}

impl RunFigures {
    /// `None` if the run had no clients.
    pub fn of(
        plan: &Plan,
        verdict: &Verdict,
        missed_steps: &[MissedStep],
        measured: Option<&Availability>,
    ) -> Option<RunFigures> {
        let is_in_vain = missed_steps.iter().any(MissedStep::is_in_vain);
        let has_clients = measured.is_some() || (is_in_vain && !plan.workload.is_empty());
        match verdict {
            _ if !has_clients => None,
            Verdict::Violated(_) => Some(RunFigures::Violated),
            _ if is_in_vain => Some(RunFigures::StepInVain),
            Verdict::Undecided(_) => Some(RunFigures::Undecided),
            Verdict::Passed => measured.cloned().map(Box::new).map(RunFigures::Measured),
        }
    }
}

impl Conditions {
    /// Those of a scenario with this plan, before its first run.
    pub fn new(plan: &Plan) -> Conditions {
        let groups = Vec::from_iter(plan.workload.iter().map(group_words));
        let workload = format!("{} for {}", groups.join(" and "), show_duration(plan.duration));
        Conditions { definition: DEFINITION, workload, ..Conditions::default() }
    }

    /// Counts a run.
    pub fn add(&mut self, run: &RunFigures) {
        match run {
            RunFigures::Measured(run) if run.began.is_none() => {}
            RunFigures::Measured(run) => {
                let threshold = run.threshold.as_micros() as u64;
                self.widen_thresholds((threshold, threshold));
                if !run.client_kinds.is_subset(&self.client_kinds) {
                    self.client_kinds.extend(run.client_kinds.iter().cloned());
                }
                self.measured += 1;
                self.short_loads += u64::from(run.short_load.is_some());
                self.blind_spots += u64::from(run.blind_spot().is_some());
                self.stalled += u64::from(run.stalled_at.is_some());
            }
            RunFigures::Violated => self.violated += 1,
            RunFigures::StepInVain => self.in_vain += 1,
            RunFigures::Undecided => self.undecided += 1,
        }
    }

    /// Adds the runs of another shard.
    pub fn join(&mut self, other: Conditions) {
        (self.definition, self.workload) = (other.definition, other.workload);
        self.client_kinds.extend(other.client_kinds);
        other.threshold_microseconds.into_iter().for_each(|thresholds| self.widen_thresholds(thresholds));
        self.measured = self.measured.saturating_add(other.measured);
        self.short_loads = self.short_loads.saturating_add(other.short_loads);
        self.blind_spots = self.blind_spots.saturating_add(other.blind_spots);
        self.stalled = self.stalled.saturating_add(other.stalled);
        self.violated = self.violated.saturating_add(other.violated);
        self.in_vain = self.in_vain.saturating_add(other.in_vain);
        self.undecided = self.undecided.saturating_add(other.undecided);
    }

    /// The number of runs that gave figures, or had a reason not to.
    pub fn runs(&self) -> u64 {
        [self.violated, self.in_vain, self.undecided].into_iter().fold(self.measured, u64::saturating_add)
    }

    /// A clause for each sort of run that a reader of the figures must know of.
    pub fn remarks(&self) -> Vec<String> {
        let sorts = [
            (self.violated, "ended at a violation, and gave no figures"),
            (self.in_vain, "had a step in vain, and gave no figures"),
            (self.undecided, "ended undecided, and gave no figures"),
            (self.short_loads, "sent fewer writes than the rate asks for"),
            (self.blind_spots, "may have missed part of an outage: the faults ended in it, or no write was due"),
            (self.stalled, "STALLED: an outage or a catch-up ended only when links and disks became fast"),
        ];
        let remark = |(count, what): (u64, &str)| format!("{count} of {} {what}", counted(self.runs(), "run"));
        sorts.into_iter().filter(|(count, _)| *count > 0).map(remark).collect()
    }

    /// `200ms`, or `200ms to 600ms`.
    pub fn threshold_words(&self) -> String {
        let (least, most) = self.threshold_microseconds.unwrap_or_default();
        let words = |threshold| Figure::LongestOutage.words(threshold);
        if least == most { words(least) } else { format!("{} to {}", words(least), words(most)) }
    }

    fn widen_thresholds(&mut self, (least, most): (u64, u64)) {
        let known = self.threshold_microseconds.get_or_insert((least, most));
        *known = (known.0.min(least), known.1.max(most));
    }
}

/// `2 clients at 20/s (values of 64 bytes)`.
fn group_words(work: &Work) -> String {
    let rate = work.rate.map(|rate| format!(" at {}", show_rate(rate))).unwrap_or_default();
    let operations = work.operations.map(|count| format!(" with {}", counted(count, "operation"))).unwrap_or_default();
    format!("{}{rate}{operations} (values of {} bytes)", counted(work.clients, "client"), work.value_bytes)
}

/// Version 1 measured from the first successful write on, and from the sending of each successful operation.
const DEFINITION: u64 = 2;
