//! Warns while a node that depends on bootstrap servers finds no leader.
//!
//! A server that cannot be reached has a warning of its own. One that answers and knows no leader causes no other line in the log.

use std::time::Duration;

use crate::ids::Endpoint;
use crate::raft::Replica;
use crate::server::console::{Console, Level};
use crate::time::Instant;

#[derive(Debug)]
pub(in crate::server) struct BootstrapMonitor {
    servers: Vec<String>,
    /// The beginning of the time without a leader, and the time of the next warning.
    search: Option<(Instant, Instant)>,
}

impl BootstrapMonitor {
    /// For a node with these bootstrap servers.
    pub fn new(servers: &[Endpoint]) -> BootstrapMonitor {
        BootstrapMonitor { servers: servers.iter().map(Endpoint::to_string).collect(), search: None }
    }

    /// Logs the warning if it is due. It needs no timer, because a node without a leader keeps asking.
    pub fn log(&mut self, replica: &Replica, now: Instant, console: &Console) {
        if self.servers.is_empty() || !replica.has_adopted() || replica.has_active_leader() {
            self.search = None;
            return;
        }
        let (since, due) = self.search.get_or_insert((now, now + WARN_AFTER));
        if *due <= now {
            *due = now + WARN_EVERY;
            let what = format!(
                "No leader for {} s: the bootstrap servers {} have named none that answers. Check that a majority of the voters \
                 runs, and that controller.quorum.bootstrap.servers has their present addresses",
                now.since(*since).as_secs(),
                self.servers.join(",")
            );
            console.log(Level::Warn, "RaftManager", what);
        }
    }
}

/// Elections with the default timeouts take less time.
const WARN_AFTER: Duration = Duration::from_secs(10);

const WARN_EVERY: Duration = Duration::from_secs(60);
