//! The frames that are on their way, datagrams included.

use bytes::Bytes;

use crate::sim::net::Network;

impl Network {
    /// The frames from the openers of connections.
    pub(crate) fn requests_under_way(&self) -> impl Iterator<Item = &Bytes> {
        self.frames_in(0)
    }

    /// The bytes of the frames in both directions.
    pub(crate) fn bytes_under_way(&self) -> u64 {
        self.frames_in(0).chain(self.frames_in(1)).map(|frame| frame.len() as u64).sum()
    }

    fn frames_in(&self, lane: usize) -> impl Iterator<Item = &Bytes> {
        let datagrams = self.datagrams.iter().flatten().filter(move |(_, own_lane, _)| *own_lane == lane);
        let travelling = datagrams.filter_map(|(.., packet)| packet.frame()).chain(self.connections.frames_in(lane));
        travelling.chain(self.unsent_frames_in(lane))
    }
}
