//! Writes and parses the `State` events about the log of a core with its own files, as `phrase` does for the others.

use std::ops::Range;

use crate::ids::{Epoch, Offset, ReplicaId};
use crate::trace::EventKind;

/// An event about the entries of such a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EntryEvent {
    Written,
    Synced,
    Cut,
}

impl EntryEvent {
    /// `None` for other events.
    pub fn of(kind: &EventKind) -> Option<EntryEvent> {
        let EventKind::State { what } = kind else { return None };
        let events = [(WRITES, EntryEvent::Written), (SYNCED, EntryEvent::Synced), (CUTS, EntryEvent::Cut)];
        events.into_iter().find(|(words, _)| what.starts_with(words)).map(|(_, event)| event)
    }
}

/// `writes the entries 7..9, up to epoch 3`.
pub(crate) fn written(offsets: Range<Offset>, last_epoch: Epoch) -> String {
    format!("{WRITES}{}..{}, up to epoch {last_epoch}", offsets.start, offsets.end)
}

/// `has synced the entries below 9`.
pub(crate) fn synced(end: Offset) -> String {
    format!("{SYNCED}{end}")
}

/// `removes the entries from offset 7 on`.
pub(crate) fn cut(from: Offset) -> String {
    format!("{CUTS}{from} on")
}

/// `writes epoch 3 and its vote for n1`.
pub(crate) fn vote(epoch: Epoch, candidate: Option<ReplicaId>) -> String {
    format!("writes epoch {epoch}{}", candidate.map_or(String::new(), |node| format!(" and its vote for n{node}")))
}

const WRITES: &str = "writes the entries ";
const SYNCED: &str = "has synced the entries below ";
const CUTS: &str = "removes the entries from offset ";
