//! The sizes of the structures in a node's memory, for the simulator's judge.

use crate::log::Measure;
use crate::node::node::Node;

impl Node {
    /// Tells the size of each structure that has a limit, or must shrink. The driver has so many open connections and disk reads.
    pub(crate) fn measure(&self, connections: usize, reads: usize, tell: Measure<'_>) {
        self.replica.measure(tell);
        self.layout.measure(tell);
        self.inbound.measure(connections, tell);
        tell("reads of segments and indexes", self.loads.count(), reads);
    }
}
