//! The main faults of a sweep: which of them a core can have, and how often each happened.
//!
//! The *main fault* of a run is the kind that its scenario names in `main_fault`, and injects again and again while other kinds
//! are rare or absent. [`crate::campaign::schedule`] reserves runs for these scenarios. The counts are marks, so `sweep.json` has
//! them, and `merge` adds up those of the shards.

use std::collections::BTreeMap;

use crate::adapters::runner;
use crate::check::counter::Counter;
use crate::outcome::Outcome;
use crate::scenario::{Fault, Scenario};

/// Why the scenario's cores cannot have its main fault. Its runs would then only take the place of other runs.
pub(super) fn refusal(scenario: &Scenario) -> Option<String> {
    let kind = scenario.main_fault()?;
    let mut plan = scenario.plan(1, &scenario.name());
    plan.faults.insert(kind, 1);
    let is_possible = runner::fit(plan).faults.contains_key(&kind);
    (!is_possible).then(|| format!("the core cannot have its main fault, `{}`", kind.name()))
}

/// Counts one run, and the times that its main fault took effect.
pub(super) fn count_run(marks: &mut BTreeMap<String, u64>, scenario: &Scenario, outcome: &Outcome) {
    let Some(main) = scenario.main_fault().map(Fault::name) else { return };
    let times = outcome.faults().find(|(name, _)| *name == main).map_or(0, |(_, times)| times);
    Counter::MainFaultRuns.add(marks, main, 1);
    Counter::MainFaultTimes.add(marks, main, times);
}

/// A line with the kinds that were the main fault of a run, and a line with all other kinds.
pub(crate) fn lines(marks: &BTreeMap<String, u64>) -> Vec<String> {
    let (mut counted, mut missing) = (Vec::new(), Vec::new());
    for name in Fault::ALL.iter().map(|kind| kind.name()) {
        match Counter::MainFaultRuns.count(marks, name).zip(Counter::MainFaultTimes.count(marks, name)) {
            Some((runs, times)) => counted.push(format!("{name} {runs} ({times})")),
            None => missing.push(name),
        }
    }
    if counted.is_empty() {
        return vec!["no run had a main fault; a default sweep of 100 runs has two runs for each kind".to_owned()];
    }
    let mut lines = vec![format!("runs by main fault (and how often it happened in them): {}", counted.join(", "))];
    lines.extend((!missing.is_empty()).then(|| format!("the main fault of no run: {}", missing.join(", "))));
    lines
}
