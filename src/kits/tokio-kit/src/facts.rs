//! Shows the judge a node's state and the content of its storage. The more it shows, the more properties judge it.
//!
//! An *epoch* is Raft's term. *Offsets* count entries from 0, and an *end* is the offset behind the last entry.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::machine::Snapshot;
use crate::protocol::Output;
use crate::{Fact, NodeId, context};

/// Call it at the start and after each change: behind the write of new entries, and before they are applied.
/// The judge sees exactly these views. So call it when all fields of a change are set, and not from a task that polls.
/// Only the facts that have changed are sent.
pub fn view(view: View) {
    context::with(|context| {
        let (before, declared) = (context.shown.view.replace(view), &context.hello.view);
        // A leader and a vote belong to their epoch, so a new epoch gets a complete view.
        let before = before.filter(|before| before.epoch == view.epoch);
        macro_rules! changed {
            ($field:ident, $fact:ident) => {
                (before.is_none_or(|before| before.$field != view.$field) && declared.contains(&Fact::$fact))
                    .then_some(view.$field)
            };
        }
        if before != Some(view) {
            context.emit(Output::View(ViewChange {
                role: changed!(role, Role),
                epoch: changed!(epoch, Epoch),
                leader: changed!(leader, Leader),
                vote: changed!(vote, Vote),
                high_watermark: changed!(high_watermark, HighWatermark),
                log_end: changed!(log_end, LogEnd),
            }));
        }
    });
}

/// The voters that are in force. Call it at the start and after each change.
pub fn members(members: Members) {
    context::with(|context| {
        if context.shown.members.as_ref() != Some(&members) {
            context.emit(Output::Members(&members));
            context.shown.members = Some(members);
        }
    });
}

/// All that the node has found in its files. Call it once, before the first write and the first view.
pub fn recovered(content: &Stored) {
    context::emit(Output::Recovered(content));
}

/// Describes the last change of the file, before its sync. A journal calls it by itself.
pub fn stored(file: &str, content: &Stored) {
    if content.ballot.is_some() || content.log.is_some() || content.snapshot.is_some() || content.start.is_some() {
        context::emit(Output::Stored { file, content });
    }
}

/// For traces, and for faults that aim at snapshots.
pub fn snapshot(event: SnapshotEvent, snapshot: Snapshot) {
    context::emit(Output::Snapshot { event, end: snapshot.end, epoch: snapshot.epoch });
}

/// The log has no entries below this offset any more.
pub fn cleaned(start: u64) {
    context::emit(Output::Cleaned { start });
}

#[derive(Clone, Copy, Default, PartialEq)]
pub struct View {
    pub role: Role,
    pub epoch: u64,
    pub leader: Option<NodeId>,
    pub vote: Option<NodeId>,
    /// The end of the committed entries.
    pub high_watermark: u64,
    pub log_end: u64,
}

#[derive(Clone, Copy, Default, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    #[default]
    Follower,
    /// The node asks for pre-votes.
    Prospective,
    Candidate,
    Leader,
    /// The node has led its epoch, and does so no more.
    Resigned,
}

/// The state that a write changes, or that a recovery finds.
#[derive(Default, Serialize)]
pub struct Stored {
    #[serde(flatten)]
    ballot: Option<Ballot>,
    #[serde(flatten)]
    log: Option<Tail>,
    #[serde(skip_serializing_if = "Option::is_none")]
    snapshot: Option<Snapshot>,
    #[serde(skip_serializing_if = "Option::is_none")]
    start: Option<u64>,
}

impl Stored {
    pub fn vote(self, epoch: u64, vote: Option<NodeId>) -> Self {
        Self { ballot: Some(Ballot { epoch, vote }), ..self }
    }

    /// The log is cut at the offset `from`, and goes on with these entries.
    pub fn entries(self, from: u64, entries: impl IntoIterator<Item = Entry>) -> Self {
        Self { log: Some(Tail { from, entries: entries.into_iter().collect() }), ..self }
    }

    pub fn snapshot(self, snapshot: Snapshot) -> Self {
        Self { snapshot: Some(snapshot), ..self }
    }

    /// The entries below this offset are gone.
    pub fn start(self, start: u64) -> Self {
        Self { start: Some(start), ..self }
    }
}

/// An entry of the log: its epoch, the checksum of its value, and the members that it sets.
#[derive(Serialize)]
pub struct Entry(u64, u32, #[serde(skip_serializing_if = "Option::is_none")] Option<Members>);

impl Entry {
    /// `value` is `None` for an entry of the core's own.
    pub fn new(epoch: u64, value: Option<&[u8]>) -> Self {
        Self(epoch, value.map_or(0, crc32fast::hash), None)
    }

    pub fn members(epoch: u64, members: Members) -> Self {
        Self(epoch, 0, Some(members))
    }
}

#[derive(Clone, PartialEq, Serialize)]
pub struct Members {
    pub voters: BTreeSet<NodeId>,
    /// The former voters of a joint configuration, otherwise empty.
    pub outgoing: BTreeSet<NodeId>,
}

#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SnapshotEvent {
    /// The node's own snapshot is durable. The other events are about the leader's.
    Saved,
    Downloading,
    Abandoned,
    Installing,
    Installed,
}

/// The facts that the simulator was told last.
#[derive(Default)]
pub(crate) struct Shown {
    view: Option<View>,
    members: Option<Members>,
}

#[derive(Serialize)]
pub(crate) struct ViewChange {
    #[serde(skip_serializing_if = "Option::is_none")]
    role: Option<Role>,
    #[serde(skip_serializing_if = "Option::is_none")]
    epoch: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    leader: Option<Option<NodeId>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    vote: Option<Option<NodeId>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    high_watermark: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    log_end: Option<u64>,
}

#[derive(Serialize)]
struct Ballot {
    epoch: u64,
    vote: Option<NodeId>,
}

#[derive(Serialize)]
struct Tail {
    from: u64,
    entries: Vec<Entry>,
}
