//! Probes: single requests, each with the only correct answer of a quiet cluster.
//!
//! The examiner speaks as clients do, in one version of six APIs. The probes here are requests that peers and tools
//! send: votes of an older epoch, heartbeats that name a rival leader, diverging fetches, requests for partitions that
//! do not exist, and descriptions of the quorum. A node that answers a probe correctly does not change its state, and a
//! wrong answer shows a bug.
//!
//! A probe is a request frame with a check of the response frame. [`prober`] sends the probes of a node, one at a time.
//! The other files are tables of probes.

pub(crate) mod batches;
pub(crate) mod closes;
mod descriptions;
mod elections;
mod fetches;
pub(crate) mod partitions;
pub(crate) mod prober;
pub(crate) mod samples;
pub(crate) mod searches;
mod snapshots;
pub(crate) mod table;
pub(crate) mod versions;
mod voters;
pub(crate) mod waits;

use std::fmt;
use std::time::Duration;

use bytes::Bytes;

use crate::protocol::Frame;

/// Checks a response frame and the time it took. An error says what is wrong.
pub(crate) type Judgement = Box<dyn Fn(Bytes, Duration) -> Result<(), String>>;

/// A request with the check of its response.
pub(crate) struct Probe {
    /// The request in words.
    pub question: &'static str,
    /// The node to send it to.
    pub node: usize,
    /// How long the request asks the node to wait before it answers.
    pub wait: Duration,
    /// The encoded request.
    pub frame: Frame,
    /// The check of the response.
    pub judge: Judgement,
    /// The right end of the probe.
    pub ends: Ending,
}

/// The right reaction of a node to a probe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    /// It answers.
    Answer,
    /// It closes the connection.
    Connection,
}

impl fmt::Debug for Probe {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Probe").field("question", &self.question).field("node", &self.node).finish_non_exhaustive()
    }
}
