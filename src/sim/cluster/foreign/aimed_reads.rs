//! Reads at the two moments at which a core may answer from an old state, if it has `entries` and linearizable reads.
//!
//! A new leader gets a read at once. When it has acknowledged its first append, the nodes that are still in an earlier
//! epoch get one.
//!
//! Clients seldom read there, because they wait for their appends. `tail_reads_linearizable` reports a stale answer.

use crate::check::Evidence;
use crate::check::kinds::ViolationKind;
use crate::check::kinds::clients::Kind;
use crate::ids::{Epoch, Offset};
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::foreign::ForeignNodes;
use crate::sim::foreign::declared::Promise;
use crate::sim::foreign::own_requests::OwnRequest;
use crate::sim::monitor::run_judge::RunJudge;
use crate::sim::world::World;
use crate::time::Instant;

/// The acknowledged appends of a world.
#[derive(Debug, Default)]
pub(crate) struct Acknowledged {
    end: Offset,
    /// The latest epoch in which a node has acknowledged one.
    epoch: Epoch,
}

impl ForeignNodes<'_> {
    fn reads_linearizably(&self, plan: &Plan, host: HostId) -> bool {
        let evidence = self.evidence;
        evidence.has_entries()
            && evidence.has(Evidence::READS | Evidence::EPOCH)
            && (!plan.datagram || self.promises(plan, host, Promise::DatagramReads))
    }
}

impl RunJudge {
    /// A node answers such a read with this end.
    pub(super) fn aimed_read_is_done(&mut self, now: Instant, host: HostId, known_offset: Offset, end_offset: Offset) {
        if end_offset < known_offset {
            let kind = Kind::AimedReadStale { end_offset, offset: Offset(known_offset.0 - 1) };
            self.violate(kind.violation("tail_reads_linearizable", now, Some(host.index())));
        }
    }
}

impl World<'_> {
    /// A node acknowledges an append at this offset.
    pub(super) fn aim_at_former_epochs(&mut self, host: HostId, at: Offset) {
        self.foreign_nodes.acknowledged.end = self.foreign_nodes.acknowledged.end.max(at + 1);
        let epoch_of = |node: HostId| self.hosts[node].view().map(|view| view.epoch);
        let Some(epoch) = epoch_of(host).filter(|epoch| *epoch > self.foreign_nodes.acknowledged.epoch) else { return };
        let is_behind = |node: &HostId| {
            epoch_of(*node).is_some_and(|own| own < epoch) && self.foreign_nodes.reads_linearizably(&self.plan, *node)
        };
        let behind = Vec::from_iter(self.roster.nodes().filter(is_behind));
        self.foreign_nodes.acknowledged.epoch = epoch;
        for node in behind {
            self.aim_read(node);
            self.send_own_request(node);
        }
    }

    /// A node has become leader. It gets the read when its step is over.
    pub(super) fn aim_at_new_leader(&mut self, host: HostId) {
        if self.foreign_nodes.acknowledged.end > Offset::ZERO && self.foreign_nodes.reads_linearizably(&self.plan, host)
        {
            self.aim_read(host);
            self.expect_first_answer(host);
        }
    }

    fn aim_read(&mut self, host: HostId) {
        let known = self.foreign_nodes.acknowledged.end;
        self.recorder.fault(self.now, None, || {
            format!("n{} gets a read, after an append at offset {} was acknowledged", host.0, known.0 - 1)
        });
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.unsent.push_back(OwnRequest::AimedRead { known });
        }
    }
}
