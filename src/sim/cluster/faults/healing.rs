//! The end of all faults, and the few faults of the last phases that are no effect of their own.

use std::time::Duration;

use crate::scenario::script::Advertised;
use crate::sim::HostId;
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::hosts::Host;
use crate::sim::limits::timely;
use crate::trace::event::Act;

impl Cluster<'_> {
    /// Whether a step has begun a fault whose `lasting` is not over.
    pub(crate) fn has_timed_fault_of_step(&self) -> bool {
        self.faults.cuts.has_timed_cut_of_step()
            || self.faults.impaired.has_timed_one_of_step()
            || self.network.impaired.has_timed_one_of_step()
            || self.hosts.iter().any(|host| host.has_timed_fault(self.now))
    }

    /// Heals the links, makes links and disks fast, and ends all impairments. Nodes that are down or paused stay so.
    pub(crate) fn end_faults(&mut self) {
        (self.faults.healed_at, self.faults.absent) = (Some(self.now), None);
        self.hosts.iter_mut().for_each(Host::forget_downtime);
        self.faults.enacted.end_at(self.now);
        self.network.calm(timely(&self.plan));
        self.heal_all();
        self.client_machines().into_iter().for_each(|host| self.reconnect_peers(host));
    }

    /// Shortens every longer distance to this one, and removes the limits of bandwidth from links and disks.
    pub(crate) fn speed_up(&mut self, distance_max: Duration) {
        self.network.speed_up(distance_max);
        if self.disk_bandwidth.take().is_some() {
            self.hosts.iter_mut().for_each(|host| host.end_slow_sync(&mut self.queue, &self.plan, self.now));
        }
    }

    /// Tells the trace and the timeline of a change after the end of the faults.
    pub(crate) fn add_last_phase(&mut self, act: &Act) {
        self.faults.timeline.add_last_phase(self.now, act);
        self.note(|| act.clone());
    }

    /// Ends the faults that wait in one node, and continues it if it is paused.
    pub(crate) fn end_faults_of(&mut self, hooks: &mut impl Hooks, host: HostId) {
        self.hosts[host].dies_in_boot_after = None;
        self.resume(hooks, host);
        self.end_rare_pauses(host);
        self.end_no_ops(host);
        self.reconnect_peers(host);
    }

    /// Corrects the address that a node advertises from its next start on. Returns whether it was wrong.
    pub(crate) fn advertise_own_address(&mut self, host: HostId) -> bool {
        std::mem::replace(&mut self.hosts[host].addresses.advertised, Advertised::Own) != Advertised::Own
    }

    /// Gives a node all bootstrap servers from its next start on. Returns whether it was its own only one.
    pub(crate) fn list_all_bootstrap_servers(&mut self, host: HostId) -> bool {
        std::mem::take(&mut self.hosts[host].addresses.is_own_bootstrap)
    }

    /// Notes that a fault keeps this node away until the next [`Self::end_faults`].
    pub(crate) fn keep_away(&mut self, host: HostId) {
        self.faults.absent = Some(host);
    }

    /// Lets all later reads of disks be slow.
    pub(crate) fn slow_down_reads(&mut self) {
        self.faults.reads_slowly = true;
    }

    pub(super) fn heal_all(&mut self) {
        self.heal_links(|_, _| true);
        self.end_on_nodes(|_| true);
        self.end_on_links(|_| true);
        self.roster.nodes().for_each(|node| self.end_write_faults(node));
    }

    pub(super) fn heal_between(&mut self, [some, others]: &[Vec<HostId>; 2]) {
        let leads = |from, to| some.contains(&from) && others.contains(&to);
        self.heal_links(|from, to| leads(from, to) || leads(to, from));
        self.end_on_links(|held| leads(held.on.0, held.on.1) || leads(held.on.1, held.on.0));
    }

    pub(super) fn heal_nodes(&mut self, hosts: &[HostId]) {
        self.heal_links(|from, to| hosts.contains(&from) || hosts.contains(&to));
        self.end_on_nodes(|held| hosts.contains(&held.on));
        self.end_on_links(|held| hosts.contains(&held.on.0) || hosts.contains(&held.on.1));
    }
}
