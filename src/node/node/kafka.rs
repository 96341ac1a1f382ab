//! Refuses the writes that would harm Kafka, and warns where this node differs from its own settings because of Kafka. Each warning
//! comes once.
//!
//! Kafka reads every record of its log as metadata, and exits at the first one that is none.

use crate::log::{CLUSTER_METADATA_ID, Cleanup};
use crate::node::node::Node;
use crate::node::output::Output;
use crate::node::serve::exchange::{Caller, Handled, PendingResponse};
use crate::node::serve::produce;
use crate::time::Now;

/// How a node treats a Produce for a log that Kafka uses too.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum KafkaWrites {
    #[default]
    Refuse,
    /// The operator has turned the protection off.
    Accept,
}

/// The setting, and the warnings that the node has given.
#[derive(Debug, Default)]
pub(super) struct KafkaGuard {
    /// `None` in a node that starts without snapshots, which cannot recognise Kafka's files.
    writes: Option<KafkaWrites>,
    has_warned_of_voters: bool,
    has_warned_of_cleaning: bool,
}

impl Node {
    /// Turns the protection and the warnings on.
    pub(crate) fn protect_kafka(&mut self, writes: KafkaWrites, out: &mut Vec<Output>) {
        self.kafka.writes = Some(writes);
        self.warn_of_kafka(out);
    }

    /// Refuses a valid Produce for a log that Kafka uses too.
    pub(super) fn guard_write(&self, now: Now, caller: Caller, handled: Handled) -> Handled {
        let is_write = matches!(handled, Handled::Wait(PendingResponse::Produce { .. }, _));
        if !is_write || self.kafka.writes != Some(KafkaWrites::Refuse) || !self.shares_log_with_kafka() {
            return handled;
        }
        let why =
            format!("this log has Kafka's metadata, and Kafka could not start on it after this write ({PROTECT_KEY})");
        produce::forbid(&self.context(now, caller), handled, why)
    }

    /// Warns of what the last step has shown.
    pub(super) fn warn_of_kafka(&mut self, out: &mut Vec<Output>) {
        if !self.shares_log_with_kafka() {
            return;
        }
        let is_voter = self.replica.voters().find(self.config.raft.id).is_some();
        if is_voter && self.peers.has_met_kafka() && !std::mem::replace(&mut self.kafka.has_warned_of_voters, true) {
            out.push(Output::Warning(AMONG_CONTROLLERS.into()));
        }
        let cannot_clean =
            self.replica.has_kafkas_metadata() && self.replica.snapshot_settings().cleanup == Cleanup::Delete;
        if cannot_clean && !std::mem::replace(&mut self.kafka.has_warned_of_cleaning, true) {
            out.push(Output::Warning(NEVER_CLEANS.into()));
        }
    }

    fn shares_log_with_kafka(&self) -> bool {
        // Kafka's Raft test server has another topic, whose records are no metadata.
        let has_met_controller = self.peers.has_met_kafka() && self.config.topic_id == CLUSTER_METADATA_ID;
        self.kafka.writes.is_some() && (self.replica.has_kafkas_metadata() || has_met_controller)
    }
}

/// The property that turns [`KafkaWrites::Refuse`] off.
pub(crate) const PROTECT_KEY: &str = "kraftbed.protect.kafka.log";

const AMONG_CONTROLLERS: &str = "This node is a voter among Kafka's controllers, but it is no controller. While it leads, no metadata \
    can change. Run it as an observer, unless this quorum is only a test";

const NEVER_CLEANS: &str = "This directory has Kafka's metadata, which a snapshot of this node would hide. So the node takes none, and \
    does not clean its log, in spite of kraftbed.log.cleanup=delete";
