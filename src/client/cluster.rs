//! The current leader, as far as a session knows it.
//!
//! A session may ask any node, and any answer may be stale: a node that was cut off still describes the past. The
//! leader epoch orders the answers, so an answer with a lower epoch than one already accepted is ignored. (Kafka:
//! `Metadata.updateLatestMetadata` keeps the partition of the higher epoch.)
//!
//! **Invariants**: the epoch never decreases; a leader in doubt is not returned until an answer names a leader again.

use litemap::LiteMap;

use crate::client::message::Hint;
use crate::ids::Endpoint;

/// The known nodes, and which of them leads.
#[derive(Clone, Debug)]
pub struct Cluster {
    endpoints: Vec<Endpoint>,
    brokers: LiteMap<i32, Endpoint>,
    leader: Option<Endpoint>,
    epoch: i32,
    is_in_doubt: bool,
    turn: usize,
}

impl Cluster {
    /// Knows only the bootstrap endpoints; `turn` selects the one to ask first.
    pub fn new(bootstrap: &[Endpoint], turn: usize) -> Cluster {
        let (endpoints, brokers) = (bootstrap.to_vec(), LiteMap::new());
        Cluster { endpoints, brokers, leader: None, epoch: -1, is_in_doubt: false, turn }
    }

    /// The leader, unless it is unknown or in doubt.
    pub fn leader(&self) -> Option<&Endpoint> {
        self.leader.as_ref().filter(|_| !self.is_in_doubt)
    }

    /// The highest leader epoch seen, −1 at first.
    pub fn epoch(&self) -> i32 {
        self.epoch
    }

    /// The number of endpoints that can be asked for the leader.
    pub fn endpoint_count(&self) -> usize {
        self.endpoints.len()
    }

    /// All known endpoints, at least one.
    pub fn endpoints(&self) -> &[Endpoint] {
        &self.endpoints
    }

    /// The next endpoint to ask. All take turns, so that a node that describes the past is not asked twice in a row.
    pub fn next_endpoint(&mut self) -> Endpoint {
        self.turn = (self.turn + 1) % self.endpoints.len();
        self.endpoints[self.turn].clone()
    }

    /// The leader did not answer, or said that it does not lead. Another node must be asked.
    pub fn doubt(&mut self) {
        self.is_in_doubt = true;
    }

    /// Calls [`Cluster::doubt`] if this endpoint is the leader's.
    pub fn doubt_endpoint(&mut self, endpoint: &Endpoint) {
        if self.leader.as_ref() == Some(endpoint) {
            self.doubt();
        }
    }

    /// Takes a Metadata answer. Endpoints are added and never removed: a node that is down today may be the only one up
    /// tomorrow.
    pub fn learn(&mut self, brokers: Vec<(i32, Endpoint)>, leader: i32, epoch: i32) {
        for (id, endpoint) in brokers {
            if !self.endpoints.contains(&endpoint) && self.endpoints.len() < ENDPOINTS_MAX {
                self.endpoints.push(endpoint.clone());
            }
            if self.brokers.len() < ENDPOINTS_MAX || self.brokers.contains_key(&id) {
                self.brokers.insert(id, endpoint);
            }
        }
        if leader < 0 || epoch < self.epoch {
            return;
        }
        let Some(endpoint) = self.brokers.get(&leader) else { return };
        self.leader = Some(endpoint.clone());
        self.epoch = epoch;
        self.is_in_doubt = false;
    }

    /// Takes the leader that a refusal names, but only with a higher epoch: otherwise two nodes that name each other
    /// could send a session back and forth for ever. Returns whether the leader is known again.
    pub fn follow(&mut self, hint: Option<Hint>) -> bool {
        let Some(hint) = hint.filter(|hint| hint.epoch > self.epoch) else { return false };
        let Some(endpoint) = hint.endpoint.or_else(|| self.brokers.get(&hint.leader).cloned()) else { return false };
        self.learn(vec![(hint.leader, endpoint)], hint.leader, hint.epoch);
        self.leader().is_some()
    }
}

/// Limits the remembered nodes, however many a broker lists.
const ENDPOINTS_MAX: usize = 64;

#[cfg(test)]
mod tests {
    use super::*;

    fn at(port: u16) -> Endpoint {
        Endpoint::new("n", port)
    }

    #[test]
    fn an_answer_of_a_lower_epoch_is_ignored() {
        let mut cluster = Cluster::new(&[at(1)], 0);
        cluster.learn(vec![(1, at(1)), (2, at(2))], 1, 4);
        cluster.doubt();
        cluster.learn(vec![], 2, 3);
        assert_eq!(cluster.leader(), None);
        cluster.learn(vec![], 1, 4);
        assert_eq!(cluster.leader(), Some(&at(1)));
    }

    #[test]
    fn a_hint_is_followed_once() {
        let mut cluster = Cluster::new(&[at(1)], 0);
        cluster.learn(vec![(1, at(1)), (2, at(2))], 1, 4);
        cluster.doubt();
        let hint = Some(Hint { leader: 2, epoch: 5, endpoint: None });
        assert!(cluster.follow(hint.clone()));
        cluster.doubt();
        assert!(!cluster.follow(hint));
    }
}
