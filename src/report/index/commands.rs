//! The options of a sweep in `sweep.json`, and the commands that repeat its runs.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::report::index::{Index, Run, SweepOrigin, Swept};
use crate::report::schema::flags::{FlagsOfRun, KnownFlag, RunFlags};
use crate::text::plain;

/// The keys of `sweep.json` about options. The results of commit 7589956e and earlier lack all of them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct FlagsOfSweep {
    /// The program as the user has called it, as a word of a shell.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub called_as: Option<String>,
    /// The options that decide the runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub options: Option<RunFlags>,
    /// The options of each run that has met known findings, with their workarounds and waivers; by path and seed.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub options_with_workarounds: BTreeMap<String, BTreeMap<u64, RunFlags>>,
    /// The waivers that the text of each scenario has, by path.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub waived_by_scenarios: BTreeMap<String, Vec<String>>,
}

impl FlagsOfSweep {
    /// Adds the runs of another shard with the same options.
    pub fn join(&mut self, other: FlagsOfSweep) {
        for (path, runs) in other.options_with_workarounds {
            self.options_with_workarounds.entry(path).or_default().extend(runs);
        }
    }

    /// The options of the command that made this sweep.
    pub fn of_command(&self, index: &Index) -> RunFlags {
        self.options.clone().unwrap_or_else(|| of_older_result(&index.maker))
    }

    /// The options and waivers that all runs of a scenario had.
    pub fn of_scenario(&self, index: &Index, swept: &Swept) -> FlagsOfRun {
        let waived_by_scenario = self.waived_by_scenarios.get(&swept.path).cloned().unwrap_or_default();
        FlagsOfRun { options: self.of_command(index), waived_by_scenario }
    }

    /// `None` if the run has met no known finding.
    pub fn with_workarounds(&self, path: &str, seed: u64) -> Option<&RunFlags> {
        self.options_with_workarounds.get(path)?.get(&seed)
    }

    /// The command that repeats a run. Another build, or another scenario file, says that it is one.
    pub fn replay(&self, index: &Index, run: &Run) -> String {
        let hash =
            run.trouble.is_none().then(|| format!(" --scenario-hash 0x{:016x}", index.scenarios[run.scenario].hash));
        self.replay_without_doubt(index, run) + &hash.unwrap_or_default()
    }

    /// The same without the hash of a passing run's scenario. With a hash, `run` warns that passing proves no fix.
    pub fn replay_without_doubt(&self, index: &Index, run: &Run) -> String {
        if let Some(trouble) = &run.trouble {
            return trouble.replay.clone();
        }
        let swept = &index.scenarios[run.scenario];
        let flags = self.with_workarounds(&swept.path, run.seed).cloned().unwrap_or_else(|| self.of_command(index));
        let mark = if index.maker.commit.ends_with('+') { "+" } else { "" };
        let commit = index.maker.commit.get(..COMMIT_DIGITS).map(|commit| plain::word(format!("{commit}{mark}")));
        let commit = commit.map(|commit| format!(" --commit {commit}")).unwrap_or_default();
        self.command(swept, run.seed, &flags) + &commit
    }

    /// The command that shows the known findings of a run.
    pub fn replay_without_workarounds(&self, index: &Index, run: &Run) -> String {
        self.command(&index.scenarios[run.scenario], run.seed, &self.of_command(index))
    }

    fn command(&self, swept: &Swept, seed: u64, flags: &RunFlags) -> String {
        let program = self.called_as.as_deref().unwrap_or("kraftbed");
        format!("{program} {}", run_words(&swept.path, (!swept.is_pinned).then_some(seed), flags))
    }
}

/// The words of a replay line after the program. A scenario that pins its seed takes no other.
pub(crate) fn run_words(path: impl AsRef<[u8]>, seed: Option<u64>, flags: &RunFlags) -> String {
    let seed = seed.map(|seed| format!(" --seed {seed}")).unwrap_or_default();
    format!("run {}{seed}{}", plain::path_word(path), flags.words())
}

/// The few options that a result without the key `options` has. Its key `core` also names the core of an upgrade.
fn of_older_result(origin: &SweepOrigin) -> RunFlags {
    let mut cores = origin.core.iter().flat_map(|cores| cores.splitn(2, ", then ")).map(str::to_owned);
    RunFlags {
        core: cores.next(),
        upgrade_to: cores.next(),
        events_max: origin.events_max,
        known: origin.known_file.as_ref().map(|file| KnownFlag::new(file.as_bytes(), None)),
        plant: origin.plants.clone(),
        ..RunFlags::default()
    }
}

/// Digits of a commit in a command.
const COMMIT_DIGITS: usize = 10;
