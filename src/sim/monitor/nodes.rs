//! Follows the life of each node's process: its starts, its roles and its end.

use crate::check::event::ObservedEvent;
use crate::ids::ReplicaKey;
use crate::raft::RoleKind;
use crate::raft::note::Note;
use crate::sim::HostId;
use crate::sim::monitor::busy_loops::Activity;
use crate::sim::monitor::connections::Attempts;
use crate::sim::monitor::run_digest::EventClass;
use crate::sim::monitor::{ClusterView, Monitor};
use crate::sim::net::HostState;
use crate::trace::EventKind;
use crate::trace::event::{DownCause, Start, State};

/// The monitor's knowledge of one node.
#[derive(Debug, Default)]
pub(super) struct WatchedNode {
    pub activity: Activity,
    pub attempts: Attempts,
    /// The role of the process at the last look.
    last_role: Option<RoleKind>,
    /// The voters that the trace shows for the process.
    pub shown_voters: Option<Vec<ReplicaKey>>,
    /// The bytes of files that the next look at them may read.
    pub look_bytes: u64,
}

impl Monitor {
    /// A process takes its first step. `payload` goes into the digest, and the closure gives its data for the trace.
    pub(crate) fn on_started(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        payload: u64,
        start: impl FnOnce() -> Start,
    ) {
        self.nodes[host.index()].last_role = None;
        self.digest.mark(cluster.now, u64::from(host.0), EventClass::Start, payload);
        let incarnation = cluster.hosts[host].starts - 1;
        self.recorder
            .begin(cluster.now, cluster.hosts.place(host), || EventKind::Started { incarnation, start: start() });
    }

    /// Looks at a node after a step. Returns its role if that has changed.
    pub(crate) fn after_step(&mut self, cluster: &ClusterView<'_>, host: HostId) -> Option<RoleKind> {
        self.record_voters(cluster, host);
        self.record_log(cluster, host);
        let role = cluster.hosts[host].role()?;
        let before = self.nodes[host.index()].last_role.replace(role);
        if before.is_none() {
            self.watch_start(cluster, host);
        }
        if role == RoleKind::Leader {
            self.watch_leader(cluster, host);
        }
        if before == Some(role) {
            return None;
        }
        if let Some(left) = before {
            self.coverage.changed(left, role);
        }
        if role == RoleKind::Leader {
            let view = cluster.hosts[host].view().expect("invariant: the node was just seen");
            self.leaders.elected(cluster.now, view.epoch, host);
        }
        self.record_role(cluster, host);
        Some(role)
    }

    /// A process has ended, by a power loss or otherwise.
    pub(crate) fn on_down(&mut self, cluster: &ClusterView<'_>, host: HostId, presence: HostState) {
        self.forget_process(host);
        self.quorum.watch.on_down(cluster.now, host.0);
        self.on_access_changed();
        self.nodes[host.index()].last_role = None;
        self.digest.mark(cluster.now, u64::from(host.0), EventClass::Down, presence as u64);
        let power = presence == HostState::Dark;
        let cause = if power { DownCause::PowerLost } else { DownCause::ProcessEnded };
        self.recorder.record(cluster.now, cluster.hosts.place(host), || EventKind::Down { cause });
        self.run_judge.show(cluster, Some(host), ObservedEvent::Down { power });
    }

    /// Forgets the connections of a process that has ended.
    pub(crate) fn forget_process(&mut self, host: HostId) {
        self.peer_requests.forget(host);
        self.exchanges.forget(host);
        self.frame_times.forget(host);
    }

    /// Records a node's role and epoch, and the end of its log if the node tells it.
    pub(crate) fn record_role(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        let (place, is_end_told) = (cluster.hosts.place(host), cluster.cores.is_log_end_told(host));
        let Some(view) = cluster.hosts[host].view() else { return };
        let (role, epoch, log_end) = (view.role, view.epoch, is_end_told.then_some(view.log_end));
        self.recorder.record(cluster.now, place, || EventKind::State(State::Role { role, epoch, log_end }));
    }

    /// The timer of a node fires, and causes the next events.
    pub(crate) fn on_tick(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        self.digest.mark(cluster.now, u64::from(host.0), EventClass::Tick, 0);
        self.recorder.begin(cluster.now, cluster.hosts.place(host), || EventKind::Tick);
    }

    /// Counts a note of a replica, and shows it to the judge.
    pub(crate) fn on_note(&mut self, cluster: &ClusterView<'_>, host: HostId, note: &Note) {
        self.coverage.noted(note.name());
        self.run_judge.show(cluster, Some(host), ObservedEvent::Noted(note));
    }
}
