//! Hosts and the faults of steps, in the words of the trace and of the timeline. Clients are numbered after the nodes.

use crate::interpreter::{HostId, acts};
use crate::scenario::script::impairment::Impairment;
use crate::trace::words;

/// `n0 n2 c1`.
pub(crate) fn named(hosts: &[HostId], node_count: usize) -> String {
    words::places(&acts::places(hosts, node_count))
}

/// `n0 n1 | n2`.
pub(crate) fn groups_in_words(groups: &[Vec<HostId>], node_count: usize) -> String {
    Vec::from_iter(groups.iter().map(|group| named(group, node_count))).join(" | ")
}

/// ` by 200ms`, or nothing for a fault without a size.
pub(crate) fn size(impairment: &Impairment) -> String {
    if impairment.by == (0, 0) { String::new() } else { format!(" by {}", impairment.size()) }
}
