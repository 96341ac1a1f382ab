//! The fault `rot` at a whole server: after a power loss, a byte of one file is changed, or a file has lost its end.
//!
//! The simulator cannot see when a server has repaired the damage. So a node counts as damaged for the rest of the run, and the
//! damaged nodes stay a minority. Such a node may refuse to start, crash, and refuse requests. Its answers must be right.

use crate::sim::HostId;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::file_damage::KINDS;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::{Cluster, Hooks};

impl Cluster<'_> {
    /// Whether a running server may get damage. If members change, the damaged ones could become a majority later.
    pub(in crate::sim::cluster) fn may_damage_server(&self, host: HostId) -> bool {
        let is_damaged = |node: &&HostId| **node == host || self.servers().node(**node).is_damaged;
        let is_minority = self.roster.voters().iter().filter(is_damaged).count() <= self.roster.minority();
        self.hosts[host].is_started() && (self.plan.beyond_budget || (is_minority && !self.plan.may_change_voters()))
    }

    /// Damages a file of a server that has just lost power. A server that claims to notice nothing gets both kinds.
    pub(in crate::sim::cluster) fn damage_server(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let claims_none = KINDS.iter().all(|(feature, _)| !self.foreign_nodes.has_feature(host, *feature));
        let is_on = |(feature, _): &(Feature, _)| claims_none || self.foreign_nodes.has_feature(host, *feature);
        let kinds = Vec::from_iter(KINDS.into_iter().filter(is_on));
        let state = &mut self.hosts[host];
        let (_, kind) = kinds[state.stream.index(kinds.len())];
        if let Some(what) = state.disk.tree.as_mut().and_then(|tree| tree.damage(kind, &mut state.stream)) {
            self.inject(hooks, Source::Machine, Effect::DamageFile { host, what });
        }
    }
}
