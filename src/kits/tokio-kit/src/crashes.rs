//! Reports tasks that panic or never wait.
//!
//! tokio would swallow a panic; here it crashes the node. So do tasks that wake each other for ever. A task that never
//! returns from a poll cannot be stopped, so a watchdog thread names it and ends the process.

use std::panic::{self, Location};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use std::{process, thread};

use crate::context;
use crate::protocol::Output;

pub fn install() {
    let print = panic::take_hook();
    panic::set_hook(Box::new(move |panic| {
        let place = panic.location().map(place).unwrap_or_default();
        let text = format!("panic at {place}: {}", panic.payload_as_str().unwrap_or("no message"));
        context::try_with(|context| context.emit(Output::Crashed { text: &text }));
        print(panic);
    }));
    thread::spawn(watch);
}

pub fn on_poll(spawned_at: &'static Location) {
    let mut activity = activity();
    *activity = Activity { polls: activity.polls + 1, task: Some(spawned_at) };
}

pub fn on_idle() {
    activity().task = None;
}

pub fn on_endless_step(polls: usize) {
    let place = activity().task.map(place).unwrap_or_default();
    let text = format!("the tasks do not wait after {polls} polls; the last one was spawned at {place}");
    context::emit(Output::Crashed { text: &text });
}

/// File and line, from the crate's folder on, so that the text is the same on every machine.
pub fn place(location: &Location) -> String {
    let file = location.file();
    let start = file.rfind("/src/").and_then(|end| file[..end].rfind('/')).map_or(0, |slash| slash + 1);
    format!("{}:{}", &file[start..], location.line())
}

#[derive(Clone, Copy, PartialEq)]
struct Activity {
    polls: u64,
    /// Where the running task was spawned.
    task: Option<&'static Location<'static>>,
}

fn activity() -> MutexGuard<'static, Activity> {
    static ACTIVITY: Mutex<Activity> = Mutex::new(Activity { polls: 0, task: None });
    ACTIVITY.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Counts its own sleeps, so that the time for which a debugger stops the process does not count.
fn watch() {
    let mut seconds = 0;
    loop {
        let before = *activity();
        thread::sleep(Duration::from_secs(1));
        seconds = if before == *activity() { seconds + 1 } else { 0 };
        if let Some(task) = before.task.filter(|_| seconds >= POLL_SECONDS_MAX) {
            eprintln!("the task spawned at {} spins or blocks: it has not yielded for {seconds} s", place(task));
            process::exit(1);
        }
    }
}

const POLL_SECONDS_MAX: u64 = 20;
