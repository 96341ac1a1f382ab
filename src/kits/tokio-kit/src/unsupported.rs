//! Leaves the run undecided when a task does something that the kit cannot simulate. That is no bug of the core.

use std::backtrace::{Backtrace, BacktraceStatus};
use std::process;

use crate::protocol::EXIT_UNDECIDED;
use crate::{clock, crashes, watchdog};

/// Ends the process if a node's task is the caller. The kit itself and the adapter's `main` may do these things.
pub fn refuse(action: &str, alternative: &str) {
    let Some(task) = clock::is_virtual().then(watchdog::running_task).flatten() else { return };
    let backtrace = Backtrace::capture();
    match backtrace.status() {
        BacktraceStatus::Captured => eprintln!("{backtrace}"),
        _ => eprintln!("RUST_BACKTRACE=1 shows the caller."),
    }
    let place = crashes::place(task);
    eprintln!("the task spawned at {place} {action}, which the kit cannot simulate; use {alternative}");
    process::exit(EXIT_UNDECIDED);
}

/// tokio panics if a task needs a part that the node's runtime lacks. Only the message tells which.
pub fn on_panic(message: &str) {
    if message.contains("cannot call `block_in_place` from a `current_thread` runtime") {
        refuse("calls `block_in_place`", "a direct call");
    } else if message.contains("but IO is disabled") || message.contains("there is no signal driver running") {
        refuse("waits for real I/O or a signal", "`kit::network`, `kit::files` and `Core::shutdown`");
    }
}
