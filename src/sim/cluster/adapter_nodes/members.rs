//! Follows the members that another core reports.
//!
//! [`crate::sim::adapter_protocol::members`] describes the protocol.

use crate::ids::Offset;
use crate::sim::HostId;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::members::{Members, Sets};
use crate::sim::cluster::Cluster;
use crate::sim::roster::Roster;

impl Cluster<'_> {
    /// Handles the output `members`.
    pub(super) fn on_members(&mut self, host: HostId, members: &Members) -> Result<(), Breach> {
        let may_join = self.membership.changes_members() && self.foreign_nodes.has_feature(host, Feature::Joins);
        let has_none = may_join && members.is_empty();
        let sets = if has_none { Some(Sets::default()) } else { members.checked(&self.membership, &self.roster)? };
        let Some((all, joint)) = sets else { return Ok(()) };
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.voters.members = joint.map_or_else(|| vec![all.clone()], Vec::from);
            (node.voters.keys.voters, node.voters.has_unjudged_voters) = (all, true);
        }
        Ok(())
    }

    /// Tells the judge how far a node has applied its log, if its voters follow that.
    pub(super) fn members_follow(&mut self, host: HostId, applied: Offset) {
        if !self.membership.changes_members() || !self.foreign_nodes.has_feature(host, Feature::MembersWhenApplied) {
            return;
        }
        self.monitor.run_judge_mut().on_members_applied(host, applied);
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.voters.has_unjudged_voters = true;
        }
    }

    /// Whether the node is in neither list of `start`.
    pub(super) fn begins_outside(&self, host: HostId) -> bool {
        self.membership.has_joins() && !Roster::initial(&self.plan).is_voter(host)
    }
}
