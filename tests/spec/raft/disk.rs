//! One replica's disk in a script: what was handed over, and what of it is done.

use std::collections::VecDeque;

use kraftbed::ids::{DirectoryId, Epoch, Offset, ReplicaId};
use kraftbed::internal::log::EpochIndex;
use kraftbed::log::OwnProperties;
use kraftbed::log::SnapshotSettings;
use kraftbed::log::{DiskOp, DiskSeq, EpochStart, MetaProperties, QuorumState, Recovered};
use kraftbed::record::{ControlRecord, RecordBatch};

/// What lies on a disk.
#[derive(Clone, Debug, Default)]
pub struct Image {
    pub quorum: Option<QuorumState>,
    pub batches: Vec<RecordBatch>,
    pub recovery_point: Offset,
    /// The end of the committed records that is stored with the recovery point.
    pub committed: Offset,
    pub recovering: Option<Epoch>,
    /// `None` until the replica has written `meta.properties`.
    pub directory_id: Option<DirectoryId>,
    /// The lines of that file with the id of the log, and with former directory ids.
    pub own: OwnProperties,
}

/// A disk with operations under way.
#[derive(Debug, Default)]
pub struct Disk {
    /// As of the last operation handed over.
    pub cache: Image,
    /// As of the last operation done.
    pub platter: Image,
    pub under_way: VecDeque<(DiskSeq, Write)>,
}

/// An operation that has a completion.
#[derive(Debug)]
pub enum Write {
    /// With the end of the committed records at its emission.
    Log(DiskOp, Offset),
    Meta(DirectoryId, OwnProperties),
}

impl Image {
    fn apply(&mut self, write: &Write) {
        let (op, committed) = match write {
            Write::Log(op, committed) => (op, *committed),
            Write::Meta(directory_id, own) => {
                (self.directory_id, self.own) = (Some(*directory_id), own.clone());
                return;
            }
        };
        match op {
            DiskOp::Adopt | DiskOp::Close => {}
            DiskOp::Append { batches, .. } => self.batches.extend(batches.iter().cloned()),
            DiskOp::Truncate { end, .. } => {
                self.batches.retain(|batch| batch.end() <= *end);
                self.set_recovery_point(self.recovery_point.min(*end), self.committed);
            }
            DiskOp::QuorumState(state) => self.quorum = Some(state.clone()),
            DiskOp::Recovering(marker) => self.recovering = *marker,
            DiskOp::RecoveryPoint(point) => self.set_recovery_point(*point, committed),
            other => unreachable!("the test does not know {other:?}"),
        }
    }

    fn set_recovery_point(&mut self, point: Offset, committed: Offset) {
        (self.recovery_point, self.committed) = (point, committed.min(point));
    }

    pub fn end(&self) -> Offset {
        self.batches.last().map_or(Offset::ZERO, RecordBatch::end)
    }

    /// What recovery would find, with this many batches in memory.
    pub fn recover(&self, id: ReplicaId, tail_batches: usize) -> Recovered {
        let directory_id = self.directory_id.unwrap_or(directory(id));
        let meta = MetaProperties { cluster_id: "scripts".into(), node_id: id, directory_id };
        let mut recovered = Recovered::empty(meta, SnapshotSettings::default());
        let mut entries: Vec<EpochStart> = Vec::new();
        for batch in &self.batches {
            if entries.last().is_none_or(|last| last.epoch < batch.leader_epoch()) {
                entries.push(EpochStart { epoch: batch.leader_epoch(), start: batch.base_offset() });
            }
            recovered.producers.record(batch);
            recovered.snapshots.beginning.add(batch);
            if batch.is_control() {
                let records = ControlRecord::parse_batch(batch).expect("control records");
                recovered.controls.extend((batch.base_offset().0..).map(Offset).zip(records));
            }
        }
        let (cold, tail) = self.batches.split_at(self.batches.len().saturating_sub(tail_batches));
        (recovered.cold, recovered.tail) = (cold.iter().map(RecordBatch::base_offset).collect(), tail.to_vec());
        (recovered.quorum, recovered.recovering) = (self.quorum.clone(), self.recovering);
        (recovered.flushed, recovered.end) = (self.recovery_point.min(self.end()), self.end());
        recovered.epochs = EpochIndex::from_entries(entries).expect("epochs ascend");
        let found = &mut recovered.snapshots;
        (found.own, found.committed) = (self.own.clone(), self.committed.min(self.end()));
        // The start of a node stores the id of a log that has a client's record.
        if found.beginning.writer.is_some() {
            found.own.log_id = found.beginning.id;
        }
        recovered
    }
}

impl Disk {
    /// The disk of a voter that somebody vouches for.
    pub fn of_new_voter() -> Disk {
        let platter = Image { quorum: Some(QuorumState::NEW_VOTER), ..Image::default() };
        Disk { cache: platter.clone(), platter, under_way: VecDeque::new() }
    }

    pub fn submit(&mut self, seq: DiskSeq, write: Write) {
        self.cache.apply(&write);
        self.under_way.push_back((seq, write));
    }

    /// A raise has no completion, and is durable at once here.
    pub fn raise_recovery_point(&mut self, point: Offset, committed: Offset) {
        self.cache.set_recovery_point(point, committed);
        self.platter.set_recovery_point(point, committed);
    }

    pub fn complete_next(&mut self) -> Option<DiskSeq> {
        let (seq, op) = self.under_way.pop_front()?;
        self.platter.apply(&op);
        Some(seq)
    }

    /// Power loss: what was not done is gone.
    pub fn lose_power(&mut self) {
        self.under_way.clear();
        self.cache = self.platter.clone();
    }

    /// The process is gone, and the file that knows its votes.
    pub fn lose_quorum_state(&mut self) {
        self.lose_power();
        self.platter.quorum = None;
    }

    /// The process is gone, the page cache is not.
    pub fn lose_process(&mut self) {
        self.under_way.clear();
        self.platter = self.cache.clone();
    }
}

pub fn directory(id: ReplicaId) -> DirectoryId {
    DirectoryId([id.0 as u8; 16])
}
