//! The events of a whole key-value server, and the writes in the history of its clients.

use std::time::Duration;

use crate::history::{Completion, Invocation, Operation, Outcome};

/// An event of a whole server. Each `waited` counts from the last progress after the faults.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ServerEvent<'a> {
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
    Watching,
    /// `key` is `None` if no client has such a key.
    Watched {
        key: Option<u32>,
        value: u64,
        revision: Option<u64>,
    },
    /// The node's watch has had enough time to see the last put.
    WatchWaited {
        waited: Duration,
    },
}

/// The key and the value of a write that has taken effect, or still may.
pub(super) fn written(operation: &Operation) -> Option<(u32, u64)> {
    match (&operation.ask, &operation.outcome) {
        (_, Outcome::Failed) => None,
        (Invocation::Cas { from, .. }, Outcome::Ok(Completion::Compared { found, .. })) if from != found => None,
        (&Invocation::Put { key, value } | &Invocation::Cas { key, to: value, .. }, _) => Some((key, value)),
        _ => None,
    }
}

/// Whether `earlier` had returned when `later` was invoked.
pub(super) fn precedes(earlier: &Operation, later: &Operation) -> bool {
    earlier.returned.is_some_and(|returned| returned < later.invoked)
}
