//! The messages that have reached a node, as the reasons that it can have for its decisions.
//!
//! A wrong decision does harm only after further coincidences. So some properties compare the decision itself with the messages that
//! the node has got, as etcd's validation of traces does. A message counts from its arrival on, also while it waits for the node.
//!
//! **Invariants**
//! - A [`Mirror`] has one [`Heard`] for each sender and epoch, from the node's own epoch on. A restart removes none.

use crate::check::Mirror;
use crate::ids::{Epoch, Offset, ReplicaKey};
use crate::raft::voters::VoterSet;
use crate::time::Instant;

/// A message of another node, in Kafka's format or with a label.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Delivery {
    pub sender: ReplicaKey,
    /// `None` if the message names no epoch. It then counts for the receiver's.
    pub epoch: Option<Epoch>,
    /// The message was sent at this true time, or earlier.
    pub sent_at: Instant,
    pub content: Content,
}

/// The statement of a message about the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Content {
    /// The follower has the leader's log below this offset: an acknowledgement, or a Fetch after a record of the leader's epoch.
    Match(Offset),
    /// A Fetch after a record of an earlier epoch. The logs may differ below this offset.
    Position(Offset),
    /// Entries or a snapshot of a leader.
    Entries(Entries),
    /// A response to a Fetch that confirms the follower's log or offers a snapshot. The records below this offset are committed.
    Commit(Offset),
    /// A label that does not say which entries the message has. They may be any.
    Undescribed,
    Nothing,
}

/// A part of a leader's log. It proves that the logs match below `end`, if they match below `from`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Entries {
    pub from: Offset,
    pub end: Offset,
    /// The epoch of the leader's entry before `from`, if the label has it.
    pub epoch_before: Option<Epoch>,
}

/// The sum of the messages that a node has got from one sender in one epoch.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Heard {
    pub sender: ReplicaKey,
    pub epoch: Epoch,
    /// When the newest message was sent.
    pub sent_at: Instant,
    /// The largest offset of a [`Content::Match`].
    pub matched: Offset,
    /// The same of that or of a [`Content::Position`].
    pub furthest: Option<Offset>,
    /// The offset of the last of these two, if that was a match.
    pub last_match: Option<Offset>,
    /// When the sender last reached `target`.
    pub caught_up_at: Option<Instant>,
    /// The receiver's high watermark at the first message, or when the sender was last caught up. A leader's log was at least as long.
    target: Offset,
}

impl Mirror {
    pub(super) fn hear(&mut self, delivery: &Delivery, now: Instant) {
        let (own, committed) = (self.state.map_or(Epoch::ZERO, |state| state.epoch), self.known_committed);
        let Delivery { sender, epoch, sent_at, content } = *delivery;
        let epoch = epoch.unwrap_or(own);
        let place = self.heard.iter().position(|heard| (heard.epoch, heard.sender) == (epoch, sender));
        let place = place.unwrap_or_else(|| {
            self.heard.retain(|heard| heard.epoch >= own);
            let (matched, furthest, last_match, caught_up_at) = (Offset::ZERO, None, None, None);
            let target = committed;
            self.heard.push(Heard { sender, epoch, sent_at, matched, furthest, last_match, caught_up_at, target });
            self.heard.len() - 1
        });
        let heard = &mut self.heard[place];
        heard.sent_at = heard.sent_at.max(sent_at);
        match content {
            Content::Match(end) => {
                (heard.matched, heard.furthest) = (heard.matched.max(end), heard.furthest.max(Some(end)));
                heard.last_match = Some(end);
                if end >= heard.target {
                    (heard.caught_up_at, heard.target) = (Some(now), committed);
                }
            }
            Content::Position(offset) => (heard.furthest, heard.last_match) = (heard.furthest.max(Some(offset)), None),
            _ => {}
        }
    }

    /// The messages of this replica in this epoch. A static voter has an entry for each of its disks.
    pub(crate) fn heard_from(&self, replica: ReplicaKey, epoch: Epoch) -> impl Iterator<Item = &Heard> {
        self.heard.iter().filter(move |heard| heard.epoch == epoch && replica.admits(heard.sender))
    }
}

/// The largest value that a majority of each set has reached; `None` if too few voters have a value.
pub(super) fn reached_by_majorities<T: Copy + Ord>(
    sets: &[VoterSet],
    value_of: impl Fn(ReplicaKey) -> Option<T>,
) -> Option<T> {
    let of_set = |voters: &VoterSet| {
        let mut values: smallvec::SmallVec<[T; 9]> = voters.keys().filter_map(&value_of).collect();
        values.sort();
        Some(values[values.len().checked_sub(voters.majority())?])
    };
    sets.iter().map(of_set).min()?
}
