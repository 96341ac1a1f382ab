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

use crate::ids::{Epoch, Offset};
use crate::log::snapshot::{Snapshot, SnapshotState};
use crate::log::{Cleanup, SnapshotId, SnapshotSettings};
use crate::node::Config;
use crate::node::applied::AppliedState;
use crate::plant::Plants;
use crate::record::RecordBatch;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::messages::Setting;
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
    /// The empty state machine of a process that starts.
    pub(crate) fn new(config: &Config, settings: SnapshotSettings, now: Instant) -> Application {
        let state = AppliedState::new(config.machine, config.raft.producers_max, Plants::NONE);
        Application { state, settings, unsaved_bytes: 0, saved_at: now, due: None }
    }

    /// Returns the machine's digest.
    pub(crate) fn apply(&mut self, batches: &[RecordBatch], now: Instant) -> u64 {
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
    pub(crate) fn restore(&mut self, id: SnapshotId, values: &[Bytes], now: Instant) -> u64 {
        let state = SnapshotState::parse(id, values).ok().flatten();
        self.state.restore(&Snapshot { id, written: Timestamp(0), controls: Vec::new(), state });
        (self.due, self.unsaved_bytes, self.saved_at) = (None, 0, now);
        self.state.digest()
    }

    /// The snapshot that the core shall save next.
    pub(crate) fn take_due(&mut self) -> Option<Snapshot> {
        self.due.take()
    }
}

impl Host {
    pub(crate) fn application(&mut self) -> Option<&mut Application> {
        self.foreign_mut()?.state_machine.application.as_deref_mut()
    }
}

/// Adds the settings of the feature to those of a `start`, if the run cleans its logs.
pub(crate) fn add_snapshot_settings(settings: &SnapshotSettings, all: &mut BTreeMap<&str, Setting>) {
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
pub(crate) fn checked_id(settings: &SnapshotSettings, end: u64, epoch: u32) -> Result<SnapshotId, Breach> {
    if settings.cleanup != Cleanup::Delete {
        return Err((Rule::ValidJson, "an output about snapshots, but `start` has no setting `snapshots`".to_owned()));
    }
    match end < 1 << 53 && i32::try_from(epoch).is_ok() {
        true => Ok(SnapshotId { end: Offset(end), epoch: Epoch(epoch) }),
        false => Err((Rule::ValidJson, format!("no log has the offset {end} in epoch {epoch}"))),
    }
}
