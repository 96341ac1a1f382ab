//! The judge: observations in, violations out.
//!
//! A driver feeds a [`Judge`] with [`Observation`]s; the judge calls every [`Property`] that subscribes to the event. Properties
//! judge from outside: by a node's files and the part of them that survives a power loss ([`DiskView`]), by messages on the
//! wire, and by the answers to clients. A replica's own cursors ([`View`]) are judged, and are never evidence.
//!
//! ```text
//!                      ┌─ Ledger: the last look at every node, the committed batches, the votes
//!  Observation ─ Judge ┤      │ says what changed (Interests)
//!                      └──────┴─▶ the properties that declared an interest in that ─▶ Violation
//! ```
//!
//! **A driver's duties towards the judge**
//! 1. [`ObservedEvent::Started`] and [`ObservedEvent::Stepped`] come before any message, note, application or answer of the same step.
//! 2. A node's dense number is its replica id.
//! 3. [`DiskView`]s are made from file operations and the rules of power loss alone, never from a replica's cursors.
//! 4. [`ObservedEvent::Down`] comes when a node goes down, before its disk is wiped.
//! 5. A driver that shows [`ObservedEvent::Step`] does so before every step of that node, also before its start. Without it, timers and
//!    waits are not judged.
//! 6. After a violation the driver shows the judge nothing more, because the ledger may be wrong from then on.
//!
//! **Memory.** The ledger keeps a mark of 24 bytes for each committed batch, once for all nodes ([`MarkLog`]), with 16 bytes for
//! the machines' digest behind it and 8 for the place of each value; a node's files add 4 bytes for each copy. Batches that are not
//! committed take more, and are few. Operations on keys are kept until the end decides about them, 48 bytes each, and every value
//! once. So the ledger grows with the run's log, and with nothing else.
//!
//! A property is one file: its statement and source, its checks, and tests with a correct and a wrong run. A *state check*
//! judges one moment, a *delta check* judges a change.
//!
//! **A violation is data**: a kind, such as `two_leaders`, and facts, together its [`Details`]. Only the table of all kinds,
//! `kinds/table.rs`, makes the sentence from them. Programs read the details. A property of another crate may report a sentence
//! alone.

pub(crate) mod clients;
pub(crate) mod election;
mod evidence;
mod facts;
#[cfg(test)]
mod fixture;
mod interests;
mod judge;
pub(crate) mod kinds;
mod ledger;
pub(crate) mod liveness;
mod mark_log;
pub(crate) mod process;
pub(crate) mod replication;
mod step;
pub(crate) mod storage;
pub(crate) mod timing;
mod undetailed;

pub use crate::check::clients::kv_linearizable::KV_LINEARIZABLE;
pub use crate::check::process::canary::Canary;
pub use crate::check::process::no_busy_loop::NO_BUSY_LOOP;
pub use crate::check::replication::requests_keep_rules::Outbound;
pub use evidence::{Evidence, missing, unjudged};
pub use facts::{Details, Fact, Facts};
pub use interests::Interests;
pub use judge::{Judge, Options, all, is_liveness};
pub use ledger::{Ledger, Mirror, State};
pub use mark_log::MarkLog;
pub use step::{ClientRequest, ClientResponse, Inbound, NodeSettings, NodeTime, ResponseFrame, Step, StepInput};

use ledger::of_node;

use std::fmt;
use std::time::Duration;

use bytes::Bytes;

use crate::history::Operation;
use crate::ids::{Epoch, Offset};
use crate::log::{FileName, QuorumState, Recovered};
use crate::raft::message::{Request, Response};
use crate::raft::note::Note;
use crate::raft::view::{Progress, RoleKind, View};
use crate::record::RecordBatch;
use crate::time::Instant;

pub use crate::compat::check::root::*;

/// Judged by the runner of a scenario: the condition of its `until`, and those of its steps, come true in time.
pub const UNTIL: &str = "until";

/// Judged by the runner of a scenario: leadership changes as often as its `expect` says.
pub const LEADER_CHANGES: &str = "leader_changes";

/// Judged by the driver of other cores: a core keeps the rules of the protocol.
pub const CORE: &str = "core_keeps_rules";

/// The properties that a scenario itself defines, with their statements.
pub const OF_SCENARIOS: [(&str, &str); 2] = [
    (UNTIL, "What the scenario waits for comes true in time."),
    (LEADER_CHANGES, "While faults last, leadership changes as often as the scenario expects."),
];

/// The properties that judge single steps of a node. They end a run at the first deviation, long before it harms a client. So they do
/// not judge a scenario that expects the violation of another property.
pub const OF_STEPS: [&str; 4] =
    ["clients_are_answered", "leaders_count_fetches", "timers_are_kept", "requests_are_timely"];

/// A batch as it lies in a node's files: place, epoch and checksum of its content.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BatchMark {
    /// Offset of its first record.
    pub base: Offset,
    /// Offset after its last record.
    pub end: Offset,
    /// Leader epoch in its header.
    pub epoch: Epoch,
    /// CRC-32C of its content, as in its header.
    pub crc: u32,
}

impl BatchMark {
    /// The mark of a batch.
    pub fn of(batch: &RecordBatch) -> BatchMark {
        BatchMark { base: batch.base_offset(), end: batch.end(), epoch: batch.leader_epoch(), crc: batch.header.crc }
    }
}

/// The content of a node's disk, maintained by the driver from the file operations alone.
#[derive(Clone, Copy, Debug)]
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

impl DiskView<'_> {
    /// The end of what survives any power loss.
    pub fn durable_end(&self) -> Offset {
        match self.durable {
            0 => self.log.first().map_or(Offset::ZERO, |mark| mark.base),
            count => self.log[count - 1].end,
        }
    }

    /// The durable batch that begins at `base`.
    pub fn durable_at(&self, base: Offset) -> Option<BatchMark> {
        self.log.find(base).filter(|&index| index < self.durable).map(|index| self.log[index])
    }

    /// The durable batch that ends at `end`.
    pub fn durable_before(&self, end: Offset) -> Option<BatchMark> {
        self.log.find_end(end).filter(|&index| index < self.durable).map(|index| self.log[index])
    }
}

/// Something that happened in a run.
#[derive(Clone, Copy, Debug)]
pub struct Observation<'a> {
    /// True time, not any node's clock.
    pub at: Instant,
    /// The node it happened on, by dense number; clients use [`Observation::NO_NODE`].
    pub node: usize,
    /// How often that node was started before.
    pub incarnation: u32,
    /// The disks of all nodes at that moment.
    pub disks: &'a dyn Disks,
    pub what: ObservedEvent<'a>,
}

impl Observation<'_> {
    /// The `node` of an observation that happened on none.
    pub const NO_NODE: usize = usize::MAX;
}

/// An event that the judge sees.
#[derive(Clone, Copy, Debug)]
pub enum ObservedEvent<'a> {
    /// A node is about to start, or to handle an input.
    Step(&'a Step<'a>),
    /// A node started; `recovered` is what it read from its disk.
    Started {
        view: View<'a>,
        recovered: &'a Recovered,
    },
    /// A node handled an input.
    Stepped {
        view: View<'a>,
    },
    /// Committed batches reached the machine, whose digest is `machine` at offset `end`.
    Applied {
        batches: &'a [RecordBatch],
        end: Offset,
        machine: u64,
    },
    /// A request to a peer left the node.
    Asked {
        request: &'a Request,
    },
    /// An answer to a peer left the node.
    Answered {
        request: &'a Request,
        response: &'a Response,
    },
    /// Something happened on a connection that the node has opened.
    Outbound {
        connection: u64,
        what: Outbound<'a>,
    },
    /// The node did something on a connection that another host has opened.
    Inbound {
        connection: u64,
        what: Inbound<'a>,
    },
    /// The progress of the replicas, as this leader would report it now.
    Progress(&'a [Progress]),
    /// The replica took note of something.
    Noted(&'a Note),
    /// The node has stopped of its own accord, as it was asked to; that it is down comes next.
    Closed,
    /// No file operation of the node is on its way, and these are its files.
    Shelved(&'a FilesAtRest<'a>),
    /// The node went down; `power` means the cache is gone.
    Down {
        power: bool,
    },
    /// Recovery has read a copy of the node's disk, as a power loss at this moment could leave it.
    Audited {
        recovered: &'a Recovered,
    },
    Panicked {
        message: &'a str,
    },
    /// A client asked: operation number `index` of the history was begun.
    Invoked {
        index: usize,
        operation: &'a Operation,
    },
    /// A client was told: operation number `index` has ended.
    Returned {
        index: usize,
        operation: &'a Operation,
    },
    /// A plain consumer was given committed batches, asked for from `from`.
    Consumed {
        from: Offset,
        batches: &'a [RecordBatch],
        high_watermark: Offset,
    },
    /// A node refused a client something that it had to accept.
    RefusedUnfairly {
        client: usize,
        /// The error in words.
        error: &'a str,
    },
    /// The faults are over, every node follows one leader and has its whole log, and the clients are done. From here on
    /// nothing changes by itself.
    Calm,
    /// The calm is over: the leader of a quiet cluster was asked to resign or to stop.
    HandedOver(Handover),
    /// One fault in a quiet cluster, or its end.
    Drilled(Drill),
    /// A node has answered a request whose correct answer is known; `finding` is `None` when all such requests are answered.
    /// `prompt` is the limit for an answer.
    Examined {
        finding: Option<&'a Examined>,
        prompt: Duration,
    },
}

/// Why no file operation of a node is on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IdleReason {
    /// It has nothing to do.
    Calm,
    /// It has just stopped cleanly.
    Closed,
}

/// The files of an idle node, and lines that they must contain.
#[derive(Clone, Copy, Debug)]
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
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Handover {
    /// The epoch that it led.
    pub epoch: Epoch,
    /// The node, if it must stop after it has resigned.
    pub stops: Option<usize>,
    /// The time within which another node must lead; the old leader stops within twice that time.
    pub prompt: Duration,
    /// The time in which only the best successor may campaign.
    pub alone_for: Duration,
    /// The time within which another node must lead if the best successor could not be told in time, and others contest it.
    pub elected_within: Duration,
}

/// One node is cut off from all other nodes of a quiet cluster, and comes back. Clients reach it all the time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
pub struct End<'a> {
    /// True time.
    pub at: Instant,
    /// The view of every node that is up, by dense number.
    pub views: &'a [Option<View<'a>>],
    pub disks: &'a [DiskView<'a>],
    /// All operations of all clients.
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
pub struct Settle {
    /// The end of the faults, in true time. From then on links deliver in time, and all nodes are started.
    pub began: Instant,
    /// How long after that a leader may take to be elected: so many election rounds, or [`Duration::MAX`] if the settings
    /// cause elections without faults.
    pub leader_within: Duration,
}

/// The work of one node during a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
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

/// A property that did not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The property's name.
    pub property: &'static str,
    /// The violation in a sentence: `epoch 7: two leaders, nodes 1 and 3`.
    pub message: String,
    /// True time.
    pub at: Instant,
    /// The node to look at, if one.
    pub node: Option<usize>,
}

/// A violation with its data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Detailed {
    pub violation: Violation,
    /// The violation as data; `None` if the property reports a message alone.
    pub details: Option<Details>,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} at {}: {}", self.property, self.at, self.message)
    }
}

/// An observation, and the changes that it made to the ledger.
#[derive(Clone, Copy, Debug)]
pub struct Seen<'a> {
    pub observation: &'a Observation<'a>,
    /// Which kinds of change it was.
    pub kinds: Interests,
    /// The ledger, this observation included.
    pub ledger: &'a Ledger,
}

impl Seen<'_> {
    /// The state of the node after the observation; `None` while it is down.
    pub(crate) fn state(&self) -> Option<State> {
        self.ledger.node(self.observation.node)?.state
    }
}

/// A statement about every run. It reports each violation as a `V`: a [`Violation`], or a [`Detailed`] one.
pub trait Property<V = Violation>: fmt::Debug {
    /// Its name, snake case.
    fn name(&self) -> &'static str;
    /// The statement in one sentence, with its source.
    fn statement(&self) -> &'static str;
    /// The events that it subscribes to; none if it judges only the end of the run.
    fn interests(&self) -> Interests {
        Interests::NONE
    }
    /// Looks at one observation that is of interest.
    fn observe(&mut self, _seen: &Seen<'_>) -> Result<(), V> {
        Ok(())
    }
    /// Judges the end of the run.
    fn finish(&mut self, _end: &End<'_>, _ledger: &Ledger) -> Result<(), V> {
        Ok(())
    }
    /// Why it cannot say whether it holds, after [`Property::finish`]; `None` when it can.
    fn undecided(&self) -> Option<&str> {
        None
    }
    /// How many batches or values it remembers of which the ledger knows nothing, or not enough.
    fn entries(&self) -> usize {
        0
    }
    /// Whether the property is about progress (exit code 5) and not about safety (exit code 1).
    fn is_liveness(&self) -> bool {
        false
    }
    /// How often the property was really put to the test (0 means it proved nothing).
    fn exercised(&self) -> u64;
    /// The failure of this property at this observation, in words alone.
    fn fails(&self, seen: &Seen<'_>, message: String) -> Result<(), Violation> {
        let Observation { at, node, .. } = *seen.observation;
        let node = (node != Observation::NO_NODE).then_some(node);
        Err(Violation { property: self.name(), message, at, node })
    }
    /// The failure of this property at the end of a run, in words alone.
    fn fails_in_the_end(&self, end: &End<'_>, node: Option<usize>, message: String) -> Result<(), Violation> {
        Err(Violation { property: self.name(), message, at: end.at, node })
    }
}
