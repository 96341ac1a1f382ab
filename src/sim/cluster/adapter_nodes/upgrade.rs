//! Chooses the core with which a node starts.
//!
//! [`crate::sim::adapter_protocol::upgrade`] describes the protocol.

use crate::sim::HostId;
use crate::sim::adapter_protocol::messages::Hello;
use crate::sim::cluster::Cluster;
use crate::time::Instant;

impl Cluster<'_> {
    /// Gives a node that is about to start the later core, if that is due. Returns the words with which the trace
    /// names the node's core; they are empty if the run has only one.
    pub(super) fn choose_core(&mut self, host: HostId) -> String {
        let is_restart = self.hosts[host].starts > 0 && self.roster.members().any(|member| member == host);
        let is_due = self.plan.upgrade.as_ref().is_some_and(|upgrade| self.now >= Instant::ZERO + upgrade.after);
        let is_new = is_restart && is_due && self.foreign_nodes.upgrade(host);
        if is_new {
            self.monitor.run_judge_mut().note_upgrade(host);
        }
        match self.foreign_nodes.hello(host) {
            Some(Hello { name, version, .. }) if is_new => format!("upgraded to {name} {version}, "),
            Some(Hello { name, version, .. }) if self.foreign_nodes.has_several_cores() => {
                format!("as {name} {version}, ")
            }
            _ => String::new(),
        }
    }
}
