//! The entries that the accused node has kept behind a snapshot that conflicts with its log.
//!
//! The checker takes such a snapshot for the whole log. So the violation comes later, and may speak of entries that are not synced.

use std::ops::Range;

use crate::ids::Offset;
use crate::report::story::Moment;
use crate::report::story::past::Past;
use crate::trace::Place;
use crate::trace::states::Change;

pub(super) struct KeptTail {
    pub node: u32,
    pub offsets: Range<Offset>,
    row: usize,
}

impl KeptTail {
    /// `None` unless the node still has the entries at the violation.
    pub(super) fn of_accused(past: &Past<'_>) -> Option<KeptTail> {
        let accused = past.trace[past.last()].place;
        let own = past.changes().filter(|(_, node, _)| Place::Node(*node) == accused);
        let last = own.filter(|(.., change)| matches!(change, Change::TailKept { .. } | Change::TailDropped)).last()?;
        let (row, node, Change::TailKept { first, end }) = last else { return None };
        Some(KeptTail { node, offsets: first..end, row: past.own_event(accused, row)? })
    }

    pub(super) fn moment(&self) -> Moment {
        let Range { start, end } = self.offsets;
        let what = format!(
            "keeps its entries from offset {start} on behind a snapshot that conflicts with its log, which still ends at {end}"
        );
        Moment::essential(self.row, what)
    }

    pub(super) fn remedy(&self) -> String {
        format!("node {} discards its whole log when it installs that snapshot (Raft, figure 13, step 7)", self.node)
    }
}
