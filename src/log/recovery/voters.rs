//! The voters that the files name: whether the node is the only one, where the others are, and whether a cut removes a change.
//!
//! The configuration decides for a static quorum. In a dynamic quorum the newest record that lists the voters decides: a
//! KRAFT_VOTERS or a LEADER_CHANGE record. That record may lie behind damage, where the survey finds it.

use crate::ids::{Endpoint, Epoch, Offset, ReplicaId};
use crate::log::SnapshotId;
use crate::log::recovery::Recovery;
use crate::record::ControlRecord;
use crate::sort::Sort;

/// The newest list of voters in the records that recovery has read so far.
#[derive(Debug, Default)]
pub(super) struct VoterEvidence {
    /// Whether there is a KRAFT_VOTERS record.
    is_dynamic: bool,
    newest: Option<VoterList>,
    /// The address of each voter in any of these records, the newest last.
    pub endpoints: Vec<Endpoint>,
    /// Whether the caller only wants to read the directory, and takes other voters for granted.
    assumes_others: bool,
    /// Whether the remaining log names older voters than the damaged one did.
    pub are_older: bool,
}

/// The voters that one record lists.
#[derive(Debug)]
struct VoterList {
    /// The offset after the record, or the end of its snapshot.
    end: Offset,
    epoch: Epoch,
    voters: Vec<ReplicaId>,
}

impl VoterEvidence {
    /// Takes account of a record that ends at this offset.
    pub fn note(&mut self, end: Offset, epoch: Epoch, record: &ControlRecord) {
        let mut voters: Vec<ReplicaId> = match record {
            ControlRecord::Voters(voters) => {
                self.is_dynamic = true;
                for listener in voters.iter().filter_map(|voter| voter.endpoints.first()) {
                    self.endpoints.retain(|known| *known != listener.endpoint);
                    self.endpoints.push(listener.endpoint.clone());
                }
                voters.iter().map(|voter| voter.id).collect()
            }
            ControlRecord::LeaderChange { voters, .. } => voters.clone(),
            _ => return,
        };
        voters.sort_stable();
        if self.newest.as_ref().is_none_or(|newest| newest.end <= end) {
            self.newest = Some(VoterList { end, epoch, voters });
        }
    }
}

impl Recovery {
    /// Makes the recovery go on where that of the only voter refuses. Its repairs must not be carried out.
    pub(crate) fn assume_other_voters(&mut self) {
        self.voters.assumes_others = true;
    }

    /// Notes the voters that the bootstrap checkpoint, the newest snapshot and the valid part of the log list.
    pub(super) fn note_voters(&mut self) {
        let Some(search) = &self.search else { return };
        let newest = search.found.newest.iter().map(|newest| (newest.id, &newest.controls));
        for (id, controls) in [(SnapshotId::BOOTSTRAP, &search.found.bootstrap)].into_iter().chain(newest) {
            controls.iter().for_each(|record| self.voters.note(id.end, id.epoch, record));
        }
        for (offset, record) in &self.scan.controls {
            self.voters.note(*offset + 1, self.scan.epochs.epoch_at(*offset).unwrap_or_default(), record);
        }
    }

    /// Decides whether the remaining log lacks a change of voters. A node that led with the older voters would count a wrong majority.
    pub(super) fn judge_voters(&mut self) {
        if !self.is_dynamic() || self.recovering.is_none() && !self.is_loss_accepted {
            return;
        }
        let has_other_voters = !self.is_only_voter();
        let newest = self.voters.newest.take();
        self.note_voters();
        let remaining = std::mem::replace(&mut self.voters.newest, newest).map(|list| list.voters);
        let is_alone = remaining.as_ref().is_some_and(|voters| voters.len() == 1);
        let has_changed = remaining.as_ref() != self.voters.newest.as_ref().map(|list| &list.voters);
        let was_marked = self.texts.marker.is_some_and(|marker| marker.has_older_voters);
        self.voters.are_older = has_changed || was_marked || is_alone && has_other_voters;
    }

    /// Whether the files show a dynamic quorum.
    pub(super) fn is_dynamic(&self) -> bool {
        let is_written_so = self.texts.quorum.as_ref().is_some_and(|state| state.version > 0);
        self.search.is_some() && (self.voters.is_dynamic || is_written_so)
    }

    /// Whether the node knows of no other voter.
    pub(super) fn is_only_voter(&self) -> bool {
        if self.voters.assumes_others {
            return false;
        }
        let Some(own) = self.texts.meta.as_ref().map(|meta| meta.node_id).filter(|_| self.is_dynamic()) else {
            return self.options.is_only_voter;
        };
        // The recovery that wrote the marker knew of another voter, and may have cut the record that names it.
        if self.texts.marker.is_some() {
            return false;
        }
        let leader = self.texts.quorum.as_ref().and_then(|state| Some((state.leader?, state.epoch)));
        match &self.voters.newest {
            Some(list) => {
                let has_followed_since = leader.is_some_and(|(leader, epoch)| leader != own && epoch > list.epoch);
                list.voters == [own] && !has_followed_since
            }
            None => leader.is_some_and(|(leader, _)| leader == own),
        }
    }
}
