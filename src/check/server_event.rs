//! The events of a whole key-value server.

use std::time::Duration;

use crate::history::topics::Anomaly;

/// An event of a whole server. Each `waited` counts from the last progress after the faults.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum ServerEvent<'a> {
    Ready,
    /// A member has had enough time to start. `error` is that of the last start that gave up.
    NotReady {
        waited: Duration,
        error: Option<&'a str>,
    },
    /// A put has succeeded after the faults.
    Served,
    /// A request was repeated for long enough, and never succeeded.
    NotServed {
        request: &'a str,
        waited: Duration,
        error: Option<&'a str>,
    },
    /// The values of a key on the nodes that answer, when they agree or have had enough time to.
    LastValues {
        key: u32,
        found: &'a [(usize, Option<u64>)],
        waited: Duration,
    },
    /// Assertions have held so many times.
    AssertionHeld {
        count: u64,
    },
    /// An assertion is broken at the event's node, or else at this client. `operations` are indexes of the history.
    AssertionBroken {
        name: &'a str,
        details: &'a str,
        origin: Option<&'a str>,
        client: Option<usize>,
        operations: &'a [usize],
        story: &'a [usize],
    },
    /// The model of topics has judged the answer to a read.
    TopicRead,
    TopicAnomaly(&'a Anomaly),
    Watching,
    /// `key` is `None` if no client has such a key, and `value` for a delete.
    Watched {
        key: Option<u32>,
        value: Option<u64>,
        revision: Option<u64>,
    },
    /// The node's watch has had enough time to see the last put.
    WatchWaited {
        waited: Duration,
    },
}
