//! Notices when the player's own process stands still, as after Ctrl-Z or on an overloaded machine.
//!
//! The relays and the clients are threads of this process. While they stand still, no message passes, and the nodes are not to blame.

use std::io;
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::thread;
use std::time::Duration;

use crate::server::clock::Clock;
use crate::time::Instant;

/// A thread that wakes often. It ends with the value.
#[derive(Debug)]
pub(super) struct StallWatch {
    clock: Clock,
    beats: Arc<Mutex<Beats>>,
}

/// A time in which the thread did not wake.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Stall {
    pub length: Duration,
    pub from: Instant,
}

#[derive(Debug)]
struct Beats {
    last: Instant,
    longest: Stall,
}

impl StallWatch {
    /// Starts the thread.
    pub fn start(clock: Clock) -> io::Result<StallWatch> {
        let beats = Arc::new(Mutex::new(Beats { last: clock.monotonic(), longest: Stall::default() }));
        let shared: Weak<Mutex<Beats>> = Arc::downgrade(&beats);
        let watch = move || {
            while let Some(beats) = shared.upgrade() {
                beat(&beats, clock);
                drop(beats);
                thread::sleep(BEAT);
            }
        };
        thread::Builder::new().name("kraftbed-stalls".into()).spawn(watch)?;
        Ok(StallWatch { clock, beats })
    }

    /// The longest stall so far. It may have ended just now, before the thread has woken.
    pub fn longest(&self) -> Stall {
        beat(&self.beats, self.clock)
    }
}

fn beat(beats: &Mutex<Beats>, clock: Clock) -> Stall {
    let mut beats = beats.lock().unwrap_or_else(PoisonError::into_inner);
    let now = clock.monotonic();
    let stall = Stall { length: now.since(beats.last), from: beats.last };
    *beats = Beats { last: now, longest: beats.longest.max(stall) };
    beats.longest
}

const BEAT: Duration = Duration::from_millis(10);
