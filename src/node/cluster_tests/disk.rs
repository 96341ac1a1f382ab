//! The data directory of a node in a script, and the states in which a power loss can leave it.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;

use crate::ids::{DirectoryId, Endpoint, Epoch, ReplicaId, ReplicaKey, uuid_to_text};
use crate::log::{
    Aside, CLUSTER_METADATA_ID, FileName, FileOp, FileRange, Kept, Lack, Layout, MetaProperties, QuorumState,
    SnapshotSettings, file,
};
use crate::node::start::{self, Decision, Machine, ReadError, Refusal, SECTOR_BYTES, StartSettings};
use crate::prng::Prng;
use crate::raft::VoterSet;
use crate::record::VoterRecord;
use crate::sim::disk::Disk;
use crate::time::Timestamp;

pub(super) struct Directory {
    pub disk: Disk,
    pub settings: SnapshotSettings,
    /// The voters in its bootstrap checkpoint.
    pub first_voters: Vec<VoterRecord>,
    meta: MetaProperties,
    /// All operations so far.
    history: Vec<FileOp>,
    /// The first of them that was traced.
    traced: Option<usize>,
    /// The bytes that a read fails at, until they are written.
    unreadable: BTreeSet<(FileName, u64)>,
}

impl Directory {
    pub(super) fn new(node_id: ReplicaId, settings: SnapshotSettings) -> Directory {
        let meta = MetaProperties {
            cluster_id: uuid_to_text([0; 16]).into(),
            node_id,
            directory_id: directory_id(node_id, 0),
        };
        let (disk, history) = (Disk::default(), Vec::new());
        Directory { disk, settings, first_voters: Vec::new(), meta, history, traced: None, unreadable: BTreeSet::new() }
    }

    /// Another disk with the same files.
    pub(super) fn copy(&self) -> Directory {
        self.copy_after(self.history.len())
    }

    fn copy_after(&self, operations: usize) -> Directory {
        let mut copy = Directory::new(self.meta.node_id, self.settings);
        self.history[..operations].iter().for_each(|op| drop(copy.carry_out(op.clone())));
        copy
    }

    /// Formats an empty disk with the first key of the node, or as that of a new voter with the key of this number.
    pub(super) fn format(&mut self, new_voter: Option<usize>) {
        let meta = MetaProperties {
            directory_id: directory_id(self.meta.node_id, new_voter.unwrap_or(0)),
            ..self.meta.clone()
        };
        let is_first = meta == self.meta && !self.first_voters.is_empty();
        let checkpoint = if is_first { Layout::bootstrap(&self.first_voters) } else { Vec::new() };
        let format = if new_voter.is_some() { Layout::format_new_voter } else { Layout::format };
        (self.disk, self.history) = (Disk::default(), Vec::new());
        checkpoint.into_iter().chain(format(&meta, CLUSTER_METADATA_ID)).for_each(|op| drop(self.carry_out(op)));
    }

    /// Replaces the disk by one with the key of this number. A node with a static list gets no quorum-state.
    pub(super) fn wipe(&mut self, number: usize, listed: &VoterSet) -> ReplicaKey {
        self.format(Some(number));
        if !listed.is_empty() {
            self.remove(FileName::QuorumState);
            self.carry_out(FileOp::SyncDirectory(file::Directory::Partition));
        }
        ReplicaKey { id: self.meta.node_id, directory: Some(directory_id(self.meta.node_id, number)) }
    }

    /// Returns the line that shows the operation, during a trace. Indexes and temporary copies of text files are left out.
    pub(super) fn carry_out(&mut self, op: FileOp) -> Option<String> {
        self.disk.carry_out(&op);
        if let FileOp::Write { file, at, bytes } = &op {
            let end = at + bytes.iter().map(|part| part.len() as u64).sum::<u64>();
            self.unreadable.retain(|byte| !((*file, *at)..(*file, end)).contains(byte));
        }
        let line = match &op {
            FileOp::Write { file, .. } => format!("write {}", short(*file)),
            FileOp::Preallocate { file, .. } => format!("extend {}", short(*file)),
            FileOp::Truncate { file, .. } => format!("truncate {}", short(*file)),
            FileOp::Sync { file } => format!("sync {}", short(*file)),
            FileOp::SyncDirectory(_) => "sync directory".into(),
            FileOp::Rename { from, to } if short(*from).ends_with(".tmp") => format!("replace {}", short(*to)),
            FileOp::Rename { from, to } => format!("rename {} to {}", short(*from), short(*to)),
            FileOp::Remove { file } => format!("remove {}", short(*file)),
        };
        self.history.push(op);
        (self.traced.is_some() && !line.ends_with("index") && !line.ends_with(".tmp")).then(|| format!("    {line}"))
    }

    /// Starts as a driver does, and describes the result. The repairs that it returns are carried out.
    pub(super) fn start(
        &mut self,
        settings: &StartSettings,
        wall: Timestamp,
        lines: &mut String,
    ) -> Result<Decision, Refusal> {
        let (files, prng) = (self.disk.listing(), Prng::new(self.meta.node_id.0.into(), 1));
        let (completion, _) = start::prepare(settings, self.meta.directory_id, &files, self);
        completion.into_iter().for_each(|op| drop(self.carry_out(op)));
        let decided = start::decide(settings.clone(), &self.disk.listing(), self, prng, wall);
        let decision = decided.inspect_err(|refusal| match refusal.hole() {
            Some(hole) if hole.lack == Lack::Beginning => *lines += "stands still without the beginning of its log\n",
            Some(hole) => *lines += &format!("stands still at offset {}\n", hole.cursor.offset),
            None => *lines += &format!("does not start: {refusal}\n"),
        })?;
        let (repairs, recovered, found) =
            (&decision.repairs, &decision.ready.recovered, &decision.ready.recovered.snapshots);
        repairs.cleaning.iter().chain(&repairs.operations).for_each(|op| drop(self.carry_out(op.clone())));
        for Aside { file, kept, reason } in
            repairs.aside.iter().filter(|aside| !matches!(aside.kept, Kept::Tail { .. }))
        {
            let verb = if *kept == Kept::Whole { "sets aside" } else { "discards" };
            *lines += &format!("{verb} {}: {reason}\n", short(*file));
        }
        *lines += &format!("starts with log {}..{}", recovered.start, recovered.end);
        lines.extend(found.newest.iter().map(|newest| format!(", snapshot {}", newest.id)));
        if found.skipped_end > recovered.start {
            *lines += &format!(", not read below {}", found.skipped_end);
        }
        lines.push_str(if recovered.recovering.is_some() { ", and has lost records\n" } else { "\n" });
        Ok(decision)
    }

    /// The content of each file.
    pub(super) fn contents(&self) -> BTreeMap<FileName, Vec<u8>> {
        self.disk.names.iter().map(|(&file, &number)| (file, self.disk.files[number].cache.clone())).collect()
    }

    /// Gives a file this content, durably.
    pub(super) fn replace(&mut self, file: FileName, content: &[u8]) {
        self.remove(file);
        self.carry_out(FileOp::Write { file, at: 0, bytes: vec![Bytes::copy_from_slice(content)] });
        self.carry_out(FileOp::Sync { file });
    }

    pub(super) fn files(&self) -> String {
        let names = self.disk.listing().into_iter().map(|(file, _)| file);
        Vec::from_iter(names.filter(|file| matches!(file, FileName::Segment(_) | FileName::Snapshot(_))).map(short))
            .join(" ")
    }

    pub(super) fn flip(&mut self, file: FileName, at: usize) {
        let byte = self.disk.files[self.disk.names[&file]].cache[at] ^ 1;
        self.carry_out(FileOp::Write { file, at: at as u64, bytes: vec![vec![byte].into()] });
        self.carry_out(FileOp::Sync { file });
    }

    pub(super) fn spoil_sector(&mut self, file: FileName, number: u64) {
        self.unreadable.extend((number * SECTOR_BYTES..(number + 1) * SECTOR_BYTES).map(|at| (file, at)));
    }

    pub(super) fn cut(&mut self, file: FileName, length: u64) {
        self.carry_out(FileOp::Truncate { file, length });
        self.carry_out(FileOp::Sync { file });
    }

    pub(super) fn remove(&mut self, file: FileName) {
        self.carry_out(FileOp::Remove { file });
        self.carry_out(FileOp::SyncDirectory(file.directory()));
    }

    pub(super) fn vote_for_itself(&mut self) {
        let vote = Some(ReplicaKey { id: self.meta.node_id, directory: Some(self.meta.directory_id) });
        let text = QuorumState { epoch: Epoch(1), vote, version: 1, ..QuorumState::NEW_VOTER }.to_text();
        self.remove(FileName::QuorumState);
        self.carry_out(FileOp::Write { file: FileName::QuorumState, at: 0, bytes: vec![text.into()] });
    }

    pub(super) fn begin_trace(&mut self) {
        self.traced = Some(self.history.len());
    }

    /// Recovers from a power loss after each traced operation. It keeps each subset of the unsynced changes of names, with and
    /// without the unsynced bytes. Returns the different results, in the order in which they first occur.
    pub(super) fn crashes(&mut self, settings: &StartSettings) -> String {
        let traced = self.traced.take().expect("a trace has begun");
        // Cleaning at the start would hide what the power loss has left.
        let snapshots = SnapshotSettings { retention_bytes: None, ..settings.snapshots };
        let settings = &StartSettings { snapshots, ..settings.clone() };
        let (mut disk, mut results) = (Disk::default(), Vec::new());
        for (index, op) in self.history.iter().enumerate() {
            disk.carry_out(op);
            let is_index = |file| matches!(file, FileName::Index(_) | FileName::TimeIndex(_));
            let changes = Vec::from_iter(disk.pending.iter().filter(|change| !is_index(change.name())));
            for choice in (0..2u32 << changes.len()).filter(|_| index >= traced) {
                let mut names = disk.durable_names.clone();
                let kept = changes.iter().enumerate().filter(|(bit, _)| choice >> (bit + 1) & 1 == 1);
                kept.for_each(|(_, change)| change.apply(&mut names));
                let mut left = Directory::new(self.meta.node_id, self.settings);
                for (&file, &number) in names.iter() {
                    let content = &disk.files[number];
                    let bytes = if choice & 1 == 1 { content.cache.clone() } else { content.durable().into_owned() };
                    left.carry_out(FileOp::Write { file, at: 0, bytes: vec![bytes.into()] });
                }
                let mut lines = String::new();
                drop(left.start(settings, Timestamp(0), &mut lines));
                let result = format!("{}\n", lines.lines().last().expect("recovery has a result"));
                results.extend((!results.contains(&result)).then_some(result));
            }
        }
        results.concat()
    }

    /// Recovers a copy from a kill after each repair. Returns the different results, with the skipped files that are not synced.
    pub(super) fn kills(&self, settings: &StartSettings) -> String {
        let (mut repaired, mut results) = (self.copy(), Vec::new());
        drop(repaired.start(settings, Timestamp(0), &mut String::new()));
        for operations in self.history.len()..=repaired.history.len() {
            let (mut left, mut lines) = (repaired.copy_after(operations), String::new());
            let found =
                left.start(settings, Timestamp(0), &mut lines).expect("a kill loses nothing").ready.recovered.snapshots;
            for (&file, &number) in left.disk.names.iter() {
                if let FileName::Segment(base) | FileName::Index(base) | FileName::TimeIndex(base) = file
                    && base < found.skipped_end
                    && left.disk.files[number].is_dirty()
                {
                    lines += &format!("    {} is not synced\n", short(file));
                }
            }
            results.push(lines);
        }
        results.dedup();
        results.concat()
    }
}

impl Machine for Directory {
    fn read(&mut self, range: FileRange) -> Result<Bytes, ReadError> {
        let bytes = (range.file, range.at)..(range.file, range.at.saturating_add(range.length));
        match self.unreadable.range(bytes).next() {
            Some(_) => Err(ReadError { words: "Input/output error".to_owned(), is_damage: true }),
            None => Ok(self.disk.read(range)),
        }
    }

    fn has_file(&self, _: &str) -> bool {
        false
    }

    fn resolves(&self, _: &Endpoint) -> bool {
        true
    }
}

/// The id of a node's disk with this number.
pub(super) fn directory_id(node: ReplicaId, number: usize) -> DirectoryId {
    DirectoryId([node.0 as u8 + 6 + 32 * number as u8; 16])
}

/// The name of a file, without its folder and its leading zeros.
fn short(file: FileName) -> String {
    let path = file.to_string();
    let name = path.rsplit('/').next().unwrap_or_default();
    let (stem, suffix) = name.split_at(name.find('.').unwrap_or(name.len()));
    let parts = stem.split('-').map(|part| part.parse::<u64>().map_or(part.to_owned(), |number| number.to_string()));
    Vec::from_iter(parts).join("-") + suffix
}
