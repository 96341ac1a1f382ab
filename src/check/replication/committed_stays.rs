//! Committed records stay: same content on every node, never truncated, never missing from a later leader.
//!
//! Let C be the map offset → batch, filled from the disk of the node whose high watermark first passes it.
//! *State check*: every node's files agree with C below that node's high watermark. *Delta checks*: no running node
//! removes a batch of C from its files, and a node that went down loses none that was durable (unless a durable fault took
//! it); a node that becomes leader holds all of C that older epochs committed, and a leader what one of them commits late.
//! A node may remove a copy that was not needed for the commit, if it is still in an earlier epoch than the leader that
//! committed the batch, and does not know the batch as committed. See also [`Allowance::CutBelowConflict`].
//!
//! Source: Raft, State Machine Safety and Leader Completeness; TLA+ `LeaderHasAllAckedValues`,
//! `NoLogDivergence`; Kafka's `ConsistentCommittedData`, which looks only at running nodes, only at the end.

use litemap::LiteMap;

use crate::check::allowances::Allowance;
use crate::check::event::{Observation, ObservedEvent, Seen};
use crate::check::facts::Checksum;
use crate::check::kinds::replication::Kind;
use crate::check::{BatchMark, BuiltIn, Damage, Description, Evidence, Interests, Ledger, Mirror, Violation};
use crate::ids::{Epoch, Offset};
use crate::raft::view::RoleKind;

#[derive(Debug, Default)]
pub struct CommittedStays {
    verified: Vec<Verified>,
    leader: Option<(usize, Epoch)>,
    compared: u64,
    /// The end of the last snapshot that each node of another core has stored.
    snapshot_ends: LiteMap<usize, Offset>,
}

/// How far a node's files were compared with what is committed.
#[derive(Clone, Copy, Debug, Default)]
struct Verified {
    /// Batches from the front.
    batches: usize,
    /// The largest high watermark of this incarnation.
    high_watermark: Offset,
}

impl CommittedStays {
    /// State check: the node's files agree with C as far as its high watermark vouches for them.
    fn agree(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        let verified = &mut self.verified[node];
        while let Some(mark) = mirror.log.get(verified.batches).filter(|mark| mark.end <= verified.high_watermark) {
            // The ledger ends below this high watermark, because no disk has the next batch. Another property reports that.
            let Some(committed) = seen.ledger.committed_at(mark.base) else { break };
            if committed != mark {
                let kind = Kind::CommittedDiffers {
                    offset: mark.base,
                    epochs: [committed.epoch, mark.epoch],
                    checksums: [committed, mark].map(|mark| Checksum(mark.crc.into())),
                    high_watermark_offset: verified.high_watermark,
                };
                return self.violated(seen, self.kept_tail(seen, mirror).unwrap_or(kind));
            }
            verified.batches += 1;
            self.compared += 1;
        }
        Ok(())
    }

    /// The mirror has entries that a snapshot contradicts only as long as the node stores the entries behind them.
    fn kept_tail(&self, seen: &Seen<'_>, mirror: &Mirror) -> Option<Kind> {
        let tail_offsets @ [first, end] = [*self.snapshot_ends.get(&seen.observation.node)?, mirror.log.last()?.end];
        let own = mirror.log[mirror.log.find_end(first)?];
        let epochs = [seen.ledger.committed_at(own.base)?.epoch, own.epoch];
        (first < end && epochs[0] != epochs[1]).then_some(Kind::TailKept { offset: own.base, epochs, tail_offsets })
    }

    /// Delta check: nothing of C leaves a node's files.
    fn nothing_removed(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let Observation { node, disks, what, .. } = *seen.observation;
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        self.verified[node].batches = self.verified[node].batches.min(mirror.kept);
        if disks.of(node).is_some_and(|disk| matches!(disk.damage, Damage::Wiped | Damage::Rotten)) {
            return Ok(());
        }
        // A node that runs removes only what it means to; one that lost its cache loses what was not synced.
        let removed = match what {
            ObservedEvent::Stepped { .. } => &mirror.removed[..],
            _ => &mirror.removed[..mirror.removed_durable.min(mirror.removed.len())],
        };
        // A replica of an older epoch may have a copy that was not needed for the commit, and lose it to the leader of that epoch;
        // it may never lose a record that it knew as committed. It may have moved on since it decided to truncate, but the disk
        // works in order: the epoch of that decision is the newest one in its files.
        let (epoch, known) = (mirror.election.epoch, mirror.state.and_then(|state| state.high_watermark));
        let conflicts = |mark: &BatchMark| seen.ledger.committed_at(mark.base).is_some_and(|owed| owed != mark);
        let is_needed = !seen.allows(Allowance::CutBelowConflict) || !removed.iter().any(conflicts);
        let is_committed = |mark: &&BatchMark| {
            seen.ledger.committed().find(mark.base).is_some_and(|index| {
                let is_binding = is_needed && seen.ledger.committed_in(index) <= epoch
                    || known.is_some_and(|known| mark.base < known);
                seen.ledger.committed()[index] == **mark && is_binding
            })
        };
        let Some(mark) = removed.iter().find(is_committed) else { return Ok(()) };
        self.violated(seen, Kind::CommittedRemoved { offset: mark.base, epoch: mark.epoch })
    }

    /// Delta check: a new leader has all of C.
    fn leader_is_complete(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        let Some(state) = mirror.state.filter(|state| state.role == RoleKind::Leader) else {
            if self.leader.is_some_and(|(leader, _)| leader == node) {
                self.leader = None;
            }
            return Ok(());
        };
        let became = mirror.before.is_none_or(|before| before.role != RoleKind::Leader || before.epoch != state.epoch);
        if !became {
            return Ok(());
        }
        // A lone voter that crashes before its disk has its epoch leads an earlier one afterwards.
        if self.leader.is_none_or(|(leader, epoch)| leader == node || epoch < state.epoch) {
            self.leader = Some((node, state.epoch));
        }
        self.compared += 1;
        let owed = first_missing(seen.ledger, mirror, state.epoch, 0);
        owed.map_or(Ok(()), |mark| self.lacks(seen, node, state.epoch, &mark))
    }

    /// Delta check: a record that an older epoch commits late is in the newest leader's log all the same.
    fn late_commits_are_led(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let Some((leader, epoch)) = self.leader else { return Ok(()) };
        let Some(mirror) = seen.ledger.node(leader).filter(|mirror| mirror.state.is_some()) else { return Ok(()) };
        let owed = first_missing(seen.ledger, mirror, epoch, seen.ledger.committed_before());
        owed.map_or(Ok(()), |mark| self.lacks(seen, leader, epoch, &mark))
    }

    fn lacks(&self, seen: &Seen<'_>, leader: usize, epoch: Epoch, mark: &BatchMark) -> Result<(), Violation> {
        let (offset, record_epoch) = (mark.base, mark.epoch);
        self.violated(seen, Kind::LeaderLacksCommitted { leader_node: leader, epoch, offset, record_epoch })
    }
}

/// The first batch, from that index on, that an epoch before `epoch` committed and the node does not hold. Logs that agree
/// in one batch agree below it (Log Matching), so the search goes from the end to the first batch that is there. The node need not hold
/// batches of later epochs: a late vote may elect a leader of an epoch that is over.
fn first_missing(ledger: &Ledger, mirror: &Mirror, epoch: Epoch, from: usize) -> Option<BatchMark> {
    let committed = ledger.committed();
    let older = (from..committed.len()).rev().filter(|&index| ledger.committed_in(index) < epoch);
    older.map(|index| committed[index]).take_while(|mark| !mirror.holds(mark)).last()
}

impl BuiltIn for CommittedStays {
    const DESCRIPTION: Description = Description {
        name: "committed_stays",
        statement: "A committed record never changes, is in the log of every later leader, and is truncated only by \
                    a node that is still in an earlier epoch (Raft's State Machine Safety and Leader Completeness).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::HIGH_WATERMARK, Evidence::LOG],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::SNAPSHOT_STORED
            | Interests::LOG
            | Interests::HIGH_WATERMARK
            | Interests::COMMITTED
            | Interests::ELECTION
            | Interests::STARTED
            | Interests::DOWN
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        if let ObservedEvent::SnapshotStored { id, .. } = seen.observation.what {
            self.snapshot_ends.insert(seen.observation.node, id.end);
            return Ok(());
        }
        let node = seen.observation.node;
        if self.verified.len() <= node {
            self.verified.resize(node + 1, Verified::default());
        }
        if seen.kinds.overlap(Interests::STARTED) {
            self.verified[node].high_watermark = Offset::ZERO;
        }
        if seen.kinds.overlap(Interests::LOG) {
            self.nothing_removed(seen)?;
        }
        if let Some(state) = seen.state() {
            let verified = &mut self.verified[node];
            verified.high_watermark = verified.high_watermark.max(state.high_watermark.unwrap_or_default());
        }
        self.agree(seen)?;
        // The next process may tell what it has recovered, and die before it has started.
        if matches!(seen.observation.what, ObservedEvent::Down { .. }) {
            self.verified[node].high_watermark = Offset::ZERO;
        }
        if seen.kinds.overlap(Interests::ELECTION) {
            self.leader_is_complete(seen)?;
        }
        if seen.kinds.overlap(Interests::COMMITTED) {
            self.late_commits_are_led(seen)?;
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.compared
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, mark};

    /// Nodes 0 and 1 hold and have committed two batches, node 2 has only the first.
    fn committed() -> Stage {
        let mut stage = Stage::of(CommittedStays::default(), 3);
        stage.node(2).write(&[mark(0, 1, 1)]).sync();
        stage.step(2).unwrap();
        for node in 0..2 {
            stage.node(node).write(&[mark(0, 1, 1), mark(1, 4, 1)]).sync().high_watermark(4);
            stage.step(node).unwrap();
        }
        stage
    }

    #[test]
    fn a_tail_behind_a_conflicting_snapshot_is_named() {
        let mut stage = Stage::of(CommittedStays::default(), 3);
        stage.node(1).write(&[mark(0, 1, 1), mark(1, 2, 1), mark(2, 3, 1)]).sync();
        stage.step(1).unwrap();
        stage.node(0).write(&[mark(0, 1, 2)]).sync().high_watermark(1);
        stage.step(0).unwrap();
        let id = crate::log::SnapshotId { end: Offset(1), epoch: Epoch(2) };
        stage.see(1, ObservedEvent::SnapshotStored { id, machine: 0, replayed: Some(0), values_end: id.end }).unwrap();
        stage.node(1).high_watermark(1);
        let message = stage.step(1).unwrap_err().message;
        assert!(message.starts_with("node 1 keeps offsets 1 to 2 behind a snapshot that conflicts"), "{message}");
    }

    #[test]
    fn nodes_that_agree_are_fine() {
        let mut stage = committed();
        stage.node(2).write(&[mark(1, 4, 1)]).high_watermark(4);
        stage.step(2).unwrap();
        assert_eq!(stage.exercised(), 6);
    }

    #[test]
    fn other_content_below_a_high_watermark() {
        let mut stage = committed();
        stage.node(2).write(&[mark(1, 4, 2)]).high_watermark(4);
        assert!(stage.step(2).unwrap_err().message.contains("node 2 has epoch 2"));
    }

    #[test]
    fn other_content_above_the_own_high_watermark_may_yet_be_truncated() {
        let mut stage = committed();
        stage.node(2).write(&[mark(1, 4, 2)]).high_watermark(1);
        stage.step(2).unwrap();
        stage.node(2).truncate(1).write(&[mark(1, 4, 1)]).high_watermark(4);
        stage.step(2).unwrap();
    }

    #[test]
    fn a_high_watermark_ends_with_its_process() {
        let mut stage = committed();
        stage.node(2).write(&[mark(1, 4, 1)]).high_watermark(4);
        stage.step(2).unwrap();
        stage.down(2).unwrap();
        stage.node(2).truncate(1).write(&[mark(1, 4, 2)]).sync();
        stage.down(2).expect("the next process finds the records that the last one had replaced without a sync");
    }

    #[test]
    fn committed_batches_are_not_truncated() {
        let mut stage = committed();
        stage.node(1).truncate(1);
        let violation = stage.step(1).unwrap_err();
        assert_eq!(violation.message, "node 1 removed offset 1 of epoch 1, which is committed");
    }

    #[test]
    fn a_node_that_recovers_from_damage_removes_nothing_more() {
        let mut stage = committed();
        stage.node(1).truncate(1).damage = Damage::Rotten;
        stage.down(1).unwrap();
        stage.node(1).truncate(0).damage = Damage::Marked;
        assert_eq!(stage.down(1).unwrap_err().message, "node 1 removed offset 0 of epoch 1, which is committed");
    }

    #[test]
    fn a_power_loss_takes_what_was_not_durable() {
        let mut stage = committed();
        stage.node(2).write(&[mark(1, 4, 1)]);
        stage.step(2).unwrap();
        stage.node(2).truncate(1);
        stage.down(2).unwrap();
        stage.node(1).truncate(1);
        assert!(stage.down(1).is_err(), "but not what was");
    }

    #[test]
    fn a_leader_lacks_nothing() {
        assert!(committed().leads(2, 2).unwrap_err().message.contains("node 2 leads epoch 2 without offset 1"));
        committed().leads(1, 2).unwrap();
    }

    #[test]
    fn a_leader_of_an_epoch_that_is_over_owes_nothing_to_the_next_one() {
        let mut stage = Stage::of(CommittedStays::default(), 3);
        stage.node(0).write(&[mark(0, 1, 1), mark(1, 2, 3)]).sync();
        stage.leads(0, 3).unwrap();
        stage.node(0).high_watermark(2);
        stage.step(0).unwrap();
        stage.leads(1, 2).unwrap();
        assert!(stage.leads(2, 4).is_err());
    }

    #[test]
    fn a_lead_that_a_crash_has_undone_owes_nothing() {
        let mut stage = Stage::of(CommittedStays::default(), 2);
        stage.leads(0, 3).unwrap();
        stage.down(0).unwrap();
        stage.leads(0, 2).unwrap();
        stage.node(1).write(&[mark(0, 1, 2)]).sync();
        stage.node(0).high_watermark(1);
        stage.step(0).unwrap();
    }

    #[test]
    fn what_an_old_leader_commits_late_is_known_to_the_new_one() {
        let mut stage = Stage::of(CommittedStays::default(), 3);
        stage.leads(2, 2).unwrap();
        stage.node(0).write(&[mark(0, 1, 1)]).sync().high_watermark(1);
        assert!(stage.step(0).unwrap_err().message.contains("node 2 leads epoch 2 without offset 0"));
    }

    #[test]
    fn committed_entries_are_cut_only_with_a_conflicting_tail() {
        Allowance::CutBelowConflict.still_reports("committed_removed", committed, |stage, variant| {
            stage.node(2).write(&[mark(1, 4, variant.pick(2, 1))]).sync();
            stage.step(2)?;
            stage.node(2).truncate(0);
            stage.step(2)
        });
    }
}
