//! A requested shutdown: a leader steps down (in its own `poll`) and waits for a successor, then the replica closes its
//! log and stops. (Kafka: `GracefulShutdown`.)
//!
//! Observers, lone voters and followers need not wait. Neither do the last node of a quorum to stop, and a voter that
//! never led and knows no leader; in Java these wait until the deadline.

pub(super) mod stage;

use crate::ids::Offset;
use crate::log::{DiskOp, DiskSeq};
use crate::raft::context::Context;
use crate::raft::recovery_point;
use crate::raft::role::Role;
use crate::raft::role::next::Transition;
use crate::raft::shutdown::stage::ShutdownStage;
use crate::raft::step::Effect;
use crate::raft::{Conflict, snapshots, transition};
use crate::time::Instant;

/// Begins the shutdown. A second request changes nothing.
pub(super) fn on_request(role: &Role, ctx: &mut Context, deadline: Instant) {
    if !ctx.shutdown.is_requested() {
        // Only a former leader waits for a successor.
        let has_led = matches!(role, Role::Leader(_) | Role::Resigned(_));
        ctx.shutdown = ShutdownStage::Until(if has_led { deadline } else { ctx.instant() });
    }
}

/// Stops a replica that must not go on beside another node.
pub(super) fn on_conflict(ctx: &mut Context, conflict: Conflict) {
    if !ctx.shutdown.is_closing() {
        ctx.emit(Effect::Conflict(conflict));
        ctx.shutdown = ShutdownStage::Until(ctx.instant());
    }
}

/// Closes the log when the wait for a successor is over.
pub(super) fn poll(role: &mut Role, ctx: &mut Context) {
    let Some(deadline) = ctx.shutdown.deadline() else { return };
    if matches!(role, Role::Leader(_)) && deadline > ctx.instant() && !ctx.is_only_voter() {
        return;
    }
    let has_remote_leader = ctx.election.leader.is_some_and(|leader| leader != ctx.key.id);
    let is_free = has_remote_leader || !ctx.is_voter() || !has_possible_successor(ctx);
    if !is_free && deadline > ctx.instant() {
        return;
    }
    if matches!(role, Role::Leader(_)) {
        transition::apply(role, ctx, Transition::Resigned);
    }
    ctx.persist();
    snapshots::on_close(ctx);
    // A raise in the background may not end before the process does.
    let has_news = ctx.recovery_point.certain != ctx.log.end() || ctx.recovery_point.committed > Offset::ZERO;
    if has_news && !ctx.vote_recovery.is_recovering() && !ctx.snapshots.is_installing() {
        recovery_point::write(ctx, ctx.log.end());
    }
    // An answer that arrives later must neither change the role nor write after the close.
    ctx.calls.forget_all();
    let last = ctx.disk(DiskOp::Close);
    ctx.shutdown = ShutdownStage::Closing(last);
}

/// Stops the replica if its last disk operation is complete.
pub(super) fn on_disk_done(ctx: &mut Context, seq: DiskSeq) {
    if matches!(ctx.shutdown, ShutdownStage::Closing(last) if last <= seq) {
        ctx.shutdown = ShutdownStage::Stopped;
        ctx.emit(Effect::Stopped);
    }
}

/// Whether another voter can be elected with this replica's vote. Otherwise too few voters answer.
fn has_possible_successor(ctx: &Context) -> bool {
    let is_silent = |id| ctx.unanswered.iter().any(|&(known, in_a_row)| known == id && in_a_row >= SILENT_AFTER);
    let reachable = ctx.remote_voters().filter(|voter| !is_silent(voter.key.id)).count();
    reachable > 0 && reachable + 1 >= ctx.voters().majority()
}

/// After this many unanswered requests in a row, a voter counts as silent. One is not enough: its connection may date
/// from before the voter's restart, which only a write to it shows.
const SILENT_AFTER: u32 = 2;
