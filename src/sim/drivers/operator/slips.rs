//! A *slip* is a request of the operator that must change nothing: the dry run of an upgrade, or a change with a wrong id.
//!
//! In a scenario with `spot_checks`, a slip takes the place of some requests. The operator then repeats the request for its goal.

use crate::client::voter_changes::ChangeRequest;
use crate::ids::{ReplicaId, ReplicaKey};
use crate::sim::HostId;
use crate::sim::hosts::config::meta_of;
use crate::sim::world::World;

impl World<'_> {
    /// Draws whether this request is replaced, and by which one.
    pub(super) fn draw_slip(&mut self, request: &ChangeRequest) -> Option<ChangeRequest> {
        let is_on = self.plan.dense.spot_checks.is_some() && !self.ending.settle.has_begun();
        let slips = &mut self.operator.as_mut().filter(|_| is_on)?.slips;
        if !slips.chance(1, 5) {
            return None;
        }
        let other = HostId(slips.index(self.hosts.len()) as u32);
        // The directory of another node, or one that no disk has.
        let wrong = |id: ReplicaId| match other.0 == id.0 {
            true => ReplicaKey { id, directory: Some(meta_of(&self.plan, other, u64::MAX).directory_id) },
            false => ReplicaKey { id, ..self.hosts[other].key() },
        };
        Some(match request.clone() {
            ChangeRequest::Add { key, listeners } => ChangeRequest::Add { key: wrong(key.id), listeners },
            ChangeRequest::Remove { key } => ChangeRequest::Remove { key: wrong(key.id) },
            ChangeRequest::Upgrade { level, .. } => ChangeRequest::Upgrade { level, is_dry_run: true },
        })
    }
}
