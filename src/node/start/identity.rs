//! Stores the id of a log that has none in `meta.properties`: one of an earlier release, of Kafka, or with a damaged line (R28).

use crate::ids::Offset;
use crate::log::{FileName, FileOp, FileRange, Layout, LogId, Recovered};
use crate::node::start::Machine;
use crate::record::RecordBatch;

/// Completes the id, and returns the operations that store it.
pub(super) fn store(recovered: &mut Recovered, machine: &mut impl Machine) -> Vec<FileOp> {
    let found = &mut recovered.snapshots;
    let stored = found.own.log_id;
    let was_skipped = recovered.start == Offset::ZERO && found.skipped_end > Offset::ZERO;
    let first = found.beginning.id.or_else(|| (stored.is_none() && was_skipped).then(|| read_id(machine)).flatten());
    if first.is_none() || first == stored {
        return Vec::new();
    }
    // A leader appends records of clients only after the first batch is committed.
    found.own.log_id = first.filter(|_| found.beginning.writer.is_some());
    if found.own.log_id == stored { Vec::new() } else { Layout::replace_meta(&recovered.meta, &found.own) }
}

fn read_id(machine: &mut impl Machine) -> Option<LogId> {
    let range = FileRange { file: FileName::Segment(Offset::ZERO), at: 0, length: FIRST_BATCH_BYTES_MAX };
    let first = RecordBatch::parse_from(&machine.read(range).ok()?, 0).ok()?;
    Some(LogId::of(&first))
}

/// The first batch has only control records.
const FIRST_BATCH_BYTES_MAX: u64 = 64 << 10;
