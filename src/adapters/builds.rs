//! Remembers which build of each core this process has started, for results, replay lines and warnings.
#![expect(clippy::disallowed_types, reason = "threads share processes")]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, PoisonError};

use serde_json::Value;

use crate::adapters::name::is_command;
use crate::outcome::core_build::CoreBuild;
use crate::scenario::drawn::Plan;
use crate::sim::adapter_protocol::core::split_settings;
use crate::sim::adapter_protocol::declared::Declared;
use crate::sort::IntoMap;
use crate::text::plain;

/// Keeps a core's answer to `hello`.
pub(super) fn remember(core: &str, greeting: &[u8]) {
    GREETINGS.lock().unwrap_or_else(PoisonError::into_inner).insert(core.to_owned(), greeting.to_vec());
}

/// The latest answer of a core to `hello`.
pub(super) fn greeting(core: &str) -> Option<Vec<u8>> {
    GREETINGS.lock().unwrap_or_else(PoisonError::into_inner).get(core).cloned()
}

/// Keeps the warnings about the cores of a run.
pub(super) fn remember_warnings(warnings: impl Iterator<Item = String>) {
    WARNINGS.lock().unwrap_or_else(PoisonError::into_inner).extend(warnings);
}

/// The warnings of the runs since the last call, each once.
pub(crate) fn take_warnings() -> BTreeSet<String> {
    std::mem::take(&mut WARNINGS.lock().unwrap_or_else(PoisonError::into_inner))
}

/// The builds of these cores, each once. A core that has not answered `hello` has none.
pub(crate) fn of<Core: AsRef<str>>(cores: impl IntoIterator<Item = Core>) -> Vec<CoreBuild> {
    let greetings = GREETINGS.lock().unwrap_or_else(PoisonError::into_inner);
    let build = |core: String| {
        let [hello]: [Value; 1] = serde_json::from_slice(greetings.get(&core)?).ok()?;
        // Protocol 1 has always allowed further fields, so one of another type is no error.
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let libraries = hello["libraries"].as_object().into_iter().flatten();
        let libraries = libraries.map(|(name, hash)| (name.clone(), text(hash))).into_map();
        let [name, version, runtime] = ["name", "version", "runtime"].map(|field| text(&hello[field]));
        Some(CoreBuild { core, libraries, name, runtime, version })
    };
    without_switches(cores).into_iter().filter_map(build).collect()
}

/// The features and declarations of a core that has answered `hello`.
pub(crate) fn declared(core: &str) -> Declared {
    greeting(split_settings(core).0).and_then(|greeting| Declared::parse(&greeting).ok()).unwrap_or_default()
}

/// The runs that may take turns on one thread with all of these cores, up to `most`. Without other cores it is 1.
pub(crate) fn worlds_at_once<'a>(cores: impl IntoIterator<Item = &'a str>, most: u64) -> u64 {
    cores.into_iter().map(|core| declared(core).worlds.map_or(most, |own| own.min(most))).min().unwrap_or(1)
}

/// The node whose core runs the clients: the first one of a role whose core has a workload, or else node 0.
pub(crate) fn node_of_workload(plan: &Plan) -> u32 {
    plan.roles_with_ids().find(|(role, _)| declared(&role.core).has_workload()).map_or(0, |(_, ids)| ids.start)
}

/// The shell commands among these cores, each once.
pub(crate) fn commands<Core: AsRef<str>>(cores: impl IntoIterator<Item = Core>) -> Vec<String> {
    without_switches(cores).into_iter().filter(|core| is_command(core)).collect()
}

/// The options of a replay line that name the commands which its scenario file starts, and the builds of all these cores.
/// `chosen` are the values of `--core` and `--upgrade-to`, which the line shows already.
pub(crate) fn replay_options<'a, Core: AsRef<str>>(
    cores: impl IntoIterator<Item = Core>,
    chosen: impl IntoIterator<Item = &'a str>,
) -> String {
    let cores = without_switches(cores);
    let chosen = without_switches(chosen);
    let is_of_file = |command: &String| !chosen.contains(command);
    let commands = commands(&cores).into_iter().filter(is_of_file).map(|command| ("file-command", command));
    let builds = of(&cores).into_iter().map(|build| ("core-build", build.to_string()));
    commands.chain(builds).map(|(option, value)| format!(" --{option} {}", plain::word(value))).collect()
}

fn without_switches<Core: AsRef<str>>(cores: impl IntoIterator<Item = Core>) -> BTreeSet<String> {
    cores.into_iter().map(|core| split_settings(core.as_ref()).0.to_owned()).collect()
}

/// The latest answer to `hello`, by core.
static GREETINGS: Mutex<BTreeMap<String, Vec<u8>>> = Mutex::new(BTreeMap::new());

static WARNINGS: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
