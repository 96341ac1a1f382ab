//! One node's disk: the cache, which its processes see, and the platter, which survives a power loss.
//!
//! Bytes of a file are durable after a sync of the file, its name after a sync of its directory. Everything else may be
//! lost, sector by sector and name by name, when the power fails; [`crate::sim::image`] picks what. A killed process
//! leaves both cache and platter as they are.
//!
//! A disk that keeps metadata in order also has a `Journal`. There, a sync makes the changes of metadata durable up to the last
//! one that the synced file or directory needs.
//!
//! **Invariants**
//! - the durable bytes of a file are `File::platter_length` many: those of `File::parted` in its range, and elsewhere
//!   those of the cache.
//! - operations are carried out one after another, in the order of the [`FileQueue`]. Those of the background come between them.

pub(super) mod journal;
pub(crate) mod tree;

use std::borrow::Cow;
use std::collections::VecDeque;
use std::ops::{Index, IndexMut, Range};

use bytes::Bytes;
use litemap::LiteMap;

use crate::ids::Offset;
use crate::log::file::Directory;
use crate::log::{DiskSeq, FileName, FileOp, FileQueue, FileRange, Gone, QueuedOp, checkpoint};
use crate::scenario::power_loss::PowerLoss;
use crate::sim::disk::journal::Journal;
use crate::sim::disk::tree::Tree;
use crate::time::Instant;
use crate::trace::EventId;

/// The number of a file on one disk; names come and go, and no file gets the number of another.
pub type FileNumber = usize;

/// Bytes of a file, as the cache has them and as the platter has them.
#[derive(Clone, Debug, Default)]
pub struct File {
    /// The content that a reader sees.
    pub cache: Vec<u8>,
    /// Length of the durable bytes.
    pub platter_length: usize,
    /// The range of the durable bytes in which the cache may differ from them.
    pub parted: Option<CacheMismatch>,
}

/// Durable bytes where the cache may differ from them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CacheMismatch {
    /// Where in the file they begin.
    from: usize,
    bytes: Vec<u8>,
}

/// A change of a directory that is not durable yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryChange {
    /// A name appeared.
    Create(FileName, FileNumber),
    /// A name took the place of another.
    Rename(FileName, FileName, FileNumber),
    /// A name went away.
    Remove(FileName),
}

/// A simulated disk.
#[derive(Debug, Default)]
pub struct Disk {
    /// The files that have a name, or would have one after a power loss, and a few that had one not long ago.
    pub files: Files,
    /// Names as a reader sees them.
    pub names: LiteMap<FileName, FileNumber>,
    /// Names as the platter has them.
    pub durable_names: LiteMap<FileName, FileNumber>,
    /// Changes of names that no directory sync has covered, oldest first.
    pub pending: Vec<EntryChange>,
    /// Operations of the running process.
    pub queue: FileQueue,
    /// The operation under way.
    pub current: Option<QueuedOp>,
    /// With a limited bandwidth: when the disk has moved all bytes that were written or read so far.
    pub(crate) busy_until: Instant,
    /// While the run is recorded, the event that asked for each disk operation that is not complete.
    pub causes: VecDeque<(DiskSeq, EventId)>,
    /// Only if metadata is kept in order.
    pub(super) journal: Option<Box<Journal>>,
    /// The files of a core with the feature `directories`, which has no others.
    pub(crate) tree: Option<Box<Tree>>,
}

impl File {
    /// The durable bytes.
    pub fn durable(&self) -> Cow<'_, [u8]> {
        match &self.parted {
            Some(CacheMismatch { from, bytes }) => {
                let behind = self.cached(from + bytes.len()..self.platter_length);
                Cow::Owned([&self.cache[..*from], bytes, behind].concat())
            }
            None => Cow::Borrowed(&self.cache[..self.platter_length]),
        }
    }

    /// The file when exactly these bytes are both in the cache and durable.
    pub fn settle(&mut self, bytes: Vec<u8>) {
        *self = File { platter_length: bytes.len(), cache: bytes, parted: None };
    }

    /// Whether a power loss could change what a reader sees.
    pub fn is_dirty(&self) -> bool {
        self.parted.is_some() || self.platter_length != self.cache.len()
    }

    /// Whether all changes are durable but appends behind this many bytes.
    pub(crate) fn is_synced_up_to(&self, bytes: usize) -> bool {
        self.parted.is_none() && self.platter_length >= bytes
    }

    /// The bytes of the cache in a range. An empty one may lie behind its end.
    fn cached(&self, range: Range<usize>) -> &[u8] {
        if range.is_empty() { &[] } else { &self.cache[range] }
    }

    /// Keeps the durable bytes in this range apart, before the cache changes there.
    fn part(&mut self, Range { start, end }: Range<usize>) {
        if start >= self.platter_length {
            return;
        }
        let CacheMismatch { from, mut bytes } =
            self.parted.take().unwrap_or(CacheMismatch { from: start, bytes: Vec::new() });
        bytes.extend_from_slice(self.cached(from + bytes.len()..end.min(self.platter_length)));
        if start < from {
            bytes = [&self.cache[start..from], &bytes].concat();
        }
        self.parted = Some(CacheMismatch { from: from.min(start), bytes });
    }

    fn write(&mut self, at: usize, bytes: &[Bytes]) {
        self.part(at..at + bytes.iter().map(Bytes::len).sum::<usize>());
        if self.cache.len() < at {
            self.cache.resize(at, 0);
        }
        let mut at = at;
        for part in bytes {
            let overlap = part.len().min(self.cache.len() - at);
            self.cache[at..at + overlap].copy_from_slice(&part[..overlap]);
            self.make_room(part.len() - overlap);
            self.cache.extend_from_slice(&part[overlap..]);
            at += part.len();
        }
    }

    /// Reserves room for more bytes, and on top a half of a small file or an eighth of a large one. Doubling would waste
    /// memory, most of which is growing logs.
    fn make_room(&mut self, more: usize) {
        let length = self.cache.len();
        if self.cache.capacity() - length < more {
            self.cache.reserve_exact(more + (length / 2).clamp(ROOM_BYTES_MIN, SMALL_FILE_BYTES).max(length / 8));
        }
    }

    fn resize(&mut self, length: usize) {
        self.part(length..self.platter_length);
        self.make_room(length.saturating_sub(self.cache.len()));
        self.cache.resize(length, 0);
    }

    fn sync(&mut self) {
        self.parted = None;
        self.platter_length = self.cache.len();
    }
}

/// Files by number, oldest first. A file that is replaced leaves its old versions behind, which are removed from time
/// to time.
#[derive(Debug, Default)]
pub struct Files {
    held: Vec<(FileNumber, File)>,
    created: FileNumber,
    many: usize,
    /// Whether a snapshot has been so large that removed files must be freed at once.
    are_large: bool,
}

impl Files {
    /// How many there are.
    pub fn count(&self) -> usize {
        self.held.len()
    }

    /// Their bytes, with those that a power loss could bring back.
    pub(super) fn bytes(&self) -> u64 {
        self.held.iter().map(|(_, file)| file.cache.len().max(file.platter_length) as u64).sum()
    }

    /// All of them, to be changed.
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (FileNumber, &mut File)> {
        self.held.iter_mut().map(|(number, file)| (*number, file))
    }

    /// A copy in which files that are not wanted are empty.
    fn copy_wanted(&self, is_wanted: &dyn Fn(FileNumber, &File) -> bool) -> Files {
        let copy = |(number, file): &(FileNumber, File)| match is_wanted(*number, file) {
            true => (*number, file.clone()),
            false => (*number, File::default()),
        };
        Files { held: self.held.iter().map(copy).collect(), ..*self }
    }

    fn create(&mut self) -> FileNumber {
        self.held.push((self.created, File::default()));
        self.created += 1;
        self.created - 1
    }

    fn are_many(&self) -> bool {
        self.are_large || self.held.len() > self.many.max(FILES_FEW)
    }

    fn retain(&mut self, mut is_kept: impl FnMut(FileNumber, &File) -> bool) {
        self.held.retain(|(number, file)| is_kept(*number, file));
        self.many = self.held.len() + FILES_FEW;
    }

    fn place(&self, number: FileNumber) -> usize {
        // Before the first removed file, the index of a file is its number. After the last removed one, it is the number
        // less the count of all removed files.
        let from_end = (self.held.len() + number).checked_sub(self.created);
        for guess in [Some(number), from_end].into_iter().flatten() {
            if self.held.get(guess).is_some_and(|(held, _)| *held == number) {
                return guess;
            }
        }
        let found = self.held.binary_search_by_key(&number, |(held, _)| *held);
        found.expect("invariant: what has a name is held")
    }
}

impl Index<FileNumber> for Files {
    type Output = File;

    fn index(&self, number: FileNumber) -> &File {
        &self.held[self.place(number)].1
    }
}

impl IndexMut<FileNumber> for Files {
    fn index_mut(&mut self, number: FileNumber) -> &mut File {
        let place = self.place(number);
        &mut self.held[place].1
    }
}

impl Disk {
    /// An empty disk.
    pub(crate) fn new(model: PowerLoss) -> Disk {
        let mut disk = Disk::default();
        if model == PowerLoss::Ordered {
            disk.begin_journal();
        }
        disk
    }

    /// Keeps metadata in order from here on. Everything on the disk must be durable.
    pub(crate) fn begin_journal(&mut self) {
        self.journal = None;
        let named = self.named_files();
        let twin = self.copy(&|number, _| named.binary_search(&number).is_ok());
        self.journal = Some(Box::new(Journal { changes: Vec::new(), twin }));
    }

    /// Makes all that the cache has durable, as a kernel does after some time.
    pub(crate) fn write_back(&mut self) {
        for (_, file) in self.files.iter_mut().filter(|(_, file)| file.is_dirty()) {
            let cached = std::mem::take(&mut file.cache);
            file.settle(cached);
        }
        self.pending.clear();
        self.durable_names.clone_from(&self.names);
        if self.is_ordered() {
            self.begin_journal();
        }
    }

    /// The bytes of a file as a reader sees them; none if it is missing.
    pub(crate) fn content(&self, file: FileName) -> &[u8] {
        self.names.get(&file).map_or(&[], |&number| &self.files[number].cache)
    }

    /// Whether metadata is kept in order.
    pub(crate) fn is_ordered(&self) -> bool {
        self.journal.is_some()
    }

    /// A copy without the operations of the process, in which files that are not wanted are empty.
    pub(in crate::sim) fn copy(&self, is_wanted: &dyn Fn(FileNumber, &File) -> bool) -> Disk {
        let (names, durable_names) = (self.names.clone(), self.durable_names.clone());
        Disk {
            files: self.files.copy_wanted(is_wanted),
            names,
            durable_names,
            pending: self.pending.clone(),
            journal: self.journal.as_ref().map(|journal| Box::new(journal.copy(is_wanted))),
            tree: self.tree.clone(),
            ..Disk::default()
        }
    }

    /// Carries out one operation on the cache, or moves cache to platter.
    pub fn carry_out(&mut self, op: &FileOp) {
        if let Some(mut journal) = self.journal.take() {
            journal.carry_out(self, op);
            self.journal = Some(journal);
            return;
        }
        match op {
            FileOp::Write { file, at, bytes } => {
                let number = self.create(*file);
                self.files[number].write(*at as usize, bytes);
                let is_snapshot = matches!(file, FileName::TakenSnapshot | FileName::FetchedSnapshot);
                self.files.are_large |= is_snapshot && self.files[number].cache.len() >= LARGE_SNAPSHOT_BYTES;
            }
            FileOp::Preallocate { file, length } => {
                let number = self.create(*file);
                let length = (*length as usize).max(self.files[number].cache.len());
                self.files[number].resize(length);
            }
            FileOp::Truncate { file, length } => {
                if let Some(&number) = self.names.get(file) {
                    self.files[number].resize(*length as usize);
                }
            }
            FileOp::Sync { file } => {
                if let Some(&number) = self.names.get(file) {
                    self.files[number].sync();
                }
            }
            FileOp::SyncDirectory(directory) => self.sync_directory(*directory),
            FileOp::Rename { from, to } => {
                if let Some(number) = self.names.remove(from) {
                    self.names.insert(*to, number);
                    self.pending.push(EntryChange::Rename(*from, *to, number));
                }
            }
            FileOp::Remove { file } => {
                if self.names.remove(file).is_some() {
                    self.pending.push(EntryChange::Remove(*file));
                }
            }
        }
    }

    /// Syncs a file that had this many bytes when the sync began, and has only grown since.
    pub(crate) fn sync_first(&mut self, bytes: usize, file: FileName) {
        let Some(&number) = self.names.get(&file).filter(|&&it| !self.files[it].is_synced_up_to(bytes + 1)) else {
            return;
        };
        self.carry_out(&FileOp::Sync { file });
        self.files[number].platter_length = bytes;
        self.journal.iter_mut().for_each(|journal| journal.twin.files[number].platter_length = bytes);
    }

    /// Whether an operation makes a file, or makes one longer.
    pub fn needs_space(&self, op: &FileOp) -> bool {
        reach_of(op).is_some_and(|(file, _)| !self.names.contains_key(file) || self.growth_by(op) > 0)
    }

    /// The bytes by which an operation makes its file longer.
    pub(in crate::sim) fn growth_by(&self, op: &FileOp) -> u64 {
        let Some((file, length)) = reach_of(op) else { return 0 };
        length.saturating_sub(self.names.get(file).map_or(0, |&number| self.files[number].cache.len() as u64))
    }

    /// The files a process would find, with their lengths.
    pub fn listing(&self) -> Vec<(FileName, u64)> {
        self.names.iter().map(|(&name, &number)| (name, self.files[number].cache.len() as u64)).collect()
    }

    /// The name and the number of the last segment.
    pub fn last_segment(&self) -> Option<(FileName, FileNumber)> {
        let behind = self.names.find_index(&FileName::Segment(Offset(u64::MAX))).unwrap_or_else(|place| place);
        let (&name, &number) = self.names.get_indexed(behind.checked_sub(1)?)?;
        matches!(name, FileName::Segment(_)).then_some((name, number))
    }

    /// The base offset of the first segment; 0 without one.
    pub(crate) fn log_start(&self) -> Offset {
        let first = self.names.find_index(&FileName::Segment(Offset::ZERO)).unwrap_or_else(|place| place);
        match self.names.get_indexed(first) {
            Some((&FileName::Segment(base), _)) => base,
            _ => Offset::ZERO,
        }
    }

    /// The recovery point on the platter; 0 without one.
    pub(crate) fn durable_recovery_point(&self) -> Offset {
        let bytes = self.durable_names.get(&FileName::RecoveryPoint).map(|&number| self.files[number].durable());
        bytes.and_then(|bytes| checkpoint::read_recovery_point(&bytes).ok()?).unwrap_or_default()
    }

    /// Whether an operation removes a segment, an index or a snapshot that begins below the end of the newest snapshot. A
    /// truncation removes only files above it. Kafka renames a file before it removes it.
    pub(crate) fn is_cleaning(&self, op: &FileOp) -> bool {
        let (FileOp::Remove { file } | FileOp::Rename { from: file, .. }) = *op else { return false };
        let offset = match file {
            FileName::Segment(base) | FileName::Index(base) | FileName::TimeIndex(base) => base,
            FileName::Snapshot(id) => id.end,
            _ => return false,
        };
        self.names.keys().rev().any(|name| matches!(name, FileName::Snapshot(newer) if newer.end > offset))
    }

    /// Every file as a process would find it: its name and its bytes.
    pub fn into_files(mut self) -> Vec<(FileName, Vec<u8>)> {
        let mut cache_of = |number: FileNumber| std::mem::take(&mut self.files[number].cache);
        self.names.iter().map(|(&name, &number)| (name, cache_of(number))).collect()
    }

    /// Reads a range as a process would; fewer bytes come back at the end of the file, none for a missing file.
    pub fn read(&self, range: FileRange) -> Bytes {
        self.load(range).unwrap_or_default()
    }

    /// Reads a range of a file that may be gone.
    pub fn load(&self, range: FileRange) -> Result<Bytes, Gone> {
        let &number = self.names.get(&range.file).ok_or(Gone)?;
        let cache = &self.files[number].cache;
        let from = (range.at as usize).min(cache.len());
        let to = from.saturating_add(range.length as usize).min(cache.len());
        Ok(Bytes::copy_from_slice(&cache[from..to]))
    }

    /// Whether the file's bytes up to `length` and its name would survive any power loss.
    pub fn is_durable(&self, file: FileName, length: usize) -> bool {
        let Some(number) = self.names.get(&file) else { return false };
        self.durable_names.get(&file) == Some(number) && self.files[*number].holds_durably(length)
    }

    /// Whether a truncation removes records, and if so, whether some of them are durable.
    pub fn cut_by(&self, file: FileName, length: u64) -> Option<bool> {
        let file = &self.files[*self.names.get(&file)?];
        let length = (length as usize).min(file.cache.len());
        // Room that is reserved for records is zero.
        let has_records = file.cache[length..].iter().any(|byte| *byte != 0);
        has_records.then(|| file.holds_durably(length + 1))
    }

    /// Queues an operation. `cause` is the event that asked for it, if the run is recorded.
    pub fn push(&mut self, op: QueuedOp, cause: Option<EventId>) {
        self.causes.extend(op.completes.zip(cause));
        self.queue.push(op);
    }

    /// The event that asked for the operation under way.
    pub fn cause(&self) -> Option<EventId> {
        self.causes.front().map(|(_, cause)| *cause)
    }

    /// Forgets the causes of complete operations.
    pub fn complete(&mut self, completed: DiskSeq) {
        while self.causes.front().is_some_and(|(seq, _)| *seq <= completed) {
            self.causes.pop_front();
        }
    }

    /// Whether no operation of the process is waiting or under way.
    pub fn is_idle(&self) -> bool {
        self.current.is_none() && self.queue.is_empty()
    }

    /// The process is gone: operations that it had not yet handed to the operating system never happen.
    pub fn forget_queue(&mut self) {
        self.queue = FileQueue::default();
        self.current = None;
        self.causes.clear();
        self.tree.iter_mut().for_each(|tree| tree.forget_syncs());
    }

    fn create(&mut self, name: FileName) -> FileNumber {
        if let Some(&number) = self.names.get(&name) {
            return number;
        }
        let number = self.files.create();
        self.names.insert(name, number);
        self.pending.push(EntryChange::Create(name, number));
        number
    }

    fn sync_directory(&mut self, directory: Directory) {
        for change in self.pending.extract_if(.., |change| change.directory() == directory) {
            change.apply(&mut self.durable_names);
        }
        if self.files.are_many() {
            self.forget_files();
        }
    }

    /// Frees files without a name. Dirty files stay: their losses in a power failure are still drawn.
    pub(super) fn forget_files(&mut self) {
        let named = self.named_files();
        self.files.retain(|number, file| named.binary_search(&number).is_ok() || file.is_dirty());
    }

    /// The files that have a name, or may have one after a power loss, in ascending order.
    pub(super) fn named_files(&self) -> Vec<FileNumber> {
        let named = self.names.values().chain(self.durable_names.values()).copied();
        let pending = self.pending.iter().filter_map(|change| match *change {
            EntryChange::Create(_, number) | EntryChange::Rename(_, _, number) => Some(number),
            EntryChange::Remove(_) => None,
        });
        let mut named = Vec::from_iter(named.chain(pending));
        named.sort();
        named.dedup();
        named
    }
}

impl File {
    fn holds_durably(&self, length: usize) -> bool {
        if self.platter_length < length || self.cache.len() < length {
            return false;
        }
        match &self.parted {
            Some(CacheMismatch { from, bytes }) if *from < length => {
                bytes.iter().zip(&self.cache[*from..length]).all(|(durable, cached)| durable == cached)
            }
            Some(_) | None => true,
        }
    }
}

impl EntryChange {
    /// The name that it is about.
    pub fn name(&self) -> FileName {
        match *self {
            EntryChange::Create(name, _) | EntryChange::Rename(_, name, _) | EntryChange::Remove(name) => name,
        }
    }

    /// The directory whose sync makes the change durable.
    pub fn directory(&self) -> Directory {
        self.name().directory()
    }

    /// Makes the change in a table of names.
    pub fn apply(&self, names: &mut LiteMap<FileName, FileNumber>) {
        match *self {
            EntryChange::Create(name, number) => {
                names.insert(name, number);
            }
            EntryChange::Rename(from, to, number) => {
                names.remove(&from);
                names.insert(to, number);
            }
            EntryChange::Remove(name) => {
                names.remove(&name);
            }
        }
    }
}

/// The file to which an operation adds bytes, and the length that the file has at least afterwards.
fn reach_of(op: &FileOp) -> Option<(&FileName, u64)> {
    match op {
        FileOp::Write { file, at, bytes } => Some((file, at + bytes.iter().map(|part| part.len() as u64).sum::<u64>())),
        FileOp::Preallocate { file, length } => Some((file, *length)),
        _ => None,
    }
}

/// The least room that a file gets in advance. An index grows by a few bytes at a time.
const ROOM_BYTES_MIN: usize = 256;

/// The most room that a small file gets in advance.
const SMALL_FILE_BYTES: usize = 16 << 10;

const LARGE_SNAPSHOT_BYTES: usize = 256 << 10;

/// The number of new files after which files without a name are removed.
const FILES_FEW: usize = 64;
