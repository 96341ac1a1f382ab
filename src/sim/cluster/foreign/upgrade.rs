//! Upgrades: a foreign node comes back from a restart with the later core of its scenario, and keeps its disk.
//!
//! A node never goes back. Evidence and faults are those that both cores have, for the whole run.
//!
//! - Both cores must declare the same `files` and the same `wire`. If one of these is `opaque`, they must have the same
//!   `name` too.
//! - Each core has its own `+` words, and both get the scenario's `core_settings` and all workarounds.
//! - A violation counts as known only by the list of the core that the accused node had at that time.

use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::foreign::ForeignNodes;
use crate::sim::foreign::messages::{Format, Hello};
use crate::time::Instant;

impl ForeignNodes<'_> {
    /// The text of the core that a node has at present, with its settings.
    pub(super) fn core_text<'p>(&self, plan: &'p Plan, host: HostId) -> &'p str {
        let later = plan.upgrade.as_ref().filter(|_| self.is_upgraded(host));
        later.map(|upgrade| &upgrade.to).or(plan.cores.get(&host.0)).map_or("", String::as_str)
    }
}

impl Cluster<'_> {
    /// Gives a node that is about to start the later core, if that is due. Returns the words with which the trace
    /// names the node's core; they are empty if the run has only one.
    pub(super) fn choose_core(&mut self, host: HostId) -> String {
        let is_restart = self.hosts[host].starts > 0;
        let is_due = self.plan.upgrade.as_ref().is_some_and(|upgrade| self.now >= Instant::ZERO + upgrade.after);
        let is_new = is_restart && is_due && self.foreign_nodes.upgrade(host);
        if is_new {
            self.monitor.run_judge.note_upgrade(host);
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

/// Why one core cannot take over the nodes of another. An opaque format is understood by cores of the same name.
pub(crate) fn refuse(earlier: &Hello, later: &Hello) -> Option<String> {
    let formats = [("files", earlier.files, later.files), ("messages", earlier.wire, later.wire)];
    let is_shared = |one: Format, other: Format| one == other && (one == Format::Kafka || earlier.name == later.name);
    let (what, ..) = formats.into_iter().find(|&(_, one, other)| !is_shared(one, other))?;
    Some(format!(
        "{} {} cannot be upgraded to {} {}, which does not understand its {what}: both must declare Kafka's format, or \
         an opaque one under the same name",
        earlier.name, earlier.version, later.name, later.version
    ))
}
