//! The search of a prospective replica for voters that have moved (R26).
//!
//! Only a leader records a new address, and only voters that reach each other elect one. So if a pre-vote is undecided after
//! half an election timeout, the replica probes its bootstrap servers and all recorded addresses for the voters that have not
//! answered. Where a voter answers, it gets the requests of the election. The answer to a probe never counts as a vote.
//!
//! A refusal does not say which node has answered. So that node is asked for each other missing voter, on the same connection: a
//! new one to a name would lead to another node.
//!
//! Static voters do not search: their files have the addresses, and a Vote of version 0 names no receiver.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::ids::{Endpoint, ReplicaKey};
use crate::plant::Plant;
use crate::raft::calls::Peer;
use crate::raft::context::{Context, TIMER_MIN};
use crate::raft::message::VoteRequest;
use crate::raft::probes::{Found, Probes};
use crate::raft::role::campaign::Tally;
use crate::raft::{CallId, Request, VoterNote};
use crate::sort::Sort;
use crate::time::Instant;

#[derive(Debug)]
pub(in crate::raft) struct Search {
    /// When the next probes are sent; `None` if the replica does not search.
    pub due: Option<Instant>,
    /// The addresses that are left of this pass; `None` before the first one. Later passes have only the bootstrap servers, because a
    /// name among them may lead to another node each time.
    untried: Option<Vec<Endpoint>>,
    probes: Probes,
    /// For each probe, the voters for which its receiver has not been asked yet.
    unasked: BTreeMap<CallId, Vec<ReplicaKey>>,
}

impl Search {
    /// The search of a pre-vote that begins now.
    pub fn new(ctx: &Context) -> Search {
        let is_dynamic = ctx.voters.kraft_version() > 0;
        let searches = is_dynamic && !ctx.plants().contains(Plant::MovedVotersNotSearched);
        let due = searches.then(|| ctx.instant() + ctx.election_timeout() / 2);
        Search { due, untried: None, probes: Probes::default(), unasked: BTreeMap::new() }
    }

    /// Opens the connections that are due, at most one for each other voter.
    pub fn poll(&mut self, ctx: &mut Context, tally: &Tally) {
        if self.due.is_none_or(|due| due > ctx.instant()) {
            return;
        }
        let others = ctx.remote_voters().count();
        for _ in 0..others {
            // One silent node behind a name must not block the probes of the other nodes.
            let Some(at) = self.next_address(ctx, tally).filter(|at| self.probes.awaited_at(ctx, at) < others) else {
                continue;
            };
            let is_asked_anyway = |id| ctx.routes.found(id).is_none() && ctx.voters().endpoint(id) == Some(&at);
            let voters = ctx.voters().keys().filter(|key| !is_asked_anyway(key.id)).collect();
            self.ask_for_next(ctx, tally, at, voters);
        }
        // With a fixed pause, the requests for a voter could get the same address of a name every time.
        let backoff = match ctx.plants().contains(Plant::SearchWithoutBackoff) {
            true => TIMER_MIN,
            false => ctx.config.retry_backoff.max(TIMER_MIN),
        };
        self.due = Some(ctx.instant() + backoff + Duration::from_nanos(ctx.prng.below(backoff.as_nanos() as u64)));
    }

    /// Sends the requests for a voter to the address at which it has answered a probe. After a refusal, asks for the next voter.
    pub fn on_probed(&mut self, ctx: &mut Context, tally: &Tally, call: CallId, found: Found) {
        let Some(probe) = self.probes.on_answer(call, found) else { return };
        let (voter, at) = (probe.key.id, probe.endpoint.clone());
        let unasked = self.unasked.remove(&call).unwrap_or_default();
        if found == Found::OtherReplica {
            self.ask_for_next(ctx, tally, at, unasked);
        } else if found.is_replica() && tally.awaits(voter) {
            ctx.calls.forget(Peer::Replica(voter));
            if ctx.routes.found(voter) != Some(&at) {
                ctx.routes.on_found(voter, at.clone());
                ctx.note_voters(VoterNote::Found { voter, at });
            }
        }
    }

    fn next_address(&mut self, ctx: &mut Context, tally: &Tally) -> Option<Endpoint> {
        if self.untried.as_ref().is_none_or(Vec::is_empty) {
            let mut pass = addresses(ctx, tally);
            pass.retain(|at| self.untried.is_none() || ctx.configured_servers().any(|server| server == at));
            ctx.prng.shuffle(&mut pass);
            self.untried = Some(pass);
        }
        self.untried.as_mut()?.pop()
    }

    /// Probes an address for a random one of these voters that is still missing.
    fn ask_for_next(&mut self, ctx: &mut Context, tally: &Tally, at: Endpoint, mut voters: Vec<ReplicaKey>) {
        voters.retain(|&key| tally.awaits(key.id) && !self.probes.has_found(key));
        ctx.prng.shuffle(&mut voters);
        let Some(key) = voters.pop() else { return };
        let request = VoteRequest { voter: Some(key), ..ctx.vote_request() };
        self.unasked.insert(self.probes.send(ctx, key, at, Request::Vote(request)), voters);
    }
}

/// The bootstrap servers and the recorded addresses, except those of this replica and of the voters that have answered there.
fn addresses(ctx: &Context, tally: &Tally) -> Vec<Endpoint> {
    let recorded = |key: ReplicaKey| ctx.voters().endpoint(key.id);
    let mut addresses = Vec::from_iter(ctx.configured_servers().chain(ctx.voters().keys().filter_map(recorded)));
    addresses.sort_stable();
    addresses.dedup();
    let is_at_recorded = |key: &ReplicaKey| match key.id == ctx.key.id {
        true => recorded(*key) == ctx.config.listeners.first().map(|own| &own.endpoint) && !ctx.guesses_host(),
        false => !tally.awaits(key.id) && ctx.routes.found(key.id).is_none(),
    };
    addresses.retain(|address| ctx.voters().keys().filter(is_at_recorded).all(|key| recorded(key) != Some(address)));
    addresses.into_iter().cloned().collect()
}
