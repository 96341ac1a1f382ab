//! The part of a trace up to its violation, with the state of each node at every event.

use std::collections::BTreeMap;

use crate::history::operation::Operation;
use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::report::tracks::{self, Field, Track};
use crate::trace::event::{Message, Violation};
use crate::trace::states::{Change, NodeChange, NodeStates};
use crate::trace::{Event, EventKind, Place};

/// The events before a violation, and the violation.
pub struct Past<'e> {
    /// The last one is the violation.
    pub(crate) trace: &'e [Event],
    tracks: BTreeMap<u32, BTreeMap<Field, Track>>,
    pub(crate) states: &'e NodeStates,
}

impl<'e> Past<'e> {
    /// The past of the last violation of a trace; `None` if it has none.
    pub fn before_violation(events: &'e [Event]) -> Option<Past<'e>> {
        Past::with_states(events, NodeStates::NONE)
    }

    /// The same for a whole trace.
    pub(crate) fn with_states(events: &'e [Event], states: &'e NodeStates) -> Option<Past<'e>> {
        let last = events.iter().rposition(|event| matches!(event.kind, EventKind::Violated(_)))?;
        let trace = &events[..=last];
        Some(Past { tracks: tracks::of(trace), trace, states })
    }

    /// The index of the violation.
    pub fn last(&self) -> usize {
        self.trace.len() - 1
    }

    /// The violation.
    pub(super) fn violation(&self) -> &'e Violation {
        let EventKind::Violated(violation) = &self.trace[self.last()].kind else {
            unreachable!("a past ends with its violation")
        };
        violation
    }

    /// The nodes of the trace.
    pub fn nodes(&self) -> impl Iterator<Item = u32> {
        self.tracks.keys().copied()
    }

    /// The value of a node's field after the event `row`; `None` while it is unknown.
    pub fn value(&self, node: u32, field: Field, row: usize) -> Option<u64> {
        let track = self.track(node, field);
        let changes = track.partition_point(|&(at, _)| at <= row);
        track[..changes].last().and_then(|&(_, value)| value.try_into().ok())
    }

    /// The changes of a node's field.
    pub fn track(&self, node: u32, field: Field) -> &[(usize, i64)] {
        self.tracks.get(&node).and_then(|fields| fields.get(&field)).map_or(&[], Vec::as_slice)
    }

    /// All notes, each with the index of its event and with its node.
    pub fn notes(&self) -> impl Iterator<Item = (usize, u32, &'e Note)> {
        self.trace.iter().enumerate().filter_map(|(row, event)| match (&event.kind, event.place) {
            (EventKind::Note(note), Place::Node(node)) => Some((row, node, note)),
            _ => None,
        })
    }

    /// All changes of logs and voters, each with the index of the event that it follows and with its node.
    pub(crate) fn changes(&self) -> impl Iterator<Item = (usize, u32, Change)> {
        self.states.changes.iter().filter_map(|NodeChange { after, node, what }| {
            Some((self.trace.binary_search_by_key(&after, |event| event.id).ok()?, node, what))
        })
    }

    /// The last event of a place up to this one, other than the violation. A change may follow an event of another place.
    pub(super) fn own_event(&self, place: Place, row: usize) -> Option<usize> {
        self.trace[..self.last().min(row + 1)].iter().rposition(|event| event.place == place)
    }

    /// The event by which a node became the leader of an epoch, and the node.
    pub fn leader(&self, epoch: u64) -> Option<(usize, u32)> {
        let leads = |note: &Note| matches!(note, Note::Became { role: RoleKind::Leader, epoch: of, .. } if u64::from(of.0) == epoch);
        self.notes().find(|(_, _, note)| leads(note)).map(|(row, node, _)| (row, node))
    }

    /// The epoch of the record at an offset, as of the event `row`: the highest epoch that began at or below this offset.
    pub fn epoch_at(&self, offset: u64, row: usize) -> Option<u64> {
        self.epochs_begun(offset).into_iter().filter(|&(at, _)| at <= row).map(|(_, epoch)| epoch).max()
    }

    /// The first epoch above this one whose leader wrote a record of its own at this offset.
    pub fn replaced_in(&self, offset: u64, epoch: u64) -> Option<u64> {
        self.epochs_begun(offset).into_iter().map(|(_, of)| of).filter(|of| *of > epoch).min()
    }

    /// The epochs that have a record at or below this offset, each with an event that shows it.
    fn epochs_begun(&self, offset: u64) -> Vec<(usize, u64)> {
        let noted = self.notes().filter_map(|(row, _, note)| match note {
            Note::Leads { epoch, start } => Some((row, *epoch, *start)),
            _ => None,
        });
        let mut starts = Vec::from_iter(noted);
        // A core with Kafka's files has no such notes.
        if starts.is_empty() {
            starts.extend(self.changes().filter_map(|(row, _, change)| match change {
                Change::Appended { epoch, first, .. } => Some((row, epoch, first)),
                _ => None,
            }));
        }
        starts
            .into_iter()
            .filter(|(.., start)| start.0 <= offset)
            .map(|(row, epoch, _)| (row, epoch.0.into()))
            .collect()
    }

    /// The event by which a client got the answer to an operation, and the operation.
    pub(crate) fn answered(&self, operation: u64) -> Option<(usize, &Operation)> {
        self.trace.iter().enumerate().find_map(|(row, event)| match &event.kind {
            EventKind::Operation { index, operation: of } if *index as u64 == operation && of.returned.is_some() => {
                Some((row, of))
            }
            _ => None,
        })
    }

    /// The message that arrives with this event, and its sender.
    pub(super) fn arrival(&self, row: usize) -> Option<(Place, &'e Message)> {
        let EventKind::Received { from, message } = &self.trace[row].kind else { return None };
        // The receiver may know only the length of a frame; its sender knows the content.
        let sent = self.cause(row).map(|sent| &self.trace[sent].kind);
        Some((*from, if let Some(EventKind::Sent { message, .. }) = sent { message } else { message }))
    }

    /// The event that caused this one.
    pub fn cause(&self, row: usize) -> Option<usize> {
        let cause = self.trace[row].cause?;
        // An altered trace may name a later event as the cause.
        self.trace.binary_search_by_key(&cause, |event| event.id).ok().filter(|&found| found < row)
    }

    /// The causes of an event, the nearest first.
    pub fn causes(&self, row: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(self.cause(row), |&row| self.cause(row))
    }
}

/// Whether a place is the node of this number.
pub(crate) fn is_node(place: Place, node: u64) -> bool {
    matches!(place, Place::Node(of) if u64::from(of) == node)
}
