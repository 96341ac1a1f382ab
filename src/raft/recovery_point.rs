//! Raises the recovery point soon after records are flushed, so that recovery does not take their damage for an unfinished
//! write (R11).
//!
//! The end of the committed records is written with the point (R29).
//!
//! A raise only adds a proof, and no other operation relies on it. So the driver writes it in the background, beside the
//! appends. Every write of the point that other operations do rely on is an ordinary disk operation.
//!
//! **Invariants**
//! - No raise is emitted while an ordinary operation that may write the point is incomplete. The raise could overtake it.

use std::time::Duration;

use crate::ids::Offset;
use crate::log::{DiskOp, DiskSeq};
use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::step::Effect;
use crate::time::Instant;

/// The writes of the recovery point in this incarnation. They do not count while the replica is recovering.
#[derive(Debug)]
pub(super) struct RecoveryPoint {
    /// The point on disk is at least this offset when the emitted disk operations are complete.
    pub certain: Offset,
    /// The point that was written last, also in the background.
    written: Offset,
    /// The end of the committed records that the next write stores, and that the last one has stored.
    pub committed: Offset,
    written_committed: Offset,
    /// The bytes that were appended above that point.
    pub bytes_above: usize,
    /// The end of the last voter record. A cut before that record would bring older voters back, so the point passes it without delay.
    pub urgent_below: Offset,
    /// The last disk operation that may write the point.
    pub changed_by: DiskSeq,
    /// When the flushed records above the point have waited long enough.
    due: Option<Instant>,
}

impl RecoveryPoint {
    /// The point that is on disk, with the end of the committed records there.
    pub fn at(offset: Offset, committed: Offset) -> RecoveryPoint {
        RecoveryPoint {
            certain: offset,
            written: offset,
            committed,
            written_committed: committed,
            bytes_above: 0,
            urgent_below: Offset::ZERO,
            changed_by: DiskSeq(0),
            due: None,
        }
    }

    /// Follows the install of a snapshot, for which the layout has written its end.
    pub fn follow_install(&mut self, end: Offset) {
        *self = RecoveryPoint { changed_by: self.changed_by, ..RecoveryPoint::at(end, self.committed) };
    }

    /// Follows a truncation of the log, for which the layout lowers the point.
    pub fn lower(&mut self, end: Offset) {
        (self.certain, self.written) = (self.certain.min(end), self.written.min(end));
        self.committed = self.committed.min(end);
    }
}

/// Writes the point before all later disk operations.
pub(super) fn write(ctx: &mut Context, offset: Offset) {
    ctx.disk(DiskOp::RecoveryPoint(offset));
    let point = &mut ctx.recovery_point;
    (point.certain, point.written, point.due) = (offset, offset, None);
    point.written_committed = point.committed.min(offset);
}

/// Raises the point to the flushed end in the background, when enough bytes are above the point or [`DELAY`] has passed.
pub(super) fn poll(ctx: &mut Context) {
    if !may_rise(ctx) {
        ctx.recovery_point.due = None;
        return;
    }
    let (now, has_timer) = (ctx.instant(), !ctx.plants().contains(Plant::RecoveryPointWaitsForBytes));
    let point = &mut ctx.recovery_point;
    let is_late = has_timer && *point.due.get_or_insert(now + DELAY) <= now;
    let is_urgent = point.written < point.urgent_below && point.urgent_below <= ctx.log.flushed();
    if (is_late || is_urgent || point.bytes_above >= ctx.config.recovery_point_bytes)
        && point.changed_by <= ctx.disk_done
    {
        (point.written, point.bytes_above, point.due) = (ctx.log.flushed(), ctx.log.unflushed_bytes(), None);
        point.written_committed = point.committed.min(point.written);
        ctx.emit(Effect::RaiseRecoveryPoint(ctx.log.flushed()));
    }
}

/// When [`poll`] must be called, unless a disk operation completes first.
pub(super) fn deadline(ctx: &Context) -> Option<Instant> {
    ctx.recovery_point.due.filter(|_| ctx.recovery_point.changed_by <= ctx.disk_done)
}

fn may_rise(ctx: &Context) -> bool {
    let (point, flushed) = (&ctx.recovery_point, ctx.log.flushed());
    let has_news = flushed > point.written || point.committed.min(flushed) > point.written_committed;
    has_news
        && !ctx.vote_recovery.is_recovering()
        && !ctx.snapshots.is_installing()
        && !ctx.shutdown.is_closing()
        && !ctx.plants().contains(Plant::RecoveryPointStays)
}

/// A record is promised to be below the point a second after its sync. This leaves three quarters of that second to the disk.
const DELAY: Duration = Duration::from_millis(250);
