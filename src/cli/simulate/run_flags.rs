//! The flags of `run`, `sweep`, `shrink` and `keep` that change a run or its verdict. Results store them as [`RunFlags`].

use std::collections::BTreeSet;
use std::error::Error;

use crate::campaign::library::LeftOut;
use crate::campaign::{FindingList, Named, flags};
use crate::check;
use crate::cli::shared::detail::Detail;
use crate::cli::shared::stdout::remark;
use crate::cli::simulate::{core_name, known, show};
use crate::plant::{Plant, Plants};
use crate::report::schema::flags::RunFlags;
use crate::scenario::overrides::{Override, OverrideError};
use crate::scenario::power_loss::PowerLoss;
use crate::scenario::{Fault, nearest};

/// The arguments.
#[derive(Clone, Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Arguments {
    /// Inject this bug of `kraftbed list plants`, in addition to the scenario's.
    #[arg(long, value_parser = show::parse_plant)]
    plant: Vec<Plant>,
    #[command(flatten)]
    pub core: core_name::Arguments,
    /// Give a key of the scenario this value, as in settings.fetch_timeout=1s or steps.0.at=3s. VALUE is JSON, or else a string. May be
    /// given several times. The names of the result's default folders then end in -set-HASH.
    #[arg(long, value_name = "KEY=VALUE", value_parser = Override::parse)]
    set: Vec<Override>,
    /// The model of a power loss: posix (all that POSIX allows) or ordered (metadata stays in order, close to ext4 and XFS).
    /// [default: that of the scenario, or else posix]
    #[arg(long, value_name = "MODEL", value_parser = PowerLoss::parse)]
    power_loss: Option<PowerLoss>,
    /// Leave out this kind of `kraftbed list faults`. A scenario that needs the fault, such as one with a step for it, is skipped. May be
    /// given several times.
    #[arg(long, value_name = "FAULT", value_parser = parse_fault, value_delimiter = ',')]
    without: Vec<Fault>,
    /// Do not check this property, or this kind of violation, to see the failures behind a bug that ends most runs early. May be given several times.
    #[arg(long, value_name = "NAME", value_parser = parse_property, value_delimiter = ',')]
    waive: Vec<&'static str>,
    /// Fail at a warning: a harmless departure of your core from the Raft paper. The cores of kraftbed always fail there.
    #[arg(long)]
    strict: bool,
    #[command(flatten)]
    known: known::Arguments,
}

impl Arguments {
    /// The same flags, and those options of a stored result that its scenario file does not hold. A given flag counts first.
    pub fn with_those_of_result(&self, stored: &RunFlags) -> Arguments {
        let mut all = self.clone();
        all.core.limits.fall_back_on(stored);
        all.known.fall_back_on(stored);
        all
    }

    /// The options as a result stores them. `--events-max` and `--until` differ between the commands, which add them.
    pub fn flags(&self) -> RunFlags {
        let Arguments { plant: _, core, set, power_loss, without: _, waive, strict, known } = self;
        RunFlags {
            known: known.flag(),
            plant: flags::names_of(self.plants()),
            power_loss: power_loss.map(|model| model.name().to_owned()),
            set: set.iter().map(|one| one.text().to_owned()).collect(),
            strict: *strict,
            waive: waive.iter().map(|&name| name.to_owned()).collect(),
            without: self.faults_left_out().iter().map(|fault| fault.name().to_owned()).collect(),
            ..core.flags()
        }
    }

    /// The bugs to inject.
    pub fn plants(&self) -> Plants {
        self.plant.iter().copied().fold(Plants::NONE, Plants::and)
    }

    /// Gives the values of `--set` to these scenarios. They can name cores, so this comes before every look at the cores.
    pub fn set_keys(&self, scenarios: &mut [Named]) -> Result<(), OverrideError> {
        for named in scenarios.iter_mut().filter(|_| !self.set.is_empty()) {
            named.scenario = named.scenario.with_overrides(&self.set)?;
        }
        Ok(())
    }

    /// The scenario file from which a result was made, with the `--set` of that result, and then with the given one. `None` if the
    /// file no longer takes them.
    pub fn as_in_result(&self, file: Named, stored: &RunFlags) -> Option<Named> {
        let of_result = stored.set.iter().map(|text| Override::parse(text).ok());
        let overrides: Vec<Override> = of_result.chain(self.set.iter().cloned().map(Some)).collect::<Option<_>>()?;
        Some(Named { scenario: file.scenario.with_overrides(&overrides).ok()?, ..file })
    }

    /// Starts the cores, gives the other flags to these scenarios, and takes out the scenarios that cannot be played with them.
    /// `file_commands` are the values of `--file-command`.
    pub fn apply(
        &self,
        scenarios: &mut Vec<Named>,
        file_commands: &[String],
        detail: Detail,
    ) -> Result<(LeftOut, FindingList), Box<dyn Error>> {
        let typed = Vec::from_iter(file_commands.iter().map(String::as_str).chain(self.cores_of_set()));
        let left_out = self.core.fit(scenarios, &typed, detail)?;
        self.override_keys(scenarios);
        Ok((left_out, self.known.list_for(scenarios)?))
    }

    /// The values that `--set` gives to keys which name a core.
    fn cores_of_set(&self) -> impl Iterator<Item = &str> {
        let names_core = |key: &str| key == "upgrade.to" || key.split('.').any(|part| part == "core");
        let pairs = self.set.iter().filter_map(|one| one.text().split_once('='));
        pairs.filter(move |(key, _)| names_core(key)).map(|(_, core)| core)
    }

    fn faults_left_out(&self) -> BTreeSet<Fault> {
        // These two kinds cut the power themselves.
        let of_power = [Fault::Torn, Fault::LostSectors].iter().filter(|_| self.without.contains(&Fault::Power));
        self.without.iter().chain(of_power).copied().collect()
    }

    fn override_keys(&self, scenarios: &mut Vec<Named>) {
        for fault in self.faults_left_out() {
            let skipped = Vec::from_iter(scenarios.extract_if(.., |it| it.scenario.needs(fault)).map(|it| it.name));
            if !skipped.is_empty() {
                remark(format_args!(
                    "--without {} skips the scenarios that need this fault: {}",
                    fault.name(),
                    skipped.join(", ")
                ));
            }
            scenarios.iter_mut().for_each(|named| named.scenario.without.push(fault));
        }
        if let Some(model) = self.power_loss {
            scenarios.iter_mut().for_each(|named| named.scenario.set_power_loss(model));
        }
        scenarios.iter_mut().for_each(|named| named.scenario.strict = self.strict);
        for property in &self.waive {
            remark(format_args!("{property} is waived, so no run is checked for it"));
            scenarios.iter_mut().for_each(|named| named.scenario.waive(property));
        }
    }
}

fn parse_fault(text: &str) -> Result<Fault, String> {
    let names = Vec::from_iter(Fault::ALL.iter().map(|fault| fault.name()));
    match (Fault::ALL.iter().find(|fault| fault.name() == text), nearest(text, &names)) {
        (Some(Fault::TaskStall), _) => Err("tasks stall wherever processes pause; expected --without pause".to_owned()),
        (Some(&fault), _) => Ok(fault),
        (None, Some(near)) => Err(format!("no such kind of fault; did you mean {near}?")),
        (None, None) => Err(format!("expected one of {}", names.join(", "))),
    }
}

fn parse_property(text: &str) -> Result<&'static str, String> {
    let properties = check::all().into_iter().chain(check::OF_SCENARIOS).map(|(name, _)| name);
    let names = Vec::from_iter(properties.chain(check::kinds::explanations().map(|kind| kind.word)));
    match nearest(text, &names) {
        Some(name) if name == text => Ok(name),
        Some(near) => Err(format!("no such property or kind of violation; did you mean {near}?")),
        None => Err("expected one of `kraftbed list properties`, or the kind of a failure or warning".to_owned()),
    }
}
