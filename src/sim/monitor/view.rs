//! The parts of a cluster that the monitor may read.

use crate::log::SnapshotSettings;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::adapter_protocol::ForeignNodes;
use crate::sim::client_hosts::ClientHosts;
use crate::sim::hosts::Hosts;
use crate::sim::membership::Membership;
use crate::sim::net::Network;
use crate::sim::roster::Roster;
use crate::time::Instant;

/// A cluster at one moment. The monitor gets nothing else, so it cannot change what a node sees.
#[derive(Debug)]
pub(crate) struct ClusterView<'a> {
    /// The simulated time, without any clock's error.
    pub now: Instant,
    /// Whether the faults are over.
    pub is_healed: bool,
    pub plan: &'a Plan,
    pub snapshots: &'a SnapshotSettings,
    pub hosts: &'a Hosts,
    pub cores: &'a ForeignNodes<'a>,
    pub clients: &'a ClientHosts,
    pub roster: &'a Roster,
    pub membership: &'a Membership,
    pub network: &'a Network,
}

impl ClusterView<'_> {
    /// Whether the node has another core, and can never become a voter.
    pub(super) fn is_broker(&self, host: HostId) -> bool {
        self.cores.hello(host).is_some() && !self.roster.is_voter(host) && !self.membership.may_change()
    }
}
