//! A thread that ends the process, and names the task, if a poll never returns.
//!
//! Only CPU time can fail a run. A poll that uses none may be blocked for ever, or the machine may be busy, so its run
//! is undecided.

use std::num::NonZeroU32;
use std::panic::Location;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use std::{env, io, process, thread};

use crate::protocol::{EXIT_SPINS, EXIT_UNDECIDED};
use crate::{crashes, system};

pub fn install() -> io::Result<()> {
    let seconds_max = env::var(LIMIT_VARIABLE).map_or(Ok(POLL_SECONDS_MAX), |text| {
        let error = |_| io::Error::other(format!("{LIMIT_VARIABLE} is `{text}`; expected whole seconds, at least 1"));
        text.parse().map(NonZeroU32::get).map_err(error)
    })?;
    thread::Builder::new().spawn(move || watch(seconds_max.into())).map(drop)
}

pub fn on_poll(spawned_at: &'static Location) {
    let mut activity = activity();
    *activity = Activity { polls: activity.polls + 1, task: Some(spawned_at) };
}

pub fn on_idle() {
    activity().task = None;
}

/// The place at which the running task was spawned.
pub fn running_task() -> Option<&'static Location<'static>> {
    activity().task
}

#[derive(Clone, Copy, PartialEq)]
struct Activity {
    polls: u64,
    task: Option<&'static Location<'static>>,
}

fn activity() -> MutexGuard<'static, Activity> {
    static ACTIVITY: Mutex<Activity> = Mutex::new(Activity { polls: 0, task: None });
    ACTIVITY.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Measures a wait by its own sleeps, so that a suspension of any length counts as one second.
fn watch(seconds_max: u64) {
    let (mut computed, mut waited_seconds) = (Duration::ZERO, 0);
    loop {
        let before = *activity();
        let cpu_before = system::cpu_time();
        thread::sleep(Duration::from_secs(1));
        let used = system::cpu_time().saturating_sub(cpu_before);
        let Some(place) = before.task.filter(|_| before == *activity()).map(crashes::place) else {
            (computed, waited_seconds) = (Duration::ZERO, 0);
            continue;
        };
        computed += used;
        waited_seconds = if used < OWN_CPU_MAX { waited_seconds + 1 } else { 0 };
        if computed.as_secs() >= seconds_max {
            eprintln!("the task spawned at {place} spins: it has not yielded for {seconds_max} s of CPU time");
            process::exit(EXIT_SPINS);
        }
        if waited_seconds > seconds_max {
            eprintln!("the task spawned at {place} blocks its thread: it has not run or yielded for {seconds_max} s");
            process::exit(EXIT_UNDECIDED);
        }
    }
}

const LIMIT_VARIABLE: &str = "KRAFTBED_WATCHDOG_SECONDS";
const POLL_SECONDS_MAX: u32 = 20;
/// The watchdog itself uses less CPU time than this in a second.
const OWN_CPU_MAX: Duration = Duration::from_millis(1);
