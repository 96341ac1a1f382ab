//! The settings of another core: the words `+name` and `+name=value` behind its command, and the key `core_settings`.
//!
//! A plan has the settings in the text of each core, so that they reach its results and its resolved scenario. Of two
//! words with one name, the later one counts.

use std::fmt;

use crate::scenario::error::ScenarioError;
use crate::scenario::json::{Shape, Value};
use crate::scenario::reader::{Node, Reader};
use crate::scenario::text::whole;

/// The value of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CoreSetting {
    Switch(bool),
    Number(u64),
}

impl CoreSetting {
    /// The name and the value in a word without its `+`: `sync_on_start`, `send_delay_ms=300`, `log=false`.
    pub(crate) fn parse(word: &str) -> Option<(&str, CoreSetting)> {
        let (name, value) = word.split_once('=').unwrap_or((word, "true"));
        let number = || whole(value).filter(|number| *number <= NUMBER_MAX).map(CoreSetting::Number);
        let value = value.parse().ok().map(CoreSetting::Switch).or_else(number)?;
        is_switch(name).then_some((name, value))
    }

    /// The value that the text of a core gives this name.
    pub(crate) fn of(core: &str, name: &str) -> Option<CoreSetting> {
        settings_of(core).filter(|(found, _)| *found == name).last().map(|(_, value)| value)
    }
}

impl fmt::Display for CoreSetting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CoreSetting::Switch(is_on) => is_on.fmt(f),
            CoreSetting::Number(number) => number.fmt(f),
        }
    }
}

/// The command of a core, and the settings behind it: `kafka:4.3.1`, with `sync_on_start` and `send_delay_ms=300`, for
/// `kafka:4.3.1 +sync_on_start +send_delay_ms=300`.
pub fn split_settings(core: &str) -> (&str, Vec<&str>) {
    let (mut command, mut settings) = (core.trim(), Vec::new());
    while let Some((rest, last)) = command.rsplit_once(' ')
        && let Some(setting) = last.strip_prefix('+')
        && CoreSetting::parse(setting).is_some()
    {
        command = rest.trim_end();
        settings.insert(0, setting);
    }
    (command, settings)
}

/// Whether a core can have a switch of this name.
pub fn is_switch(name: &str) -> bool {
    !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'_')
}

/// The core with this setting: `name` for a switch, or `name=value`.
pub fn with_setting(core: &str, setting: &str) -> String {
    match CoreSetting::parse(setting).is_some_and(|(name, value)| CoreSetting::of(core, name) == Some(value)) {
        true => core.to_owned(),
        false => format!("{core} +{setting}"),
    }
}

/// The settings in the text of a core, in order.
pub(crate) fn settings_of(core: &str) -> impl Iterator<Item = (&str, CoreSetting)> {
    split_settings(core).1.into_iter().filter_map(CoreSetting::parse)
}

/// The core with those of these settings to which it gives no value itself.
pub(super) fn with_defaults(core: &str, settings: &[impl AsRef<str>]) -> String {
    let is_open = |word: &&str| CoreSetting::parse(word).is_some_and(|(name, _)| CoreSetting::of(core, name).is_none());
    settings.iter().map(AsRef::as_ref).filter(is_open).fold(core.to_owned(), |core, word| with_setting(&core, word))
}

/// The core that plays in place of another. It inherits the words `+name=value`, because a resolved scenario has its
/// `core_settings` in that form. A word `+name`, such as a cure, belongs to the replaced core.
pub(super) fn in_place_of(replaced: &str, core: &str) -> String {
    let mut inherited = split_settings(replaced).1;
    inherited.retain(|word| word.contains('='));
    with_defaults(core, &inherited)
}

/// The key `core_settings` of a scenario, as words `name=value`. A switch that is off has one, too: a core may draw it otherwise.
pub(super) fn read(reader: &Reader<'_>, root: &Value) -> Result<Vec<String>, ScenarioError> {
    let scenario = reader.open_object(&Node { path: String::new(), value: root })?;
    let Some(settings) = scenario.get("core_settings") else { return Ok(Vec::new()) };
    let mut words = Vec::new();
    for (name, node) in reader.open_object(&settings)?.entries() {
        if !is_switch(name) {
            return Err(reader.refuse(&node, format!("the name {name:?}"), "small letters, digits and _"));
        }
        if TIMES.contains(&name) {
            return Err(reader.refuse(&node, "a time that the checker needs too", r#"it in "settings""#));
        }
        let first = match &node.value.shape {
            Shape::List(ends) => ends.first().unwrap_or(node.value),
            _ => node.value,
        };
        match first.shape {
            Shape::Truth(_) => words.push(format!("{name}={}", reader.truth(&node)?)),
            Shape::Number(_) => words.push(format!("{name}={}", reader.number(&node, 0, NUMBER_MAX)?)),
            _ => return Err(reader.wrong(&node, "true, false, a whole number, or a range of two")),
        }
    }
    Ok(words)
}

/// The names under which a core gets the times of a scenario. No setting of a core can replace them.
pub(crate) const TIMES: [&str; 6] = [
    "election_timeout_ms",
    "fetch_timeout_ms",
    "election_backoff_max_ms",
    "request_timeout_ms",
    "retry_backoff_ms",
    "fetch_max_wait_ms",
];

/// The largest integer of the protocol.
pub(crate) const NUMBER_MAX: u64 = (1 << 53) - 1;
