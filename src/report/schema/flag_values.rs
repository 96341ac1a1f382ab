//! The values of a run's flags: the checks of their texts, and their words in printed commands.
//!
//! Names stay text, because a stored result may have a plant or a property that this program does not know.

use std::fmt::{self, Display};

use serde::{Deserialize, Serialize};

use crate::check;
use crate::plant::Plant;
use crate::scenario::branch::Branch;
use crate::scenario::overrides::Override;
use crate::scenario::power_loss::PowerLoss;
use crate::scenario::{Fault, nearest};
use crate::text::plain;
use crate::time::Instant;

/// The value of a flag, given or not.
pub(super) trait FlagValue {
    /// The flag once for each value, as words of a shell, each with a space before it.
    fn as_arguments(&self, flag: &str) -> String;
    /// The value in a message.
    fn in_words(&self) -> String;
}

/// A time that results store as a number, and commands have with a unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Nanoseconds(pub u64);

impl Display for Nanoseconds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Instant(self.0).fmt(f)
    }
}

impl FlagValue for bool {
    fn as_arguments(&self, flag: &str) -> String {
        if *self { format!(" {flag}") } else { String::new() }
    }

    fn in_words(&self) -> String {
        String::from(if *self { "on" } else { "off" })
    }
}

impl<T: Display> FlagValue for Option<T> {
    fn as_arguments(&self, flag: &str) -> String {
        repeated(flag, self)
    }

    fn in_words(&self) -> String {
        listed(self, "the default")
    }
}

impl FlagValue for Vec<String> {
    fn as_arguments(&self, flag: &str) -> String {
        repeated(flag, self)
    }

    fn in_words(&self) -> String {
        listed(self, "none")
    }
}

fn repeated(flag: &str, values: impl IntoIterator<Item = impl Display>) -> String {
    values.into_iter().map(|value| format!(" {flag} {}", plain::word(value.to_string()))).collect()
}

/// The values with commas between them.
pub(super) fn listed(values: impl IntoIterator<Item = impl Display>, if_empty: &str) -> String {
    let values = Vec::from_iter(values.into_iter().map(|value| value.to_string()));
    if values.is_empty() { if_empty.to_owned() } else { values.join(", ") }
}

/// Reads the name of a planted bug.
pub(crate) fn parse_plant(text: &str) -> Result<Plant, String> {
    Plant::parse(text).ok_or_else(|| {
        let known: Vec<&str> = Plant::ALL.iter().map(|plant| plant.name()).collect();
        match nearest(text, &known) {
            Some(nearest) => format!("no injected bug is called \"{text}\"; did you mean \"{nearest}\"?"),
            None => format!("no injected bug is called \"{text}\"; `kraftbed list plants` shows them"),
        }
    })
}

/// Checks a value of `--plant`.
pub(super) fn plant(text: &str) -> Result<String, String> {
    parse_plant(text).map(|_| text.to_owned())
}

/// Checks a value of `--set`.
pub(crate) fn key_and_value(text: &str) -> Result<String, String> {
    Override::parse(text).map(|_| text.to_owned())
}

/// Checks a value of `--branch`.
pub(crate) fn branch(text: &str) -> Result<String, String> {
    Branch::parse(text).map(|branch| branch.to_string()).map_err(|expected| format!("expected {expected}"))
}

/// Checks the value of `--power-loss`.
pub(crate) fn power_loss(text: &str) -> Result<String, String> {
    PowerLoss::parse(text).map(|model| model.name().to_owned())
}

/// Checks a value of `--without`.
pub(crate) fn fault(text: &str) -> Result<String, String> {
    let names = Vec::from_iter(Fault::ALL.iter().map(|fault| fault.name()));
    match (Fault::ALL.iter().find(|fault| fault.name() == text), nearest(text, &names)) {
        (Some(Fault::TaskStall), _) => Err("tasks stall wherever processes pause; expected --without pause".to_owned()),
        (Some(_), _) => Ok(text.to_owned()),
        (None, Some(near)) => Err(format!("no such kind of fault; did you mean {near}?")),
        (None, None) => Err(format!("expected one of {}", names.join(", "))),
    }
}

/// Checks a value of `--waive`.
pub(crate) fn property(text: &str) -> Result<String, String> {
    let text = check::present_name(text);
    let properties = check::all().into_iter().chain(check::OF_SCENARIOS).map(|(name, _)| name);
    let names = Vec::from_iter(properties.chain(check::kinds::explanations().map(|kind| kind.word)));
    match nearest(text, &names) {
        Some(name) if name == text => Ok(text.to_owned()),
        Some(near) => Err(format!("no such property or kind of violation; did you mean {near}?")),
        None => Err("expected one of `kraftbed list properties`, or the kind of a failure or warning".to_owned()),
    }
}
