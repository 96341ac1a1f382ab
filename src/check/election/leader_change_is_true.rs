//! The record that begins an epoch tells the truth about its election.
//!
//! The first batch of an epoch e that reaches any machine is a LEADER_CHANGE: it names the node that leads e, all
//! voters, and the voters that granted e: a majority, the leader among them if it is a voter, each of which (but the leader) granted e on the
//! wire. For later readers of the log (a tool, a snapshot, an auditor) this record is the only evidence.
//!
//! The entries of a library are opaque. Its leader appends one at once if its log has entries that it has not committed, because
//! only an entry of its own epoch commits them.
//!
//! Source: Raft section 8; KIP-595, "LeaderChangeMessage".

use std::collections::BTreeMap;
use std::time::Duration;

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::duties;
use crate::check::kinds::election::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, Ledger, Violation, of_node};
use crate::ids::{Epoch, ReplicaId, ReplicaKey};
use crate::raft::view::RoleKind;
use crate::record::{ControlRecord, RecordBatch};

#[derive(Debug, Default)]
pub struct LeaderChangeIsTrue {
    /// The leader of each epoch, and the voters among which it was elected.
    leaders: BTreeMap<Epoch, (ReplicaKey, Vec<ReplicaKey>)>,
    /// The largest epoch whose record was judged: they come in order.
    judged: Option<Epoch>,
    /// By node: the epoch that a library leads, and the running time at its first step in that role.
    elected: Vec<(Epoch, Duration)>,
    records: u64,
}

impl LeaderChangeIsTrue {
    fn judge_first_entry(&mut self, seen: &Seen<'_>) -> Option<duties::Kind> {
        let core = seen.core_node().filter(|core| core.state.role == RoleKind::Leader)?;
        let (leader, (epoch, since)) = (core.state, of_node(&mut self.elected, seen.observation.node));
        if *epoch != leader.epoch {
            (*epoch, *since) = (leader.epoch, core.step.running);
            self.records += 1;
        }
        let has_own_entry = core.mirror.log.last().is_some_and(|last| last.epoch == leader.epoch);
        let is_committed = leader.high_watermark.unwrap_or_default() >= leader.log_end;
        let (is_due, owed) = (!has_own_entry && !is_committed, core.step.prompt());
        let is_excused = seen.allows(Allowance::NoFirstEntry) || seen.allows(Allowance::EndAfterDiskError);
        let is_late = is_due && core.ran_since(*since) > owed && !is_excused;
        is_late.then_some(duties::Kind::FirstEntryMissing { epoch: leader.epoch, owed })
    }

    fn judge(&self, ledger: &Ledger, epoch: Epoch, batch: &RecordBatch) -> Result<(), Kind> {
        let records = ControlRecord::parse_batch(batch)
            .map_err(|error| Kind::LeaderChangeUnreadable { epoch, error: error.to_string() })?;
        let [ControlRecord::LeaderChange { leader, voters, granting }, ..] = &records[..] else {
            return Err(Kind::LeaderChangeMissing { epoch, records: format!("{records:?}") });
        };
        let (leader, leader_node) = (*leader, self.leaders.get(&epoch).map(|(key, _)| key.id));
        let Some((key, in_force)) = self.leaders.get(&epoch).filter(|(key, _)| key.id == leader) else {
            return Err(Kind::LeaderChangeNamesOther { epoch, named_node: leader, leader_node });
        };
        let voter_nodes: Vec<ReplicaId> = in_force.iter().map(|key| key.id).collect();
        let mut named = voters.clone();
        named.sort();
        if named != voter_nodes {
            return Err(Kind::LeaderChangeVoters { epoch, named_nodes: named, voter_nodes });
        }
        let is_voter = in_force.iter().any(|voter| voter.admits(*key));
        let is_majority = granting.len() > voter_nodes.len() / 2 && granting.contains(&leader) == is_voter;
        if !is_majority {
            return Err(Kind::LeaderChangeMinority { epoch, granting_nodes: granting.clone(), leader_node: leader });
        }
        let said =
            |voter: ReplicaId| in_force.iter().any(|key| key.id == voter && ledger.has_granted(epoch, *key, leader));
        match granting.iter().find(|&&voter| voter != leader && !said(voter)) {
            Some(&voter_node) => Err(Kind::LeaderChangeVote { epoch, voter_node, leader_node: leader }),
            None => Ok(()),
        }
    }
}

impl BuiltIn for LeaderChangeIsTrue {
    const DESCRIPTION: Description = Description {
        name: "leader_change_is_true",
        statement: "A leader begins its epoch with a record of its own; in Kafka's format, that record names the leader, the \
                    voters, and the voters that granted their vote (Raft section 8, KIP-595).",
        needs: &[
            Evidence::ROLE,
            Evidence::EPOCH,
            Evidence::HIGH_WATERMARK,
            Evidence::LOG_END,
            Evidence::MESSAGES,
            Evidence::LOG,
        ],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::ELECTION
            | Interests::APPLIED
            | Interests::TOLD_LISTENER
            | Interests::TOLD_VOTERS
            | Interests::CORE_STEP
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let of_kafka = Evidence::ELECTIONS | Evidence::LISTENER | Evidence::WIRE | Evidence::FILES;
        let applied = match seen.observation.what {
            ObservedEvent::CoreStep(_) if seen.allows(Allowance::PaperLog) => {
                return self.judge_first_entry(seen).map_or(Ok(()), |kind| self.doubted(seen, kind));
            }
            _ if seen.kinds.overlap(Interests::CORE_STEP) || !seen.ledger.is_shown(of_kafka) => return Ok(()),
            ObservedEvent::Applied { batches, .. } => Some(batches),
            ObservedEvent::AppliedUpTo { .. } => return Ok(()),
            ObservedEvent::ToldApplied { firsts, .. } => Some(firsts),
            _ => None,
        };
        if let Some(batches) = applied {
            for batch in batches {
                let epoch = batch.leader_epoch();
                if self.judged < Some(epoch) {
                    self.judged = Some(epoch);
                    self.records += 1;
                    self.judge(seen.ledger, epoch, batch).or_else(|kind| self.violated(seen, kind))?;
                }
            }
            return Ok(());
        }
        let state = seen.state();
        if let Some((state, mirror)) =
            state.filter(|state| state.role == RoleKind::Leader).zip(seen.ledger.node(seen.observation.node))
        {
            self.leaders.insert(state.epoch, (state.key, mirror.voters_before(state.epoch).keys().collect()));
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.records
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, answer, vote};
    use crate::ids::Offset;
    use crate::raft::message::ResponseBody;
    use crate::record::BatchBuilder;
    use crate::time::Timestamp;

    /// Node 0 is elected by node 1 in epoch 2, and this is what its first record says.
    fn elected(leader: u32, voters: &[u32], granting: &[u32]) -> Result<(), Violation> {
        let mut stage = Stage::of(LeaderChangeIsTrue::default(), 3);
        stage.start(0).unwrap();
        stage.answer(1, &vote(0, 2, (0, 0)), &answer(2, None, ResponseBody::Vote { granted: true })).unwrap();
        stage.leads(0, 2).unwrap();
        let ids = |ids: &[u32]| ids.iter().copied().map(ReplicaId).collect();
        let record =
            ControlRecord::LeaderChange { leader: ReplicaId(leader), voters: ids(voters), granting: ids(granting) };
        let batch = BatchBuilder::control(Offset(0), Epoch(2), Timestamp(0), &[record]);
        stage.see(1, ObservedEvent::Applied { batches: &[batch], end: Offset(1), machine: 0 })
    }

    #[test]
    fn what_the_record_says_is_what_happened() {
        elected(0, &[0, 1, 2], &[0, 1]).unwrap();
    }

    #[test]
    fn a_record_that_lies() {
        let message = |told: Result<(), Violation>| told.unwrap_err().message;
        assert!(message(elected(1, &[0, 1, 2], &[0, 1])).contains("names node 1 as leader"));
        assert!(message(elected(0, &[0, 1], &[0, 1])).contains("as voters"));
        assert!(message(elected(0, &[0, 1, 2], &[0])).ends_with("no majority"));
        assert!(
            message(elected(0, &[0, 1, 2], &[0, 2]))
                .ends_with("names node 2 among those that elected node 0, but it did not vote for it")
        );
    }

    #[test]
    fn an_epoch_that_begins_with_a_clients_record() {
        let mut stage = Stage::of(LeaderChangeIsTrue::default(), 3);
        stage.start(0).unwrap();
        let batches = [crate::check::fixture::batch(0, 2, &[7])];
        let seen = stage.see(1, ObservedEvent::Applied { batches: &batches, end: Offset(1), machine: 0 });
        assert!(seen.unwrap_err().message.starts_with("the first record of epoch 2 cannot be read"));
    }

    #[test]
    fn the_leader_of_a_library_appends_an_entry_to_commit_earlier_ones() {
        use crate::check::fixture::library::library;
        use crate::check::fixture::mark;

        let leads_with = |last_epoch| {
            let mut stage = library(LeaderChangeIsTrue::default());
            stage.node(1).write(&[mark(3, 4, last_epoch)]);
            stage.leads(1, 3)?;
            stage.runs_until(1, 10)?;
            stage.runs_until(1, 36)
        };
        leads_with(3).unwrap();
        assert!(leads_with(2).unwrap_err().message.contains("has appended no entry"));
    }

    #[test]
    fn a_leader_may_wait_for_a_client_but_no_epoch_of_kafka_begins_with_a_clients_record() {
        use crate::check::fixture::library::library;
        use crate::check::fixture::mark;

        let stage = || library(LeaderChangeIsTrue::default());
        Allowance::NoFirstEntry.still_reports("leader_change_unreadable", stage, |stage, variant| {
            stage.node(1).write(&[mark(3, 4, 2)]);
            stage.leads(1, 3)?;
            stage.runs_until(1, 10)?;
            stage.runs_until(1, 36)?;
            stage.shows_only(Evidence::ALL);
            let batches = [crate::check::fixture::batch(0, 2, &[7])];
            let batches = variant.pick(&batches[..0], &batches[..]);
            stage.see(1, ObservedEvent::Applied { batches, end: Offset(1), machine: 0 })
        });
    }
}
