//! SIGTERM and SIGINT as something a poll can wait for, and as a flag that waits look at.

use std::io::{self, Read};
use std::os::unix::net::UnixStream;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::low_level::pipe;

use crate::server::clock::Clock;
use crate::time::Instant;

/// A socket that receives a byte for each signal.
#[derive(Debug)]
pub struct Signals {
    source: mio::net::UnixStream,
    clock: Clock,
    /// When the last signal came that was counted.
    counted_at: Option<Instant>,
}

impl Signals {
    /// From this moment on the two signals no longer end the process: the caller must stop it.
    pub fn catch() -> io::Result<Signals> {
        let (source, wake) = UnixStream::pair()?;
        source.set_nonblocking(true)?;
        for signal in [SIGTERM, SIGINT] {
            pipe::register(signal, wake.try_clone()?)?;
        }
        let source = mio::net::UnixStream::from_std(source);
        Ok(Signals { source, clock: Clock::start(), counted_at: None })
    }

    /// While `is_starting` is set, a signal ends the process at once, with exit code 0.
    pub fn end_at_once_while(&self, is_starting: &Arc<AtomicBool>) -> io::Result<()> {
        for signal in [SIGTERM, SIGINT] {
            signal_hook::flag::register_conditional_shutdown(signal, 0, is_starting.clone())?;
        }
        Ok(())
    }

    /// The source to register with a poll.
    pub fn source(&mut self) -> &mut mio::net::UnixStream {
        &mut self.source
    }

    /// How often the process was asked to stop since the last call. Signals that follow each other quickly count once.
    pub fn take(&mut self) -> usize {
        let mut has_come = false;
        let mut bytes = [0; 64];
        while let Ok(1..) = self.source.read(&mut bytes) {
            has_come = true;
        }
        let now = self.clock.monotonic();
        let is_repeated = self.counted_at.is_some_and(|at| now.since(at) < REPEATED_WITHIN);
        if !has_come || is_repeated {
            return 0;
        }
        self.counted_at = Some(now);
        1
    }
}

/// Whether the user has asked a tool to end. The default is never set.
#[derive(Clone, Debug, Default)]
pub(crate) struct Interrupt(pub Arc<AtomicBool>);

impl Interrupt {
    /// From this moment on, the two signals set the flag instead of ending the process.
    pub fn on_signals() -> io::Result<Interrupt> {
        let interrupt = Interrupt::default();
        for signal in [SIGTERM, SIGINT] {
            signal_hook::flag::register(signal, interrupt.0.clone())?;
        }
        Ok(interrupt)
    }

    /// Whether a signal has come.
    pub fn is_set(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }

    /// An error once the flag is set.
    pub fn check(&self) -> io::Result<()> {
        if self.is_set() { Err(io::ErrorKind::Interrupted.into()) } else { Ok(()) }
    }

    /// Begins a wait for answers, which may go on for a short time after the interrupt.
    pub fn grace(&self) -> Grace {
        Grace { interrupt: self.clone(), ends: None }
    }
}

/// The time that an interrupted tool still waits for answers.
#[derive(Debug)]
pub(crate) struct Grace {
    interrupt: Interrupt,
    ends: Option<Instant>,
}

impl Grace {
    /// The time counts from the first call that finds the flag set.
    pub fn is_over(&mut self, now: Instant) -> bool {
        self.interrupt.is_set() && *self.ends.get_or_insert(now + GRACE) <= now
    }
}

/// Enough for an election with the default timeouts.
const GRACE: Duration = Duration::from_secs(4);

/// Signals within this time are one request to stop, 500 ms. `timeout` sends each signal to its command, and then to the group
/// of processes in which the command is.
pub const REPEATED_WITHIN: Duration = Duration::from_millis(500);
