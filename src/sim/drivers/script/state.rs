//! A simulated cluster, as the steps of a scenario see it.

use crate::ids::Offset;
use crate::interpreter::cluster::{ClusterState, Process};
use crate::interpreter::orders::Link;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::hosts::{Downtime, State};
use crate::time::Instant;

impl ClusterState for Cluster<'_> {
    fn now(&self) -> Instant {
        Cluster::now(self)
    }

    fn node_count(&self) -> usize {
        self.hosts().len()
    }

    fn client_count(&self) -> usize {
        self.clients().len()
    }

    fn voters(&self) -> &[HostId] {
        self.roster().voters()
    }

    fn observers(&self) -> Vec<HostId> {
        self.roster().observers().collect()
    }

    fn gets_log(&self, node: HostId) -> bool {
        !self.membership().has_joins() || self.roster().is_voter(node)
    }

    fn leader(&self, partition: Option<&str>) -> Option<HostId> {
        partition.map_or_else(|| self.hosts().leader(), |partition| self.hosts().leader_of(partition))
    }

    fn agrees_on(&self, leader: HostId) -> bool {
        let (hosts, evidence) = (self.hosts(), self.cores().evidence);
        // A whole server does not name the leader that it follows.
        if evidence.is_of_server() {
            return true;
        }
        let Some(agreed) = hosts[leader].view() else { return false };
        let awake = hosts.iter().filter(|host| self.gets_log(host.id) && !host.is_paused);
        awake.filter_map(|host| host.view()).all(|view| evidence.is_led_by(&view, &agreed))
    }

    fn process(&self, node: HostId) -> Process {
        let host = &self.hosts()[node];
        if !host.is_started() {
            let will_restart = matches!(host.downtime, Downtime::Until(_));
            return Process::Down { has_power: !matches!(host.state, State::Dark), will_restart };
        }
        match host.downtime {
            Downtime::None => Process::Running,
            _ => Process::Stopping { will_restart: host.is_about_to_restart() },
        }
    }

    fn is_paused(&self, node: HostId) -> bool {
        self.hosts()[node].is_paused
    }

    fn high_watermark(&self, node: HostId) -> Option<Offset> {
        self.hosts()[node].view().map(|view| view.high_watermark.unwrap_or_default())
    }

    /// The files tell it also while the node is down, and for a core that does not report it.
    fn log_start(&self, node: HostId) -> Offset {
        let host = &self.hosts()[node];
        host.disk.log_start().max(host.view().map_or(Offset::ZERO, |view| view.log_start))
    }

    fn acknowledged_writes(&self) -> u64 {
        self.monitor().history().acknowledged_writes
    }

    fn is_cut_by_step(&self, link: Link) -> bool {
        self.faults().cuts.is_cut_by_step(link)
    }

    fn has_fault(&self, (one, other): Link) -> bool {
        self.network().has_fault(one, other)
    }
}
