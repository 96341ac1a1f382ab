//! The marks of a run: the notes, changes of roles, error codes, limits, truncations and cuts in recovery that it reached.
//!
//! Properties judge the behaviour of nodes. Marks show whether a situation arose at all: a sweep that never cut a log below its
//! recovery point says nothing about such cuts. [`crate::campaign::coverage`] lists the marks that sweeps must reach.

use std::collections::BTreeMap;

use litemap::LiteMap;

use crate::check::counter::Counter;
use crate::log::{Cut, FileName, FileOp};
use crate::node::Node;
use crate::protocol::{Api, errors};
use crate::raft::RoleKind;
use crate::scenario::Fault;
use crate::scenario::script::moment::{Operation, Task};
use crate::sim::disk::Disk;
use crate::trace::event::SnapshotEvent;

/// A run reaches this mark once if its nodes have saved a snapshot, and fetched a whole one.
pub(crate) const RUN_WITH_FETCH: &str = "saved_and_fetched_in_run";

/// A run reaches this mark once if it has committed the addition or the removal of a voter.
pub(crate) const RUN_WITH_CHANGE: &str = "changed_in_run";

/// The same, if a node has also cleaned its log.
pub(crate) const RUN_WITH_CHANGE_AND_CLEANING: &str = "changed_and_cleaned_in_run";

/// An event about voters. The first four count when their record is committed.
#[derive(Clone, Copy, Debug)]
pub(crate) enum VoterMark {
    Added,
    Removed,
    LeaderRemoved,
    Upgraded,
    /// A truncation has taken a node back to an earlier set.
    Reverted,
    NewKey,
    /// A node asks for a change by itself.
    Joining,
    ListRemoved,
}

impl VoterMark {
    /// The name of its mark in [`Counter::Voters`].
    pub fn name(self) -> &'static str {
        ["added", "removed", "leader_removed", "upgraded", "reverted", "new_key", "joining", "list_removed"]
            [self as usize]
    }
}

/// An event about damaged files. The last three are the limits for which the simulator excuses a node that does not heal.
#[derive(Clone, Copy, Debug)]
pub(crate) enum RepairMark {
    WhileRunning,
    StoodStill,
    /// A second node stands still at the same time.
    StoodStillTogether,
    /// A running node has asked for a new start.
    Restarted,
    /// A peer has proved a damaged batch uncommitted.
    CutUncommitted,
    LostVote,
    NoIntactCopy,
    /// A peer has removed the batch of a hole, and the only copy of a needed batch lies behind a hole.
    CleanedHole,
    /// A node of a dynamic quorum has lost its vote, and each record that lists the present voters.
    LostVoters,
}

impl RepairMark {
    /// The name of its mark in [`Counter::Repair`].
    pub fn name(self) -> &'static str {
        match self {
            RepairMark::WhileRunning => "while_running",
            RepairMark::StoodStill => "stood_still",
            RepairMark::StoodStillTogether => "stood_still_together",
            RepairMark::Restarted => "restarted",
            RepairMark::CutUncommitted => "cut_uncommitted",
            RepairMark::LostVote => "lost_vote",
            RepairMark::NoIntactCopy => "excused_no_intact_copy",
            RepairMark::CleanedHole => "excused_cleaned_hole",
            RepairMark::LostVoters => "excused_lost_voters",
        }
    }
}

/// A situation that the cluster or a driver has reached.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Situation<'a> {
    /// A fault hits a node in this role.
    Hit(Fault, RoleKind),
    /// A kill or a power loss has waited for a file operation, and prevents this one.
    StoppedBefore(Operation),
    /// A process ends in the middle of a task.
    StoppedIn(Task),
    /// The process of this node ends.
    Ended(&'a Node),
    /// A recovery has cut these parts from the files.
    Recovered(&'a [Cut]),
    /// A disk is about to carry out an operation.
    FileOperation(&'a FileOp, &'a Disk),
    Snapshot(SnapshotEvent),
    Voters(VoterMark),
    Repair(RepairMark),
}

/// How often each mark was reached.
#[derive(Debug, Default)]
pub struct Coverage {
    counts: LiteMap<(Counter, &'static str), u64>,
    /// The answers of nodes, by API and error code.
    answers: LiteMap<(Api, i16), u64>,
    /// The changes of roles.
    changes: LiteMap<(RoleKind, RoleKind), u64>,
    /// The roles of the nodes that faults have hit.
    hits: LiteMap<(Fault, RoleKind), u64>,
    /// The marks whose names come from the author of a whole server.
    authored: BTreeMap<Counter, BTreeMap<String, u64>>,
}

impl Coverage {
    /// Counts a note of a replica.
    pub fn noted(&mut self, name: &'static str) {
        self.count(Counter::Note, name);
    }

    /// Counts a node's change of its role.
    pub fn changed(&mut self, from: RoleKind, to: RoleKind) {
        self.count(Counter::Left, from.name());
        *self.changes.entry((from, to)).or_default() += 1;
    }

    /// Counts a fault by the role of the node that it hits.
    pub(crate) fn hit_by(&mut self, kind: Fault, role: RoleKind) {
        *self.hits.entry((kind, role)).or_default() += 1;
    }

    /// Counts the answers of a node whose process has ended, and the limits that it reached.
    pub fn ended(&mut self, node: &Node) {
        // Snapshots and changes of voters have marks of their own.
        for (api, error, count) in node.metrics().requests().filter(|(api, ..)| !api.is_maintenance()) {
            *self.answers.entry((api, error)).or_default() += count;
        }
        for (limit, count) in node.metrics().limits() {
            *self.counts.entry((Counter::Limit, limit)).or_default() += count;
        }
    }

    /// Counts a file operation that a node is about to carry out, if it truncates the log.
    pub fn carries_out(&mut self, op: &FileOp, disk: &Disk) {
        let shape = match op {
            FileOp::Remove { .. } if disk.is_cleaning(op) => return,
            FileOp::Remove { file: FileName::Segment(_) } => "whole_segment",
            FileOp::Truncate { file: file @ FileName::Segment(_), length } => match disk.cut_by(*file, *length) {
                // The file loses only space that was reserved for records.
                None => return,
                Some(_) if *length == 0 => "all_of_segment",
                Some(true) => "synced_records",
                Some(false) => "unsynced_records",
            },
            _ => return,
        };
        self.count(Counter::Truncated, shape);
    }

    /// Counts the parts that a node has cut from its files in recovery.
    pub fn recovered(&mut self, cuts: &[Cut]) {
        for cut in cuts {
            let file = match cut.file {
                FileName::Segment(_) if cut.below_recovery_point => "segment_below_recovery_point",
                FileName::Segment(_) => "segment",
                FileName::RecoveryPoint => "recovery_point",
                // The other small files are written again.
                _ => "small_file",
            };
            self.count(Counter::RecoveryCut, file);
        }
    }

    /// The counts by name: `note:became`, `changed:follower_to_prospective`, `answered:Fetch_NotLeaderOrFollower`.
    pub fn by_name(&self) -> impl Iterator<Item = (String, u64)> {
        let counts = self.counts.iter().map(|((counter, name), &count)| (counter.mark(name), count));
        let change =
            |(from, to): &(RoleKind, RoleKind)| Counter::Changed.mark(format_args!("{}_to_{}", from.name(), to.name()));
        let changes = self.changes.iter().map(move |(roles, &count)| (change(roles), count));
        let answers = self.answers.iter().filter(|((_, error), _)| *error != errors::NONE);
        let answers = answers.map(|((api, error), &count)| {
            (Counter::Answered.mark(format_args!("{api:?}_{}", errors::name(*error))), count)
        });
        let hit = |(kind, role): &(Fault, RoleKind)| Counter::Hit.mark(format_args!("{}_{}", kind.name(), role.name()));
        let hits = self.hits.iter().map(move |(pair, &count)| (hit(pair), count));
        let has = |event: SnapshotEvent| self.counts.contains_key(&(Counter::Snapshot, event.name()));
        // After a crash in an install, recovery finishes it without a note.
        let has_fetched = has(SnapshotEvent::Installing) || has(SnapshotEvent::Installed);
        let has_changed = [VoterMark::Added, VoterMark::Removed]
            .iter()
            .any(|it| self.counts.contains_key(&(Counter::Voters, it.name())));
        let of_run = [
            (Counter::Snapshot, RUN_WITH_FETCH, has(SnapshotEvent::Saved) && has_fetched),
            (Counter::Voters, RUN_WITH_CHANGE, has_changed),
            (Counter::Voters, RUN_WITH_CHANGE_AND_CLEANING, has_changed && has(SnapshotEvent::Cleaned)),
        ];
        let of_run =
            of_run.into_iter().filter(|(.., is_reached)| *is_reached).map(|(counter, name, _)| (counter.mark(name), 1));
        let authored = self
            .authored
            .iter()
            .flat_map(|(counter, counts)| counts.iter().map(|(name, &count)| (counter.mark(name), count)));
        counts.chain(changes).chain(answers).chain(hits).chain(of_run).chain(authored)
    }

    fn count(&mut self, counter: Counter, name: &'static str) {
        *self.counts.entry((counter, name)).or_default() += 1;
    }

    /// Counts the marks of a situation.
    #[inline]
    pub(crate) fn count_situation(&mut self, situation: Situation<'_>) {
        match situation {
            Situation::Hit(kind, role) => self.hit_by(kind, role),
            Situation::StoppedBefore(operation) => self.count(Counter::StoppedBefore, operation.name()),
            Situation::StoppedIn(task) => self.count(Counter::StoppedIn, Operation::Of(task).name()),
            Situation::Ended(node) => self.ended(node),
            Situation::Recovered(cuts) => self.recovered(cuts),
            Situation::FileOperation(op, disk) => self.carries_out(op, disk),
            Situation::Snapshot(event) => self.count(Counter::Snapshot, event.name()),
            Situation::Repair(mark) => self.count(Counter::Repair, mark.name()),
            Situation::Voters(mark) => self.count(Counter::Voters, mark.name()),
        }
    }

    /// A count of 0 makes the mark known, so that a sweep can say that no run has reached it.
    pub(crate) fn count_authored(&mut self, counter: Counter, name: &str, count: u64) {
        let counts = self.authored.entry(counter).or_default();
        match counts.get_mut(name) {
            Some(sum) => *sum += count,
            None => _ = counts.insert(name.to_owned(), count),
        }
    }

    /// The number of names that the author's marks have.
    pub(crate) fn authored_marks(&self) -> usize {
        self.authored.values().map(BTreeMap::len).sum()
    }
}
