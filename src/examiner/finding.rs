//! The result of a probe.

use std::time::Duration;

use crate::ids::Offset;
use crate::record::RecordBatch;

/// The result of a probe.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    /// The probe, in words.
    pub question: &'static str,
    /// The node that was probed.
    pub node: usize,
    /// The time until the answer.
    pub took: Duration,
    /// The error in the answer; `None` if it is correct.
    pub lie: Option<String>,
    /// The content of a correct Fetch response: the requested offset, the batches and the high watermark.
    pub read: Option<(Offset, Vec<RecordBatch>, Offset)>,
    /// The offset up to which the node's log must be durable, because it has acknowledged a batch with `acks=1`.
    pub flushed: Option<Offset>,
    /// Whether the probe waits at a leader that is cut off, until that leader resigns, or for a disk that reads slowly.
    pub may_wait: bool,
}
