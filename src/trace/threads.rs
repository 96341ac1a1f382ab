//! The threads of one process at one moment: the stack of each, and the lock, result, timer or request that it awaits.
//!
//! The protocol's field `thread_dumps`, a trace and the `run.json` of a JUnit test all have a dump in the same JSON. No property
//! reads a dump, and a run is the same with and without them. Times are milliseconds. A trace has them in true time.

use serde::{Deserialize, Serialize};

use crate::trace::Place;

/// A dump of a node, or of the machine of a client.
#[derive(Debug, PartialEq, Eq)]
pub struct PlacedDump {
    pub place: Place,
    pub dump: ThreadDump,
}

/// The threads of a process at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ThreadDump {
    pub reason: Reason,
    pub at: u64,
    /// The work that is overdue or unfinished, such as `Consumer.poll of consumer7`.
    pub what: String,
    pub began: Option<u64>,
    /// Whether that work, or the deadlock, fails the run.
    pub is_blamed: bool,
    /// So many threads at the front do that work, or form the deadlock.
    pub waiters: usize,
    pub threads: Vec<Thread>,
}

/// The moment of a dump.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// The time limit of the work passes.
    Overdue,
    /// The run ends before the work.
    Unfinished,
    Deadlock,
    /// The run ends.
    #[default]
    End,
}

/// `owner` and `last_woken` are positions in the dump. They come from a core, so they may be out of range.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Thread {
    pub name: String,
    pub awaits: Awaited,
    pub since: Option<u64>,
    /// The end of its timer.
    pub until: Option<u64>,
    /// The method of the runtime in which it waits, such as `CountDownLatch.await`.
    pub call: Option<String>,
    /// The class of the lock, or the path of the file.
    pub object: Option<String>,
    /// The thread that holds the lock, or makes the result.
    pub owner: Option<usize>,
    /// The thread that it has last started or woken.
    pub last_woken: Option<usize>,
    pub connections: Vec<Connection>,
    /// Without the frames of the runtime, the innermost first.
    pub stack: Vec<Frame>,
}

/// The thing for which a thread waits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Awaited {
    /// It runs, or is ready to.
    #[default]
    Nothing,
    Lock,
    /// A future, a task, or the end of a thread.
    Result,
    /// A condition, a queue or a notification.
    Signal,
    Timer,
    Sockets,
    Disk,
    /// The simulator holds it up.
    Pause,
    /// It is in a loop that never waits.
    Spin,
    Ended,
}

/// A connection for which a thread waits.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Connection {
    /// `n1:9092`.
    pub peer: String,
    pub connecting_since: Option<u64>,
    /// Whether a write must wait until the peer reads.
    pub is_full: bool,
    pub requests: Vec<Request>,
}

/// A request without a response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    pub name: String,
    pub since: u64,
}

/// One call on a thread's stack.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Frame {
    /// With its package.
    pub class: String,
    pub method: String,
    pub file: Option<String>,
    pub line: Option<u32>,
}

impl ThreadDump {
    /// Moves all its times to another clock.
    pub fn convert_times(&mut self, convert: impl Fn(u64) -> u64) {
        let mut times = Vec::from_iter([&mut self.at].into_iter().chain(&mut self.began));
        for Thread { since, until, connections, .. } in &mut self.threads {
            times.extend(since.iter_mut().chain(until));
            for Connection { connecting_since, requests, .. } in connections {
                times.extend(requests.iter_mut().map(|request| &mut request.since).chain(connecting_since));
            }
        }
        times.into_iter().for_each(|time| *time = convert(*time));
    }
}
