//! The node's part in changes of voters. A leader passes a request to its replica. A follower forwards it to the leader, as
//! Kafka's brokers do, and sends the changes with which its own replica joins.
//!
//! **Invariant.** At most one change is on its way to the leader, on a connection of its own.

use bytes::Bytes;

use crate::ids::ReplicaKey;
use crate::node::connection_limiter::RequestSource;
use crate::node::node::{Awaited, Node};
use crate::node::output::{Output, note_voters};
use crate::node::peer::listeners::PAUSE_MIN;
use crate::node::peer::peers::{Body, Lane};
use crate::node::serve::describe;
use crate::node::serve::exchange::{Caller, OutgoingResponse};
use crate::node::wire::voter_changes;
use crate::plant::Plant;
use crate::protocol::{errors, schema};
use crate::raft::message::{ChangeError, ChangeOutcome, VoterChange};
use crate::raft::step::Input;
use crate::raft::{CallError, Destination, Ticket, VoterNote};
use crate::record::DecodeError;
use crate::time::{Instant, Now};

/// The changes that a node sends to its leader.
#[derive(Debug, Default)]
pub(super) struct SentChanges {
    /// The end of the wait for the leader's answer, and the ticket of the request if it is forwarded.
    open: Option<(Instant, Option<Ticket>)>,
    /// The leader's answer, or the reason why there is none.
    pub answer: Option<Result<ChangeOutcome, CallError>>,
    /// The last change that the replica wanted, and when it may be repeated.
    own: Option<(VoterChange, Instant)>,
}

impl SentChanges {
    /// When the wait for an answer ends, or else when the node's own change is repeated.
    pub fn deadline(&self) -> Option<Instant> {
        self.open.map(|(deadline, _)| deadline).or(self.own.as_ref().map(|(_, again)| *again))
    }
}

impl Node {
    /// Handles AddRaftVoter, RemoveRaftVoter or UpdateFeatures.
    pub(super) fn on_voter_change(
        &mut self,
        now: Now,
        caller: Caller,
        frame: &Bytes,
        out: &mut Vec<Output>,
    ) -> Result<(), DecodeError> {
        let asked = voter_changes::read_request(caller.api, caller.version, frame, &self.names)?;
        if self.inbound.admits(caller.connection, RequestSource::Stranger, frame, out) {
            let ticket = self.next_ticket;
            self.await_answer(Awaited::Maintenance(caller), now.monotonic);
            match (asked, self.leader_to_ask()) {
                (Err(refusal), _) => self.on_outcome(now, ticket, &refusal, out),
                (Ok(change), None) => self.inbox.push_back(Input::ChangeVoters { ticket, change }),
                (Ok(_), Some(_)) if self.sent_changes.open.is_some() => {
                    let refusal = ChangeError::TimedOut.because("another change of voters is under way");
                    self.on_outcome(now, ticket, &refusal, out);
                }
                (Ok(change), Some(leader)) => self.send_change(now, leader, change, Some(ticket), out),
            }
        }
        Ok(())
    }

    /// Passes an UpdateRaftVoter that has passed the node's checks to the replica. If voters never change, `reply` answers it.
    pub(super) fn on_voter_update(
        &mut self,
        now: Now,
        caller: Caller,
        frame: &Bytes,
        reply: OutgoingResponse,
        out: &mut Vec<Output>,
    ) {
        let asked = self.context(now, caller).decode(&schema::UPDATE_RAFT_VOTER_REQUEST, frame).ok();
        let change = asked.as_ref().and_then(voter_changes::update_of);
        let Some(change) = change.filter(|_| self.replica.kraft_versions().is_some()) else {
            return self.reply(caller, reply, out);
        };
        self.inbox.push_back(Input::ChangeVoters { ticket: self.next_ticket, change });
        self.await_answer(Awaited::VoterUpdate(caller), now.monotonic);
        self.hold_or_resume(caller.connection, out);
    }

    /// Passes a note on. Clients and the leader get the host that the replica has adopted.
    pub(super) fn on_voter_note(&mut self, note: VoterNote, out: &mut Vec<Output>) {
        if let VoterNote::HostAdopted { at } = &note {
            self.config.advertised[0].endpoint = at.clone();
        }
        note_voters(note, out);
    }

    /// Ends the change that is on its way to the leader, and sends the one that the replica wants, if it is due.
    pub(super) fn exchange_changes(&mut self, now: Now, out: &mut Vec<Output>) {
        let has_answer = self.sent_changes.answer.is_some();
        if let Some((_, ticket)) = self.sent_changes.open.take_if(|(until, _)| has_answer || *until <= now.monotonic) {
            self.peers.leave(Lane::Changes, out);
            let outcome = match self.sent_changes.answer.take() {
                Some(Ok(outcome)) => outcome,
                Some(Err(CallError::Unsupported)) => {
                    ChangeError::UnsupportedVersion.because("the leader's version does not have this request")
                }
                _ => ChangeError::TimedOut.because("the leader has not answered, but may still make the change"),
            };
            match ticket {
                Some(ticket) => self.on_outcome(now, ticket, &outcome, out),
                None if outcome.error == errors::NONE => {}
                None => note_voters(VoterNote::JoinRefused { error: outcome.error, message: outcome.message }, out),
            }
        }
        let wanted = self.replica.wanted_change();
        self.withdraw_unwanted(wanted.as_ref(), out);
        let wanted = wanted.and_then(|change| Some((change, self.leader_to_ask()?)));
        let Some((change, leader)) = wanted else { return self.sent_changes.own = None };
        let is_early = |(last, again): &(VoterChange, Instant)| *last == change && now.monotonic < *again;
        if self.sent_changes.open.is_none() && !self.sent_changes.own.as_ref().is_some_and(is_early) {
            let again = now.monotonic + self.config.raft.fetch_timeout.max(PAUSE_MIN);
            self.sent_changes.own = Some((change.clone(), again));
            note_voters(VoterNote::Joining { change: change.clone() }, out);
            self.send_change(now, leader, change, None, out);
        }
    }

    /// Drops the node's own change if it still waits for its connection, and the replica does not want it. Otherwise: (1) a
    /// request to be added waits; (2) the operator adds the node, and removes it; (3) the request leaves, and undoes the
    /// removal. The script `a_removed_node_stays_out` replays it.
    fn withdraw_unwanted(&mut self, wanted: Option<&VoterChange>, out: &mut Vec<Output>) {
        let is_own = matches!(self.sent_changes.open, Some((_, None)));
        let is_unwanted = is_own && self.peers.unsent_change().is_some_and(|unsent| Some(unsent) != wanted);
        if is_unwanted && !self.config.raft.plants.contains(Plant::OutdatedJoinSent) {
            self.sent_changes.open = None;
            self.peers.leave(Lane::Changes, out);
        }
    }

    /// The leader, if it is another node with a known endpoint.
    fn leader_to_ask(&self) -> Option<Destination> {
        let published = self.replica.published();
        let leader = published.leader.filter(|leader| *leader != self.config.raft.id)?;
        Some(Destination { replica: Some(ReplicaKey::of(leader)), endpoint: published.leader_endpoint?.clone() })
    }

    fn send_change(
        &mut self,
        now: Now,
        to: Destination,
        change: VoterChange,
        ticket: Option<Ticket>,
        out: &mut Vec<Output>,
    ) {
        // The leader itself waits for a request timeout.
        self.sent_changes.open = Some((now.monotonic + 2 * self.config.raft.request_timeout, ticket));
        self.send(now, to, Body::Change(change), out);
    }

    /// Sends the response to a change of voters.
    pub(super) fn on_outcome(&mut self, now: Now, ticket: Ticket, outcome: &ChangeOutcome, out: &mut Vec<Output>) {
        match self.take_waiting(ticket).awaited {
            Awaited::Maintenance(caller) => {
                let frame = voter_changes::write_response(caller.api, caller.version, caller.correlation, outcome);
                self.respond(caller, frame, voter_changes::error_of(caller.api, outcome), out);
            }
            Awaited::VoterUpdate(caller) => {
                let reply = describe::voter_updated(&self.context(now, caller), outcome.error);
                self.reply(caller, reply, out);
            }
            Awaited::Response(caller, _) => unreachable!("a {} changes no voter", caller.api),
        }
    }
}
