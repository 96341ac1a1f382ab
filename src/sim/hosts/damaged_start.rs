//! The start of a node whose files are damaged. The damage is written to the disk, so that its repair works on the real bytes, with
//! real power losses.
//!
//! The node says nothing to Raft meanwhile, and the judge keeps its view of the intact log. When the start goes on, the judge reads
//! the files anew, and so sees every batch that the node has lost or changed.

use std::collections::BTreeMap;
use std::ops::Range;

use bytes::Bytes;

use crate::check::MarkLog;
use crate::ids::Offset;
use crate::log::{FileName, FileOp};
use crate::record::{Batches, RecordBatch};
use crate::sim::disk::Disk;
use crate::sim::hosts::Host;
use crate::sim::hosts::hidden_damage::{Harm, HarmKind};

/// The state from the first start on a damaged disk until one goes on.
#[derive(Debug)]
pub(crate) struct DamagedStart {
    /// The disk without its damage.
    pub intact: Disk,
    pub harms: Vec<Harm>,
    /// The size of the disk.
    pub capacity_bytes: u64,
    /// Whether the node has written its recovery point, as it does before it cuts records that a peer has proved uncommitted.
    pub has_claimed_proof: bool,
}

impl Host {
    /// Writes the damage of all files that do not follow from the log. The disk has room for `spare_bytes` more than it usually does.
    pub(crate) fn begin_damaged_start(&mut self, committed: &MarkLog, spare_bytes: u64) {
        if self.damaged_start.is_some() {
            return;
        }
        // A killed process may have named a snapshot that the marks do not know yet.
        self.disk.write_back();
        self.marks.reread(&self.disk, committed);
        self.marks.is_held = true;
        let (intact, harms) = (self.disk.copy(&|_, _| true), self.harms().to_vec());
        let capacity_bytes = self.used_bytes() * 100 / FULL_PERCENT + spare_bytes;
        harms.iter().filter(|harm| !harm.is_derived()).for_each(|harm| harm.write_to(&mut self.disk));
        self.disk.write_back();
        // That file lists the former keys. Without it, the replacement of these keys is the operator's job, as after a wipe.
        if harms.iter().any(|harm| harm.file == FileName::MetaProperties) {
            self.identity.given_up.clear();
        }
        self.damaged_start = Some(Box::new(DamagedStart { intact, harms, capacity_bytes, has_claimed_proof: false }));
        self.retain_harms(|harm| harm.is_derived() || matches!(harm.kind, HarmKind::Unreadable { .. }));
    }

    /// The start goes on, and has not read the segments that begin in this range. Their damage is hidden again.
    pub(crate) fn end_damaged_start(&mut self, skipped: Range<Offset>) -> Option<Box<DamagedStart>> {
        let start = self.damaged_start.take()?;
        self.hidden_damage.harms.retain(Harm::is_derived);
        let (batches, bases) = (batches_of(&start.intact), Vec::from_iter(segments_of(&self.disk)));
        for pair in bases.windows(2).filter(|pair| skipped.contains(&pair[0])) {
            let (file, mut intact) = (FileName::Segment(pair[0]), Vec::new());
            batches.range(pair[0]..pair[1]).for_each(|(_, batch)| batch.copy_to(&mut intact));
            let harms = differences(file, self.disk.content(file), &intact);
            if batches.contains_key(&pair[0]) && !harms.is_empty() {
                let number = self.disk.names[&file];
                self.disk.files[number].settle(intact);
                self.hidden_damage.harms.extend(harms);
            }
        }
        self.disk.write_back();
        self.marks.is_held = false;
        Some(start)
    }

    /// The operator puts all files back as they were before their damage.
    pub(crate) fn restore_backup(&mut self) {
        if let Some(start) = self.damaged_start.take() {
            (self.disk, self.marks.is_held) = (start.intact, false);
        }
        self.retain_harms(|_| false);
    }

    /// The disk to which the marks refer.
    pub(crate) fn marked_disk(&self) -> &Disk {
        self.damaged_start.as_ref().map_or(&self.disk, |start| &start.intact)
    }

    /// The damage of that disk.
    pub(crate) fn marked_harms(&self) -> &[Harm] {
        self.damaged_start.as_ref().map_or(self.harms(), |start| &start.harms)
    }

    /// The size of all files together.
    pub(crate) fn used_bytes(&self) -> u64 {
        self.disk.listing().iter().map(|(_, length)| length).sum()
    }

    /// The size of the disk, if this operation of a repair does not fit.
    pub(crate) fn exceeded_capacity(&self, op: &FileOp) -> Option<u64> {
        let capacity_bytes = self.damaged_start.as_ref()?.capacity_bytes;
        (self.used_bytes() + self.disk.growth_by(op) > capacity_bytes).then_some(capacity_bytes)
    }
}

fn segments_of(disk: &Disk) -> impl Iterator<Item = Offset> {
    disk.names.keys().filter_map(|file| if let FileName::Segment(base) = file { Some(*base) } else { None })
}

fn batches_of(disk: &Disk) -> BTreeMap<Offset, RecordBatch> {
    let mut batches = BTreeMap::new();
    for base in segments_of(disk) {
        let bytes = Bytes::copy_from_slice(disk.content(FileName::Segment(base)));
        batches.extend(Batches::of(&bytes).map_while(Result::ok).map(|batch| (batch.base_offset(), batch)));
    }
    batches
}

/// The harms that turn the intact bytes into the real ones.
fn differences(file: FileName, real: &[u8], intact: &[u8]) -> Vec<Harm> {
    let wrong = Vec::from_iter((0..real.len().min(intact.len())).filter(|&at| real[at] != intact[at]));
    let runs = wrong.chunk_by(|at, next| at + 1 == *next);
    let changed = runs.map(|run| HarmKind::Overwritten { at: run[0], bytes: real[run[0]..][..run.len()].into() });
    let cut = (real.len() < intact.len()).then_some(HarmKind::Cut { length: real.len() });
    changed.chain(cut).map(|kind| Harm { file, kind }).collect()
}

/// How full a disk is when its damage is found. It has no room for a copy of its log.
const FULL_PERCENT: u64 = 56;
