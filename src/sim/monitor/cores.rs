//! The facts about a node with another core that no event carries: its promises, its disk errors, and its entries.
//!
//! Most go into the judge's ledger, where the properties read them.

use crate::check::core_step::Promises;
use crate::check::{Allowances, BatchMark, WrittenVoters};
use crate::ids::Offset;
use crate::sim::HostId;
use crate::sim::hosts::Host;
use crate::sim::monitor::Monitor;
use crate::sim::monitor::marks::StaleTail;
use crate::sim::monitor::run_judge::RunJudge;

impl Monitor {
    /// A node has replaced its entries from this offset on.
    pub(crate) fn on_entries_replaced(&mut self, host: HostId, first: Offset) {
        self.run_judge.judge.ledger_mut().enter_replaced(host.index(), first);
        self.logs[host.index()].on_replaced(first);
    }

    /// A node has stored a snapshot that conflicts with the end of its log.
    pub(crate) fn on_stale_tail(&mut self, host: HostId, tail: StaleTail) {
        self.logs[host.index()].on_conflict(tail);
    }
}

impl RunJudge {
    /// A process starts, with the allowances and promises of its core.
    pub(crate) fn on_core_started(&mut self, host: HostId, allowances: Allowances, promises: Promises) {
        self.judge.note_foreign(host.index(), allowances, promises);
    }

    /// The present process of a node has got an error from its disk, so it may end.
    pub(crate) fn on_disk_error(&mut self, host: HostId) {
        self.judge.note_disk_error(host.index());
    }

    /// A node stores an entry before its first view. The entry is part of the initial state if it continues that in one epoch.
    pub(crate) fn on_initial_entry(&mut self, entry: BatchMark) {
        let initial = &mut self.judge.ledger_mut().initial_entries;
        if initial.len() as u64 == entry.base.0 && initial.last().is_none_or(|last| last.epoch == entry.epoch) {
            initial.push(entry);
        }
    }

    /// A node has stored entries. `records` are those that change the members.
    pub(crate) fn on_entries_stored(&mut self, host: &Host, records: Vec<WrittenVoters>) {
        let ledger = self.judge.ledger_mut();
        if !records.is_empty() || !ledger.voter_records().is_empty() {
            ledger.enter_entries(host.id.index(), host.marks.view().log, records);
        }
    }

    /// A node whose members follow its state machine has applied its log up to this offset.
    pub(crate) fn on_members_applied(&mut self, host: HostId, end: Offset) {
        self.judge.ledger_mut().enter_applied(host.index(), end);
    }
}
