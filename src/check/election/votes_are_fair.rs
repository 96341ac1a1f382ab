//! A voter grants no pre-vote to a log that is behind its own, and refuses no pre-vote or vote without a reason.
//!
//! A node that wins a pre-vote begins a new epoch. If it cannot win the election, too, it has only deposed a leader, or delayed a
//! better candidate. A refusal without a reason costs the quorum an election timeout. These are the reasons:
//!
//! | refused | because |
//! |---|---|
//! | both | the other log is behind, the voter has lost data (R11), or its static list lacks one of the two (R22) |
//! | a pre-vote | the voter knows a leader of that epoch, which has not told it that it resigned |
//! | a vote | the voter knows a leader of that epoch, or has voted for another candidate |
//!
//! A voter first moves to the epoch of the request. A candidate that repeats its request gets its vote again, because the first
//! answer may be lost. The voter's log is that of its files. While a write or truncation waits for the disk, it is not judged.
//! A voter that enters an epoch while it installs a snapshot decides by its earlier log, and its answers leave after the install.
//! In that epoch, an answer may follow from either log.
//!
//! KIP-996 lets a follower refuse pre-votes once it has fetched from its leader, so another core may do so even after that leader
//! has resigned. `handover_is_prompt` reports it where it costs the first successor its election. Such a core may also count an
//! epoch that it has won and written no record of.
//!
//! A library has three more reasons: one of the two is no voter, its disk has failed, or it has the habit `leases` and knows any
//! leader. [`ballots`] pairs its responses with their requests.
//!
//! Source: Raft figure 2 (RequestVote), KIP-595, KIP-996.

mod ballots;

use litemap::LiteMap;

use crate::check::allowances::Allowance;
use crate::check::event::{Observation, ObservedEvent, Seen};
use crate::check::kinds::election::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, State, Violation};
use crate::ids::{Epoch, Offset, ReplicaKey};
use crate::raft::message::{ErrorCode, Request, Response, ResponseBody, VoteRequest};
use crate::raft::note::SnapshotNote;
use crate::raft::view::RoleKind;

#[derive(Debug, Default)]
pub struct VotesAreFair {
    /// For each node, the last epoch whose leader has told its running process that it resigned.
    resigned: LiteMap<usize, Epoch>,
    /// For each node, the last epoch in which it did not vote because it had lost data. A refusal may leave after the recovery.
    withheld: LiteMap<usize, Epoch>,
    /// For each node, the last install of its running process.
    installs: LiteMap<usize, Install>,
    /// For each node, the unanswered requests of its running process, if they have labels.
    ballots: Vec<Vec<ballots::Ballot>>,
    judged: u64,
}

/// The last epoch and the end of a log, in the order of an election.
type LogEnd = (Epoch, Offset);

#[derive(Clone, Copy, Debug)]
struct Install {
    replaced: LogEnd,
    /// The node's epochs at the beginning and at the end of the install.
    began_in: Epoch,
    ended_in: Epoch,
}

impl BuiltIn for VotesAreFair {
    const DESCRIPTION: Description = Description {
        name: "votes_are_fair",
        statement: "A voter grants no pre-vote to a log that is behind its own, and refuses or ignores no pre-vote or vote \
                    without a reason (Raft figure 2, KIP-595, KIP-996).",
        needs: &[
            Evidence::ROLE,
            Evidence::EPOCH,
            Evidence::LEADER,
            Evidence::VOTE,
            Evidence::LOG_END,
            Evidence::MESSAGES,
            Evidence::LOG,
        ],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::ELECTION_MESSAGE
            | Interests::ELECTION
            | Interests::STARTED
            | Interests::SNAPSHOT_NOTED
            | Interests::CORE_STEP
            | Interests::SENDS
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        if let Some(state) = seen.state().filter(|state| state.withholds_vote) {
            self.withheld.insert(node, state.epoch);
        }
        match seen.observation.what {
            ObservedEvent::Started { .. } => {
                self.resigned.remove(&node);
                self.installs.remove(&node);
            }
            ObservedEvent::SnapshotNoted(note) => self.follow_install(seen, note),
            _ if seen.allows(Allowance::PaperMessages) => return self.follow_ballots(seen),
            // A core with Kafka's messages keeps Kafka's rules for votes only if it says so.
            _ if !seen.ledger.is_shown(Evidence::ELECTIONS) || seen.allows(Allowance::PaperLog) => {}
            ObservedEvent::Answered { response, .. } if response.error != ErrorCode::None => {}
            ObservedEvent::Answered { request: Request::EndQuorumEpoch(end), .. }
                if !seen.allows(Allowance::RefusalAfterResignation) =>
            {
                self.resigned.insert(node, end.epoch);
            }
            ObservedEvent::Answered { request: Request::Vote(asked), response } => {
                let Some(fault) = self.fault_in(seen, asked, response) else { return Ok(()) };
                self.judged += 1;
                return fault.map_or(Ok(()), |kind| self.violated(seen, kind));
            }
            _ => {}
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

impl VotesAreFair {
    fn follow_install(&mut self, seen: &Seen<'_>, note: &SnapshotNote) {
        let (node, Some(State { epoch, .. })) = (seen.observation.node, seen.state()) else { return };
        match (note, self.installs.get_mut(&node), log_end(seen)) {
            (SnapshotNote::Installing { .. }, _, Some(replaced)) => {
                self.installs.insert(node, Install { replaced, began_in: epoch, ended_in: epoch });
            }
            (SnapshotNote::Installed { .. }, Some(install), _) => install.ended_in = epoch,
            _ => {}
        }
    }

    /// The violation that this answer is, if any; `None` if the answer cannot be judged.
    fn fault_in(&self, seen: &Seen<'_>, asked: &VoteRequest, response: &Response) -> Option<Option<Kind>> {
        let node = seen.observation.node;
        let (state, candidate_node, epoch) = (seen.state()?, asked.candidate?.id, asked.epoch);
        let own = log_end(seen)?;
        let install = self.installs.get(&node).filter(|it| it.began_in < epoch && epoch <= it.ended_in);
        let earlier = install.map_or(own, |install| install.replaced);
        let theirs = (asked.last_epoch?, asked.last_offset?);
        if response.epoch < epoch {
            return Some(Some(Kind::CandidateEpochIgnored { epoch, candidate_node, own_epoch: response.epoch }));
        }
        if state.log_end != own.1 || state.flushed != own.1 {
            return None;
        }
        if response.body == (ResponseBody::Vote { granted: true }) {
            let (end_offsets, last_epochs) = ([theirs.1, own.1], [theirs.0, own.0]);
            let kind = Kind::PreVoteForShorterLog { epoch, candidate_node, end_offsets, last_epochs };
            return Some((asked.pre_vote && theirs < own.min(earlier)).then_some(kind));
        }
        let has_reason = match asked.pre_vote {
            true => response.leader.is_some() && self.resigned.get(&node) != Some(&epoch),
            false => response.leader.is_some() || !is_free_for(seen, &state, asked),
        };
        let own = (seen.ledger.node(node)?.empty_epochs_at(own.1).fold(own.0, Epoch::max), own.1).max(earlier);
        let what = if asked.pre_vote { "pre-vote" } else { "vote" };
        let mirror = seen.ledger.node(node)?;
        let is_static =
            asked.voter.is_none_or(|voter| voter.directory.is_none()) && !seen.allows(Allowance::PaperMessages);
        let is_stranger = is_static && !(mirror.is_listed() && mirror.voters.lists(asked.candidate?));
        let is_unfair = !has_reason && !is_stranger && theirs >= own && self.withheld.get(&node) < Some(&epoch);
        Some(is_unfair.then_some(Kind::VoteRefusedWithoutReason { epoch, candidate_node, what }))
    }
}

fn log_end(seen: &Seen<'_>) -> Option<LogEnd> {
    let Observation { node, disks, .. } = *seen.observation;
    Some(disks.of(node)?.log.last().map(|mark| (mark.epoch, mark.end)).unwrap_or_default())
}

/// Whether the voter can still vote for this candidate. Its answer may have waited for its disk, and left in a later state.
fn is_free_for(seen: &Seen<'_>, voter: &State, asked: &VoteRequest) -> bool {
    let is_waiting = matches!(voter.role, RoleKind::Unattached | RoleKind::Prospective);
    let candidate = asked
        .candidate
        .map(|key| if seen.allows(Allowance::RefusalByDirectory) { key } else { ReplicaKey::of(key.id) });
    let has_vote_left =
        voter.epoch == asked.epoch && is_waiting && voter.vote.is_none_or(|vote| Some(vote) == candidate);
    has_vote_left || voter.epoch < asked.epoch
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, answer, end, key, keyed, mark, vote};

    /// Node 1 is unattached in epoch 4, and its log ends at 3 in epoch 2.
    fn stage() -> Stage {
        let mut stage = Stage::of(VotesAreFair::default(), 3);
        stage.node(1).persist(4, None, None).write(&[mark(0, 3, 2)]).sync();
        stage.is(1, RoleKind::Unattached, 4).unwrap();
        stage
    }

    fn pre_vote(log: (u64, u32)) -> Request {
        let Request::Vote(asked) = vote(2, 4, log) else { unreachable!("a vote") };
        Request::Vote(VoteRequest { pre_vote: true, ..asked })
    }

    fn refuse(stage: &mut Stage, asked: &Request, leader: Option<u32>) -> Result<(), Violation> {
        stage.answer(1, asked, &answer(4, leader, ResponseBody::Vote { granted: false }))
    }

    #[test]
    fn a_pre_vote_for_a_log_that_is_behind() {
        let grant = |log| stage().answer(1, &pre_vote(log), &answer(4, None, ResponseBody::Vote { granted: true }));
        grant((3, 2)).unwrap();
        grant((1, 3)).unwrap();
        assert!(
            grant((9, 1)).unwrap_err().message.contains("up to 9 in epoch 1, is behind its own, up to 3 in epoch 2")
        );
    }

    #[test]
    fn a_vote_is_refused_only_with_a_reason() {
        refuse(&mut stage(), &vote(2, 4, (2, 2)), None).expect("the other log is behind");
        refuse(&mut stage(), &vote(2, 4, (3, 2)), Some(0)).expect("the voter knows a leader");
        assert!(refuse(&mut stage(), &vote(2, 5, (3, 2)), Some(0)).is_err(), "that leader's epoch is over");
        assert!(
            refuse(&mut stage(), &vote(2, 4, (3, 2)), None).unwrap_err().message.contains("refuses node 2 its vote")
        );
    }

    /// Seed 20400137 of `large_values`: the refusal waited for the disk.
    #[test]
    fn a_refusal_may_leave_after_the_recovery() {
        let mut stage = stage();
        for is_recovering in [true, false] {
            stage.node(1).is_recovering = is_recovering;
            stage.step(1).unwrap();
        }
        refuse(&mut stage, &vote(2, 4, (3, 2)), None).unwrap();
    }

    /// Seed 20700317 of `slow_disk`: as many records of a later epoch have replaced those of the files, but only in memory.
    #[test]
    fn files_that_wait_for_a_truncation_are_not_the_log() {
        let mut stage = stage();
        stage.node(1).flushed = Some(crate::ids::Offset::ZERO);
        stage.step(1).unwrap();
        refuse(&mut stage, &vote(2, 4, (2, 3)), None).unwrap();
    }

    /// Seed 700158 of `dense_disks`: the grant waited for the disk, behind the install.
    #[test]
    fn a_pre_vote_during_an_install_is_judged_by_either_log() {
        let grant = |began_in: u32, log| {
            let mut stage = Stage::of(VotesAreFair::default(), 3);
            stage.node(1).persist(began_in, None, None).write(&[mark(0, 3, 2)]).sync();
            stage.is(1, RoleKind::Unattached, began_in).unwrap();
            let id = crate::log::SnapshotId { end: Offset(9), epoch: Epoch(3) };
            stage.see(1, ObservedEvent::SnapshotNoted(&SnapshotNote::Installing { id })).unwrap();
            stage.node(1).persist(4, None, None).write(&[mark(3, 9, 3)]).sync();
            stage.is(1, RoleKind::Unattached, 4).unwrap();
            stage
                .see(1, ObservedEvent::SnapshotNoted(&SnapshotNote::Installed { id, bytes: 1, leader_start: id.end }))
                .unwrap();
            stage.answer(1, &pre_vote(log), &answer(4, None, ResponseBody::Vote { granted: true }))
        };
        grant(3, (5, 2)).unwrap();
        grant(3, (2, 2)).expect_err("the other log is behind both");
        grant(4, (5, 2)).expect_err("no answer has waited for a new epoch");
    }

    #[test]
    fn a_leader_that_has_resigned_is_no_reason() {
        let mut stage = stage();
        refuse(&mut stage, &pre_vote((3, 2)), Some(0)).unwrap();
        stage.answer(1, &end(4, &[2, 1]), &answer(4, Some(0), ResponseBody::EndQuorumEpoch)).unwrap();
        assert!(refuse(&mut stage, &pre_vote((3, 2)), Some(0)).unwrap_err().message.contains("its pre-vote"));
    }

    #[test]
    fn another_core_may_refuse_while_it_follows_a_leader_that_has_resigned() {
        Allowance::RefusalAfterResignation.still_reports("vote_refused_without_reason", stage, |stage, variant| {
            stage.shows_only(Evidence::ALL);
            stage.answer(1, &end(4, &[2, 1]), &answer(4, Some(0), ResponseBody::EndQuorumEpoch))?;
            refuse(stage, &pre_vote((3, 2)), variant.pick(Some(0), None))
        });
    }

    #[test]
    fn a_vote_is_owed_again_only_to_the_same_directory() {
        Allowance::RefusalByDirectory.still_reports("vote_refused_without_reason", stage, |stage, variant| {
            stage.shows_only(Evidence::ALL);
            stage.node(1).vote = Some(variant.pick(key(2), keyed(2)));
            stage.step(1)?;
            let Request::Vote(asked) = vote(2, 4, (3, 2)) else { unreachable!("a vote") };
            refuse(stage, &Request::Vote(VoteRequest { candidate: Some(keyed(2)), ..asked }), None)
        });
    }
}
