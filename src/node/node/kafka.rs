//! Warns where this node would harm Kafka, or would differ from its own settings because of Kafka. Each warning comes once.
//!
//! Kafka reads every record of its log as metadata, and exits at the first one that is none.

use crate::log::Cleanup;
use crate::node::node::Node;
use crate::node::output::Output;
use crate::node::serve::exchange::{Caller, Handled, PendingResponse};
use crate::node::serve::produce;
use crate::time::Now;

/// How a node treats a Produce for a log that Kafka uses too.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum KafkaWrites {
    #[default]
    Warn,
    Refuse,
}

/// The setting, and the warnings that the node has given.
#[derive(Debug, Default)]
pub(super) struct KafkaGuard {
    /// `None` in a node that starts without snapshots, which cannot recognise Kafka's files.
    writes: Option<KafkaWrites>,
    has_warned_of_write: bool,
    has_warned_of_voters: bool,
    has_warned_of_cleaning: bool,
}

impl Node {
    /// Turns the warnings on, and warns of a directory that Kafka has written.
    pub(crate) fn protect_kafka(&mut self, writes: KafkaWrites, out: &mut Vec<Output>) {
        self.kafka.writes = Some(writes);
        let is_safe = writes == KafkaWrites::Refuse && self.replica.voters().len() == 1;
        if self.replica.has_kafkas_metadata() && !is_safe {
            out.push(Output::Warning(format!(
                "Kafka has written this log directory. After one Produce request to the leader, Kafka cannot start on the \
                 directory again. Work on a copy, or make sure that every voter has {PROTECT_KEY}=true, which refuses such requests"
            )));
        }
        self.warn_of_kafka(out);
    }

    /// Refuses a valid Produce for a log that Kafka uses too, or warns of it.
    pub(super) fn guard_write(&mut self, now: Now, caller: Caller, handled: Handled, out: &mut Vec<Output>) -> Handled {
        if !matches!(handled, Handled::Wait(PendingResponse::Produce { .. }, _)) || !self.shares_log_with_kafka() {
            return handled;
        }
        if self.kafka.writes == Some(KafkaWrites::Refuse) {
            let why = format!("Kafka uses this log too, and {PROTECT_KEY} is true");
            return produce::forbid(&self.context(now, caller), handled, why);
        }
        if self.replica.published().is_leader && !std::mem::replace(&mut self.kafka.has_warned_of_write, true) {
            out.push(Output::Warning(format!(
                "A client writes to a log that Kafka uses too. Its records are no metadata, so Kafka exits when it reads them, at \
                 each start. {PROTECT_KEY}=true refuses such writes"
            )));
        }
        handled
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
        self.kafka.writes.is_some() && (self.replica.has_kafkas_metadata() || self.peers.has_met_kafka())
    }
}

/// The property that turns [`KafkaWrites::Refuse`] on.
pub(crate) const PROTECT_KEY: &str = "kraftbed.protect.kafka.log";

const AMONG_CONTROLLERS: &str = "This node is a voter among Kafka's controllers, but it is no controller. While it leads, no metadata \
    can change. A Produce request to it, or a snapshot that it takes, makes the controllers exit. Run it as an observer, unless this \
    quorum is only a test";

const NEVER_CLEANS: &str = "This directory has Kafka's metadata, which a snapshot of this node would hide. So the node takes none, and \
    does not clean its log, in spite of kraftbed.log.cleanup=delete";
