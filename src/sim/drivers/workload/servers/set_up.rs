//! The feature `set_up`: the step that a new cluster needs once, such as creating a bucket.
//!
//! The request is repeated until it succeeds, and clients wait for that. It is never sent again, so a cluster that loses the
//! result fails.

use crate::prng::Prng;
use crate::sim::adapter_protocol::server_calls::{Reply, Request};
use crate::sim::cluster::Cluster;
use crate::sim::cluster::adapter_nodes::server_calls::Caller;
use crate::time::Instant;

#[derive(Debug, Default)]
pub(super) struct SetUp {
    /// The earliest time of the next attempt.
    next_at: Instant,
    /// The error of the last attempt.
    pub error: Option<String>,
}

impl SetUp {
    /// Makes an attempt if one is due. Returns whether the cluster is set up.
    pub(super) fn advance(&mut self, cluster: &mut Cluster<'_>, draws: &mut Prng) -> bool {
        if !cluster.needs_set_up() {
            return true;
        }
        if !cluster.servers().has_open_calls()
            && cluster.now() >= self.next_at
            && let Some(to) = cluster.servers().any_ready(cluster.roster().voters().iter().copied(), draws)
        {
            cluster.call(Caller::SetUp, to, Request::set_up());
        }
        false
    }

    pub(super) fn on_ended(&mut self, cluster: &Cluster<'_>, reply: &Reply) {
        (self.next_at, self.error) = (cluster.now() + cluster.plan().settings.election_timeout / 4, reply.error());
    }
}
