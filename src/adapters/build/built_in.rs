//! The cores that come with kraftbed: their sources are in the program, and are built when they are first used.
//!
//! `kafka_build` builds Kafka, `library` the other adapters, and `cache` keeps the builds. A process checks a build once,
//! before it first starts the core.
#![expect(clippy::disallowed_types, reason = "one thread builds at a time")]

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::{Mutex, PoisonError};

use crate::adapters::build::kafka::adapter;
use crate::adapters::build::library::{self, Counters};
use crate::adapters::coverage::session;
use crate::adapters::name::{CoreName, DEFAULT_VERSION, with_patch};
use crate::adapters::shipped::Adapter;
use crate::embedded;
use crate::sim::adapter_protocol::CoreError;
use crate::text::plain;

/// The command of a core that comes with kraftbed, which is built if necessary. Any other text is a command already.
/// `tell` is called before something is built.
pub fn command(core: &str, tell: &dyn Fn(&str)) -> Result<String, CoreError> {
    if let Some(measured) = session::command(core, tell).map_err(CoreError::Silent)? {
        return Ok(measured);
    }
    let mut commands = COMMANDS.lock().unwrap_or_else(PoisonError::into_inner);
    let new = match commands.entry(core.to_owned()) {
        Entry::Occupied(known) => return Ok(known.get().clone()),
        Entry::Vacant(new) => new,
    };
    let Some(name) = CoreName::parse(core) else { return Ok(core.to_owned()) };
    let built = match name.kafka() {
        Some(kafka) => adapter::build(kafka, tell).map(|built| built.command),
        None => library::build(name, Counters::Without, tell).map(|built| built.command),
    };
    let name = plain::line(with_patch(core, None));
    let cannot = |why| CoreError::Silent(format!("the core {name} cannot be built: {why}"));
    Ok(new.insert(built.map_err(cannot)?).clone())
}

/// `kafka` or `kafka-server` with the version that it stands for. Any other text stays as it is.
pub fn with_version(core: &str) -> String {
    if ["kafka", "kafka-server"].contains(&core) { format!("{core}:{DEFAULT_VERSION}") } else { core.to_owned() }
}

/// Path and text of the files of all cores and kits. A path begins with the name of the core or kit.
pub(in crate::adapters) fn all_sources() -> impl Iterator<Item = (&'static str, &'static str)> {
    embedded::below("src/cores").chain(embedded::below("src/kits"))
}

/// Path and text of the files that a core is built from.
pub(crate) fn sources(folder: &str) -> Vec<(&'static str, &'static str)> {
    let own = all_sources().filter_map(|(path, text)| Some((path.strip_prefix(folder)?.strip_prefix('/')?, text)));
    // Lists of findings change more often than the program.
    let own = own.filter(|(path, _)| !path.ends_with(".json"));
    let own = own.filter(|(path, _)| !path.starts_with("defects/"));
    // `cargo package` leaves out a folder that has a `Cargo.toml`, so that file has another name here.
    let own = own.map(|(path, text)| (path.trim_end_matches(".in"), text));
    // The bundle leaves out hidden folders.
    own.map(|(path, text)| (if path == "cargo-config.toml" { ".cargo/config.toml" } else { path }, text)).collect()
}

/// The files of a copy of the adapter in this folder. With a kit, they lie in the folder `raft` or `server`, beside the kit's folder.
pub(crate) fn files(folder: &str, adapter: Adapter) -> Vec<(String, String)> {
    let kits = if adapter.kit().is_some() { "../" } else { "./" };
    let below = |folder: &str, prefix: String| {
        let copy = move |(path, text): (&str, &str)| (format!("{prefix}{path}"), text.replace("../../kits/", kits));
        sources(folder).into_iter().map(copy)
    };
    let is_protocol = |path: &str| path == "go-kit/go.mod" || path.starts_with("go-kit/protocol/");
    let protocol =
        below("go-kit", "go-kit/".to_owned()).filter(|(path, _)| adapter == Adapter::Go && is_protocol(path));
    let beside = if adapter == Adapter::JvmKit { "server" } else { BESIDE_KIT };
    match adapter.kit() {
        Some(kit) => below(folder, format!("{beside}/")).chain(below(kit, format!("{kit}/"))).collect(),
        None => below(folder, String::new()).chain(protocol).collect(),
    }
}

/// The folder of an adapter that has a kit.
pub(in crate::adapters) const BESIDE_KIT: &str = "raft";

/// The command of each core that this process has used. All its runs have the same build, and one thread builds at a time.
static COMMANDS: Mutex<BTreeMap<String, String>> = Mutex::new(BTreeMap::new());

/// The folder of a core's known findings: a file for each version, or one for all.
pub(in crate::adapters) const KNOWN: &str = "known/";
