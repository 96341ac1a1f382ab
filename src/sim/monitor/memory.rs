//! Shows the judge the size of the structures in the memory of kraftbed's own nodes.

use crate::check::event::ObservedEvent;
use crate::sim::HostId;
use crate::sim::monitor::{ClusterView, Monitor};

impl Monitor {
    /// Measures a node after some of its steps. The judge gets the first structure that is too large.
    pub(crate) fn maybe_show_memory(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        let state = &cluster.hosts[host];
        let Some(node) = state.node().filter(|_| self.digest.events.is_multiple_of(EVENTS_BETWEEN_LOOKS)) else {
            return;
        };
        let mut found = None;
        let mut tell = |structure, size: usize, allowed: usize| {
            if size > allowed {
                found.get_or_insert(ObservedEvent::Memory { structure, size: size as u64, allowed: allowed as u64 });
            }
        };
        node.measure(cluster.network.open_at(host), state.loads.count(), &mut tell);
        if let Some(what) = found {
            self.run_judge.show(cluster, Some(host), what);
        }
    }
}

/// A look reads the whole log in memory.
const EVENTS_BETWEEN_LOOKS: u64 = 64;
