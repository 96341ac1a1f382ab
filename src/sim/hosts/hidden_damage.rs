//! Damage that no start of the node has seen yet. The node's reads return it, while the disk keeps the intact bytes.
//!
//! The damage of a file ends when the node removes or replaces that file, or writes the intact bytes over it. A start gets the
//! [damaged bytes themselves](crate::sim::hosts::damaged_start).

use std::ops::Range;

use bytes::Bytes;

use crate::ids::Endpoint;
use crate::log::{FileName, FileOp, FileRange, Gone};
use crate::node::start::{Machine, ReadError};
use crate::sim::disk::Disk;
use crate::sim::hosts::Host;
use crate::sim::image::SECTOR_BYTES;

/// The damage of a disk.
#[derive(Clone, Debug, Default)]
pub(crate) struct HiddenDamage {
    pub harms: Vec<Harm>,
    /// Whether the node may be unable to know what it has acknowledged, or for whom it has voted (R11).
    pub may_cost_vote: bool,
}

/// The damage of one file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Harm {
    pub file: FileName,
    pub kind: HarmKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HarmKind {
    /// These bytes stand at this position, in the place of others.
    Overwritten {
        at: usize,
        bytes: Vec<u8>,
    },
    Cut {
        length: usize,
    },
    Missing,
    /// Each read of this byte fails.
    Unreadable {
        at: usize,
    },
}

impl Harm {
    /// The bytes of the file that a read cannot get right.
    pub fn wrong_bytes(&self) -> Range<usize> {
        match self.kind {
            HarmKind::Overwritten { at, ref bytes } => at..at + bytes.len(),
            HarmKind::Cut { length } => length..usize::MAX,
            HarmKind::Missing => 0..usize::MAX,
            HarmKind::Unreadable { at } => at..at + 1,
        }
    }

    /// The same for a start, which gives up the whole sector of an unreadable byte.
    pub fn lost_bytes(&self) -> Range<usize> {
        match self.kind {
            HarmKind::Unreadable { at } => at / SECTOR_BYTES * SECTOR_BYTES..(at + 1).next_multiple_of(SECTOR_BYTES),
            _ => self.wrong_bytes(),
        }
    }

    /// Whether the file follows from the log, so that its damage can cost no record.
    pub fn is_derived(&self) -> bool {
        use FileName::{Index, LeaderEpochCheckpoint, PartitionMetadata, TimeIndex};
        matches!(self.file, Index(_) | TimeIndex(_) | LeaderEpochCheckpoint | PartitionMetadata)
    }

    /// Whether a running node reads the file again.
    pub fn is_verified(&self) -> bool {
        match self.file {
            FileName::Snapshot(id) => id.end.0 > 0,
            file => matches!(file, FileName::Segment(_) | FileName::Index(_) | FileName::TimeIndex(_)),
        }
    }

    /// Whether a disk can have both. Only a segment has room for several, and a file that has lost its end has no other.
    pub fn may_stand_beside(&self, other: &Harm) -> bool {
        let is_partial = |harm: &Harm| harm.wrong_bytes().end < usize::MAX;
        self.file != other.file || matches!(self.file, FileName::Segment(_)) && is_partial(self) && is_partial(other)
    }

    fn touches(&self, range: FileRange) -> bool {
        let wrong = self.wrong_bytes();
        range.file == self.file
            && (wrong.start as u64) < range.at.saturating_add(range.length)
            && range.at < wrong.end as u64
    }

    /// The result of a read that would return these bytes from this position on. `None` if the read fails.
    fn distort(&self, from: usize, mut read: Vec<u8>) -> Option<Vec<u8>> {
        match self.kind {
            HarmKind::Overwritten { at, ref bytes } => {
                for (position, byte) in (at..).zip(bytes).filter(|(position, _)| *position >= from) {
                    read.get_mut(position - from).into_iter().for_each(|place| *place = *byte);
                }
            }
            HarmKind::Cut { length } => read.truncate(length.saturating_sub(from)),
            HarmKind::Missing => read.clear(),
            HarmKind::Unreadable { .. } => return None,
        }
        Some(read)
    }

    /// Writes the damage to the cache and to the platter. The caller makes the names durable.
    pub fn write_to(&self, disk: &mut Disk) {
        let Some(&number) = disk.names.get(&self.file) else { return };
        let mut damaged = disk.files[number].cache.clone();
        match self.kind {
            HarmKind::Unreadable { at } => damaged.get_mut(at).into_iter().for_each(|byte| *byte = !*byte),
            _ => damaged = self.distort(0, damaged).unwrap_or_default(),
        }
        disk.files[number].settle(damaged);
        if self.kind == HarmKind::Missing {
            disk.names.remove(&self.file);
        }
    }

    fn is_ended_by(&self, op: &FileOp) -> bool {
        match *op {
            FileOp::Remove { file } | FileOp::Rename { to: file, .. } => file == self.file,
            FileOp::Write { file, .. } => file == self.file && self.is_derived(),
            FileOp::Truncate { file, length } => file == self.file && length as usize <= self.wrong_bytes().start,
            _ => false,
        }
    }
}

impl Harm {
    /// The damage that is left when the intact bytes of this range are written. The intact file is `length` bytes long.
    fn without(&self, written: &Range<usize>, length: usize) -> Vec<Harm> {
        let wrong = self.wrong_bytes();
        let kinds = match self.kind {
            _ if wrong.end <= written.start || written.end <= wrong.start => vec![self.kind.clone()],
            HarmKind::Unreadable { .. } => Vec::new(),
            HarmKind::Overwritten { at, ref bytes } => {
                let parts = [at..written.start, written.end..wrong.end].into_iter().filter(|part| !part.is_empty());
                parts
                    .map(|part| HarmKind::Overwritten {
                        at: part.start,
                        bytes: bytes[part.start - at..part.end - at].into(),
                    })
                    .collect()
            }
            HarmKind::Cut { .. } | HarmKind::Missing => {
                let gap = written.start.saturating_sub(wrong.start);
                let gap = (gap > 0).then(|| HarmKind::Overwritten { at: wrong.start, bytes: vec![0; gap] });
                gap.into_iter().chain((written.end < length).then_some(HarmKind::Cut { length: written.end })).collect()
            }
        };
        kinds.into_iter().map(|kind| Harm { file: self.file, kind }).collect()
    }
}

impl Host {
    /// The damaged files that no start has seen.
    pub(crate) fn harms(&self) -> &[Harm] {
        &self.hidden_damage.harms
    }

    /// Whether a fault has damaged a file, and the node has not dealt with that yet.
    pub(crate) fn is_harmed(&self) -> bool {
        !self.harms().is_empty() || self.damaged_start.is_some()
    }

    /// Keeps the damage of these files alone.
    pub(crate) fn retain_harms(&mut self, is_kept: impl Fn(&Harm) -> bool) {
        self.hidden_damage.harms.retain(is_kept);
        self.hidden_damage.may_cost_vote &= self.is_harmed();
    }

    /// Ends the damage that this operation removes or replaces.
    pub(crate) fn follow_harms(&mut self, op: &FileOp) {
        self.retain_harms(|harm| !harm.is_ended_by(op));
        if let FileOp::Write { file: file @ FileName::Segment(_), at, ref bytes } = *op {
            let written = at as usize..at as usize + bytes.iter().map(Bytes::len).sum::<usize>();
            let length = self.disk.content(file).iter().rposition(|byte| *byte != 0).map_or(0, |last| last + 1);
            let left =
                |harm: &Harm| if harm.file == file { harm.without(&written, length) } else { vec![harm.clone()] };
            self.hidden_damage.harms = self.harms().iter().flat_map(left).collect();
            self.retain_harms(|_| true);
        }
    }

    /// Whether the running node writes intact bytes of a segment again. Such a write changes only the damage.
    pub(crate) fn is_patch(&self, op: &FileOp) -> bool {
        let FileOp::Write { file: file @ FileName::Segment(_), at, ref bytes } = *op else { return false };
        let ([bytes], true) = (&bytes[..], self.has_had_damage && self.node().is_some()) else { return false };
        let is_batch = bytes.iter().any(|byte| *byte != 0);
        is_batch && self.disk.content(file).get(at as usize..).is_some_and(|intact| intact.starts_with(bytes))
    }

    /// The result of a read of the running node. The server reports a read that fails as one of a missing file, too.
    pub(crate) fn load(&self, range: FileRange) -> Result<Bytes, Gone> {
        let sound = self.disk.load(range)?;
        let is_missing = self.harms().contains(&Harm { file: range.file, kind: HarmKind::Missing });
        self.distorted(range, sound).filter(|_| !is_missing).ok_or(Gone)
    }

    /// The result of a read of these intact bytes; `None` if it fails.
    fn distorted(&self, range: FileRange, sound: Bytes) -> Option<Bytes> {
        let mut harms = self.harms().iter().filter(|harm| harm.touches(range));
        harms.try_fold(sound, |read, harm| harm.distort(range.at as usize, read.into()).map(Bytes::from))
    }
}

/// A host as the start of its node sees it.
#[derive(Debug)]
pub(crate) struct SimulatedMachine<'a>(pub &'a Host);

impl SimulatedMachine<'_> {
    /// The files, and their lengths.
    pub fn listing(&self) -> Vec<(FileName, u64)> {
        let mut files = self.0.disk.listing();
        for harm in self.0.harms() {
            let Some(index) = files.iter().position(|(file, _)| *file == harm.file) else { continue };
            match harm.kind {
                HarmKind::Missing => drop(files.remove(index)),
                HarmKind::Cut { length } => files[index].1 = files[index].1.min(length as u64),
                HarmKind::Overwritten { .. } | HarmKind::Unreadable { .. } => {}
            }
        }
        files
    }
}

impl Machine for SimulatedMachine<'_> {
    fn read(&mut self, range: FileRange) -> Result<Bytes, ReadError> {
        let failure =
            || ReadError { words: format!("cannot read {}: Input/output error", range.file), is_damage: true };
        self.0.distorted(range, self.0.disk.read(range)).ok_or_else(failure)
    }

    fn has_file(&self, _: &str) -> bool {
        false
    }

    fn resolves(&self, _: &Endpoint) -> bool {
        true
    }
}
