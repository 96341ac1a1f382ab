//! Fetches the snapshot that the leader offers, and replaces the log by it (R16, R17).
//!
//! | step | a crash here leaves |
//! |---|---|
//! | 1. Download, verify, sync | the old log; recovery removes the temporary file |
//! | 2. If the log reaches the snapshot's end, truncate the batch before that end and all later ones | a shorter old log |
//! | 3. Set the recovery point to 0 | the same |
//! | 4. Rename, sync the directory | the snapshot; recovery finishes the steps |
//! | 5. Remove all segments, sync, create an empty one at the snapshot's end | the same |
//! | 6. Write the epochs, and the recovery point | the new log |
//!
//! Step 2 is needed because: (1) the follower has diverged segments 0 and 50, and the snapshot ends at 50; (2) in step 5 a power
//! loss keeps only the removal of segment 0; (3) recovery takes segment 50 for the continuation of the snapshot.
//!
//! An install acknowledges nothing. Only the next Fetch does, which waits for step 6.

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::snapshot::Snapshot;
use crate::log::{Cleanup, FileName, LogId, ProducerTable, SnapshotFile, SnapshotId, SnapshotOp};
use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::message::SnapshotChunk;
use crate::raft::snapshots::saving;
use crate::raft::snapshots::state::{Download, Install, StoredSnapshot};
use crate::raft::step::Effect;
use crate::raft::{Note, Replica, SnapshotNote, identity, recovering, verification};

impl Replica {
    /// The snapshot that the replica fetches or installs, and the number of its bytes so far.
    pub(crate) fn download(&self) -> Option<(SnapshotId, u64)> {
        let installing = self.ctx.snapshots.install.as_ref().map(|install| (install.snapshot.id, install.bytes));
        self.ctx.snapshots.download().or(installing)
    }
}

/// Begins to fetch an offered snapshot. Returns whether the answer has brought the replica further.
pub(in crate::raft) fn on_offer(ctx: &mut Context, id: SnapshotId, leader_start: Offset) -> Result<bool, &'static str> {
    let has_last_record = id.end <= ctx.log.end() && ctx.log.epochs().epoch_at(id.last_offset()) == Some(id.epoch);
    if has_last_record || id.end <= ctx.committed {
        // The install would take back acknowledgements.
        return Err("a snapshot was offered whose records are here");
    }
    if id.epoch > ctx.election.epoch {
        return Err("a snapshot of a later epoch was offered");
    }
    if ctx.snapshots.settings.cleanup == Cleanup::Keep && ctx.log.start() < ctx.log.end() {
        ctx.note_snapshot(SnapshotNote::KeepsLog { id });
        return Ok(false);
    }
    if ctx.snapshots.download().is_none_or(|(known, _)| known != id) {
        abandon(ctx, "the leader offers another one");
        ctx.snapshots.download = Some(Download { id, leader_start, bytes: Vec::new(), written: ctx.disk_done });
        ctx.note_snapshot(SnapshotNote::Downloading { id });
    }
    Ok(true)
}

/// Handles the leader's answer to a FetchSnapshot. Returns whether the next request may follow without a pause.
pub(in crate::raft) fn on_chunk(ctx: &mut Context, chunk: SnapshotChunk, log: Option<LogId>) -> bool {
    let Some((wanted, at)) = ctx.snapshots.download() else { return false };
    let (size, bytes) = match chunk {
        SnapshotChunk::Bytes { id, size, position, bytes } if (id, position) == (wanted, at) => (size, bytes),
        SnapshotChunk::NotFound => return abandon(ctx, "the leader has removed it"),
        _ => return abandon(ctx, "the leader has sent another part than the requested one"),
    };
    let end = at + bytes.len() as u64;
    if end > size || size > SNAPSHOT_BYTES_MAX {
        return abandon(
            ctx,
            &format!("it has {} bytes, and at most {} are possible", size.max(end), size.min(SNAPSHOT_BYTES_MAX)),
        );
    }
    if bytes.is_empty() {
        // The leader's disk was too slow.
        return false;
    }
    let written = ctx.snapshot_disk(SnapshotOp::Write { file: FileName::FetchedSnapshot, at, bytes: bytes.clone() });
    let is_whole = end == size || ctx.plants().contains(Plant::DownloadEndsEarly);
    let download = ctx.snapshots.download.as_mut().expect("invariant: a chunk belongs to a download");
    download.bytes.extend_from_slice(&bytes);
    download.written = written;
    if !is_whole {
        return true;
    }
    let leader_start = download.leader_start;
    match Snapshot::verify(wanted, &Bytes::copy_from_slice(&download.bytes), ctx.config.plants) {
        Ok(snapshot) => begin_install(ctx, snapshot, log, size, leader_start),
        Err(error) => return abandon(ctx, &format!("it is damaged: {error}")),
    }
    true
}

/// Gives up the download, if there is one. Returns false.
pub(in crate::raft) fn abandon(ctx: &mut Context, why: &str) -> bool {
    if let Some(Download { id, bytes, .. }) = ctx.snapshots.download.take() {
        if !bytes.is_empty() {
            ctx.snapshot_disk(SnapshotOp::Discard(FileName::FetchedSnapshot));
        }
        ctx.note_snapshot(SnapshotNote::Abandoned { id, why: why.to_owned() });
    }
    false
}

/// Emits steps 2 to 6. The disk carries them out in this order (R1).
fn begin_install(ctx: &mut Context, snapshot: Snapshot, log: Option<LogId>, bytes: u64, leader_start: Offset) {
    let id = snapshot.id;
    ctx.snapshots.download = None;
    saving::abandon(ctx);
    verification::forget_from(ctx, Offset::ZERO);
    ctx.applier.forget_load();
    ctx.note_snapshot(SnapshotNote::Installing { id });
    if ctx.log.end() >= id.end && !ctx.plants().contains(Plant::InstallSkipsTruncation) {
        let keep = ctx.log.boundary(id.last_offset());
        ctx.note(Note::Diverged { keep });
        ctx.truncate(keep);
    }
    identity::on_install(ctx, log, snapshot.writer());
    let file = SnapshotFile { bytes, written: snapshot.written };
    let done = ctx.snapshot_disk(SnapshotOp::Install { id, file });
    let done = if ctx.plants().contains(Plant::FetchesDuringInstall) { ctx.disk_done } else { done };
    ctx.snapshots.install = Some(Install { snapshot, leader_start, bytes, done });
}

/// Switches log, voters, producers and machine together, once the new log is durable. Returns whether it has.
pub(super) fn try_finish(ctx: &mut Context) -> bool {
    let is_durable = |install: &mut Install| install.done <= ctx.disk_done;
    let Some(Install { snapshot, leader_start, bytes, .. }) = ctx.snapshots.install.take_if(is_durable) else {
        return false;
    };
    let id = snapshot.id;
    let producers =
        snapshot.state.as_ref().map_or_else(ProducerTable::without_earlier, |state| state.producers.clone());
    ctx.log.replace(id, producers.limit(ctx.config.producers_max));
    ctx.voters.truncate(Offset::ZERO);
    ctx.learn_voters(snapshot.placed_controls());
    ctx.recovery_point.follow_install(id.end);
    ctx.applier.skip_to(id.end);
    recovering::on_installed(ctx);
    let snapshots = &mut ctx.snapshots;
    snapshots.named = vec![StoredSnapshot { id, bytes, requested: None }];
    (snapshots.is_kafkas, snapshots.saved_at_bytes) = (snapshot.state.is_none(), ctx.applier.applied_bytes());
    ctx.note_snapshot(SnapshotNote::Installed { id, bytes, leader_start });
    ctx.emit(Effect::RestoreSnapshot(Box::new(snapshot)));
    ctx.raise_high_watermark(id.end);
    true
}

/// Kafka's leaders serve no position above 2³¹ − 1. A download is also held in memory.
const SNAPSHOT_BYTES_MAX: u64 = i32::MAX as u64;
