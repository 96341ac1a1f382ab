//! The feature `snapshots`: its settings, its outputs, and the state machine above a core with Kafka's files.
//!
//! Such a core stores and sends snapshots, but does not know their content. The simulator is its [`Application`], with the state of
//! kraftbed's own node. So the judge reads all snapshots alike, and the nodes of a mixed quorum install each other's.

use std::collections::BTreeMap;

use bytes::Bytes;

use crate::check::{Evidence, ObservedEvent};
use crate::ids::{Epoch, Offset};
use crate::log::snapshot::{Snapshot, SnapshotState};
use crate::log::{Cleanup, SnapshotId};
use crate::node::Config;
use crate::node::applied::AppliedState;
use crate::plant::Plants;
use crate::raft::SnapshotNote;
use crate::record::RecordBatch;
use crate::sim::HostId;
use crate::sim::foreign::blob::Blob;
use crate::sim::foreign::core::Rule;
use crate::sim::foreign::features::{Feature, SnapshotEvent};
use crate::sim::foreign::host::Breach;
use crate::sim::foreign::messages::{Fields, Format, Setting, snapshot_fields};
use crate::sim::world::World;
use crate::time::{Instant, Timestamp};

/// The state machine of one process, and its progress since its last snapshot.
#[derive(Debug)]
pub(crate) struct Application {
    state: AppliedState,
    /// The id that a snapshot of this state has; `None` while the last snapshot has all batches.
    unsaved: Option<SnapshotId>,
    unsaved_bytes: u64,
    saved_at: Instant,
}

impl Application {
    fn on_saved(&mut self, now: Instant) {
        (self.unsaved, self.unsaved_bytes, self.saved_at) = (None, 0, now);
    }
}

impl World<'_> {
    /// The state machine of a process that starts, if the simulator plays it.
    pub(super) fn new_application(&self, host: HostId, config: &Config) -> Option<Box<Application>> {
        let has_kafkas_files = self.foreign_nodes.hello(host).is_some_and(|hello| hello.files == Format::Kafka);
        (has_kafkas_files && self.snapshot_settings().cleanup == Cleanup::Delete).then(|| {
            let state = AppliedState::new(config.machine, config.raft.producers_max, Plants::default());
            Box::new(Application { state, unsaved: None, unsaved_bytes: 0, saved_at: self.now })
        })
    }

    /// Adds the settings of the feature to those of a `start`, if the run cleans its logs.
    pub(super) fn add_snapshot_settings(&self, all: &mut BTreeMap<&str, Setting>) {
        let settings = self.snapshot_settings();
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

    /// Handles the output `applied`. An application gets the new batches from the node's segments.
    pub(super) fn on_applied(&mut self, host: HostId, end: Offset, digest: u64) {
        let Some(node) = self.foreign(host) else { return };
        let (from, has_application) = (std::mem::replace(&mut node.applied, end), node.application.is_some());
        self.report_applied(host, from..end);
        let state = &self.hosts[host.index()];
        let indexes = if has_application { state.marks.indexes(from..end) } else { 0..0 };
        let batches: Vec<RecordBatch> = indexes.filter_map(|index| state.marks.batch(&state.disk, index)).collect();
        let machine = self.application(host).map_or(digest, |application| {
            for batch in &batches {
                application.state.apply(batch, &mut Vec::new());
                application.unsaved = Some(SnapshotId { end: batch.end(), epoch: batch.leader_epoch() });
                application.unsaved_bytes += batch.size_bytes() as u64;
            }
            application.state.digest()
        });
        // The judge can hold the batches against the committed ones only if the node's view is up to date.
        let is_judged =
            self.foreign_nodes.evidence.has(Evidence::LISTENER | Evidence::FILES | Evidence::HIGH_WATERMARK);
        let what = ObservedEvent::Applied { batches: if is_judged { &batches } else { &[] }, end, machine };
        self.run_judge.see(&self.hosts, self.now, Some(host), what);
    }

    /// Asks for a snapshot if one is due. A node that is not busy has no outputs left, so its core has applied the same batches.
    pub(super) fn ask_for_snapshot(&mut self, host: HostId) {
        if self.foreign(host).is_none_or(|node| node.is_busy() || node.application.is_none()) {
            return;
        }
        let (settings, now) = (self.snapshot_settings(), self.now);
        let Some(application) = self.application(host) else { return };
        let is_due = application.unsaved_bytes >= settings.snapshot_bytes
            || settings.snapshot_interval.is_some_and(|interval| now.since(application.saved_at) >= interval);
        let Some(id) = application.unsaved.filter(|_| is_due) else { return };
        let values = application.state.snapshot(id, Timestamp(0)).values();
        application.on_saved(now);
        self.send_to_core(host, "snapshot", Fields::Nothing {});
        self.foreign_nodes.extend_question(&snapshot_fields(id, values));
    }

    /// Handles the output `restored`.
    pub(super) fn on_restored(&mut self, host: HostId, id: SnapshotId, values: Vec<Blob>) {
        let (values, now): (Vec<Bytes>, _) = (values.into_iter().map(|value| value.0).collect(), self.now);
        let machine = self.application(host).map(|application| {
            // Without a state the machine starts empty, and then differs from the others.
            let state = SnapshotState::parse(id, &values).ok().flatten();
            application.on_saved(now);
            application.state.restore(&Snapshot { id, written: Timestamp(0), controls: Vec::new(), state });
            application.state.digest()
        });
        if let Some(node) = self.foreign(host) {
            node.applied = id.end;
        }
        self.raise_start(host, id.end);
        self.snapshot_noted(host, SnapshotNote::Restored { id, machine });
        self.report_applied(host, id.end..id.end);
    }

    /// Handles the output `cleaned`.
    pub(super) fn on_cleaned(&mut self, host: HostId, start: Offset) {
        self.raise_start(host, start);
        self.snapshot_noted(host, SnapshotNote::Cleaned { start });
    }

    /// Handles the output `snapshot`.
    pub(super) fn on_snapshot_event(&mut self, host: HostId, event: SnapshotEvent, id: SnapshotId, bytes: u64) {
        let note = match event {
            SnapshotEvent::Saved => SnapshotNote::Saved { id, bytes },
            SnapshotEvent::Downloading => SnapshotNote::Downloading { id },
            SnapshotEvent::Abandoned => SnapshotNote::Abandoned { id, why: format!("it had {bytes} bytes") },
            SnapshotEvent::Installing => SnapshotNote::Installing { id },
            SnapshotEvent::Installed => SnapshotNote::Installed { id, bytes },
        };
        self.snapshot_noted(host, note);
    }

    /// Checks that the core may write an output of the feature, with this offset and epoch.
    pub(super) fn checked_id(&self, end: u64, epoch: u32) -> Result<SnapshotId, Breach> {
        if self.snapshot_settings().cleanup != Cleanup::Delete {
            return Err((
                Rule::ValidJson,
                "an output about snapshots, but `start` has no setting `snapshots`".to_owned(),
            ));
        }
        match end < 1 << 53 && i32::try_from(epoch).is_ok() {
            true => Ok(SnapshotId { end: Offset(end), epoch: Epoch(epoch) }),
            false => Err((Rule::ValidJson, format!("no log has the offset {end} in epoch {epoch}"))),
        }
    }

    fn raise_start(&mut self, host: HostId, to: Offset) {
        if let Some(node) = self.foreign(host) {
            node.gateway.raise_start(to);
        }
        self.show_foreign(host);
    }

    fn application(&mut self, host: HostId) -> Option<&mut Application> {
        self.foreign(host)?.application.as_deref_mut()
    }
}
