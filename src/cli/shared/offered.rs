//! The commands, options and values that a shell offers for completion.

use clap::builder::PossibleValuesParser;
use clap::{Arg, ArgGroup, Command, Id};

use crate::check;
use crate::plant::Plant;
use crate::real_quorum::torture;
use crate::report::export::Target;
use crate::scenario::{Fault, power_loss};

/// A copy without the hidden commands and options, which clap would offer too.
pub(super) fn of(command: &'static Command) -> Command {
    let name = command.get_name();
    let options = Vec::from_iter(command.get_arguments().filter(|option| !option.is_hide_set()));
    let is_offered = |id: &&Id| options.iter().any(|option| option.get_id() == *id);
    let group = |group: &ArgGroup| {
        ArgGroup::new(group.get_id()).args(group.get_args().filter(is_offered)).multiple(group.clone().is_multiple())
    };
    let copy = Command::new(name)
        .about(command.get_about().cloned().unwrap_or_default())
        .visible_aliases(command.get_visible_aliases())
        .disable_help_flag(command.is_disable_help_flag_set())
        .args(options.iter().map(|option| with_values(name, option)))
        .groups(command.get_groups().map(group))
        .subcommands(command.get_subcommands().filter(|command| !command.is_hide_set()).map(of));
    command.get_version().into_iter().fold(copy, Command::version)
}

/// clap does not know the values of an option that has a parser of its own.
fn with_values(command: &str, option: &'static Arg) -> Arg {
    let values: Vec<&'static str> = match (command, option.get_long().unwrap_or_default()) {
        ("export", "output-format") => Target::ALL.iter().map(|target| target.name()).collect(),
        ("torture", "fault") => torture::Fault::ALL.iter().map(|fault| fault.name()).collect(),
        (_, "plant") => Plant::ALL.iter().map(|plant| plant.name()).collect(),
        (_, "power-loss") => power_loss::ALL.iter().map(|model| model.name()).collect(),
        (_, "waive") => check::all().into_iter().chain(check::OF_SCENARIOS).map(|(name, _)| name).collect(),
        (_, "without") => Fault::ALL.iter().filter(|it| **it != Fault::TaskStall).map(|fault| fault.name()).collect(),
        // Help shows the values of these options as `yes|no`.
        _ => match option.get_value_names() {
            Some([name]) if name.contains('|') => name.as_str().split('|').collect(),
            _ => return option.clone(),
        },
    };
    option.clone().value_parser(PossibleValuesParser::new(values))
}
