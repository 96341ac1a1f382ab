//! Fits the limits of a node and of its network to each other, and to the system.

use std::time::Duration;

use crate::node::Config;
use crate::node::settings::ServerConfig;
use crate::server::console::{Console, Level};
use crate::server::net::addresses::Policy;
use crate::server::net::binding::raise_descriptor_limit;
use crate::server::net::network::Limits;

/// The limits of a node's network.
pub(super) fn of_network(config: &ServerConfig) -> Limits {
    Limits {
        frame_bytes_max: config.node.frame_bytes_max.max(REQUEST_BYTES_LEAST),
        queued_bytes_max: config.node.queued_bytes_max,
        idle_max: config.connection_idle_max.max(IDLE_LEAST),
        names: if config.node.raft.voters.is_empty() { Policy::All } else { Policy::Trusted },
    }
}

/// Lowers the node's limits for connections if the system allows it few open files.
pub(super) fn leave_descriptors_for_files(node: &mut Config, console: &Console) {
    let wanted = node.connections_max;
    // The node closes connections beyond its limits, but only after the network has accepted them.
    node.fit_connections(raise_descriptor_limit() / 4 * 3);
    let served = node.connections_max;
    // Kafka's default, the largest number, means no limit.
    if served < wanted && wanted < i32::MAX as usize {
        let what = format_args!("serves {served} clients, not {wanted}: ulimit -Hn allows too few open files");
        console.log(Level::Warn, "SocketServer", what);
    }
}

/// The size up to which every request is accepted, 16 KiB. Those of voters are much smaller.
const REQUEST_BYTES_LEAST: usize = 16 << 10;

/// How long every connection may be idle, 1 s. Replicas wait for new records for up to half a second.
const IDLE_LEAST: Duration = Duration::from_secs(1);
