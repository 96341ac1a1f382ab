//! Handles the responses of peers: first the errors, in the order of Kafka's handlers, then the result, in the role
//! that asked.
//!
//! Kafka throws after some responses (INVALID_REQUEST, an inconsistent leader, a body of the wrong type), and repeats
//! the request without a pause after others (error 75, a resigned leader that still names itself). This replica backs
//! off from the peer instead.

use bytes::Bytes;

use crate::ids::{Endpoint, Epoch, ReplicaId};
use crate::log::{Gone, LoadId};
use crate::plant::Plant;
use crate::raft::calls::{Peer, SentRequest};
use crate::raft::context::{Reachable, next_epoch};
use crate::raft::message::{FetchSnapshotResponse, ProbeAnswer, ResponseBody};
use crate::raft::probes::Found;
use crate::raft::role::Role;
use crate::raft::role::campaign::Ballot;
use crate::raft::role::candidate::Candidate;
use crate::raft::role::next::Transition;
use crate::raft::role::prospective::Prospective;
use crate::raft::snapshots::installing;
use crate::raft::{
    CallError, CallId, ErrorCode, Note, Replica, Response, identity, membership, recovering, transition, verification,
};

impl Replica {
    /// Handles a response or a failure. Only the answer to the current request counts (R4).
    pub(super) fn on_response(&mut self, call: CallId, body: Result<Response, CallError>) {
        let mut asked = self.ctx.calls.finish(call);
        if asked.is_none() && self.ctx.plants().contains(Plant::SupersededAnswerObeyed) {
            asked = self.ctx.calls.finish_superseded(call);
        }
        let Some((peer, asked)) = asked else {
            return self.ctx.note(Note::StaleAnswer);
        };
        let is_there = body.as_ref().is_ok_and(|response| response.error != ErrorCode::BrokerNotAvailable);
        let is_old = body.as_ref().is_err_and(|error| *error == CallError::Unsupported);
        self.ctx.note_reachable(peer, if is_there || is_old { Reachable::Yes } else { Reachable::No });
        match body {
            _ if asked == SentRequest::Notice => self.ctx.back_off(peer),
            Ok(response) if asked == SentRequest::Epoch => recovering::on_epoch_answer(&mut self.ctx, peer, &response),
            Ok(response) if response.error == ErrorCode::UnsupportedVersion => self.on_unsupported(peer, asked),
            Ok(Response { error, epoch, leader, endpoint, body }) => {
                if self.accepts_answer(peer, asked, error, (epoch, leader, endpoint)) {
                    self.deliver(peer, asked, body);
                }
            }
            Err(CallError::Unsupported) => self.on_unsupported(peer, asked),
            Err(CallError::Disconnected) => self.fail(peer, asked),
        }
    }

    /// As [`Replica::on_response`], for a FetchSnapshot.
    pub(super) fn on_snapshot_response(&mut self, call: CallId, body: Result<FetchSnapshotResponse, CallError>) {
        let Some((peer, asked)) = self.ctx.calls.finish(call) else { return self.ctx.note(Note::StaleAnswer) };
        self.ctx.note_reachable(peer, if body.is_ok() { Reachable::Yes } else { Reachable::No });
        let Ok(FetchSnapshotResponse { error, epoch, leader, endpoint, chunk, log }) = body else {
            return self.fail(peer, asked);
        };
        if self.ctx.identity.final_id().is_some() && identity::differs(&self.ctx, log) {
            installing::abandon(&mut self.ctx, "it belongs to another log");
            return self.fail(peer, asked);
        }
        if self.accepts_answer(peer, asked, error, (epoch, leader, endpoint))
            && let Role::Follower(follower) = &mut self.role
        {
            follower.on_chunk(&mut self.ctx, peer, chunk, log);
        }
    }

    /// As [`Replica::on_response`], for a probe.
    pub(super) fn on_probed(&mut self, call: CallId, body: Result<ProbeAnswer, CallError>) {
        if self.ctx.calls.finish(call).is_none() {
            return self.ctx.note(Note::StaleAnswer);
        }
        let Ok(answer) = body else { return };
        let found = Found::of(&self.ctx, &answer);
        match &mut self.role {
            Role::Leader(leader) => leader.on_probed(call, found),
            Role::Prospective(Prospective { search, tally, .. }) => search.on_probed(&mut self.ctx, tally, call, found),
            _ => unreachable!("a change of role forgets all probes"),
        }
        let Response { epoch, leader, endpoint, .. } = answer.response;
        self.follow_message(epoch, leader, endpoint);
    }

    /// Handles batches from the disk that were no longer in memory.
    pub(super) fn on_loaded(&mut self, load: LoadId, bytes: Result<Bytes, Gone>) {
        let ctx = &mut self.ctx;
        if ctx.applier.awaits(load) {
            if ctx.applier.on_loaded(bytes, &ctx.log, ctx.committed, ctx.config.fetch_bytes_max, &mut ctx.out) {
                return ctx.apply();
            }
            return verification::on_unreadable(ctx, ctx.applier.applied());
        }
        if ctx.verification.awaits(load) {
            return verification::on_loaded(ctx, bytes);
        }
        // The loads of an earlier leadership were forgotten with it.
        if let Role::Leader(leader) = &mut self.role {
            leader.on_loaded(ctx, load, bytes);
        }
    }

    /// Handles the error, the epoch and the leader in an answer that counts. Returns whether the role gets its result.
    fn accepts_answer(
        &mut self,
        peer: Peer,
        asked: SentRequest,
        error: ErrorCode,
        (epoch, leader, endpoint): (Epoch, Option<ReplicaId>, Option<Endpoint>),
    ) -> bool {
        let own = self.ctx.election.epoch;
        // A peer without a leader learns later epochs from the next election.
        if error == ErrorCode::UnknownLeaderEpoch && leader.is_some() && membership::on_peer_behind(&mut self.ctx, peer)
        {
            return false;
        }
        if epoch < own || error == ErrorCode::UnknownLeaderEpoch {
            // The peer lags behind, and would give the same answer again at once.
            self.fail(peer, asked);
            return false;
        }
        if epoch > own || matches!(error, ErrorCode::FencedLeaderEpoch | ErrorCode::NotLeaderOrFollower) {
            self.follow_message(epoch, leader, endpoint);
            if self.ctx.election.epoch == own && !self.ctx.plants().contains(Plant::RefusedFetchRepeated) {
                // A resigned leader names itself until the next epoch. Kafka asks it again and again without a pause.
                self.fail(peer, asked);
            }
            return false;
        }
        // An unattached replica may know the leader and not its endpoint, which this answer contains.
        let has_leader = self.ctx.election.leader.is_some() && !matches!(self.role, Role::Unattached(_));
        // A voter that has given up its leader may have tried a wrong address.
        let names_leader = asked == SentRequest::Vote
            && leader == self.ctx.election.leader
            && self.ctx.election.leader_endpoint.is_some();
        let is_accepted =
            (has_leader && !names_leader || self.follow_message(epoch, leader, endpoint)) && error == ErrorCode::None;
        if !is_accepted {
            self.fail(peer, asked);
        }
        is_accepted
    }

    /// Passes an answer of this epoch without an error to the role that asked. If the role wants to change, it says so in
    /// its next `poll`.
    fn deliver(&mut self, peer: Peer, asked: SentRequest, body: ResponseBody) {
        let ctx = &mut self.ctx;
        match (&mut self.role, asked, body) {
            (
                Role::Prospective(Prospective { tally, .. }) | Role::Candidate(Candidate { tally, .. }),
                SentRequest::Vote,
                ResponseBody::Vote { granted },
            ) => tally.record(peer, if granted { Ballot::Granted } else { Ballot::Rejected }),
            (Role::Follower(follower), SentRequest::Fetch(offset), ResponseBody::Fetch(response)) => {
                follower.on_fetched(ctx, peer, offset, response)
            }
            (Role::Resigned(resigned), SentRequest::EndQuorumEpoch, ResponseBody::EndQuorumEpoch) => {
                resigned.on_told(ctx, peer)
            }
            // A leader learns from fetches which voters know it.
            (Role::Leader(_), SentRequest::BeginQuorumEpoch, ResponseBody::BeginQuorumEpoch) => {}
            // This answer has just turned the candidate into a follower.
            (_, SentRequest::Vote, ResponseBody::Vote { .. }) => {}
            _ => {
                ctx.contradiction("an answer does not fit its question");
                self.fail(peer, asked);
            }
        }
    }

    /// A voter does not support pre-votes, so the election is held without one. (KIP-996.)
    fn on_unsupported(&mut self, peer: Peer, asked: SentRequest) {
        match (&self.role, asked) {
            _ if self.ctx.plants().contains(Plant::PreVoteRequired) => self.fail(peer, asked),
            (Role::Prospective(_), SentRequest::Vote) if next_epoch(self.ctx.election.epoch).is_some() => {
                transition::apply(&mut self.role, &mut self.ctx, Transition::Candidate);
            }
            _ => self.fail(peer, asked),
        }
    }

    /// The request failed: leaves the peer alone for a while.
    fn fail(&mut self, peer: Peer, asked: SentRequest) {
        // A voter gives up a silent leader. An observer would go back to it after each refusal, and wait for another timeout.
        let is_beside_leader = self.ctx.election.leader.is_some_and(|leader| peer != Peer::Replica(leader));
        if asked.is_fetch() && is_beside_leader && !self.ctx.is_voter() {
            self.ctx.fetch_failed_at = Some(peer);
        }
        if asked.is_fetch() {
            self.ctx.fetch_is_retry = true;
        }
        if asked.is_fetch() && self.ctx.election.leader.map(Peer::Replica) == Some(peer) {
            self.ctx.try_next_leader_address();
        }
        self.ctx.back_off(peer);
    }
}
