//! Decides whether the node is the only voter. Such a node must not cut its log, because no leader can give the records back.
//!
//! The configuration decides for a static quorum. In a dynamic quorum the newest record that lists the voters decides: a
//! KRAFT_VOTERS or a LEADER_CHANGE record. That record may lie behind the damage, so a [`Survey`] reads the rest of the files.

use bytes::{Buf, Bytes};

use crate::ids::{Epoch, Offset, ReplicaId};
use crate::log::recovery::{Phase, Recovery};
use crate::log::{FileName, FileRange, SnapshotId};
use crate::plant::Plant;
use crate::record::{ControlRecord, HEADER_BYTES, RecordBatch};
use crate::sort::Sort;

/// The newest list of voters in the records that recovery has read so far.
#[derive(Debug, Default)]
pub(super) struct VoterEvidence {
    /// Whether there is a KRAFT_VOTERS record.
    is_dynamic: bool,
    newest: Option<VoterList>,
    is_surveyed: bool,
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
    fn note(&mut self, end: Offset, epoch: Epoch, record: &ControlRecord) {
        let mut voters: Vec<ReplicaId> = match record {
            ControlRecord::Voters(voters) => {
                self.is_dynamic = true;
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

/// Searches damaged files for intact control batches. After bytes that are no batch, it tries each later position.
#[derive(Debug)]
pub(super) struct Survey {
    /// The parts of files that are left, the next one last.
    unread: Vec<FileRange>,
}

impl Survey {
    /// Takes the bytes of the last requested range, and requests the next one.
    pub fn next(&mut self, supplied: Option<Bytes>, evidence: &mut VoterEvidence) -> Option<FileRange> {
        if let Some(bytes) = supplied {
            let rest = self.unread.pop().expect("invariant: the bytes of a file that was asked for");
            let is_last = (bytes.len() as u64) < WINDOW_BYTES || rest.length <= WINDOW_BYTES;
            // A batch that begins in the first half of the window ends in the window.
            let until = if is_last { bytes.len() } else { bytes.len() / 2 };
            let searched = search(rest.file, &bytes, until, evidence) as u64;
            if !is_last {
                self.unread.push(FileRange { at: rest.at + searched, length: rest.length - searched, ..rest });
            }
        }
        self.unread.last().map(|rest| FileRange { length: rest.length.min(WINDOW_BYTES), ..*rest })
    }
}

/// Notes the control batches that begin before `until`. Returns the position at which the search must go on.
fn search(file: FileName, bytes: &Bytes, until: usize, evidence: &mut VoterEvidence) -> usize {
    let mut at = 0;
    while at < until {
        let Some(batch) = batch_at(bytes, at) else {
            at += 1;
            continue;
        };
        let (end, epoch) = match file {
            FileName::Snapshot(id) => (id.end, id.epoch),
            _ => (batch.end(), batch.leader_epoch()),
        };
        if batch.is_control() {
            let records = ControlRecord::parse_batch(&batch).unwrap_or_default();
            records.iter().for_each(|record| evidence.note(end, epoch, record));
        }
        at += batch.size_bytes();
    }
    at
}

fn batch_at(bytes: &Bytes, at: usize) -> Option<RecordBatch> {
    let header = bytes.get(at..at + HEADER_BYTES)?;
    let (length, magic) = ((&header[8..12]).get_u32() as usize, header[16]);
    let may_be_batch = magic == 2 && length <= bytes.len() - at;
    may_be_batch.then(|| RecordBatch::parse_from(bytes, at).ok()).flatten()
}

impl Recovery {
    /// Makes the recovery go on where that of the only voter refuses. Its repairs must not be carried out.
    pub(crate) fn assume_other_voters(&mut self) {
        self.voters.assumes_others = true;
    }

    /// Whether [`Recovery::assume_other_voters`] was called.
    pub(crate) fn assumes_other_voters(&self) -> bool {
        self.voters.assumes_others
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

    /// Begins the survey after the first scan, if a snapshot or synced records may be damaged. Returns whether it has.
    pub(super) fn begins_survey(&mut self) -> bool {
        if self.search.is_none() || std::mem::replace(&mut self.voters.is_surveyed, true) {
            return false;
        }
        let is_loss = self.texts.synced.point().is_none_or(|point| self.scan.end() < point);
        let segments = self.scan.cuts(&self.files).into_iter().filter(|_| is_loss).map(|cut| (cut.file, cut.at));
        let snapshots = self.discarded().iter().map(|damaged| (damaged.file, 0));
        let rest = |(file, at): (FileName, u64)| {
            let length = self.files.get(&file).map_or(0, |length| length.saturating_sub(at));
            FileRange { file, at, length }
        };
        let unread: Vec<FileRange> = segments.chain(snapshots).map(rest).rev().collect();
        self.phase = Phase::Survey(Survey { unread });
        true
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
        if self.texts.marker.is_some() || self.plants().contains(Plant::OnlyVoterCutsLog) {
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

/// The bytes of one read: twice the largest batch of a client.
const WINDOW_BYTES: u64 = 18 << 20;
