//! Nodes that restart at other addresses or advertise wrong ones, and the correction of their files after the faults.
//!
//! After a move, the files of all nodes have the new address, but a process reads its file only when it starts.
//!
//! **Invariant.** The static list of a running process is up to date: a move restarts every node that has one.

use std::sync::Arc;

use crate::ids::{ReplicaId, ReplicaKey};
use crate::scenario::Fault;
use crate::scenario::keys::ADVERTISED;
use crate::scenario::script::{Action, Advertised, Target};
use crate::sim::HostId;
use crate::sim::context::context;
use crate::sim::hosts::addresses::Addresses;
use crate::sim::world::World;

impl World<'_> {
    /// Moves all nodes to new addresses, or one node to a new address or to the first one of any node.
    pub(super) fn inject_move(&mut self) {
        let Some(victim) = self.victim(Fault::Move) else { return };
        let stream = &mut self.faults.nemesis.stream;
        if stream.chance(1, 4) {
            return self.roster.nodes().for_each(|host| self.move_node(host, None));
        }
        let to = stream.chance(1, 2).then(|| HostId(stream.index(self.hosts.len()) as u32));
        self.move_node(victim, to);
    }

    pub(super) fn inject_advertise(&mut self) {
        let Some(victim) = self.victim(Fault::Advertise) else { return };
        let (_, address) = ADVERTISED[self.faults.nemesis.stream.index(ADVERTISED.len())];
        self.advertise(victim, address);
    }

    /// Moves each of these nodes to the first address of one of the nodes `to`, in order, and the others to new addresses.
    pub(super) fn move_nodes(&mut self, nodes: &Target, to: Option<&Target>) {
        let nodes = self.resolve(nodes, &[]);
        let to = to.map(|to| self.resolve(to, &nodes)).unwrap_or_default();
        for (index, host) in nodes.into_iter().enumerate() {
            self.move_node(host, to.get(index).copied());
        }
    }

    /// Restarts a node with this advertised address.
    pub(super) fn advertise(&mut self, host: HostId, address: Advertised) {
        self.faults.enacted.record(self.now, || Action::Advertise { nodes: Target::Id(host.0), address });
        self.faults.counts.add(Fault::Advertise);
        self.hosts[host].addresses.advertised = address;
        self.recorder.fault(self.now, Some(Fault::Advertise), || match address {
            Advertised::NoHost => format!("n{} restarts with listeners that have no host", host.0),
            _ => format!("n{} restarts, and advertises the host {}", host.0, self.hosts[host].advertised_host()),
        });
        self.restart_if_started(host);
    }

    /// Stops the nodes that need a corrected file after the faults; the caller starts them. These are the nodes that advertise
    /// a wrong address, and those with old bootstrap servers that lead to no majority.
    pub(crate) fn correct_addresses(&mut self, absent: Option<HostId>) {
        if !self.plan.varies_addresses() {
            return;
        }
        for host in self.roster.nodes() {
            if std::mem::replace(&mut self.hosts[host].addresses.advertised, Advertised::Own) != Advertised::Own {
                self.stop_for_correction(host, "its own address as the advertised one");
            }
        }
        let majority = self.connected_majority(absent).unwrap_or_default();
        for host in self.roster.nodes() {
            let finds_majority = !majority.is_empty() && majority.iter().all(|&voter| self.knows_address(host, voter));
            if !finds_majority && !self.roster.nodes().all(|node| self.knows_address(host, node)) {
                self.stop_for_correction(host, "the present addresses as bootstrap servers");
            }
        }
    }

    /// Whether the committed voter record has the present address of every voter.
    pub(crate) fn addresses_are_recorded(&self) -> bool {
        let voters = self.run_judge.judge().ledger().committed_voters();
        voters.iter().flat_map(|voters| voters.iter()).all(|voter| {
            let present = &self.hosts[HostId(voter.key.id.0)].addresses.listens_at;
            voter.endpoints.iter().all(|recorded| recorded.endpoint.host == *present)
        })
    }

    /// A node that listens at the wanted address gets the one that this node leaves.
    fn move_node(&mut self, host: HostId, to: Option<HostId>) {
        if self.plan.quorum.founders_ask && self.run_judge.judge().ledger().committed().is_empty() {
            let why = "the first voters ask each other at the addresses of their format";
            return self.recorder.fault(self.now, None, || format!("n{} keeps its address: {why}", host.0));
        }
        let id = |host: HostId| Target::Id(host.0);
        self.faults.enacted.record(self.now, || Action::Move { nodes: id(host), to: to.map(id) });
        let address = to.map_or_else(|| self.hosts.new_address(), |to| Addresses::first(to).listens_at);
        if let Some(other) = self.hosts.listening_at(&address).filter(|other| *other != host) {
            self.restart_at(other, self.hosts[host].addresses.listens_at.clone());
        }
        self.restart_at(host, address);
        for node in self.roster.nodes() {
            if self.hosts[node].identity.has_list {
                self.restart_if_started(node);
            }
        }
    }

    fn restart_at(&mut self, host: HostId, address: Arc<str>) {
        self.faults.counts.add(Fault::Move);
        self.recorder.fault(self.now, Some(Fault::Move), || format!("n{} moves to the host {address}", host.0));
        self.restart_if_started(host);
        self.network.host_moved(context!(self), host);
        self.hosts[host].addresses.listens_at = address;
        self.hosts[host].addresses.moves += 1;
    }

    fn restart_if_started(&mut self, host: HostId) {
        if self.hosts[host].is_started() {
            self.kill(host);
            self.restart_later(host);
        }
    }

    fn stop_for_correction(&mut self, host: HostId, correction: &str) {
        if self.hosts[host].is_started() {
            self.recorder.fault(self.now, None, || format!("n{} restarts with {correction}", host.0));
            self.kill(host);
        }
    }

    /// Sound voters that know each other's addresses, and are a majority of every voter set that may be committed.
    fn connected_majority(&self, absent: Option<HostId>) -> Option<Vec<HostId>> {
        let (mut voters, sets) = (self.roster.voters().to_vec(), self.written_sets());
        // After a removal, the majority could need a voter whose address no node knows.
        voters.retain(|&voter| Some(voter) != absent && self.can_vote(voter) && !self.is_to_be_removed(voter));
        let group = |bits: u32| Vec::from_iter((0..voters.len()).filter(|at| bits >> at & 1 == 1).map(|at| voters[at]));
        (1..1 << voters.len()).map(group).find(|group| {
            let is_member = |key: &&ReplicaKey| group.iter().any(|&voter| key.admits(self.hosts[voter].key()));
            sets.iter().all(|set| 2 * set.iter().filter(is_member).count() > set.len())
                && group.iter().all(|&from| group.iter().all(|&to| self.knows_address(from, to)))
        })
    }

    /// Whether the configuration or the log of a node has the present address of another. A node that is down will read it.
    fn knows_address(&self, from: HostId, to: HostId) -> bool {
        let (host, present) = (&self.hosts[from], &self.hosts[to].addresses.listens_at);
        let voters = self.run_judge.judge().ledger().voters(from.index()).filter(|_| host.is_up());
        let recorded = voters.and_then(|voters| voters.endpoint(ReplicaId(to.0)));
        !host.is_started()
            || self.plan.quorum.bootstrap_name
            || host.addresses.configured.contains(present)
            || recorded.is_some_and(|recorded| recorded.host == *present)
    }
}
