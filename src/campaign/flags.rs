//! Applies the flags of a run to scenarios, and finds the flags of one run. These differ from those of its command if the run had
//! workarounds, or is to show a warning.

use std::collections::BTreeSet;
use std::os::unix::ffi::OsStrExt;

use crate::adapters::name::{Kafka, with_patch};
use crate::campaign::{FindingList, Named};
use crate::digest::Digest;
use crate::plant::{Plant, Plants};
use crate::report::schema::flags::{FlagsOfRun, KnownFlag, RunFlags};
use crate::scenario::branch::Branch;
use crate::scenario::overrides::{Override, OverrideError};
use crate::scenario::power_loss::PowerLoss;
use crate::scenario::{Fault, Scenario};

impl RunFlags {
    /// The flags as results store them: without repetitions, in a fixed order, and with all faults that they leave out.
    pub fn normalized(self) -> RunFlags {
        let without = sorted(self.faults_left_out().iter().map(|fault| fault.name().to_owned()));
        RunFlags { plant: names_of(self.plants()), waive: sorted(self.waive.iter().cloned()), without, ..self }
    }

    /// The bugs to inject.
    pub fn plants(&self) -> Plants {
        self.plant.iter().filter_map(|name| Plant::parse(name)).fold(Plants::NONE, Plants::and)
    }

    /// The values of `--set`; `None` if a stored result has one that this program cannot read.
    pub(crate) fn overrides(&self) -> Option<Vec<Override>> {
        self.set.iter().map(|text| Override::parse(text).ok()).collect()
    }

    /// Gives the values of `--set` to these scenarios. They can name cores, so this comes before every look at the cores.
    pub(crate) fn set_keys(&self, scenarios: &mut [Named]) -> Result<(), OverrideError> {
        let overrides = self.overrides().expect("invariant: the given values are checked");
        for named in scenarios.iter_mut().filter(|_| !overrides.is_empty()) {
            named.scenario = named.scenario.with_overrides(&overrides)?;
        }
        Ok(())
    }

    /// Gives the other flags to these scenarios, and takes out those that cannot be played with them. `tell` gets a line for the user.
    pub fn apply(&self, scenarios: &mut Vec<Named>, tell: &dyn Fn(&str)) {
        for fault in self.faults_left_out() {
            let skipped = Vec::from_iter(scenarios.extract_if(.., |it| it.scenario.needs(fault)).map(|it| it.name));
            if !skipped.is_empty() {
                let (fault, skipped) = (fault.name(), skipped.join(", "));
                tell(&format!("--without {fault} skips the scenarios that need this fault: {skipped}"));
            }
            scenarios.iter_mut().for_each(|named| named.scenario.without.push(fault));
        }
        if let Some(model) = self.power_loss.as_deref().and_then(|name| PowerLoss::parse(name).ok()) {
            scenarios.iter_mut().for_each(|named| named.scenario.set_power_loss(model));
        }
        scenarios.iter_mut().for_each(|named| named.scenario.strict = self.strict);
        let branches = Vec::from_iter(self.branch.iter().filter_map(|text| Branch::parse(text).ok()));
        scenarios.iter_mut().for_each(|named| named.scenario.branches.clone_from(&branches));
        for property in &self.waive {
            tell(&format!("{property} is waived, so no run is checked for it"));
            scenarios.iter_mut().for_each(|named| named.scenario.waive(property));
        }
    }

    fn faults_left_out(&self) -> BTreeSet<Fault> {
        let is_named = |fault: &Fault| self.without.iter().any(|name| name == fault.name());
        let mut faults = BTreeSet::from_iter(Fault::ALL.iter().copied().filter(is_named));
        // These two kinds cut the power themselves.
        if faults.contains(&Fault::Power) {
            faults.extend([Fault::Torn, Fault::LostSectors]);
        }
        faults
    }

    /// The options that turn the scenario's file into this scenario.
    pub fn as_played(&self, scenario: &Scenario) -> RunFlags {
        let flags = RunFlags {
            upgrade_to: scenario.chosen_upgrade().map(str::to_owned),
            strict: scenario.strict,
            waive: sorted(scenario.waived().iter().cloned()),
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

    /// The end of the names of result folders, which keeps real runs, branches and different values of `--set` apart. Empty without
    /// these flags.
    pub fn folder_suffix(&self) -> String {
        let real = if self.real { "-real" } else { "" };
        let hashed = |flag: &str, values: &[String]| match values {
            [] => String::new(),
            // No argument of a command contains a NUL.
            _ => format!("-{flag}-{:08x}", Digest::of(values.join("\0").as_bytes()) as u32),
        };
        format!("{real}{}{}", hashed("set", &self.set), hashed("branch", &self.branch))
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

fn sorted(names: impl Iterator<Item = String>) -> Vec<String> {
    Vec::from_iter(BTreeSet::from_iter(names))
}
