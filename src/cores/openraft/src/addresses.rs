//! Delivers by address, so that a client of openraft's network that outlives a member's move is noticed.
//!
//! An old address stops working for a sender when that sender has committed the new one. So a node with an outdated
//! membership still reaches its peers, and the judge's demands for progress stay true.

use std::sync::Mutex;

use kit::NodeId;
use tokio::time::Instant;

use crate::cures;
use crate::network::Network;
use crate::types::Address;

/// The address for which openraft has made a client.
pub struct Route {
    node: NodeId,
    address: Address,
    /// The times of the refused calls. The calls of one pipeline count as one.
    refusals: Mutex<Vec<Instant>>,
}

impl Route {
    pub fn new(node: NodeId, address: Address) -> Self {
        Self { node, address, refusals: Mutex::default() }
    }

    /// Panics if openraft keeps using an old address. Otherwise the next election would repair the fault, and hide it.
    pub fn is_open(&self, network: &Network) -> bool {
        let store = network.store.lock();
        let Self { node, address, .. } = self;
        let Some(new) = store.settled_address(*node).filter(|new| new > address) else { return true };
        if network.follows_moves {
            cures::report_old_address(&store, *node);
            return true;
        }
        let mut refusals = self.refusals.lock().expect("no task has panicked");
        refusals.push(Instant::now());
        refusals.dedup();
        assert!(
            refusals.len() <= LATE_CALLS_MAX,
            "openraft keeps calling node {node} at the old address {address}, although it has committed the address {new}"
        );
        false
    }
}

/// A task that openraft has told to end may still be in the middle of its work.
const LATE_CALLS_MAX: usize = 2;
