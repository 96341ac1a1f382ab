//! The virtual time of `std::time` on a node's thread. Other threads have the real time.
//!
//! The clock stands still within a step. `thread::sleep` returns at once and puts it ahead, until the simulator's time
//! has caught up.

use std::cell::Cell;
use std::time::Duration;

use crate::unsupported;

/// Both times count from 1970.
#[derive(Clone, Copy)]
struct Clock {
    step_began: Duration,
    now: Duration,
    reads_in_step: u64,
}

pub fn on_step(now_ms: u64) {
    let step_began = RUN_BEGINS + Duration::from_millis(now_ms);
    let now = CLOCK.get().map_or(step_began, |clock| clock.now.max(step_began));
    CLOCK.set(Some(Clock { step_began, now, reads_in_step: 0 }));
}

pub fn is_virtual() -> bool {
    CLOCK.get().is_some()
}

/// `None` unless this is a node's thread.
pub fn read() -> Option<Duration> {
    let clock = CLOCK.get()?;
    CLOCK.set(Some(Clock { reads_in_step: clock.reads_in_step + 1, ..clock }));
    if clock.reads_in_step == READS_MAX {
        unsupported::refuse("waits for the clock in a loop", "`tokio::time::sleep`");
    }
    Some(clock.now)
}

pub fn sleep_until(time: Duration) {
    let Some(clock) = CLOCK.get() else { return };
    if time > clock.step_began + AHEAD_MAX {
        unsupported::refuse("waits long in `thread::sleep`", "`tokio::time::sleep`");
    }
    CLOCK.set(Some(Clock { now: clock.now.max(time), ..clock }));
}

thread_local! {
    static CLOCK: Cell<Option<Clock>> = const { Cell::new(None) };
}

/// 1 January 2026, 00:00 UTC.
const RUN_BEGINS: Duration = Duration::from_secs(1_767_225_600);
const AHEAD_MAX: Duration = Duration::from_secs(20);
const READS_MAX: u64 = 20_000_000;
