//! Takes snapshots (R13), and cleans the log below them (R14).
//!
//! A snapshot is written one synced chunk at a time, so that votes and appends pass between the chunks. It counts when it is
//! durable under its name. The driver knows the segments, so it chooses the files to remove. It chooses a few at a time,
//! for the same reason.

use std::time::Duration;

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::{Cleaning, Cleanup, FileName, SnapshotFile, SnapshotId, SnapshotOp, SnapshotSettings};
use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::snapshots::state::{CleaningStep, Saving, StoredSnapshot};
use crate::raft::step::Effect;
use crate::raft::{SnapshotNote, recovery_point, verification};

pub(super) fn poll(ctx: &mut Context) {
    let is_done = |step: &mut CleaningStep| matches!(*step, CleaningStep::Removing { done } if done <= ctx.disk_done);
    if ctx.snapshots.cleaning.take_if(is_done).is_some() {
        offer_cleaning(ctx);
    }
    match &ctx.snapshots.saving {
        None => try_begin(ctx),
        // New files wait for the removal of old ones.
        Some(Saving::Writing { done, .. }) if *done <= ctx.disk_done && ctx.snapshots.cleaning.is_none() => {
            write_next(ctx)
        }
        &Some(Saving::Naming { id, file, done }) if done <= ctx.disk_done => {
            ctx.snapshots.saving = None;
            // The snapshot may replace a damaged one with the same id.
            ctx.snapshots.named.retain(|named| named.id != id);
            ctx.snapshots.named.push(StoredSnapshot { id, bytes: file.bytes, requested: None });
            ctx.note_snapshot(SnapshotNote::Saved { id, bytes: file.bytes });
            offer_cleaning(ctx);
            try_begin(ctx);
        }
        Some(_) => {}
    }
    if ctx.snapshots.clean_at.is_some_and(|at| at <= ctx.instant()) {
        offer_cleaning(ctx);
    }
    // Snapshots grow old, and requests for them end.
    let snapshots = &mut ctx.snapshots;
    if !snapshots.named.is_empty() && snapshots.settings.cleanup == Cleanup::Delete && !snapshots.is_kafkas {
        snapshots.clean_at.get_or_insert(ctx.now.monotonic + CLEANING_PERIOD);
    }
}

/// Asks the driver for the applied state, when enough bytes or enough time have passed, or the newest snapshot is damaged. (Kafka:
/// `SnapshotGenerator`.)
fn try_begin(ctx: &mut Context) {
    if ctx.snapshots.is_kafkas {
        return;
    }
    let replaces_damaged = verification::take_damaged_snapshot(ctx);
    let (now, applied_bytes) = (ctx.instant(), ctx.applier.applied_bytes());
    let snapshots = &mut ctx.snapshots;
    let new_bytes = applied_bytes - snapshots.saved_at_bytes;
    if new_bytes == 0 && !replaces_damaged {
        return;
    }
    let SnapshotSettings { snapshot_interval, plants, .. } = snapshots.settings;
    let interval = snapshot_interval.filter(|_| !plants.contains(Plant::SnapshotIntervalIgnored));
    snapshots.save_at = snapshots.save_at.or_else(|| Some(now + interval?));
    let is_due = new_bytes >= snapshots.settings.snapshot_bytes || snapshots.save_at.is_some_and(|at| at <= now);
    if !is_due && !replaces_damaged {
        return;
    }
    (snapshots.saving, snapshots.save_at, snapshots.saved_at_bytes) = (Some(Saving::Requested), None, applied_bytes);
    let last = Offset(ctx.applier.applied().0 - 1);
    let epoch = ctx.log.epochs().epoch_at(last).expect("invariant: applied records are in the log");
    let is_inside = ctx.plants().contains(Plant::SnapshotEndsInsideBatch) && ctx.log.boundary(last) < last;
    let is_short = is_inside || ctx.plants().contains(Plant::SnapshotEndInclusive);
    ctx.emit(Effect::TakeSnapshot(SnapshotId { end: if is_short { last } else { last + 1 }, epoch }));
}

/// Begins to write the state that the driver has encoded.
pub(in crate::raft) fn on_taken(ctx: &mut Context, id: SnapshotId, bytes: Bytes) {
    if matches!(ctx.snapshots.saving, Some(Saving::Requested)) {
        let file = SnapshotFile { bytes: bytes.len() as u64, written: ctx.now.wall };
        ctx.snapshots.saving = Some(Saving::Writing { id, file, bytes, at: 0, done: ctx.disk_done });
    }
}

/// Writes the next chunk, or names the complete file.
fn write_next(ctx: &mut Context) {
    let Some(Saving::Writing { id, file, bytes, at, .. }) = ctx.snapshots.saving.take() else { return };
    if at < bytes.len() {
        let end = bytes.len().min(at.saturating_add(ctx.snapshots.settings.chunk_bytes));
        let done = ctx.snapshot_disk(SnapshotOp::Write {
            file: FileName::TakenSnapshot,
            at: at as u64,
            bytes: bytes.slice(at..end),
        });
        ctx.snapshots.saving = Some(Saving::Writing { id, file, bytes, at: end, done });
        return;
    }
    // The first chunk followed the appends, so these are durable (R1). Below the recovery point, a log that ends too early
    // shows a loss, and not an unfinished install.
    if ctx.recovery_point.certain < id.end && !ctx.vote_recovery.is_recovering() {
        recovery_point::write(ctx, ctx.log.flushed());
    }
    let done = ctx.snapshot_disk(SnapshotOp::Name { id, file, roll_bytes: ctx.snapshots.settings.roll_bytes() });
    ctx.snapshots.saving = Some(Saving::Naming { id, file, done });
}

/// Gives up the snapshot that is being taken.
pub(super) fn abandon(ctx: &mut Context) {
    (ctx.snapshots.save_at, ctx.snapshots.clean_at) = (None, None);
    if let Some(Saving::Writing { at: 1.., .. }) = ctx.snapshots.saving.take() {
        ctx.snapshot_disk(SnapshotOp::Discard(FileName::TakenSnapshot));
    }
}

/// Asks the driver which files may go.
pub(super) fn offer_cleaning(ctx: &mut Context) {
    ctx.snapshots.clean_at = None;
    if let Some(needed) = needed(ctx).filter(|_| !ctx.snapshots.is_kafkas && ctx.snapshots.cleaning.is_none()) {
        ctx.snapshots.cleaning = Some(CleaningStep::Offered);
        ctx.emit(Effect::MayClean { needed });
    }
}

/// A replica that fetches a snapshot needs it, and then the log above it.
fn needed(ctx: &Context) -> Option<SnapshotId> {
    ctx.snapshots.needed(ctx.instant(), 2 * ctx.fetch_timeout())
}

/// Raises the start of the log, and then removes the files. A load that comes too late finds its offset below the start.
pub(in crate::raft) fn on_clean(ctx: &mut Context, cleaning: Option<Cleaning>) {
    ctx.snapshots.cleaning = None;
    let Some(cleaning @ Cleaning { start, oldest }) = cleaning else { return };
    if ctx.snapshots.is_installing()
        || Some(oldest) > needed(ctx)
        || start > ctx.log.flushed().min(ctx.applier.applied())
    {
        return;
    }
    ctx.snapshots.named.retain(|named| named.id >= oldest);
    if start > ctx.log.start() {
        ctx.log.raise_start(start);
        ctx.note_snapshot(SnapshotNote::Cleaned { start });
    }
    let done = ctx.snapshot_disk(SnapshotOp::Clean(cleaning));
    ctx.snapshots.cleaning = Some(CleaningStep::Removing { done });
}

/// (Kafka: `KafkaRaftClient.RaftMetadataLogCleanerManager`.)
const CLEANING_PERIOD: Duration = Duration::from_secs(60);
