//! An acknowledged value is in the log once, at its acknowledged offset; a refused value is never in the log.
//!
//! When an append returns successfully at offset o, everything up to its last value is committed. Whenever a machine or a
//! consumer reads committed records, every value is at its acknowledged offset, no value occurs twice, and no refused value
//! occurs (an open append may occur once, or not at all). When a settled run ends, every acknowledged value was read, and a
//! majority of the voters holds every committed batch durably, or waits for a copy that a fault has taken (but see
//! [`Allowance::FinalCopiesUncounted`]). These voters are the last committed set, or else the set that has made the last commit: a
//! leader counts a new set from the moment at which it writes the record, and the run may end before that record is committed.
//!
//! Source: KIP-98 (idempotent producers, exactly once); TLA+ `Durability`, `AckedValueNotLost`.
//! Values are unique in the run (`history::value`).

use litemap::LiteMap;

use crate::check::allowances::Allowance;
use crate::check::event::{Observation, ObservedEvent, Seen};
use crate::check::kinds::Value;
use crate::check::kinds::clients::Kind;
use crate::check::{BuiltIn, Description, End, Evidence, ExercisedBy, Interests, Ledger, Violation};
use crate::history::operation::{Completion, Invocation, Operation, Outcome};
use crate::history::value;
use crate::ids::{Offset, ReplicaKey};
use crate::raft::voters::VoterSet;
use crate::record::{Record, RecordBatch};

#[derive(Debug, Default)]
pub struct AckedWritesSurvive {
    values: ValueStatuses,
    read: Offset,
    acked: u64,
    /// The end of the acknowledged offsets.
    acked_end: u64,
    /// The voters of the node that has made the last commit.
    committing_voters: Option<VoterSet>,
}

/// The state of one value.
#[derive(Clone, Copy, Debug, Default)]
struct ValueStatus {
    /// Where its acknowledgement said it is.
    acked: Option<u64>,
    /// Whether a client was told that it is not and never will be.
    is_refused: bool,
    /// Where it was found.
    found: Option<u64>,
}

/// The state of every value. Most values were found at their acknowledged offset, which takes one word.
#[derive(Debug, Default)]
struct ValueStatuses {
    /// Values that are not found, or not as they should be.
    open: LiteMap<u64, ValueStatus>,
    /// Found values, by client and sequence: twice the offset after them, plus 1 where that was acknowledged; or 0.
    found: LiteMap<u64, Vec<u64>>,
}

impl ValueStatuses {
    fn of(&self, value: u64) -> ValueStatus {
        let settled = self.found.get(&(value >> 32)).and_then(|found| found.get(value as u32 as usize));
        match settled.copied().unwrap_or_default() {
            0 => self.open.get(&value).copied().unwrap_or_default(),
            word => {
                let at = (word >> 1) - 1;
                ValueStatus { acked: (word & 1 == 1).then_some(at), is_refused: false, found: Some(at) }
            }
        }
    }

    /// Another value that was acknowledged at this offset. Those that were found are searched only below `read`.
    fn rival(&self, value: u64, at: u64, read: Offset) -> Option<u64> {
        let open = self.open.iter().filter(|(_, status)| status.acked == Some(at)).map(|(other, _)| *other);
        let found = self.found.iter().filter(|_| at < read.0).filter_map(|(client, words)| {
            Some(client << 32 | words.iter().position(|word| *word == (at + 1) << 1 | 1)? as u64)
        });
        open.chain(found).find(|other| *other != value)
    }

    /// Changes what is known of a value, which must not contradict itself.
    fn change(&mut self, value: u64, change: impl FnOnce(&mut ValueStatus)) -> Result<(), Kind> {
        let mut status = self.of(value);
        change(&mut status);
        status.check(value)?;
        let found = self.found.entry(value >> 32).or_default();
        let sequence = value as u32 as usize;
        match status.found {
            Some(at) if sequence < found.len() + GAP_MAX => {
                found.resize(found.len().max(sequence + 1), 0);
                found[sequence] = (at + 1) << 1 | u64::from(status.acked.is_some());
                self.open.remove(&value);
            }
            _ => {
                self.open.insert(value, status);
            }
        }
        Ok(())
    }
}

impl ValueStatus {
    fn check(&self, value: u64) -> Result<(), Kind> {
        let value = Value(value);
        match (self.acked, self.found) {
            (Some(acknowledged_offset), Some(found_offset)) if acknowledged_offset != found_offset => {
                Err(Kind::ValueMoved { value, acknowledged_offset, found_offset })
            }
            (_, Some(offset)) if self.is_refused => Err(Kind::RefusedValueFound { value, offset }),
            _ => Ok(()),
        }
    }
}

impl AckedWritesSurvive {
    fn on_returned(&mut self, ledger: &Ledger, values: &[u64], outcome: &Outcome) -> Result<(), Kind> {
        match outcome {
            Outcome::Ok(Completion::Appended { offset }) => {
                self.acked += 1;
                let (end_offset, committed_offset) = (offset + values.len() as u64, ledger.committed_end());
                if end_offset > committed_offset.0 {
                    return Err(Kind::ValuesUncommitted { end_offset, committed_offset });
                }
                for (value, at) in values.iter().zip(*offset..) {
                    let may_be_taken = at < self.acked_end && self.values.of(*value).found.is_none();
                    if may_be_taken && let Some(first) = self.values.rival(*value, at, self.read) {
                        return Err(Kind::OffsetAcknowledgedTwice {
                            offset: at,
                            first_value: Value(first),
                            value: Value(*value),
                        });
                    }
                    self.values.change(*value, |status| status.acked = Some(at))?;
                }
                self.acked_end = self.acked_end.max(end_offset);
                Ok(())
            }
            Outcome::Ok(told) => Err(Kind::AppendMisanswered { answer: format!("{told:?}") }),
            Outcome::Failed => {
                values.iter().try_for_each(|value| self.values.change(*value, |status| status.is_refused = true))
            }
            Outcome::Open => Ok(()),
        }
    }

    /// A command of the key-value machine that was acknowledged is committed.
    fn on_told(&mut self, ledger: &Ledger, told: &Completion) -> Result<(), Kind> {
        let Some(offset) = told.key_offset() else { return Ok(()) };
        self.acked += 1;
        let committed_offset = ledger.committed_end();
        match offset < committed_offset.0 {
            true => Ok(()),
            false => Err(Kind::CommandUncommitted { offset, committed_offset }),
        }
    }

    fn on_commit(&mut self, voters: Option<&VoterSet>) {
        if !voters.zip(self.committing_voters.as_ref()).is_some_and(|(new, old)| new.keys().eq(old.keys())) {
            self.committing_voters = voters.cloned();
        }
    }

    /// Reads the records that were not read before. Consumers skip cleaned records, but some machine has applied each of them
    /// before a snapshot could cover it. A gateway splits batches, so a consumer may have read a part of one.
    fn on_read(&mut self, batches: &[RecordBatch]) -> Result<(), Kind> {
        for batch in batches {
            if !(batch.base_offset()..batch.end()).contains(&self.read) {
                continue;
            }
            let from = std::mem::replace(&mut self.read, batch.end());
            if batch.is_control() {
                continue;
            }
            for record in batch.records() {
                let unreadable = |error: String| Kind::RecordUnreadable { offset: batch.base_offset(), error };
                let record = record.map_err(|error| unreadable(error.to_string()))?;
                let at = batch.base_offset().0 + u64::from(record.offset_delta);
                let Some(value) = value_of(&record).filter(|_| at >= from.0) else { continue };
                if let Some(found) = self.values.of(value).found {
                    return Err(Kind::ValueTwice { value: Value(value), offsets: [found, at] });
                }
                self.values.change(value, |status| status.found = Some(at))?;
            }
        }
        Ok(())
    }

    fn on_end(&self, end: &End<'_>, ledger: &Ledger) -> Result<(), Kind> {
        if end.settle.is_none() {
            return Ok(());
        }
        for (&value, status) in self.values.open.iter().filter(|(_, status)| status.found.is_none()) {
            let (Some(offset), value, read_offset) = (status.acked, Value(value), self.read) else { continue };
            // Without a leader that has committed the value, no node reads that far. A property of progress reports that.
            let leader = end.leader().filter(|leader| leader.high_watermark > Some(Offset(offset)));
            if offset < read_offset.0 {
                return Err(Kind::ValueLost { value, offset, read_offset });
            } else if let Some(leader) = leader {
                return Err(Kind::ValueUnread { value, offset, read_offset, leader_node: leader.key.id });
            }
        }
        if ledger.allows(Observation::NO_NODE, Allowance::FinalCopiesUncounted) && ledger.committed_voters().is_some() {
            return Ok(());
        }
        // The voters of an uncommitted change need not have the earlier records yet.
        let mut first_voters = end
            .up()
            .filter_map(|(node, _)| ledger.voters(node))
            .filter(|&voters| ledger.voter_records().iter().all(|record| record.voters != *voters));
        let Some(voters) = ledger.committed_voters().or_else(|| first_voters.next()) else {
            return Ok(());
        };
        for (index, mark) in ledger.committed().iter().enumerate() {
            let holds = |voter: usize| {
                let disk = end.disks.get(voter);
                disk.is_some_and(|disk| {
                    disk.log.find_near(index, mark.base).is_some_and(|at| at < disk.durable && disk.log[at] == *mark)
                })
            };
            // Only a leader replaces a copy that a fault has taken. A property of progress reports a node that stays behind.
            let awaits_copy = |voter: ReplicaKey| {
                let node = voter.id.0 as usize;
                let (Some(mirror), Some(disk)) = (ledger.node(node), end.disks.get(node)) else { return false };
                mirror.state.is_none_or(|state| state.flushed < mark.end) && mirror.has_acknowledged(voter, mark, disk)
            };
            let holders =
                |set: &VoterSet| set.keys().filter(|&voter| holds(voter.id.0 as usize) || awaits_copy(voter)).count();
            let is_held = |set: &VoterSet| holders(set) >= set.majority();
            if !is_held(voters) && !self.committing_voters.as_ref().is_some_and(is_held) {
                let (offset, holders, voters) = (mark.base, holders(voters), voters.len());
                return Err(Kind::CommittedFaded { offset, holders, voters });
            }
        }
        Ok(())
    }
}

/// The number that a workload's value begins with (`client::values`); `None` for other bytes.
fn value_of(record: &Record) -> Option<u64> {
    let number = record.value.as_ref()?.first_chunk()?;
    Some(u64::from_be_bytes(*number)).filter(|number| !value::is_foreign(*number))
}

impl BuiltIn for AckedWritesSurvive {
    const DESCRIPTION: Description = Description {
        name: "acked_writes_survive",
        statement: "An acknowledged append is committed, and is in the log once, at its acknowledged offset; a \
                    refused append is never in the log; the offset of every other acknowledged write is committed \
                    (KIP-98).",
        needs: &[Evidence::HIGH_WATERMARK, Evidence::LOG, Evidence::CLIENTS],
        exercised_by: ExercisedBy::AcknowledgedWrites,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::RETURNED
            | Interests::APPLIED
            | Interests::CONSUMED
            | Interests::SNAPSHOT_STORED
            | Interests::COMMITTED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let judged = match seen.observation.what {
            ObservedEvent::Returned {
                operation: Operation { ask: Invocation::Append { values }, outcome, .. },
                ..
            } => self.on_returned(seen.ledger, values, outcome),
            ObservedEvent::Returned { operation: Operation { outcome: Outcome::Ok(told), .. }, .. } => {
                self.on_told(seen.ledger, told)
            }
            ObservedEvent::Applied { batches, .. } | ObservedEvent::Consumed { batches, .. } => self.on_read(batches),
            // A core need not give its own entries to the state machine, and after a snapshot it cannot.
            ObservedEvent::SnapshotStored { id, values_end, .. } if values_end <= self.read => {
                self.read = self.read.max(id.end);
                Ok(())
            }
            // These arrive only with a commit.
            ObservedEvent::Started { .. } | ObservedEvent::Stepped { .. } | ObservedEvent::Noted(_) => {
                self.on_commit(seen.ledger.voters(seen.observation.node));
                Ok(())
            }
            _ => Ok(()),
        };
        judged.or_else(|kind| self.violated(seen, kind))
    }

    fn finish(&mut self, end: &End<'_>, ledger: &Ledger) -> Result<(), Violation> {
        self.on_end(end, ledger).or_else(|kind| self.violated_in_the_end(end, None, kind))
    }

    fn entries(&self) -> usize {
        self.values.open.len()
    }

    fn exercised(&self) -> u64 {
        self.acked
    }
}

/// Beyond this gap after the last known value of its client, a value counts as invented.
const GAP_MAX: usize = 4096;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::BatchMark;
    use crate::check::fixture::{Stage, append, batch, mark, settled};
    use crate::ids::Epoch;
    use crate::log::SnapshotId;

    /// Value 10 at offset 0, values 11 and 12 at 1 and 2, committed.
    fn committed() -> (Stage, Vec<RecordBatch>) {
        let mut stage = Stage::of(AckedWritesSurvive::default(), 3);
        let batches = vec![batch(0, 1, &[10]), batch(1, 1, &[11, 12])];
        let marks: Vec<BatchMark> = batches.iter().map(BatchMark::of).collect();
        stage.node(0).write(&marks).sync().high_watermark(3);
        stage.node(1).write(&marks).sync();
        stage.step(0).unwrap();
        (stage, batches)
    }

    fn told(stage: &mut Stage, values: &[u64], outcome: Outcome) -> Result<(), Violation> {
        let operation = append(values, outcome);
        stage.see(Observation::NO_NODE, ObservedEvent::Returned { index: 0, operation: &operation })
    }

    fn read(stage: &mut Stage, batches: &[RecordBatch]) -> Result<(), Violation> {
        stage.see(0, ObservedEvent::Applied { batches, end: Offset(3), machine: 0 })
    }

    fn at(offset: u64) -> Outcome {
        Outcome::Ok(Completion::Appended { offset })
    }

    #[test]
    fn an_acknowledged_value_is_in_the_log() {
        let (mut stage, batches) = committed();
        told(&mut stage, &[10], at(0)).unwrap();
        read(&mut stage, &batches).unwrap();
        told(&mut stage, &[11, 12], at(1)).unwrap();
        told(&mut stage, &[13], Outcome::Failed).unwrap();
        stage.finish(settled()).unwrap();
    }

    #[test]
    fn no_value_is_acknowledged_before_it_is_committed() {
        let (mut stage, _) = committed();
        let violation = told(&mut stage, &[13], at(3)).unwrap_err();
        assert_eq!(violation.message, "values below offset 4 are acknowledged, but the committed log ends at 3");
    }

    #[test]
    fn an_offset_is_acknowledged_once_whether_or_not_it_was_read() {
        for batches_read in [0, 2] {
            let (mut stage, batches) = committed();
            told(&mut stage, &[10], at(0)).unwrap();
            read(&mut stage, &batches[..batches_read]).unwrap();
            let violation = told(&mut stage, &[1 << 32], at(0)).unwrap_err();
            assert!(violation.message.starts_with("two clients were acknowledged for different records at offset 0"));
        }
    }

    #[test]
    fn an_acknowledged_value_is_at_its_offset() {
        let (mut stage, batches) = committed();
        told(&mut stage, &[11], at(0)).unwrap();
        assert!(read(&mut stage, &batches).unwrap_err().message.contains("acknowledged at offset 0 and is at 1"));
        let (mut stage, batches) = committed();
        told(&mut stage, &[99], at(0)).unwrap();
        read(&mut stage, &batches).unwrap();
        assert!(stage.finish(settled()).unwrap_err().message.contains("value c0-99 was acknowledged"));
    }

    #[test]
    fn a_record_at_the_end_is_unread_only_if_a_leader_could_show_it() {
        let finish = |is_led: bool| {
            let (mut stage, _) = committed();
            told(&mut stage, &[12], at(2)).unwrap();
            if is_led {
                stage.leads(0, 2).unwrap();
            }
            stage.finish(settled())
        };
        finish(false).unwrap();
        assert!(finish(true).unwrap_err().message.contains("value c0-12 is committed at offset 2"));
    }

    #[test]
    fn a_snapshot_may_cover_unread_entries_only_if_they_have_no_value() {
        let finish = |values_end: Offset| {
            let (mut stage, batches) = committed();
            let id = SnapshotId { end: Offset(1), epoch: Epoch(1) };
            stage.see(0, ObservedEvent::SnapshotStored { id, machine: 0, replayed: Some(0), values_end }).unwrap();
            told(&mut stage, &[11, 12], at(1)).unwrap();
            read(&mut stage, &batches[1..]).unwrap();
            stage.leads(0, 2).unwrap();
            stage.finish(settled())
        };
        finish(Offset(0)).unwrap();
        assert!(finish(Offset(1)).unwrap_err().message.contains("has got the records from 0 on"));
    }

    #[test]
    fn no_value_is_in_the_log_twice() {
        let (mut stage, mut batches) = committed();
        batches.push(batch(3, 1, &[10]));
        assert_eq!(read(&mut stage, &batches).unwrap_err().message, "value c0-10 is at offset 0 and again at 3");
    }

    #[test]
    fn no_refused_value_is_in_the_log() {
        let (mut stage, batches) = committed();
        read(&mut stage, &batches).unwrap();
        told(&mut stage, &[13], Outcome::Open).unwrap();
        assert!(told(&mut stage, &[12], Outcome::Failed).is_err());
    }

    #[test]
    fn a_majority_has_every_committed_record_at_the_end() {
        let (mut stage, batches) = committed();
        read(&mut stage, &batches).unwrap();
        stage.node(1).truncate(1);
        assert!(stage.finish(settled()).unwrap_err().message.ends_with("durable on 1 of 3 voters"));
    }

    #[test]
    fn a_machine_shows_the_values_that_consumers_have_skipped() {
        let finish = |acked: u64| {
            let (mut stage, batches) = committed();
            told(&mut stage, &[acked], at(2))?;
            let (from, high_watermark) = (Offset::ZERO, Offset(3));
            let consumed = [batch(0, 1, &[10]), batch(1, 1, &[11])];
            stage.see(Observation::NO_NODE, ObservedEvent::Consumed { from, batches: &consumed, high_watermark })?;
            read(&mut stage, &batches)?;
            stage.finish(settled())
        };
        finish(12).unwrap();
        assert!(finish(13).unwrap_err().message.contains("value c0-13 was acknowledged"));
    }

    #[test]
    fn copies_are_not_counted_among_uncommitted_voters() {
        let mut stage = Stage::dynamic(AckedWritesSurvive::default());
        stage.node(2).write(&[mark(3, 4, 2)]).sync();
        stage.node(0).write(&[mark(3, 4, 2)]).sync().high_watermark(4);
        stage.writes_voters(0, 4, &[0, 1]).unwrap();
        stage.finish(settled()).unwrap();
    }

    /// Node 0 appends a record and a change of voters, and commits the record with the new voters. The change stays uncommitted.
    fn commits_with(old: &[u32], new: &[u32], holders: &[usize]) -> Stage {
        let mut stage = Stage::dynamic(AckedWritesSurvive::default());
        for node in [stage.observer(), stage.observer()] {
            stage.node(node).write(&[mark(0, 3, 2)]).sync();
        }
        (0..5).try_for_each(|node| stage.writes_voters(node, 3, old)).unwrap();
        stage.node(0).high_watermark(4);
        stage.step(0).unwrap();
        holders.iter().for_each(|&node| _ = stage.node(node).write(&[mark(4, 5, 2)]).sync());
        stage.writes_voters(0, 5, new).unwrap();
        stage.node(0).high_watermark(5);
        stage.step(0).unwrap();
        stage
    }

    #[test]
    fn the_voters_of_an_uncommitted_change_may_hold_the_records_that_they_have_committed() {
        for (new, holders) in [(&[0, 1, 2, 3, 4][..], &[0, 1, 4][..]), (&[0, 1, 2], &[0, 1])] {
            let mut stage = commits_with(&[0, 1, 2, 3], new, holders);
            stage.finish(settled()).unwrap();
            for &lost in &holders[1..] {
                let mut stage = commits_with(&[0, 1, 2, 3], new, holders);
                stage.node(lost).truncate(2);
                assert!(stage.finish(settled()).unwrap_err().message.starts_with("offset 4 is committed, but"));
            }
        }
    }

    #[test]
    fn the_voters_of_a_change_after_the_last_commit_do_not_count() {
        let mut stage = commits_with(&[0, 1, 2, 3], &[0, 1, 2, 3], &[0, 1, 2]);
        stage.writes_voters(0, 6, &[0, 1, 2]).unwrap();
        stage.node(2).truncate(2);
        assert!(stage.finish(settled()).unwrap_err().message.ends_with("durable on 2 of 4 voters"));
    }

    #[test]
    fn copies_are_counted_unless_a_change_of_voters_is_committed() {
        let stage = || Stage::dynamic(AckedWritesSurvive::default());
        Allowance::FinalCopiesUncounted.still_reports("committed_on_minority_in_the_end", stage, |stage, variant| {
            stage.node(0).write(&[mark(3, 4, 2)]).high_watermark(variant.pick(5, 4));
            stage.writes_voters(0, 4, &[0, 1])?;
            stage.finish(settled())
        });
    }

    #[test]
    fn only_a_copy_that_a_fault_has_taken_may_be_missing_in_the_end() {
        let ends_after = |loses: fn(&mut Stage, usize)| {
            let mut stage = Stage::led(AckedWritesSurvive::default());
            for node in [1, 2] {
                loses(&mut stage, node);
                stage.node(node).high_watermark = None;
                stage.step(node).unwrap();
            }
            stage.finish(settled())
        };
        ends_after(|stage, node| _ = stage.node(node).wipe()).unwrap();
        assert!(ends_after(|stage, node| _ = stage.node(node).truncate(0)).is_err());
    }
}
