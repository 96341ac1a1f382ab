//! The files that a driver must keep elsewhere before the repairs remove or cut them.
//!
//! Recovery can only guess which records other nodes have. If it guesses wrongly, the kept files have the only copy.

use crate::log::recovery::Recovery;
use crate::log::{Cleanup, FileName};

/// A file that the repairs remove or cut.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Aside {
    pub file: FileName,
    pub kept: Kept,
    pub reason: String,
}

/// The part of a file that is set aside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kept {
    /// The whole file. The node must not go on if that fails.
    Whole,
    /// The bytes from this one on, which are cut off. A node with a full disk goes on without the copy.
    Tail { at: u64 },
    /// Nothing: the file is a leftover of an install or of cleaning.
    Nothing,
}

impl Recovery {
    /// The segments and snapshots that the repairs remove or cut. The list is complete before the first repair.
    pub(crate) fn aside(&self) -> &[Aside] {
        &self.aside
    }

    pub(super) fn plan_aside(&self) -> Vec<Aside> {
        // Without a recovery point, the files are Kafka's, or an operator has accepted a loss.
        let cleans = self.search.as_ref().is_some_and(|search| search.found.settings.cleanup == Cleanup::Delete);
        let has_cleaned = cleans && self.texts.synced.point().is_some();
        let is_damaged = self.recovering.is_some() || self.discarded().iter().any(|discarded| discarded.is_damaged);
        let kept = if has_cleaned && !is_damaged { Kept::Nothing } else { Kept::Whole };
        let discarded = self.discarded().iter().map(|it| Aside { file: it.file, kept, reason: it.reason.clone() });
        let mut aside: Vec<Aside> = discarded.collect();
        let unusable = self.texts.unusable.iter().cloned();
        aside.extend(unusable.map(|(file, reason)| Aside { file, kept: Kept::Whole, reason }));
        let lost: Vec<FileName> = self.lost_segments().collect();
        for cut in self.cuts.iter().filter(|cut| matches!(cut.file, FileName::Segment(_)) && cut.bytes > 0) {
            let is_removed = lost.contains(&cut.file);
            let is_listed = self.discarded().iter().any(|discarded| discarded.file == cut.file);
            if is_listed {
                continue;
            }
            let kept = if is_removed { Kept::Whole } else { Kept::Tail { at: cut.at } };
            aside.push(Aside { file: cut.file, kept, reason: cut.reason.clone() });
        }
        aside
    }
}
