//! The part of `dump-log` that Kafka's tool lacks: it verifies a snapshot, and puts the content of kraftbed's into words.

use std::path::Path;

use bytes::Bytes;

use crate::ids::{Epoch, Offset};
use crate::log::file::PARTITION_DIRECTORY;
use crate::log::snapshot::{Snapshot, SnapshotState};
use crate::log::{FileName, SnapshotId};
use crate::machine::{KvMachine, LogMachine, MonotonicMachine, StateMachine};
use crate::node::serve::times::TimeIndex;
use crate::plant::Plants;
use crate::record::DecodeError;

/// The lines about a snapshot file; none for one of Kafka's.
pub(super) fn describe(path: &Path, bytes: &Bytes) -> Result<Vec<String>, DecodeError> {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let id = match FileName::parse(&format!("{PARTITION_DIRECTORY}/{name}")) {
        Some(FileName::Snapshot(id)) => id,
        _ => SnapshotId { end: Offset::ZERO, epoch: Epoch::ZERO },
    };
    let Some(state) = Snapshot::parse(id, bytes)?.state else { return Ok(Vec::new()) };
    let mut lines = machine(&state).unwrap_or_else(|| vec![format!("machine: {}, unreadable", state.machine_name)]);
    lines.extend(state.producers.last_records().map(|(id, epoch, sequence, offset)| {
        format!("producer: {id} epoch: {epoch} last sequence: {sequence} last offset: {offset}")
    }));
    let newest = TimeIndex::restored(&state.times).and_then(|times| times.max_timestamp());
    lines.extend(newest.map(|newest| format!("largest timestamp: {}", newest.0)));
    Ok(lines.iter().map(|line| format!("kraftbed {line}")).collect())
}

fn machine(SnapshotState { machine_name: name, machine: bytes, .. }: &SnapshotState) -> Option<Vec<String>> {
    let (digest, content): (u64, Vec<String>) = match name.as_str() {
        "log" => (LogMachine::restored(bytes)?.digest(), Vec::new()),
        "kv" => {
            let machine = KvMachine::restored(bytes, Plants::NONE)?;
            (machine.digest(), machine.entries().map(|(key, value)| format!("key: {key} value: {value}")).collect())
        }
        "monotonic" => {
            let machine = MonotonicMachine::restored(bytes)?;
            (machine.digest(), vec![format!("gaps: {}", machine.gaps())])
        }
        _ => return None,
    };
    Some([format!("machine: {name} digest: {digest:016x}")].into_iter().chain(content).collect())
}
