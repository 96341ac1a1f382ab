//! Rot: a power loss, after which bytes that were synced are damaged or gone.
//!
//! Only bytes below the recovery point are damaged. There a node can and must notice it, and recover (R11). Above that
//! point, missing records look like a torn write, and the log's format cannot tell the difference.

use crate::check::{Damage, MarkLog};
use crate::ids::Offset;
use crate::log::{FileName, checkpoint};
use crate::scenario::FaultKind;
use crate::sim::HostId;
use crate::sim::decide::Stream;
use crate::sim::disk::Disk;
use crate::sim::image::SECTOR_BYTES;
use crate::sim::observe::marks::{DamagePoint, Marks};
use crate::sim::world::World;
use crate::trace::phrase::NodeFault;

/// The kinds of damage to synced bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Corruption {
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
}

impl World<'_> {
    /// Cuts the power of a voter and damages its synced bytes, unless that could lose committed records. Returns
    /// whether it did.
    ///
    /// This needs three voters or more, none of them wiped, and the damaged voters must stay a minority. Then every
    /// node that can be elected has all committed records: each majority that commits shares an undamaged voter with
    /// each majority that elects.
    pub(crate) fn rot(&mut self, victim: HostId) -> bool {
        let state = &self.hosts[victim.index()];
        if !self.roster.is_voter(victim) || !state.is_started() || state.marks.damage != Damage::None {
            return false;
        }
        let damages = || self.roster.voters().iter().map(|voter| self.hosts[voter.index()].marks.damage);
        let harmed = damages().filter(|&damage| damage != Damage::None).count();
        let is_any_wiped = damages().any(|damage| damage == Damage::Wiped);
        if !self.plan.beyond_budget && (is_any_wiped || harmed >= self.roster.minority()) {
            return false;
        }
        if batches_below(&state.marks, recovery_point(&state.disk)) == 0 {
            return false;
        }
        self.power_off(victim);
        let state = &mut self.hosts[victim.index()];
        // The power loss removes neither the recovery point nor anything below it.
        let below = batches_below(&state.marks, recovery_point(&state.disk));
        let (corruption, rotten) = corrupt(&mut state.disk, &state.marks, below, &mut state.stream);
        state.marks.rot(&state.disk, rotten, self.run_judge.judge().ledger().committed());
        if self.roster.is_only_voter(victim) && corruption == Corruption::QuorumState {
            // The log is whole. A lone voter has no other to ask, and writes no marker. So the damage ends as after a wipe: when
            // the node has a quorum-state again.
            state.marks.damage = Damage::Wiped;
        }
        self.fault_counts.count(FaultKind::Rot);
        self.fault(Some(FaultKind::Rot), || NodeFault::Corruption.detailed(victim.0, format!("{corruption:?}")));
        self.see_damage(victim);
        true
    }
}

/// The recovery point on the platter; 0 without one.
fn recovery_point(disk: &Disk) -> Offset {
    let number = disk.durable_names.get(&FileName::RecoveryPoint);
    let point = number.and_then(|&number| checkpoint::read_recovery_point(&disk.files[number].durable()).ok());
    point.flatten().unwrap_or(Offset::ZERO)
}

/// The number of batches that begin below the recovery point.
fn batches_below(marks: &Marks, point: Offset) -> usize {
    marks.view().log.partition_point(|mark| mark.base < point)
}

/// Damages one of the first `below` batches, or the files that describe them. Returns the kind of damage, and where
/// damaged bytes of the log begin.
fn corrupt(disk: &mut Disk, marks: &Marks, below: usize, stream: &mut Stream) -> (Corruption, Option<DamagePoint>) {
    let log = marks.view().log;
    // Other nodes may lack the newest batches, so half of the time one of those is chosen.
    let least = if stream.chance(1, 2) { below.saturating_sub(NEWEST) } else { 0 };
    let index = stream.between(least as u64, below as u64 - 1) as usize;
    let (segment, from, to) = marks.place(index);
    let number = disk.names[&FileName::Segment(segment)];
    let mut bytes = disk.files[number].cache.clone();
    let at = from + stream.index(to - from);
    let corruption = match stream.index(8) {
        0 => Corruption::Flip,
        1 => Corruption::Cut,
        2 if bytes[at] != 0 => Corruption::Zeros,
        2 => Corruption::Cut,
        3 => Corruption::Segment,
        4 if lower_epoch(log, index).is_some() => Corruption::Epoch,
        4 => Corruption::Flip,
        5 => Corruption::RecoveryPoint,
        6 => Corruption::LaterEpoch,
        _ => Corruption::QuorumState,
    };
    match corruption {
        Corruption::Flip => bytes[at] ^= 1 << stream.index(8),
        Corruption::Cut => bytes.truncate(at),
        Corruption::Zeros => {
            let sector = at / SECTOR_BYTES * SECTOR_BYTES;
            let end = (sector + SECTOR_BYTES).min(bytes.len());
            bytes[sector..end].fill(0);
        }
        Corruption::Segment => {
            let is_first = log.first().is_some_and(|mark| mark.base == segment);
            disk.names.retain(|name, _| match name {
                FileName::Segment(base) => *base != segment && !is_first,
                _ => true,
            });
            bytes.clear();
        }
        Corruption::Epoch => {
            let epoch = lower_epoch(log, index).expect("invariant: the arm above asked");
            bytes[from + 12..from + 16].copy_from_slice(&epoch.to_be_bytes());
            disk.names.remove(&FileName::LeaderEpochCheckpoint);
        }
        Corruption::LaterEpoch => {
            let epoch = log[index].epoch.0 + 1;
            bytes[from + 12..from + 16].copy_from_slice(&epoch.to_be_bytes());
        }
        Corruption::RecoveryPoint => disk.files[disk.names[&FileName::RecoveryPoint]].settle(b"rot".to_vec()),
        Corruption::QuorumState => disk.names.retain(|name, _| *name != FileName::QuorumState),
    }
    disk.durable_names.clone_from(&disk.names);
    let before = &disk.files[number].cache;
    let changed = before.iter().zip(&bytes).position(|(before, after)| before != after);
    let is_shorter = bytes.len() < before.len();
    let rotten = changed.or(is_shorter.then_some(bytes.len())).map(|at| DamagePoint { segment, at });
    disk.files[number].settle(bytes);
    if disk.is_ordered() {
        disk.begin_journal();
    }
    (corruption, rotten)
}

/// An epoch that no batch at this place of the log can have.
fn lower_epoch(log: &MarkLog, index: usize) -> Option<u32> {
    let before = log.get(index.checked_sub(1)?)?;
    before.epoch.0.checked_sub(1)
}

/// The number of batches that count as the newest.
const NEWEST: usize = 8;

#[cfg(test)]
mod tests {
    use crate::outcome::Verdict;
    use crate::scenario::Scenario;
    use crate::sim::{RunOptions, run};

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
        for seed in 1..=24 {
            let outcome = run(&scenario.draw(seed, "lone"), RunOptions::default()).outcome;
            if let Verdict::Violated(violation) = outcome.verdict {
                // If records are lost, the log begins again, which other properties notice.
                assert_ne!(violation.property, "recovery_keeps_durable", "seed {seed}: {violation}");
            }
        }
    }
}
