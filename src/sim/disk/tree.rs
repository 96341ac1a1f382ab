//! The files of a node with the feature `directories`: a tree in which each directory has its own sync.
//!
//! Files and directories are inodes, so a sync or a durable entry follows its inode through renames. Every change gets a stamp, and a
//! sync covers the changes up to the stamp of its beginning. A rename is atomic, also across directories; the sync of either directory
//! makes it durable.
//!
//! **Invariants**
//! - `durable_names` with all `changes` gives `names`.
//! - `changes` is the same under both models of a power loss, so both make the same draws. An ordered disk only adds `committed`.

mod content;
pub(crate) mod damage;
mod loss;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bytes::Bytes;

use crate::scenario::power_loss::PowerLoss;
pub(crate) use crate::sim::disk::tree::content::Content;

#[derive(Clone, Debug)]
pub(crate) struct Tree {
    model: PowerLoss,
    inodes: BTreeMap<InodeId, Inode>,
    last_inode: InodeId,
    names: Names,
    durable_names: Names,
    /// The changes of metadata that no sync of their own file or directory has covered, oldest first.
    changes: Vec<Change>,
    /// The changes up to this one survive all the same, except for appends.
    committed: Stamp,
    now: Stamp,
    /// The unfinished syncs of the process, oldest first.
    syncs: VecDeque<OpenSync>,
}

pub(crate) type InodeId = u32;

/// The place of a change among all changes of one disk.
pub(crate) type Stamp = usize;

/// A directory, and a name in it.
type Entry = (InodeId, String);
type Names = BTreeMap<Entry, InodeId>;

#[derive(Clone, Debug, Default)]
struct Inode {
    is_directory: bool,
    /// The directory of its newest name.
    parent: InodeId,
    cache: Content,
    platter: Content,
    /// The sectors that the next sync writes, each with its last write.
    dirty: BTreeMap<u64, Stamp>,
    /// The sectors that a failed sync has left in the cache alone.
    failed: BTreeSet<u64>,
    changed: Stamp,
    /// The last write that has used a block for the first time, which changes metadata also in a reserved file.
    took_block: Stamp,
    synced: Stamp,
}

#[derive(Clone, Debug)]
struct Change {
    at: Stamp,
    inode: InodeId,
    kind: ChangeKind,
}

#[derive(Clone, Debug)]
enum ChangeKind {
    /// A new name has only `to`, a removal only `from`, and a rename both.
    Name { from: Option<Entry>, to: Option<Entry> },
    /// A truncation or a reservation, with the lengths before and after it.
    Resize { from: u64, to: u64 },
    /// Writes have made the file longer than this.
    Append { from: u64 },
}

/// The two calls differ only on an ordered disk.
#[derive(Clone, Copy, Debug)]
pub(crate) enum SyncCall {
    Fsync,
    Fdatasync,
}

#[derive(Clone, Debug)]
struct OpenSync {
    /// `None` stands for all directories.
    inode: Option<InodeId>,
    at: Stamp,
    /// An ordered disk commits all changes up to this one, and further ones that the file or directory needs.
    commits: Stamp,
    /// The length and the dirty sectors at its beginning.
    written: Content,
}

impl Tree {
    /// An empty root directory.
    pub fn new(model: PowerLoss) -> Tree {
        Tree {
            model,
            inodes: BTreeMap::from([(ROOT, Inode { is_directory: true, ..Inode::default() })]),
            last_inode: ROOT,
            names: Names::new(),
            durable_names: Names::new(),
            changes: Vec::new(),
            committed: 0,
            now: 0,
            syncs: VecDeque::new(),
        }
    }

    /// Creates the file if it is missing. Like all errors here, the error is the text for a core that breaks a rule.
    pub fn write(&mut self, path: &str, at: u64, bytes: &Bytes) -> Result<(), String> {
        let entry = self.entry(path)?;
        let id = if self.names.contains_key(&entry) { self.file(path)? } else { self.create(entry, Inode::default()) };
        let from = self.inodes[&id].cache.length;
        if !bytes.is_empty() && at + bytes.len() as u64 > from && !self.has_open_append(id) {
            self.record(id, ChangeKind::Append { from });
        }
        let file = self.change_content(id);
        if file.cache.has_unused_block(at..at + bytes.len() as u64) {
            file.took_block = file.changed;
        }
        for sector in file.cache.write(at, bytes) {
            file.dirty.insert(sector, file.changed);
            file.failed.remove(&sector);
        }
        Ok(())
    }

    /// Cuts a file, or reserves a length.
    pub fn resize(&mut self, path: &str, to: u64) -> Result<(), String> {
        let id = self.file(path)?;
        let from = self.inodes[&id].cache.length;
        if from != to {
            self.record(id, ChangeKind::Resize { from, to });
            let file = self.change_content(id);
            file.cache.resize(to);
            file.dirty.retain(|sector, _| file.cache.sectors.contains_key(sector));
            file.failed.retain(|sector| file.cache.sectors.contains_key(sector));
        }
        Ok(())
    }

    /// The directory above it must exist.
    pub fn make_directory(&mut self, path: &str) -> Result<(), String> {
        self.create(self.free_entry(path)?, Inode { is_directory: true, ..Inode::default() });
        Ok(())
    }

    /// Adds a directory to the root that no power loss takes.
    pub fn add_durable_directory(&mut self, path: &str) -> Result<(), String> {
        let entry @ (ROOT, _) = self.free_entry(path)? else {
            return Err(format!("{path:?} is `durable`; expected a directory directly in the root"));
        };
        self.last_inode += 1;
        self.inodes.insert(self.last_inode, Inode { is_directory: true, ..Inode::default() });
        self.durable_names.insert(entry.clone(), self.last_inode);
        self.names.insert(entry, self.last_inode);
        Ok(())
    }

    /// Gives a file a further name.
    pub fn link(&mut self, from: &str, to: &str) -> Result<(), String> {
        self.record(self.file(from)?, ChangeKind::Name { from: None, to: Some(self.free_entry(to)?) });
        Ok(())
    }

    /// Replaces a file or an empty directory of the new name.
    pub fn rename(&mut self, from: &str, to: &str) -> Result<(), String> {
        let (id, replaced) = (self.find(from)?, self.find(to).ok());
        if replaced == Some(id) {
            return Ok(());
        }
        if to.strip_prefix(from).is_some_and(|rest| rest.starts_with('/')) {
            return Err(format!("{from:?} cannot move to {to:?}, which is inside it"));
        }
        self.check_is_empty(to)?;
        self.record(id, ChangeKind::Name { from: Some(self.entry(from)?), to: Some(self.entry(to)?) });
        Ok(())
    }

    /// A missing file is no error.
    pub fn remove(&mut self, path: &str) -> Result<(), String> {
        self.check_is_empty(path)?;
        if let Ok(id) = self.find(path) {
            self.record(id, ChangeKind::Name { from: Some(self.entry(path)?), to: None });
        }
        Ok(())
    }

    /// Begins the sync of a file, of a directory, or else of all directories.
    pub fn begin_sync(&mut self, path: Option<&str>, call: SyncCall) -> Result<(), String> {
        let inode = path.map(|path| self.find(path)).transpose()?;
        let written = inode.map(|id| self.inodes[&id].unsynced()).unwrap_or_default();
        let commits = inode.filter(|id| !self.inodes[id].is_directory).map_or(0, |id| match call {
            SyncCall::Fdatasync => self.inodes[&id].took_block,
            // Each write changes the file's times.
            SyncCall::Fsync => {
                let last_change = self.changes.iter().rfind(|change| change.inode == id);
                last_change.map_or(0, |change| change.at).max(self.inodes[&id].changed)
            }
        });
        self.syncs.push_back(OpenSync { inode, at: self.now, commits, written });
        Ok(())
    }

    /// Completes the oldest sync.
    pub fn finish_sync(&mut self) {
        let sync = self.syncs.pop_front().expect("invariant: a sync begins before it ends");
        let file = sync.inode.filter(|id| !self.inodes[id].is_directory);
        let is_needed = |change: &Change| match file {
            _ if change.at > sync.at => false,
            // An `fdatasync` need not wait for a rename.
            Some(id) => change.inode == id && !matches!(change.kind, ChangeKind::Name { from: Some(_), .. }),
            None => change.entries().any(|(directory, _)| sync.inode.is_none_or(|id| id == *directory)),
        };
        if self.model == PowerLoss::Ordered {
            let last_needed = self.changes.iter().rfind(|it| is_needed(it)).map_or(0, |it| it.at);
            self.committed = self.committed.max(last_needed).max(sync.commits);
        }
        match file {
            Some(id) => self.sync_content(id, sync),
            None => self.sync_names(is_needed),
        }
    }

    /// The process is gone, and its syncs never end.
    pub fn forget_syncs(&mut self) {
        self.syncs.clear();
    }

    /// The file or directory at a path. The root is `.`.
    pub fn find(&self, path: &str) -> Result<InodeId, String> {
        let step = |directory, name: &str| self.names.get(&(directory, name.to_owned())).copied();
        let found = if path == ROOT_PATH { Some(ROOT) } else { path.split('/').try_fold(ROOT, step) };
        found.ok_or_else(|| format!("the node has no file {path:?}"))
    }

    /// All paths, each directory before its entries. A directory has no content.
    pub fn listing(&self) -> Vec<(String, InodeId, Option<&Content>)> {
        let (mut all, mut directories) = (Vec::new(), vec![(String::new(), ROOT)]);
        while let Some((prefix, directory)) = directories.pop() {
            for (name, id) in self.entries_of(directory) {
                let inode = &self.inodes[&id];
                directories.extend(inode.is_directory.then(|| (format!("{prefix}{name}/"), id)));
                all.push((format!("{prefix}{name}"), id, (!inode.is_directory).then_some(&inode.cache)));
            }
        }
        all
    }

    /// Whether a sync of its directory has covered this name.
    pub(crate) fn is_name_synced(&self, path: &str) -> bool {
        self.entry(path).is_ok_and(|entry| self.durable_names.get(&entry) == self.names.get(&entry))
    }

    /// The beginning of the first sector that the next sync of this file writes.
    pub(crate) fn first_unsynced_byte(&self, id: InodeId) -> Option<u64> {
        self.inodes[&id].dirty.keys().next().map(|sector| sector * crate::sim::image::SECTOR_BYTES as u64)
    }

    /// The last change of a file's content.
    pub fn last_change(&self, id: InodeId) -> Stamp {
        self.inodes[&id].changed
    }

    /// Whether a sync has covered this change of a file's content.
    pub fn is_synced(&self, id: InodeId, change: Stamp) -> bool {
        self.inodes.get(&id).is_none_or(|file| file.synced >= change)
    }

    /// Whether every power loss leaves the names of a file, and those of the directories above it.
    pub fn has_durable_path(&self, id: InodeId) -> bool {
        let parent = |id: &InodeId| self.inodes.get(id).map(|inode| inode.parent).filter(|parent| *parent != ROOT);
        let path: Vec<InodeId> = std::iter::successors(Some(id), parent).collect();
        !self
            .changes
            .iter()
            .any(|change| change.at > self.committed && change.is_name() && path.contains(&change.inode))
    }

    /// The largest number of unsynced sectors in one file.
    pub fn unsynced_sectors(&self) -> usize {
        self.inodes.values().map(|file| file.dirty.len()).max().unwrap_or(0)
    }

    /// The number of inodes, and their bytes. They include what a power loss could bring back.
    pub fn usage(&self) -> (usize, u64) {
        let bytes = self.inodes.values().map(|file| file.cache.stored_bytes().max(file.platter.stored_bytes()));
        (self.inodes.len(), bytes.sum())
    }

    fn create(&mut self, entry: Entry, inode: Inode) -> InodeId {
        self.last_inode += 1;
        self.inodes.insert(self.last_inode, inode);
        self.record(self.last_inode, ChangeKind::Name { from: None, to: Some(entry) });
        self.last_inode
    }

    fn record(&mut self, inode: InodeId, kind: ChangeKind) {
        if let ChangeKind::Name { to: Some((parent, _)), .. } = kind {
            self.inode_mut(inode).parent = parent;
        }
        self.now += 1;
        let change = Change { at: self.now, inode, kind };
        change.apply(&mut self.names);
        self.changes.push(change);
    }

    fn change_content(&mut self, id: InodeId) -> &mut Inode {
        self.now += 1;
        self.inode_mut(id).changed = self.now;
        self.inode_mut(id)
    }

    /// Whether an earlier change can stand for a further append to this file. That keeps `changes` short.
    fn has_open_append(&self, id: InodeId) -> bool {
        let closed = self.syncs.back().map_or(0, |sync| sync.at).max(self.committed);
        let is_open = |change: &&Change| change.at > closed && matches!(change.kind, ChangeKind::Append { .. });
        self.changes.iter().rev().take_while(is_open).any(|change| change.inode == id)
    }

    fn sync_content(&mut self, id: InodeId, sync: OpenSync) {
        let file = self.inodes.get_mut(&id).expect("invariant: a sync keeps its inode");
        for change in self.changes.extract_if(.., |it| it.inode == id && it.at <= sync.at && !it.is_name()) {
            if let ChangeKind::Resize { to, .. } = change.kind {
                file.platter.resize(to);
            }
        }
        file.platter.sectors.extend(sync.written.sectors);
        file.platter.resize(sync.written.length);
        file.dirty.retain(|_, written| *written > sync.at);
        file.synced = sync.at;
    }

    /// A rename across directories also needs the earlier changes of its entry in the other directory.
    fn sync_names(&mut self, is_needed: impl Fn(&Change) -> bool) {
        let (mut entries, mut covered) = (BTreeSet::new(), BTreeSet::new());
        for change in self.changes.iter().rev() {
            if is_needed(change) || change.entries().any(|entry| entries.contains(entry)) {
                entries.extend(change.entries());
                covered.insert(change.at);
            }
        }
        self.changes.extract_if(.., |it| covered.contains(&it.at)).for_each(|it| it.apply(&mut self.durable_names));
        self.free_inodes();
    }

    /// Frees the inodes that have no name, and get none by a power loss.
    fn free_inodes(&mut self) {
        let pending = self.changes.iter().filter(|change| change.is_name()).map(|change| change.inode);
        let in_sync = self.syncs.iter().filter_map(|sync| sync.inode);
        let kept: BTreeSet<InodeId> = self.durable_names.values().copied().chain(pending).chain(in_sync).collect();
        self.inodes.retain(|id, _| *id == ROOT || kept.contains(id));
        self.durable_names.retain(|(directory, _), _| self.inodes.contains_key(directory));
        self.changes.retain(|change| match change.is_name() {
            true => change.entries().any(|(directory, _)| self.inodes.contains_key(directory)),
            false => self.inodes.contains_key(&change.inode),
        });
    }

    fn inode_mut(&mut self, id: InodeId) -> &mut Inode {
        self.inodes.get_mut(&id).expect("invariant: a name or a change keeps its inode")
    }

    fn file(&self, path: &str) -> Result<InodeId, String> {
        let id = self.find(path)?;
        if self.inodes[&id].is_directory { Err(format!("{path:?} is a directory; expected a file")) } else { Ok(id) }
    }

    fn entry(&self, path: &str) -> Result<Entry, String> {
        let (parent, name) = path.rsplit_once('/').unwrap_or((ROOT_PATH, path));
        match self.find(parent) {
            Ok(id) if self.inodes[&id].is_directory && path != ROOT_PATH => Ok((id, name.to_owned())),
            _ => Err(format!("the node has no directory that could hold {path:?}")),
        }
    }

    fn free_entry(&self, path: &str) -> Result<Entry, String> {
        if self.find(path).is_ok() { Err(format!("{path:?} exists; expected a new name")) } else { self.entry(path) }
    }

    fn check_is_empty(&self, path: &str) -> Result<(), String> {
        let first = self.find(path).ok().and_then(|id| self.entries_of(id).next());
        first.map_or(Ok(()), |(name, _)| Err(format!("the directory {path:?} holds {name:?}; expected an empty one")))
    }

    fn entries_of(&self, directory: InodeId) -> impl Iterator<Item = (&str, InodeId)> {
        let entries = self.names.range((directory, String::new())..(directory + 1, String::new()));
        entries.map(|((_, name), id)| (name.as_str(), *id))
    }
}

impl Inode {
    /// Its length with its dirty sectors.
    fn unsynced(&self) -> Content {
        let sectors = self.dirty.keys().map(|sector| (*sector, self.cache.sectors[sector].clone()));
        Content { length: self.cache.length, sectors: sectors.collect() }
    }
}

impl Change {
    fn is_name(&self) -> bool {
        matches!(self.kind, ChangeKind::Name { .. })
    }

    fn entries(&self) -> impl Iterator<Item = &Entry> {
        let both =
            if let ChangeKind::Name { from, to } = &self.kind { [from.as_ref(), to.as_ref()] } else { [None; 2] };
        both.into_iter().flatten()
    }

    fn apply(&self, names: &mut Names) {
        let ChangeKind::Name { from, to } = &self.kind else { return };
        if let Some(from) = from {
            names.remove(from);
        }
        names.extend(to.clone().map(|to| (to, self.inode)));
    }
}

const ROOT: InodeId = 0;
pub(crate) const ROOT_PATH: &str = ".";
