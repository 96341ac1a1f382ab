//! The work of one client, as a scenario describes it.

use std::time::Duration;

use crate::history::ClientId;

/// The task of one client.
#[derive(Clone, Copy, Debug)]
pub struct ClientWork {
    /// The client's number in the history.
    pub client: ClientId,
    /// The kind of its operations.
    pub kind: Kind,
    /// The number of operations, with reads and without the audit; `None` for as many as the time allows.
    pub operations: Option<u64>,
    /// The interval in which one append is invoked; `None` for as fast as answers arrive.
    pub pace: Option<Duration>,
    /// The bytes of a value; at least the eight of its number.
    pub value_bytes: usize,
    /// The reads between its writes.
    pub reads: Reads,
    /// Whether it reads everything at the end.
    pub audit: Audit,
}

/// The kind of operations that a client invokes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// Appends unique values, one at a time; reads the end of the log and consumes in between; is not idempotent.
    Append,
    /// Does the same as an idempotent producer, with several batches in flight and with retries.
    Producer,
    /// Puts values under keys, each value once; gets them; sometimes compares and sets. One operation at a time.
    Kv,
    /// Compares and sets a few keys that hold small numbers; gets them; sometimes puts.
    Cas,
}

impl Kind {
    /// All kinds, in the order of declaration.
    pub const ALL: [Kind; 4] = [Kind::Append, Kind::Producer, Kind::Kv, Kind::Cas];

    /// Whether the operations are about keys instead of the log.
    pub fn is_about_keys(self) -> bool {
        matches!(self, Kind::Kv | Kind::Cas)
    }

    /// The kind's name in scenarios.
    pub fn name(self) -> &'static str {
        match self {
            Kind::Append => "append",
            Kind::Producer => "producer",
            Kind::Kv => "kv",
            Kind::Cas => "cas",
        }
    }

    /// The kind with this name in scenarios.
    pub fn parse(name: &str) -> Option<Kind> {
        Kind::ALL.into_iter().find(|kind| kind.name() == name)
    }
}

/// The reads of a client between its writes. With [`Reads::None`] every operation is a write, so the pace is the rate of
/// writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reads {
    /// Nothing.
    None,
    /// Committed records, as a consumer. Datagram transport permits no other reads.
    Committed,
    /// Committed records, and the linearizable end of the log.
    #[default]
    Tail,
}

/// Whether a client reads everything once more when it finishes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audit {
    /// Ask for the end, then read from offset 0 up to it. If the workload may not ask for the end, read until nothing
    /// more comes. If the client's own acknowledged values are not all there then, it reads again, for 20 seconds at most.
    /// Clients of keys get each key instead.
    ReadAll,
    /// Stop when the operations have ended.
    Skip,
}
