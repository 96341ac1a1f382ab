//! The events that a property subscribes to, as a set of bits.

use std::ops::BitOr;

/// A set of kinds of observation, or of kinds of change that a look at a node can reveal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Interests(u64);

impl Interests {
    /// Nothing: a property that judges only the end.
    pub const NONE: Interests = Interests(0);
    pub const STARTED: Interests = Interests(1);
    /// Role, epoch, leader, vote or `is_recovering` of a node changed.
    pub const ELECTION: Interests = Interests(1 << 1);
    /// The high watermark of a node changed.
    pub const HIGH_WATERMARK: Interests = Interests(1 << 2);
    /// A cursor of a node's log changed: start, flushed or end.
    pub const CURSORS: Interests = Interests(1 << 3);
    /// The batches in a node's files changed, or how many of them are durable.
    pub const LOG: Interests = Interests(1 << 4);
    /// The durable quorum-state of a node changed.
    pub const QUORUM_STATE: Interests = Interests(1 << 5);
    /// A high watermark passed everything that was committed before.
    pub const COMMITTED: Interests = Interests(1 << 6);
    /// Batches reached a machine.
    pub const APPLIED: Interests = Interests(1 << 7);
    /// A request left a node.
    pub const ASKED: Interests = Interests(1 << 8);
    /// An answer left a node.
    pub const ANSWERED: Interests = Interests(1 << 9);
    /// A replica noted something.
    pub const NOTED: Interests = Interests(1 << 10);
    /// A node went down.
    pub const DOWN: Interests = Interests(1 << 11);
    /// Recovery ran over a copy.
    pub const AUDITED: Interests = Interests(1 << 12);
    pub const PANICKED: Interests = Interests(1 << 13);
    /// A client asked.
    pub const INVOKED: Interests = Interests(1 << 14);
    /// A client was told.
    pub const RETURNED: Interests = Interests(1 << 15);
    /// A consumer was given batches.
    pub const CONSUMED: Interests = Interests(1 << 16);
    /// The cluster is quiet from here on.
    pub const CALM: Interests = Interests(1 << 17);
    /// A question whose answer is known was answered.
    pub const EXAMINED: Interests = Interests(1 << 18);
    /// The leader of a quiet cluster was asked to resign or to stop.
    pub const HANDED_OVER: Interests = Interests(1 << 19);
    /// One fault in a quiet cluster, or its end.
    pub const DRILLED: Interests = Interests(1 << 20);
    /// A node stopped of its own accord.
    pub const CLOSED: Interests = Interests(1 << 21);
    /// A node's files were read while they were at rest.
    pub const SHELVED: Interests = Interests(1 << 22);
    /// A node refused a client something that it had to accept.
    pub const REFUSED_UNFAIRLY: Interests = Interests(1 << 23);

    /// A request other than a Fetch, or its answer, left a node: these decide about leaders. Most messages are fetches.
    pub const ELECTION_MESSAGE: Interests = Interests(1 << 24);
    /// Something happened on a connection that a node has opened.
    pub const OUTBOUND: Interests = Interests(1 << 25);
    /// A node is about to start, or to handle an input.
    pub const STEP: Interests = Interests(1 << 26);
    /// A node did something on a connection that another host has opened.
    pub const INBOUND: Interests = Interests(1 << 27);
    /// A leader showed the progress of the replicas.
    pub const PROGRESS: Interests = Interests(1 << 28);
    /// A node with another core told its application something.
    pub(crate) const REPORTED: Interests = Interests(1 << 29);
    /// A report about the snapshots or the `kraft.version` of any node.
    pub(crate) const SNAPSHOT: Interests = Interests(1 << 30);
    /// The voters in a node's log may have changed.
    pub(crate) const VOTERS: Interests = Interests(1 << 31);

    /// The number of kinds that a set has room for.
    pub(super) const KINDS_MAX: usize = u64::BITS as usize;

    /// The places of the kinds in the set, in order.
    #[inline]
    pub fn places(self) -> impl Iterator<Item = usize> {
        places(self.0)
    }

    /// Whether the two sets share a kind.
    #[inline]
    pub fn overlap(self, other: Interests) -> bool {
        self.0 & other.0 != 0
    }
}

/// The places of the ones among these bits, the lowest first.
#[inline]
pub(super) fn places(mut bits: u64) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let place = bits.trailing_zeros() as usize;
        bits &= bits.checked_sub(1)?;
        Some(place)
    })
}

impl BitOr for Interests {
    type Output = Interests;
    fn bitor(self, other: Interests) -> Interests {
        Interests(self.0 | other.0)
    }
}
