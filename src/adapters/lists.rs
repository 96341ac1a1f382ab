//! The lists of known findings that come with kraftbed, and which of them a core gets.
//!
//! The list follows from the core's name and version: those in `kafka:4.3.1`, or for a command and for
//! `kafka:PATH` those in its `hello_ok`.
//! Nothing here starts a command, so a command has a list only after it has been opened.
#![expect(clippy::disallowed_types, reason = "all threads share what the cores have said of themselves")]

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{LazyLock, Mutex, PoisonError};

use serde_json::Value;

use crate::adapters::build::source_files::{KNOWN, all_sources};
use crate::adapters::name::{CoreName, Origin};
use crate::sim::adapter_protocol::core::split_settings;
use crate::sim::adapter_protocol::messages::Hello;

/// The known findings of one version of a core that comes with kraftbed.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ShippedList {
    /// The list's name in results and errors: `kafka/known/4.3.json`, also if it is a part of a file for all versions.
    pub path: String,
    pub text: &'static str,
    /// The core whose entries count, if the text is for all versions.
    pub core: Option<String>,
}

impl ShippedList {
    /// The version that the list was made with, such as `4.3.1`, or else its series.
    pub fn release(&self) -> &str {
        let of_core = self.core.as_deref().and_then(|core| core.split_once(':'));
        of_core.map_or_else(|| version_of(&self.path), |(_, version)| version)
    }
}

/// The version of a core. A snapshot comes before its release.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version {
    /// The major and the minor number.
    series: (u32, u32),
    patch: u32,
    /// False for `4.5.0-SNAPSHOT`, as a checkout calls itself.
    is_released: bool,
}

impl Version {
    /// `4.5` stands for 4.5.0.
    pub fn parse(text: &str) -> Option<Version> {
        let mut numbers = text.split(['.', '-']).map_while(|number| number.parse().ok());
        let (series, patch) = ((numbers.next()?, numbers.next()?), numbers.next().unwrap_or(0));
        Some(Version { series, patch, is_released: !text.ends_with("-SNAPSHOT") })
    }

    /// 4.5.0 for `4.5.0-SNAPSHOT`.
    pub fn release(self) -> Version {
        Version { is_released: true, ..self }
    }

    /// `4.3` for 4.3.1.
    pub fn series(self) -> String {
        format!("{}.{}", self.series.0, self.series.1)
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.series(), self.patch)
    }
}

/// The list of a core's version, `4.3` for 4.3.1 unless there is one for 4.3.1 alone. A version that is newer than all
/// lists gets the newest.
pub(crate) fn of_core(core: &str) -> Option<&'static ShippedList> {
    let (name, version) = name_and_version(core);
    let minor = Version::parse(&version)?.series();
    let list = |version: &str| of_all_versions(&name).find(|list| version_of(&list.path) == version);
    list(&version).or_else(|| list(&minor)).or_else(|| newest_before(&name, &version))
}

/// The lists of all versions of a core, the oldest first.
pub(crate) fn of_all_versions(name: &str) -> impl Iterator<Item = &'static ShippedList> + use<> {
    let folder = format!("{name}/{KNOWN}");
    SHIPPED.iter().filter(move |list| list.path.starts_with(&folder))
}

/// The version of a core, as far as it is known.
pub(crate) fn version(core: &str) -> Option<Version> {
    Version::parse(&name_and_version(core).1)
}

/// A note for the user if the core gets the list of an older version, or none although other versions have one.
pub(crate) fn note(core: &str) -> Option<String> {
    let (name, version) = name_and_version(core);
    if of_core(core).is_none() && of_all_versions(&name).next().is_some() {
        return Some(format!(
            "the version of this {name} is \"{version}\", so no findings are known; --known names a list"
        ));
    }
    let listed = version_of(&newest_before(&name, &version)?.path);
    Some(format!("{name} {version} is newer than all lists of known findings; the list of {name} {listed} is used"))
}

/// Remembers what a command has said of itself.
pub(super) fn remember(command: &str, hello: &Hello) {
    let name = hello.name.to_lowercase();
    let said = (name.strip_prefix("apache ").unwrap_or(&name).to_owned(), hello.version.clone());
    GREETINGS.lock().unwrap_or_else(PoisonError::into_inner).insert(command.to_owned(), said);
}

/// The name and the version of a core. The name of a shipped core says them, whether or not it has been opened.
pub(crate) fn name_and_version(core: &str) -> (String, String) {
    let core = split_settings(core).0;
    let said = || GREETINGS.lock().unwrap_or_else(PoisonError::into_inner).get(core).cloned();
    let Some(name) = CoreName::parse(core) else { return said().unwrap_or_else(|| (core.to_owned(), String::new())) };
    let named = |version: &str| (name.shipped.name.to_owned(), version.to_owned());
    match (name.kafka().map(|kafka| kafka.origin), name.origin) {
        (Some(Origin::Version(version)), _) => named(version),
        (_, Some(Origin::Version(version))) => said().unwrap_or_else(|| named(version)),
        _ => said().unwrap_or_else(|| named("")),
    }
}

/// The newest list of a core, if it is for an earlier minor version than this one.
fn newest_before(name: &str, version: &str) -> Option<&'static ShippedList> {
    let series = |text: &str| Version::parse(text).map(|version| version.series);
    let number = |list: &&ShippedList| series(version_of(&list.path));
    of_all_versions(name).max_by_key(number).filter(|newest| number(newest) < series(version))
}

/// The lists in a file below `known`. A file that includes another list has none of its own.
fn lists_in(path: &str, text: &'static str) -> Vec<ShippedList> {
    let part = |core: &str| {
        let (name, version) = (name_and_version(core).0, version(core).expect("invariant: the core names a version"));
        ShippedList { path: format!("{name}/{KNOWN}{}.json", version.series()), text, core: Some(core.to_owned()) }
    };
    let file: Value = serde_json::from_str(text).expect("invariant: the shipped lists are JSON");
    match file["cores"].as_array() {
        Some(cores) => cores.iter().filter_map(Value::as_str).map(part).collect(),
        None if file["include"].is_string() => Vec::new(),
        None => vec![ShippedList { path: path.to_owned(), text, core: None }],
    }
}

/// `4.3` for `kafka/known/4.3.json`.
fn version_of(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path).trim_end_matches(".json")
}

/// The lists of all cores.
pub(crate) static SHIPPED: LazyLock<Vec<ShippedList>> = LazyLock::new(|| {
    let is_list = |path: &str| path.split_once('/').is_some_and(|(_, below)| below.starts_with(KNOWN));
    all_sources().filter(|(path, _)| is_list(path)).flat_map(|(path, text)| lists_in(path, text)).collect()
});

/// The name and the version in the last `hello_ok` of each command.
static GREETINGS: Mutex<BTreeMap<String, (String, String)>> = Mutex::new(BTreeMap::new());
