//! The logs and voters of the nodes over time, their lasting faults, and the requests that they repeat at the end of a run.
//!
//! These facts stand beside the events, so that lists and diagrams of events stay short. Each change names the event that it
//! follows.

use std::fmt;
use std::time::Duration;

use crate::history::availability::Availability;
use crate::ids::{Epoch, Offset};
use crate::time::Instant;
use crate::trace::brokers::PlacedBrokerEvent;
use crate::trace::codec::states::PackedChanges;
use crate::trace::threads::PlacedDump;
use crate::trace::{EventId, Place};

/// The part of a trace that is no event.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct NodeStates {
    pub changes: PackedChanges,
    /// Empty unless the run ends in a violation.
    pub waits: Vec<Wait>,
    pub courses: Vec<Course>,
    pub brokers: Vec<PlacedBrokerEvent>,
    /// Empty unless the run ends in a hang, an overrun or a deadlock.
    pub dumps: Vec<PlacedDump>,
    /// The service that the clients saw. The verdict's file stores it, and the file of the trace does not.
    pub availability: Option<Availability>,
}

/// The time in which a lasting fault is in force at a node: a cut, a pause, an impairment, or an error that its process has got
/// from the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Course {
    /// The event of the fault.
    pub event: EventId,
    pub node: u32,
    /// For a cut: all nodes whose link to this one is cut during this time.
    pub cut_from: Option<NodeSet>,
    pub began_at: Instant,
    /// `None` if it lasts to the end of the run.
    pub ended_at: Option<Instant>,
}

/// A change of one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeChange {
    pub after: EventId,
    pub node: u32,
    pub what: Change,
}

/// The log is the one in the node's files, together with the records that its snapshot replaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    Appended {
        epoch: Epoch,
        first: Offset,
        end: Offset,
    },
    /// The log ends here: the node has removed the later records, or a fault has.
    Truncated {
        end: Offset,
    },
    /// The appended record at this offset changes the voters.
    VoterRecord {
        offset: Offset,
        voters: Configuration,
    },
    /// The records below this offset survive a power loss.
    Durable {
        end: Offset,
    },
    /// The node's high watermark; `None` if it knows none.
    Committed {
        end: Option<Offset>,
    },
    /// The end of the newest snapshot.
    Snapshot {
        end: Offset,
    },
    /// The node has removed the records below this offset from its files.
    Cleaned {
        start: Offset,
    },
    /// The voters that the node counts, and those that the judge reads from its log.
    Voters {
        counted: Configuration,
        by_log: Configuration,
    },
    /// The node has installed a snapshot that conflicts with its log, and still has the entries behind it, from `first` on.
    TailKept {
        first: Offset,
        end: Offset,
    },
    /// The node has removed those entries.
    TailDropped,
}

/// The voters, and during a joint change the former ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Configuration {
    pub voters: NodeSet,
    pub outgoing: Option<NodeSet>,
}

/// Nodes by their numbers, with one bit for each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeSet(pub u32);

/// A request that a node or client has sent shortly before the violation, mostly several times.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wait {
    pub from: Place,
    /// The world, if no node listens at the address.
    pub to: Place,
    pub purpose: Purpose,
    /// The last request as the trace shows it, or the address of a connection.
    pub request: String,
    pub sent_at: Instant,
    /// The mean time between two of these requests; `None` for a single one.
    pub every: Option<Duration>,
    /// The reaction of the receiver, as the rest of a sentence: `refuses, because its log is longer`. Empty if unknown.
    pub reaction: String,
}

/// The reason for a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Purpose {
    Connection,
    PreVote,
    Vote,
    /// Any other request.
    Other,
    /// A message of another core that may need no answer.
    Message,
    /// Goroutines or tasks wait within their node. The request is the core's description of them.
    BlockedTasks,
}

impl NodeStates {
    /// The states of a trace that has only events.
    pub const NONE: &NodeStates = &NodeStates {
        availability: None,
        changes: PackedChanges::EMPTY,
        waits: Vec::new(),
        courses: Vec::new(),
        brokers: Vec::new(),
        dumps: Vec::new(),
    };
}

impl Configuration {
    /// Whether the node is in one of the sets.
    pub fn contains(self, node: u32) -> bool {
        self.voters.contains(node) || self.outgoing.is_some_and(|outgoing| outgoing.contains(node))
    }
}

impl fmt::Display for Configuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.outgoing {
            Some(outgoing) => write!(f, "{outgoing} to {} (joint)", self.voters),
            None => self.voters.fmt(f),
        }
    }
}

impl NodeSet {
    /// The members, ascending.
    pub fn nodes(self) -> impl Iterator<Item = u32> {
        (0..u32::BITS).filter(move |&node| self.contains(node))
    }

    /// False for a number that has no bit.
    pub fn contains(self, node: u32) -> bool {
        self.0.checked_shr(node).is_some_and(|bits| bits & 1 == 1)
    }
}

impl FromIterator<u32> for NodeSet {
    fn from_iter<I: IntoIterator<Item = u32>>(nodes: I) -> NodeSet {
        NodeSet(nodes.into_iter().fold(0, |bits, node| bits | 1u32.checked_shl(node).unwrap_or(0)))
    }
}

impl fmt::Display for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = Vec::from_iter(self.nodes().map(|node| format!("n{node}")));
        f.write_str(if names.is_empty() { "none".to_owned() } else { names.join(" ") }.as_str())
    }
}
