//! The positions of consumers, and the records that they get.

use crate::history::topics::checker::At;
use crate::history::topics::gaps::Gap;
use crate::history::topics::records::Part;
use crate::history::topics::{AnomalyKind, Isolation, TopicChecker};

/// One consumer in one partition.
#[derive(Debug, Default)]
pub(super) struct Cursor {
    /// The lowest offset that it may get next, and the event that says so.
    next: Option<(u64, At)>,
    pub moved: Option<At>,
    /// The records that it has got since that move.
    pub records: Vec<usize>,
}

impl TopicChecker {
    pub(super) fn on_moved(&mut self, consumer: u64, partition: &str, offset: Option<u64>) {
        let (partition, now) = (self.partition(partition), self.now());
        let cursor = Cursor { next: offset.map(|offset| (offset, now)), moved: Some(now), records: Vec::new() };
        self.partitions[partition].cursors.insert(consumer, cursor);
    }

    pub(super) fn on_polled(&mut self, consumer: u64, partition: usize, polled: (u64, u64), isolation: Isolation) {
        let ((offset, value), now) = (polled, self.now());
        let sent = self.by_value.get(&value).copied();
        let record = sent.filter(|&record| self.records[record].partition == partition);
        match record {
            Some(record) => self.on_read(record, offset, isolation),
            None => {
                let (value, name) = (self.value_name(value), &self.partitions[partition].name);
                let sent = sent.map(|record| &self.records[record]);
                let truth = sent.map_or("no producer had sent it there by then".to_owned(), |sent| {
                    format!("it was sent to {}", self.partitions[sent.partition].name)
                });
                let text = format!("consumer {consumer} got {value} at offset {offset} of {name}, but {truth}");
                self.report(
                    AnomalyKind::UnsentRecord,
                    Some(partition),
                    &text,
                    &[sent.map(|sent| sent.sending), Some(now)],
                    None,
                );
            }
        }
        let cursor = self.partitions[partition].cursors.entry(consumer).or_default();
        cursor.records.extend(record.filter(|_| cursor.moved.is_some()));
        match cursor.next.replace((offset.saturating_add(1), now)) {
            Some((from, since)) if from < offset => {
                let gap = Gap { consumer, from, to: offset, since, at: now };
                self.partitions[partition].gaps[isolation as usize].add(gap);
            }
            Some((from, since)) if from > offset => {
                let name = &self.partitions[partition].name;
                let text = format!(
                    "consumer {consumer} was at offset {from} of {name}, and got offset {offset} without a seek or a rebalance"
                );
                let excuse = self.excuse(partition, since, Some(from));
                self.report(AnomalyKind::PollGoesBack, Some(partition), &text, &[Some(since), Some(now)], excuse);
            }
            _ => {}
        }
    }

    fn on_read(&mut self, record: usize, offset: u64, isolation: Isolation) {
        let now = self.now();
        self.place(record, offset);
        if self.records[record].read.is_none() {
            self.records[record].read = Some(now);
            self.judge_failed_send(record);
            self.judge_order(record);
        }
        if isolation == Isolation::Committed && self.records[record].read_committed.is_none() {
            self.records[record].read_committed = Some(now);
            self.judge_aborted_read(record);
            if let Some(transaction) = self.records[record].transaction {
                self.note_seen(transaction, Part::Record(record));
            }
        }
        self.note_visible(record);
        // The record is still there, so an earlier gap over it is no loss, but the mistake of that poll.
        if isolation == Isolation::Committed || self.records[record].transaction.is_none() {
            self.judge_gaps(record, offset, now);
        }
    }
}
