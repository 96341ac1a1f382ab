//! The argument `--core`, and how it is read.

use crate::campaign::{FindingList, Named, play};
use crate::cli::shared::stdout::complain;
use crate::cli::simulate::consent;
use crate::foreign::{built_in, lists};
use crate::scenario::nearest;
use crate::sim::foreign::CoreError;
use crate::sim::foreign::core::{split_settings, with_setting};

/// The core that plays the nodes.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub struct Arguments {
    /// Let another core play the nodes: one of `kraftbed list cores`, such as toy, etcd or kafka:VERSION, or a command
    /// that speaks the protocol of src/foreign/README.md. It also replaces a core that a scenario gives to all nodes.
    #[arg(long, value_parser = parse, allow_hyphen_values = true)]
    pub(super) core: Option<String>,
    #[command(flatten)]
    consent: consent::Arguments,
}

impl Arguments {
    /// Starts the cores that play these scenarios. Takes out the scenarios that they cannot play, and says so.
    pub fn play(&self, scenarios: &mut Vec<Named>) -> Result<(), CoreError> {
        self.consent.allow_scenarios(scenarios, self.core.as_deref()).map_err(CoreError::Silent)?;
        play(scenarios, self.core.as_deref(), &|line| complain(format_args!("kraftbed: {line}")))
    }
}

/// The core that is meant, with the version that `kafka` alone stands for.
pub fn parse(text: &str) -> Result<String, String> {
    let (command, switches) = split_settings(text);
    if command.is_empty() {
        return Err("expected toy, etcd, kafka:VERSION or a command".to_owned());
    }
    if command.starts_with('+') {
        return Err(format!("{command:?} is a switch; expected the core before it"));
    }
    let core = built_in::with_version(command);
    let (name, _) = core.split_once(':').unwrap_or((&core, ""));
    let known: Vec<String> = FindingList::lists(None, name)?
        .into_iter()
        .flat_map(|list| list.findings)
        .filter_map(|finding| finding.cure)
        .collect();
    let known: Vec<&str> =
        known.iter().map(String::as_str).chain(lists::other_switches(name).iter().copied()).collect();
    let is_wrong = |switch: &&&str| !known.is_empty() && !known.contains(*switch);
    if let Some(wrong) = switches.iter().find(is_wrong) {
        let hint = nearest(wrong, &known).map_or(String::new(), |near| format!("; did you mean \"+{near}\"?"));
        return Err(format!("{name} has no switch \"+{wrong}\"{hint}"));
    }
    Ok(switches.iter().fold(core, |core, switch| with_setting(&core, switch)))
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
        assert!(read("+vote_once").starts_with("refused: \"+vote_once\" is a switch"));
        let wrong = read("kafka:4.3.1 +sync_on_strat");
        assert_eq!(wrong, "refused: kafka has no switch \"+sync_on_strat\"; did you mean \"+sync_on_start\"?");
    }
}
