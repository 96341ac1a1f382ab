//! R27: a replica searches its files for damage, and removes no record because of damage.
//!
//! A *round* slowly reads the newest snapshot and every segment. The first round has only the segments that recovery has
//! skipped. If any other read of records fails, that segment is verified at once, and without pauses.
//!
//! | damaged | the replica |
//! |---|---|
//! | an index file | writes both index files again |
//! | its own newest snapshot | takes a new snapshot |
//! | a record, or Kafka's snapshot | notes the damage, which `node::repair` repairs from a peer |
//!
//! A replica with a damaged record goes on voting and leading: all that Raft needs of the record is in memory.

pub(super) mod state;

use std::time::Duration;

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::snapshot::Snapshot;
use crate::log::verification::{SegmentState, Verified};
use crate::log::{Cleaning, Cleanup, Gone, SnapshotOp, Stored};
use crate::plant::Plant;
use crate::raft::SnapshotNote;
use crate::raft::context::Context;
use crate::raft::snapshots::saving;
use crate::raft::step::{Effect, Piece, RepairStep};
use crate::raft::verification::state::Task;

/// Writes rebuilt indexes, and begins the next read when it is due.
pub(super) fn poll(ctx: &mut Context) {
    let (now, start) = (ctx.instant(), ctx.log.start());
    ctx.verification.damaged.retain(|base, _| *base >= start);
    ctx.verification.unread.start = ctx.verification.unread.start.max(start);
    try_write_indexes(ctx);
    try_check_repaired(ctx);
    if ctx.verification.load.is_some() || ctx.verification.rebuilt.is_some() {
        return;
    }
    if ctx.verification.due.is_none() {
        ctx.verification.due = Some(now + next_pause(ctx));
    }
    if ctx.verification.due.take_if(|due| *due <= now).is_some() {
        read_next(ctx);
    }
}

fn next_pause(ctx: &Context) -> Duration {
    let (state, settings) = (&ctx.verification, ctx.snapshots.settings);
    let is_urgent = state.suspect.is_some() || matches!(state.task, Some(Task::Suspect));
    match () {
        () if is_urgent => Duration::ZERO,
        () if is_round_over(ctx) => settings.verify_round_pause,
        () => settings.verify_pause,
    }
}

fn is_round_over(ctx: &Context) -> bool {
    let state = &ctx.verification;
    state.task.is_none() && state.suspect.is_none() && !state.is_snapshot_due && state.unread.is_empty()
}

fn read_next(ctx: &mut Context) {
    if is_round_over(ctx) {
        ctx.verification.unread = ctx.log.start()..ctx.log.flushed();
        ctx.verification.is_snapshot_due = true;
    }
    let (flushed, state) = (ctx.log.flushed(), &mut ctx.verification);
    let is_in_log = |from: &Offset| (ctx.log.start()..flushed).contains(from);
    if let Some(from) = state.suspect.take().filter(is_in_log) {
        state.task = Some(Task::Suspect);
        return read_segment(ctx, Piece::First { from, flushed });
    }
    if state.task.is_none() && std::mem::take(&mut state.is_snapshot_due) {
        state.task = ctx.snapshots.newest().map(|id| Task::Snapshot { id, bytes: Vec::new() });
    }
    match &state.task {
        Some(Task::Segment | Task::Suspect) => read_segment(ctx, Piece::Next),
        Some(Task::Snapshot { id, bytes }) => {
            let bytes_max = ctx.snapshots.settings.verify_bytes;
            let piece = Stored::Snapshot { id: *id, position: bytes.len() as u64, bytes_max };
            ctx.verification.load = Some(ctx.load_stored(piece));
        }
        None if is_in_log(&state.unread.start) && !state.unread.is_empty() => {
            let from = state.unread.start;
            state.task = Some(Task::Segment);
            read_segment(ctx, Piece::First { from, flushed });
        }
        None => {}
    }
    // Nothing was left to read.
    if ctx.verification.load.is_none() {
        ctx.verification.due = Some(ctx.instant() + next_pause(ctx));
    }
}

fn read_segment(ctx: &mut Context, piece: Piece) {
    let load = ctx.next_load();
    ctx.verification.load = Some(load);
    ctx.emit(Effect::Verify { load, piece });
}

/// Handles the end of a read of a segment. `verified` is `None` if the check needs another read.
pub(super) fn on_verified(ctx: &mut Context, verified: Option<Verified>) {
    let state = &mut ctx.verification;
    state.load = None;
    let Some(Verified { offsets, state: found }) = verified else { return };
    state.task = None;
    if offsets.contains(&state.unread.start) {
        state.unread.start = offsets.end;
    }
    // Cleaning has removed the file.
    if offsets.start < ctx.log.start() || ctx.shutdown.is_closing() {
        return;
    }
    if !matches!(found, SegmentState::Intact) && ctx.plants().contains(Plant::DamageCleansLog) {
        clean_below(ctx, offsets.end);
    }
    let base = offsets.start;
    match found {
        SegmentState::Damaged(cursor) => {
            if ctx.verification.damaged.insert(base, offsets.end).is_none() {
                ctx.note_snapshot(SnapshotNote::Damaged { from: cursor.offset });
            }
            return;
        }
        SegmentState::WrongIndexes(files) => ctx.verification.rebuilt = Some(files),
        SegmentState::Intact => {}
    }
    if ctx.verification.damaged.remove(&base).is_some() {
        ctx.note_snapshot(SnapshotNote::Repaired { base });
    }
    ctx.apply();
}

/// Handles a step of the node's repair.
pub(super) fn on_repair(ctx: &mut Context, step: RepairStep) {
    if ctx.shutdown.is_closing() || ctx.snapshots.is_installing() {
        return;
    }
    match step {
        RepairStep::Write(patch) => {
            let is_in_log = ctx.log.start() <= patch.place.segment && patch.end().offset <= ctx.log.flushed();
            assert!(is_in_log, "a repair overwrites only durable batches of the log");
            ctx.verification.written = ctx.snapshot_disk(SnapshotOp::Repair(Box::new(patch)));
        }
        RepairStep::Finished { segment } => drop(ctx.verification.repaired.insert(segment)),
        RepairStep::Unreadable { from } => on_unreadable(ctx, from),
        RepairStep::SnapshotRequested => on_snapshot_requested(ctx),
        RepairStep::HandOver => ctx.verification.hands_over = true,
    }
}

/// Verifies a repaired segment again, once the repair is on the disk.
fn try_check_repaired(ctx: &mut Context) {
    let state = &mut ctx.verification;
    let is_free = state.suspect.is_none() && !matches!(state.task, Some(Task::Suspect));
    if is_free
        && state.written <= ctx.disk_done
        && let Some(segment) = state.repaired.pop_first()
    {
        (state.suspect, state.due) = (Some(segment), None);
    }
}

fn try_write_indexes(ctx: &mut Context) {
    let is_free = !ctx.snapshots.is_saving();
    let Some(files) = ctx.verification.rebuilt.take_if(|_| is_free) else { return };
    if files.base >= ctx.log.start() {
        ctx.note_snapshot(SnapshotNote::IndexesRebuilt { base: files.base });
        ctx.snapshot_disk(SnapshotOp::RebuildIndexes(Box::new(files)));
        ctx.apply();
    }
}

/// Handles a piece of the snapshot that is being verified.
pub(super) fn on_loaded(ctx: &mut Context, piece: Result<Bytes, Gone>) {
    ctx.verification.load = None;
    let Some(Task::Snapshot { id, mut bytes }) = ctx.verification.task.take() else { return };
    let Some(newest) = ctx.snapshots.named.last().filter(|newest| newest.id == id) else { return };
    let piece = piece.unwrap_or_default();
    bytes.extend_from_slice(&piece);
    if !piece.is_empty() && (bytes.len() as u64) < newest.bytes {
        ctx.verification.task = Some(Task::Snapshot { id, bytes });
        return;
    }
    let is_damaged = Snapshot::verify(id, &bytes.into(), ctx.plants()).is_err();
    let known = std::mem::replace(&mut ctx.verification.damaged_snapshot, is_damaged.then_some(id));
    if is_damaged && known != Some(id) {
        ctx.note_snapshot(SnapshotNote::DamagedSnapshot { id, is_kafkas: ctx.snapshots.is_kafkas });
    }
}

/// The disk has not returned the record at this offset.
pub(super) fn on_unreadable(ctx: &mut Context, from: Offset) {
    let state = &mut ctx.verification;
    let is_known = state.damaged.range(..=from).next_back().is_some_and(|(_, end)| from < *end);
    if !is_known && !matches!(state.task, Some(Task::Suspect)) {
        (state.suspect, state.due) = (Some(from), None);
    }
}

/// A replica begins to fetch a snapshot, and may end up with the newest one. If that file is damaged, the replica would fetch it
/// again and again.
pub(super) fn on_snapshot_requested(ctx: &mut Context) {
    if is_round_over(ctx) {
        ctx.verification.due = None;
    }
    ctx.verification.is_snapshot_due = true;
}

/// The log loses its records from `end` on, by a truncation or an install. A check that is under way may have read them.
pub(super) fn forget_from(ctx: &mut Context, end: Offset) {
    let state = &mut ctx.verification;
    (state.task, state.load, state.rebuilt, state.due) = (None, None, None, None);
    state.unread.end = state.unread.end.min(end);
    state.damaged.retain(|base, _| *base < end);
    // The hole of a segment may lie in the records that are gone.
    state.repaired.extend(state.damaged.keys());
}

/// Whether a leader must hand over as soon as another voter can lead. Kafka and earlier releases give batches only as leaders.
pub(super) fn must_hand_over(ctx: &Context) -> bool {
    ctx.verification.hands_over && (!ctx.verification.damaged.is_empty() || has_damaged_snapshot_of_kafka(ctx))
}

/// A leader hands over only once, because the next one may be damaged, too.
pub(super) fn on_handover(ctx: &mut Context) {
    ctx.verification.hands_over = false;
}

/// Whether the newest snapshot is damaged, and the replica cannot take another one.
pub(super) fn has_damaged_snapshot_of_kafka(ctx: &Context) -> bool {
    ctx.snapshots.is_kafkas && ctx.verification.damaged_snapshot.is_some_and(|id| Some(id) == ctx.snapshots.newest())
}

/// Whether a new snapshot must replace the newest one. Returns true once for each finding.
pub(super) fn take_damaged_snapshot(ctx: &mut Context) -> bool {
    let newest = ctx.snapshots.newest();
    ctx.verification.damaged_snapshot.take().is_some_and(|damaged| Some(damaged) == newest)
}

/// The plant removes a damaged segment and all earlier ones, if a snapshot has their records.
fn clean_below(ctx: &mut Context, start: Offset) {
    let oldest = ctx.snapshots.named.iter().map(|named| named.id).find(|id| id.end >= start);
    let has_later_segment = start < ctx.log.flushed();
    if let Some(oldest) = oldest.filter(|_| ctx.snapshots.settings.cleanup == Cleanup::Delete && has_later_segment) {
        saving::on_clean(ctx, Some(Cleaning { start, oldest }));
    }
}
