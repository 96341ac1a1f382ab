//! The arguments `--core` and `--core-patch`, and how they are read.

use std::collections::BTreeSet;

use crate::adapters::build::built_in;
use crate::adapters::name::{CoreName, Kafka, KafkaPart, is_command, with_patch};
use crate::adapters::shipped::Shipped;
use crate::adapters::{builds, lists};
use crate::campaign::library::{LeftOut, OF_KAFKA, SERVERS, fit_to_cores};
use crate::campaign::{FindingList, Named};
use crate::cli::shared::detail::Detail;
use crate::cli::shared::stdout::remark;
use crate::cli::simulate::{consent, core_limits};
use crate::report::schema::flags::RunFlags;
use crate::scenario::core_settings::{CoreSetting, NUMBER_MAX, TIMES, settings_of};
use crate::scenario::nearest;
use crate::sim::adapter_protocol::CoreError;
use crate::sim::adapter_protocol::core::{split_settings, with_setting};
use crate::sim::adapter_protocol::features::Feature;

/// The core that plays the nodes.
#[derive(Clone, Debug, clap::Args)]
#[group(skip)]
pub struct Arguments {
    /// Run another core on the nodes: one of `kraftbed list cores`, such as kafka-server, etcd or toy,
    /// or a command that speaks the protocol of `kraftbed help protocol`. It also replaces a core that
    /// a scenario gives to all nodes.
    #[arg(long, value_parser = parse, allow_hyphen_values = true)]
    pub(super) core: Option<String>,
    /// Upgrade the nodes of another core to this one when they restart, on the same disk. The scenario's `upgrade`,
    /// or else the seed, decides when the upgrades begin.
    #[arg(long, value_name = "CORE", value_parser = parse, allow_hyphen_values = true)]
    pub(super) upgrade_to: Option<String>,
    #[command(flatten)]
    pub(super) patch: Patch,
    #[command(flatten)]
    pub(super) limits: core_limits::Arguments,
    #[command(flatten)]
    pub(super) consent: consent::Arguments,
}

/// The user's changes to Kafka.
#[derive(Clone, Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Patch {
    /// Put the .java, .scala and .class files of this folder in front of Kafka's classes. `kraftbed core source` fetches a
    /// file to begin with.
    #[arg(long, value_name = "FOLDER", value_parser = parse_patch, allow_hyphen_values = true)]
    core_patch: Option<String>,
}

impl Patch {
    /// The core with the patch, if there is one and the core is Kafka.
    pub fn on(&self, core: &str) -> String {
        self.core_patch.as_deref().map_or_else(|| core.to_owned(), |patch| with_patch(core, Some(patch)))
    }

    /// Refuses a patch that none of these cores takes.
    pub fn check<'a>(&self, cores: impl IntoIterator<Item = &'a str>) -> Result<(), String> {
        match self.core_patch.is_none() || cores.into_iter().any(|core| Kafka::parse(core).is_some()) {
            true => Ok(()),
            false => {
                Err("--core-patch changes Apache Kafka, so it needs the core kafka or kafka-server; for a changed library, \
                     name its checkout, as in --core etcd:PATH".to_owned())
            }
        }
    }
}

impl Arguments {
    /// The other options of a command, together with these.
    pub(super) fn added_to(&self, flags: RunFlags) -> RunFlags {
        let Arguments { core, upgrade_to, patch: Patch { core_patch }, limits, consent: _ } = self.clone();
        let RunFlags { core_timeout_ns, core_memory_bytes, .. } = core_limits::flags_of(limits.limits());
        RunFlags { core, upgrade_to, core_patch, core_timeout_ns, core_memory_bytes, ..flags }
    }

    /// Starts the cores that play these scenarios, and takes out the scenarios that they cannot play. With brief output, it names
    /// those only if no scenario remains. `typed` are the cores that other options name.
    pub(crate) fn fit(&self, scenarios: &mut Vec<Named>, typed: &[&str], detail: Detail) -> Result<LeftOut, CoreError> {
        self.limits.set();
        if let Some(core) = &self.upgrade_to {
            scenarios.iter_mut().for_each(|named| named.scenario.set_upgrade(core));
        }
        let consent = self.consent.with_typed(typed);
        consent.allow_scenarios(scenarios, self.core.as_deref()).map_err(CoreError::Silent)?;
        let core = self.core.as_deref().map(|core| self.patch.on(core));
        if let Some(core) = &core {
            self.patch.check([core.as_str()]).map_err(CoreError::Silent)?;
        } else if self.patch.core_patch.is_some() {
            self.patch.check(scenarios.iter().flat_map(|named| named.scenario.cores())).map_err(CoreError::Silent)?;
            scenarios.iter_mut().for_each(|named| named.scenario.change_cores(|core| self.patch.on(core)));
        }
        let left_out = fit_to_cores(scenarios, core.as_deref(), &|line| remark(line))?;
        if detail == Detail::Verbose || scenarios.is_empty() {
            left_out.lines().for_each(remark);
        }
        scenarios.iter().for_each(warn_of_settings);
        core.iter().chain(&self.upgrade_to).for_each(|core| warn_of_undeclared(core));
        Ok(left_out)
    }

    /// The folder of the core's default scenarios, if it is a whole server. Any core but Kafka is started for that.
    pub(crate) fn folder_of_scenarios(&self) -> Result<Option<&'static str>, CoreError> {
        if let Some(kafka) = self.core.as_deref().and_then(Kafka::parse) {
            return Ok((kafka.part == KafkaPart::Server).then_some(OF_KAFKA));
        }
        let Some(core) = self.core.as_deref().filter(|_| self.patch.core_patch.is_none()) else { return Ok(None) };
        self.limits.set();
        crate::adapters::open(core, &|line| remark(line))?;
        let features = builds::declared(core).features;
        Ok([Feature::KeyValues, Feature::Server].iter().any(|it| features.contains(it)).then_some(SERVERS))
    }
}

/// Warns of each `+` word that a started core has not declared. [`parse`] has checked those that the table of shipped cores lists.
pub(super) fn warn_of_undeclared(core: &str) {
    if Shipped::find(&lists::name_and_version(core).0).is_some_and(|shipped| shipped.settings.is_some()) {
        return;
    }
    let declared = builds::declared(core);
    let known = declared.setting_names();
    for (name, _) in settings_of(core).filter(|(name, _)| !known.contains(name)) {
        let near = nearest(name, &known).map(|near| format!("; did you mean \"+{near}\"?")).unwrap_or_default();
        remark(format_args!("the core does not declare \"+{name}\" in its `settings`, and may ignore it{near}"));
    }
}

/// A wrong setting in a file is no error, because it may be meant for another core.
fn warn_of_settings(named: &Named) {
    let plan = named.scenario.plan(1, &named.name);
    let cores: BTreeSet<&str> = plan.all_cores().collect();
    let mistakes: BTreeSet<String> = cores.into_iter().filter_map(|core| parse(core).err()).collect();
    mistakes.iter().for_each(|mistake| remark(format_args!("{}: {mistake}", named.path)));
}

/// The core that is meant, with the version that `kafka` alone stands for.
pub fn parse(text: &str) -> Result<String, String> {
    let (command, switches) = split_settings(text);
    if command.is_empty() {
        return Err(format!("expected {} or a command", Shipped::names()));
    }
    if command.starts_with('+') {
        return Err(format!("{command:?} is a flag; expected the core before it"));
    }
    if let Some((before, last)) = command.rsplit_once(' ')
        && last.starts_with('+')
        && !is_command(before)
    {
        return Err(format!(
            "{last:?} is no setting; expected +name, or +name=VALUE with true, false or a whole number from 0 to {NUMBER_MAX}"
        ));
    }
    let core = built_in::with_version(command);
    let shipped = CoreName::parse(&core).map(|name| name.shipped);
    let name = shipped.map_or(command, |shipped| shipped.name);
    let (flags, numbers) =
        shipped.and_then(|it| it.settings.as_ref()).map(|it| (it.switches, it.numbers)).unwrap_or_default();
    let lists = FindingList::lists(None, name)?;
    let cures = lists.iter().flat_map(|list| &list.findings).filter_map(|finding| finding.cure.as_deref());
    let known: Vec<&str> = cures.chain(flags.iter().copied()).collect();
    match settings_of(text).find_map(|setting| mistake(name, [&known, numbers], setting)) {
        Some(mistake) => Err(mistake),
        None => Ok(switches.iter().fold(core, |core, switch| with_setting(&core, switch))),
    }
}

/// The error in a setting, for a core with these switches and numbers. Other cores declare their settings when they start.
fn mistake(core: &str, [switches, numbers]: [&[&str]; 2], (name, value): (&str, CoreSetting)) -> Option<String> {
    match value {
        _ if TIMES.contains(&name) => {
            Some(format!("\"+{name}\" is a time that the checker needs too; set it in the scenario's \"settings\""))
        }
        CoreSetting::Number(_) if switches.contains(&name) => {
            Some(format!("\"+{name}\" is a flag of {core}, and takes no number"))
        }
        CoreSetting::Switch(_) if numbers.contains(&name) => {
            Some(format!("\"+{name}\" is a number of {core}; expected \"+{name}=NUMBER\""))
        }
        _ if numbers.is_empty() || switches.contains(&name) || numbers.contains(&name) => None,
        _ => {
            let kind = if matches!(value, CoreSetting::Switch(_)) { "flag" } else { "setting" };
            let near = nearest(name, &[switches, numbers].concat()).map(|near| format!("; did you mean \"+{near}\"?"));
            Some(format!("{core} has no {kind} \"+{name}\"{}", near.unwrap_or_default()))
        }
    }
}

/// The folder becomes part of the core's name, where a space or a switch at its end would be cut off.
fn parse_patch(text: &str) -> Result<String, String> {
    match text {
        "" => Err("expected a folder".to_owned()),
        _ if split_settings(text).0 == text => Ok(text.to_owned()),
        _ => Ok(format!("{text}/")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_core_is_read_as_it_is_typed() {
        let read = |text: &str| parse(text).unwrap_or_else(|error| format!("refused: {error}"));
        assert_eq!(read(" toy "), "toy");
        assert_eq!(read("kafka +sync_on_start"), "kafka:4.3.1 +sync_on_start");
        assert_eq!(read("kafka:4.0.0"), "kafka:4.0.0");
        assert_eq!(read("python3 'my core.py' +any"), "python3 'my core.py' +any");
        assert!(read(" ").starts_with("refused: expected toy"));
        assert!(read("+vote_once").starts_with("refused: \"+vote_once\" is a flag"));
        let wrong = read("kafka:4.3.1 +sync_on_strat");
        assert_eq!(wrong, "refused: kafka has no flag \"+sync_on_strat\"; did you mean \"+sync_on_start\"?");
    }
}
