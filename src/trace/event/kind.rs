//! The questions that reports ask of any event.

use crate::trace::EventKind;
use crate::trace::event::{DiskChange, SnapshotEvent, State, Voters};

impl EventKind {
    /// `None` unless the event is a file operation.
    pub(crate) fn disk_change(&self) -> Option<DiskChange> {
        if let EventKind::Disk(operation) = self { Some(operation.change()) } else { None }
    }

    /// `None` unless the event is about a snapshot.
    pub(crate) fn snapshot(&self) -> Option<SnapshotEvent> {
        if let EventKind::State(State::Snapshot { event, .. }) = self { Some(*event) } else { None }
    }

    /// `None` unless the event says which voters a node has.
    pub(crate) fn voters(&self) -> Option<&Voters> {
        if let EventKind::State(State::Voters { voters, .. }) = self { Some(voters) } else { None }
    }
}
