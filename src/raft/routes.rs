//! The addresses at which a replica tries to reach a node that may not be at its recorded one (R26).
//!
//! A leader may have moved, so that its recorded address is wrong, or it may advertise a wrong one. A follower tries both in
//! turn, and any other address at which its fetch succeeds. `role/search` finds the voters for an election.
//!
//! **Why a wrong address is safe.** Only the leader of the epoch answers a Fetch without an error, and only the named voter
//! answers a Vote without one. Nothing here is durable, and nothing changes the voters.

use std::collections::VecDeque;

use crate::ids::{Endpoint, ReplicaId};
use crate::plant::Plant;
use crate::raft::calls::Peer;
use crate::raft::context::Context;

#[derive(Debug, Default)]
pub(super) struct Routes {
    /// The addresses at which a search has found voters. They count until the next commit, after which the leader records them.
    found: Vec<(ReplicaId, Endpoint)>,
    /// Further addresses of the leader, the next one to try first.
    spare: VecDeque<Endpoint>,
    /// A bootstrap server that has turned out to be the leader. Only fetches use it, because it may be a name for several nodes.
    detour: Option<Endpoint>,
    /// Whether the address in use has replaced a failed one, and no fetch has gone to it yet.
    pub is_untried: bool,
}

impl Routes {
    /// A search has found a voter at this address.
    pub fn on_found(&mut self, voter: ReplicaId, endpoint: Endpoint) {
        self.found.retain(|(id, _)| *id != voter);
        self.found.push((voter, endpoint));
    }

    /// A leader has committed, so it records the addresses from here on.
    pub fn on_commit(&mut self) {
        self.found.clear();
    }

    /// Forgets the addresses of the former leader.
    pub fn on_new_leader(&mut self) {
        self.spare.clear();
        self.detour = None;
        self.is_untried = false;
    }

    /// The address at which a search has found this voter.
    pub fn found(&self, voter: ReplicaId) -> Option<&Endpoint> {
        self.found.iter().find(|(id, _)| *id == voter).map(|(_, endpoint)| endpoint)
    }
}

impl Context {
    /// The address for the next fetch from the leader.
    pub fn route_to_leader(&self) -> Option<&Endpoint> {
        self.routes.detour.as_ref().or(self.leader_endpoint())
    }

    /// A message names this address for the known leader.
    pub fn add_leader_address(&mut self, endpoint: Endpoint) {
        if self.leader_endpoint() != Some(&endpoint) && !self.routes.spare.contains(&endpoint) {
            self.routes.spare.push_front(endpoint);
            self.routes.spare.truncate(SPARE_MAX);
        }
    }

    /// The leader does not answer at the address in use. Returns whether there is another one, which is in use from here on.
    pub fn try_next_leader_address(&mut self) -> bool {
        let (Some(leader), Some(failed)) = (self.election.leader, self.route_to_leader().cloned()) else {
            return false;
        };
        if self.plants().contains(Plant::LeaderAddressNeverChanges) {
            return false;
        }
        if self.routes.detour.take().is_none() {
            self.routes.detour = self.routes.found(leader).cloned();
            self.voters().endpoint(leader).cloned().into_iter().for_each(|recorded| self.add_leader_address(recorded));
            if let Some(next) = self.routes.spare.pop_front() {
                self.routes.spare.push_back(failed.clone());
                self.election.leader_endpoint = Some(next);
            }
        }
        self.routes.is_untried = self.route_to_leader() != Some(&failed);
        self.routes.is_untried
    }

    /// Gives up the unanswered fetch if the leader has another address. After a failed fetch, the next address is in use already,
    /// and must get its turn: of two addresses, a second change would return to the wrong one.
    pub fn redirect_fetch(&mut self, leader: ReplicaId) {
        let has_other = match self.calls.awaits(Peer::Replica(leader)) {
            true => self.try_next_leader_address(),
            false => self.routes.detour.is_some() || !self.routes.spare.is_empty(),
        };
        if has_other && self.calls.is_any_outstanding() {
            self.calls.forget_all();
        }
    }

    /// A fetch from this peer has succeeded, so its address leads to the leader.
    pub fn on_leader_reached(&mut self, peer: Peer) {
        let Some(leader) = self.election.leader else { return };
        if peer != Peer::Replica(leader) && !self.plants().contains(Plant::LeaderAddressNeverChanges) {
            self.routes.detour = self.destination(peer).map(|to| to.endpoint);
            // The backoff was for another address. While it lasts, each fetch would open a connection to a bootstrap server.
            self.calls.forget(Peer::Replica(leader));
        }
        // During a detour no fetch tests the leader's endpoint, so other requests use the one that the leader has recorded.
        if self.routes.detour.is_some()
            && let Some(recorded) = self.voters().endpoint(leader)
        {
            self.election.leader_endpoint = Some(recorded.clone());
        }
    }
}

/// The recorded address, the advertised one, and one from a node whose log is behind.
const SPARE_MAX: usize = 3;
