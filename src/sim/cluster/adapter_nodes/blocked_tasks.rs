//! The features `blocked_tasks` and `thread_dumps`: a core tells which of its goroutines, tasks or threads wait.
//!
//! The lists and the dumps are only for the report of a failure. They are no part of the digest.

use crate::sim::HostId;
use crate::sim::adapter_protocol::assignment::WORLD;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::messages::{Address, Fields, Message};
use crate::sim::cluster::Cluster;
use crate::trace::states::{Purpose, Wait};
use crate::trace::threads::{PlacedDump, ThreadDump};

impl Cluster<'_> {
    /// Asks at the end of every recorded run, because progress is judged only when the cores have forgotten it.
    pub(super) async fn record_blocked_tasks(&mut self) {
        if !self.monitor.recorder().is_on() {
            return;
        }
        for host in Vec::from_iter(self.roster.nodes().chain(self.client_machines())) {
            let Some(now) = self.time_if_asked(host) else { continue };
            let to = Some(Address { world: WORLD, node: Some(host.0), now: Some(now) });
            let message = Message { kind: "list_blocked", to, fields: Fields::Nothing {} };
            // The message `end` reports the error.
            let Ok(answer) = self.foreign_nodes.ask_at_once(host, &message).await else { return };
            self.record_thread_dumps(host, now, answer.thread_dumps);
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

    /// Keeps the dumps in the answer to a message that had this time of the core's clock.
    pub(super) fn record_thread_dumps(&mut self, host: HostId, now: u64, dumps: Vec<ThreadDump>) {
        for mut dump in dumps {
            let nanos = |millis| self.pace(host).to_node(millis).0;
            dump.convert_times(|millis| {
                self.now.0.saturating_add(nanos(millis)).saturating_sub(nanos(now)) / NANOS_PER_MILLI
            });
            self.monitor.record_thread_dump(PlacedDump { place: self.hosts.place(host), dump });
        }
    }

    /// The `now` of `list_blocked`; `None` if the node or client does not get that message.
    fn time_if_asked(&mut self, host: HostId) -> Option<u64> {
        let has_dumps = self.foreign_nodes.has_feature(host, Feature::ThreadDumps);
        if self.is_client_machine(host) {
            return has_dumps.then(|| self.pace(host).to_core(self.now.0));
        }
        let is_idle = self.hosts[host].foreign_mut().is_some_and(|node| !node.is_busy());
        (is_idle && (has_dumps || self.foreign_nodes.has_feature(host, Feature::BlockedTasks)))
            .then(|| self.foreign_nodes.core_time(&self.plan, &self.hosts[host], self.now))
    }
}

/// For each node.
const LINES_MAX: usize = 5;
const LINE_CHARS_MAX: usize = 400;

const NANOS_PER_MILLI: u64 = 1_000_000;
