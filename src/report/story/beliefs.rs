//! The state of each node at the time of a violation, as the node itself saw it.

use crate::report::story::past::Past;
use crate::report::tracks::{Field, STATES};

/// The state of a node. `None` means that the trace does not show the value, or that the node has none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Belief {
    pub node: u32,
    /// Its role, or that it is down.
    pub role: &'static str,
    pub epoch: Option<u64>,
    /// The leader that it follows, by number.
    pub leader: Option<u64>,
    /// Its vote in this epoch, by number.
    pub vote: Option<u64>,
    /// The end of its log, as far as the trace shows it.
    pub end: Option<u64>,
    pub high_watermark: Option<u64>,
}

/// The state of each node after the event `row`.
pub fn of(past: &Past<'_>, row: usize) -> Vec<Belief> {
    let belief = |node| {
        let value = |field| past.value(node, field, row);
        let role = value(Field::Role).and_then(|role| STATES.get(role as usize).copied());
        Belief {
            node,
            role: role.unwrap_or("unknown"),
            epoch: value(Field::Epoch),
            leader: value(Field::Leader),
            vote: value(Field::Vote),
            end: value(Field::End),
            high_watermark: value(Field::HighWatermark),
        }
    };
    past.nodes().map(belief).collect()
}
