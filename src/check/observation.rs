//! The data that the judge gets with an event: the disks of the nodes, the drills, and the final state of the run.

use std::fmt;
use std::time::Duration;

use bytes::Bytes;

use crate::check::{BatchMark, MarkLog};
use crate::history::Operation;
use crate::ids::{Epoch, Offset};
use crate::log::{FileName, QuorumState};
use crate::raft::view::{RoleKind, View};
use crate::time::Instant;

/// The content of a node's disk, maintained by the driver from the file operations alone.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct DiskView<'a> {
    /// The batches of the log as a reader of the files would see them, ascending and contiguous.
    pub log: &'a MarkLog,
    /// The number of batches, from the first on, that survive every power loss.
    pub durable: usize,
    /// The quorum-state that survives every power loss; `None` if there may be none.
    pub quorum: Option<&'a QuorumState>,
    /// The change that a power loss can still undo, although its disk operation completed.
    pub lapse: Option<DurabilityGap>,
    /// The damage that a durable fault did to the disk and that is not repaired yet.
    pub damage: Damage,
}

/// A change that a power loss can still undo, although its disk operation completed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum DurabilityGap {
    /// A create, rename or removal of this file.
    Entry(FileName),
    /// A write to this segment, or a truncation.
    Bytes(FileName),
    /// No change, but an error as well: this segment begins after the end of the log.
    Behind(FileName),
}

/// The damage that a durable fault did to a disk, until its node has recovered.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Damage {
    /// The disk is sound, or its node has recovered.
    #[default]
    None,
    /// The disk was replaced by an empty one, until it holds a quorum-state again.
    Wiped,
    /// Synced bytes are damaged or gone, and the platter does not yet hold the marker that says so (R11).
    Rotten,
    /// The platter holds the marker. The node may vote again when it has recovered and removed the marker.
    Marked,
}

/// The disks of all nodes at one moment.
pub trait Disks: fmt::Debug {
    /// The disk of a node, by dense number.
    fn of(&self, node: usize) -> Option<DiskView<'_>>;
}

impl Disks for [DiskView<'_>; 0] {
    fn of(&self, _node: usize) -> Option<DiskView<'_>> {
        None
    }
}

impl Disks for Vec<DiskView<'_>> {
    fn of(&self, node: usize) -> Option<DiskView<'_>> {
        self.get(node).copied()
    }
}

impl<'a> DiskView<'a> {
    /// Files that no fault has touched.
    #[doc(hidden)]
    pub fn undamaged(log: &'a MarkLog, durable: usize, quorum: Option<&'a QuorumState>) -> DiskView<'a> {
        DiskView { log, durable, quorum, lapse: None, damage: Damage::None }
    }

    /// The end of what survives any power loss.
    pub fn durable_end(&self) -> Offset {
        match self.durable {
            0 => self.log.first().map_or(Offset::ZERO, |mark| mark.base),
            count => self.log[count - 1].end,
        }
    }

    /// The durable batch that begins at `base`.
    pub(crate) fn durable_at(&self, base: Offset) -> Option<BatchMark> {
        self.log.find(base).filter(|&index| index < self.durable).map(|index| self.log[index])
    }

    /// The durable batch that ends at `end`.
    pub(crate) fn durable_before(&self, end: Offset) -> Option<BatchMark> {
        self.log.find_end(end).filter(|&index| index < self.durable).map(|index| self.log[index])
    }
}

/// Why no file operation of a node is on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum IdleReason {
    /// It has nothing to do.
    Calm,
    /// It has just stopped cleanly.
    Closed,
}

/// The files of an idle node, and lines that they must contain.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct FilesAtRest<'a> {
    /// Every file, as a process would find it, in the order of their names.
    pub files: &'a [(FileName, Bytes)],
    /// Why the node is idle.
    pub rest: IdleReason,
    /// Bytes from which on a segment is full.
    pub segment_bytes: u64,
    /// Bytes that may be reserved behind the log.
    pub preallocate_bytes: u64,
    /// Bytes after which the recovery point must be written again.
    pub recovery_point_bytes: u64,
    /// Lines that these files must contain.
    pub owed: &'a [(FileName, String)],
}

/// A leader was asked to resign or to stop, with the limits for the handover.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Handover {
    /// The epoch that it led.
    pub epoch: Epoch,
    /// The node, if it must stop after it has resigned.
    pub stops: Option<usize>,
    /// The time that this node was given to stop, by the fastest clock.
    pub stop_deadline: Duration,
    /// The time within which another node must lead; the old leader stops within twice that time.
    pub prompt: Duration,
    /// The time in which only the best successor may campaign.
    pub alone_for: Duration,
    /// The time within which another node must lead if the best successor could not be told in time, and others contest it.
    pub elected_within: Duration,
}

/// One node is cut off from all other nodes of a quiet cluster, and comes back. Clients reach it all the time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Drill {
    /// This follower is cut off for longer than its fetch timeout.
    FollowerCut { node: usize },
    /// The leader of this epoch is cut off. It must resign, and another node must be elected, each within its time.
    LeaderCut { node: usize, epoch: Epoch, resigns_within: Duration, elected_within: Duration },
    /// All links are healed.
    Healed,
    /// The cluster is quiet again, after any drill, and is examined once more.
    Recovered,
}

/// A node's answer to a question whose right answer is known.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Examined {
    pub question: &'static str,
    pub node: usize,
    /// How long the answer took.
    pub took: Duration,
    /// The error in the answer, if it is wrong.
    pub lie: Option<String>,
}

/// The end of a run, for what can only be judged then.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct End<'a> {
    /// True time.
    pub at: Instant,
    /// The view of every node that is up, by dense number.
    pub views: &'a [Option<View<'a>>],
    pub disks: &'a [DiskView<'a>],
    /// The operations of all clients, until the first one that [`Operation`] cannot say.
    pub history: &'a [Operation],
    /// How the run settled; `None` when it was cut short, and liveness is not judged.
    pub settle: Option<Settle>,
    /// Operations of clients that had not begun or not ended when the run ended.
    pub unfinished: u64,
    /// The work of every node, by dense number; empty if it was not counted.
    pub efforts: &'a [WorkDone],
    /// A question to the quiet cluster that no node has answered.
    pub unanswered: Option<&'static str>,
}

impl<'a> End<'a> {
    /// The leader of the highest epoch that has one.
    pub(crate) fn leader(&self) -> Option<View<'a>> {
        let leaders = self.views.iter().flatten().filter(|view| view.role == RoleKind::Leader);
        leaders.max_by_key(|view| view.epoch).copied()
    }

    /// The nodes that are up, with their numbers.
    pub(crate) fn up(&self) -> impl Iterator<Item = (usize, View<'a>)> {
        self.views.iter().enumerate().filter_map(|(node, view)| Some((node, (*view)?)))
    }
}

/// The end of a run, after its faults.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Settle {
    /// The end of the faults, in true time. From then on links deliver in time, and all nodes are started.
    pub began: Instant,
    /// How long after that a leader may take to be elected: so many election rounds, or [`Duration::MAX`] if the settings
    /// cause elections without faults.
    pub leader_within: Duration,
}

/// The work of one node during a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct WorkDone {
    /// The most steps it took within one second of true time.
    pub steps_in_busiest_second: u64,
    /// The most connections that it asked for within one second of true time.
    pub connects_in_busiest_second: u64,
    /// How many it may ask for if it backs off from failed endpoints as configured; 0 if that was not counted.
    pub connects_max: u64,
    /// Ticks at the instant of the tick before, neither of which had an effect.
    pub idle_ticks: u64,
    /// The most bytes of records that were in its memory and not yet durable while it led.
    pub unflushed_bytes_most: u64,
    /// The limit for them.
    pub unflushed_bytes_allowed: u64,
    /// The API and the age of a request that it got during the faults, and has not answered long after them.
    pub forgotten: Option<(&'static str, Duration)>,
}
