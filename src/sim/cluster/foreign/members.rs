//! The feature `members`: a core with its own messages and files changes its voters by entries of its log.
//!
//! Members that do not vote are observers. The operator names the new voters in a message of the
//! protocol. There are no directory ids, so no disk is replaced.

use serde::Deserialize;

use crate::check::{BatchMark, WrittenVoters};
use crate::digest::Digest;
use crate::ids::{Offset, ReplicaId, ReplicaKey};
use crate::raft::{Voter, VoterSet};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::foreign::Rule;
use crate::sim::foreign::features::Feature;
use crate::sim::foreign::host::Breach;
use crate::sim::hosts::config::listener;
use crate::sim::roster::Roster;

/// The voters, and during a joint change the former ones.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Members {
    voters: Vec<u32>,
    #[serde(default)]
    outgoing: Vec<u32>,
}

/// All voters, and the two sets of a joint change.
type Sets = (VoterSet, Option<[VoterSet; 2]>);

impl Members {
    /// Adds its content to the checksum of an answer.
    pub(crate) fn fold(&self, digest: &mut Digest) {
        let all = self.voters.iter().chain(&[u32::MAX]).chain(&self.outgoing);
        all.for_each(|node| digest.word(u64::from(*node)));
    }
}

impl Cluster<'_> {
    /// Handles the output `members`.
    pub(super) fn on_members(&mut self, host: HostId, members: &Members) -> Result<(), Breach> {
        let may_join = self.membership.changes_members() && self.foreign_nodes.has_feature(host, Feature::Joins);
        let has_none = may_join && members.voters.is_empty() && members.outgoing.is_empty();
        let sets = if has_none { Some(Sets::default()) } else { self.checked_members(members)? };
        let Some((all, joint)) = sets else { return Ok(()) };
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.members = joint.map_or_else(|| vec![all.clone()], Vec::from);
            (node.keys.voters, node.has_unjudged_voters) = (all, true);
        }
        Ok(())
    }

    /// The record of an entry that names the members; `None` in a static quorum.
    pub(super) fn written_members(&self, members: &Members, batch: BatchMark) -> Result<Option<WrittenVoters>, Breach> {
        let Some((voters, joint)) = self.checked_members(members)? else { return Ok(None) };
        let (offset, epoch) = (batch.base, batch.epoch);
        Ok(Some(WrittenVoters { offset, epoch, batch, voters, joint, kraft_version: 0, begins_epoch: false }))
    }

    /// Tells the judge how far a node has applied its log, if its voters follow that.
    pub(super) fn members_follow(&mut self, host: HostId, applied: Offset) {
        if !self.membership.changes_members() || !self.foreign_nodes.has_feature(host, Feature::MembersWhenApplied) {
            return;
        }
        self.monitor.ledger_mut().enter_applied(host.index(), applied);
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.has_unjudged_voters = true;
        }
    }

    /// A core may repeat the voters of a static quorum, which changes nothing.
    fn checked_members(&self, members: &Members) -> Result<Option<Sets>, Breach> {
        let (Members { voters, outgoing }, nodes) = (members, self.hosts.len());
        if !self.membership.changes_members() {
            let fixed = self.roster.voters();
            if outgoing.is_empty() && voters.len() == fixed.len() && fixed.iter().all(|it| voters.contains(&it.0)) {
                return Ok(None);
            }
            let what = format!("an output changes the voters to {voters:?}, but `start` has no setting `members`");
            return Err((Rule::ValidJson, what));
        }
        if voters.is_empty() || voters.iter().chain(outgoing).any(|node| *node as usize >= nodes) {
            return Err((Rule::ReferencesExist, format!("the voters must be one or more of the nodes below {nodes}")));
        }
        let set = |is_voter: &dyn Fn(&u32) -> bool| {
            let voter = |id| Voter { key: ReplicaKey::of(ReplicaId(id)), endpoints: vec![listener(HostId(id))] };
            VoterSet::new((0..nodes as u32).filter(is_voter).map(voter).collect())
        };
        let joint = (!outgoing.is_empty()).then(|| [voters, outgoing].map(|half| set(&|node| half.contains(node))));
        Ok(Some((set(&|node| voters.contains(node) || outgoing.contains(node)), joint)))
    }

    /// Whether the node is in neither list of `start`.
    pub(super) fn begins_outside(&self, host: HostId) -> bool {
        self.membership.has_joins() && !Roster::initial(&self.plan).is_voter(host)
    }
}
