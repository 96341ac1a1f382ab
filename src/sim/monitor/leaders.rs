//! The leaders that a run has elected before its drill.

use crate::ids::Epoch;
use crate::sim::HostId;

/// The epoch and the node of each, in the order of their elections.
#[derive(Debug, Default)]
pub(crate) struct Leaders(Vec<(Epoch, HostId)>);

impl Leaders {
    /// Notes an election.
    pub fn elected(&mut self, epoch: Epoch, node: HostId) {
        self.0.push((epoch, node));
    }

    /// The node that was elected last.
    pub fn last(&self) -> Option<HostId> {
        self.0.last().map(|(_, node)| *node)
    }

    /// The number of times that another node became leader, among the leaders of this epoch and later ones.
    pub fn changes_since(&self, epoch: Epoch) -> u64 {
        let nodes = self.0.iter().filter(|(led, _)| *led >= epoch).map(|(_, node)| node);
        nodes.clone().zip(nodes.skip(1)).filter(|(before, after)| before != after).count() as u64
    }
}
