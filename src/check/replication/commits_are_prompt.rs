//! A leader commits a record of its epoch as soon as it knows that a majority of the voters has that record on disk.
//!
//! This is the converse of `commits_are_acknowledged`. It also holds when the majority changes, because a voter has left. A commit
//! that is withheld loses nothing, and the next append hides it. Until then, every client waits.
//!
//! kraftbed's own node commits in the step that makes the majority. Another core has a twentieth of an election timeout of
//! [running time](crate::check::core_step), and only the acknowledgements of [reliable](crate::check::core_process) peers count.
//! If its calls time out, it may also ignore a response that is late, that overtakes an earlier one, or that confirms entries which
//! it has sent again.
//!
//! A Fetch counts only after a record of the leader's own epoch, because such a Fetch cannot diverge. One below the start of the log
//! gets a snapshot, and does not count (R15).
//!
//! Source: Raft figure 2 (rules for leaders); Kafka's `LeaderState.maybeUpdateHighWatermark`.

use std::time::Duration;

use crate::check::allowances::Allowance;
use crate::check::core_process::node_of;
use crate::check::core_step::CoreStep;
use crate::check::deliveries::Content;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::replication::Kind;
use crate::check::raft_message::{MessageKind, RaftMessage};
use crate::check::step::StepInput;
use crate::check::{BuiltIn, Description, Evidence, Interests, Mirror, State, Subject, Violation, of_node};
use crate::ids::{Epoch, Offset, ReplicaKey};
use crate::raft::message::Request;
use crate::raft::view::RoleKind;
use crate::raft::voters::VoterSet;
use crate::time::Instant;

#[derive(Debug, Default)]
pub(crate) struct CommitsArePrompt {
    /// By dense number.
    nodes: Vec<Leadership>,
    acknowledgements: u64,
}

/// The acknowledgements that one leader has handled in its epoch.
#[derive(Debug, Default)]
struct Leadership {
    epoch: Epoch,
    /// The end of the first batch of the epoch, once the leader's files have it.
    first_end: Option<Offset>,
    /// By dense number.
    acknowledged: Vec<Offset>,
    /// By dense number, for a core whose calls time out.
    sent: Vec<SentEntries>,
    /// The end that another core owes as its high watermark, and the running time since which it does.
    owed: Option<(Offset, Duration)>,
}

/// The appends to one peer.
#[derive(Debug, Default)]
struct SentEntries {
    end: Offset,
    /// The end of the entries whose calls the leader may have given up.
    doubtful_end: Offset,
    /// The calls of the last election timeout that have no acknowledgement yet.
    open: Vec<Call>,
}

/// An append with entries.
#[derive(Clone, Copy, Debug)]
struct Call {
    end: Offset,
    sent_at: Instant,
}

impl BuiltIn for CommitsArePrompt {
    const DESCRIPTION: Description = Description {
        name: "commits_are_prompt",
        statement: "A leader commits a record of its epoch as soon as it knows that a majority of the current voters has it \
                    (Raft figure 2).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::HIGH_WATERMARK, Evidence::MESSAGES, Evidence::LOG],
        judges: Subject::Steps,
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::STEP | Interests::CORE_STEP | Interests::SENDS | Interests::ELECTION | Interests::VOTERS
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        let Some(leader) = mirror.state.as_ref().filter(|state| state.role == RoleKind::Leader) else { return Ok(()) };
        let leadership = of_node(&mut self.nodes, node);
        match seen.observation.what {
            ObservedEvent::Step(step) => {
                let missed = leadership.missed_commit(mirror, leader);
                self.acknowledgements += u64::from(leadership.on_input(mirror, leader, step.input));
                missed.map_or(Ok(()), |(_, kind)| self.violated(seen, kind))
            }
            ObservedEvent::CoreStep(step) => {
                let missed = leadership.on_core_step(seen);
                let message = step.message.as_ref();
                leadership.on_response(leader, step);
                self.acknowledgements += u64::from(message.is_some_and(|it| leadership.on_message(leader, it)));
                missed.map_or(Ok(()), |kind| self.doubted(seen, kind))
            }
            ObservedEvent::Sends(message) => {
                if let Some(core) = seen.core_node().filter(|core| core.has_timeouts()) {
                    leadership.on_sent(core.step, message);
                }
                Ok(())
            }
            _ if leadership.epoch != leader.epoch || mirror.before.is_none_or(|it| it.role != RoleKind::Leader) => {
                *leadership = Leadership { epoch: leader.epoch, ..Leadership::default() };
                Ok(())
            }
            // A new voter may have the id of a former one, and another disk.
            _ => {
                leadership.keep(|peer| mirror.voters().keys().any(|key| node_of(key) == peer));
                Ok(())
            }
        }
    }

    fn exercised(&self) -> u64 {
        self.acknowledgements
    }
}

impl Leadership {
    /// Follows the input of kraftbed's own node, and returns whether it is an acknowledgement.
    fn on_input(&mut self, mirror: &Mirror, leader: &State, input: StepInput<'_>) -> bool {
        let as_voter = |replica: Option<ReplicaKey>| replica.filter(|key| mirror.voters().contains(*key)).map(node_of);
        match input {
            StepInput::PeerRequest { request: request @ Request::Fetch(fetch), .. } => {
                let message = as_voter(fetch.replica).map(|voter| RaftMessage::of_request(voter, request));
                return message.is_some_and(|message| self.on_message(leader, &message));
            }
            // A FetchSnapshot names no offset, so the voter's last Fetch is not judged any more.
            StepInput::PeerFetchSnapshot { request, .. } => self.keep(|peer| Some(peer) != as_voter(request.replica)),
            // The examiner sends fetches in the name of voters.
            StepInput::ClientRequest { request: None, .. } => self.acknowledged.clear(),
            _ => {}
        }
        false
    }

    /// Returns whether the message is an acknowledgement.
    fn on_message(&mut self, leader: &State, message: &RaftMessage) -> bool {
        let doubtful_end = self.sent.get(message.peer).map(|sent| sent.doubtful_end);
        let known = of_node(&mut self.acknowledged, message.peer);
        let end = message.acknowledged(leader.epoch).filter(|end| (leader.log_start..=leader.log_end).contains(end));
        let end = end.filter(|end| Some(*end) > doubtful_end);
        // A Fetch takes back what the voter said before, because the voter may have lost its disk.
        if message.kind == MessageKind::Fetch && message.epoch == Some(leader.epoch) {
            *known = Offset::ZERO;
        }
        *known = end.unwrap_or_default().max(*known);
        end.is_some()
    }

    fn on_sent(&mut self, step: &CoreStep, message: &RaftMessage) {
        let Content::Entries(entries) = message.content() else { return };
        let sent = of_node(&mut self.sent, message.peer);
        if entries.from < entries.end.min(sent.end) {
            sent.doubtful_end = sent.doubtful_end.max(entries.end.min(sent.end));
            // The response to the first call may have come after the leader has given that call up.
            let known = of_node(&mut self.acknowledged, message.peer);
            *known = entries.from.min(*known);
        }
        sent.end = sent.end.max(entries.end);
        sent.open.retain(|call| step.clock.since(call.sent_at) < step.election_timeout);
        if entries.from < entries.end {
            sent.open.push(Call { end: entries.end, sent_at: step.clock });
        }
    }

    /// A leader reads the responses of a pipeline in the order of its calls. If one call times out, it gives up all later ones.
    fn on_response(&mut self, leader: &State, step: &CoreStep) {
        let Some(message) = step.message else { return };
        let (Some(end), Some(sent)) = (message.acknowledged(leader.epoch), self.sent.get_mut(message.peer)) else {
            return;
        };
        let Some(place) = sent.open.iter().position(|call| call.end == end) else { return };
        let is_late = step.clock.since(sent.open.remove(place).sent_at) > step.election_timeout / CALL_TIMEOUT_DIVISOR;
        let has_overtaken = sent.open.iter().any(|call| call.end < end);
        if is_late || has_overtaken {
            sent.doubtful_end = sent.end;
        }
    }

    /// Judges the steps of another core up to this one.
    fn on_core_step(&mut self, seen: &Seen<'_>) -> Option<Kind> {
        let core = seen.core_node().filter(|_| !seen.allows(Allowance::EndAfterDiskError))?;
        // The fetches of a voter that has lost its disk count for nothing.
        let has_other_disk = |peer: usize| {
            let own_key = seen.ledger.node(peer).and_then(|mirror| mirror.key);
            core.mirror.voters().keys().any(|key| node_of(key) == peer && own_key.is_some_and(|own| !key.admits(own)))
        };
        self.keep(|peer| core.relies_on(peer) && !has_other_disk(peer));
        let Some((end, kind)) = self.missed_commit(core.mirror, &core.state) else {
            self.owed = None;
            return None;
        };
        let (_, since) = self.owed.filter(|(owed, _)| *owed == end).unwrap_or((end, core.running_before()));
        self.owed = Some((end, since));
        (core.ran_since(since) > core.step.election_timeout / SLACK_DIVISOR).then_some(kind)
    }

    /// Forgets the acknowledgements of the other peers.
    fn keep(&mut self, counts: impl Fn(usize) -> bool) {
        let others = self.acknowledged.iter_mut().enumerate().filter(|(peer, _)| !counts(*peer));
        others.for_each(|(_, end)| *end = Offset::ZERO);
    }

    /// The high watermark that the leader owes at least, if it has a lower one.
    fn missed_commit(&mut self, mirror: &Mirror, leader: &State) -> Option<(Offset, Kind)> {
        if self.first_end.is_none() {
            let first = mirror.log.get(mirror.log.partition_point(|mark| mark.epoch < leader.epoch));
            self.first_end = first.map(|mark| mark.end);
        }
        let end = self.first_end?.max(leader.high_watermark.unwrap_or_default() + 1);
        let has_it = |key: &ReplicaKey| match key.admits(leader.key) {
            true => leader.flushed >= end && mirror.durable_end() >= end,
            false => self.acknowledged.get(node_of(*key)) >= Some(&end),
        };
        let holders = |voters: &VoterSet| voters.keys().filter(has_it).count();
        let is_due = mirror.majorities().iter().all(|voters| holders(voters) >= voters.majority());
        let (offset, voters) = (Offset(end.0 - 1), mirror.voters());
        is_due.then(|| {
            (end, Kind::CommitMissed { offset, epoch: leader.epoch, holders: holders(voters), voters: voters.len() })
        })
    }
}

/// A library may commit a millisecond after its step. A longer wait would end with the next append in most runs.
const SLACK_DIVISOR: u32 = 20;
/// By default, openraft gives a call up after a sixth of an election timeout, rounded down to milliseconds.
const CALL_TIMEOUT_DIVISOR: u32 = 7;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::library::{accepts, appends, library};
    use crate::check::fixture::{Stage, fetch, mark};

    #[test]
    fn our_leader_commits_a_record_of_a_majority_in_the_same_step() {
        let stage = || {
            let mut stage = Stage::of(CommitsArePrompt::default(), 3);
            stage.node(0).write(&[mark(0, 3, 2)]).sync();
            stage.begins_as(0, RoleKind::Leader).unwrap();
            stage.handle(0, 10, StepInput::PeerRequest { connection: 1, request: &fetch(1, 3) }).unwrap();
            stage
        };
        let message = stage().handle(0, 11, StepInput::Tick).unwrap_err().message;
        assert!(message.contains("2 of 3 voters have offset 2 on disk"), "{message}");
        let mut stage = stage();
        stage.node(0).high_watermark(3);
        stage.step(0).unwrap();
        stage.handle(0, 11, StepInput::Tick).unwrap();
    }

    /// Node 0 leads, and has synced a fourth entry.
    fn appended() -> Stage {
        let mut stage = library(CommitsArePrompt::default());
        stage.node(0).write(&[mark(3, 4, 2)]).sync();
        stage.step(0).unwrap();
        stage
    }

    #[test]
    fn a_library_commits_within_a_twentieth_of_a_timeout() {
        let ticks_at = |millis| {
            let mut stage = appended();
            stage.gets(0, 1000, accepts(1, 4))?;
            stage.runs_until(0, millis)
        };
        ticks_at(1005).unwrap();
        assert!(ticks_at(1006).unwrap_err().message.contains("2 of 3 voters have offset 3 on disk"));
    }

    #[test]
    fn a_commit_is_due_when_a_voter_has_left() {
        let mut stage = Stage::dynamic(CommitsArePrompt::default());
        stage.has_other_core(0);
        stage.runs_until(0, 1000).unwrap();
        stage.writes_voters(0, 3, &[0]).unwrap();
        assert!(stage.runs_until(0, 1026).unwrap_err().message.contains("1 of 1 voters"));
    }

    #[test]
    fn a_core_whose_calls_time_out_may_miss_an_acknowledgement_soon_after_a_fault() {
        Allowance::LostCall.still_reports("commit_missed", appended, |stage, variant| {
            stage.gets(0, variant.pick(199, 200), accepts(1, 4))?;
            stage.runs_until(0, 300)
        });
        Allowance::LostCall.still_reports("commit_missed", appended, |stage, variant| {
            stage.runs_until(0, 999)?;
            stage.sends(0, appends(1, variant.pick(2..4, 3..3)))?;
            stage.sends(0, appends(1, 3..4))?;
            stage.gets(0, 1000, accepts(1, 4))?;
            stage.runs_until(0, 1100)
        });
        Allowance::LostCall.still_reports("commit_missed", appended, |stage, variant| {
            stage.runs_until(0, 999)?;
            stage.sends(0, appends(1, 3..4))?;
            stage.gets(0, 1000, accepts(1, 4))?;
            stage.sends(0, appends(1, variant.pick(3, 4)..4))?;
            stage.runs_until(0, 1100)
        });
    }

    #[test]
    fn a_core_whose_calls_time_out_may_ignore_a_late_or_an_overtaking_response() {
        Allowance::LostCall.still_reports("commit_missed", appended, |stage, variant| {
            stage.runs_until(0, variant.pick(985, 986))?;
            stage.sends(0, appends(1, 3..4))?;
            stage.gets(0, 1000, accepts(1, 4))?;
            stage.runs_until(0, 1100)
        });
        Allowance::LostCall.still_reports("commit_missed", appended, |stage, variant| {
            stage.runs_until(0, 999)?;
            stage.sends(0, appends(1, 2..3))?;
            stage.sends(0, appends(1, 3..4))?;
            if variant.pick(false, true) {
                stage.gets(0, 1000, accepts(1, 3))?;
            }
            stage.gets(0, 1000, accepts(1, 4))?;
            stage.runs_until(0, 1100)
        });
    }
}
