//! The keys of `settings` about snapshots and the cleaning of the log.

use std::time::Duration;

use crate::scenario::draw::Draws;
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
    /// The size to which a node pads its snapshots.
    pub state_bytes: u64,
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
            state_bytes: 0,
        }
    }
}

impl SnapshotKeys {
    /// Only the keys that every core with snapshots has: whether it takes them, and after how many bytes.
    pub(crate) fn without_kafkas_limits(&self) -> SnapshotKeys {
        let snapshot_bytes = self.snapshot_bytes.filter(|_| self.cleans);
        SnapshotKeys { cleans: self.cleans, snapshot_bytes, ..SnapshotKeys::default() }
    }

    /// Reads the keys for a cluster of so many nodes.
    pub(super) fn read(reader: &Reader<'_>, settings: &Object<'_>, nodes: u32) -> Result<SnapshotKeys, ScenarioError> {
        let usual = SnapshotKeys::default();
        let size = |name, least, usual| settings.get(name).map_or(Ok(usual), |node| reader.size(&node, least, 1 << 30));
        let time = |name, usual| settings.get(name).map_or(Ok(usual), |node| reader.duration(&node, 1_000_000, WEEK));
        Ok(SnapshotKeys {
            cleans: settings.get("cleanup").map_or(Ok(0), |node| reader.rank(&node, &CLEANUP))? == 1,
            snapshot_bytes: Some(size("snapshot_bytes", 256, 0)?).filter(|&bytes| bytes > 0),
            snapshot_interval: time("snapshot_interval", usual.snapshot_interval)?,
            retention_bytes: size("retention_bytes", 0, usual.retention_bytes)?,
            retention: time("retention", usual.retention)?,
            chunk_bytes: read_chunk_bytes(reader, settings)?,
            state_bytes: read_state_bytes(reader, settings, nodes)?,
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
            SnapshotKeys { state_bytes: usual.state_bytes, ..*self },
        ];
        all.into_iter().filter(|other| other != self).collect()
    }

    fn values(&self) -> [Value; 7] {
        [
            Value::text(CLEANUP[usize::from(self.cleans)]),
            Value::number(self.snapshot_bytes.unwrap_or(0)),
            Value::text(show_duration(self.snapshot_interval)),
            Value::number(self.retention_bytes),
            Value::text(show_duration(self.retention)),
            Value::number(self.chunk_bytes),
            Value::number(self.state_bytes),
        ]
    }
}

fn read_chunk_bytes(reader: &Reader<'_>, settings: &Object<'_>) -> Result<u64, ScenarioError> {
    let usual = SnapshotKeys::default().chunk_bytes;
    settings.get("snapshot_chunk_bytes").map_or(Ok(usual), |node| reader.size(&node, 64, 1 << 30))
}

fn read_state_bytes(reader: &Reader<'_>, settings: &Object<'_>, nodes: u32) -> Result<u64, ScenarioError> {
    let Some(node) = settings.get("state_bytes") else { return Ok(0) };
    let bytes = reader.number(&node, 0, STATE_BYTES_MAX)?;
    let of_each_node = ALL_STATES_BYTES_MAX / u64::from(nodes);
    if bytes > of_each_node {
        let expected = format!("at most {of_each_node}, because {nodes} nodes share {ALL_STATES_BYTES_MAX} bytes");
        return Err(reader.wrong(&node, expected));
    }
    let chunk_bytes = read_chunk_bytes(&reader.at(Draws::Least), settings)?;
    if bytes > chunk_bytes * CHUNKS_MAX {
        let expected = format!("at most {CHUNKS_MAX} chunks of {chunk_bytes} bytes; raise snapshot_chunk_bytes");
        return Err(reader.wrong(&node, expected));
    }
    Ok(bytes)
}

/// The keys, in the order of [`SnapshotKeys::values`].
pub(super) const NAMES: [&str; 7] = [
    "cleanup",
    "snapshot_bytes",
    "snapshot_interval",
    "retention_bytes",
    "retention",
    "snapshot_chunk_bytes",
    "state_bytes",
];

const CLEANUP: [&str; 2] = ["keep", "delete"];

const STATE_BYTES_MAX: u64 = 64 << 20;

/// The simulator has several snapshots of each node in its memory.
const ALL_STATES_BYTES_MAX: u64 = 5 * STATE_BYTES_MAX;

/// A node syncs each chunk of a snapshot.
const CHUNKS_MAX: u64 = 4096;

const SHORT_RUN: Duration = Duration::from_secs(120);

const WEEK: u64 = 7 * DAY;
