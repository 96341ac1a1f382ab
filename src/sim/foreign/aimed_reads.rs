//! Reads at the two moments at which a core with linearizable reads may answer from an old state: at a leader that has just won, and
//! at the nodes of an earlier epoch when a later one has acknowledged its first append.
//!
//! Clients seldom read there, because they wait for their appends. `tail_reads_linearizable` reports a stale answer.

use crate::check::Evidence;
use crate::check::kinds::ViolationKind;
use crate::check::kinds::clients::Kind;
use crate::ids::{Epoch, Offset};
use crate::sim::HostId;
use crate::sim::foreign::declared::Promise;
use crate::sim::foreign::own_requests::OwnRequest;
use crate::sim::world::World;

/// The acknowledged appends of a world.
#[derive(Debug, Default)]
pub(crate) struct Acknowledged {
    end: Offset,
    /// The latest epoch in which a node has acknowledged one.
    epoch: Epoch,
}

impl World<'_> {
    /// A node acknowledges an append at this offset.
    pub(super) fn aim_at_former_epochs(&mut self, host: HostId, at: Offset) {
        self.acknowledged.end = self.acknowledged.end.max(at + 1);
        let epoch_of = |node: HostId| self.hosts[node.index()].view().map(|view| view.epoch);
        let Some(epoch) = epoch_of(host).filter(|epoch| *epoch > self.acknowledged.epoch) else { return };
        let is_behind =
            |node: &HostId| epoch_of(*node).is_some_and(|own| own < epoch) && self.reads_linearizably(*node);
        let behind = Vec::from_iter(self.roster.nodes().filter(is_behind));
        self.acknowledged.epoch = epoch;
        for node in behind {
            self.aim_read(node);
            self.send_own_request(node);
        }
    }

    /// A node has become leader. It gets the read when its step is over.
    pub(super) fn aim_at_new_leader(&mut self, host: HostId) {
        if self.acknowledged.end > Offset::ZERO && self.reads_linearizably(host) {
            self.aim_read(host);
            self.expect_first_answer(host);
        }
    }

    /// A node answers such a read with this end.
    pub(super) fn aimed_read_is_done(&mut self, host: HostId, known_offset: Offset, end_offset: Offset) {
        if end_offset < known_offset {
            let kind = Kind::AimedReadStale { end_offset, offset: Offset(known_offset.0 - 1) };
            self.violate(kind.violation("tail_reads_linearizable", self.now, Some(host.index())));
        }
    }

    fn aim_read(&mut self, host: HostId) {
        let known = self.acknowledged.end;
        self.fault(None, || {
            format!("n{} gets a read, after an append at offset {} was acknowledged", host.0, known.0 - 1)
        });
        if let Some(node) = self.foreign(host) {
            node.unsent.push_back(OwnRequest::AimedRead { known });
        }
    }

    fn reads_linearizably(&self, host: HostId) -> bool {
        let evidence = self.foreign_nodes.evidence;
        evidence.has_entries()
            && evidence.has(Evidence::READS | Evidence::EPOCH)
            && (!self.plan.datagram || self.promises(host, Promise::DatagramReads))
    }
}
