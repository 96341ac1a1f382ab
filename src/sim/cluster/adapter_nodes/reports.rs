//! Shows the judge what a core with the feature `listener` or `entries` tells its application, and the batches of its files that belong to it.

use std::ops::Range;

use bytes::Bytes;

use crate::check::Evidence;
use crate::check::event::ObservedEvent;
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::sim::HostId;
use crate::sim::adapter_protocol::Foreign;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::cluster::view_of;

impl Cluster<'_> {
    /// The state machine got these offsets, and has all records below their end.
    pub(super) fn report_applied(&mut self, host: HostId, offsets: Range<Offset>) {
        if self.reporting(host).is_none() {
            return;
        }
        let (state, end) = (&self.hosts[host], offsets.end);
        let log = state.marks.view().log;
        let begins_epoch = |&index: &usize| index == 0 || log[index - 1].epoch != log[index].epoch;
        let firsts = state.marks.indexes(offsets).filter(begins_epoch);
        let firsts: Vec<_> = firsts.filter_map(|index| state.marks.batch(&state.disk, index)).collect();
        self.monitor.run_judge_mut().show_after_look(
            view_of!(self),
            host,
            ObservedEvent::ToldApplied { end, firsts: &firsts },
        );
    }

    /// The core answers the read of this number. A read for the end of the log alone is not reported.
    pub(super) fn report_read(&mut self, host: HostId, number: u64, records: &[(Offset, Bytes)], end: Offset) {
        let Some(range) = self.reporting(host).and_then(|node| node.gateway.fetched(number, records, end)) else {
            return;
        };
        let stored = self.foreign_nodes.contents.stored_batches(&self.hosts[host], range.clone());
        let what = ObservedEvent::ToldRead { from: range.start, end: range.end, records, stored: &stored };
        self.monitor.run_judge_mut().show_after_look(view_of!(self), host, what);
    }

    pub(super) fn report_leadership(&mut self, host: HostId, epoch: Epoch, leader: Option<ReplicaId>) {
        if let Some(node) = self.hosts[host].foreign_mut().filter(|_| leader == Some(ReplicaId(host.0))) {
            node.state_machine.leads_in = Some(epoch);
        }
        if self.reporting(host).is_some() {
            self.monitor.run_judge_mut().show_after_look(
                view_of!(self),
                host,
                ObservedEvent::ToldLeadership { epoch, leader },
            );
        }
    }

    /// The node, if the judge can use its reports.
    fn reporting(&mut self, host: HostId) -> Option<&mut Foreign> {
        let is_judged = self.foreign_nodes.evidence.has(Evidence::LISTENER | Evidence::LOG);
        self.hosts[host].foreign_mut().filter(|node| is_judged && node.startup.is_announced)
    }
}
