//! Chooses the core with which a node starts.
//!
//! [`crate::sim::adapter_protocol::upgrade`] describes the protocol.

use crate::sim::HostId;
use crate::sim::adapter_protocol::messages::Hello;
use crate::sim::cluster::Cluster;
use crate::time::Instant;

impl Cluster<'_> {
    /// Upgrades a node that restarts, if that is due. Returns the name of its core, unless the run has only one, and whether that
    /// core is new.
    pub(super) fn choose_core(&mut self, host: HostId) -> (Option<String>, bool) {
        let is_restart = self.hosts[host].starts > 0 && self.roster.members().any(|member| member == host);
        let is_due = self.plan.upgrade.as_ref().is_some_and(|upgrade| self.now >= Instant::ZERO + upgrade.after);
        let is_new = is_restart && is_due && self.foreign_nodes.upgrade(host);
        if is_new {
            self.monitor.run_judge_mut().note_upgrade(host);
        }
        let hello = self.foreign_nodes.hello(host).filter(|_| is_new || self.foreign_nodes.has_several_cores());
        (hello.map(|Hello { name, version, .. }| format!("{name} {version}")), is_new)
    }
}
