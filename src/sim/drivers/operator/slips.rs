//! A *slip* is a request of the operator that must change nothing: the dry run of an upgrade, or a change with a wrong id.
//!
//! In a scenario with `spot_checks`, a slip takes the place of some requests. The operator then repeats the request for its goal.

use crate::client::voter_changes::ChangeRequest;
use crate::ids::{ReplicaId, ReplicaKey};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::operator::Operator;
use crate::sim::hosts::config::meta_of;

impl Operator {
    /// Draws whether this request is replaced, and by which one.
    pub(super) fn draw_slip(&mut self, cluster: &Cluster<'_>, request: &ChangeRequest) -> Option<ChangeRequest> {
        let is_on = cluster.plan().dense.spot_checks.is_some() && !cluster.is_healed();
        let slips = &mut self.slips;
        if !is_on || !slips.chance(1, 5) {
            return None;
        }
        let other = HostId(slips.index(cluster.hosts().len()) as u32);
        // The directory of another node, or one that no disk has.
        let wrong = |id: ReplicaId| match other.0 == id.0 {
            true => ReplicaKey { id, directory: Some(meta_of(cluster.plan(), other, u64::MAX).directory_id) },
            false => ReplicaKey { id, ..cluster.hosts()[other].key() },
        };
        Some(match request.clone() {
            ChangeRequest::Add { key, listeners } => ChangeRequest::Add { key: wrong(key.id), listeners },
            ChangeRequest::Remove { key } => ChangeRequest::Remove { key: wrong(key.id) },
            ChangeRequest::Upgrade { level, .. } => ChangeRequest::Upgrade { level, is_dry_run: true },
        })
    }
}
