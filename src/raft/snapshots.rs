//! Snapshots (KIP-630): the replica takes them, cleans its log below them, and installs those of its leader.
//!
//! | file | job |
//! |---|---|
//! | `saving` | takes a snapshot and gives it its name (R13); cleans (R14) |
//! | `installing` | fetches a snapshot and replaces the log by it (R16, R17) |
//! | `role/leader/snapshots.rs` | offers and serves snapshots (R15) |
//!
//! **Invariants**
//! - A snapshot has only committed records, and is listed here only when it is durable under its name.
//! - The log starts at or below the end of the oldest listed snapshot.
//! - During an install the replica neither fetches, applies, takes a snapshot nor campaigns.

pub(super) mod installing;
pub(super) mod saving;
pub(super) mod state;

use crate::raft::context::Context;
use crate::raft::role::Role;
use crate::raft::verification;

/// Ends an install that is durable, also in a replica that stops.
pub(super) fn on_disk_done(role: &mut Role, ctx: &mut Context) {
    if installing::try_finish(ctx)
        && let Role::Follower(follower) = role
    {
        // The leader was not asked while the disk worked, so its silence says nothing.
        follower.restart_timer(ctx);
    }
}

/// Takes the next steps whose disk operations are complete, or whose time has come.
pub(super) fn poll(ctx: &mut Context) {
    if !ctx.snapshots.is_installing() {
        saving::poll(ctx);
        verification::poll(ctx);
    }
}

/// Removes the unfinished files before the log is closed.
pub(super) fn on_close(ctx: &mut Context) {
    installing::abandon(ctx, "the node stops");
    saving::abandon(ctx);
}
