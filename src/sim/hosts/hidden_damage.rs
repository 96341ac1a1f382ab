//! Damage that no start of the node has seen yet. The node's reads return it, while the judge still reads the intact files.
//!
//! The damage of a file ends when the node removes or replaces that file. If a start sees damage that may cost records, the damage
//! is written to the disk, and the judge learns of it.

use std::ops::Range;

use bytes::Bytes;

use crate::ids::Endpoint;
use crate::log::{FileName, FileOp, FileRange, Gone};
use crate::node::start::Machine;
use crate::sim::disk::Disk;
use crate::sim::hosts::Host;

/// The damage that one fault has done to a disk.
#[derive(Clone, Debug)]
pub(crate) struct HiddenDamage {
    /// The first one is the one that the fault has aimed at.
    pub harms: Vec<Harm>,
    /// Whether the running process has told the operator to restart it.
    pub is_reported: bool,
}

/// The damage of one file.
#[derive(Clone, Debug)]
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
        let damaged = self.distort(0, disk.files[number].cache.clone()).unwrap_or_default();
        disk.files[number].settle(damaged);
        if self.kind == HarmKind::Missing {
            disk.names.remove(&self.file);
        }
    }

    fn is_ended_by(&self, op: &FileOp) -> bool {
        match *op {
            FileOp::Remove { file } | FileOp::Rename { to: file, .. } => file == self.file,
            FileOp::Write { file, .. } => file == self.file && self.is_derived(),
            _ => false,
        }
    }
}

impl Host {
    /// The damaged files that no start has seen.
    pub(crate) fn harms(&self) -> &[Harm] {
        self.hidden_damage.as_ref().map_or(&[], |damage| &damage.harms)
    }

    /// Keeps the damage of these files alone.
    pub(crate) fn retain_harms(&mut self, is_kept: impl Fn(&Harm) -> bool) {
        self.hidden_damage.iter_mut().for_each(|damage| damage.harms.retain(&is_kept));
        self.hidden_damage.take_if(|damage| damage.harms.is_empty());
    }

    /// Ends the damage of a file that this operation removes or replaces.
    pub(crate) fn follow_harms(&mut self, op: &FileOp) {
        self.retain_harms(|harm| !harm.is_ended_by(op));
    }

    /// The result of a read of the running node. The server reports a read that fails as one of a missing file, too.
    pub(crate) fn load(&self, range: FileRange) -> Result<Bytes, Gone> {
        let sound = self.disk.load(range)?;
        match self.harms().iter().find(|harm| harm.touches(range)) {
            Some(harm) if harm.kind == HarmKind::Missing => Err(Gone),
            Some(harm) => harm.distort(range.at as usize, sound.into()).map(Bytes::from).ok_or(Gone),
            None => Ok(sound),
        }
    }
}

/// A host as the start of its node sees it.
#[derive(Debug)]
pub(crate) struct SimulatedMachine<'a> {
    host: &'a Host,
    /// Whether the listing or a read has shown damage.
    pub has_shown_damage: bool,
}

impl<'a> SimulatedMachine<'a> {
    /// The machine, and the files that it lists.
    pub fn of(host: &'a Host) -> (SimulatedMachine<'a>, Vec<(FileName, u64)>) {
        let (mut files, mut has_shown_damage) = (host.disk.listing(), false);
        for harm in host.harms() {
            let Some(index) = files.iter().position(|(file, _)| *file == harm.file) else { continue };
            match harm.kind {
                HarmKind::Missing => drop(files.remove(index)),
                HarmKind::Cut { length } => files[index].1 = files[index].1.min(length as u64),
                HarmKind::Overwritten { .. } | HarmKind::Unreadable { .. } => continue,
            }
            has_shown_damage = true;
        }
        (SimulatedMachine { host, has_shown_damage }, files)
    }
}

impl Machine for SimulatedMachine<'_> {
    fn read(&mut self, range: FileRange) -> Result<Bytes, String> {
        let sound = self.host.disk.read(range);
        let Some(harm) = self.host.harms().iter().find(|harm| harm.touches(range)) else { return Ok(sound) };
        self.has_shown_damage = true;
        let read = harm.distort(range.at as usize, sound.into());
        read.map(Bytes::from).ok_or_else(|| format!("cannot read {}: Input/output error", range.file))
    }

    fn has_file(&self, _: &str) -> bool {
        false
    }

    fn resolves(&self, _: &Endpoint) -> bool {
        true
    }
}
