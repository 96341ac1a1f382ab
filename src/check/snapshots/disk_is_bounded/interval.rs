//! A node takes a snapshot when enough bytes are applied, or when an applied record has waited for the interval.
//!
//! Its disk is busy from the first chunk of a snapshot up to its name. So a node whose disk is idle has begun none.

use crate::check::NodeTime;
use crate::check::kinds::snapshots::Kind;
use crate::log::SnapshotSettings;
use crate::record::RecordBatch;
use crate::time::Instant;

/// The records that a process has applied since it last saved or restored a snapshot.
#[derive(Debug, Default)]
pub(super) struct Unsaved {
    bytes: u64,
    /// When the next snapshot is due, by the node's clock.
    due: Option<Instant>,
}

impl Unsaved {
    /// The first of these batches starts the interval.
    pub fn on_applied(&mut self, settings: &SnapshotSettings, time: &NodeTime, batches: &[RecordBatch]) {
        let now = time.now.monotonic;
        self.bytes += batches.iter().map(|batch| batch.size_bytes() as u64).sum::<u64>();
        let by_interval = settings.snapshot_interval.filter(|_| self.bytes > 0).map(|interval| now + interval);
        self.due = Instant::earliest([self.due, by_interval, (self.bytes >= settings.snapshot_bytes).then_some(now)]);
    }

    /// The violation, if the snapshot is due and the disk is idle.
    pub fn overdue(&self, time: &NodeTime) -> Option<Kind> {
        let late = time.late_by(self.due?.max(time.disk_idle_since?))?;
        Some(Kind::SnapshotOverdue { bytes: self.bytes, late })
    }
}
