//! Handles the requests of peers: the checks of Kafka's handlers in their order, the epoch rules of all roles, and the
//! vote.

use std::time::Duration;

use crate::ids::{Endpoint, Epoch, ReplicaId, ReplicaKey};
use crate::log::LogIdentity;
use crate::plant::Plant;
use crate::raft::calls::Peer;
use crate::raft::context::{Context, Reachable, TIMER_MIN};
use crate::raft::message::{
    BeginQuorumEpochRequest, ChangeError, EndQuorumEpochRequest, FetchRequest, FetchSnapshotRequest, ResponseBody,
    SnapshotChunk, VoteRequest, VoterChange,
};
use crate::raft::role::next::Transition;
use crate::raft::role::{Role, turns};
use crate::raft::step::Effect;
use crate::raft::{
    Conflict, ErrorCode, LinkId, Note, Replica, Request, Response, Ticket, TicketResponse, VoterSet, identity,
    shutdown, transition,
};
use crate::time::Instant;

impl Replica {
    pub(super) fn on_request(&mut self, ticket: Ticket, link: LinkId, log: Option<LogIdentity>, request: Request) {
        let mut body = ResponseBody::without_result(&request, self.ctx.log.start());
        if identity::refuses(&self.ctx, &request, log) {
            return self.refuse_other_log(ticket, &request, body);
        }
        if let Some(sender) = request.sender() {
            self.ctx.note_reachable(Peer::Replica(sender), Reachable::Yes);
        }
        let error = match request {
            _ if self.ctx.shutdown.is_closing() => ErrorCode::BrokerNotAvailable,
            // A voter without a quorum-state adopts no epoch. After this error the sender asks again; a refusal would
            // count against a candidate.
            Request::Vote(_) | Request::BeginQuorumEpoch(_) | Request::EndQuorumEpoch(_)
                if self.ctx.vote_recovery.is_unsure() =>
            {
                ErrorCode::BrokerNotAvailable
            }
            Request::Vote(request) => {
                let (error, granted) = self.on_vote(request);
                body = ResponseBody::Vote { granted };
                error
            }
            Request::BeginQuorumEpoch(request) => self.on_begin_quorum_epoch(request),
            Request::EndQuorumEpoch(request) => self.on_end_quorum_epoch(request),
            // A fetch may have to wait, so the leader answers it itself.
            Request::Fetch(request) => return self.on_fetch(ticket, link, log, request),
        };
        self.ctx.respond(ticket, error, body);
    }

    /// Answers a node of another quorum. The answer names the sender's own epoch and no leader, so that it changes nothing there.
    fn refuse_other_log(&mut self, ticket: Ticket, request: &Request, body: ResponseBody) {
        let is_only_leader = matches!(request, Request::BeginQuorumEpoch(_)) && !self.has_active_leader();
        match request {
            Request::BeginQuorumEpoch(BeginQuorumEpochRequest { leader: Some(leader), .. })
                if self.ctx.is_only_voter() =>
            {
                shutdown::on_conflict(&mut self.ctx, Conflict::SecondQuorum { leader: *leader })
            }
            _ => self.ctx.emit(Effect::Conflict(Conflict::OtherLog { sender: request.sender(), is_only_leader })),
        }
        let (error, epoch) = (ErrorCode::InconsistentClusterId, request.epoch());
        let response = Response { error, epoch, leader: None, endpoint: None, body };
        self.ctx.answer(ticket, TicketResponse::Response(response));
    }

    /// Handles Vote. (Kafka: `KafkaRaftClient.handleVoteRequest`.)
    fn on_vote(&mut self, request: VoteRequest) -> (ErrorCode, bool) {
        let (Some(last_epoch), Some(_)) = (request.last_epoch, request.last_offset) else {
            return (ErrorCode::InvalidRequest, false);
        };
        // A candidate's epoch is later than that of its last record. For a prospective replica it may be the same.
        let is_plausible = last_epoch < request.epoch || (request.pre_vote && last_epoch == request.epoch);
        if !is_plausible {
            return (ErrorCode::InvalidRequest, false);
        }
        if request.epoch < self.ctx.election.epoch {
            return (ErrorCode::FencedLeaderEpoch, false);
        }
        // Kafka asserts that the candidate is another replica, and crashes if it is not.
        let Some(candidate) = request.candidate.filter(|candidate| candidate.id != self.ctx.key.id) else {
            return (ErrorCode::InvalidRequest, false);
        };
        if request.epoch > self.ctx.election.epoch {
            let unattached = Transition::Unattached { epoch: request.epoch, leader: None };
            transition::apply(&mut self.role, &mut self.ctx, unattached);
        }
        // This check comes after the epoch: a message for an earlier replica at this address still contains a valid
        // epoch.
        let is_careless = self.ctx.plants().contains(Plant::AnswersVotesOfOthers) && self.ctx.election.leader.is_none();
        if !is_for(request.voter, &self.ctx) && !is_careless {
            return (ErrorCode::InvalidVoterKey, false);
        }
        let epoch = self.ctx.election.epoch;
        let granted = would_grant(&self.role, &self.ctx, &request, candidate);
        if !granted {
            self.ctx.note(Note::VoteRefused { epoch, candidate: candidate.id, pre_vote: request.pre_vote });
        }
        match (request.pre_vote, granted) {
            (true, true) => turns::on_granted(&mut self.role, &self.ctx, candidate, &request),
            (true, false) => turns::on_refused(&mut self.role, &self.ctx, candidate, &request),
            (false, true) => transition::apply(&mut self.role, &mut self.ctx, Transition::Voted { candidate }),
            (false, false) => {}
        }
        (ErrorCode::None, granted)
    }

    /// Handles BeginQuorumEpoch. (Kafka: `handleBeginQuorumEpochRequest`.)
    fn on_begin_quorum_epoch(&mut self, request: BeginQuorumEpochRequest) -> ErrorCode {
        if request.epoch < self.ctx.election.epoch {
            return ErrorCode::FencedLeaderEpoch;
        }
        let Some(leader) = request.leader else { return ErrorCode::InvalidRequest };
        if self.ctx.plants().contains(Plant::BeginQuorumErasesVote) && request.epoch == self.ctx.election.epoch {
            self.ctx.election.vote = None;
        }
        let endpoint = request.endpoints.first().map(|listener| listener.endpoint.clone());
        let is_repeated = (request.epoch, request.leader) == (self.ctx.election.epoch, self.ctx.election.leader);
        if !self.follow_message(request.epoch, Some(leader), endpoint) {
            return ErrorCode::InvalidRequest;
        }
        // A leader repeats its announcement while no fetch reaches it. A fetch to a silent address would wait until the next election.
        let is_unheard = is_repeated && matches!(&self.role, Role::Follower(follower) if !follower.has_fetched);
        if is_unheard {
            self.ctx.redirect_fetch(leader);
        }
        // The leader is at work. If another voter is down, the pre-vote is neither won nor lost, and without this replica's fetches the
        // leader would step down.
        self.return_to_leader();
        if !is_for(request.voter, &self.ctx) {
            return ErrorCode::InvalidVoterKey;
        }
        ErrorCode::None
    }

    /// Handles EndQuorumEpoch. The successors campaign one after another, the first one at once. (Kafka:
    /// `handleEndQuorumEpochRequest`.)
    fn on_end_quorum_epoch(&mut self, request: EndQuorumEpochRequest) -> ErrorCode {
        if request.epoch < self.ctx.election.epoch {
            return ErrorCode::FencedLeaderEpoch;
        }
        let Some(leader) = request.leader else { return ErrorCode::InvalidRequest };
        let endpoint = request.endpoints.first().map(|listener| listener.endpoint.clone());
        if !self.follow_message(request.epoch, Some(leader), endpoint) {
            return ErrorCode::InvalidRequest;
        }
        // While the leader led, it refused the pre-vote of this replica. So the replica must ask again.
        self.return_to_leader();
        let deadline = successor_deadline(&self.ctx, &request.successors);
        if let Role::Follower(follower) = &mut self.role
            && self.ctx.election.leader == Some(leader)
            && !self.ctx.plants().contains(Plant::SuccessionIgnored)
        {
            // A leader that leaves repeats this message, which must not postpone the campaign.
            let earlier = if follower.leader_resigned { follower.fetch_deadline } else { deadline };
            follower.fetch_deadline = deadline.min(earlier);
            follower.leader_resigned = true;
        }
        ErrorCode::None
    }

    /// Ends a pre-vote that began because the leader was silent.
    fn return_to_leader(&mut self) {
        if let Role::Prospective(prospective) = &self.role
            && !prospective.leader_resigned
        {
            let back = prospective.back(&self.ctx);
            transition::apply(&mut self.role, &mut self.ctx, back);
        }
        if let Role::Follower(follower) = &mut self.role {
            follower.has_given_up = false;
        }
    }

    /// Handles Fetch. A request with another epoch changes nothing here; its sender must adapt. (Kafka:
    /// `handleFetchRequest`.)
    fn on_fetch(&mut self, ticket: Ticket, link: LinkId, log: Option<LogIdentity>, request: FetchRequest) {
        let ctx = &mut self.ctx;
        let is_plausible = request.offset.is_some() && request.last_epoch.is_some_and(|last| last <= request.epoch);
        if !is_plausible {
            return ctx.respond_fetch_error(ticket, ErrorCode::InvalidRequest);
        }
        if request.epoch < ctx.election.epoch {
            return ctx.respond_fetch_error(ticket, ErrorCode::FencedLeaderEpoch);
        }
        if request.epoch > ctx.election.epoch && !ctx.plants().contains(Plant::LaterEpochServed) {
            return ctx.respond_fetch_error(ticket, ErrorCode::UnknownLeaderEpoch);
        }
        let Role::Leader(leader) = &mut self.role else {
            return ctx.respond_fetch_error(ticket, ErrorCode::NotLeaderOrFollower);
        };
        if request.replica.is_some_and(|replica| replica.id == ctx.key.id) {
            return ctx.respond_fetch_error(ticket, ErrorCode::UnknownServerError);
        }
        leader.on_fetch(ctx, ticket, link, log, request);
    }

    /// Handles FetchSnapshot, with the checks of a Fetch.
    pub(super) fn on_fetch_snapshot(&mut self, ticket: Ticket, request: FetchSnapshotRequest) {
        let own = Some(self.ctx.election.epoch);
        let error = match &mut self.role {
            _ if self.ctx.shutdown.is_closing() => ErrorCode::BrokerNotAvailable,
            _ if request.epoch < own => ErrorCode::FencedLeaderEpoch,
            _ if request.epoch > own => ErrorCode::UnknownLeaderEpoch,
            Role::Leader(leader) => return leader.on_fetch_snapshot(&mut self.ctx, ticket, request),
            _ => ErrorCode::NotLeaderOrFollower,
        };
        self.ctx.respond_chunk(ticket, error, SnapshotChunk::None);
    }

    /// Handles a request to change the voters.
    pub(super) fn on_change(&mut self, ticket: Ticket, change: VoterChange) {
        let outcome = match &mut self.role {
            Role::Leader(leader) => return leader.on_change(&mut self.ctx, ticket, change),
            _ => ChangeError::NotLeader.because(format!("node {} is not the leader", self.ctx.key.id)),
        };
        self.ctx.emit(Effect::AnswerChange { ticket, outcome });
    }

    /// Handles the epoch and the leader in a message of this epoch or a later one, and changes the role if needed.
    /// Returns `false` if the message contradicts the known state. (Kafka: `maybeTransition`, which then throws and
    /// stops the process.)
    pub(super) fn follow_message(
        &mut self,
        epoch: Epoch,
        leader: Option<ReplicaId>,
        endpoint: Option<Endpoint>,
    ) -> bool {
        let ctx = &mut self.ctx;
        if epoch < ctx.election.epoch {
            return true;
        }
        let is_self = leader == Some(ctx.key.id);
        let is_later = epoch > ctx.election.epoch;
        let known = ctx.election.leader.filter(|_| !is_later);
        if is_self && (is_later || known != leader) {
            ctx.contradiction("a message says that this replica leads an epoch that it does not");
            if is_later {
                transition::apply(&mut self.role, ctx, Transition::Unattached { epoch, leader: None });
            }
            return false;
        }
        if !is_later && known.is_some() && leader.is_some() && known != leader {
            ctx.contradiction("a message names another leader of this epoch");
            return false;
        }
        // The address of a dynamic voter may have changed in a record that this log lacks.
        let told = endpoint.clone().filter(|_| ctx.voters.kraft_version() > 0);
        let endpoint =
            leader.and_then(|leader| told.or_else(|| ctx.voters().endpoint_of_leader(leader, endpoint, ctx.key)));
        let can_follow = match &self.role {
            _ if is_later => true,
            Role::Unattached(_) | Role::Candidate(_) => true,
            // A successor goes on with its campaign, whatever the leader has sent before it resigned.
            Role::Prospective(prospective) if prospective.leader_resigned => false,
            // A prospective replica that knows its leader stays prospective until its pre-vote is lost. (KIP-996.)
            Role::Prospective(_) => known.is_none() || ctx.election.leader_endpoint.is_none(),
            Role::Follower(_) | Role::Leader(_) | Role::Resigned(_) => false,
        };
        let transition = match (leader, endpoint) {
            (Some(leader), Some(endpoint)) if can_follow => Transition::Follower { epoch, leader, endpoint },
            (leader, _) if is_later => Transition::Unattached { epoch, leader },
            (_, endpoint) => {
                endpoint.into_iter().for_each(|endpoint| ctx.add_leader_address(endpoint));
                return true;
            }
        };
        transition::apply(&mut self.role, ctx, transition);
        true
    }
}

/// Whether a message is meant for this replica. `None` means any receiver.
fn is_for(receiver: Option<ReplicaKey>, ctx: &Context) -> bool {
    receiver.is_none_or(|receiver| receiver.admits(ctx.key))
}

/// Decides about a vote from the role, the epoch and the log. (Kafka: `canGrantVote` of each state.)
fn would_grant(role: &Role, ctx: &Context, request: &VoteRequest, candidate: ReplicaKey) -> bool {
    // R11: a replica that has lost synced data does not remember its votes.
    let forgets = ctx.plants().contains(Plant::RecoveringVotes)
        || ctx.plants().contains(Plant::RecoveringObserverVotes) && !ctx.is_voter();
    if ctx.vote_recovery.withholds_vote() && !forgets || !may_support(ctx, request, candidate) {
        return false;
    }
    let is_up_to_date = is_up_to_date(ctx, request);
    match role {
        // Only a higher epoch deposes a leader.
        Role::Leader(_) => false,
        // While the leader answers, there is no reason to elect another one. A pre-vote does no harm before the first
        // answer, nor after the leader has resigned.
        Role::Follower(follower) => {
            // An observer stays a follower of a silent leader, and may be a voter without knowing it.
            let is_silent = !ctx.is_voter() && follower.fetch_deadline <= ctx.instant();
            let has_leader = follower.has_fetched && !follower.leader_resigned && !is_silent;
            let hears_leader = has_leader && !ctx.plants().contains(Plant::FollowerGrantsPreVotes);
            request.pre_vote && !hears_leader && is_up_to_date
        }
        // The vote of this epoch is used up, or the epoch had a leader.
        Role::Candidate(_) | Role::Resigned(_) => request.pre_vote && is_up_to_date,
        Role::Unattached(_) | Role::Prospective(_) if request.pre_vote => is_up_to_date,
        Role::Unattached(_) | Role::Prospective(_) => match (ctx.election.vote, ctx.election.leader) {
            // The candidate repeats its request. Its log was checked the first time.
            (Some(vote), _) => vote.admits(candidate),
            (None, Some(_)) => false,
            (None, None) => is_up_to_date,
        },
    }
}

/// R22: a candidate that names this replica's directory has it in a voter record, which this log may still lack. A static
/// candidate must be configured here: if it was taken off the other nodes' lists, it counts other majorities, and would lead
/// without acknowledged records, or beside another leader.
fn may_support(ctx: &Context, request: &VoteRequest, candidate: ReplicaKey) -> bool {
    let is_dynamic = request.voter.is_some_and(|voter| voter.directory.is_some());
    let has_both = |voters: &VoterSet| voters.contains(candidate) && voters.contains(ctx.key);
    if ctx.plants().contains(Plant::VotesOnlyForKnownVoters) {
        return has_both(ctx.voters());
    }
    ctx.config.membership.can_vote && (is_dynamic || has_both(&ctx.config.voters))
}

/// Whether the candidate's log is not behind this replica's: its last epoch decides, and then its length.
fn is_up_to_date(ctx: &Context, request: &VoteRequest) -> bool {
    let (epoch, end) = (Some(ctx.log.last_epoch()), Some(ctx.log.end()));
    match request.last_epoch {
        _ if request.pre_vote && ctx.plants().contains(Plant::PreVoteIgnoresLog) => true,
        _ if ctx.plants().contains(Plant::VoteIgnoresLogEpoch) => request.last_offset >= end,
        last if ctx.plants().contains(Plant::VoteIgnoresLogLength) => last >= epoch,
        last => (last, request.last_offset) >= (epoch, end),
    }
}

/// When a follower of a resigned leader campaigns, depending on its position among the successors. (Kafka:
/// `LeaderState` / `strictExponentialElectionBackoffMs`.)
fn successor_deadline(ctx: &Context, successors: &[ReplicaKey]) -> Instant {
    let place = successors.iter().position(|successor| successor.admits(ctx.key));
    let wait = successor_wait(ctx.config.election_backoff_max, place, successors.len());
    let is_first = successors.is_empty() || place == Some(0);
    assert!(is_first == wait.is_zero(), "only the first successor campaigns at once");
    ctx.instant() + wait
}

/// Each successor waits twice as long as the one before it, and the last one half of `longest`. Replicas that are not listed wait
/// `longest`. (In Kafka the first waits are rounded to 0 for a long list; then all campaign at once and split the
/// votes.)
fn successor_wait(longest: Duration, place: Option<usize>, count: usize) -> Duration {
    let wait = match place {
        _ if count == 0 => return Duration::ZERO,
        Some(0) => return Duration::ZERO,
        None => longest,
        Some(place) => {
            let step = longest / 1u32.checked_shl(count as u32 - 1).unwrap_or(u32::MAX);
            let factor = 1u32.checked_shl(place as u32 - 1).unwrap_or(u32::MAX);
            step.saturating_mul(factor).min(longest)
        }
    };
    wait.max(TIMER_MIN)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Kafka's formula, for lists that are short enough not to round to 0. (Kafka:
    /// `QuorumState.strictExponentialElectionBackoffMs`.)
    fn naive(longest_ms: u64, place: usize, count: usize) -> u64 {
        if place == 0 {
            return 0;
        }
        if place >= count {
            return longest_ms;
        }
        longest_ms.min((longest_ms >> (count - 1)) << (place - 1))
    }

    #[test]
    fn successors_wait_as_in_kafka() {
        for count in 0..9 {
            for place in 0..count + 1 {
                let known = (place < count).then_some(place);
                let expected = if count == 0 { 0 } else { naive(1024, place, count) };
                let wait = successor_wait(Duration::from_millis(1024), known, count);
                assert_eq!(wait, Duration::from_millis(expected), "{place} of {count}");
            }
        }
    }
}
