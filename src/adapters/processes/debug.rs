//! Lets a debugger follow one run: no core has a time limit, and one JVM waits for the debugger.
//!
//! The setting holds for the whole program, from [`begin`] to [`end`]. Other cores have debuggers of their own, which
//! need only the process id.
#![expect(clippy::disallowed_types, reason = "all threads start their processes with one setting")]
#![expect(clippy::disallowed_methods, reason = "the script of a core says whether it starts a JVM")]

use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use crate::adapters::Process;
use crate::adapters::build::kafka::adapter;
use crate::adapters::name::Kafka;
use crate::adapters::processes::jdwp::Port;
use crate::adapters::processes::pool;
use crate::sim::adapter_protocol::CoreError;
use crate::sim::adapter_protocol::core::split_settings;

/// The user's choices.
#[derive(Debug)]
pub(crate) struct Debugging {
    /// The loopback port for the JVM; 0 for any free one.
    pub port: u16,
    /// The first words of the core that waits, where a run has several JVMs. Without it, the first that starts.
    pub core: Option<String>,
    /// Called with each line for the user.
    pub tell: fn(&str),
}

impl Debugging {
    fn is_for(&self, core: &str) -> bool {
        let begins = |chosen| format!("{core} ").starts_with(&format!("{} ", split_settings(chosen).0));
        is_jvm(core) && self.core.as_deref().is_none_or(begins)
    }
}

/// Whether a process of this core can wait for the debugger by itself.
pub(crate) fn is_for(core: &str) -> bool {
    let state = DEBUGGING.lock().unwrap_or_else(PoisonError::into_inner);
    state.as_ref().is_some_and(|(debugging, _)| debugging.is_for(core))
}

/// Applies to the processes that start from here on.
pub(crate) fn begin(debugging: Debugging) {
    *DEBUGGING.lock().unwrap_or_else(PoisonError::into_inner) = Some((debugging, false));
}

/// Ends this thread's processes, so that a further run meets no breakpoint.
pub(crate) fn end() {
    *DEBUGGING.lock().unwrap_or_else(PoisonError::into_inner) = None;
    drop(pool::lend());
}

/// The process of a core, with the command that runs it; `None` unless a debugger is expected.
pub(in crate::adapters) fn start(core: &str, command: &str) -> Option<Result<Process, CoreError>> {
    let mut state = DEBUGGING.lock().unwrap_or_else(PoisonError::into_inner);
    let (debugging, is_port_taken) = state.as_mut()?;
    if debugging.is_for(core) && !std::mem::replace(is_port_taken, true) {
        return Some(start_waiting(core, command, debugging));
    }
    let tell_id =
        |process: &Process| (debugging.tell)(&format!("{core} is process {}, without a time limit", process.id()));
    Some(Process::start(command, NO_LIMIT).inspect(tell_id))
}

fn start_waiting(core: &str, command: &str, debugging: &Debugging) -> Result<Process, CoreError> {
    let (agent, advice) = agent(debugging.port)?;
    let process = Process::start(&adapter::with_option(command, &agent), NO_LIMIT)?;
    (debugging.tell)(&format!("{core} {advice}"));
    Ok(process)
}

/// Opens the port. Returns the option that lets a JVM wait there, and the predicate of a sentence that tells the user so.
pub(crate) fn agent(port: u16) -> Result<(String, String), CoreError> {
    let taken = |error| format!("port {port} cannot be used for the debugger: {error}; --debug=0 takes a free one");
    let Port { address, agent } = Port::open(port).map_err(|error| CoreError::Silent(taken(error)))?;
    Ok((agent, format!("waits for a debugger; attach your IDE, or run: jdb -attach {address}")))
}

/// Whether the core is a Kafka, or its command names a script that the JVM kit has written.
pub(crate) fn is_jvm(core: &str) -> bool {
    let is_script = |path: &str| {
        let mut start = String::new();
        Path::new(path).is_file()
            && File::open(path).and_then(|file| file.take(64).read_to_string(&mut start)).is_ok()
            && start.contains("# Written by the JVM kit")
    };
    // A path with a blank stands in quotes.
    Kafka::parse(core).is_some() || core.split_whitespace().chain(core.split(['\'', '"'])).any(is_script)
}

/// The setting, and whether a process has taken the port.
static DEBUGGING: Mutex<Option<(Debugging, bool)>> = Mutex::new(None);

/// A year. A longer time could overflow the clock.
pub(crate) const NO_LIMIT: Duration = Duration::from_secs(365 * 24 * 3600);
