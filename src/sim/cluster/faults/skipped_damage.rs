//! Rot in a part of a segment that recovery does not read. The node must find it while it runs.
//!
//! Only the reads of the running node return the damaged bytes, so the judge still reads the whole log. The damage ends when the node
//! removes the segment or its `.timeindex`, when a recovery reads that place after all, and with the faults.

use bytes::Bytes;

use crate::check::event::ObservedEvent;
use crate::ids::Offset;
use crate::log::{FileName, FileOp, FileRange, Gone};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::disk::Disk;
use crate::sim::hosts::Host;
use crate::sim::monitor::marks::DamagePoint;

#[derive(Debug)]
pub(crate) struct SkippedDamage {
    pub point: DamagePoint,
    /// The segment as reads return it.
    pub bytes: Bytes,
}

/// Whether a recovery with a snapshot up to `covered` would skip this place: it reads such a segment from its last index entry on.
pub(super) fn is_skipped(disk: &Disk, DamagePoint { segment, at }: DamagePoint, covered: Offset) -> bool {
    let index = disk.read(FileRange { file: FileName::Index(segment), at: 0, length: u64::MAX });
    let is_next = |file: &FileName| matches!(*file, FileName::Segment(base) if segment < base && base < covered);
    index.last_chunk().is_some_and(|position| at < u32::from_be_bytes(*position) as usize)
        && disk.names.contains_key(&FileName::TimeIndex(segment))
        && disk.names.keys().any(is_next)
}

impl Host {
    /// The result of a read of the running node.
    pub(crate) fn load(&self, range: FileRange) -> Result<Bytes, Gone> {
        let sound = self.disk.load(range)?;
        Ok(match &self.skipped_damage {
            Some(damage) if range.file == FileName::Segment(damage.point.segment) && !sound.is_empty() => {
                damage.bytes.slice(range.at as usize..).slice(..sound.len())
            }
            _ => sound,
        })
    }

    /// Follows a read of a recovery.
    pub(crate) fn recovery_reads(&mut self, range: FileRange) {
        let is_read = |DamagePoint { segment, at }| range.file == FileName::Segment(segment) && range.at <= at as u64;
        self.skipped_damage.take_if(|damage| is_read(damage.point));
    }
}

impl Cluster<'_> {
    /// Shows the judge the damage that a node starts with, or that it has ended.
    pub(in crate::sim::cluster) fn show_skipped_damage(&mut self, host: HostId) {
        let file = self.hosts[host].skipped_damage.as_ref().map(|damage| FileName::Segment(damage.point.segment));
        self.show(Some(host), ObservedEvent::SkippedDamage(file));
    }

    pub(in crate::sim::cluster) fn follow_skipped_damage(&mut self, host: HostId, op: &FileOp) {
        let Some(segment) = self.hosts[host].skipped_damage.as_ref().map(|damage| damage.point.segment) else { return };
        if let FileOp::Remove { file } | FileOp::Truncate { file, .. } = *op
            && [FileName::Segment(segment), FileName::TimeIndex(segment)].contains(&file)
        {
            self.end_skipped_damage(host);
        }
    }

    pub(super) fn end_skipped_damage(&mut self, host: HostId) {
        if self.hosts[host].skipped_damage.take().is_some() {
            self.show_skipped_damage(host);
        }
    }
}
