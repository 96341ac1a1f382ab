//! The log, the vote and the snapshot that a core with its own files says that it has stored, and which of them are durable.
//!
//! The core names the file that holds each change. The change is durable when that file has been synced since, and its name is
//! durable. So the core says what its bytes mean, and only the disk says whether they survive.
//!
//! **Invariants**
//! - as for Kafka's files, the log begins at offset 0: a snapshot stands for the committed entries below its end.
//! - changes of the log become durable in their order, even if they are in several files.

use crate::check::{BatchMark, Damage, DiskView, MarkLog};
use crate::ids::Offset;
use crate::log::{FileName, FileOp, QuorumState};
use crate::sim::disk::Disk;
use crate::sim::disk::tree::{InodeId, Tree};

#[derive(Debug, Default)]
pub(crate) struct ShownLog {
    marks: MarkLog,
    /// The number of entries that survive every power loss.
    durable: usize,
    vote: Option<QuorumState>,
    /// The end of the newest durable snapshot.
    covered: Offset,
    /// The changes that a power loss could still undo, oldest first.
    pending: Vec<Pending>,
}

/// A part of a node's durable state, after a write.
#[derive(Clone, Debug)]
enum Change {
    /// The log has so many entries.
    Log(usize),
    Vote(QuorumState),
    /// A snapshot ends here.
    Snapshot(Offset),
}

#[derive(Clone, Debug)]
struct Pending {
    change: Change,
    file: FileName,
    /// How far a sync of the file must reach: to its length after the change, or in a tree to the stamp of the change.
    reach: usize,
    is_synced: bool,
    /// A failed sync has lost this change. Until the core writes lost entries again, or finds them at a start, no entry behind them
    /// becomes durable.
    is_lost: bool,
}

/// The file that holds a change, or none for a state that a starting node has found.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Holder<'d> {
    pub file: Option<FileName>,
    pub disk: &'d Disk,
}

/// The entries behind a snapshot whose last entry differs from that of the log.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StaleTail {
    pub first: BatchMark,
    pub end: Offset,
}

impl ShownLog {
    /// Cuts the log at `from`, and appends these entries. Returns the first offset whose entry is gone, if one is.
    pub fn write(&mut self, from: Offset, entries: &[BatchMark], holder: Holder<'_>) -> Option<Offset> {
        let first = self.marks.partition_point(|mark| mark.base < from);
        let equal = self.marks.iter_from(first).zip(entries).take_while(|(old, new)| old == new).count();
        let cut = self.marks.get(first + equal).map(|mark| mark.base);
        self.shorten(first + equal);
        self.marks.extend(entries[equal..].iter().copied());
        let change = Change::Log(self.marks.len());
        if holder.file.is_some() && first <= self.durable {
            self.forget_lost(&change);
        }
        self.add(change, holder);
        cut
    }

    /// The node writes its epoch and its vote.
    pub fn vote(&mut self, vote: QuorumState, holder: Holder<'_>) {
        self.add(Change::Vote(vote), holder);
    }

    /// A snapshot stands for the committed entries below this offset. It replaces a log that lacks the last of them.
    pub fn snapshot(&mut self, end: Offset, committed: &MarkLog, holder: Holder<'_>) {
        let count = committed.partition_point(|mark| mark.end <= end);
        if count > 0 && self.marks.get(count - 1) != committed.get(count - 1) {
            let equal = (0..count).rfind(|&index| self.marks.get(index) == committed.get(index));
            self.shorten(equal.map_or(0, |last| last + 1));
            let missing = committed.iter_from(self.marks.len()).take(count - self.marks.len());
            self.marks.extend(Vec::from_iter(missing.copied()));
        }
        self.add(Change::Snapshot(end), holder);
    }

    /// The entries that a snapshot with this end would leave without the entry before them.
    pub fn stale_tail(&self, end: Offset, committed: &MarkLog) -> Option<StaleTail> {
        let last = committed[committed.find_end(end)?];
        let tail = StaleTail { first: self.marks.at(end)?, end: self.marks.last()?.end };
        (self.marks.at(last.base)? != last).then_some(tail)
    }

    /// Follows an operation that the disk has carried out.
    pub fn follow(&mut self, op: &FileOp, disk: &Disk) {
        match *op {
            FileOp::Rename { from, to } => {
                self.pending.iter_mut().filter(|pending| pending.file == from).for_each(|pending| pending.file = to);
            }
            FileOp::Sync { .. } | FileOp::SyncDirectory(_) => self.settle(disk),
            _ => {}
        }
    }

    /// After a failed sync of a file, no later sync makes its unsynced changes durable.
    pub fn fail_sync(&mut self, file: InodeId, tree: &Tree) {
        self.lose(|pending| pending.file == FileName::Numbered(file) && !tree.is_synced(file, pending.reach));
    }

    /// Only the durable state is certain after a power loss. The node's next start tells what else has survived.
    pub fn lose_power(&mut self) {
        self.pending.clear();
        self.marks.truncate(self.durable);
    }

    /// The end of the newest snapshot that survives every power loss that a change of this file survives.
    pub fn covered(&self, file: Option<FileName>) -> Offset {
        let beside = self.pending.iter().filter_map(|pending| match pending.change {
            Change::Snapshot(end) if !pending.is_lost && file.is_none_or(|file| file == pending.file) => Some(end),
            _ => None,
        });
        beside.fold(self.covered, Offset::max)
    }

    /// Drops marks that equal those of the judge's ledger.
    pub fn share(&mut self, committed: &MarkLog) {
        self.marks.share(committed);
    }

    /// The judge's view of the disk.
    pub fn view(&self, damage: Damage) -> DiskView<'_> {
        DiskView { log: &self.marks, durable: self.durable, quorum: self.vote.as_ref(), lapse: None, damage }
    }

    fn lose(&mut self, is_lost: impl Fn(&Pending) -> bool) {
        self.pending.iter_mut().for_each(|pending| pending.is_lost |= is_lost(pending));
    }

    fn forget_lost(&mut self, kind: &Change) {
        self.pending.retain(|pending| !(pending.is_lost && pending.change.is_like(kind)));
    }

    fn shorten(&mut self, kept: usize) {
        self.marks.truncate(kept);
        self.durable = self.durable.min(kept);
        for pending in &mut self.pending {
            if let Change::Log(count) = &mut pending.change {
                *count = kept.min(*count);
            }
        }
    }

    /// A state that a node finds after a kill is as durable as the last write of its kind before. After a power loss it is durable.
    ///
    /// If the sync of that write has failed, the state waits for a sync that succeeds.
    fn add(&mut self, change: Change, Holder { file, disk }: Holder<'_>) {
        let last = self.pending.iter().rfind(|pending| pending.change.is_like(&change));
        match (file, last) {
            (Some(file), _) => {
                let reach = match (&disk.tree, file) {
                    (Some(tree), FileName::Numbered(inode)) => tree.last_change(inode),
                    _ => disk.names.get(&file).map_or(0, |&number| disk.files[number].cache.len()),
                };
                self.pending.push(Pending { change, file, reach, is_synced: false, is_lost: false });
            }
            (None, Some(last)) => {
                let found = Pending { change, is_lost: false, ..*last };
                self.forget_lost(&found.change);
                self.pending.push(found);
            }
            (None, None) => self.make_durable(change),
        }
        self.settle(disk);
    }

    fn settle(&mut self, disk: &Disk) {
        for mut next in std::mem::take(&mut self.pending) {
            let is_durable = !next.is_lost && next.follow(disk);
            let follows_gap = matches!(next.change, Change::Log(_))
                && self
                    .pending
                    .iter()
                    .any(|earlier| matches!(earlier.change, Change::Log(count) if count > self.durable));
            if is_durable && !follows_gap {
                self.pending.retain(|earlier| !earlier.change.is_like(&next.change));
                self.make_durable(next.change);
            } else {
                self.pending.push(next);
            }
        }
    }

    fn make_durable(&mut self, change: Change) {
        match change {
            Change::Log(count) => self.durable = self.durable.max(count),
            Change::Vote(vote) => self.vote = Some(vote),
            Change::Snapshot(end) => {
                self.covered = self.covered.max(end);
                self.durable = self.durable.max(self.marks.partition_point(|mark| mark.end <= end));
            }
        }
    }
}

impl Pending {
    /// Notes a sync of its file, and returns whether the bytes and the name are durable.
    fn follow(&mut self, disk: &Disk) -> bool {
        if let (Some(tree), FileName::Numbered(inode)) = (&disk.tree, self.file) {
            return tree.is_synced(inode, self.reach) && tree.has_durable_path(inode);
        }
        let number = disk.names.get(&self.file);
        let file = number.map(|&number| &disk.files[number]);
        self.is_synced |= file.is_none_or(|file| !file.is_dirty() || file.is_synced_up_to(self.reach));
        self.is_synced && disk.durable_names.get(&self.file) == number
    }
}

impl Change {
    fn is_like(&self, other: &Change) -> bool {
        std::mem::discriminant(self) == std::mem::discriminant(other)
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;
    use crate::ids::Epoch;
    use crate::log::file::Directory;
    use crate::scenario::power_loss::PowerLoss;
    use crate::sim::adapter_protocol::entries::election;

    #[derive(Default)]
    struct Node {
        log: ShownLog,
        disk: Disk,
    }

    impl Node {
        fn run(&mut self, op: FileOp) -> &mut Node {
            self.disk.carry_out(&op);
            self.log.follow(&op, &self.disk);
            self
        }

        fn store(&mut self, file: u32, from: u64, epochs: &[u32]) -> &mut Node {
            let file = FileName::Numbered(file);
            self.run(FileOp::Write { file, at: from, bytes: vec![Bytes::from_static(b"entry")] });
            self.log.write(Offset(from), &marks(from, epochs), Holder { file: Some(file), disk: &self.disk });
            self
        }

        fn sync(&mut self, file: u32) -> &mut Node {
            self.run(FileOp::Sync { file: FileName::Numbered(file) })
        }

        fn sync_names(&mut self) -> &mut Node {
            self.run(FileOp::SyncDirectory(Directory::Partition))
        }

        fn durable(&self) -> usize {
            self.log.durable
        }
    }

    fn marks(from: u64, epochs: &[u32]) -> Vec<BatchMark> {
        let mark = |(at, epoch): (u64, &u32)| BatchMark {
            base: Offset(at),
            end: Offset(at + 1),
            epoch: Epoch(*epoch),
            crc: 0,
        };
        (from..).zip(epochs).map(mark).collect()
    }

    #[test]
    fn entries_in_a_tree_need_their_directory_and_a_sync_that_succeeds() {
        for has_failed in [false, true] {
            let (mut log, mut disk, mut tree) = (ShownLog::default(), Disk::default(), Tree::new(PowerLoss::Posix));
            tree.make_directory("wal").and(tree.write("wal/0", 0, &Bytes::from_static(b"entry"))).unwrap();
            let inode = tree.find("wal/0").unwrap();
            let file = FileName::Numbered(inode);
            disk.tree = Some(Box::new(tree.clone()));
            log.write(Offset::ZERO, &marks(0, &[1]), Holder { file: Some(file), disk: &disk });
            if has_failed {
                log.fail_sync(inode, &tree);
            }
            let durable = ["wal/0", "wal", "."].map(|path| {
                let tree = disk.tree.as_mut().unwrap();
                tree.begin_sync(Some(path), crate::sim::disk::tree::SyncCall::Fdatasync).unwrap();
                tree.finish_sync();
                log.follow(&FileOp::Sync { file }, &disk);
                log.durable
            });
            assert_eq!(durable, [0, 0, usize::from(!has_failed)]);
        }
    }

    #[test]
    fn entries_need_a_sync_of_their_file_and_of_its_name() {
        let mut node = Node::default();
        assert_eq!(node.store(0, 0, &[1, 1]).sync(0).durable(), 0);
        assert_eq!(node.store(0, 2, &[1]).sync_names().durable(), 2);
        assert_eq!(node.sync(0).durable(), 3);
    }

    #[test]
    fn entries_behind_an_unsynced_file_are_not_durable() {
        let mut node = Node::default();
        assert_eq!(node.store(0, 0, &[1]).store(1, 1, &[1]).sync_names().sync(1).durable(), 0);
        assert_eq!(node.sync(0).durable(), 2);
    }

    #[test]
    fn a_tail_is_stale_only_behind_a_conflict() {
        let (mut node, committed) = (Node::default(), MarkLog::from_iter(marks(0, &[1, 2, 2, 2])));
        node.store(0, 0, &[1, 1, 1, 1]);
        let tail = |end| node.log.stale_tail(Offset(end), &committed).map(|tail| tail.first.base.0..tail.end.0);
        assert_eq!([1, 2, 4].map(tail), [None, Some(2..4), None]);
    }

    #[test]
    fn only_entries_that_differ_are_cut() {
        let mut node = Node::default();
        node.store(0, 0, &[1, 1, 1]).sync(0).sync_names();
        assert_eq!(node.store(0, 0, &[1, 1, 2, 2]).durable(), 2);
    }

    #[test]
    fn entries_that_a_start_finds_are_durable_after_a_power_loss_and_not_after_a_kill() {
        for (loses_power, durable) in [(true, 2), (false, 1)] {
            let mut node = Node::default();
            node.store(0, 0, &[1]).sync(0).sync_names().store(0, 1, &[1]);
            if loses_power {
                node.log.lose_power();
            }
            node.log.write(Offset::ZERO, &marks(0, &[1, 1]), Holder { file: None, disk: &node.disk });
            assert_eq!(node.durable(), durable);
        }
    }

    #[test]
    fn entries_behind_those_of_a_failed_sync_are_durable_only_when_all_are_written_again() {
        let mut node = Node::default();
        node.store(0, 0, &[1]).sync(0).sync_names().store(0, 1, &[1]);
        node.log.lose(|_| true);
        assert_eq!(node.store(0, 2, &[1]).sync(0).durable(), 1);
        assert_eq!(node.store(0, 1, &[1, 1]).sync(0).durable(), 3);
    }

    #[test]
    fn a_state_that_a_start_finds_after_a_failed_sync_is_durable_with_the_next_sync() {
        let (mut node, vote) = (Node::default(), election(Epoch(1), None));
        node.store(0, 0, &[1]).sync(0).sync_names().store(0, 1, &[1]);
        node.log.vote(vote.clone(), Holder { file: Some(FileName::Numbered(0)), disk: &node.disk });
        node.log.lose(|_| true);
        let found = Holder { file: None, disk: &node.disk };
        node.log.write(Offset::ZERO, &marks(0, &[1, 1]), found);
        node.log.vote(vote, found);
        assert_eq!((node.durable(), node.log.vote.is_some()), (1, false));
        assert_eq!((node.sync(0).durable(), node.log.vote.is_some()), (2, true));
    }
}
