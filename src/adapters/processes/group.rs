//! The process group of a core: its command, and all that the command starts.
//!
//! A [`Guard`] ends the group if kraftbed cannot.
#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "processes have clocks")]

use std::io;
use std::process::{Child, Command, ExitStatus};
use std::time::{Duration, Instant};

use crate::adapters::processes::limits::{INTERVAL, Limits, Waited};
use crate::os::group::Guard;
use crate::os::usage::GroupMeter;

/// A running group. It is killed when this is dropped.
#[derive(Debug)]
pub(in crate::adapters) struct Group {
    pub leader: Child,
    /// `None` once the group is killed.
    guard: Option<Guard>,
    meter: GroupMeter,
    measured_at: Instant,
}

impl Group {
    /// Starts the command as the leader of a new group, and then the guard.
    pub fn start(command: &mut Command) -> io::Result<Group> {
        let (leader, guard) = Guard::start(command)?;
        Ok(Group { meter: GroupMeter::new(leader.id()), leader, guard: Some(guard), measured_at: Instant::now() })
    }

    /// Its resident memory, if that is above the limit. It is measured once in each [`INTERVAL`].
    pub fn excess_memory_bytes(&mut self) -> Option<u64> {
        if self.measured_at.elapsed() < INTERVAL {
            return None;
        }
        self.measured_at = Instant::now();
        Some(self.meter.read().resident_bytes).filter(|bytes| *bytes > Limits::current().memory_bytes_max)
    }

    /// Waits until the command has ended; `None` after [`GRACE`]. The time in which it waits for a processor does not count.
    pub fn wait(&mut self) -> Option<ExitStatus> {
        let (mut waited, mut spent, mut cpu) = (Waited::start(), Duration::ZERO, None);
        while spent < GRACE && waited.exceeds(Limits::DEFAULT.answer_timeout).is_none() {
            let began = Instant::now();
            while began.elapsed() < INTERVAL {
                match self.leader.try_wait().ok()? {
                    Some(status) => return Some(status),
                    None => std::thread::sleep(POLL),
                }
            }
            let usage = self.meter.read();
            let used = usage.cpu.saturating_sub(cpu.replace(usage.cpu).unwrap_or(usage.cpu));
            spent += if usage.is_runnable() { used.min(INTERVAL) } else { INTERVAL };
        }
        None
    }

    /// Kills every process of the group. A second call does nothing.
    pub fn kill(&mut self) {
        if let Some(guard) = self.guard.take() {
            guard.kill(&mut self.leader);
        }
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        self.kill();
    }
}

/// How long a process may run after the end of its input.
pub(in crate::adapters) const GRACE: Duration = Duration::from_secs(5);

/// The interval of the checks whether it has ended.
pub(in crate::adapters) const POLL: Duration = Duration::from_millis(5);
