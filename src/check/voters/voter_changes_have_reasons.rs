//! The voters change only on request, and only a replica that has caught up becomes one.
//!
//! - A leader adds a key, removes a key or raises `kraft.version` only after a request for just that has reached it. A dry run is none,
//!   nor is a request with another directory id.
//! - A new voter has fetched in the leader's epoch, with that key, and has reached the high watermark that the leader had at an earlier
//!   fetch. For kraftbed's own leader that must be recent.
//! - Without auto join, a node asks to be added only to replace its former key (R24). Once it has been a voter, a removal is final.
//!
//! A library lets its application decide when a node has caught up. [`members`] has the first rule for it.
//!
//! Source: KIP-853; Kafka's `AddVoterHandler` and `LeaderState.isReplicaCaughtUp`.

mod members;

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::voters::Kind;
use crate::check::{
    BuiltIn, Description, Evidence, ExercisedBy, Interests, Mirror, Subject, Violation, WrittenVoters, of_node,
};
use crate::ids::{Epoch, Offset, ReplicaKey};
use crate::raft::message::VoterChange;

#[derive(Debug, Default)]
pub(crate) struct VoterChangesHaveReasons {
    /// By dense number.
    nodes: Vec<Process>,
    /// The number of voter records that were judged.
    records: usize,
    /// By dense number, and the records that were judged with them.
    libraries: (Vec<members::MemberRequests>, u64),
}

#[derive(Debug, Default)]
struct Process {
    /// The changes that have reached it, each with the number of its requests that have made no record.
    asked: Vec<(Change, u64)>,
    /// Whether it has known that it is or was a committed voter.
    has_joined: bool,
    /// The epoch and the log end of its first view. An earlier process may have written a record, and died before its next view.
    started_with: (Epoch, Offset),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Change {
    Add(ReplicaKey),
    Remove(ReplicaKey),
    Upgrade,
}

impl BuiltIn for VoterChangesHaveReasons {
    const DESCRIPTION: Description = Description {
        name: "voter_changes_have_reasons",
        statement: "A leader changes the voters only as a request says, and adds only a replica that has caught up. A removed \
                    node stays out (KIP-853).",
        needs: &[
            Evidence::MEMBERS,
            Evidence::MESSAGES,
            Evidence::ROLE,
            Evidence::EPOCH,
            Evidence::HIGH_WATERMARK,
            Evidence::LOG_END,
        ],
        judges: Subject::Steps,
        exercised_by: ExercisedBy::VoterChanges,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::CHANGE
            | Interests::VOTERS
            | Interests::HIGH_WATERMARK
            | Interests::DOWN
            | Interests::CORE_STEP
            | Interests::CALL
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        if seen.allows(Allowance::PaperLog) || seen.allows(Allowance::PaperMessages) {
            let (requests, judged) = &mut self.libraries;
            let found = of_node(requests, seen.observation.node).observe(seen, judged);
            return found.map_or(Ok(()), |kind| self.doubted(seen, kind));
        }
        let Some(mirror) = seen.ledger.node(seen.observation.node) else { return Ok(()) };
        let process = of_node(&mut self.nodes, seen.observation.node);
        // A static list admits every key, also a new one that has yet to replace the former.
        let is_voter = |end| mirror.voters.before(|it| it.offset < end).keys().any(|key| Some(key) == mirror.key);
        match seen.observation.what {
            ObservedEvent::Down { .. } => *process = Process::default(),
            ObservedEvent::Started { view, .. } => process.started_with = (view.epoch, view.log_end),
            ObservedEvent::ChangeArrived { change } => process.on_request(change),
            ObservedEvent::AsksToJoin if process.has_joined && !is_voter(mirror.known_committed) => {
                return self.violated(seen, Kind::RemovedNodeRejoins {});
            }
            ObservedEvent::Stepped { view } if mirror.voters.are_read() => {
                // The high watermark may pass an addition and a removal at once. A snapshot has only the last set.
                let known = view.log_start..mirror.known_committed;
                let mut sets = mirror.voters.records().iter().filter(|record| known.contains(&record.offset));
                process.has_joined = process.has_joined
                    || is_voter(known.end)
                    || sets.any(|record| record.voters.keys().any(|key| Some(key) == mirror.key));
                // A record comes into force first on the leader that has written it.
                while let Some(record) = seen.ledger.voter_records().get(self.records) {
                    if !mirror.voters.records().contains(record) && mirror.voters.queued().contains(record) {
                        break;
                    }
                    self.records += 1;
                    let is_new = record.epoch > process.started_with.0 || record.offset >= process.started_with.1;
                    let is_own = mirror.voters.records().contains(record) && mirror.before.is_some() && is_new;
                    if is_own && let Some(kind) = process.judge(seen, mirror, record) {
                        return self.violated(seen, kind);
                    }
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.records as u64 + self.libraries.1
    }
}

impl Process {
    fn on_request(&mut self, change: &VoterChange) {
        let change = match *change {
            VoterChange::Add { key, .. } => Change::Add(key),
            VoterChange::Remove { key } => Change::Remove(key),
            VoterChange::Upgrade { level: 1.., is_dry_run: false } => Change::Upgrade,
            VoterChange::Upgrade { .. } | VoterChange::Update { .. } => return,
        };
        match self.asked.iter_mut().find(|(asked, _)| *asked == change) {
            Some((_, requests)) => *requests += 1,
            None => self.asked.push((change, 1)),
        }
    }

    fn judge(&mut self, seen: &Seen<'_>, leader: &Mirror, record: &WrittenVoters) -> Option<Kind> {
        let (change, voters_offset) = (change_in(leader, record)?, record.offset);
        let Some((_, requests @ 1..)) = self.asked.iter_mut().find(|(asked, _)| *asked == change) else {
            let change = match change {
                Change::Add(key) => format!("add {}", key.in_words()),
                Change::Remove(key) => format!("remove {}", key.in_words()),
                Change::Upgrade => "raise kraft.version".to_owned(),
            };
            return Some(Kind::ChangeNotRequested { change, voters_offset });
        };
        *requests -= 1;
        let Change::Add(key) = change else { return None };
        let behind_for = leader.heard_from(key, record.epoch).filter_map(|heard| heard.caught_up_at).max();
        let behind_for = behind_for.map(|at| seen.observation.at.since(at));
        // The leader allows one fetch timeout, by a clock that may be slow.
        let is_recent = |time| seen.allows(Allowance::StaleCatchUp) || time <= 2 * leader.time.settings.fetch_timeout;
        (!behind_for.is_some_and(is_recent)).then_some(Kind::NewVoterBehind {
            voter_node: key.id,
            voters_offset,
            epoch: record.epoch,
            behind_for,
        })
    }
}

/// `None` for a record that repeats the keys.
fn change_in(leader: &Mirror, record: &WrittenVoters) -> Option<Change> {
    let before = leader.voters.before(|earlier| earlier.offset < record.offset);
    if before.keys().all(|key| key.directory.is_none()) {
        return (!before.is_empty()).then_some(Change::Upgrade);
    }
    let added = record.voters.keys().find(|&key| !before.contains(key)).map(Change::Add);
    added.or_else(|| before.keys().find(|&key| !record.voters.contains(key)).map(Change::Remove))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::deliveries::{Content, Delivery};
    use crate::check::fixture::{SETTINGS, Stage, keyed};
    use crate::check::step::StepInput;

    /// The leader has committed three records. It gets a request and a fetch, and adds node 3.
    fn adds_after(asked: ReplicaKey, (sender, offset): (ReplicaKey, u64)) -> Result<(), Violation> {
        let mut stage = Stage::dynamic(VoterChangesHaveReasons::default());
        stage.has_other_core(0);
        let change = &VoterChange::Add { key: asked, listeners: Vec::new(), waits_for_commit: true };
        stage.see(0, ObservedEvent::ChangeArrived { change })?;
        let content = Content::Match(Offset(offset));
        stage.see(
            0,
            ObservedEvent::Delivered(&Delivery { sender, epoch: Some(Epoch(2)), sent_at: stage.at, content }),
        )?;
        stage.writes_voters(0, 3, &[0, 1, 2, 3])
    }

    #[test]
    fn only_a_record_that_the_process_found_at_its_start_needs_no_request() {
        let removes_after_start_with = |log_end| {
            let mut stage = Stage::dynamic(VoterChangesHaveReasons::default());
            stage.node(0).log_end = Some(Offset(log_end));
            stage.start(0)?;
            stage.node(0).log_end = None;
            stage.writes_voters(0, 3, &[0, 1])
        };
        removes_after_start_with(4).unwrap();
        assert!(removes_after_start_with(3).unwrap_err().message.ends_with("no request for that has reached it"));
    }

    #[test]
    fn a_new_voter_was_requested_and_has_caught_up_with_its_key() {
        let (key, other) = (keyed(3), ReplicaKey { directory: keyed(4).directory, ..keyed(3) });
        adds_after(key, (key, 3)).unwrap();
        assert!(adds_after(other, (key, 3)).unwrap_err().message.ends_with("but no request for that has reached it"));
        assert!(adds_after(key, (key, 2)).unwrap_err().message.contains("has not caught up"));
        assert!(adds_after(key, (other, 3)).is_err());
    }

    #[test]
    fn a_node_that_knows_of_its_removal_does_not_ask_to_join() {
        let mut stage = Stage::dynamic(VoterChangesHaveReasons::default());
        stage.see(0, ObservedEvent::ChangeArrived { change: &VoterChange::Remove { key: keyed(2) } }).unwrap();
        stage.writes_voters(0, 3, &[0, 1]).unwrap();
        stage.writes_voters(2, 3, &[0, 1]).unwrap();
        stage.see(2, ObservedEvent::AsksToJoin).unwrap();
        stage.node(2).high_watermark(4);
        stage.step(2).unwrap();
        assert!(stage.see(2, ObservedEvent::AsksToJoin).is_err());
    }

    #[test]
    fn a_new_voter_of_another_core_has_caught_up_at_some_time() {
        let stage = || Stage::dynamic(VoterChangesHaveReasons::default());
        Allowance::StaleCatchUp.still_reports("new_voter_behind", stage, |stage, variant| {
            stage.handle(0, 0, StepInput::Start(&SETTINGS))?;
            let (sender, epoch, content) = (keyed(3), Some(Epoch(2)), Content::Match(Offset(variant.pick(3, 2))));
            stage.see(0, ObservedEvent::Delivered(&Delivery { sender, epoch, sent_at: stage.at, content }))?;
            stage.at += 3 * SETTINGS.fetch_timeout;
            let change = &VoterChange::Add { key: sender, listeners: Vec::new(), waits_for_commit: true };
            stage.see(0, ObservedEvent::ChangeArrived { change })?;
            stage.writes_voters(0, 3, &[0, 1, 2, 3])
        });
    }

    #[test]
    fn a_library_is_judged_by_the_calls_that_it_has_got() {
        use crate::check::core_step::{Call, CallKind};

        let stage = || Stage::dynamic(VoterChangesHaveReasons::default());
        Allowance::PaperLog.still_reports("member_change_not_requested", stage, |stage, variant| {
            stage.writes_voters(0, 3, &[0, 1, 2])?;
            stage.see(0, ObservedEvent::Called(Call { id: 1, kind: CallKind::RemoveMember(variant.pick(2, 1)) }))?;
            stage.writes_voters(0, 4, &[0, 1])?;
            stage.runs_until(0, 10)
        });
    }
}
