//! The nodes that need a corrected file after faults of addresses.

use crate::ids::{ReplicaId, ReplicaKey};
use crate::sim::HostId;
use crate::sim::drivers::budget::Budget;

impl Budget<'_> {
    /// Whether the addresses that this node knows lead to no majority. It then needs the present ones as bootstrap servers.
    pub(in crate::sim::drivers) fn is_lost(&self, host: HostId, majority: &[HostId]) -> bool {
        let finds_majority = !majority.is_empty() && majority.iter().all(|&voter| self.knows_address(host, voter));
        !finds_majority && !self.cluster.roster().nodes().all(|node| self.knows_address(host, node))
    }

    /// Sound voters that know each other's addresses, and are a majority of every voter set that may be committed.
    pub(in crate::sim::drivers) fn connected_majority(&self, absent: Option<HostId>) -> Option<Vec<HostId>> {
        let (mut voters, sets) = (self.cluster.roster().voters().to_vec(), self.written_sets());
        // After a removal, the majority could need a voter whose address no node knows.
        voters.retain(|&voter| {
            Some(voter) != absent && self.can_vote(voter) && !self.operator.is_some_and(|it| it.is_to_remove(voter))
        });
        let group = |bits: u32| Vec::from_iter((0..voters.len()).filter(|at| bits >> at & 1 == 1).map(|at| voters[at]));
        (1..1 << voters.len()).map(group).find(|group| {
            let is_member =
                |key: &&ReplicaKey| group.iter().any(|&voter| key.admits(self.cluster.hosts()[voter].key()));
            sets.iter().all(|set| 2 * set.iter().filter(is_member).count() > set.len())
                && group.iter().all(|&from| group.iter().all(|&to| self.knows_address(from, to)))
        })
    }

    /// Whether the configuration or the log of a node has the present address of another. A node that is down will read it.
    fn knows_address(&self, from: HostId, to: HostId) -> bool {
        let (host, present) = (&self.cluster.hosts()[from], &self.cluster.hosts()[to].addresses.listens_at);
        let voters = self.cluster.monitor().ledger().voters(from.index()).filter(|_| host.is_up());
        let recorded = voters.and_then(|voters| voters.endpoint(ReplicaId(to.0)));
        !host.is_started()
            || self.cluster.plan().quorum.bootstrap_name
            || host.addresses.configured.contains(present)
            || recorded.is_some_and(|recorded| recorded.host == *present)
    }
}
