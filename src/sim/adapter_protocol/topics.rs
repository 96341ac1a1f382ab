//! The feature `topics`: clients and nodes report records, transactions and offsets, and the model of topics judges them.
//!
//! An event that contradicts earlier ones breaks a rule of the protocol. An anomaly goes to the judge.

use serde::Deserialize;

use crate::digest::Digest;
use crate::history::topics::{Cleanup, Ending, Isolation, Sending, TopicEvent};
use crate::sim::adapter_protocol::checksum::add;

/// The output `topic_event`, with the fields of all events.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct ToldTopicEvent {
    event: String,
    partition: Option<String>,
    group: Option<String>,
    cleanup: Option<String>,
    outcome: Option<String>,
    condition: Option<String>,
    producer: Option<u64>,
    consumer: Option<u64>,
    value: Option<u64>,
    key: Option<u64>,
    transaction: Option<u64>,
    source: Option<u64>,
    offset: Option<u64>,
    start: Option<u64>,
    end: Option<u64>,
    commit: Option<u64>,
    fetch: Option<u64>,
    records: Option<Vec<(u64, u64)>>,
    uncommitted: Option<bool>,
    may_repeat: Option<bool>,
    may_expire: Option<bool>,
    /// Only the measurement reads it, so it is no part of the checksum.
    may_fail: Option<bool>,
}

impl ToldTopicEvent {
    /// Adds all fields to a checksum.
    pub(super) fn fold(&self, digest: &mut Digest) {
        let Self { producer, consumer, value, key, transaction, source, .. } = *self;
        let Self { offset, start, end, commit, fetch, uncommitted, may_repeat, may_expire, .. } = *self;
        let numbers = [producer, consumer, value, key, transaction, source, offset, start, end, commit, fetch];
        add(digest, &numbers.map(|number| number.unwrap_or(u64::MAX)), &[b"topic_event", self.event.as_bytes()]);
        let texts = [&self.partition, &self.group, &self.cleanup, &self.outcome, &self.condition];
        let switches = [uncommitted, may_repeat, may_expire].map(|switch| u64::from(switch == Some(true)));
        add(digest, &switches, &texts.map(|text| text.as_deref().unwrap_or_default().as_bytes()));
        self.records.iter().flatten().for_each(|&(offset, value)| add(digest, &[offset, value], &[]));
    }

    pub(crate) fn parse(&self) -> Result<TopicEvent<'_>, String> {
        let Self { key, transaction, source, offset, .. } = *self;
        let partition = || self.need("partition", self.partition.as_deref());
        let group = || self.need("group", self.group.as_deref());
        let (value, consumer) = (|| self.need("value", self.value), || self.need("consumer", self.consumer));
        let (commit, fetch) = (|| self.need("commit", self.commit), || self.need("fetch", self.fetch));
        let outcome = || self.choice("outcome", self.outcome.as_deref(), &OUTCOMES);
        let [may_repeat, may_expire] = [self.may_repeat, self.may_expire].map(|switch| switch == Some(true));
        Ok(match self.event.as_str() {
            "partition" => {
                let cleanup = self.choice("cleanup", self.cleanup.as_deref(), &CLEANUPS)?;
                TopicEvent::Partition { partition: partition()?, cleanup }
            }
            "sending" => {
                let (producer, partition, value) = (self.need("producer", self.producer)?, partition()?, value()?);
                TopicEvent::Sending(Sending {
                    producer,
                    partition,
                    value,
                    key,
                    transaction,
                    source,
                    may_repeat,
                    may_expire,
                    may_fail: self.may_fail == Some(true),
                })
            }
            "sent" => TopicEvent::Sent { value: value()?, outcome: outcome()?, offset },
            "resent" => TopicEvent::Resent { value: value()? },
            "ended" => TopicEvent::Ended { transaction: self.need("transaction", transaction)?, outcome: outcome()? },
            "polled" => {
                let records = self.need("records", self.records.as_deref())?;
                let isolation =
                    if self.uncommitted == Some(true) { Isolation::Uncommitted } else { Isolation::Committed };
                TopicEvent::Polled { consumer: consumer()?, partition: partition()?, records, isolation }
            }
            "moved" => TopicEvent::Moved { consumer: consumer()?, partition: partition()?, offset },
            "read_all" => {
                let (start, end) = (self.need("start", self.start)?, self.need("end", self.end)?);
                TopicEvent::ReadAll { consumer: consumer()?, partition: partition()?, start, end }
            }
            "committing" => {
                let offset = self.need("offset", offset)?;
                TopicEvent::Committing {
                    commit: commit()?,
                    group: group()?,
                    partition: partition()?,
                    offset,
                    transaction,
                }
            }
            "committed" => TopicEvent::Committed { commit: commit()?, outcome: outcome()?, may_repeat },
            "fetching" => TopicEvent::Fetching { fetch: fetch()? },
            "fetched" => TopicEvent::Fetched { fetch: fetch()?, group: group()?, partition: partition()?, offset },
            "unprotected" => {
                let condition = self.need("condition", self.condition.as_deref())?;
                TopicEvent::Unprotected { partition: self.partition.as_deref(), offset, condition }
            }
            "protected" => TopicEvent::Protected { partition: partition()? },
            "began" => {
                TopicEvent::Began { transaction: self.need("transaction", transaction)?, partition: partition()? }
            }
            "group" => TopicEvent::Group { group: group()?, partition: partition()? },
            other => return Err(format!("the `event` {other:?} is unknown")),
        })
    }

    fn need<T>(&self, field: &str, value: Option<T>) -> Result<T, String> {
        value.ok_or_else(|| format!("`{}` lacks `{field}`", self.event))
    }

    fn choice<T: Copy>(&self, field: &str, word: Option<&str>, choices: &[(&str, T)]) -> Result<T, String> {
        let word = self.need(field, word)?;
        choices.iter().find(|(name, _)| *name == word).map(|(_, choice)| *choice).ok_or_else(|| {
            let names = Vec::from_iter(choices.iter().map(|(name, _)| name));
            format!("`{}` has the `{field}` {word:?}, expected one of {names:?}", self.event)
        })
    }
}

const OUTCOMES: [(&str, Ending); 3] = [("ok", Ending::Ok), ("failed", Ending::Failed), ("unknown", Ending::Unknown)];

const CLEANUPS: [(&str, Cleanup); 2] = [("delete", Cleanup::Delete), ("compact", Cleanup::Compact)];
