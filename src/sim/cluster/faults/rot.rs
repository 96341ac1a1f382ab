//! Rot: a power loss, after which bytes that were synced are damaged or gone.
//!
//! A node must notice the damage, and recover (R11). So only those records are damaged for which it has promised that: the
//! records below its recovery point, and all that it synced a second ago. Damage of newer records looks like a torn write.
//!
//! The newest snapshot may be damaged, too. Damage loses nothing if an older snapshot and the log make up for it, or if a
//! snapshot replaces the damaged segment. `skipped_damage` has the damage that no recovery reads.
//! `foreign/file_damage.rs` has the damage of whole servers.

use crate::check::Damage;
use crate::ids::Offset;
use crate::log::snapshot::Snapshot;
use crate::log::{FileName, SnapshotId};
use crate::record::Batches;
use crate::sim::HostId;
use crate::sim::cluster::faults::skipped_damage::{SkippedDamage, is_skipped};
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::decide::Stream;
use crate::sim::disk::Disk;
use crate::sim::hosts::Host;
use crate::sim::image::SECTOR_BYTES;
use crate::sim::monitor::marks::{DamagePoint, Marks};

/// The kinds of damage to synced bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Corruption {
    /// A bit of a batch is flipped.
    Flip,
    /// A segment ends inside a batch.
    Cut,
    /// A sector reads as zeros.
    Zeros,
    /// A segment is missing. If it is the first, all are.
    Segment,
    /// A batch has a lower epoch than the one before it, and `leader-epoch-checkpoint` is missing.
    Epoch,
    /// A batch has a later epoch than `leader-epoch-checkpoint` says. No checksum covers the epoch.
    LaterEpoch,
    /// The recovery point itself cannot be read.
    RecoveryPoint,
    /// The quorum-state is missing, and with it the node's votes.
    QuorumState,
    /// The newest snapshot has a flipped bit, is cut short, or is missing.
    Snapshot,
}

/// The damage that a disk has got.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Rotted {
    pub(super) corruption: Corruption,
    /// Where damaged bytes of the log begin.
    point: Option<DamagePoint>,
}

impl Cluster<'_> {
    /// Whether a node runs with a sound disk that has synced bytes, and must notice their damage.
    pub(crate) fn can_rot(&self, host: HostId) -> bool {
        if self.servers.is_some() {
            return self.may_damage_server(host);
        }
        let state = &self.hosts[host];
        let is_sound = state.marks.damage == Damage::None && !state.marks.has_rot && state.skipped_damage.is_none();
        self.may_vote_later(host) && state.is_started() && is_sound && can_rot(state, self.promised_end(host))
    }

    /// The end of the records that the node synced a second ago, by its own clock. The promise does not hold while the disk has
    /// not completed the node's operations, or while the process is paused.
    fn promised_end(&self, host: HostId) -> Offset {
        let state = &self.hosts[host];
        match state.node().is_some() && state.is_disk_idle() && !state.is_paused {
            true => state.synced_ends.promised(state.clock.read(self.now).monotonic),
            false => Offset::ZERO,
        }
    }

    /// Cuts the power of a node and damages its synced bytes.
    pub(super) fn rot(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let promised = self.promised_end(host);
        self.power_off(hooks, host);
        if self.servers.is_some() {
            return self.damage_server(hooks, host);
        }
        let state = &mut self.hosts[host];
        // The power loss may have finished a step of cleaning or of an install.
        if !can_rot(state, promised) {
            return;
        }
        let below = batches_below(&state.marks, state.disk.durable_recovery_point().max(promised));
        let newest = state.marks.valid_snapshots().pop();
        let (corruption, point) = match newest.filter(|_| below <= state.marks.cleaned() || state.stream.chance(1, 3)) {
            Some(id) => (corrupt_snapshot(&mut state.disk, &mut state.marks, id, &mut state.stream), None),
            None => corrupt(&mut state.disk, &state.marks, below, &mut state.stream, &mut state.skipped_damage),
        };
        self.inject(hooks, Source::Machine, Effect::Corrupt { host, rotted: Rotted { corruption, point } });
    }

    /// Tells the marks and the judge what a node has lost by this damage.
    pub(super) fn follow_corruption(&mut self, host: HostId, Rotted { corruption, point }: Rotted) {
        let (state, committed) = (&mut self.hosts[host], self.monitor.ledger().committed());
        if state.skipped_damage.is_some() {
            return;
        }
        match is_made_up_for(&state.marks, &state.disk, corruption, point) {
            true => state.marks.rot_harmlessly(&state.disk, point, committed),
            false => state.marks.rot(&state.disk, point, committed),
        }
        let writes_no_marker = self.roster.is_only_voter(host) || self.membership.may_change();
        if writes_no_marker && corruption == Corruption::QuorumState {
            // The log is whole. A lone voter has no other to ask, and a node of a dynamic quorum takes a new key (R24). Neither
            // writes a marker. So the damage ends as after a wipe: when the node has a quorum-state again.
            state.marks.damage = Damage::Wiped;
        }
        self.see_damage(host);
    }

    /// Whether the node is a voter, or may become one. Only then it must notice damage.
    pub(crate) fn may_vote_later(&self, host: HostId) -> bool {
        self.roster.is_voter(host) || self.membership.is_dynamic()
    }
}

/// Whether a snapshot or a segment has records whose damage the node must notice. During an install the recovery point is 0.
fn can_rot(Host { marks, disk, .. }: &Host, promised: Offset) -> bool {
    let point = disk.durable_recovery_point().max(promised);
    batches_below(marks, point) > 0 && point >= marks.covered()
}

/// Whether the node loses no record by this damage.
fn is_made_up_for(marks: &Marks, disk: &Disk, corruption: Corruption, rotten: Option<DamagePoint>) -> bool {
    let Some(DamagePoint { segment, .. }) = rotten else {
        return corruption == Corruption::Snapshot && disk.log_start() <= marks.covered();
    };
    let is_next =
        |file: &FileName| matches!(*file, FileName::Segment(base) if segment < base && base <= marks.covered());
    !marks.keeps_log && disk.names.keys().any(is_next)
}

fn corrupt_snapshot(disk: &mut Disk, marks: &mut Marks, id: SnapshotId, stream: &mut Stream) -> Corruption {
    let file = FileName::Snapshot(id);
    let number = disk.names[&file];
    let mut bytes = disk.files[number].cache.clone();
    let at = stream.index(bytes.len());
    match stream.index(4) {
        0 => bytes.truncate(at),
        1 => disk.names.retain(|name, _| *name != file),
        2 => {
            let batches = Batches::of(&bytes.clone().into())
                .map_while(Result::ok)
                .map(|batch| batch.size_bytes())
                .collect::<Vec<_>>();
            let from: usize = batches[..at % batches.len().max(1)].iter().sum();
            bytes[from + at / 8 % UNCHECKED_BYTES] ^= 1 << stream.index(8);
        }
        _ => bytes[at] ^= 1 << stream.index(8),
    }
    // No checksum covers the epoch of a batch, which no reader of a snapshot needs.
    if !disk.names.contains_key(&file) || Snapshot::parse(id, &bytes.clone().into()).is_err() {
        marks.distrust(id);
    }
    disk.files[number].settle(bytes);
    settle_names(disk);
    Corruption::Snapshot
}

/// Makes the fault's changes durable.
fn settle_names(disk: &mut Disk) {
    disk.durable_names.clone_from(&disk.names);
    if disk.is_ordered() {
        disk.begin_journal();
    }
}

/// The number of batches that begin below an offset.
fn batches_below(marks: &Marks, point: Offset) -> usize {
    marks.view().log.partition_point(|mark| mark.base < point)
}

/// Damages one of the first `below` batches, or the files that describe them. Returns the kind of damage, and where
/// damaged bytes of the log begin. Damage that recovery would skip goes to `skipped` instead of the disk.
fn corrupt(
    disk: &mut Disk,
    marks: &Marks,
    below: usize,
    stream: &mut Stream,
    skipped: &mut Option<SkippedDamage>,
) -> (Corruption, Option<DamagePoint>) {
    let log = marks.view().log;
    // Other nodes may lack the newest batches, so half of the time one of those is chosen.
    let least = if stream.chance(1, 2) { below.saturating_sub(NEWEST) } else { 0 }.max(marks.cleaned());
    let index = stream.between(least as u64, below as u64 - 1) as usize;
    let (segment, from, to) = marks.place(index);
    let number = disk.names[&FileName::Segment(segment)];
    let mut bytes = disk.files[number].cache.clone();
    let at = from + stream.index(to - from);
    let corruption = match draw_corruption(stream, bytes[at], lower_epoch(marks, index)) {
        Corruption::RecoveryPoint if !disk.names.contains_key(&FileName::RecoveryPoint) => Corruption::Flip,
        drawn => drawn,
    };
    match corruption {
        // Half of the flips hit the few bytes that the checksum does not cover.
        Corruption::Flip if at.is_multiple_of(2) => bytes[from + at / 2 % UNCHECKED_BYTES] ^= 1 << stream.index(8),
        Corruption::Flip => bytes[at] ^= 1 << stream.index(8),
        Corruption::Cut => bytes.truncate(at),
        Corruption::Zeros => {
            let sector = at / SECTOR_BYTES * SECTOR_BYTES;
            let end = (sector + SECTOR_BYTES).min(bytes.len());
            bytes[sector..end].fill(0);
        }
        Corruption::Segment => {
            let is_first = segment == disk.log_start();
            disk.names.retain(|name, _| match name {
                FileName::Segment(base) => *base != segment && !is_first,
                _ => true,
            });
            bytes.clear();
        }
        Corruption::Epoch => {
            let epoch = lower_epoch(marks, index).expect("invariant: the arm above asked");
            bytes[from + 12..from + 16].copy_from_slice(&epoch.to_be_bytes());
            disk.names.remove(&FileName::LeaderEpochCheckpoint);
        }
        Corruption::LaterEpoch => {
            let epoch = log[index].epoch.0 + 1;
            bytes[from + 12..from + 16].copy_from_slice(&epoch.to_be_bytes());
        }
        Corruption::RecoveryPoint => disk.files[disk.names[&FileName::RecoveryPoint]].settle(b"rot".to_vec()),
        Corruption::QuorumState => disk.names.retain(|name, _| *name != FileName::QuorumState),
        Corruption::Snapshot => unreachable!("only a segment is chosen here"),
    }
    let before = &disk.files[number].cache;
    let changed = before.iter().zip(&bytes).position(|(before, after)| before != after);
    let is_shorter = bytes.len() < before.len();
    let rotten = changed.or(is_shorter.then_some(bytes.len())).map(|at| DamagePoint { segment, at });
    let is_in_place = matches!(corruption, Corruption::Flip | Corruption::Zeros | Corruption::LaterEpoch);
    if let Some(point) = rotten.filter(|&point| is_in_place && is_skipped(disk, point, marks.covered())) {
        *skipped = Some(SkippedDamage { point, bytes: bytes.into() });
        return (corruption, None);
    }
    disk.files[number].settle(bytes);
    settle_names(disk);
    (corruption, rotten)
}

/// Zeros need a byte that is not zero, and a lower epoch needs one.
fn draw_corruption(stream: &mut Stream, byte: u8, lower_epoch: Option<u32>) -> Corruption {
    match stream.index(8) {
        0 => Corruption::Flip,
        1 => Corruption::Cut,
        2 if byte != 0 => Corruption::Zeros,
        2 => Corruption::Cut,
        3 => Corruption::Segment,
        4 if lower_epoch.is_some() => Corruption::Epoch,
        4 => Corruption::Flip,
        5 => Corruption::RecoveryPoint,
        6 => Corruption::LaterEpoch,
        _ => Corruption::QuorumState,
    }
}

/// An epoch that no batch at this place of the log can have.
fn lower_epoch(marks: &Marks, index: usize) -> Option<u32> {
    let log = marks.view().log;
    let before = log.get(index.checked_sub(1).filter(|before| *before >= marks.cleaned())?)?;
    before.epoch.0.checked_sub(1)
}

/// The first bytes of a batch: its base offset, length, epoch and magic byte.
const UNCHECKED_BYTES: usize = 17;

/// The number of batches that count as the newest.
const NEWEST: usize = 8;

#[cfg(test)]
mod tests {
    use crate::outcome::Verdict;
    use crate::scenario::Scenario;
    use crate::sim::monitor::recorder::Trace;
    use crate::sim::runner::{RunOptions, run};
    use crate::trace::{Event, EventKind};

    #[test]
    fn a_lone_voter_need_not_recover_when_it_has_lost_its_quorum_state_alone() {
        let text = r#"{
            "about": "One voter loses its quorum-state or records.", "version": 1, "voters": 1, "duration": "6s",
            "settings": { "recovery_point_bytes": 256 },
            "workload": [{ "clients": 2, "kind": "append", "rate": "20/s" }],
            "steps": [
                { "after": "3s", "do": { "rot": 0, "lasting": "100ms" } },
                { "after": "1s", "do": { "kill": 0, "lasting": "100ms" } }
            ],
            "beyond_budget": true, "waive": ["acked_writes_survive"]
        }"#;
        let scenario = Scenario::parse("lone.json", text, &["acked_writes_survive"]).expect("a scenario");
        let mut lost_states = 0;
        for seed in 1..=24 {
            let options = RunOptions { trace: Trace::Recorded, ..RunOptions::default() };
            let outcome = run(&scenario.plan(seed, "lone"), options).outcome;
            let is_loss =
                |event: &Event| matches!(&event.kind, EventKind::Fault { what, .. } if what.ends_with("QuorumState"));
            lost_states += usize::from(outcome.trace.iter().any(is_loss));
            if let Verdict::Violated(violation) = outcome.verdict {
                // If records are lost, the log begins again, which other properties notice.
                assert_ne!(violation.property, "recovery_keeps_durable", "seed {seed}: {violation}");
            }
        }
        assert!(lost_states > 0, "no seed takes the quorum-state");
    }
}
