//! The feature `snapshots`: its settings, its outputs, and the state machine above a core with Kafka's files.
//!
//! Such a core stores and sends snapshots, but does not know their content. The simulator is its [`Application`], with the state of
//! kraftbed's own node. So the judge reads all snapshots alike, and the nodes of a mixed quorum install each other's.
//!
//! At each `applied` the simulator applies the batches of the node's segments, and ignores `digest`. When a snapshot is
//! due, it sends the message `snapshot`, with the `end` of a recent `applied`, the `epoch` of its last record, and
//! `values`, an array of base64. The core writes them as the records of a `.checkpoint` file (KIP-630), at once or
//! later, and gives them back in the `values` of `restored`.

use std::collections::BTreeMap;

use bytes::Bytes;

use crate::check::Evidence;
use crate::check::event::ObservedEvent;
use crate::ids::{Epoch, Offset};
use crate::log::snapshot::{Snapshot, SnapshotState};
use crate::log::{Cleanup, SnapshotId, SnapshotSettings};
use crate::node::Config;
use crate::node::applied::AppliedState;
use crate::plant::Plants;
use crate::raft::SnapshotNote;
use crate::record::RecordBatch;
use crate::sim::HostId;
use crate::sim::cluster::{Cluster, Hooks, NodeEvent};
use crate::sim::foreign::Rule;
use crate::sim::foreign::answer::SnapshotEvent;
use crate::sim::foreign::blob::Blob;
use crate::sim::foreign::features::Feature;
use crate::sim::foreign::host::Breach;
use crate::sim::foreign::messages::{Fields, Format, Setting, snapshot_fields};
use crate::sim::hosts::Host;
use crate::time::{Instant, Timestamp};

/// The state machine of one process, and its progress since its last snapshot.
#[derive(Debug)]
pub(crate) struct Application {
    state: AppliedState,
    settings: SnapshotSettings,
    unsaved_bytes: u64,
    saved_at: Instant,
    /// A snapshot that the core gets when it is no longer busy. It may have applied further batches by then.
    due: Option<Snapshot>,
}

impl Application {
    /// Returns the machine's digest.
    fn apply(&mut self, batches: &[RecordBatch], now: Instant) -> u64 {
        for batch in batches {
            self.state.apply(batch, &mut Vec::new());
            self.unsaved_bytes += batch.size_bytes() as u64;
        }
        let is_due = self.unsaved_bytes >= self.settings.snapshot_bytes
            || self.settings.snapshot_interval.is_some_and(|interval| now.since(self.saved_at) >= interval);
        if let Some(last) = batches.last().filter(|_| is_due && self.due.is_none()) {
            let id = SnapshotId { end: last.end(), epoch: last.leader_epoch() };
            (self.due, self.unsaved_bytes, self.saved_at) = (Some(self.state.snapshot(id, Timestamp(0))), 0, now);
        }
        self.state.digest()
    }

    /// Returns the machine's digest. Without a state in the values, the machine starts empty, and then differs from the others.
    fn restore(&mut self, id: SnapshotId, values: &[Bytes], now: Instant) -> u64 {
        let state = SnapshotState::parse(id, values).ok().flatten();
        self.state.restore(&Snapshot { id, written: Timestamp(0), controls: Vec::new(), state });
        (self.due, self.unsaved_bytes, self.saved_at) = (None, 0, now);
        self.state.digest()
    }
}

impl Host {
    fn application(&mut self) -> Option<&mut Application> {
        self.foreign_mut()?.application.as_deref_mut()
    }
}

impl Cluster<'_> {
    /// The state machine of a process that starts, if the simulator plays it.
    pub(super) fn new_application(&self, host: HostId, config: &Config) -> Option<Box<Application>> {
        let has_kafkas_files = self.foreign_nodes.hello(host).is_some_and(|hello| hello.files == Format::Kafka);
        let settings = self.snapshots;
        (has_kafkas_files && settings.cleanup == Cleanup::Delete).then(|| {
            let state = AppliedState::new(config.machine, config.raft.producers_max, Plants::NONE);
            Box::new(Application { state, settings, unsaved_bytes: 0, saved_at: self.now, due: None })
        })
    }

    /// Handles the output `applied`. An application gets the new batches from the node's segments.
    pub(super) fn on_applied(&mut self, host: HostId, end: Offset, digest: u64) {
        let Some(node) = self.hosts[host].foreign_mut() else { return };
        let (from, has_application) = (std::mem::replace(&mut node.applied, end), node.application.is_some());
        self.report_applied(host, from..end);
        self.members_follow(host, end);
        let has_entries = self.foreign_nodes.evidence.has_entries();
        let batches = if has_application || has_entries { self.stored_batches(host, from..end) } else { Vec::new() };
        let now = self.now;
        let machine = self.hosts[host].application().map_or(digest, |application| application.apply(&batches, now));
        if has_entries && let Some(jump) = self.first_jump(from..end, machine) {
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
        if let Some(replayed) = Some(end).filter(|_| has_entries).and_then(|end| self.replayed_digest(end)) {
            self.show(Some(host), ObservedEvent::Digest { from, end, machine, replayed });
        }
    }

    /// Gives the core a snapshot that is due.
    pub(super) fn ask_for_snapshot(&mut self, host: HostId) {
        let idle = self.hosts[host].foreign_mut().filter(|node| !node.is_busy());
        let Some(snapshot) = idle.and_then(|node| node.application.as_mut()?.due.take()) else { return };
        self.send_to_core(host, "snapshot", Fields::Nothing {});
        self.foreign_nodes.extend_question(&snapshot_fields(snapshot.id, snapshot.values(self.snapshots.piece_bytes)));
    }

    /// Handles the output `restored`.
    pub(super) fn on_restored(&mut self, hooks: &mut impl Hooks, host: HostId, id: SnapshotId, values: Vec<Blob>) {
        let (values, now): (Vec<Bytes>, _) = (values.into_iter().map(|value| value.0).collect(), self.now);
        let machine = self.hosts[host].application().map(|application| application.restore(id, &values, now));
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.applied = id.end;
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
                SnapshotNote::Installed { id, bytes }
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

/// Adds the settings of the feature to those of a `start`, if the run cleans its logs.
pub(super) fn add_snapshot_settings(settings: &SnapshotSettings, all: &mut BTreeMap<&str, Setting>) {
    if settings.cleanup != Cleanup::Delete {
        return;
    }
    let numbers = [
        ("snapshot_bytes", Some(settings.snapshot_bytes)),
        ("snapshot_interval_ms", settings.snapshot_interval.map(|time| time.as_millis() as u64)),
        ("retention_bytes", settings.retention_bytes),
        ("retention_ms", settings.retention.map(|time| time.as_millis() as u64)),
        ("snapshot_chunk_bytes", Some(settings.chunk_bytes as u64)),
    ];
    all.extend(numbers.into_iter().filter_map(|(name, number)| Some((name, Setting::Time(number?)))));
    all.insert(Feature::Snapshots.name(), Setting::Switch(true));
}

/// Checks that the core may write an output of the feature, with this offset and epoch.
pub(super) fn checked_id(settings: &SnapshotSettings, end: u64, epoch: u32) -> Result<SnapshotId, Breach> {
    if settings.cleanup != Cleanup::Delete {
        return Err((Rule::ValidJson, "an output about snapshots, but `start` has no setting `snapshots`".to_owned()));
    }
    match end < 1 << 53 && i32::try_from(epoch).is_ok() {
        true => Ok(SnapshotId { end: Offset(end), epoch: Epoch(epoch) }),
        false => Err((Rule::ValidJson, format!("no log has the offset {end} in epoch {epoch}"))),
    }
}
