//! Follows the committed batches, and makes snapshots of them and of a state machine.
//!
//! The log has producers and voters of its own, but those include uncommitted batches.

use bytes::Bytes;

use crate::log::producers::PRODUCERS_MAX;
use crate::log::snapshot::{PIECE_BYTES, Snapshot, SnapshotState};
use crate::log::{ProducerTable, SnapshotId};
use crate::record::{ControlRecord, RecordBatch};
use crate::sort::Sort;
use crate::time::Timestamp;

/// The part of a snapshot that the replica itself needs: the idempotent producers and the voters of the applied batches.
#[derive(Clone, Debug)]
pub struct SnapshotWriter {
    producers_max: usize,
    pub(crate) producers: ProducerTable,
    /// The last KRAFT_VERSION record and the last KRAFT_VOTERS record, in this order.
    controls: Vec<ControlRecord>,
}

impl Default for SnapshotWriter {
    fn default() -> SnapshotWriter {
        SnapshotWriter::new(PRODUCERS_MAX)
    }
}

impl SnapshotWriter {
    /// The state before the first batch, for a replica that remembers so many producers.
    pub fn new(producers_max: usize) -> SnapshotWriter {
        SnapshotWriter { producers_max, producers: ProducerTable::new(producers_max), controls: Vec::new() }
    }

    /// Follows the next committed batch.
    pub fn apply(&mut self, batch: &RecordBatch) {
        if batch.producer().is_some() {
            self.producers.record(batch);
            self.producers.stable(batch.end());
        }
        if !batch.is_control() {
            return;
        }
        for control in ControlRecord::parse_batch(batch).unwrap_or_default() {
            if matches!(control, ControlRecord::KRaftVersion(_) | ControlRecord::Voters(_)) {
                self.controls.retain(|known| known.kind() != control.kind());
                self.controls.push(control);
                self.controls.sort_stable_by_key(ControlRecord::kind);
            }
        }
    }

    /// Takes the state of a snapshot in place of its own.
    pub fn restore(&mut self, snapshot: &Snapshot) {
        self.controls.clone_from(&snapshot.controls);
        self.producers = match &snapshot.state {
            Some(state) => state.producers.clone().limit(self.producers_max),
            None => ProducerTable::new(self.producers_max),
        };
    }

    /// The file of the snapshot with the batches so far, and with these bytes of a state machine.
    pub fn encode(&self, id: SnapshotId, written: Timestamp, machine: Bytes) -> Bytes {
        let (producers, machine_name) = (self.producers.clone(), OTHER_MACHINE.to_owned());
        let state = SnapshotState { producers, times: Bytes::new(), machine_name, machine };
        self.with_state(id, written, state).encode(PIECE_BYTES)
    }

    /// The snapshot with the voters so far.
    pub(crate) fn with_state(&self, id: SnapshotId, written: Timestamp, state: SnapshotState) -> Snapshot {
        Snapshot { id, written, controls: self.controls.clone(), state: Some(state) }
    }
}

/// The name of every state machine that is not one of kraftbed's node.
const OTHER_MACHINE: &str = "other";
