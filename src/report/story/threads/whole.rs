//! All threads of the dumps, each with its whole stack.

use crate::report::story::threads::{Clock, words};
use crate::text::plain;
use crate::trace::threads::{Frame, PlacedDump, ThreadDump};
use crate::trace::words::place;

/// Empty without dumps.
pub(crate) fn whole_of_run(dumps: &[PlacedDump]) -> String {
    let named = dumps.iter().map(|it| format!("{} {}", place(it.place), whole(&it.dump, words::in_seconds)));
    Vec::from_iter(named).join("\n")
}

/// The same for the dump of a JUnit test.
pub(crate) fn whole_of_test(dump: &ThreadDump) -> String {
    whole(dump, words::in_millis)
}

fn whole(dump: &ThreadDump, clock: Clock) -> String {
    let mut lines = vec![words::heading(dump, clock)];
    for (index, thread) in dump.threads.iter().enumerate() {
        lines.push(format!("  \"{}\" {}", thread.name, words::wait(dump, thread, clock)));
        lines.extend(words::requests(thread, clock).into_iter().map(|sentence| format!("    {sentence}")));
        let woken = thread.last_woken.and_then(|woken| dump.threads.get(woken));
        lines.extend(woken.map(|woken| format!("    it has last started or woken \"{}\"", woken.name)));
        // The threads of a pool mostly stand next to each other.
        match dump.threads[..index].last().filter(|before| before.stack == thread.stack && !thread.stack.is_empty()) {
            Some(_) => lines.push("    with the same stack as the thread before".to_owned()),
            None => lines.extend(thread.stack.iter().map(frame)),
        }
    }
    lines.into_iter().map(|line| plain::line(line) + "\n").collect()
}

/// As Java prints it, so that an IDE makes a link of it.
fn frame(Frame { class, method, file, line }: &Frame) -> String {
    let line = line.map_or(String::new(), |line| format!(":{line}"));
    format!("    at {class}.{method}({}{line})", file.as_deref().unwrap_or("Unknown Source"))
}
