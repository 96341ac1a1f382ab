//! An append for a leader that has written no entry of its epoch.
//!
//! Until it has one, a leader can neither commit the entries of earlier epochs nor cut the longer log of a follower. Most cores append
//! one when they win, but Raft lets them wait for a client, and after the faults the clients stop.

use crate::check::Evidence;
use crate::sim::HostId;
use crate::sim::foreign::own_requests::OwnRequest;
use crate::sim::hosts::Host;
use crate::sim::world::World;

impl World<'_> {
    /// Sends the append when the leader has needed it for an election timeout.
    pub(crate) fn offer_first_entry(&mut self) {
        let Some(leader) = self.leader_without_entry() else {
            self.ending.without_entry_since = None;
            return;
        };
        if self.now.since(*self.ending.without_entry_since.get_or_insert(self.now))
            >= self.plan.settings.election_timeout
        {
            self.ending.without_entry_since = None;
            self.recorder
                .fault(self.now, None, || format!("n{} gets an append, so that it can commit its log", leader.0));
            let value = self.record_own_append();
            self.request_of_core(leader, OwnRequest::RecordedAppend { value });
        }
    }

    fn leader_without_entry(&self) -> Option<HostId> {
        let is_shown = self.foreign_nodes.evidence.has(Evidence::PROGRESS | Evidence::CLIENTS);
        if !self.foreign_nodes.are_plain_raft() || !is_shown || !self.ending.settle.has_begun() {
            return None;
        }
        let leader = self.hosts.leader()?;
        let view = self.hosts[leader].view()?;
        // Without the feature `entries`, this log is empty.
        let has_entry = self.hosts[leader].marks.view().log.last().is_some_and(|last| last.epoch == view.epoch);
        let longest = self.hosts.iter().filter_map(Host::view).map(|view| view.log_end).max();
        (!has_entry && view.high_watermark < longest).then_some(leader)
    }
}
