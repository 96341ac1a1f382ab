//! The feature `members`: a core with its own messages and files changes its voters by entries of its log.
//!
//! Members that do not vote are observers. The operator names the new voters in a message of the
//! protocol. There are no directory ids, so no disk is replaced.

use serde::Deserialize;

use crate::check::{BatchMark, WrittenVoters};
use crate::digest::Digest;
use crate::ids::{ReplicaId, ReplicaKey};
use crate::raft::{Voter, VoterSet};
use crate::sim::HostId;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::hosts::config::listener;
use crate::sim::membership::Membership;
use crate::sim::roster::Roster;

/// The voters, and during a joint change the former ones.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Members {
    voters: Vec<u32>,
    #[serde(default)]
    outgoing: Vec<u32>,
}

/// All voters, and the two sets of a joint change.
pub(crate) type Sets = (VoterSet, Option<[VoterSet; 2]>);

impl Members {
    /// Adds its content to the checksum of an answer.
    pub(super) fn fold(&self, digest: &mut Digest) {
        let all = self.voters.iter().chain(&[u32::MAX]).chain(&self.outgoing);
        all.for_each(|node| digest.word(u64::from(*node)));
    }

    /// Whether the output names no node, as that of a node that has not joined yet.
    pub(crate) fn is_empty(&self) -> bool {
        self.voters.is_empty() && self.outgoing.is_empty()
    }

    /// The record of an entry that names the members; `None` in a static quorum.
    pub(crate) fn written(
        &self,
        membership: &Membership,
        roster: &Roster,
        batch: BatchMark,
    ) -> Result<Option<WrittenVoters>, Breach> {
        let Some((voters, joint)) = self.checked(membership, roster)? else { return Ok(None) };
        let (offset, epoch) = (batch.base, batch.epoch);
        Ok(Some(WrittenVoters { offset, epoch, batch, voters, joint, kraft_version: 0, begins_epoch: false }))
    }

    /// A core may repeat the voters of a static quorum, which changes nothing.
    pub(crate) fn checked(&self, membership: &Membership, roster: &Roster) -> Result<Option<Sets>, Breach> {
        let (Members { voters, outgoing }, nodes) = (self, roster.node_count());
        if !membership.changes_members() {
            let fixed = roster.voters();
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
}
