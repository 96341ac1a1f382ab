//! A producer like that of Kafka's clients: it collects records into batches, has several batches in flight, and ends
//! each of them once.
//!
//! A [`Session`] takes one operation after another, and each Produce is a batch. A [`Producer`] takes records as fast
//! as they come. It has no I/O either: a driver carries out its outputs and passes it the same inputs as a session. The
//! load tools use it, and so does a server that generates its own load; the simulator could.
//!
//! ```text
//!   push ─▶ open batch ── full, or lingered ──▶ waiting ──▶ sent ──▶ acknowledged ───────────▶ ended
//!           (accumulator)                          ▲          ├────▶ refused ─────▶ resting ─┐
//!                                                  │          └────▶ lost ────────▶ in doubt ┤
//!                                                  └─────────────────────────────────────────┘ until out of time or tries
//! ```
//!
//! The settings have Kafka's names and defaults ([`Settings`]). One thing differs: while the maximum number of batches
//! is in flight, the open batch takes more records instead of being closed, so that waiting records share a batch.

pub(crate) mod accumulator;
pub(crate) mod exception;
pub(crate) mod producer;
pub(crate) mod settings;

pub use accumulator::{Accumulator, Refused};
pub use producer::Producer;
pub use settings::{Acks, Idempotence, Settings};

#[cfg(doc)]
use crate::client::Session;
use crate::ids::Offset;
use crate::record::ProducerStamp;
use crate::time::Instant;

/// The result of a batch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ended {
    /// How it ended.
    pub fate: Fate,
    /// The number of its first record among those pushed, from 0.
    pub first_record: u64,
    /// How many records it held.
    pub records: u32,
    /// Bytes of the encoded batch.
    pub batch_bytes: usize,
    /// Its checksum, by which it can be found in the log; 0 if it was never sent.
    pub crc: u32,
    /// The idempotent producer's stamp, if it was sent with one.
    pub stamp: Option<ProducerStamp>,
    /// The number of times it was sent.
    pub attempts: u32,
    /// When its records were pushed.
    pub runs: Vec<Run>,
}

/// How a batch ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// The batch is in the log at this offset. The offset is unknown with `acks=0`, and for a duplicate that is too
    /// old.
    Acked { base: Option<Offset> },
    /// The batch is not in the log and never will be. `error` is the wire code of the last refusal.
    Failed { error: i16 },
    /// The batch may be in the log. `error` is the wire code of the last problem.
    Open { error: i16 },
}

/// Adjacent records that were pushed at the same moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Run {
    /// The time of the push.
    pub at: Instant,
    /// The number of records.
    pub records: u32,
    /// The total bytes of their values.
    pub value_bytes: u64,
}

/// The counters of a producer since its start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counters {
    /// Produce requests sent, each with one batch.
    pub requests: u64,
    /// Requests whose batch had been sent before.
    pub retries: u64,
    /// The total bytes of the batches in these requests.
    pub batch_bytes: u64,
    /// Connections lost.
    pub disconnects: u64,
}
