//! What a power loss or a failed sync leaves of a tree. [`crate::sim::image`] describes the two models of a power loss.
//!
//! After a failed sync, Linux counts the pages as clean, although some have not reached the disk. So a second sync succeeds without
//! writing them, and reads show them until they leave the cache.

use std::collections::{BTreeMap, BTreeSet};

use crate::prng::Prng;
use crate::scenario::Fault;
use crate::scenario::power_loss::PowerLoss;
use crate::sim::decide::Stream;
use crate::sim::disk::tree::{Change, ChangeKind, Content, InodeId, ROOT, Tree};
use crate::sim::image::{CrashModel, Loss, surviving_prefix};

/// The unsynced changes of one file that reach the platter.
#[derive(Debug, Default)]
struct Survivors {
    /// The sectors, and the length to which they may let the file grow.
    written: Content,
    has_resizes: bool,
    /// The fault, if only some of the sectors survive.
    fault: Option<Fault>,
}

impl Tree {
    /// Afterwards reads return what has survived, and that is durable.
    pub fn lose_power(&mut self, crash_model: CrashModel, stream: &mut Stream) -> Loss {
        let changes = std::mem::take(&mut self.changes);
        let mut kept =
            Vec::from_iter(changes.iter().map(|it| it.is_name() && crash_model.entries && stream.chance(1, 2)));
        let mut files = BTreeMap::new();
        for (&id, file) in &self.inodes {
            let is_resize = |it: &&Change| it.inode == id && matches!(it.kind, ChangeKind::Resize { .. });
            let resize = changes.iter().find(is_resize);
            if resize.is_some() || !file.dirty.is_empty() {
                files.insert(id, Survivors::draw(file.unsynced(), resize, crash_model, stream));
            }
        }
        for (change, is_kept) in changes.iter().zip(&mut kept) {
            *is_kept |= files.get(&change.inode).is_some_and(|file| file.include(change));
        }
        if self.model == PowerLoss::Ordered {
            self.keep_nearest_prefix(&changes, &mut kept, &mut files);
        }
        changes.iter().zip(&kept).filter(|(_, is_kept)| **is_kept).for_each(|(change, _)| self.keep(change));
        let lacks_names = changes.iter().zip(&kept).any(|(change, is_kept)| change.is_name() && !is_kept);
        let mut kinds = Vec::from_iter((lacks_names && crash_model.entries).then_some(Fault::LostEntries));
        self.restore_names();
        for (id, file) in &mut self.inodes {
            let Survivors { written, fault, .. } = files.remove(id).unwrap_or_default();
            kinds.extend(fault);
            file.platter.sectors.extend(written.sectors);
            file.platter.resize(file.platter.length.max(written.length));
            (file.cache, file.synced) = (file.platter.clone(), file.changed);
            file.dirty.clear();
            file.failed.clear();
        }
        Loss { kinds }
    }

    /// The differences that a power loss has made, in words. A lost directory stands for its files.
    pub fn losses_since(&self, before: &Tree) -> Vec<String> {
        let mut losses = Vec::new();
        for (path, id, content) in before.listing() {
            match (self.find(&path), content) {
                (Err(_), _) => losses.extend(self.entry(&path).is_ok().then(|| format!("{path} is gone"))),
                (Ok(found), _) if found != id => losses.push(format!("{path} is an earlier file of that name")),
                (Ok(_), Some(content)) => {
                    let left = &self.inodes[&id].cache;
                    if let Some(lost) = content.missing_in(left) {
                        losses.push(format!("{path} lacks writes between the bytes {} and {}", lost.start, lost.end));
                    }
                    if left.length != content.length {
                        losses.push(format!("{path} has {} of {} bytes", left.length, content.length));
                    }
                }
                (Ok(_), None) => {}
            }
        }
        let returned = self.listing().into_iter().filter(|(path, ..)| before.free_entry(path).is_ok());
        losses.extend(returned.map(|(path, ..)| format!("{path} is back")));
        losses
    }

    /// Lets the oldest sync fail. It writes the sectors that a power loss would leave. Names stay unsynced.
    /// Returns the file, unless it is a sync of names.
    pub fn fail_sync(&mut self, crash_model: CrashModel, stream: &mut Stream) -> Option<InodeId> {
        let sync = self.syncs.front_mut().expect("invariant: a sync begins before it ends");
        let Some(file) = sync.inode.and_then(|id| self.inodes.get_mut(&id)).filter(|file| !file.is_directory) else {
            self.syncs.pop_front();
            return None;
        };
        sync.written.sectors = Survivors::draw(sync.written.clone(), None, crash_model, stream).written.sectors;
        let lost =
            file.dirty.iter().filter(|&(sector, at)| *at <= sync.at && !sync.written.sectors.contains_key(sector));
        file.failed.extend(lost.map(|(sector, _)| *sector));
        let (id, synced) = (sync.inode?, file.synced);
        self.finish_sync();
        self.inode_mut(id).synced = synced;
        Some(id)
    }

    /// Drops from the cache what failed syncs have not written.
    pub fn evict_failed_sectors(&mut self) {
        for file in self.inodes.values_mut() {
            for sector in std::mem::take(&mut file.failed) {
                file.cache.sectors.insert(sector, file.platter.sectors.get(&sector).cloned().unwrap_or_default());
            }
            file.cache.resize(file.cache.length);
        }
    }

    /// Replaces the drawn changes by the first ones, as many as come nearest. Of equally near prefixes the longer one counts.
    fn keep_nearest_prefix(&self, changes: &[Change], kept: &mut [bool], files: &mut BTreeMap<InodeId, Survivors>) {
        let committed = changes.partition_point(|change| change.at <= self.committed);
        let (mut gain, mut best) = (0, (0, committed));
        for (index, change) in changes.iter().enumerate().skip(committed) {
            gain += match change.kind {
                _ if kept[index] => 1,
                ChangeKind::Append { .. } => 0,
                _ => -1,
            };
            best = best.max((gain, index + 1));
        }
        let (_, end) = best;
        kept[..end].fill(true);
        kept[end..].fill(false);
        let mut limited = BTreeSet::new();
        for change in &changes[end..] {
            if let ChangeKind::Resize { from, .. } | ChangeKind::Append { from } = change.kind
                && let Some(file) = files.get_mut(&change.inode).filter(|_| limited.insert(change.inode))
            {
                file.written.length = file.written.length.min(from);
            }
        }
    }

    fn keep(&mut self, change: &Change) {
        match change.kind {
            ChangeKind::Resize { to, .. } => self.inode_mut(change.inode).platter.resize(to),
            // A directory has one name, also if only the second of two renames survives.
            ChangeKind::Name { .. } if self.inodes[&change.inode].is_directory => {
                self.durable_names.retain(|_, id| *id != change.inode);
            }
            _ => {}
        }
        change.apply(&mut self.durable_names);
    }

    /// Keeps the durable names to which a path leads.
    fn restore_names(&mut self) {
        self.names = self.durable_names.clone();
        let reached: BTreeSet<InodeId> = self.listing().into_iter().map(|(_, id, _)| id).chain([ROOT]).collect();
        self.names.retain(|(directory, _), _| reached.contains(directory));
        self.inodes.retain(|id, _| reached.contains(id));
        for ((directory, _), id) in &self.names {
            self.inodes.entry(*id).and_modify(|inode| inode.parent = *directory);
        }
        self.durable_names = self.names.clone();
    }
}

impl Survivors {
    /// In a tear, the file's resizes count as one more sector behind the last.
    fn draw(mut written: Content, resize: Option<&Change>, crash_model: CrashModel, stream: &mut Stream) -> Survivors {
        let (all, mut seen) = (written.sectors.len(), 0);
        let (kind, has_resizes, grown_to) = if crash_model.sectors && stream.chance(1, 2) {
            let (has_length, mut mask) = (stream.chance(3, 4), 0);
            written.sectors.retain(|_, _| {
                mask = if seen % 64 == 0 { stream.decide(0, Prng::word) } else { mask >> 1 };
                seen += 1;
                mask & 1 == 1
            });
            (Fault::LostSectors, has_length, 0)
        } else if crash_model.torn {
            let steps = all + usize::from(resize.is_some());
            let count = surviving_prefix(steps, stream);
            written.sectors = written.sectors.into_iter().take(count).collect();
            (Fault::Torn, count == steps, written.written_end())
        } else {
            return Survivors::default();
        };
        if !has_resizes {
            written.length = grown_to;
        }
        Survivors { fault: (1..all).contains(&written.sectors.len()).then_some(kind), written, has_resizes }
    }

    fn include(&self, change: &Change) -> bool {
        match change.kind {
            ChangeKind::Name { .. } => false,
            ChangeKind::Resize { .. } => self.has_resizes,
            ChangeKind::Append { from } => self.written.length > from,
        }
    }
}
