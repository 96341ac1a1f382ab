//! The feature `blocked_tasks`: each node lists the goroutines or tasks that wait.
//!
//! The lists are only for the report of a run without progress. They are no part of the digest.

use crate::sim::cluster::Cluster;
use crate::sim::foreign::assignment::WORLD;
use crate::sim::foreign::features::Feature;
use crate::sim::foreign::messages::{Address, Fields, Message};
use crate::trace::states::{Purpose, Wait};

impl Cluster<'_> {
    /// Asks the nodes at the end of every recorded run, because progress is judged only when the cores have forgotten it.
    pub(super) async fn record_blocked_tasks(&mut self) {
        if !self.monitor.is_recording() {
            return;
        }
        for host in Vec::from_iter(self.roster.nodes()) {
            let is_idle = self.hosts[host].foreign_mut().is_some_and(|node| !node.is_busy());
            if !is_idle || !self.foreign_nodes.has_feature(host, Feature::BlockedTasks) {
                continue;
            }
            let now = self.foreign_nodes.core_time(&self.plan, &self.hosts[host], self.now);
            let to = Some(Address { world: WORLD, node: Some(host.0), now: Some(now) });
            let message = Message { kind: "list_blocked", to, fields: Fields::Nothing {} };
            // The message `end` reports the error.
            let Ok(answer) = self.foreign_nodes.ask_at_once(host, &message).await else { return };
            let place = self.hosts.place(host);
            self.foreign_nodes.blocked.extend(answer.blocked.iter().take(LINES_MAX).map(|line| Wait {
                from: place,
                to: place,
                purpose: Purpose::BlockedTasks,
                request: line.chars().take(LINE_CHARS_MAX).collect(),
                sent_at: self.now,
                every: None,
                reaction: String::new(),
            }));
        }
    }
}

/// For each node.
const LINES_MAX: usize = 5;
const LINE_CHARS_MAX: usize = 400;
