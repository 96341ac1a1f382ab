//! The log of each node at one event, put together from the changes in the trace.

use std::collections::BTreeMap;
use std::ops::Range;

use crate::check::Details;
use crate::ids::{Epoch, Offset};
use crate::report::story::past::Past;
use crate::report::story::subjects::{self, Subject};
use crate::trace::states::{Change, Configuration};

/// The fields are those of [`Change`].
#[derive(Clone, Debug, Default)]
pub(crate) struct NodeLog {
    /// The stretches of records with one epoch, ascending.
    pub stretches: Vec<(Range<Offset>, Epoch)>,
    pub voter_records: Vec<(Offset, Configuration)>,
    pub durable: Offset,
    pub committed: Option<Offset>,
    pub snapshot: Offset,
    pub start: Offset,
    /// The voters that the node counts, and those of its log.
    pub voters: Option<(Configuration, Configuration)>,
}

/// The logs after the event `row`; empty for a trace without changes.
pub(crate) fn at(past: &Past<'_>, row: usize) -> BTreeMap<u32, NodeLog> {
    let mut logs = BTreeMap::<u32, NodeLog>::new();
    for (_, node, change) in past.changes().take_while(|(at, ..)| *at <= row) {
        logs.entry(node).or_default().apply(change);
    }
    logs
}

/// The offset of the record that the violation is about. Without one, the first offset at which two logs have different epochs.
pub(crate) fn contested(details: &Details, logs: &BTreeMap<u32, NodeLog>) -> Option<Offset> {
    let named = subjects::of(details).into_iter().find_map(|subject| match subject {
        Subject::Record { offset, .. } => Some(Offset(offset)),
        _ => None,
    });
    let differs = |offset: &Offset| {
        let mut epochs = logs.values().filter_map(|log| log.epoch_at(*offset));
        epochs.next().is_some_and(|first| epochs.any(|other| other != first))
    };
    let starts = logs.values().flat_map(|log| log.stretches.iter().map(|(offsets, _)| offsets.start));
    named.or_else(|| starts.filter(differs).min())
}

impl NodeLog {
    /// The changes of a node must come in their order.
    pub fn apply(&mut self, change: Change) {
        match change {
            Change::Appended { epoch, first, end } => match self.stretches.last_mut() {
                Some((offsets, last)) if (offsets.end, *last) == (first, epoch) => offsets.end = end,
                _ => self.stretches.push((first..end, epoch)),
            },
            Change::Truncated { end } => {
                self.stretches.retain(|(offsets, _)| offsets.start < end);
                self.stretches.last_mut().into_iter().for_each(|(offsets, _)| offsets.end = offsets.end.min(end));
                self.voter_records.retain(|(offset, _)| *offset < end);
            }
            Change::VoterRecord { offset, voters } => self.voter_records.push((offset, voters)),
            Change::Durable { end } => self.durable = end,
            Change::Committed { end } => self.committed = end,
            Change::Snapshot { end } => self.snapshot = end,
            Change::Cleaned { start } => self.start = start,
            Change::Voters { counted, by_log } => self.voters = Some((counted, by_log)),
            Change::TailKept { .. } | Change::TailDropped => {}
        }
    }

    /// The offset after the last record.
    pub fn end(&self) -> Offset {
        self.stretches.last().map_or(Offset::ZERO, |(offsets, _)| offsets.end)
    }

    /// `None` for a record that is neither in the node's files nor in its snapshot.
    pub fn epoch_at(&self, offset: Offset) -> Option<Epoch> {
        if (self.snapshot..self.start).contains(&offset) {
            return None;
        }
        let index = self.stretches.partition_point(|(offsets, _)| offsets.end <= offset);
        self.stretches.get(index).filter(|(offsets, _)| offsets.contains(&offset)).map(|(_, epoch)| *epoch)
    }

    /// The voters that the node counts, and those of its log if they are others.
    pub fn voters_in_words(&self) -> Option<String> {
        let (counted, by_log) = self.voters?;
        Some(if counted == by_log { counted.to_string() } else { format!("{counted}, but its log has {by_log}") })
    }
}
