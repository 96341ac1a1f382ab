//! Recovery keeps what was durable, adds nothing that was never written, and counts no more as durable than the disk
//! has.
//!
//! For every start, and for every audit (the recovery of a copy of the disk, as a power loss could leave it), with `disk` as
//! the part of the disk that survives every power loss:
//! - the recovered log reaches the end of what is durable, and the newest batches agree with it;
//! - it ends no later than any log that lay there, and every batch it kept was once written;
//! - `flushed` is at most the durable end (R12), and synced data is reported missing (R11) exactly when a durable fault
//!   took some;
//! - after a stop that was asked for, all of the log is called flushed, and nothing is cut;
//! - no snapshot is damaged, and the segments have no hole, unless a fault has caused it;
//! - the recovered quorum-state is at least the durable one.
//!
//! Damage that a recovery has skipped is found while the node runs, and is repaired at the latest by the next start.
//!
//! Another core reads its files itself, and is judged by its files and its first view after each start:
//! - its repairs cut no durable batch, and keep none that was never written;
//! - the log end that it tells is at least the durable end, and at most the end of the batches in its files;
//! - with the feature `entries`, the epoch and the vote in its view are at least the durable ones;
//! - with Kafka's files, below that end, its `leader-epoch-checkpoint` lists exactly the epochs of the batches. Kafka takes the last epoch of a
//!   Fetch, and the place where two logs diverge, from that file. Later entries may wait for a task that removes them.
//!
//! Source: rules R11 and R12 of [`crate::raft`]; `UnifiedLog`'s recovery, where Java's recovery can lose committed
//! data silently.

use std::collections::BTreeSet;

use crate::check::allowances::Allowance;
use crate::check::event::{DamageEvent, Observation, ObservedEvent, Seen};
use crate::check::kinds::storage::Kind;
use crate::check::{BatchMark, BuiltIn, Damage, Description, DiskView, Evidence, Interests, Ledger, Violation};
use crate::ids::{Epoch, Offset};
use crate::log::{EpochStart, Recovered};
use crate::record::RecordBatch;

#[derive(Debug, Default)]
pub struct RecoveryKeepsDurable {
    /// Batches that were written and are not committed; the ledger has the committed ones.
    written: BTreeSet<(Offset, Offset, Epoch, u32)>,
    /// So many committed batches were taken out.
    settled: usize,
    /// Nodes that stopped of their own accord and have not started since.
    closed: BTreeSet<usize>,
    /// Nodes that have named a snapshot.
    with_snapshot: BTreeSet<usize>,
    recoveries: u64,
}

impl RecoveryKeepsDurable {
    fn judge(&self, ledger: &Ledger, disk: &DiskView<'_>, recovered: &Recovered) -> Result<(), Kind> {
        let durable_end = disk.durable_end();
        if recovered.end < durable_end {
            let cuts = recovered.cuts.iter().map(|cut| cut.reason.clone()).collect();
            return Err(Kind::DurableCut { end_offset: recovered.end, durable_offset: durable_end, cuts });
        }
        // A power loss may keep the name of a snapshot that was not synced yet.
        if recovered.flushed > durable_end.max(recovered.start) {
            let flushed_offset = recovered.flushed;
            return Err(Kind::RecoveredNotDurable { flushed_offset, durable_offset: durable_end });
        }
        if disk.damage == Damage::Wiped {
            // The votes are gone. Invented batches are still wrong.
            return self.was_written(ledger, disk, &recovered.tail);
        }
        if let Some(epoch) = recovered.recovering.filter(|_| disk.damage == Damage::None) {
            return Err(Kind::LossInvented { epoch });
        }
        // Without a quorum-state it asks the others before it votes, and writes its marker then.
        if disk.damage == Damage::Rotten && recovered.recovering.is_none() && recovered.quorum.is_some() {
            return Err(Kind::LossUnnoticed {});
        }
        durable_is_kept(disk, &recovered.tail)?;
        self.was_written(ledger, disk, &recovered.tail)?;
        election_is_kept(disk, recovered)
    }

    fn judge_by_files(&self, seen: &Seen<'_>, disk: &DiskView<'_>, recovered: &Recovered) -> Result<(), Kind> {
        let (end_offset, durable_offset) = (recovered.end, disk.durable_end());
        if end_offset < durable_offset {
            return Err(Kind::DurableCut { end_offset, durable_offset, cuts: Vec::new() });
        }
        repairs_keep_durable(seen)?;
        let stored_offset = disk.log.last().map_or(Offset::ZERO, |mark| mark.end);
        if end_offset > stored_offset {
            return Err(Kind::EndInvented { end_offset, stored_offset });
        }
        let mirror = seen.ledger.node(seen.observation.node).filter(|_| seen.kinds.overlap(Interests::LOG));
        let is_known = |mark: &BatchMark| {
            seen.ledger.committed().at(mark.base).as_ref() == Some(mark)
                || self.written.contains(&entry(mark))
                || seen.ledger.initial_entries.contains(mark)
        };
        match mirror.and_then(|mirror| mirror.added().find(|mark| !is_known(mark))) {
            Some(mark) => Err(Kind::RecordsInvented { offset: mark.base, epoch: mark.epoch }),
            None if seen.allows(Allowance::NoEpochCheckpoint) => {
                election_is_kept(disk, recovered).or_else(|kind| Self::warn(seen, harmless_loss(seen, &kind), kind))
            }
            None => epochs_fit_batches(disk, recovered, self.with_snapshot.contains(&seen.observation.node)),
        }
    }

    /// A node that closed its log knows how far it is durable.
    fn remembers_its_stop(&mut self, seen: &Seen<'_>) -> Result<(), Kind> {
        let Observation { node, disks, what, .. } = *seen.observation;
        let recovered = match what {
            ObservedEvent::Closed => {
                self.closed.insert(node);
                return Ok(());
            }
            ObservedEvent::Started { recovered, .. } if self.closed.remove(&node) => recovered,
            _ => return Ok(()),
        };
        let is_hurt = disks.of(node).is_none_or(|disk| disk.damage != Damage::None) || recovered.recovering.is_some();
        let (flushed, end) = (recovered.flushed, recovered.end);
        match is_hurt || (flushed == end && recovered.cuts.is_empty()) {
            true => Ok(()),
            false => Err(Kind::StopForgotten { flushed_offset: flushed, end_offset: end }),
        }
    }

    fn was_written(&self, ledger: &Ledger, disk: &DiskView<'_>, tail: &[RecordBatch]) -> Result<(), Kind> {
        let mut guess = 0;
        let mut is_known = |mark: &BatchMark| {
            let found = disk.log.find_near(guess, mark.base);
            guess = found.map_or(guess, |index| index + 1);
            found.is_some_and(|index| disk.log[index] == *mark)
                || ledger.committed().at(mark.base).as_ref() == Some(mark)
                || self.written.contains(&entry(mark))
        };
        match tail.iter().map(BatchMark::of).find(|mark| !is_known(mark)) {
            Some(mark) => Err(Kind::RecordsInvented { offset: mark.base, epoch: mark.epoch }),
            None => Ok(()),
        }
    }
}

/// The repairs of a start are carried out before the judge sees the disk. So the durable batches that they have cut are
/// those that the last look saw and this one does not.
fn repairs_keep_durable(seen: &Seen<'_>) -> Result<(), Kind> {
    let Observation { node, disks, what, .. } = *seen.observation;
    let ObservedEvent::Started { recovered, .. } = what else { return Ok(()) };
    let is_sound = disks.of(node).is_some_and(|disk| disk.damage == Damage::None);
    let mirror = seen.ledger.node(node).filter(|_| is_sound && seen.kinds.overlap(Interests::LOG));
    let cut = mirror.and_then(|mirror| mirror.removed.get(mirror.removed_durable.checked_sub(1)?));
    // A recovery may end an install, whose snapshot replaces a diverged log.
    let Some(last) = cut.filter(|last| last.end > recovered.start) else { return Ok(()) };
    let cuts = recovered.cuts.iter().map(|cut| cut.reason.clone()).collect();
    Err(Kind::DurableCut { end_offset: recovered.end, durable_offset: last.end, cuts })
}

/// The recovered epochs begin where those of the batches do.
fn epochs_fit_batches(disk: &DiskView<'_>, recovered: &Recovered, has_snapshot: bool) -> Result<(), Kind> {
    let marks = disk.log.iter().take_while(|mark| mark.base < recovered.end);
    let mut stored: Vec<EpochStart> = marks.map(|mark| EpochStart { epoch: mark.epoch, start: mark.base }).collect();
    stored.dedup_by_key(|entry| entry.epoch);
    let epoch_at = |offset: Offset| stored.iter().rfind(|entry| entry.start <= offset).map(|entry| entry.epoch);
    let starts = stored.iter().chain(recovered.epochs.entries()).map(|entry| entry.start);
    // Kafka shortens the file when it cleans, up to the end of a snapshot, which may lie inside the first segment.
    let listed_from =
        recovered.epochs.entries().first().filter(|_| has_snapshot).map_or(recovered.start, |first| first.start);
    let starts = starts.map(|start| start.max(listed_from)).filter(|&start| start < recovered.end);
    let Some(offset) = starts.filter(|&start| recovered.epochs.epoch_at(start) != epoch_at(start)).min() else {
        return Ok(());
    };
    Err(Kind::RecoveredEpochsDiffer {
        offset,
        listed_epoch: recovered.epochs.epoch_at(offset),
        epoch: epoch_at(offset),
    })
}

fn entry(mark: &BatchMark) -> (Offset, Offset, Epoch, u32) {
    (mark.base, mark.end, mark.epoch, mark.crc)
}

/// The recovered batches are the durable ones, as far as those go.
fn durable_is_kept(disk: &DiskView<'_>, tail: &[RecordBatch]) -> Result<(), Kind> {
    let durable_end = disk.durable_end();
    let mut guess = 0;
    for mark in tail.iter().map(BatchMark::of).take_while(|mark| mark.base < durable_end) {
        let Some(index) = disk.log.find_near(guess, mark.base).filter(|&index| index < disk.durable) else {
            return Err(Kind::BatchMisplaced { offset: mark.base });
        };
        let kept = disk.log[index];
        guess = index + 1;
        if kept != mark {
            return Err(Kind::RecoveredDiffers { offset: mark.base, epoch: mark.epoch, disk_epoch: kept.epoch });
        }
    }
    Ok(())
}

/// The node may have changed its vote, and died before the sync.
fn harmless_loss(seen: &Seen<'_>, kind: &Kind) -> Option<Allowance> {
    let &Kind::QuorumStateOlder { epoch, vote_node, disk_epoch, disk_vote_node } = kind else { return None };
    seen.harmless_change_of_vote(epoch, disk_vote_node?, vote_node).filter(|_| epoch == disk_epoch)
}

fn election_is_kept(disk: &DiskView<'_>, recovered: &Recovered) -> Result<(), Kind> {
    let Some(durable) = disk.quorum else { return Ok(()) };
    let Some(kept) = &recovered.quorum else {
        return Err(Kind::QuorumStateLost { epoch: durable.epoch });
    };
    let is_older = kept.epoch < durable.epoch
        || kept.epoch == durable.epoch && durable.vote.is_some() && kept.vote != durable.vote && kept.leader.is_none();
    match is_older {
        true => Err(Kind::QuorumStateOlder {
            epoch: kept.epoch,
            vote_node: kept.vote.map(|key| key.id),
            disk_epoch: durable.epoch,
            disk_vote_node: durable.vote.map(|key| key.id),
        }),
        false => Ok(()),
    }
}

impl BuiltIn for RecoveryKeepsDurable {
    const DESCRIPTION: Description = Description {
        name: "recovery_keeps_durable",
        statement: "Recovery after a power loss keeps every durable record and adds none (Raft, figure 2).",
        needs: &[Evidence::RECOVERY, Evidence::LOG, Evidence::LOG_END],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::DAMAGE
            | Interests::STARTED
            | Interests::AUDITED
            | Interests::LOG
            | Interests::CLOSED
            | Interests::DISCARDED
            | Interests::SNAPSHOT_NAMED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        match seen.observation.what {
            ObservedEvent::Damage(DamageEvent::Stays { file, since }) => {
                return self.violated(seen, Kind::DamageUnnoticed { file, late: since });
            }
            // A damaged file may be the one that has recorded the stop.
            ObservedEvent::Damage(DamageEvent::Seen { .. }) => _ = self.closed.remove(&seen.observation.node),
            ObservedEvent::Discarded(found) => {
                return self.violated(seen, Kind::DamageFound { file: found.file, reason: found.reason.clone() });
            }
            ObservedEvent::SnapshotNamed { .. } => {
                self.with_snapshot.insert(seen.observation.node);
                return Ok(());
            }
            _ => {}
        }
        let Observation { node, disks, what, .. } = *seen.observation;
        let judged = match (what, disks.of(node)) {
            (ObservedEvent::Started { recovered, .. }, Some(disk)) if seen.allows(Allowance::UnreportedRecovery) => {
                self.recoveries += 1;
                self.judge_by_files(seen, &disk, recovered)
            }
            _ if seen.allows(Allowance::UnreportedRecovery) => Ok(()),
            (ObservedEvent::Started { recovered, .. } | ObservedEvent::Audited { recovered }, Some(disk)) => {
                self.recoveries += 1;
                let judged = self.judge(seen.ledger, &disk, recovered);
                judged.and_then(|()| repairs_keep_durable(seen)).and_then(|()| self.remembers_its_stop(seen))
            }
            _ => self.remembers_its_stop(seen),
        };
        judged.or_else(|kind| self.violated(seen, kind))?;
        if let Some(mirror) = seen.ledger.node(node).filter(|_| seen.kinds.overlap(Interests::LOG)) {
            let committed = seen.ledger.committed();
            let is_new = |mark: &&BatchMark| committed.at(mark.base).as_ref() != Some(*mark);
            self.written.extend(mirror.added().filter(is_new).map(entry));
            for mark in committed.iter_from(self.settled) {
                self.written.remove(&entry(mark));
            }
            self.settled = committed.len();
        }
        Ok(())
    }

    fn entries(&self) -> usize {
        self.written.len()
    }

    fn exercised(&self) -> u64 {
        self.recoveries
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, batch, mark};

    fn stage() -> Stage {
        let mut stage = Stage::of(RecoveryKeepsDurable::default(), 1);
        stage.node(0).write(&[mark(0, 3, 1), mark(3, 6, 1)]).sync().persist(1, Some(0), None);
        stage.step(0).unwrap();
        stage
    }

    #[test]
    fn a_faithful_recovery() {
        let mut stage = stage();
        stage.start(0).unwrap();
        assert_eq!(stage.exercised(), 1);
    }

    #[test]
    fn a_recovery_that_cuts_synced_batches() {
        let mut stage = stage();
        let recovered = Recovered { end: Offset(3), flushed: Offset(3), ..stage.node(0).recovered() };
        let violation = stage.see(0, ObservedEvent::Audited { recovered: &recovered }).unwrap_err();
        assert!(violation.message.contains("kept offsets up to 3, but those up to 6 are durable"));
    }

    /// A lone voter may lose its quorum-state alone.
    #[test]
    fn a_recovery_that_cuts_synced_batches_because_votes_are_gone() {
        let mut stage = stage();
        stage.node(0).damage = Damage::Wiped;
        let recovered = Recovered { end: Offset(3), flushed: Offset(3), ..stage.node(0).recovered() };
        let violation = stage.see(0, ObservedEvent::Audited { recovered: &recovered }).unwrap_err();
        assert!(violation.message.contains("kept offsets up to 3, but those up to 6 are durable"));
    }

    #[test]
    fn a_start_that_cuts_synced_batches() {
        let mut stage = stage();
        stage.down(0).unwrap();
        stage.node(0).truncate(1);
        let violation = stage.start(0).unwrap_err();
        assert!(violation.message.contains("kept offsets up to 3, but those up to 6 are durable"));
    }

    #[test]
    fn a_recovery_that_calls_the_cache_flushed() {
        let mut stage = stage();
        stage.node(0).write(&[mark(6, 7, 1)]);
        let recovered = Recovered { end: Offset(7), flushed: Offset(7), ..stage.node(0).recovered() };
        assert!(stage.start_with(0, &recovered).is_err());
    }

    #[test]
    fn a_recovery_that_forgets_a_stop() {
        let closed = |flushed: u64| {
            let mut stage = stage();
            stage.see(0, ObservedEvent::Closed).unwrap();
            stage.down(0).unwrap();
            let recovered = Recovered { flushed: Offset(flushed), ..stage.node(0).recovered() };
            stage.start_with(0, &recovered)
        };
        closed(6).unwrap();
        assert!(
            closed(3)
                .unwrap_err()
                .message
                .ends_with("counts only records up to 3 of 6 as flushed after a graceful stop")
        );
    }

    #[test]
    fn a_recovery_that_invents() {
        let mut stage = stage();
        let invented = batch(6, 2, &[99]);
        let recovered = Recovered { end: Offset(7), tail: vec![invented], ..stage.node(0).recovered() };
        let violation = stage.start_with(0, &recovered).unwrap_err();
        assert!(violation.message.ends_with("kept offset 6 of epoch 2, which was never written"));
    }

    #[test]
    fn a_recovery_that_does_not_notice_rot() {
        let mut stage = stage();
        stage.node(0).truncate(1).damage = Damage::Rotten;
        assert!(stage.start(0).unwrap_err().message.ends_with("does not notice that synced data is missing"));
        let mut stage = self::stage();
        stage.node(0).truncate(1).damage = Damage::Rotten;
        let noticed = Recovered { recovering: Some(Epoch(1)), ..stage.node(0).recovered() };
        stage.start_with(0, &noticed).unwrap();
    }

    #[test]
    fn a_recovery_that_forgets_a_vote() {
        let mut stage = stage();
        let mut recovered = stage.node(0).recovered();
        recovered.quorum.as_mut().expect("a quorum-state was persisted").epoch = Epoch(0);
        assert!(stage.start_with(0, &recovered).is_err());
    }

    #[test]
    fn a_core_need_not_report_what_is_flushed_but_keeps_it() {
        Allowance::UnreportedRecovery.still_reports("durable_records_cut", stage, |stage, variant| {
            stage.see(0, ObservedEvent::Closed)?;
            stage.down(0)?;
            let (end, flushed) = (Offset(variant.pick(6, 3)), Offset::ZERO);
            let mut recovered = Recovered { end, flushed, ..stage.node(0).recovered() };
            recovered.epochs.begin(Epoch(1), Offset::ZERO);
            stage.start_with(0, &recovered)
        });
    }

    #[test]
    fn a_core_without_a_list_of_epochs_keeps_its_own_epoch() {
        Allowance::NoEpochCheckpoint.still_reports("quorum_state_older", stage, |stage, variant| {
            let recovered = stage.node(0).recovered();
            stage.node(0).persist(variant.pick(1, 2), Some(0), None);
            stage.start_with(0, &recovered)
        });
    }
}
