//! Histories: the operations of clients, with the times of invocation and return, and the answers.
//!
//! A history knows nothing of Kafka, of nodes, or of how it was recorded. It is evidence: [`Recorder`] writes it down
//! while a run goes on, and [`engine`] decides whether one log, read and written one operation at a time, could have
//! given these answers.
//!
//! An operation has one of three outcomes. One that *returned* happened between its invocation and its return. One that
//! *failed* did not happen and never will. One that is *open* may happen at any time after its invocation, or never: it timed
//! out, lost its connection, or got an answer that the client cannot interpret. To call an open operation failed causes false
//! alarms; to call a failed one open hides bugs. A client that records a history has this mapping in one table
//! (`client::outcome`).
//!
//! `key` describes each operation on a key, and is the only file here that a new one needs.

pub(crate) mod availability;
pub(crate) mod engine;
pub(crate) mod explain;
pub(crate) mod format;
pub(crate) mod key;
pub(crate) mod model;
pub(crate) mod name;
pub(crate) mod objects;
pub(crate) mod operation;
pub(crate) mod own_model;
pub(crate) mod recorder;
pub(crate) mod topics;
pub(crate) mod transactions;
pub(crate) mod value;
pub(crate) mod workload;

pub use model::Model;
pub use operation::{Completion, Invocation, Operation, Outcome};
pub use recorder::Recorder;

use std::fmt;

/// A client, by its number in the workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ClientId(pub u32);

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
