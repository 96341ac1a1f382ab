//! The cores that come with kraftbed: their sources are in the program, and are built when they are first used.
//!
//! `kafka` builds Kafka, `library` the other adapters, and `cache` keeps the builds. A process checks a build once,
//! before it first starts the core.
#![expect(clippy::disallowed_types, reason = "one thread builds at a time")]

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::{Mutex, PoisonError};

use crate::adapters::build::kafka::adapter;
use crate::adapters::build::library::{self, Counters};
use crate::adapters::coverage::session;
use crate::adapters::name::{CoreName, DEFAULT_VERSION, with_patch};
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

/// The command of each core that this process has used. All its runs have the same build, and one thread builds at a time.
static COMMANDS: Mutex<BTreeMap<String, String>> = Mutex::new(BTreeMap::new());
