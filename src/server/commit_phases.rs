//! Where the time goes between the append of a record on the leader and its commit.
//!
//! ```text
//!  append ── waiting ──▶ sync begins ── sync ──▶ durable on the leader ── replication ──▶ commit
//! ```
//!
//! Followers fetch and sync during all three phases, so `replication` is only the part that the leader's sync does not hide.
//! If two followers commit a record before the leader has synced it, the commit ends the phase in which the record is.
//!
//! **Invariants**: the three phases of a record add up to its time from the append to the commit.

use std::collections::VecDeque;
use std::time::Duration;

use crate::ids::Offset;
use crate::raft::view::{RoleKind, View};
use crate::time::Instant;

/// Follows the records of a leader until they are committed.
#[derive(Debug, Default)]
pub(super) struct CommitPhases {
    /// The end of the log at the last step; `None` while the node does not lead.
    log_end: Option<Offset>,
    uncommitted: VecDeque<Append>,
    /// So many of them have reached the disk's thread, and so many are durable.
    syncing: usize,
    synced: usize,
    pub totals: PhaseTotals,
}

/// Sums over the committed records.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct PhaseTotals {
    pub records: u64,
    pub waiting: Duration,
    pub sync: Duration,
    pub replication: Duration,
}

/// The records of one step.
#[derive(Debug)]
struct Append {
    end: Offset,
    records: u32,
    at: Instant,
    sync_began: Option<Instant>,
    synced: Option<Instant>,
}

/// The places of a leader's log.
#[derive(Clone, Copy, Debug)]
struct Cursors {
    log_end: Offset,
    flushed: Offset,
    committed: Offset,
}

impl CommitPhases {
    /// Looks at the replica after a step.
    pub fn on_step(&mut self, view: &View<'_>, now: Instant) {
        if view.role == RoleKind::Leader {
            let committed = view.high_watermark.unwrap_or_default();
            self.advance(Cursors { log_end: view.log_end, flushed: view.flushed, committed }, now);
        } else if self.log_end.is_some() {
            *self = CommitPhases { totals: self.totals, ..CommitPhases::default() };
        }
    }

    /// The disk begins to write all records that wait.
    pub fn on_sync_begun(&mut self, now: Instant) {
        self.uncommitted.range_mut(self.syncing..).for_each(|append| append.sync_began = Some(now));
        self.syncing = self.uncommitted.len();
    }

    fn advance(&mut self, Cursors { log_end, flushed, committed }: Cursors, now: Instant) {
        if let Some(before) = self.log_end.replace(log_end).filter(|&before| before < log_end) {
            let records = u32::try_from(log_end.0 - before.0).unwrap_or(u32::MAX);
            self.uncommitted.push_back(Append { end: log_end, records, at: now, sync_began: None, synced: None });
        }
        while let Some(append) = self.uncommitted.get_mut(self.synced).filter(|append| append.end <= flushed) {
            append.synced = Some(now);
            self.synced += 1;
        }
        while let Some(append) = self.uncommitted.front().filter(|append| append.end <= committed) {
            let synced = append.synced.unwrap_or(now);
            let sync_began = append.sync_began.unwrap_or(synced).min(synced);
            self.totals.records += u64::from(append.records);
            self.totals.waiting += sync_began.since(append.at) * append.records;
            self.totals.sync += synced.since(sync_began) * append.records;
            self.totals.replication += now.since(synced) * append.records;
            self.uncommitted.pop_front();
            (self.syncing, self.synced) = (self.syncing.saturating_sub(1), self.synced.saturating_sub(1));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_phases_of_each_record_add_up_to_its_time_until_the_commit() {
        let mut phases = CommitPhases::default();
        let step = |phases: &mut CommitPhases, [log_end, flushed, committed]: [u64; 3], now| {
            let (log_end, flushed, committed) = (Offset(log_end), Offset(flushed), Offset(committed));
            phases.advance(Cursors { log_end, flushed, committed }, Instant(now));
        };
        let nanos = |it: PhaseTotals| (it.records, [it.waiting, it.sync, it.replication].map(|time| time.as_nanos()));
        step(&mut phases, [5, 5, 5], 0);
        step(&mut phases, [7, 5, 5], 100);
        phases.on_sync_begun(Instant(101));
        step(&mut phases, [8, 5, 5], 105);
        step(&mut phases, [8, 7, 5], 111);
        phases.on_sync_begun(Instant(112));
        step(&mut phases, [8, 7, 7], 115);
        assert_eq!(nanos(phases.totals), (2, [2, 20, 8]));
        // The followers commit the last record during the leader's sync.
        step(&mut phases, [8, 7, 8], 120);
        assert_eq!(nanos(phases.totals), (3, [2 + 7, 20 + 8, 8]));
    }
}
