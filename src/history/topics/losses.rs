//! The losses of data that Kafka's conditions of durability allow, and the anomalies that each loss excuses.
//!
//! A loss covers one partition, from one offset on, and only the records, polls and commits that began before the partition was
//! protected again. A loss in the partition of a coordinator covers the groups or transactions of that coordinator.

use crate::history::topics::checker::{At, TopicChecker};
use crate::history::topics::records::Record;

#[derive(Debug)]
pub(super) struct Loss {
    /// The condition of durability that has ceased to hold.
    condition: String,
    first_offset: u64,
    /// The event from which the partition is protected again.
    until: Option<At>,
}

impl TopicChecker {
    pub(super) fn on_unprotected(&mut self, partition: Option<&str>, first_offset: u64, condition: &str) {
        let condition = condition.to_owned();
        match partition.map(|name| self.partition(name)) {
            Some(partition) => self.partitions[partition].losses.push(Loss { condition, first_offset, until: None }),
            None => _ = self.unprotected.get_or_insert(condition),
        }
    }

    pub(super) fn on_protected(&mut self, partition: &str) {
        let (partition, now) = (self.partition(partition), self.now());
        self.partitions[partition].losses.iter_mut().for_each(|loss| _ = loss.until.get_or_insert(now));
    }

    /// The broken condition for an operation that began at this time, and concerns this offset or an unknown one.
    pub(super) fn excuse(&self, partition: usize, began: At, offset: Option<u64>) -> Option<String> {
        let covers = |loss: &&Loss| {
            loss.until.is_none_or(|until| began < until) && offset.is_none_or(|offset| offset >= loss.first_offset)
        };
        let loss = self.partitions[partition].losses.iter().find(covers);
        loss.map(|loss| &loss.condition).or(self.unprotected.as_ref()).cloned()
    }

    /// The broken condition for the place of a record in its log.
    pub(super) fn excuse_of_place(&self, record: usize) -> Option<String> {
        let Record { partition, sending, place, .. } = self.records[record];
        self.excuse(partition, sending, place.map(|(offset, _)| offset))
    }

    /// The broken condition for the visibility of a record, which also depends on the coordinator of its transaction.
    pub(super) fn excuse_of_record(&self, record: usize) -> Option<String> {
        self.excuse_of_place(record).or_else(|| self.excuse_of_coordinator(self.records[record].transaction?))
    }

    pub(super) fn excuse_of_coordinator(&self, transaction: usize) -> Option<String> {
        let (partition, began) = self.transactions[transaction].coordinator?;
        self.excuse(partition, began, None)
    }

    /// The broken condition for any record or commit of a transaction.
    pub(super) fn excuse_of_transaction(&self, transaction: usize) -> Option<String> {
        let transaction = &self.transactions[transaction];
        let of_records = transaction.records.iter().find_map(|&record| self.excuse_of_record(record));
        of_records.or_else(|| transaction.commits.iter().find_map(|&commit| self.excuse_of_commit(commit)))
    }
}
