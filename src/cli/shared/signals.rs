//! SIGINT and SIGTERM: a command of many runs ends early and tells what it found.
#![expect(clippy::disallowed_methods, reason = "one thread waits for signals")]

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicI32, Ordering};

use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag::register_conditional_shutdown;
use signal_hook::iterator::Signals;

use crate::adapters::processes::limits;
use crate::cli::shared::stdout::complain;
use crate::outcome::Exit;
use crate::server::clock::Clock;
use crate::server::signals::{Interrupt, REPEATED_WITHIN};

/// Whether a signal came, and which.
#[derive(Clone, Debug, Default)]
pub struct Interrupted {
    flag: Arc<AtomicBool>,
    signal: Arc<AtomicI32>,
}

impl Interrupted {
    /// Waits for signals from here on. A second one ends the process at once.
    pub fn catch() -> Result<Interrupted, std::io::Error> {
        let interrupted = Interrupted::default();
        let mut signals = Signals::new([SIGINT, SIGTERM])?;
        let caught = interrupted.clone();
        std::thread::spawn(move || {
            let (clock, mut first) = (Clock::start(), None);
            for signal in signals.forever() {
                let now = clock.monotonic();
                match first {
                    Some(at) if now.since(at) < REPEATED_WITHIN => continue,
                    Some(_) => std::process::exit(128 + signal),
                    None => first = Some(now),
                }
                caught.note(signal);
                limits::interrupt();
                complain(format_args!("kraftbed: interrupted; what was found so far follows"));
            }
        });
        Ok(interrupted)
    }

    /// Records that this signal has come.
    pub(crate) fn note(&self, signal: i32) {
        self.signal.store(signal, Ordering::Relaxed);
        self.flag.store(true, Ordering::Relaxed);
    }

    /// Set as soon as a signal comes.
    pub fn flag(&self) -> &AtomicBool {
        &self.flag
    }

    /// The same flag, for real nodes and their clients.
    pub(crate) fn interrupt(&self) -> Interrupt {
        Interrupt(Arc::clone(&self.flag))
    }

    /// How the command ends if a signal came.
    pub fn exit(&self) -> Option<Exit> {
        match self.signal.load(Ordering::Relaxed) {
            0 => None,
            signal => Some(Exit::of_signal(signal)),
        }
    }
}

/// Lets SIGINT and SIGTERM end a command that does not catch them. They always do, except in process 1 of a container: the kernel
/// gives that one only the signals that it catches.
pub fn end_process_1() {
    if std::process::id() != 1 {
        return;
    }
    for signal in [SIGINT, SIGTERM] {
        // If this fails, `docker kill` still ends the command.
        let _ = register_conditional_shutdown(signal, 128 + signal, Arc::new(AtomicBool::new(true)));
    }
}
