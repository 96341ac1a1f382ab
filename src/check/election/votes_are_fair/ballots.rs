//! Pairs a library's labelled responses with the vote requests that they answer, so that the rule for Kafka's votes judges them.
//!
//! A response names no request, and may leave long after the decision. So a request is excused if the voter has had a reason
//! to refuse it at any moment since it handled it, and a refusal is judged only if no recent request of its candidate is excused.

use std::time::Duration;

use crate::check::allowances::Allowance;
use crate::check::core_process::CoreNode;
use crate::check::election::votes_are_fair::VotesAreFair;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::duties;
use crate::check::kinds::election::Kind;
use crate::check::raft_message::{MessageKind, RaftMessage};
use crate::check::{BuiltIn, Violation, of_node};
use crate::ids::{ReplicaId, ReplicaKey};
use crate::raft::message::{ErrorCode, Response, ResponseBody, VoteRequest};
use crate::raft::view::RoleKind;

/// A request that a voter has handled lately.
#[derive(Clone, Debug)]
pub(super) struct Ballot {
    candidate: usize,
    asked: VoteRequest,
    /// The running time at which the voter handled it.
    since: Duration,
    /// The violation that a refusal is, or a grant; `None` once the voter has had a reason for that answer.
    if_refused: Option<Kind>,
    if_granted: Option<Kind>,
    /// Whether the voter has known a leader, whose lease it may respect.
    may_be_in_lease: bool,
    /// Whether a response has left since, which may be the one to this request.
    is_answered: bool,
}

impl VotesAreFair {
    /// Follows any event of a node whose messages have labels.
    pub(super) fn follow_ballots(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let mut recent = std::mem::take(of_node(&mut self.ballots, node));
        let Some(core) = seen.core_node() else { return Ok(()) };
        for ballot in &mut recent {
            let now = self.ballot(seen, &core, ballot.candidate, &ballot.asked);
            ballot.if_refused = ballot.if_refused.take().and(now.if_refused);
            ballot.if_granted = ballot.if_granted.take().and(now.if_granted);
            ballot.may_be_in_lease |= now.may_be_in_lease;
        }
        let judged = match seen.observation.what {
            ObservedEvent::CoreStep(step) => {
                let judged = self.judge_silence(seen, &core, &mut recent);
                let asked = step.message.and_then(|message| Some((message.peer, request_of(&message)?)));
                recent.extend(asked.map(|(candidate, asked)| self.ballot(seen, &core, candidate, &asked)));
                judged
            }
            ObservedEvent::Sends(message) => self.judge_response(seen, &mut recent, message),
            _ => Ok(()),
        };
        self.ballots[node] = recent;
        judged
    }

    /// The request, with what each answer would be in the voter's present state.
    fn ballot(&self, seen: &Seen<'_>, core: &CoreNode<'_>, candidate: usize, asked: &VoteRequest) -> Ballot {
        let state = core.state;
        let knows_leader = state.leader.is_some() && matches!(state.role, RoleKind::Follower | RoleKind::Leader);
        // A pre-vote names the epoch that its candidate would begin, and is refused while the voter has a leader.
        let leader = state.leader.filter(|_| state.epoch == asked.epoch || asked.pre_vote && knows_leader);
        let answer = |granted| {
            let (epoch, body) = (state.epoch.max(asked.epoch), ResponseBody::Vote { granted });
            self.fault_in(seen, asked, &Response { error: ErrorCode::None, epoch, leader, endpoint: None, body })?
        };
        let are_voters = [seen.observation.node, candidate].into_iter().all(|node| core.is_settled_voter(node));
        let is_stale = asked.pre_vote && state.epoch >= asked.epoch;
        let may_refuse = !are_voters || is_stale || seen.allows(Allowance::EndAfterDiskError);
        Ballot {
            candidate,
            asked: *asked,
            since: core.step.running,
            if_refused: answer(false).filter(|_| !may_refuse),
            if_granted: answer(true),
            may_be_in_lease: knows_leader,
            is_answered: false,
        }
    }

    fn judge_response(
        &mut self,
        seen: &Seen<'_>,
        recent: &mut [Ballot],
        response: &RaftMessage,
    ) -> Result<(), Violation> {
        let (is_pre_vote, is_granted) = match (response.kind, response.ok) {
            (MessageKind::VoteResponse, Some(is_granted)) => (false, is_granted),
            (MessageKind::PreVoteResponse, Some(is_granted)) => (true, is_granted),
            _ => return Ok(()),
        };
        self.judged += 1;
        let (mut faults, mut may_be_in_lease) = (Vec::new(), false);
        for ballot in recent.iter_mut().filter(|it| (it.candidate, it.asked.pre_vote) == (response.peer, is_pre_vote)) {
            ballot.is_answered = true;
            faults.push(if is_granted { ballot.if_granted.clone() } else { ballot.if_refused.clone() });
            // A later refusal may answer an older request that was sent again without its label.
            ballot.if_refused.take_if(|_| is_granted);
            may_be_in_lease |= ballot.may_be_in_lease && !is_granted;
        }
        let is_certain = faults.iter().all(Option::is_some);
        match faults.pop().flatten().filter(|_| is_certain) {
            Some(_) if may_be_in_lease && seen.allows(Allowance::RefusalInLease) => Ok(()),
            Some(kind) if may_be_in_lease || is_granted => self.doubted(seen, kind),
            Some(kind) => self.violated(seen, kind),
            None => Ok(()),
        }
    }

    /// Drops the requests that are no longer recent. One without a response needs the reason of a refusal, unless
    /// it may have come on a dead connection. Without declared habits, that needs a recent fault.
    fn judge_silence(&self, seen: &Seen<'_>, core: &CoreNode<'_>, recent: &mut Vec<Ballot>) -> Result<(), Violation> {
        let owed = core.step.prompt();
        let is_excused = |it: &Ballot| {
            let is_in_lease = it.may_be_in_lease && seen.allows(Allowance::RefusalInLease);
            let may_be_lost = match seen.allows(Allowance::UndeclaredHabit) {
                true => !core.relies_on(it.candidate),
                false => core.has_timeouts(),
            };
            it.is_answered || it.if_refused.is_none() || is_in_lease || may_be_lost
        };
        let overdue = recent.extract_if(.., |it| core.ran_since(it.since) > owed);
        let Some(Ballot { candidate, asked, .. }) = overdue.filter(|it| !is_excused(it)).last() else { return Ok(()) };
        let what = if asked.pre_vote { "pre-vote" } else { "vote" };
        self.doubted(seen, duties::Kind::VoteIgnored { epoch: asked.epoch, candidate_node: candidate, what, owed })
    }
}

/// `None` for any other message, and for a label that does not describe the candidate's log.
fn request_of(message: &RaftMessage) -> Option<VoteRequest> {
    Some(VoteRequest {
        epoch: message.epoch.filter(|_| message.is_vote_request())?,
        candidate: Some(ReplicaKey::of(ReplicaId(message.peer as u32))),
        voter: None,
        last_epoch: Some(message.last_epoch?),
        last_offset: Some(message.end?),
        pre_vote: message.kind == MessageKind::PreVoteRequest,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::allowances::{Allowances, Habits};
    use crate::check::core_step::Promises;
    use crate::check::fixture::library::{asks, library, votes};
    use crate::check::fixture::{Stage, key};

    /// Node 1 has no leader in epoch 4, and three entries of epoch 2.
    fn stage() -> Stage {
        let mut stage = library(VotesAreFair::default());
        stage.is(1, RoleKind::Unattached, 4).unwrap();
        stage
    }

    fn refuses(mut stage: Stage, request: RaftMessage) -> Result<(), Violation> {
        stage.gets(1, 1000, request)?;
        stage.sends(1, votes(2, 4, false))
    }

    #[test]
    fn a_refusal_needs_a_reason() {
        assert!(refuses(stage(), asks(2, 4, (1, 3))).unwrap_err().message.contains("refuses node 2 its vote"));
        refuses(stage(), asks(2, 4, (2, 2))).expect("the other log is behind");
        refuses(stage(), asks(2, 3, (3, 2))).expect("the epoch is over");
        let mut voted = stage();
        voted.node(1).vote = Some(key(0));
        voted.step(1).unwrap();
        refuses(voted, asks(2, 4, (3, 2))).expect("the vote is given");
    }

    #[test]
    fn a_refusal_may_answer_an_earlier_request() {
        let mut stage = stage();
        stage.gets(1, 990, asks(2, 3, (3, 2))).unwrap();
        refuses(stage, asks(2, 4, (3, 2))).unwrap();
    }

    #[test]
    fn a_request_that_can_be_granted_gets_a_response() {
        let mut stage = stage();
        stage.gets(1, 1000, asks(2, 5, (3, 2))).unwrap();
        assert!(stage.runs_until(1, 1026).unwrap_err().message.contains("has not answered within 25ms"));
    }

    #[test]
    fn an_ignored_request_is_a_warning_although_calls_may_time_out_without_declared_habits() {
        let warns_at = |millis| {
            let mut stage = stage();
            let habits = Habits { are_unknown: true, calls_time_out: true, ..Habits::default() };
            stage.judge.note_foreign(1, Allowances { habits, ..Allowances::default() }, Promises::default());
            stage.gets(1, millis, asks(2, 5, (3, 2))).unwrap();
            stage.runs_until(1, millis + 26).unwrap();
            stage.judge.warnings.first().is_some()
        };
        assert!(warns_at(1000));
        assert!(!warns_at(100), "the nodes have started less than two timeouts ago");
    }

    #[test]
    fn a_lease_is_a_reason_only_while_the_voter_has_a_leader() {
        Allowance::RefusalInLease.still_reports("vote_refused_without_reason", stage, |stage, variant| {
            if variant.pick(true, false) {
                stage.follows(1, 0, 4)?;
            }
            stage.gets(1, 1000, asks(2, 5, (3, 2)))?;
            stage.sends(1, votes(2, 4, false))
        });
    }

    #[test]
    fn an_undeclared_lease_is_a_warning() {
        Allowance::UndeclaredHabit.still_reports("vote_refused_without_reason", stage, |stage, variant| {
            if variant.pick(true, false) {
                stage.follows(1, 0, 4)?;
            }
            stage.gets(1, 1000, asks(2, 5, (3, 2)))?;
            stage.sends(1, votes(2, 4, false))
        });
    }
}
