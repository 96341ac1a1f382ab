//! The answer to a change of voters is true, whether an operator or a node has asked, and whether or not it was forwarded.
//!
//! | answer | means |
//! |---|---|
//! | success | a voter record with the change, written since the request arrived, is committed |
//! | success for a node that joins by itself | that record is appended |
//! | NOT_LEADER_OR_FOLLOWER, NOT_CONTROLLER, REQUEST_TIMED_OUT | nothing: the outcome is unknown |
//! | any other error, or a dry run | the leader has appended nothing for it |
//! | DUPLICATE_VOTER, VOTER_NOT_FOUND, UNSUPPORTED_VERSION | the leader's voters give that reason |
//!
//! The last two rows are judged at a leader that has had no other such request meanwhile. Kafka answers an upgrade, and
//! a node that joins by itself, before it writes the record. So these successes are not judged at a node with another
//! core, nor at kraftbed's own node when it has forwarded the request and passes on such a success.
//!
//! A scenario may also name the error with which an operator's mistake must be refused.
//!
//! Source: KIP-853; Kafka's `AddVoterHandler` and `RemoveVoterHandler`.

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::voters::{Kind, nodes};
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Ledger, Mirror, Violation, WrittenVoters};
use crate::ids::Epoch;
use crate::raft::message::{ChangeError, VoterChange};
use crate::raft::view::RoleKind;
use crate::raft::voters::VoterSet;

#[derive(Debug, Default)]
pub(crate) struct VoterChangesAreTrue {
    answers: u64,
    /// The successes that another core has answered early, each with the number of voter records before its request.
    early: Vec<(VoterChange, usize)>,
}

impl BuiltIn for VoterChangesAreTrue {
    const DESCRIPTION: Description = Description {
        name: "voter_changes_are_true",
        statement: "A change of voters that succeeds is committed, and one that is refused has changed nothing (KIP-853).",
        needs: &[Evidence::LOG, Evidence::MEMBERS, Evidence::ROLE, Evidence::EPOCH, Evidence::HIGH_WATERMARK],
        exercised_by: ExercisedBy::VoterChanges,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::CHANGE
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let kind = match seen.observation.what {
            ObservedEvent::MistakeAnswered { change, expected, error } if error != expected => {
                let (error, expected) = (error.to_string(), expected.to_string());
                Some(Kind::MistakeNotRefused { change: in_words(change), error, expected })
            }
            ObservedEvent::ChangeAnswered { change, error, records_at_arrival: records, alone_in }
                if !ChangeError::leaves_outcome_open(error) =>
            {
                self.answers += 1;
                if error == 0 && !matches!(change, VoterChange::Upgrade { is_dry_run: true, .. }) {
                    (!is_done(seen.ledger, change, records) && !self.is_excused(seen, change, records))
                        .then(|| Kind::ChangeNotCommitted { change: in_words(change) })
                } else {
                    alone_in.and_then(|epoch| untrue_refusal(seen, change, error, records, epoch))
                }
            }
            ObservedEvent::MembersAnswered { voters, records, refusal } => {
                self.answers += 1;
                untrue(seen.ledger, voters, records, refusal)
            }
            ObservedEvent::VoterRemoved { voter, records } => {
                self.answers += 1;
                (!was_removed(seen.ledger, voter, records))
                    .then(|| Kind::ChangeNotCommitted { change: format!("remove node {voter}") })
            }
            _ => None,
        };
        kind.map_or(Ok(()), |kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.answers
    }
}

impl VoterChangesAreTrue {
    /// Whether this node may answer a success before the change is done.
    fn is_excused(&mut self, seen: &Seen<'_>, change: &VoterChange, records: usize) -> bool {
        let may_be_early =
            matches!(change, VoterChange::Upgrade { .. } | VoterChange::Add { waits_for_commit: false, .. });
        if may_be_early && seen.allows(Allowance::EarlyChangeSuccess) {
            self.early.push((change.clone(), records));
            return true;
        }
        self.early.iter().any(|(early, before)| early == change && *before >= records)
    }
}

/// Judges a refusal or a dry run, if the node still leads the epoch in which the request arrived.
fn untrue_refusal(seen: &Seen<'_>, change: &VoterChange, error: i16, records: usize, epoch: Epoch) -> Option<Kind> {
    seen.state().filter(|state| state.role == RoleKind::Leader && state.epoch == epoch)?;
    let mut written = seen.ledger.voter_records()[records..].iter();
    let leader = seen.ledger.node(seen.observation.node)?;
    let is_new = |record: &WrittenVoters| match change {
        VoterChange::Add { .. } | VoterChange::Remove { .. } => {
            !has_effect(change, leader.voters.before(|earlier| earlier.offset < record.offset))
        }
        VoterChange::Update { .. } | VoterChange::Upgrade { .. } => true,
    };
    if let Some(record) = written.find(|it| it.epoch == epoch && has_effect(change, &it.voters) && is_new(it)) {
        let offset = record.offset;
        return Some(Kind::RefusedChangeMade { change: in_words(change), error: error.to_string(), offset });
    }
    is_unfounded(leader, change, error)
        .then(|| Kind::ChangeRefusedWrongly { change: in_words(change), error: error.to_string() })
}

/// Judges the answer of a core with the feature `members`.
fn untrue(ledger: &Ledger, voters: &[usize], records: usize, refusal: Option<u32>) -> Option<Kind> {
    let mut written =
        ledger.voter_records()[records..].iter().filter(|record| nodes(&record.majorities()[0]) == voters);
    let change = format!("make {voters:?} the voters");
    match refusal {
        None => (!written.any(|record| ledger.is_committed(record))).then_some(Kind::ChangeNotCommitted { change }),
        Some(code) => {
            // A record that only ends the joint configuration of an earlier request is no effect of this one.
            let is_new = |record: &WrittenVoters| {
                let before =
                    ledger.voter_records().iter().rfind(|it| it.offset < record.offset && ledger.is_committed(it));
                before.is_none_or(|before| before.joint.as_ref().is_none_or(|[new, _]| nodes(new) != voters))
            };
            let made = written.find(|record| ledger.is_committed(record) && is_new(record))?;
            Some(Kind::RefusedChangeMade { change, error: code.to_string(), offset: made.offset })
        }
    }
}

/// Whether the committed voters have lacked this node at some time since the judge knew so many voter records.
fn was_removed(ledger: &Ledger, voter: usize, records: usize) -> bool {
    let (earlier, later) = ledger.voter_records().split_at(records);
    let mut since = earlier.iter().rfind(|record| ledger.is_committed(record)).into_iter().chain(later);
    since.any(|record| ledger.is_committed(record) && !nodes(&record.majorities()[0]).contains(&voter))
}

/// Whether the change has come as far as its success says. The judge knew so many voter records before the request.
fn is_done(ledger: &Ledger, change: &VoterChange, records: usize) -> bool {
    let mut written = ledger.voter_records()[records..].iter().filter(|record| has_effect(change, &record.voters));
    match change {
        VoterChange::Upgrade { level: 0, .. } | VoterChange::Update { .. } => true,
        VoterChange::Upgrade { .. } => ledger.voter_records().iter().any(|it| ledger.is_committed(it)),
        VoterChange::Add { waits_for_commit: false, .. } => written.next().is_some(),
        VoterChange::Add { .. } | VoterChange::Remove { .. } => written.any(|record| ledger.is_committed(record)),
    }
}

/// Whether these voters, written after the request arrived, may be its effect.
fn has_effect(change: &VoterChange, voters: &VoterSet) -> bool {
    match change {
        VoterChange::Add { key, .. } => voters.contains(*key),
        VoterChange::Remove { key } => !voters.contains(*key),
        VoterChange::Update { .. } | VoterChange::Upgrade { .. } => true,
    }
}

/// Whether the leader's voters contradict the reason of this error.
fn is_unfounded(leader: &Mirror, change: &VoterChange, error: i16) -> bool {
    let voters = leader.voters();
    match change {
        VoterChange::Add { key, .. } if error == ChangeError::DuplicateVoter as i16 => voters.find(key.id).is_none(),
        VoterChange::Remove { key } if error == ChangeError::VoterNotFound as i16 => {
            voters.contains(*key) && voters.len() > 1
        }
        VoterChange::Add { .. } | VoterChange::Remove { .. } => {
            error == ChangeError::UnsupportedVersion as i16 && leader.kraft_version() > 0
        }
        VoterChange::Update { .. } | VoterChange::Upgrade { .. } => false,
    }
}

fn in_words(change: &VoterChange) -> String {
    match change {
        VoterChange::Add { key, .. } => format!("add node {}", key.id),
        VoterChange::Remove { key } => format!("remove node {}", key.id),
        VoterChange::Update { key, .. } => format!("update node {}", key.id),
        VoterChange::Upgrade { level, .. } => format!("set kraft.version to {level}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, keyed, keyed_set, mark};

    #[test]
    fn a_refusal_is_untrue_only_if_its_own_request_began_the_joint_change() {
        for (records, is_untrue) in [(0, true), (1, false)] {
            let mut stage = Stage::dynamic(VoterChangesAreTrue::default());
            let (batch, voters) = (mark(3, 4, 2), keyed_set(&[0, 1, 2]));
            let (offset, epoch, joint) = (batch.base, batch.epoch, Some([keyed_set(&[0, 1]), voters.clone()]));
            let record = WrittenVoters { offset, epoch, batch, voters, joint, kraft_version: 1, begins_epoch: false };
            stage.writes_record(0, record).unwrap();
            stage.node(0).high_watermark(5);
            stage.writes_voters(0, 4, &[0, 1]).unwrap();
            let refusal = ObservedEvent::MembersAnswered { voters: &[0, 1], records, refusal: Some(14) };
            assert_eq!(stage.see(0, refusal).is_err(), is_untrue);
        }
    }

    fn answers(stage: &mut Stage, change: VoterChange, error: i16) -> Result<(), Violation> {
        stage.see(
            0,
            ObservedEvent::ChangeAnswered { change: &change, error, records_at_arrival: 0, alone_in: Some(Epoch(2)) },
        )
    }

    fn add(node: u32, waits_for_commit: bool) -> VoterChange {
        VoterChange::Add { key: keyed(node), listeners: Vec::new(), waits_for_commit }
    }

    #[test]
    fn a_success_needs_the_commit_and_a_join_only_the_append() {
        let mut stage = Stage::dynamic(VoterChangesAreTrue::default());
        assert!(answers(&mut stage, add(3, false), 0).is_err());
        stage.writes_voters(0, 3, &[0, 1, 2, 3]).unwrap();
        answers(&mut stage, add(3, false), 0).unwrap();
        assert!(answers(&mut stage, add(3, true), 0).unwrap_err().message.ends_with("that change is committed"));
        stage.node(0).high_watermark(4);
        stage.step(0).unwrap();
        answers(&mut stage, add(3, true), 0).unwrap();
        assert!(answers(&mut stage, VoterChange::Remove { key: keyed(1) }, 0).is_err());
    }

    #[test]
    fn only_another_core_answers_early_and_a_follower_passes_that_on() {
        for change in [&add(3, false), &VoterChange::Upgrade { level: 1, is_dry_run: false }] {
            let mut stage = Stage::dynamic(VoterChangesAreTrue::default());
            stage.has_other_core(1);
            let success = ObservedEvent::ChangeAnswered { change, error: 0, records_at_arrival: 0, alone_in: None };
            assert!(stage.see(0, success).is_err(), "node 0 is kraftbed's own");
            stage.see(1, success).unwrap();
            stage.see(2, success).unwrap();
            assert!(answers(&mut stage, add(4, false), 0).is_err(), "node 1 has answered another change");
        }
    }

    #[test]
    fn a_refusal_has_a_reason_and_no_effect() {
        let (mut stage, remove) =
            (Stage::dynamic(VoterChangesAreTrue::default()), VoterChange::Remove { key: keyed(2) });
        answers(&mut stage, add(2, true), 126).unwrap();
        for (change, error) in [(add(3, true), 126), (add(3, true), 35), (remove.clone(), 127)] {
            assert!(answers(&mut stage, change, error).unwrap_err().message.ends_with("contradict"));
        }
        stage.writes_voters(0, 3, &[0, 1]).unwrap();
        answers(&mut stage, remove.clone(), 7).unwrap();
        assert!(answers(&mut stage, remove, 127).unwrap_err().message.ends_with("the change at offset 3"));
    }

    #[test]
    fn a_mistake_gets_the_error_that_the_scenario_names() {
        let gets = |error| {
            let what = ObservedEvent::MistakeAnswered { change: &add(2, true), expected: 126, error };
            Stage::dynamic(VoterChangesAreTrue::default()).see(0, what)
        };
        gets(126).unwrap();
        assert!(gets(0).is_err());
    }

    #[test]
    fn no_core_answers_early_to_a_request_that_waits_for_the_commit() {
        let stage = || Stage::dynamic(VoterChangesAreTrue::default());
        Allowance::EarlyChangeSuccess.still_reports("change_not_committed", stage, |stage, variant| {
            answers(stage, add(3, variant.pick(false, true)), 0)
        });
    }
}
