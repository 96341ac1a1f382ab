//! The keys of `sweep.json` that `merge` needs in order to end as the undivided sweep would.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

/// Keys of `sweep.json`. Most sweeps lack both.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ShardKeys {
    /// The shares that ended early, but not for a time limit or a signal; by their names, such as `slice:2/4`.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub stopped_shares: BTreeMap<String, Stop>,
    /// The repeated runs, which `merge` compares.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with_release: Option<ReleaseRuns>,
}

/// The reason why a share has stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Stop {
    MaxFail,
    /// kraftbed itself has panicked.
    Panic,
}

/// The runs of the shards of a checkout or patch, repeated with its release.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleaseRuns {
    /// The number of findings in the core's list.
    pub listed_findings: u64,
    /// The known findings that each run has met, by the scenario's place in `scenarios`, and by seed.
    pub met: BTreeMap<usize, BTreeMap<u64, BTreeSet<String>>>,
}

impl ShardKeys {
    /// Adds the keys of another shard.
    pub fn join(&mut self, other: ShardKeys) {
        self.stopped_shares.extend(other.stopped_shares);
        let Some(ReleaseRuns { listed_findings, met }) = other.with_release else { return };
        let all = self.with_release.get_or_insert(ReleaseRuns { listed_findings, met: BTreeMap::new() });
        for (scenario, seeds) in met {
            all.met.entry(scenario).or_default().extend(seeds);
        }
    }

    /// The names of the shares that have stopped for this reason.
    pub fn stopped_by(&self, reason: Stop) -> Vec<&str> {
        self.stopped_shares.iter().filter(|(_, stop)| **stop == reason).map(|(share, _)| share.as_str()).collect()
    }
}
