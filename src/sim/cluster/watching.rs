//! The calls from the cluster and the drivers to the monitor.

use crate::check::End;
use crate::check::event::ObservedEvent;
use crate::check::server_event::ServerEvent;
use crate::history::ClientId;
use crate::history::operation::{Invocation, Outcome};
use crate::ids::Offset;
use crate::log::Discarded;
use crate::raft::message::VoterChange;
use crate::sim::HostId;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::monitor::{Demand, Monitor};
use crate::trace::event::{Act, State};

impl Cluster<'_> {
    /// Shows the judge what happened on a host, or on none.
    #[inline]
    pub(crate) fn show(&mut self, host: Option<HostId>, what: ObservedEvent<'_>) {
        self.monitor.run_judge_mut().show(view_of!(self), host, what);
    }

    /// The same for an event of a whole server.
    pub(crate) fn show_server(&mut self, host: Option<HostId>, event: ServerEvent<'_>) {
        self.monitor.show_server(view_of!(self), host, event);
    }

    /// Shows the judge the files of all idle nodes.
    pub(crate) fn show_files(&mut self) {
        self.monitor.run_judge_mut().show_files(view_of!(self));
    }

    /// Enters an operation into the history. `serial` names it among those of this client.
    pub(crate) fn operation_invoked(&mut self, client: usize, serial: u64, ask: Invocation) {
        self.monitor.on_invoked(view_of!(self), ClientId(client as u32), serial, ask);
    }

    /// Enters the end of that operation.
    pub(crate) fn operation_returned(&mut self, client: usize, serial: u64, outcome: Outcome) {
        self.monitor.on_returned(view_of!(self), ClientId(client as u32), serial, outcome);
    }

    /// Records an act of the simulator that is no fault, as the cause of the next events.
    pub(crate) fn note(&mut self, act: impl FnOnce() -> Act) {
        self.monitor.record_fault(self.now, None, act);
    }

    /// Lets the monitor judge a demand of the scenario. Returns whether the run fails.
    pub(crate) fn judge_demand(&mut self, demand: Demand) -> bool {
        self.monitor.judge_demand(view_of!(self), demand)
    }

    /// The monitor, for the calls that need no view of the cluster.
    pub(crate) fn monitor_mut(&mut self) -> &mut Monitor {
        &mut self.monitor
    }

    /// Lets the judge check the end of a run. `end` has what the drivers know, and gets the nodes and the disks here.
    pub(crate) fn judge_end(&mut self, end: End<'_>) {
        self.finish_topics();
        self.monitor.run_judge_mut().judge_end(view_of!(self), end);
    }

    /// Tells the monitor that the run is over.
    pub(crate) fn record_end(&mut self) {
        let blocked_tasks = std::mem::take(&mut self.foreign_nodes.blocked);
        self.monitor.record_end(view_of!(self), blocked_tasks);
    }

    /// The requests on the network and in the nodes that may still append a voter record.
    pub(crate) fn open_changes(&self) -> Vec<VoterChange> {
        self.monitor.open_changes(view_of!(self))
    }

    /// Records the faults that links and disks have drawn in the last event.
    pub(super) fn record_faults(&mut self) {
        for (kind, act) in self.faults.counts.take_descriptions() {
            self.monitor.record_drawn_fault(self.now, kind, act);
        }
    }

    /// Audits the disk of a node, once in so many calls.
    pub(super) fn maybe_audit(&mut self, hooks: &mut impl Hooks, host: HostId, once_in: u64) {
        match self.monitor.maybe_recover_copy(view_of!(self), host, once_in) {
            Some(Ok((recovered, discarded))) => {
                self.show_recovered(host, Offset::ZERO, &discarded);
                self.show(Some(host), ObservedEvent::Audited { recovered: &recovered });
                self.hosts[host].marks.on_audited();
            }
            Some(Err(message)) => self.node_panicked(hooks, host, &message),
            None => {}
        }
    }

    /// Shows the judge the result of a recovery.
    pub(super) fn show_recovered(&mut self, host: HostId, start: Offset, discarded: &[Discarded]) {
        self.show_snapshot_files(host);
        self.monitor.run_judge_mut().show_recovery(view_of!(self), host, start, discarded);
    }

    /// Shows the judge what has changed about the snapshots in a node's files.
    pub(super) fn show_snapshot_files(&mut self, host: HostId) {
        let findings = self.hosts[host].marks.take_findings();
        self.monitor.show_findings(view_of!(self), host, findings);
    }

    /// Records a change of a node or a client.
    pub(super) fn record_state(&mut self, host: HostId, state: impl FnOnce() -> State) {
        self.monitor.record_state(view_of!(self), host, state);
    }
}
