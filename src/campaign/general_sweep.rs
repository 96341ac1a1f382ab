//! How soon a general sweep meets the known findings of a core, from the results of such a sweep.
//!
//! A general sweep is the default one. It has none of the scenarios in `cores`, which were written for a finding.

use std::collections::BTreeMap;
use std::path::Path;

use crate::campaign::store::index;
use crate::report::index::Run;
use crate::sort::Sort;

/// The results of a general sweep with one core.
#[derive(Debug)]
pub(crate) struct GeneralSweep {
    pub core: String,
    pub runs: usize,
    /// By the name of a finding: the number of the first run that ended in it, from 1.
    pub first_runs: BTreeMap<String, usize>,
}

impl GeneralSweep {
    /// Reads the folder of a sweep's results.
    pub fn read(folder: &Path) -> Result<GeneralSweep, String> {
        let file = index::find(folder)?;
        let sweep = index::read(&file, folder)?;
        let refusal = |found: &str| format!("{}: found {found}, expected a general sweep with --core", file.display());
        if let Some(special) = sweep.scenarios.iter().find(|swept| swept.path.split('/').any(|part| part == "cores")) {
            return Err(refusal(&format!("the scenario {}, which was written for a finding", special.name)));
        }
        let core = sweep.maker.core.clone().ok_or_else(|| refusal("a sweep of kraftbed's own core"))?;
        // Seeds rise with the runs. Scenarios with a seed of their own run in the first round.
        let first_seed = sweep.shards.iter().map(|shard| shard.seed_base).min().unwrap_or_default();
        let round = |run: &Run| if sweep.scenarios[run.scenario].is_pinned { first_seed } else { run.seed };
        let mut runs: Vec<&Run> = sweep.runs.iter().collect();
        runs.sort_stable_by_key(|run| (round(run), run.scenario));
        let mut first_runs = BTreeMap::new();
        for (number, run) in (1..).zip(&runs) {
            run.known.iter().for_each(|found| _ = first_runs.entry(found.name.clone()).or_insert(number));
        }
        Ok(GeneralSweep { core, runs: runs.len(), first_runs })
    }
}
