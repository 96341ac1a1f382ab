//! The key `mildest` of `sweep.json`, and of the JSON output of `sweep`.
//!
//! Runs with one signature may show different bugs: a loss after kills alone is worse than one after a power loss. So each group
//! of failures has a second example beside its smallest seed, the run with the mildest faults.

use serde::{Deserialize, Serialize};

use crate::outcome::Outcome;
use crate::report::schema::seeds;
use crate::scenario::fault::{Fault, Severity};
use crate::sort::Sort;
use crate::text::plain::counted;

/// The mildest runs of each group of unexpected failures.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MildestKey {
    /// The runs with the mildest faults in each group of unexpected failures, the mildest first. Each shows the run
    /// with the smallest seed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mildest: Vec<MildestLine>,
}

/// The runs of a group that have its lowest severity, as the smallest seed among them shows them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MildestLine {
    /// The events that led to the failure, as text; empty if the run was not recorded.
    pub causes: String,
    /// The folder of the run's result, from where `sweep.json` is; null if it was not kept.
    pub folder: Option<String>,
    /// The violation in a sentence.
    pub message: String,
    /// The command that repeats that run.
    pub replay: String,
    /// The number of runs with this signature and severity.
    pub runs: u64,
    /// The path of the scenario.
    pub scenario: String,
    /// The seed of that run.
    #[serde(flatten, with = "seeds::seed")]
    pub seed: u64,
    /// The worst fault: `no_fault`, `timing`, `kills`, `power_losses`, `disk_errors` or `disk_damage`.
    #[serde(with = "StoredSeverity")]
    pub severity: Severity,
    /// Equal for failures that probably have the same cause.
    pub signature: String,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Severity", rename_all = "snake_case")]
enum StoredSeverity {
    NoFault,
    Timing,
    Kills,
    PowerLosses,
    DiskErrors,
    DiskDamage,
}

impl MildestKey {
    /// Adds the lines of other runs. The result does not depend on their order.
    pub fn join(&mut self, lines: impl IntoIterator<Item = MildestLine>) {
        let rank = |line: &MildestLine| (line.severity, line.seed, line.scenario.clone());
        for new in lines {
            let Some(known) = self.mildest.iter_mut().find(|known| known.signature == new.signature) else {
                self.mildest.push(new);
                continue;
            };
            let sum = (known.severity == new.severity).then(|| known.runs.saturating_add(new.runs));
            if rank(&new) < rank(known) {
                *known = new;
            }
            known.runs = sum.unwrap_or(known.runs);
        }
        self.mildest.sort_stable_by_key(|line| (line.severity, line.signature.clone()));
    }

    /// The line of the group with this signature.
    pub fn of(&self, signature: &str) -> Option<&MildestLine> {
        self.mildest.iter().find(|line| line.signature == signature)
    }
}

impl Severity {
    /// The severity of the worst fault that took effect in a run.
    pub fn of(outcome: &Outcome) -> Severity {
        let kinds = outcome.faults().filter_map(|(name, _)| Fault::ALL.iter().find(|kind| kind.name() == name));
        kinds.map(|kind| kind.severity()).max().unwrap_or(Severity::NoFault)
    }

    /// So many runs of this severity: `3 runs with no fault worse than a kill`.
    pub fn words(self, runs: u64) -> String {
        let faults = match self {
            Severity::NoFault => "without a fault",
            Severity::Timing => "with faults of the network or of timing only",
            Severity::Kills => "with no fault worse than a kill",
            Severity::PowerLosses => "with no fault worse than a power loss",
            Severity::DiskErrors => "with no fault worse than a failed write or sync",
            Severity::DiskDamage => "with a lost or damaged disk",
        };
        format!("{} {faults}", counted(runs, "run"))
    }
}
