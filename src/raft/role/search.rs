//! The search of a prospective replica for voters that have moved (R26).
//!
//! Only a leader records a new address, and only voters that reach each other elect one. So if a pre-vote is undecided after
//! half an election timeout, the replica probes its bootstrap servers and all recorded addresses for the voters that have not
//! answered. Where a voter answers, it gets the requests of the election. The answer to a probe never counts as a vote.
//!
//! Static voters do not search: their files have the addresses, and a Vote of version 0 names no receiver.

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
    /// The probes that are left of this pass. Passes repeat, because a name may lead to another node each time.
    untried: Vec<(ReplicaKey, Endpoint)>,
    probes: Probes,
}

impl Search {
    /// The search of a pre-vote that begins now.
    pub fn new(ctx: &Context) -> Search {
        let is_dynamic = ctx.voters.kraft_version() > 0 && ctx.membership.settings.is_some();
        let searches = is_dynamic && !ctx.plants().contains(Plant::MovedVotersNotSearched);
        let due = searches.then(|| ctx.instant() + ctx.election_timeout() / 2);
        Search { due, untried: Vec::new(), probes: Probes::default() }
    }

    /// Sends the probes that are due, at most one for each other voter.
    pub fn poll(&mut self, ctx: &mut Context, tally: &Tally) {
        if self.due.is_none_or(|due| due > ctx.instant()) {
            return;
        }
        if self.untried.is_empty() {
            self.untried = places(ctx, tally);
            ctx.prng.shuffle(&mut self.untried);
        }
        self.untried.retain(|(key, endpoint)| tally.awaits(key.id) && !self.probes.is_awaited(ctx, endpoint));
        let later = self.untried.len().saturating_sub(ctx.remote_voters().count());
        for (key, endpoint) in self.untried.split_off(later) {
            let request = VoteRequest { voter: Some(key), ..ctx.vote_request() };
            self.probes.send(ctx, key, endpoint, Request::Vote(request));
        }
        // With a fixed pause, the requests for a voter could get the same address of a name every time.
        let backoff = ctx.config.retry_backoff.max(TIMER_MIN);
        self.due = Some(ctx.instant() + backoff + Duration::from_nanos(ctx.prng.below(backoff.as_nanos() as u64)));
    }

    /// Sends the requests for a voter to the address at which it has answered a probe.
    pub fn on_probed(&mut self, ctx: &mut Context, tally: &Tally, call: CallId, found: Found) {
        let Some(probe) = self.probes.on_answer(call, found) else { return };
        if found.is_replica() && tally.awaits(probe.key.id) {
            ctx.routes.on_found(probe.key.id, probe.endpoint.clone());
            ctx.calls.forget(Peer::Replica(probe.key.id));
            ctx.note_voters(VoterNote::Found { voter: probe.key.id, at: probe.endpoint.clone() });
        }
    }
}

/// Each voter that has not answered, with each address at which it is not asked anyway.
fn places(ctx: &Context, tally: &Tally) -> Vec<(ReplicaKey, Endpoint)> {
    let recorded = |key: ReplicaKey| ctx.voters().endpoint(key.id);
    let mut addresses = Vec::from_iter(ctx.configured_servers().chain(ctx.voters().keys().filter_map(recorded)));
    addresses.sort_stable();
    addresses.dedup();
    let is_at_recorded = |key: &ReplicaKey| match key.id == ctx.key.id {
        true => recorded(*key) == ctx.config.listeners.first().map(|own| &own.endpoint) && !ctx.guesses_host(),
        false => !tally.awaits(key.id) && ctx.routes.found(key.id).is_none(),
    };
    addresses.retain(|address| ctx.voters().keys().filter(is_at_recorded).all(|key| recorded(key) != Some(address)));
    let missing = ctx.voters().keys().filter(|key| tally.awaits(key.id));
    let places = missing.flat_map(|key| addresses.iter().map(move |&address| (key, address.clone())));
    places.filter(|(key, address)| ctx.routes.found(key.id).or(recorded(*key)) != Some(address)).collect()
}
