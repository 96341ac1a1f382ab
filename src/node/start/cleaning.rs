//! Cleans the log before the start writes anything, so that a lower retention makes room on a full disk (R14).

use std::collections::BTreeSet;

use crate::log::{Cleanup, Cut, FileName, FileOp, Kept};
use crate::node::start::recover::Repaired;
use crate::node::start::{Machine, Refusal, Repairs, Severity, StartSettings, recover};
use crate::plant::Plant;
use crate::time::Timestamp;

/// Recovers a directory with these files, without those that exceed the retention.
pub(super) fn recover_cleaned(
    settings: &StartSettings,
    files: &[(FileName, u64)],
    machine: &mut impl Machine,
    wall: Timestamp,
) -> Result<(Repairs, Repaired), Refusal> {
    let (repairs, repaired) = recover(settings, files, machine, wall)?;
    let may_clean = settings.snapshots.cleanup == Cleanup::Delete
        && !repaired.recovered.snapshots.is_kafkas
        && is_intact(&repairs, &repaired)
        && !settings.snapshots.plants.contains(Plant::StartSkipsCleaning);
    let planned = may_clean.then(|| repaired.layout.cleaning_at_start(&settings.snapshots, wall)).flatten();
    let Some((cleaning, removals)) = planned else {
        return Ok((repairs, repaired));
    };
    let file_of = |op: &FileOp| if let FileOp::Remove { file } = op { Some(*file) } else { None };
    let removed = BTreeSet::from_iter(removals.iter().filter_map(file_of));
    let remaining = Vec::from_iter(files.iter().copied().filter(|(file, _)| !removed.contains(file)));
    // Without the older files, recovery may read a damaged file that it has passed over. The running node then deals with it.
    let again = recover(settings, &remaining, machine, wall).ok();
    let again = again.filter(|(repairs, cleaned)| is_intact(repairs, cleaned));
    let Some((mut repairs, cleaned)) = again.filter(|(_, cleaned)| cleaned.recovered.end == repaired.recovered.end)
    else {
        return Ok((repairs, repaired));
    };
    repairs.cleaning = removals;
    if cleaning.start > repaired.recovered.start {
        let what = format!("Cleaned the log: it begins at offset {}", cleaning.start);
        repairs.lines.insert(0, Severity::Info.line("SnapshotManager", what));
    }
    Ok((repairs, cleaned))
}

/// A damaged log is repaired first, because the repair may need its older files (R27).
fn is_intact(repairs: &Repairs, Repaired { recovered, .. }: &Repaired) -> bool {
    let is_unfinished_write = |cut: &Cut| matches!(cut.file, FileName::Segment(_)) && !cut.below_recovery_point;
    recovered.recovering.is_none()
        && recovered.cuts.iter().all(is_unfinished_write)
        && !repairs.discarded.iter().any(|discarded| discarded.is_damaged)
        && !repairs.aside.iter().any(|aside| aside.kept == Kept::Whole)
}
