//! The limits of a core's process: the wait for an answer, and its memory. A run that passes one is undecided.
//!
//! The limits hold for the whole program. The wait gets short after a signal, and after the time limit of a sweep.
#![expect(clippy::disallowed_types, reason = "limits have a clock")]

use std::cell::Cell;
use std::sync::OnceLock;
use std::time::{Duration, Instant};

/// The user's choices.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Limits {
    pub answer_timeout: Duration,
    /// The resident memory of a process and of all that it has started.
    pub memory_bytes_max: u64,
}

impl Limits {
    /// The first answer of a Java process takes seconds, and a minute on a busy machine.
    pub const DEFAULT: Limits = Limits { answer_timeout: Duration::from_secs(120), memory_bytes_max: 4 << 30 };

    /// Only the first call counts.
    pub fn set(self) {
        let _ = LIMITS.set(self);
    }

    /// The limits that were set, or the defaults.
    pub fn current() -> Limits {
        LIMITS.get().copied().unwrap_or(Limits::DEFAULT)
    }
}

/// The time that has been waited for one answer. The time for which kraftbed was suspended does not count.
pub(in crate::adapters) struct Waited {
    total: Duration,
    last: Instant,
}

impl Waited {
    /// A wait that begins at this moment.
    pub fn start() -> Waited {
        Waited { total: Duration::ZERO, last: Instant::now() }
    }

    /// The limit that has been passed, if any. The caller asks after each wait of at most [`INTERVAL`].
    pub fn exceeds(&mut self, timeout: Duration) -> Option<Duration> {
        let now = Instant::now();
        self.total += (now - std::mem::replace(&mut self.last, now)).min(2 * INTERVAL);
        let limit = short_wait().map_or(timeout, |short| short.min(timeout));
        (self.total >= limit).then_some(limit)
    }
}

/// Notes that a signal has asked the program to end.
pub(crate) fn interrupt() {
    let _ = INTERRUPTED_AT.set(Instant::now());
}

/// Whether such a signal has come.
pub(in crate::adapters) fn is_interrupted() -> bool {
    INTERRUPTED_AT.get().is_some()
}

/// Notes the time limit for the runs of this thread.
pub(crate) fn set_time_limit(at: Option<Instant>) {
    TIME_LIMIT.set(at);
}

/// Does the work under a time limit of this thread, which begins now.
pub(crate) fn within<T>(limit: Option<Duration>, work: impl FnOnce() -> T) -> T {
    let before = TIME_LIMIT.replace(limit.and_then(|limit| Instant::now().checked_add(limit)));
    let result = work();
    TIME_LIMIT.set(before);
    result
}

/// The longest wait for a core, once a signal has come or the time limit has passed.
pub(in crate::adapters) fn short_wait() -> Option<Duration> {
    let is_late = || TIME_LIMIT.get().is_some_and(|limit| Instant::now() >= limit);
    INTERRUPTED_AT.get().map(|_| WAIT_AFTER_SIGNAL).or_else(|| is_late().then_some(OVERTIME))
}

/// Whether a signal or the time limit came so long ago that no run may go on.
pub(crate) fn is_overdue() -> bool {
    INTERRUPTED_AT.get().is_some_and(|at| at.elapsed() >= OVERTIME_AFTER_SIGNAL)
        || TIME_LIMIT.get().is_some_and(|at| at.elapsed() >= OVERTIME)
}

static LIMITS: OnceLock<Limits> = OnceLock::new();

static INTERRUPTED_AT: OnceLock<Instant> = OnceLock::new();

thread_local! {
    static TIME_LIMIT: Cell<Option<Instant>> = const { Cell::new(None) };
}

/// The longest wait before the limits are checked again.
pub(in crate::adapters) const INTERVAL: Duration = Duration::from_millis(250);

/// How long the runs that are under way at a time limit may go on.
pub(crate) const OVERTIME: Duration = Duration::from_secs(5);

/// How long failures are replayed for their pages. `docker stop` and GitHub Actions send SIGKILL ten seconds after the signal.
const OVERTIME_AFTER_SIGNAL: Duration = Duration::from_secs(4);

const WAIT_AFTER_SIGNAL: Duration = Duration::from_millis(1500);
