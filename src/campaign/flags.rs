//! The options of one run. They differ from those of its command if the run had workarounds, or is to show a warning.

use std::collections::BTreeSet;
use std::os::unix::ffi::OsStrExt;

use crate::adapters::name::{Kafka, with_patch};
use crate::campaign::FindingList;
use crate::digest::Digest;
use crate::plant::Plants;
use crate::report::schema::flags::{FlagsOfRun, KnownFlag, RunFlags};
use crate::scenario::Scenario;

impl RunFlags {
    /// The options that turn the scenario's file into this scenario.
    pub fn as_played(&self, scenario: &Scenario) -> RunFlags {
        let flags = RunFlags {
            upgrade_to: scenario.chosen_upgrade().map(str::to_owned),
            strict: scenario.strict,
            waive: scenario.waived().iter().cloned().collect(),
            ..self.clone()
        };
        flags.with_cores(scenario.core(), scenario.cores())
    }

    /// Sets `--core` and `--core-patch`. `chosen` is the core that takes the place of the scenario's own `cores`.
    pub fn with_cores<'a>(self, chosen: Option<&'a str>, cores: impl IntoIterator<Item = &'a str>) -> RunFlags {
        // Without `--core`, a patch is for every Kafka of the scenario.
        let patched: Vec<&str> = chosen.map_or_else(|| cores.into_iter().collect(), |chosen| vec![chosen]);
        let patches: BTreeSet<_> = patched.into_iter().filter_map(Kafka::parse).map(|kafka| kafka.patch).collect();
        let patch = patches.first().copied().flatten().filter(|_| patches.len() == 1);
        RunFlags { core: chosen.map(|core| with_patch(core, None)), core_patch: patch.map(str::to_owned), ..self }
    }

    /// Sets `--known` to the value that has chosen this list.
    pub fn with_known(self, list: &FindingList) -> RunFlags {
        let known = list.asked.as_ref().map(|file| KnownFlag::new(file.as_os_str().as_bytes(), list.text_hash));
        RunFlags { known, ..self }
    }

    /// The end of the names of result folders, which keeps real runs and different values of `--set` apart. Empty without these flags.
    pub fn folder_suffix(&self) -> String {
        let real = if self.real { "-real" } else { "" };
        if self.set.is_empty() {
            return real.to_owned();
        }
        // No argument of a command contains a NUL.
        let hash = Digest::of(self.set.join("\0").as_bytes());
        format!("{real}-set-{:08x}", hash as u32)
    }

    /// The keys that the result of a run of this scenario stores.
    pub fn of_run(&self, scenario: &Scenario) -> FlagsOfRun {
        FlagsOfRun { options: self.as_played(scenario), waived_by_scenario: scenario.least.waive.clone() }
    }
}

/// The values of `--plant`.
pub(crate) fn names_of(plants: Plants) -> Vec<String> {
    plants.each().map(|plant| plant.name().to_owned()).collect()
}
