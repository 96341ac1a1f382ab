//! `torture`: a real quorum under load, with one fault after another, checked after every round.
//!
//! A round draws a fault, a victim, a moment and a load from its seed; injects the fault while producers go on; undoes it;
//! waits for quiet; and then compares the answers to the producers with the log, as a client reads it and as every node's files
//! hold it. Every acknowledged record is there, at its offset; exactly once and in order, if the producer numbers its batches;
//! and all nodes hold the same bytes.
//!
//! The draws are reproducible, real time is not: a seed repeats the faults and their times, not their effects.
//!
//! | file | is |
//! |---|---|
//! | [`fault`] | the faults of a quorum |
//! | [`load`] | producers that go on |
//! | [`round`] | one round, and the faults that damage files, or change or move voters |
//! | [`strangers`] | hostile clients |
//! | `witness` | the consumer of a log that is cleaned, and the comparison of snapshots |
//! | [`disks`] | the content of the files |
//! | [`round_error`] | the errors that a round can find |

pub(crate) mod disks;
pub(crate) mod fault;
pub(crate) mod load;
pub(crate) mod round;
pub(crate) mod round_error;
pub(crate) mod strangers;
mod witness;

pub(crate) use fault::Fault;
pub(crate) use round::Round;
pub use round::Torture;
pub use round_error::RoundError;

use std::path::PathBuf;

use crate::real_quorum::members::QuorumKind;

/// The settings of `torture`.
#[derive(Clone, Debug)]
pub(crate) struct Options {
    pub kind: QuorumKind,
    /// The seed of all draws.
    pub seed: u64,
    /// Nodes of the quorum.
    pub nodes: u16,
    /// Port of the first node; the others follow it.
    pub base_port: u16,
    /// Faults to draw from; not empty.
    pub faults: Vec<Fault>,
    /// Properties for every node.
    pub overrides: Vec<(String, String)>,
    /// Where the quorum lives.
    pub directory: PathBuf,
}
