//! Draws the damage of one `rot`: the file, and what happens to it.
//!
//! Only damage that Kafka's formats can reveal is drawn. A changed digit in `quorum-state`, `meta.properties` or the recovery point
//! gives another valid file.

use std::ops::Range;

use bytes::Bytes;

use crate::check::BatchMark;
use crate::ids::Offset;
use crate::log::checkpoint::{read_epochs, read_own_properties, write_epochs};
use crate::log::snapshot::Snapshot;
use crate::log::{EpochStart, FileName, FileRange, SnapshotId};
use crate::record::Batches;
use crate::sim::decide::Stream;
use crate::sim::disk::Disk;
use crate::sim::hosts::hidden_damage::{Harm, HarmKind};
use crate::sim::image::SECTOR_BYTES;
use crate::sim::monitor::marks::Marks;

/// A disk, and the part of its log that may be damaged.
pub(super) struct Victim<'a> {
    pub disk: &'a Disk,
    pub marks: &'a Marks,
    /// The number of batches, from the first on, whose damage the node must notice.
    pub batches: usize,
    /// The end of the committed records, which no truncation removes.
    pub committed_end: Offset,
    /// Whether the node goes on writing to these files.
    pub is_running: bool,
}

impl Victim<'_> {
    /// The damage of one fault. It is empty if the disk has nothing to damage.
    pub fn draw(&self, stream: &mut Stream) -> Vec<Harm> {
        let has_records = self.batches > self.marks.cleaned();
        if let Some(harm) = stream.chance(1, 3).then(|| self.other_file(stream)).flatten() {
            return vec![harm];
        }
        match self.marks.valid_snapshots().pop().filter(|_| !has_records || stream.chance(1, 3)) {
            Some(id) => vec![self.snapshot(id, stream)],
            None if has_records => {
                let mut harms = self.records(stream);
                if matches!(harms[0].file, FileName::Segment(_)) && stream.chance(1, 4) {
                    harms.extend(self.recovery_point(stream));
                }
                harms
            }
            None => Vec::new(),
        }
    }

    /// Damages the recovery point beside the records. That it is missing shows only once the node has stored the id of its log.
    fn recovery_point(&self, stream: &mut Stream) -> Option<Harm> {
        let is_missing = stream.chance(1, 2) && has_log_id(self.disk);
        let kind = if is_missing { HarmKind::Missing } else { garbled() };
        (!self.disk.content(FileName::RecoveryPoint).is_empty()).then_some(Harm { file: FileName::RecoveryPoint, kind })
    }

    /// Damages a file that is neither a segment nor a snapshot with records.
    fn other_file(&self, stream: &mut Stream) -> Option<Harm> {
        let is_settled = |file: &&FileName| match **file {
            FileName::Index(base) | FileName::TimeIndex(base) => {
                self.is_sealed(base) && !self.disk.content(**file).is_empty()
            }
            _ => false,
        };
        let indexes: Vec<FileName> = self.disk.names.keys().filter(is_settled).copied().collect();
        let file = match stream.index(10) {
            0..=3 if !indexes.is_empty() => indexes[stream.index(indexes.len())],
            0..=5 => FileName::LeaderEpochCheckpoint,
            6 => FileName::PartitionMetadata,
            7 => FileName::MetaProperties,
            8 => [FileName::QuorumState, FileName::RecoveryPoint][stream.index(2)],
            // Without a committed batch, only this file names the voters.
            _ if self.committed_end == Offset::ZERO => return None,
            _ => FileName::Snapshot(SnapshotId::BOOTSTRAP),
        };
        let content = Some(self.disk.content(file)).filter(|content| !content.is_empty())?;
        let at = stream.index(content.len());
        let kind = match (stream.index(6), file) {
            (0, _) => HarmKind::Missing,
            (1, _) => HarmKind::Unreadable { at },
            (2, FileName::Index(_) | FileName::TimeIndex(_) | FileName::Snapshot(_)) => HarmKind::Cut { length: at },
            (2, _) => HarmKind::Overwritten { at: 0, bytes: vec![0; content.len()] },
            (_, FileName::Index(_) | FileName::TimeIndex(_)) => flip(content, at, stream),
            // Cleaning may remove the batches that contradict a changed digit.
            (_, FileName::LeaderEpochCheckpoint) if self.is_running && !self.marks.keeps_log => garbled(),
            (_, FileName::LeaderEpochCheckpoint) => self.changed_digit(content, stream)?,
            (_, FileName::Snapshot(_)) => flip(content, content.len() - 1, stream),
            _ => HarmKind::Cut { length: 1 },
        };
        Some(Harm { file, kind })
    }

    /// Changes a digit of an epoch that has two committed batches. Those confirm each other.
    fn changed_digit(&self, text: &[u8], stream: &mut Stream) -> Option<HarmKind> {
        let (epochs, log) = (read_epochs(text).ok()?, self.marks.view().log);
        let has_two_batches = |entry: &&EpochStart| {
            let first = log.partition_point(|mark| mark.base < entry.start).max(self.marks.cleaned());
            log.get(first + 1).is_some_and(|second| second.epoch == entry.epoch && second.end <= self.committed_end)
        };
        let entries: Vec<&EpochStart> = epochs.entries().iter().filter(has_two_batches).collect();
        let entry = entries.get(stream.index(entries.len().max(1)))?;
        let line = format!("{} {}", entry.epoch, entry.start);
        let from = write_epochs(&epochs).find(&format!("\n{line}\n"))? + 1;
        // The start of an epoch before the log is not compared with any batch.
        let digits = if entry.start > self.disk.log_start() { line.len() } else { line.find(' ')? };
        let at = from + stream.index(digits);
        Some(HarmKind::Overwritten { at, bytes: vec![text.get(at)? ^ 1] })
    }

    fn snapshot(&self, id: SnapshotId, stream: &mut Stream) -> Harm {
        let file = FileName::Snapshot(id);
        let content = self.disk.content(file);
        let at = stream.index(content.len());
        let kind = match stream.index(5) {
            0 => HarmKind::Cut { length: at },
            1 => HarmKind::Missing,
            2 => HarmKind::Unreadable { at },
            3 => {
                let bytes = Bytes::copy_from_slice(content);
                let sizes: Vec<usize> = Batches::of(&bytes).map_while(Result::ok).map(|it| it.size_bytes()).collect();
                let from: usize = sizes[..at % sizes.len().max(1)].iter().sum();
                flip(content, from + at / 8 % UNCHECKED_BYTES, stream)
            }
            _ => flip(content, at, stream),
        };
        // No checksum covers the epoch of a batch, which no reader of a snapshot needs.
        if let HarmKind::Overwritten { at, ref bytes } = kind
            && Snapshot::parse(id, &[&content[..at], bytes, &content[at + 1..]].concat().into()).is_ok()
        {
            return Harm { file, kind: flip(content, content.len() - 1, stream) };
        }
        Harm { file, kind }
    }

    /// Damages a batch, or a file without which the node cannot vouch for its records or its votes.
    fn records(&self, stream: &mut Stream) -> Vec<Harm> {
        // Other nodes may lack the newest batches, so half of the time one of those is chosen.
        let least = if stream.chance(1, 2) { self.batches.saturating_sub(NEWEST) } else { 0 }.max(self.marks.cleaned());
        let index = stream.between(least as u64, self.batches as u64 - 1) as usize;
        let (segment, from, to) = self.marks.place(index);
        let (file, at) = (FileName::Segment(segment), from + stream.index(to - from));
        let (content, epoch) = (self.disk.content(file), self.marks.view().log[index].epoch.0);
        let with_epoch = |epoch: u32| HarmKind::Overwritten { at: from + 12, bytes: epoch.to_be_bytes().to_vec() };
        let missing = |file| Harm { file, kind: HarmKind::Missing };
        let may_shrink = !self.is_running || self.is_sealed(segment);
        let kind = match (stream.index(9), self.batch_before(index).and_then(|before| before.epoch.0.checked_sub(1))) {
            (1, _) if may_shrink => HarmKind::Cut { length: at },
            (2, _) if content[at] != 0 => {
                let sector = at / SECTOR_BYTES * SECTOR_BYTES;
                zeros(content, sector..(sector + SECTOR_BYTES).min(if self.is_running { to } else { content.len() }))
            }
            (3, _) if !self.is_running && segment == self.disk.log_start() => {
                let segments = self.disk.names.keys().filter(|file| matches!(file, FileName::Segment(_)));
                return segments.copied().map(missing).collect();
            }
            // Nothing shows that the first record of a log is missing, because Kafka's logs may begin at offset 1.
            (3, _) if may_shrink && (segment > Offset::ZERO || self.next_segment(segment) > Some(Offset(1))) => {
                HarmKind::Missing
            }
            // Only the batch before shows that the epoch falls, so no cleaning may remove that batch.
            (4, Some(lower)) if from > 0 || self.marks.keeps_log => {
                return vec![Harm { file, kind: with_epoch(lower) }, missing(FileName::LeaderEpochCheckpoint)];
            }
            (5, _) if !self.disk.content(FileName::RecoveryPoint).is_empty() => {
                return vec![Harm { file: FileName::RecoveryPoint, kind: garbled() }];
            }
            (6, _) => with_epoch(epoch + 1),
            (7, _) => return vec![missing(FileName::QuorumState)],
            (8, _) => HarmKind::Unreadable { at },
            // Half of the flips hit the few bytes that the checksum does not cover.
            _ if at.is_multiple_of(2) => flip(content, from + at / 2 % UNCHECKED_BYTES, stream),
            _ => flip(content, at, stream),
        };
        vec![Harm { file, kind }]
    }

    fn batch_before(&self, index: usize) -> Option<&BatchMark> {
        self.marks.view().log.get(index.checked_sub(1).filter(|before| *before >= self.marks.cleaned())?)
    }

    /// Whether no append or truncation will change this segment.
    fn is_sealed(&self, base: Offset) -> bool {
        let end = self.committed_end.min(self.marks.view().durable_end());
        self.next_segment(base).is_some_and(|next| next < end)
    }

    fn next_segment(&self, base: Offset) -> Option<Offset> {
        self.disk.names.keys().find_map(|file| match *file {
            FileName::Segment(next) if next > base => Some(next),
            _ => None,
        })
    }
}

/// Whether the `meta.properties` of this disk has the id of its log.
pub(super) fn has_log_id(disk: &Disk) -> bool {
    read_own_properties(&disk.read(FileRange { file: FileName::MetaProperties, at: 0, length: u64::MAX }))
        .log_id
        .is_some()
}

/// Makes a text file unreadable.
fn garbled() -> HarmKind {
    HarmKind::Overwritten { at: 0, bytes: b"rot".to_vec() }
}

fn flip(content: &[u8], at: usize, stream: &mut Stream) -> HarmKind {
    HarmKind::Overwritten { at, bytes: vec![content[at] ^ 1 << stream.index(8)] }
}

/// Zeros in this range, which has another byte. The damage begins and ends with a byte that changes.
fn zeros(content: &[u8], range: Range<usize>) -> HarmKind {
    let mut changed = range.filter(|&at| content[at] != 0);
    let at = changed.next().expect("invariant: a byte is not zero");
    HarmKind::Overwritten { at, bytes: vec![0; changed.next_back().unwrap_or(at) + 1 - at] }
}

/// The first bytes of a batch: its base offset, length, epoch and magic byte.
const UNCHECKED_BYTES: usize = 17;

/// The number of batches that count as the newest.
const NEWEST: usize = 8;
