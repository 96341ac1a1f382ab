//! The leaders that a run has elected before its drill.

use crate::ids::Epoch;
use crate::sim::HostId;

/// The epoch and the node of each, in the order of their elections.
#[derive(Debug, Default)]
pub(crate) struct Leaders {
    elected: Vec<(Epoch, HostId)>,
    is_closed: bool,
}

impl Leaders {
    /// Notes an election.
    pub fn elected(&mut self, epoch: Epoch, node: HostId) {
        if self.is_closed {
            return;
        }
        self.elected.push((epoch, node));
    }

    /// The node that was elected last.
    pub fn last(&self) -> Option<HostId> {
        self.elected.last().map(|(_, node)| *node)
    }

    /// The number of times that another node became leader, among the leaders of this epoch and later ones.
    pub fn changes_since(&self, epoch: Epoch) -> u64 {
        let nodes = self.elected.iter().filter(|(led, _)| *led >= epoch).map(|(_, node)| node);
        nodes.clone().zip(nodes.skip(1)).filter(|(before, after)| before != after).count() as u64
    }

    /// Ignores later elections, which the drill causes.
    pub fn close(&mut self) {
        self.is_closed = true;
    }
}
