//! The lists of known findings that come with kraftbed, and which of them a core gets.
//!
//! The list follows from the core's name and version: those in `kafka:4.3.1`, or for a command and for
//! `kafka:PATH` those in its `hello_ok`.
//! Nothing here starts a command, so a command has a list only after it has been opened.
#![expect(clippy::disallowed_types, reason = "all threads share what the cores have said of themselves")]

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use crate::foreign::built_in::{KNOWN, SOURCES};
use crate::foreign::etcd_build;
use crate::foreign::kafka_build::name::{Kafka, Origin};
use crate::sim::foreign::core::split_settings;
use crate::sim::foreign::messages::Hello;

/// The known findings of a core: path and text of the file for its version, `4.3` for 4.3.1 unless there is one for 4.3.1 alone.
/// A version that is newer than all files gets the newest.
pub fn known(core: &str) -> Option<(&'static str, &'static str)> {
    let (name, version) = name_and_version(core);
    let (major, minor) = major_and_minor(&version)?;
    let lists = known_of_all(&name);
    let file = |version: &str| lists.iter().find(|(path, _)| version_of(path) == version).copied();
    file(&version).or_else(|| file(&format!("{major}.{minor}"))).or_else(|| newest_before(&name, &version))
}

/// The known findings of all versions of a core that comes with kraftbed: path and text of each file.
pub fn known_of_all(name: &str) -> Vec<(&'static str, &'static str)> {
    let folder = format!("{name}/{KNOWN}");
    SOURCES.iter().filter(|(path, _)| path.starts_with(&folder)).copied().collect()
}

/// A note for the user if the core gets the list of an older version, or none for lack of a version.
pub(crate) fn note(core: &str) -> Option<String> {
    let (name, version) = name_and_version(core);
    if major_and_minor(&version).is_none() && !known_of_all(&name).is_empty() {
        return Some(format!(
            "the version of this {name} is \"{version}\", so no findings are known; --known names a list"
        ));
    }
    let listed = version_of(newest_before(&name, &version)?.0);
    Some(format!("{name} {version} is newer than all lists of known findings; the list of {name} {listed} is used"))
}

/// The switches of a shipped adapter that are not the cure of a finding.
pub(crate) fn other_switches(name: &str) -> &'static [&'static str] {
    match name {
        "kafka" => &["controller_observers", "log_debug", "log_trace", "real_fetch_wait", "snapshots_inside_batches"],
        "etcd" => &["check_quorum", "joint_always", "pre_vote"],
        "raft-rs" => &["check_quorum", "pre_vote"],
        _ => &[],
    }
}

/// The settings of a shipped adapter that are numbers.
pub(crate) fn numbers(name: &str) -> &'static [&'static str] {
    match name {
        "kafka" => &["bootstrap_servers", "clean_every_ms", "listeners", "segment_ms", "send_delay_ms"],
        "etcd" => &["entries_kept", "inflight_bytes", "inflight_messages", "message_bytes"],
        "raft-rs" => &["inflight_messages", "message_bytes"],
        _ => &[],
    }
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
    match Kafka::parse(core).map(|kafka| kafka.origin) {
        Some(Origin::Version(version)) => ("kafka".to_owned(), version.to_owned()),
        Some(Origin::Folder(_)) => said().unwrap_or_else(|| ("kafka".to_owned(), String::new())),
        None => said().unwrap_or_else(|| match etcd_build::origin(core) {
            Some(Origin::Version(version)) => ("etcd".to_owned(), version.to_owned()),
            _ => (core.split(':').next().unwrap_or(core).to_owned(), String::new()),
        }),
    }
}

/// The newest list of a core, if it is for an earlier minor version than this one.
fn newest_before(name: &str, version: &str) -> Option<(&'static str, &'static str)> {
    let number = |(path, _): &(&str, &str)| major_and_minor(version_of(path));
    known_of_all(name).into_iter().max_by_key(number).filter(|newest| number(newest) < major_and_minor(version))
}

/// `4.3` for `kafka/known/4.3.json`.
fn version_of(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path).trim_end_matches(".json")
}

/// 4 and 5 for `4.5.0-SNAPSHOT`.
fn major_and_minor(version: &str) -> Option<(u32, u32)> {
    let mut numbers = version.split(['.', '-']).map(str::parse);
    Some((numbers.next()?.ok()?, numbers.next()?.ok()?))
}

/// The name and the version in the last `hello_ok` of each command.
static GREETINGS: Mutex<BTreeMap<String, (String, String)>> = Mutex::new(BTreeMap::new());
