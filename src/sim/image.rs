//! The state of a disk after a power loss.
//!
//! **`posix`.** In each file any subset of the unsynced sectors may survive, and in each directory any subset of the unsynced
//! changes of names. An unsynced length is either the old or the new one. The kinds of fault that are on limit the
//! choice; without any, exactly the synced state survives.
//!
//! **`ordered`**, close to ext4 and XFS with their default options:
//! - Creates, renames, removals, truncations and reservations reach the disk in the order in which they were made, across all
//!   files. The first ones survive.
//! - A sync of a directory makes them durable up to the last change of a name in it. A sync of a file does so up to its creation
//!   or the last change of its length; after overwrites alone, it saves no metadata (Linux, `xfs_fsync_seq`).
//!   That is `fdatasync`. With the feature `directories`, it also goes up to the first write to a block of 4 KiB, and a core can ask
//!   for `fsync`, which goes up to the file's last write or rename.
//! - The length that an append gives a file survives only with all earlier changes of metadata. It may be lost although later ones
//!   survive, so a file that is renamed without a sync may be empty.
//! - Bytes have no order, as under `posix`. A length may cover appended sectors that were never written, which read as zeros
//!   (Linux, `ext4_da_do_write_end`). Sectors that were written after a truncation may survive without it.
//!
//! A seed gives the same run under both models, up to the first loss that only `posix` allows.
//!
//! # Details
//!
//! Otherwise the model knows no blocks. It allows in every sector what a file system may allow only in the last block of a file.
//! Neither ext4 nor XFS promises an order across files, and ext4's option `fast_commit` can break it.
//!
//! An ordered disk makes no draws of its own. The loss is drawn for a twin with POSIX's model, and the disk takes the nearest state
//! that its own model allows.

use std::collections::BTreeMap;

use litemap::LiteMap;

use crate::ids::Offset;
use crate::log::FileName;
use crate::prng::Prng;
use crate::scenario::Fault;
use crate::sim::decide::{Stream, pick};
use crate::sim::disk::journal::{Change, Journal};
use crate::sim::disk::{Disk, File, FileNumber};

/// The bytes that a disk writes as a whole or not at all.
pub const SECTOR_BYTES: usize = 512;

/// The damage that a power loss may do to unsynced state.
#[derive(Clone, Copy, Debug, Default)]
pub struct CrashModel {
    /// A prefix of the changed sectors may survive, cutting a batch in two.
    pub torn: bool,
    /// Any subset of the unsynced sectors may survive.
    pub sectors: bool,
    /// Any subset of the unsynced changes of names may survive.
    pub entries: bool,
}

/// The losses in a power failure, for the counts of faults.
#[derive(Clone, Debug, Default)]
pub struct Loss {
    /// The kinds of fault that took effect.
    pub kinds: Vec<Fault>,
}

/// The content that the copy of a disk gives to files without unsynced bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SyncedFiles {
    Copied,
    /// Not for an ordered disk, whose loss depends on these files too.
    Empty,
}

/// Changes the disk as a power loss would: reads then return the surviving bytes, and these are durable.
pub fn lose_power(disk: &mut Disk, crash_model: CrashModel, stream: &mut Stream) -> Loss {
    let is_ordered = disk.is_ordered() && disk.tree.is_none();
    let loss = lose_unsynced(disk, crash_model, stream);
    if is_ordered {
        disk.begin_journal();
    }
    loss
}

/// The same, but an ordered disk is left without a journal.
fn lose_unsynced(disk: &mut Disk, crash_model: CrashModel, stream: &mut Stream) -> Loss {
    disk.forget_queue();
    if let Some(tree) = &mut disk.tree {
        return tree.lose_power(crash_model, stream);
    }
    if let Some(journal) = disk.journal.take() {
        return lose_in_order(disk, *journal, crash_model, stream);
    }
    let mut loss = Loss::default();
    lose_entries(disk, crash_model, stream, &mut loss);
    for (number, file) in disk.files.iter_mut().filter(|(_, file)| file.is_dirty()) {
        let kind = lose_sectors(file, crash_model, stream);
        loss.kinds.extend(kind.filter(|_| counted_files(&disk.names).any(|counted| counted == number)));
    }
    loss
}

/// A copy of the disk as a power loss at this time might leave it, without the segments below `from` and their indexes.
/// The disk itself does not change.
pub(crate) fn copy_after_loss(
    disk: &Disk,
    from: Offset,
    synced_files: SyncedFiles,
    crash_model: CrashModel,
    stream: &mut Stream,
) -> Disk {
    let is_below = |name: &FileName| match name {
        FileName::Segment(base) | FileName::Index(base) | FileName::TimeIndex(base) => *base < from,
        _ => false,
    };
    let mut synced = if synced_files == SyncedFiles::Copied { disk.named_files() } else { Vec::new() };
    for (_, number) in disk.names.iter().filter(|(name, _)| is_below(name)) {
        if let Ok(place) = synced.binary_search(number) {
            synced.remove(place);
        }
    }
    // The losses of an unsynced file are drawn even if the file is not wanted: later draws depend on them.
    let mut copy = disk.copy(&|number, file| file.is_dirty() || synced.binary_search(&number).is_ok());
    lose_unsynced(&mut copy, crash_model, stream);
    copy.journal = None;
    for names in [&mut copy.names, &mut copy.durable_names] {
        names.retain(|name, _| !is_below(name));
    }
    copy
}

/// The power loss of a disk from which this journal was taken.
fn lose_in_order(disk: &mut Disk, journal: Journal, crash_model: CrashModel, stream: &mut Stream) -> Loss {
    let Journal { changes, twin: mut drawn } = journal;
    let mut loss = lose_power(&mut drawn, crash_model, stream);
    let ends = (0..=changes.len()).filter(|&end| !matches!(changes.get(end), Some(Change::Append { .. })));
    let may_survive = crash_model.torn || crash_model.sectors || crash_model.entries;
    let ends: Vec<usize> = ends.take(if may_survive { usize::MAX } else { 1 }).collect();
    // Of equally near states the later one counts. Otherwise a truncation would never survive without the appends after it.
    let images = ends.iter().step_by(ends.len().div_ceil(PREFIXES_MAX)).rev();
    let images = images.map(|&end| OrderedImage::new(disk, changes.split_at(end), &drawn));
    let nearest = images.min_by_key(|image| image.distance(&drawn));
    let mut image = nearest.expect("invariant: a list has a prefix");
    loss.kinds.retain(|kind| if *kind == Fault::LostEntries { image.lacks_entries } else { image.is_mixed });
    for (number, file) in disk.files.iter_mut() {
        match image.contents.remove(&number) {
            Some(bytes) => file.settle(bytes),
            // The file has no name any more.
            None if file.is_dirty() => file.settle(Vec::new()),
            None => {}
        }
    }
    disk.pending.clear();
    (disk.names, disk.durable_names) = (image.names.clone(), image.names);
    loss
}

/// A state in which a power loss may leave an ordered disk.
struct OrderedImage {
    names: LiteMap<FileName, FileNumber>,
    /// The bytes of the files with a name and with unsynced changes.
    contents: BTreeMap<FileNumber, Vec<u8>>,
    lacks_entries: bool,
    /// Whether some file has a part of its unsynced bytes.
    is_mixed: bool,
}

impl OrderedImage {
    /// The state in which these changes survive and those are lost, with as many of the drawn bytes as the model allows.
    fn new(disk: &Disk, (kept, lost): (&[Change], &[Change]), drawn: &Disk) -> OrderedImage {
        let mut names = disk.durable_names.clone();
        for change in kept {
            if let Change::Entry(entry) = change {
                entry.apply(&mut names);
            }
        }
        let (mut contents, mut is_mixed) = (BTreeMap::new(), false);
        for &number in names.values() {
            let file = &disk.files[number];
            let resizes: Vec<_> = kept.iter().filter_map(|change| change.resize_of(number)).collect();
            if !file.is_dirty() && resizes.is_empty() {
                continue;
            }
            let mut old = file.durable().into_owned();
            resizes.into_iter().for_each(|length| old.resize(length, 0));
            let length_max = lost.iter().find_map(|change| change.length_before(number)).unwrap_or(file.cache.len());
            let bytes = nearest_sectors(&old, &file.cache, length_max, bytes_of(drawn, number).unwrap_or_default());
            is_mixed |= bytes != old && bytes != file.cache;
            contents.insert(number, bytes);
        }
        let lacks_entries = lost.iter().any(|change| matches!(change, Change::Entry(_)));
        OrderedImage { names, contents, lacks_entries, is_mixed }
    }

    /// The number of names and of files in which it differs from a disk.
    fn distance(&self, other: &Disk) -> usize {
        let names = self.names.iter().filter(|&(name, number)| other.names.get(name) != Some(number));
        let missing = other.names.keys().filter(|name| !self.names.contains_key(*name));
        let files =
            self.contents.iter().filter(|&(&number, own)| bytes_of(other, number).is_some_and(|bytes| bytes != own));
        names.count() + missing.count() + files.count()
    }
}

/// The bytes of a file; `None` if it has no name.
fn bytes_of(disk: &Disk, number: FileNumber) -> Option<&[u8]> {
    disk.names.values().any(|&named| named == number).then(|| disk.files[number].cache.as_slice())
}

/// The old bytes with each drawn sector below `length_max` that is the old or the new one, filled up with zeros. Any other drawn
/// sector has bytes that a truncation has removed.
fn nearest_sectors(old: &[u8], new: &[u8], length_max: usize, drawn: &[u8]) -> Vec<u8> {
    let mut image = old.to_vec();
    for (sector, drawn) in slice(drawn, 0, length_max).chunks(SECTOR_BYTES).enumerate() {
        let (at, end) = (sector * SECTOR_BYTES, sector * SECTOR_BYTES + drawn.len());
        let (from_old, from_new) = (slice(old, at, drawn.len()), slice(new, at, drawn.len()));
        let is_padded = |bytes| drawn.strip_prefix(bytes).is_some_and(|rest| rest.iter().all(|byte| *byte == 0));
        if is_padded(from_old) || is_padded(from_new) {
            image.resize(image.len().max(end), 0);
            image[at..end].copy_from_slice(drawn);
        }
    }
    image
}

fn lose_entries(disk: &mut Disk, crash_model: CrashModel, stream: &mut Stream, loss: &mut Loss) {
    let pending = std::mem::take(&mut disk.pending);
    let mut lost = 0;
    for change in &pending {
        let survives = crash_model.entries && stream.chance(1, 2);
        match survives {
            true => change.apply(&mut disk.durable_names),
            false => lost += 1,
        }
    }
    if lost > 0 && crash_model.entries {
        loss.kinds.push(Fault::LostEntries);
    }
    disk.names.clone_from(&disk.durable_names);
}

/// The files whose losses count as faults. Indexes do not, because recovery always rebuilds them.
fn counted_files(names: &LiteMap<FileName, FileNumber>) -> impl Iterator<Item = FileNumber> {
    let is_index = |name: &FileName| matches!(name, FileName::Index(_) | FileName::TimeIndex(_));
    names.iter().filter(move |(name, _)| !is_index(name)).map(|(_, &number)| number)
}

/// Leaves the file as the power loss has left it. Returns the kind of fault if the result is neither the old nor the
/// new content.
fn lose_sectors(file: &mut File, crash_model: CrashModel, stream: &mut Stream) -> Option<Fault> {
    let old = file.durable().into_owned();
    let new = std::mem::take(&mut file.cache);
    let (kind, image) = match () {
        () if crash_model.sectors && stream.chance(1, 2) => (Fault::LostSectors, any_sectors(&old, &new, stream)),
        () if crash_model.torn => (Fault::Torn, first_sectors(&old, &new, stream)),
        () => {
            file.settle(old);
            return None;
        }
    };
    let is_mixed = image != new && image != old;
    file.settle(image);
    is_mixed.then_some(kind)
}

/// The old bytes with a prefix of the changed sectors.
fn first_sectors(old: &[u8], new: &[u8], stream: &mut Stream) -> Vec<u8> {
    let changed = changed_sectors(old, new);
    let Some(&lost) = changed.get(surviving_prefix(changed.len(), stream)) else { return new.to_vec() };
    let cut = (lost * SECTOR_BYTES).min(new.len());
    let mut image = new[..cut].to_vec();
    image.extend_from_slice(old.get(cut..).unwrap_or_default());
    image
}

/// How many of the changed sectors survive a tear. Of several sectors, mostly some survive and some do not.
pub(super) fn surviving_prefix(changed: usize, stream: &mut Stream) -> usize {
    let all = changed as u64;
    let survive = stream.decide(0, |prng| match all > 1 && prng.chance(3, 4) {
        true => pick(prng, 1, all - 1),
        false => pick(prng, 0, all),
    });
    survive.min(all) as usize
}

/// The largest number of sectors in one file that a power loss might change.
pub fn unsynced_sectors(disk: &Disk) -> usize {
    if let Some(tree) = &disk.tree {
        return tree.unsynced_sectors();
    }
    // A planned power loss comes at the same time under both models.
    let disk = disk.journal.as_ref().map_or(disk, |journal| &journal.twin);
    let of = |file: &File| if file.is_dirty() { changed_sectors(&file.durable(), &file.cache).len() } else { 0 };
    counted_files(&disk.names).map(|number| of(&disk.files[number])).max().unwrap_or(0)
}

/// The numbers of the sectors in which two states of a file differ, ascending.
fn changed_sectors(old: &[u8], new: &[u8]) -> Vec<usize> {
    let sectors = old.len().max(new.len()).div_ceil(SECTOR_BYTES);
    let differs = |&sector: &usize| {
        let at = sector * SECTOR_BYTES;
        slice(old, at, SECTOR_BYTES) != slice(new, at, SECTOR_BYTES)
    };
    (0..sectors).filter(differs).collect()
}

/// Old and new bytes mixed sector by sector; the length is the old or the new one, lost sectors beyond the old end read
/// as zeros.
fn any_sectors(old: &[u8], new: &[u8], stream: &mut Stream) -> Vec<u8> {
    let length = match stream.chance(3, 4) {
        true => new.len(),
        false => old.len(),
    };
    let mut image = vec![0u8; length];
    let mut mask = 0;
    let mut changed = 0;
    for (sector, target) in image.chunks_mut(SECTOR_BYTES).enumerate() {
        let at = sector * SECTOR_BYTES;
        let (from_old, from_new) = (slice(old, at, target.len()), slice(new, at, target.len()));
        let mut survivor = from_new;
        if from_old != from_new {
            // One draw decides about 64 changed sectors, so that a scenario can say which of them survive.
            if changed % 64 == 0 {
                mask = stream.decide(0, Prng::word);
            }
            if mask >> (changed % 64) & 1 == 0 {
                survivor = from_old;
            }
            changed += 1;
        }
        target[..survivor.len()].copy_from_slice(survivor);
    }
    image
}

fn slice(bytes: &[u8], at: usize, length: usize) -> &[u8] {
    let from = at.min(bytes.len());
    &bytes[from..(from + length).min(bytes.len())]
}

/// The most prefixes of a journal that are compared with the drawn loss. Only a core that hardly ever syncs has more.
const PREFIXES_MAX: usize = 64;

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;
    use crate::log::FileOp;
    use crate::scenario::Scenario;
    use crate::scenario::drawn::DefaultDraw;
    use crate::sim::decide::Decider;
    use crate::trace::recorder::Trace;

    const LOG: FileName = FileName::Segment(crate::ids::Offset(0));
    const SECTOR: u64 = SECTOR_BYTES as u64;

    /// A stream with these decisions, and neutral draws after them.
    fn stream(decided: &[u64]) -> Stream {
        let text = r#"{ "about": "A disk.", "version": 1, "voters": 1 }"#;
        let mut plan = Scenario::parse("disk.json", text, &[]).expect("a scenario").plan(1, "disk");
        plan.otherwise = DefaultDraw::Neutral;
        plan.decisions = BTreeMap::from([("disk 0".to_owned(), (0..).zip(decided.iter().copied()).collect())]);
        Decider::of(&plan, Trace::Digest).stream("disk 0")
    }

    fn write(disk: &mut Disk, file: FileName, at: u64, byte: u8, length: u64) {
        let bytes = vec![Bytes::from(vec![byte; length as usize])];
        disk.carry_out(&FileOp::Write { file, at, bytes });
    }

    /// Half a sector is synced, three sectors and a half are not.
    fn disk(reserved: u64) -> Disk {
        let mut disk = Disk::default();
        write(&mut disk, LOG, 0, b'o', SECTOR / 2);
        disk.carry_out(&FileOp::Preallocate { file: LOG, length: reserved });
        disk.carry_out(&FileOp::Sync { file: LOG });
        disk.carry_out(&FileOp::SyncDirectory(LOG.directory()));
        write(&mut disk, LOG, SECTOR / 2, b'n', SECTOR * 7 / 2);
        disk
    }

    /// The remaining content of the file, run by run, and its faults.
    fn left(reserved: u64, crash_model: CrashModel, decided: &[u64]) -> (String, Vec<Fault>) {
        let mut disk = disk(reserved);
        let loss = lose_power(&mut disk, crash_model, &mut stream(decided));
        let cache = &disk.files[disk.names[&LOG]].cache;
        let run = |run: &[u8]| format!("{}{} ", char::from(run[0].max(b'-')), run.len());
        (cache.chunk_by(|a, b| a == b).map(run).collect::<String>().trim_end().to_owned(), loss.kinds)
    }

    const TORN: CrashModel = CrashModel { torn: true, sectors: false, entries: false };
    const SECTORS: CrashModel = CrashModel { torn: false, sectors: true, entries: false };

    #[test]
    fn without_disk_faults_exactly_the_synced_bytes_survive() {
        assert_eq!(left(0, CrashModel::default(), &[]), ("o256".into(), vec![]));
        assert_eq!(left(4096, CrashModel::default(), &[]), ("o256 -3840".into(), vec![]));
    }

    #[test]
    fn a_tear_keeps_the_first_sectors() {
        assert_eq!(left(0, TORN, &[0]), ("o256".into(), vec![]));
        assert_eq!(left(0, TORN, &[2]), ("o256 n768".into(), vec![Fault::Torn]));
        assert_eq!(left(0, TORN, &[4]), ("o256 n1792".into(), vec![]));
        assert_eq!(left(4096, TORN, &[3]), ("o256 n1280 -2560".into(), vec![Fault::Torn]));
    }

    #[test]
    fn any_sectors_may_be_lost() {
        assert_eq!(left(0, SECTORS, &[1, 1, 0b1001]), ("o256 n256 -1024 n512".into(), vec![Fault::LostSectors]));
        assert_eq!(left(0, SECTORS, &[1, 1, 0b1111]), ("o256 n1792".into(), vec![]));
        assert_eq!(left(4096, SECTORS, &[1, 0, 0b0010]).0, "o256 -256 n512 -3072");
        assert_eq!(left(4096, SECTORS, &[0]), ("o256 -3840".into(), vec![]));
    }

    #[test]
    fn losses_in_index_files_do_not_count() {
        let mut disk = disk(0);
        assert_eq!(unsynced_sectors(&disk), 4);
        disk.carry_out(&FileOp::Sync { file: LOG });
        let index = FileName::TimeIndex(crate::ids::Offset(0));
        write(&mut disk, index, 0, b'n', 12);
        disk.carry_out(&FileOp::SyncDirectory(index.directory()));
        assert_eq!(unsynced_sectors(&disk), 0);
        assert_eq!(lose_power(&mut disk, SECTORS, &mut stream(&[1, 1, 0])).kinds, vec![]);
        assert_eq!(disk.read(crate::log::FileRange { file: index, at: 0, length: 12 }), vec![0; 12]);
    }
}
