//! State machines, to which committed records are applied. They run after the commit, so they cannot reject a Produce.
//!
//! The state of a machine depends only on the committed log. Two nodes that have applied the same batches have the same
//! digest, however many came at once. Checkers compare these digests.

pub(crate) mod kv;
pub(crate) mod log;
pub(crate) mod monotonic;

pub use kv::{Command, KvMachine};
pub use log::LogMachine;
pub use monotonic::MonotonicMachine;

use crate::record::RecordBatch;

/// A deterministic state machine. It gets all committed batches in order.
pub trait StateMachine: std::fmt::Debug {
    /// Applies a batch. Control batches are included, and most machines skip them. Lines for the operator go to `out`.
    fn apply(&mut self, batch: &RecordBatch, out: &mut Vec<String>);
    /// A digest of the state. At the same offset, it is the same on every node.
    fn digest(&self) -> u64;
}

/// A machine that can be put into a snapshot. Each of them has a function `restored`, which reads these bytes.
pub(crate) trait SavedMachine:
    StateMachine + Send + Sync + std::panic::UnwindSafe + std::panic::RefUnwindSafe
{
    /// The whole state, which begins with that of the digest. Numbers are big-endian.
    fn save(&self) -> Vec<u8>;
}
