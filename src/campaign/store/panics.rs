//! The lines of source at which simulated nodes have panicked.
//!
//! Only the hook of the process learns such a line. It stays out of the trace, so a moved line changes no digest.
#![expect(clippy::disallowed_types, reason = "the hook is called on the threads of a sweep")]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, PoisonError};

use crate::check::Details;
use crate::sim::panics::panic_message;

/// Notes each panic of a node instead of printing it. Other panics are printed as before.
pub(super) fn install_hook() {
    let shown = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        let Some(at) = panic.location().filter(|at| NODE_FOLDERS.iter().any(|folder| at.file().contains(folder)))
        else {
            return shown(panic);
        };
        let mut places = PLACES.lock().unwrap_or_else(PoisonError::into_inner);
        places.entry(panic_message(panic.payload())).or_default().insert(format!("{}:{}", at.file(), at.line()));
    }));
}

/// The line of a report that names the place of this violation's panic; `None` for any other violation.
pub(super) fn line(details: &Details) -> Option<String> {
    let places = PLACES.lock().unwrap_or_else(PoisonError::into_inner);
    let places = places.get(details.facts.get("panic")?.text()?)?;
    Some(format!("panicked at: {}\n", Vec::from_iter(places.iter().cloned()).join(" or ")))
}

/// The places, by the message of the panic.
static PLACES: Mutex<BTreeMap<String, BTreeSet<String>>> = Mutex::new(BTreeMap::new());

/// Panics in these folders are a node's.
const NODE_FOLDERS: [&str; 7] =
    ["src/raft", "src/log", "src/node", "src/record", "src/protocol", "src/machine", "src/ids"];
