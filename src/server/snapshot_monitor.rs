//! Tells operators what a node does with snapshots: in the log, `/healthz` and `/metrics`.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::ids::Offset;
use crate::log::{FileName, SnapshotId};
use crate::raft::note::SnapshotNote;
use crate::server::console::{Console, Level};
use crate::time::Instant;

/// Logs the notes about snapshots, and counts them.
#[derive(Debug, Default)]
pub(in crate::server) struct SnapshotMonitor {
    pub taken: Tally,
    pub installed: Tally,
    /// The last snapshot that was refused because the node keeps its log, and the end of the log at that time.
    refused: Option<(SnapshotId, Offset)>,
    /// The time before which a kind of line is not repeated.
    quiet_until: BTreeMap<&'static str, Instant>,
}

/// A number of snapshots, and their size together.
#[derive(Debug, Default)]
pub(in crate::server) struct Tally {
    pub count: u64,
    pub bytes: u64,
}

impl SnapshotMonitor {
    /// Logs a note of a node whose log ends at `log_end`.
    pub fn log(&mut self, note: &SnapshotNote, log_end: Offset, now: Instant, console: &Console) {
        // These may come again with every fetch.
        let repeated = match note {
            SnapshotNote::Downloading { .. } => Some("downloading"),
            SnapshotNote::Abandoned { .. } => Some("abandoned"),
            SnapshotNote::KeepsLog { .. } => Some("keeps log"),
            _ => None,
        };
        match *note {
            SnapshotNote::Saved { bytes, .. } => self.taken.add(bytes),
            SnapshotNote::Installed { bytes, .. } => self.installed.add(bytes),
            SnapshotNote::KeepsLog { id } => self.refused = Some((id, log_end)),
            _ => {}
        }
        if let Some(until) = repeated.map(|kind| self.quiet_until.entry(kind).or_default()) {
            if now < *until {
                return;
            }
            *until = now + QUIET;
        }
        let (level, what) = sentence(note);
        console.log(level, "SnapshotManager", what);
        if let SnapshotNote::Installed { id, leader_start, .. } = *note
            && leader_start < id.end
        {
            let what = format_args!(
                "This node lacks the offsets {leader_start} to {}, which the leader retains. Consumers cannot read them while this \
                 node leads",
                id.last_offset()
            );
            console.log(Level::Warn, "SnapshotManager", what);
        }
    }

    /// Why the node gets no records, if its log has not grown since it refused a snapshot.
    pub fn obstacle(&self, log_end: Offset) -> Option<String> {
        self.refused.filter(|(_, end)| *end == log_end).map(|(id, _)| sentence(&SnapshotNote::KeepsLog { id }).1)
    }
}

impl Tally {
    fn add(&mut self, bytes: u64) {
        (self.count, self.bytes) = (self.count + 1, self.bytes + bytes);
    }
}

fn sentence(note: &SnapshotNote) -> (Level, String) {
    let at = |id: &SnapshotId| format!("snapshot at offset {}, epoch {}", id.end, id.epoch);
    match note {
        SnapshotNote::Saved { id, bytes } => (Level::Info, format!("Took a {}: {bytes} bytes", at(id))),
        SnapshotNote::Downloading { id } => (
            Level::Info,
            format!("Fetching the leader's {}, because the leader has removed records that this node lacks", at(id)),
        ),
        SnapshotNote::Abandoned { id, why } => (Level::Warn, format!("Gave up the {}: {why}", at(id))),
        SnapshotNote::Installing { id } => (Level::Debug, format!("Replacing the log by the {}", at(id))),
        SnapshotNote::Installed { id, bytes, .. } => (
            Level::Info,
            format!("{INSTALLED} at offset {}, epoch {}: {bytes} bytes. The log begins there", id.end, id.epoch),
        ),
        SnapshotNote::Restored { id, machine: Some(_) } => {
            (Level::Info, format!("Restored the state from the {}", at(id)))
        }
        SnapshotNote::Restored { id, machine: None } => {
            let why =
                "it has another kraftbed.machine, or is Kafka's. After one of Kafka's, the node takes no snapshots";
            (Level::Info, format!("The state machine begins empty after the {}: {why}", at(id)))
        }
        SnapshotNote::Cleaned { start } => (Level::Info, format!("Cleaned the log: it begins at offset {start}")),
        SnapshotNote::KeepsLog { id } => {
            let what = format!(
                "This node gets no records: the leader has removed the next ones, and offers its {}. That would replace this \
                 node's log, which kraftbed.log.cleanup=keep forbids. To accept it, stop the node and start it with \
                 kraftbed.log.cleanup=delete. Copy its directory first if you need the old records",
                at(id)
            );
            (Level::Warn, what)
        }
        SnapshotNote::Damaged { from } => (
            Level::Error,
            format!("The log is damaged at offset {from}. This node fetches the damaged records from another node"),
        ),
        SnapshotNote::Repaired { base } => {
            (Level::Warn, format!("Repaired {}: all its records are intact", FileName::Segment(*base)))
        }
        SnapshotNote::DamagedSnapshot { id, is_kafkas: false } => {
            (Level::Warn, format!("The {} is damaged or missing. This node takes a new snapshot", at(id)))
        }
        SnapshotNote::DamagedSnapshot { id, is_kafkas: true } => {
            let advice = "This node will fetch another one from the leader";
            (Level::Error, format!("Kafka's {} is damaged or missing. {advice}", at(id)))
        }
        SnapshotNote::IndexesRebuilt { base } => {
            let file = FileName::Segment(*base);
            (
                Level::Warn,
                format!("Rebuilt the index files of {file}, which did not fit its records. The records are intact"),
            )
        }
    }
}

/// The first words of the line after an install. `torture` counts them.
pub(crate) const INSTALLED: &str = "Installed the leader's snapshot";

/// How long a line that may come with every fetch is not repeated, 10 s.
const QUIET: Duration = Duration::from_secs(10);
