//! The feature `streams`: a whole server's TCP connections are the simulator's own, with ports.
//!
//! Nodes and the machines of clients use them alike. A packet is any part of a stream, and one without bytes ends its direction.
//! With `flow_control`, a reader also sends its window. That packet meets the network's faults, and the writer keeps to it.

use std::collections::BTreeSet;

use crate::trace::brokers::BrokerEvent;

/// The streams of one process.
#[derive(Debug, Default)]
pub(crate) struct Streams {
    /// The ports at which it listens.
    pub ports: BTreeSet<u16>,
    /// The words for its next `frame`.
    pub description: Option<String>,
    /// The messages in the next frame.
    pub contents: Vec<BrokerEvent>,
}
