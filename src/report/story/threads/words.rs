//! The sentences about a dump, a thread and its requests.

use crate::report::story::threads::Clock;
use crate::sort::Sort;
use crate::time::Instant;
use crate::trace::threads::{Awaited, Connection, Reason, Thread, ThreadDump};

/// A time of a simulated run.
pub(super) fn in_seconds(millis: u64) -> String {
    Instant(millis.saturating_mul(1_000_000)).rounded()
}

/// A time of a JUnit test.
pub(super) fn in_millis(millis: u64) -> String {
    format!("{millis} ms")
}

/// The moment of a dump.
pub(super) fn heading(dump: &ThreadDump, clock: Clock) -> String {
    let (at, what) = (clock(dump.at), &dump.what);
    let began = dump.began.map_or(String::new(), |began| format!(", begun at {},", clock(began)));
    match dump.reason {
        Reason::Overdue => format!("the threads at {at}, when {what}{began} becomes overdue:"),
        Reason::Unfinished => format!("the threads at {at}, when {what}{began} has not ended:"),
        Reason::Deadlock => format!("the threads at {at}, in the deadlock:"),
        Reason::End => format!("the threads at {at}, when the run ends:"),
    }
}

/// The words that follow the name of a thread: `waits since 2.100s for a lock (Table) that "writer" holds`.
pub(super) fn wait(dump: &ThreadDump, thread: &Thread, clock: Clock) -> String {
    let part = |before: &str, text: Option<String>| text.map_or(String::new(), |text| format!(" {before} {text}"));
    let (since, until) = (part("since", thread.since.map(clock)), part("until", thread.until.map(clock)));
    let call = part("in", thread.call.clone());
    let owner = thread.owner.and_then(|owner| dump.threads.get(owner)).map(|owner| format!("\"{}\"", owner.name));
    let limit = if until.is_empty() { ", without a timeout".to_owned() } else { format!(", at most{until}") };
    match thread.awaits {
        Awaited::Nothing => "is running".to_owned(),
        Awaited::Ended => "has ended".to_owned(),
        Awaited::Spin => "is in a loop that never waits".to_owned(),
        Awaited::Pause => format!("is held up by the simulator{until}"),
        Awaited::Timer => format!("sleeps{}{until}", part("from", thread.since.map(clock))),
        Awaited::Disk => format!("waits{since} for a sync{}", part("of", thread.object.clone())),
        Awaited::Lock => {
            let class = thread.object.as_ref().map_or(String::new(), |class| format!(" ({class})"));
            let owner = owner.map_or(String::new(), |owner| format!(" that {owner} holds"));
            format!("waits{since} for a lock{class}{owner}{}", if until.is_empty() { "" } else { &limit })
        }
        Awaited::Result | Awaited::Signal => format!("waits{since}{call}{}{limit}", part("for", owner)),
        Awaited::Sockets => match &thread.connections[..] {
            [only] => format!("waits{since} for its connection with {}{limit}", only.peer),
            _ => format!("waits{since} for the network{limit}"),
        },
    }
}

/// A sentence for each request in flight and each connection that takes no bytes, the oldest first.
pub(super) fn requests(thread: &Thread, clock: Clock) -> Vec<String> {
    let mut all = Vec::new();
    for Connection { peer, connecting_since, is_full, requests } in &thread.connections {
        all.extend(is_full.then(|| (0, format!("{peer} does not read, and the send buffer is full"))));
        all.extend(connecting_since.map(|since| (since, format!("it connects to {peer} since {}", clock(since)))));
        all.extend(
            requests
                .iter()
                .map(|it| (it.since, format!("{} to {peer} has no response since {}", it.name, clock(it.since)))),
        );
    }
    all.sort_stable_by_key(|(since, _)| *since);
    all.into_iter().map(|(_, sentence)| sentence).collect()
}
