//! Snapshots in a cluster: the settings of the nodes, their notes, and the task to which a file operation belongs.
//!
//! A task is known by its files, so that faults can also aim at the snapshots of another core that names them as Kafka does.

use std::time::Duration;

use crate::digest::Digest;
use crate::ids::Offset;
use crate::log::file::Replaced;
use crate::log::snapshot::PIECE_BYTES;
use crate::log::{Cleanup, FileName, FileOp, SnapshotId, SnapshotSettings};
use crate::prng::Prng;
use crate::raft::SnapshotNote;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::script::moment::Task;
use crate::sim::HostId;
use crate::sim::adapter_protocol::ForeignNodes;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::cluster::view_of;
use crate::sim::monitor::coverage::Situation;
use crate::trace::event::{SnapshotEvent, State};

impl Cluster<'_> {
    /// Handles a note of any core, before the outputs of its step are carried out.
    pub(super) fn snapshot_noted(&mut self, host: HostId, note: SnapshotNote) {
        use SnapshotEvent as E;
        let event = match note {
            SnapshotNote::Saved { .. } => E::Saved,
            SnapshotNote::Downloading { .. } => E::Downloading,
            SnapshotNote::Abandoned { .. } => E::Abandoned,
            SnapshotNote::Installing { .. } => E::Installing,
            SnapshotNote::Installed { .. } => E::Installed,
            SnapshotNote::Restored { .. } => E::Restored,
            SnapshotNote::Cleaned { .. } => E::Cleaned,
            SnapshotNote::KeepsLog { .. } => E::KeepsLog,
            SnapshotNote::Damaged { .. } => E::Damaged,
            SnapshotNote::Repaired { base } => return self.note_repaired(host, base),
            SnapshotNote::DamagedSnapshot { .. } => E::DamagedSnapshot,
            SnapshotNote::IndexesRebuilt { .. } => E::IndexesRebuilt,
        };
        self.monitor.coverage_mut().count_situation(Situation::Snapshot(event));
        match event {
            // Our node notes this while its last chunk is still to be written.
            E::Installing if self.foreign_nodes.hello(host).is_some() => self.hosts[host].task = Some(Task::Install),
            E::Installed | E::Abandoned => self.hosts[host].task = None,
            _ => {}
        }
        self.hosts[host].follow_damage_note(event);
        self.record_state(host, || state_of(event, &note));
        self.monitor.watch_snapshot_note(view_of!(self), host, &note);
        self.monitor.show_snapshot_note(view_of!(self), host, &note);
    }

    /// Notes the task of an operation that is about to be carried out. Operations on small files and directories belong to
    /// the task before them, until the node appends records or votes.
    #[inline]
    pub(super) fn follow_task(&mut self, host: HostId, op: &FileOp) {
        let (state, before) = (&self.hosts[host], self.hosts[host].task);
        let is_install = before == Some(Task::Install);
        let task = match *op {
            FileOp::Write { file: FileName::Segment(_), ref bytes, .. }
                if bytes.iter().any(|part| !part.is_empty()) =>
            {
                None
            }
            FileOp::Write { file: FileName::Temporary(Replaced::QuorumState), .. } => None,
            FileOp::Write { file, .. } | FileOp::Sync { file }
                if matches!(file, FileName::Numbered(_) | FileName::FetchedSnapshot | FileName::TakenSnapshot) =>
            {
                self.task_of_file(host, file).filter(|_| !is_install || state.node().is_some()).or(before)
            }
            FileOp::Rename { from, to: FileName::Snapshot(_) } => match self.task_of_file(host, from) {
                Some(Task::Download) => Some(Task::Install),
                task => task,
            },
            _ if before == Some(Task::Download) && self.monitor.ledger().is_installing(host.index()) => {
                Some(Task::Install)
            }
            _ if !is_install && state.disk.is_cleaning(op) => Some(Task::Cleaning),
            _ => before,
        };
        self.hosts[host].task = task;
    }

    /// The task that writes this temporary file.
    fn task_of_file(&self, host: HostId, file: FileName) -> Option<Task> {
        if self.foreign_nodes.hello(host).is_none() {
            let tasks = [(FileName::TakenSnapshot, Task::Snapshot), (FileName::FetchedSnapshot, Task::Download)];
            return tasks.into_iter().find(|(known, _)| *known == file).map(|(_, task)| task);
        }
        // Kafka has one kind of name for both. A node can take a snapshot only of records that it has.
        let name = self.foreign_nodes.name(host, file);
        let end = Offset(name.strip_suffix(".checkpoint.part")?.split('-').next()?.parse().ok()?);
        let log_end = self.hosts[host].marks.view().log.last().map_or(Offset::ZERO, |mark| mark.end);
        Some(if end > log_end { Task::Download } else { Task::Snapshot })
    }
}

/// The settings with which every node starts.
pub(super) fn snapshot_settings(plan: &Plan, cores: &ForeignNodes<'_>) -> SnapshotSettings {
    let keys = &plan.snapshots;
    let cleans = keys.cleans && cores.all_have_snapshots();
    // With `mixed_settings`, the thresholds that no setting has are drawn too, so that small snapshots and logs pass them.
    let mut prng = Prng::new(plan.seed, Digest::of(b"thresholds"));
    let mut divisor = |bits: u64| if plan.dense.mixed_settings { 1u32 << prng.below(bits + 1) } else { 1 };
    // A run waits until the nodes have found all damage.
    let may_rot = plan.faults.contains_key(&Fault::Rot) || plan.actions().any(|action| action.injects(Fault::Rot));
    SnapshotSettings {
        cleanup: if cleans { Cleanup::Delete } else { Cleanup::Keep },
        snapshot_bytes: keys.snapshot_bytes(plan.duration),
        snapshot_interval: Some(keys.snapshot_interval),
        retention_bytes: Some(keys.retention_bytes),
        retention: Some(keys.retention),
        chunk_bytes: keys.chunk_bytes as usize,
        piece_bytes: if plan.dense.mixed_settings { 512 / divisor(5) as usize } else { PIECE_BYTES },
        file_bytes_min: keys.state_bytes as usize,
        verify_bytes: ((8 << 10) / divisor(5) as usize).max(keys.state_bytes as usize / VERIFY_READS_MAX),
        verify_pause: if may_rot { SHORT_VERIFY_PAUSE } else { Duration::from_secs(1) / divisor(4) },
        verify_round_pause: match may_rot && plan.dense.rot_while_running {
            true => SHORT_ROUND_PAUSE,
            false => SnapshotSettings::default().verify_round_pause,
        },
        plants: plan.plants,
    }
}

/// The event of a note in the trace.
fn state_of(event: SnapshotEvent, note: &SnapshotNote) -> State {
    use SnapshotNote as N;
    let of_snapshot = |id: SnapshotId, size_bytes, why| State::Snapshot {
        event,
        offset: id.end,
        epoch: Some(id.epoch),
        size_bytes,
        why,
    };
    match *note {
        N::Saved { id, bytes } | N::Installed { id, bytes, .. } => of_snapshot(id, Some(bytes), None),
        N::Abandoned { id, ref why } => of_snapshot(id, None, Some(why.clone())),
        N::Downloading { id }
        | N::Installing { id }
        | N::Restored { id, .. }
        | N::KeepsLog { id }
        | N::DamagedSnapshot { id, .. } => of_snapshot(id, None, None),
        N::Cleaned { start: offset }
        | N::Repaired { base: offset }
        | N::Damaged { from: offset }
        | N::IndexesRebuilt { base: offset } => {
            State::Snapshot { event, offset, epoch: None, size_bytes: None, why: None }
        }
    }
}

/// The verification of a large snapshot has so many reads. A run waits for them if a fault may have damaged the file.
const VERIFY_READS_MAX: usize = 32;

const SHORT_VERIFY_PAUSE: Duration = Duration::from_millis(10);
const SHORT_ROUND_PAUSE: Duration = Duration::from_secs(3);
