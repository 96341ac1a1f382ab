//! The faults that move nodes. Peers and clients know a node by the port of its relay, so a node moves by getting another relay.

use std::time::{Duration, Instant};

use crate::prng::Prng;
use crate::real_quorum::relay::Relay;
use crate::real_quorum::torture::RoundError;
use crate::real_quorum::torture::load::Load;
use crate::real_quorum::torture::round::{ACK_WITHIN, POLL, QUIET_WITHIN, Torture, relay_to};

impl Torture {
    /// Ends these nodes, and starts them at other addresses with corrected files. Returns the wait of the load for an
    /// acknowledgement, from the end of the last one.
    pub(super) fn move_nodes(&mut self, nodes: &[u16], load: &Load, prng: &mut Prng) -> Result<Duration, RoundError> {
        let is_killed = prng.chance(1, 2);
        for &node in nodes {
            if is_killed {
                self.members.kill(node)
            } else {
                self.stop(node)?
            }
            self.relays[usize::from(node) - 1] = relay_to(&self.options, node)?;
            self.relays[usize::from(node) - 1].guard(self.members.ports(node));
        }
        let since = load.now();
        self.members.advertise(self.relays.iter().map(Relay::endpoint).collect())?;
        self.members.launch_together(nodes)?;
        let waited = load.next_ack(since, ACK_WITHIN).ok_or(RoundError::NoAck { within: ACK_WITHIN })?;
        nodes.iter().try_for_each(|&node| self.await_address(node))?;
        Ok(waited)
    }

    /// Waits until the leader names the present address of a node.
    fn await_address(&self, node: u16) -> Result<(), RoundError> {
        let expected = format!("PLAINTEXT://{}", self.relays[usize::from(node) - 1].endpoint());
        let end = Instant::now() + QUIET_WITHIN;
        loop {
            let listed = self.describe().map(|info| info.nodes.into_iter().find(|(id, _)| *id == i32::from(node)));
            let what = match listed.map(|found| found.unwrap_or_default().1) {
                Ok(listeners) if listeners.contains(&expected) => return Ok(()),
                Ok(listeners) => format!("the leader has node {node} at {listeners:?}, expected {expected}"),
                Err(what) => what,
            };
            if Instant::now() > end {
                return Err(RoundError::NoQuiet { what });
            }
            self.members.pause(POLL)?;
        }
    }
}
