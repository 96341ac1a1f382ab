//! The sizes of the structures in a node's memory, for the simulator's judge and for the network of a real node.

use crate::log::Measure;
use crate::node::backlog::Backlog;
use crate::node::node::Node;

impl Node {
    /// Tells the size of each structure that has a limit, or must shrink. The driver has so many open connections and disk reads.
    pub(crate) fn measure(&self, connections: usize, reads: usize, tell: Measure<'_>) {
        self.replica.measure(tell);
        self.layout.measure(tell);
        self.inbound.measure(connections, tell);
        tell("reads of segments and indexes", self.loads.count(), reads);
    }

    /// The bytes of the requests and responses that wait in the node.
    pub(crate) fn backlog(&self) -> Backlog {
        self.inbound.backlog()
    }

    /// Takes the bytes that further responses may take. Responses shrink as the memory fills, so that many consumers can share it.
    pub(crate) fn set_response_room(&mut self, room_bytes: usize) {
        self.config.consumer_share_bytes = (room_bytes / 2).max(CONSUMER_BYTES_LEAST);
        self.replica.set_response_room(room_bytes);
    }
}

const CONSUMER_BYTES_LEAST: usize = 64 << 10;
