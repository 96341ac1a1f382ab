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
use crate::sim::adapter_protocol::ForeignNodes;
use crate::sim::adapter_protocol::messages::{Format, Hello};

impl ForeignNodes<'_> {
    /// The text of the core that a node has at present, with its settings.
    pub(crate) fn core_text(&self, plan: &Plan, host: HostId) -> String {
        let later = plan.upgrade.as_ref().filter(|_| self.is_upgraded(host));
        later.map(|upgrade| upgrade.to.clone()).or_else(|| plan.core_of(host.0)).unwrap_or_default()
    }
}

/// Why one core cannot take over the nodes of another. An opaque format is understood by cores of the same name.
pub(super) fn refuse(earlier: &Hello, later: &Hello) -> Option<String> {
    let formats = [("files", earlier.files, later.files), ("messages", earlier.wire, later.wire)];
    let is_shared = |one: Format, other: Format| one == other && (one == Format::Kafka || earlier.name == later.name);
    let (what, ..) = formats.into_iter().find(|&(_, one, other)| !is_shared(one, other))?;
    Some(format!(
        "{} {} cannot be upgraded to {} {}, which does not understand its {what}: both must declare Kafka's format, or \
         an opaque one under the same name",
        earlier.name, earlier.version, later.name, later.version
    ))
}
