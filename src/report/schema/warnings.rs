//! The key `warnings` of `sweep.json`, and of the JSON output of `run` and `sweep`.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::report::schema::seeds;

/// The harmless violations of a user's core.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct WarningsKey {
    /// By their kinds.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub warnings: BTreeMap<String, Warning>,
}

/// One kind of warning, as the run with the smallest seed shows it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Warning {
    pub message: String,
    pub property: String,
    /// The command with which that run fails at this warning.
    pub replay: String,
    /// The number of runs that have this kind.
    pub runs: u64,
    #[serde(flatten, with = "seeds::seed")]
    pub seed: u64,
}

impl WarningsKey {
    /// Adds the warnings of other runs. The result does not depend on their order.
    pub fn join(&mut self, other: WarningsKey) {
        for (kind, new) in other.warnings {
            let known = self.warnings.entry(kind).or_insert_with(|| Warning { runs: 0, ..new.clone() });
            known.runs = known.runs.saturating_add(new.runs);
            if (new.seed, &new.replay) < (known.seed, &known.replay) {
                *known = Warning { runs: known.runs, ..new };
            }
        }
    }
}
