//! Handles the outputs of another core about its state machine and its snapshots.
//!
//! [`crate::sim::adapter_protocol::snapshots`] describes the protocol.

use bytes::Bytes;

use crate::check::Evidence;
use crate::check::event::ObservedEvent;
use crate::ids::Offset;
use crate::log::{Cleanup, SnapshotId};
use crate::node::Config;
use crate::raft::SnapshotNote;
use crate::sim::HostId;
use crate::sim::adapter_protocol::answer::SnapshotEvent;
use crate::sim::adapter_protocol::blob::Blob;
use crate::sim::adapter_protocol::messages::{Fields, Format, snapshot_fields};
use crate::sim::adapter_protocol::snapshots::Application;
use crate::sim::cluster::{Cluster, Hooks, NodeEvent};

impl Cluster<'_> {
    /// The state machine of a process that starts, if the simulator plays it.
    pub(super) fn new_application(&self, host: HostId, config: &Config) -> Option<Box<Application>> {
        let has_kafkas_files = self.foreign_nodes.hello(host).is_some_and(|hello| hello.files == Format::Kafka);
        let settings = self.snapshots;
        (has_kafkas_files && settings.cleanup == Cleanup::Delete)
            .then(|| Box::new(Application::new(config, settings, self.now)))
    }

    /// Handles the output `applied`. An application gets the new batches from the node's segments.
    pub(super) fn on_applied(&mut self, host: HostId, end: Offset, digest: u64) {
        let Some(node) = self.hosts[host].foreign_mut() else { return };
        let (from, has_application) =
            (std::mem::replace(&mut node.state_machine.applied, end), node.state_machine.application.is_some());
        self.report_applied(host, from..end);
        self.members_follow(host, end);
        let has_entries = self.foreign_nodes.evidence.has_entries();
        let batches = if has_application || has_entries {
            self.foreign_nodes.contents.stored_batches(&self.hosts[host], from..end)
        } else {
            Vec::new()
        };
        let now = self.now;
        let machine = self.hosts[host].application().map_or(digest, |application| application.apply(&batches, now));
        if has_entries
            && let Some(jump) =
                self.foreign_nodes.contents.first_jump(self.monitor.ledger().committed(), from..end, machine)
        {
            let what = ObservedEvent::Jumped { from: jump.from, to: jump.to };
            self.show(Some(host), what);
        }
        // The judge can hold the batches against the committed ones only if the node's view is up to date.
        let is_judged = self.foreign_nodes.evidence.has(Evidence::LISTENER | Evidence::LOG | Evidence::HIGH_WATERMARK);
        let what = match is_judged && !batches.is_empty() {
            true => ObservedEvent::Applied { batches: &batches, end, machine },
            false => ObservedEvent::AppliedUpTo { end, machine },
        };
        self.show(Some(host), what);
        if has_entries
            && let Some(replayed) = self.foreign_nodes.contents.replayed_digest(self.monitor.ledger().committed(), end)
        {
            self.show(Some(host), ObservedEvent::Digest { from, end, machine, replayed });
        }
    }

    /// Gives the core a snapshot that is due.
    pub(super) fn ask_for_snapshot(&mut self, host: HostId) {
        let idle = self.hosts[host].foreign_mut().filter(|node| !node.is_busy());
        let Some(snapshot) = idle.and_then(|node| node.state_machine.application.as_mut()?.take_due()) else { return };
        self.send_to_core(host, "snapshot", Fields::Nothing {});
        self.foreign_nodes.extend_question(&snapshot_fields(snapshot.id, snapshot.values(self.snapshots.piece_bytes)));
    }

    /// Handles the output `restored`.
    pub(super) fn on_restored(&mut self, hooks: &mut impl Hooks, host: HostId, id: SnapshotId, values: Vec<Blob>) {
        let (values, now): (Vec<Bytes>, _) = (values.into_iter().map(|value| value.0).collect(), self.now);
        let machine = self.hosts[host].application().map(|application| application.restore(id, &values, now));
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.state_machine.applied = id.end;
        }
        self.members_follow(host, id.end);
        self.raise_start(hooks, host, id.end);
        self.snapshot_noted(host, SnapshotNote::Restored { id, machine });
        self.report_applied(host, id.end..id.end);
    }

    /// Handles the output `cleaned`.
    pub(super) fn on_cleaned(&mut self, hooks: &mut impl Hooks, host: HostId, start: Offset) {
        self.raise_start(hooks, host, start);
        self.snapshot_noted(host, SnapshotNote::Cleaned { start });
    }

    /// Handles the output `snapshot`.
    pub(super) fn on_snapshot_event(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        event: SnapshotEvent,
        id: SnapshotId,
        bytes: u64,
    ) {
        let note = match event {
            SnapshotEvent::Saved => SnapshotNote::Saved { id, bytes },
            SnapshotEvent::Downloading => SnapshotNote::Downloading { id },
            SnapshotEvent::Abandoned => SnapshotNote::Abandoned { id, why: format!("it had {bytes} bytes") },
            SnapshotEvent::Installing => SnapshotNote::Installing { id },
            SnapshotEvent::Installed => {
                hooks.on_node_event(self, host, NodeEvent::InstalledSnapshot);
                SnapshotNote::Installed { id, bytes, leader_start: id.end }
            }
        };
        self.snapshot_noted(host, note);
    }

    fn raise_start(&mut self, hooks: &mut impl Hooks, host: HostId, to: Offset) {
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.gateway.raise_start(to);
        }
        self.show_foreign(hooks, host);
    }
}
