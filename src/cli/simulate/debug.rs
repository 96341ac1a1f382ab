//! The argument `--debug` of `run`.

use std::io::{IsTerminal, stderr, stdin};

use crate::adapters::processes::debug::{self, Debugging};
use crate::campaign::Named;
use crate::cli::shared::numbers;
use crate::cli::shared::progress;
use crate::cli::shared::stdout::complain;
use crate::cli::simulate::core_name;
use crate::outcome::{Outcome, Verdict};

/// Whether a debugger follows the run.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Arguments {
    /// Wait for a debugger, and give the core no time limit. Kafka, or a core of the JVM kit, listens on this loopback
    /// port: 5005 unless given, any free one for 0. Of another core, the process id is printed, and at a terminal the run
    /// waits for Enter.
    #[arg(long, value_name = "PORT", num_args = 0..=1, require_equals = true, default_missing_value = "5005")]
    #[arg(value_parser = numbers::whole(0..=u16::MAX))]
    #[arg(conflicts_with = "real")]
    debug: Option<u16>,
    /// Of several JVMs, debug the core with this name or script. The default is that of --core, or else the first.
    #[arg(long, value_name = "CORE", requires = "debug")]
    debug_core: Option<String>,
}

impl Arguments {
    /// To be called before the cores start.
    pub fn begin(&self, core: &core_name::Arguments) {
        let Some(port) = self.debug else { return };
        progress::stop();
        let given = || core.core.as_deref().filter(|name| debug::is_jvm(name)).map(|name| core.patch.on(name));
        let core = self.debug_core.clone().or_else(given);
        debug::begin(Debugging { port, core, tell: |line| complain(format_args!("kraftbed: {line}")) });
    }

    /// Gives the user time to attach to a process that does not wait by itself.
    #[expect(clippy::disallowed_methods, reason = "a debugger needs the id of the process")]
    pub fn wait(&self, named: &Named) {
        if self.debug.is_none() || named.scenario.cores().any(debug::is_for) {
            return;
        }
        if named.scenario.cores().next().is_none() {
            complain(format_args!("kraftbed: its own core runs in this process, {}", std::process::id()));
        }
        if stdin().is_terminal() && stderr().is_terminal() {
            complain("kraftbed: attach your debugger, and press Enter");
            let _ = stdin().read_line(&mut String::new());
        }
    }

    /// To be called after the run. A violation may lead to further runs, with a cure or with another disk. They get new
    /// processes, so that no breakpoint is hit in them.
    pub fn end(&self, outcome: &Outcome) {
        if self.debug.is_some() && matches!(outcome.verdict, Verdict::Violated(_)) {
            complain("kraftbed: the run has ended in a violation; runs that examine it are made without the debugger");
            debug::end();
        }
    }
}
