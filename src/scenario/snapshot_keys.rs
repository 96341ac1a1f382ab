//! The keys of `settings` about snapshots and the cleaning of the log.

use std::time::Duration;

use crate::scenario::error::ScenarioError;
use crate::scenario::json::Value;
use crate::scenario::reader::{DAY, Object, Reader};
use crate::scenario::text::show_duration;

/// The values of the keys. `scenarios/schema.json` explains each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SnapshotKeys {
    /// Whether `cleanup` is `delete`.
    pub cleans: bool,
    /// `None` for the default, which depends on the duration: see [`SnapshotKeys::snapshot_bytes`].
    snapshot_bytes: Option<u64>,
    pub snapshot_interval: Duration,
    pub retention_bytes: u64,
    pub retention: Duration,
    pub chunk_bytes: u64,
}

impl Default for SnapshotKeys {
    /// Kafka's defaults, except that nothing is removed.
    fn default() -> SnapshotKeys {
        SnapshotKeys {
            cleans: false,
            snapshot_bytes: None,
            snapshot_interval: Duration::from_secs(3_600),
            retention_bytes: 100 << 20,
            retention: Duration::from_nanos(WEEK),
            chunk_bytes: 1 << 20,
        }
    }
}

impl SnapshotKeys {
    /// Only the keys that every core with snapshots has: whether it takes them, and after how many bytes.
    pub(crate) fn without_kafkas_limits(&self) -> SnapshotKeys {
        let snapshot_bytes = self.snapshot_bytes.filter(|_| self.cleans);
        SnapshotKeys { cleans: self.cleans, snapshot_bytes, ..SnapshotKeys::default() }
    }

    pub(super) fn read(reader: &Reader<'_>, settings: &Object<'_>) -> Result<SnapshotKeys, ScenarioError> {
        let usual = SnapshotKeys::default();
        let size = |name, least, usual| settings.get(name).map_or(Ok(usual), |node| reader.size(&node, least, 1 << 30));
        let time = |name, usual| settings.get(name).map_or(Ok(usual), |node| reader.duration(&node, 1_000_000, WEEK));
        Ok(SnapshotKeys {
            cleans: settings.get("cleanup").map_or(Ok(0), |node| reader.rank(&node, &CLEANUP))? == 1,
            snapshot_bytes: Some(size("snapshot_bytes", 256, 0)?).filter(|&bytes| bytes > 0),
            snapshot_interval: time("snapshot_interval", usual.snapshot_interval)?,
            retention_bytes: size("retention_bytes", 0, usual.retention_bytes)?,
            retention: time("retention", usual.retention)?,
            chunk_bytes: size("snapshot_chunk_bytes", 64, usual.chunk_bytes)?,
        })
    }

    /// Keys with which a short run cleans often, and downloads snapshots in several chunks.
    pub fn small() -> SnapshotKeys {
        let usual = SnapshotKeys::default();
        SnapshotKeys { cleans: true, snapshot_bytes: Some(4096), retention_bytes: 4096, chunk_bytes: 512, ..usual }
    }

    /// The bytes between two snapshots in a run whose faults last this long. By default a short run takes none. A long run
    /// takes many, because each of its starts, audits and power losses reads the newest segment.
    pub fn snapshot_bytes(&self, duration: Duration) -> u64 {
        self.snapshot_bytes.unwrap_or(if duration > SHORT_RUN { 64 << 10 } else { 1 << 20 })
    }

    /// Whether the scenario asks for snapshots. With the defaults, only a long run takes any.
    pub fn are_set(&self) -> bool {
        *self != SnapshotKeys::default()
    }

    /// The keys that differ from their defaults.
    pub(super) fn members(&self) -> Vec<(&'static str, Value)> {
        let pairs = self.values().into_iter().zip(SnapshotKeys::default().values());
        NAMES
            .into_iter()
            .zip(pairs)
            .filter(|(_, (own, usual))| own != usual)
            .map(|(name, (own, _))| (name, own))
            .collect()
    }

    /// Keys that are nearer to the defaults, the nearest first.
    pub fn simpler(&self) -> Vec<SnapshotKeys> {
        let usual = SnapshotKeys::default();
        let all = [
            usual,
            SnapshotKeys { cleans: false, retention_bytes: usual.retention_bytes, retention: usual.retention, ..*self },
            SnapshotKeys { snapshot_interval: usual.snapshot_interval, ..*self },
            SnapshotKeys { snapshot_bytes: usual.snapshot_bytes, ..*self },
            SnapshotKeys { retention: usual.retention, ..*self },
            SnapshotKeys { retention_bytes: usual.retention_bytes, ..*self },
            SnapshotKeys { chunk_bytes: usual.chunk_bytes, ..*self },
        ];
        all.into_iter().filter(|other| other != self).collect()
    }

    fn values(&self) -> [Value; 6] {
        [
            Value::text(CLEANUP[usize::from(self.cleans)]),
            Value::number(self.snapshot_bytes.unwrap_or(0)),
            Value::text(show_duration(self.snapshot_interval)),
            Value::number(self.retention_bytes),
            Value::text(show_duration(self.retention)),
            Value::number(self.chunk_bytes),
        ]
    }
}

/// The keys, in the order of [`SnapshotKeys::values`].
pub(super) const NAMES: [&str; 6] =
    ["cleanup", "snapshot_bytes", "snapshot_interval", "retention_bytes", "retention", "snapshot_chunk_bytes"];

const CLEANUP: [&str; 2] = ["keep", "delete"];

const SHORT_RUN: Duration = Duration::from_secs(120);

const WEEK: u64 = 7 * DAY;
