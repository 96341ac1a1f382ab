//! Reads at the two moments at which a core may answer from an old state, if it has `entries` and linearizable reads.
//!
//! A new leader gets a read at once. When it has acknowledged its first append, the nodes that are still in an earlier
//! epoch get one.
//!
//! Clients seldom read there, because they wait for their appends. `tail_reads_linearizable` reports a stale answer.

use crate::check::Evidence;
use crate::ids::{Epoch, Offset};
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::adapter_protocol::ForeignNodes;
use crate::sim::adapter_protocol::declared::Promise;
use crate::sim::adapter_protocol::own_requests::OwnRequest;
use crate::sim::cluster::Cluster;
use crate::trace::event::Act;

/// The acknowledged appends, which every such read must find.
#[derive(Debug, Default)]
pub(crate) struct AimedReads {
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

impl AimedReads {
    /// A node acknowledges an append at this offset.
    pub(super) fn aim_at_former_epochs(&mut self, cluster: &mut Cluster<'_>, host: HostId, at: Offset) {
        self.end = self.end.max(at + 1);
        let epoch_of = |node: HostId| cluster.hosts()[node].view().map(|view| view.epoch);
        let Some(epoch) = epoch_of(host).filter(|epoch| *epoch > self.epoch) else { return };
        let is_behind = |node: &HostId| {
            epoch_of(*node).is_some_and(|own| own < epoch) && cluster.cores().reads_linearizably(cluster.plan(), *node)
        };
        let behind = Vec::from_iter(cluster.roster().nodes().filter(is_behind));
        self.epoch = epoch;
        for node in behind {
            let read = self.announce_read(cluster, node);
            cluster.request_of_core(node, read);
        }
    }

    /// A node has become leader. Returns whether it gets a read when its step is over.
    pub(super) fn aim_at_new_leader(&mut self, cluster: &mut Cluster<'_>, host: HostId) -> bool {
        let is_aimed = self.end > Offset::ZERO && cluster.cores().reads_linearizably(cluster.plan(), host);
        if is_aimed {
            let read = self.announce_read(cluster, host);
            cluster.request_after_step(host, read);
        }
        is_aimed
    }

    fn announce_read(&mut self, cluster: &mut Cluster<'_>, host: HostId) -> OwnRequest {
        let known = self.end;
        cluster.note(|| {
            Act::remark_on(host.0, format!("gets a read, after an append at offset {} was acknowledged", known.0 - 1))
        });
        OwnRequest::AimedRead { known }
    }
}
