//! A model of the code under test: each of its bugs fails a share of the runs of one scenario.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::check::{Details, Facts, Violation};
use crate::outcome::missed::{MissCause, MissedStep};
use crate::outcome::{Outcome, Verdict};
use crate::prng::Prng;
use crate::report::index::digest_of;
use crate::time::Instant;

/// One version of the code. The first bug that a run meets ends the run.
#[derive(Clone, Debug, Default)]
pub(super) struct Code {
    pub bugs: Vec<Bug>,
    /// In so many of a hundred runs, the step of a scenario finds nothing to act on.
    pub miss_percent: u64,
}

/// Bugs with the same symptom cannot be told apart by their failures.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bug {
    pub symptom: u64,
    /// The number of the scenario that shows the bug.
    pub scenario: u64,
    pub percent: u64,
}

impl Bug {
    /// The violated property: one of safety or one of liveness.
    pub fn property(self) -> &'static str {
        if self.symptom.is_multiple_of(2) { "acked_writes_survive" } else { "leader_emerges" }
    }
}

impl Code {
    /// The same code with a further bug, which a run meets last.
    pub fn with(&self, bug: Bug) -> Code {
        Code { bugs: [&self.bugs[..], &[bug]].concat(), ..*self }
    }

    /// The bug that ends the run of this scenario and seed. A waived property fails no run.
    pub fn first_bug(&self, (scenario, seed): (u64, u64), waived: &[String]) -> Option<&Bug> {
        let is_checked = |bug: &&Bug| waived.iter().all(|name| name != bug.property());
        let is_met = |bug: &&Bug| Prng::new(seed, scenario * 1000 + bug.symptom).chance(bug.percent, 100);
        self.bugs.iter().filter(|bug| bug.scenario == scenario).filter(is_checked).find(is_met)
    }

    /// The steps that miss in that run, if its scenario has a step.
    pub fn missed_steps(&self, (scenario, seed): (u64, u64)) -> Vec<MissedStep> {
        let has_missed = Prng::new(seed, u64::MAX - scenario).chance(self.miss_percent, 100);
        let miss = MissedStep { step: 0, cause: MissCause::StateOfRun, why: "the step finds no leader".to_owned() };
        Vec::from_iter(has_missed.then_some(miss))
    }

    /// The result of that run.
    pub fn outcome(&self, (scenario, seed): (u64, u64), waived: &[String]) -> Outcome {
        let met = self.first_bug((scenario, seed), waived);
        let violation = |bug: &Bug| Violation {
            property: bug.property(),
            message: format!("symptom {}", bug.symptom),
            at: Instant::ZERO,
            node: None,
            details: Some(Details { kind: format!("symptom_{}", bug.symptom), facts: Facts::default() }),
        };
        Outcome {
            scenario: String::new(),
            seed,
            verdict: met.map(violation).map_or(Verdict::Passed, Verdict::Violated),
            digest: digest_of(scenario, seed, met.map_or(u64::MAX, |bug| bug.symptom)),
            events: 1,
            messages: 0,
            operations: 0,
            virtual_time: Duration::ZERO,
            doses: BTreeMap::new(),
            exercised: BTreeMap::new(),
            leader_changes: 0,
            settled_in: None,
            is_stopped: false,
            trace: Vec::new(),
        }
    }
}
