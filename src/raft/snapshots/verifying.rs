//! Slowly reads the records that recovery has skipped, the way a fetch would: through the index files.
//!
//! If cleaning is on, a damaged segment is removed as soon as a snapshot replaces it. A log that is kept cannot be repaired while
//! the node runs. The next recovery reads that segment, and cuts the log there (R11).

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::{Gone, SnapshotOp};
use crate::raft::SnapshotNote;
use crate::raft::context::Context;
use crate::raft::loaded::batches_from;
use crate::raft::snapshots::saving;

pub(super) fn poll(ctx: &mut Context) {
    let (now, snapshots) = (ctx.instant(), &mut ctx.snapshots);
    snapshots.unverified.start = snapshots.unverified.start.max(ctx.log.start());
    if snapshots.unverified.is_empty() || snapshots.verifying.is_some() || snapshots.damaged >= Some(ctx.log.start()) {
        snapshots.verify_at = None;
        return;
    }
    let settings = *snapshots.settings();
    if *snapshots.verify_at.get_or_insert(now + settings.verify_pause) <= now {
        let from = snapshots.unverified.start;
        snapshots.verify_at = None;
        ctx.snapshots.verifying = Some(ctx.load(from, settings.verify_bytes));
    }
}

pub(in crate::raft) fn on_loaded(ctx: &mut Context, bytes: Result<Bytes, Gone>) {
    ctx.snapshots.verifying = None;
    let from = ctx.snapshots.unverified.start;
    if ctx.shutdown.is_closing() || from < ctx.log.start() {
        return;
    }
    match batches_from(&bytes.unwrap_or_default(), &ctx.log, from..ctx.committed, usize::MAX).last() {
        Some(last) => ctx.snapshots.unverified.start = last.end(),
        None => on_unreadable(ctx, from),
    }
}

/// Handles that the disk has not returned the record at this offset.
pub(in crate::raft) fn on_unreadable(ctx: &mut Context, from: Offset) {
    if ctx.snapshots.newest().is_some_and(|newest| from < newest.end) {
        ctx.snapshots.damaged = Some(from);
        ctx.snapshot_disk(SnapshotOp::Distrust(from));
        ctx.note_snapshot(SnapshotNote::Damaged { from });
        saving::offer_cleaning(ctx);
    }
}
