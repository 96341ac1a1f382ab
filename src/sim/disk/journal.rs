//! The unsynced changes of metadata on a disk that keeps them in order.
//!
//! A sync makes the first changes durable. The journal does not decide which others survive a power loss: [`crate::sim::image`]
//! does, and describes the model.
//!
//! **Invariants**
//! - the changes of names in the journal are those of `Disk::pending`, in the same order.

use crate::log::FileOp;
use crate::sim::disk::{CacheMismatch, Disk, EntryChange, File, FileNumber};

/// The state that a disk needs to keep metadata in order.
#[derive(Debug)]
pub(crate) struct Journal {
    /// The changes that no sync has covered, oldest first.
    pub changes: Vec<Change>,
    /// A disk with only POSIX's guarantees that gets the same operations. The losses are drawn for it.
    pub twin: Disk,
}

/// A change of metadata.
#[derive(Clone, Debug)]
pub(crate) enum Change {
    Entry(EntryChange),
    /// A truncation or a reservation, with the lengths before and after it. It makes no bytes durable.
    Resize {
        file: FileNumber,
        from: usize,
        to: usize,
    },
    /// Writes have made the file longer than `from`. The new length may reach the disk at this place in the order or at any later
    /// one, so only a sync of this file makes it durable.
    Append {
        file: FileNumber,
        from: usize,
    },
}

impl Journal {
    /// Carries an operation out on a disk from which this journal was taken.
    pub(super) fn carry_out(&mut self, disk: &mut Disk, op: &FileOp) {
        self.twin.carry_out(op);
        let name = match op {
            FileOp::Sync { .. } | FileOp::SyncDirectory(_) => {
                let last = self.changes.iter().rposition(|change| change.is_needed_by(op, disk));
                self.commit(disk, last.map_or(0, |last| last + 1));
                return disk.carry_out(op);
            }
            FileOp::Write { file, .. } | FileOp::Preallocate { file, .. } | FileOp::Truncate { file, .. } => Some(file),
            FileOp::Rename { .. } | FileOp::Remove { .. } => None,
        };
        let number = |disk: &Disk| disk.names.get(name?).copied();
        let (from, entries) = (number(disk).map_or(0, |file| disk.files[file].cache.len()), disk.pending.len());
        disk.carry_out(op);
        self.changes.extend(disk.pending[entries..].iter().copied().map(Change::Entry));
        let Some(file) = number(disk).filter(|&file| disk.files[file].cache.len() != from) else { return };
        if !matches!(op, FileOp::Write { .. }) {
            return self.changes.push(Change::Resize { file, from, to: disk.files[file].cache.len() });
        }
        // Appends have no order among themselves. One entry for each file keeps the journal short.
        let mut appends = self.changes.iter().rev().take_while(|change| matches!(change, Change::Append { .. }));
        if appends.all(|append| append.length_before(file).is_none()) {
            self.changes.push(Change::Append { file, from });
        }
    }

    /// Makes the first `count` changes durable, except for appends.
    fn commit(&mut self, disk: &mut Disk, count: usize) {
        let entries = self.changes[..count].iter().filter(|change| matches!(change, Change::Entry(_))).count();
        disk.pending.drain(..entries).for_each(|change| change.apply(&mut disk.durable_names));
        for change in self.changes.drain(..count) {
            let Change::Resize { file, to, .. } = change else { continue };
            let file = &mut disk.files[file];
            let mut durable = file.durable().into_owned();
            durable.resize(to, 0);
            let from = durable.iter().zip(&file.cache).take_while(|(old, new)| old == new).count();
            file.platter_length = to;
            file.parted = (from < to).then(|| CacheMismatch { from, bytes: durable[from..].to_vec() });
        }
    }

    pub(super) fn copy(&self, is_wanted: &dyn Fn(FileNumber, &File) -> bool) -> Journal {
        Journal { changes: self.changes.clone(), twin: self.twin.copy(is_wanted) }
    }
}

impl Change {
    /// The new length, if it is a resize of this file.
    pub fn resize_of(&self, number: FileNumber) -> Option<usize> {
        match *self {
            Change::Resize { file, to, .. } if file == number => Some(to),
            _ => None,
        }
    }

    /// The old length, if it changes the length of this file.
    pub fn length_before(&self, number: FileNumber) -> Option<usize> {
        match *self {
            Change::Resize { file, from, .. } | Change::Append { file, from } if file == number => Some(from),
            _ => None,
        }
    }

    /// Whether this sync waits for the change. The sync of a file counts as `fdatasync`, which need not wait for a rename.
    fn is_needed_by(&self, sync: &FileOp, disk: &Disk) -> bool {
        match (sync, self) {
            (FileOp::SyncDirectory(directory), Change::Entry(entry)) => entry.directory() == *directory,
            (
                FileOp::Sync { file: name },
                Change::Entry(EntryChange::Create(_, file)) | Change::Resize { file, .. } | Change::Append { file, .. },
            ) => disk.names.get(name) == Some(file),
            _ => false,
        }
    }
}
