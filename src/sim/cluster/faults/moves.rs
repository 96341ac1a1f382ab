//! Nodes that restart at other addresses.
//!
//! After a move, the files of all nodes have the new address, but a process reads its file only when it starts.
//!
//! **Invariant.** The static list of a running process is up to date: a move restarts every node that has one.

use std::sync::Arc;

use crate::scenario::script::Advertised;
use crate::sim::HostId;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::context::context;
use crate::sim::hosts::config::listener;

impl Cluster<'_> {
    /// A node that listens at the wanted address gets the one that this node leaves.
    pub(super) fn move_node(&mut self, hooks: &mut impl Hooks, host: HostId, to: Option<HostId>) {
        let address = to.map_or_else(|| self.hosts.new_address(), |to| listener(to).endpoint.host);
        if let Some(other) = self.hosts.listening_at(&address).filter(|other| *other != host) {
            let address = self.hosts[host].addresses.listens_at.clone();
            self.inject(hooks, Source::Machine, Effect::ChangeAddress { host: other, address });
        }
        self.inject(hooks, Source::Machine, Effect::ChangeAddress { host, address });
        for node in self.roster.nodes() {
            if self.hosts[node].identity.has_list {
                self.restart_if_started(hooks, node);
            }
        }
    }

    pub(super) fn advertise(&mut self, hooks: &mut impl Hooks, host: HostId, address: Advertised) {
        self.hosts[host].addresses.advertised = address;
        self.restart_if_started(hooks, host);
    }

    pub(super) fn restart_at(&mut self, hooks: &mut impl Hooks, host: HostId, address: Arc<str>) {
        self.restart_if_started(hooks, host);
        self.network.host_moved(context!(self), host);
        self.hosts[host].addresses.listens_at = address;
        self.hosts[host].addresses.moves += 1;
    }
}
