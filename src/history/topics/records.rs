//! Records and transactions: their offsets, their order, and the time from which consumers must see them.

use crate::history::topics::checker::{At, Ended};
use crate::history::topics::{AnomalyKind, Ending, Sending, TopicChecker};

#[derive(Debug)]
pub(super) struct Record {
    pub value: u64,
    pub producer: u64,
    pub partition: usize,
    pub key: Option<u64>,
    pub transaction: Option<usize>,
    source: Option<u64>,
    pub sending: At,
    pub sent: Ended,
    /// The first offset at which it was acknowledged or read.
    pub place: Option<(u64, At)>,
    /// The number of its other offsets, and the number of those that are allowed.
    pub copies: u32,
    pub resends: u32,
    pub may_expire: bool,
    /// The first read by any consumer, and by one with `read_committed`.
    pub read: Option<At>,
    pub read_committed: Option<At>,
    /// From this time on, the record is certainly visible to `read_committed`.
    pub visible: Option<At>,
    /// Whether an anomaly has reported its absence.
    pub is_missed: bool,
}

impl Record {
    /// The first event that shows the record in the log.
    pub fn stored(&self) -> Option<At> {
        self.sent.ok().into_iter().chain(self.read).min()
    }
}

#[derive(Debug, Default)]
pub(super) struct Transaction {
    pub id: u64,
    pub ended: Ended,
    pub records: Vec<usize>,
    /// The partition with its state, and the time at which it began.
    pub coordinator: Option<(usize, At)>,
    pub commits: Vec<u64>,
    /// The first of its parts that a client has seen as committed.
    pub seen: Option<(Part, At)>,
}

/// A write of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Record(usize),
    Offset(u64),
}

impl Transaction {
    /// The first event that shows that it is committed.
    pub fn committed(&self) -> Option<At> {
        let seen = self.seen.map(|(_, at)| at).filter(|_| self.ended.failed().is_none());
        self.ended.ok().into_iter().chain(seen).min()
    }
}

impl TopicChecker {
    pub(super) fn on_sending(&mut self, sending: Sending<'_>) -> Result<(), String> {
        let Sending { producer, value, key, source, may_repeat, may_expire, .. } = sending;
        if self.by_value.contains_key(&value) {
            return Err(format!("a second `sending` of {}, expected unique values", self.value_name(value)));
        }
        let (record, partition) = (self.records.len(), self.partition(sending.partition));
        let transaction = sending.transaction.map(|id| self.transaction(id));
        self.by_value.insert(value, record);
        self.partitions[partition].records.push(record);
        if let Some(key) = key {
            self.partitions[partition].by_key.entry(key).or_default().push(record);
        }
        if let Some(transaction) = transaction {
            self.transactions[transaction].records.push(record);
        }
        self.records.push(Record {
            value,
            producer,
            partition,
            key,
            transaction,
            source,
            sending: self.now(),
            sent: Ended::default(),
            place: None,
            copies: 0,
            resends: if may_repeat { u32::MAX } else { 0 },
            may_expire,
            read: None,
            read_committed: None,
            visible: None,
            is_missed: false,
        });
        Ok(())
    }

    pub(super) fn on_sent(&mut self, value: u64, outcome: Ending, offset: Option<u64>) -> Result<(), String> {
        let (record, now) = (self.record_of("sent", value)?, self.now());
        if !self.records[record].sent.set(outcome, now) {
            return Err(format!("a second `sent` of {}, whose outcome is known", self.name(record)));
        }
        if outcome == Ending::Ok {
            offset.into_iter().for_each(|offset| self.place(record, offset));
            self.judge_order(record);
            self.note_visible(record);
        }
        self.judge_failed_send(record);
        Ok(())
    }

    pub(super) fn on_resent(&mut self, value: u64) -> Result<(), String> {
        let number = self.record_of("resent", value)?;
        let record = &mut self.records[number];
        record.resends = record.resends.saturating_add(1);
        self.partitions[record.partition].acknowledged.remove(&(record.producer, number));
        Ok(())
    }

    pub(super) fn on_ended(&mut self, id: u64, outcome: Ending) -> Result<(), String> {
        let (transaction, now) = (self.transaction(id), self.now());
        if !self.transactions[transaction].ended.set(outcome, now) {
            return Err(format!("a second `ended` of transaction {id}, whose outcome is known"));
        }
        for record in self.transactions[transaction].records.clone() {
            self.judge_aborted_read(record);
            self.note_visible(record);
        }
        self.note_commits_of(transaction);
        Ok(())
    }

    /// Notes that a record was acknowledged or read at an offset of its partition.
    pub(super) fn place(&mut self, record: usize, offset: u64) {
        let (now, partition) = (self.now(), self.records[record].partition);
        let (first, first_at) = *self.records[record].place.get_or_insert((offset, now));
        let is_new_copy = first != offset && self.copies.insert((record, offset));
        let (other, other_at) = *self.partitions[partition].by_offset.entry(offset).or_insert((record, now));
        if other != record {
            let (name, one, another) = (&self.partitions[partition].name, self.name(other), self.name(record));
            let text = format!("offset {offset} of {name} has {one}, and later {another}");
            self.report(
                AnomalyKind::TwoRecordsAtOneOffset,
                Some(partition),
                &text,
                &[Some(other_at), Some(now)],
                self.excuse(partition, self.records[record.min(other)].sending, Some(offset)),
            );
        }
        self.records[record].copies += u32::from(is_new_copy);
        let Record { copies, resends, sending, .. } = self.records[record];
        if is_new_copy && copies > resends {
            let (name, value) = (&self.partitions[partition].name, self.name(record));
            let text = format!("{value} was sent once, and is at the offsets {first} and {offset} of {name}");
            let events = [sending, first_at, now].map(Some);
            self.report(AnomalyKind::DuplicatedRecord, Some(partition), &text, &events, self.excuse_of_place(record));
        }
    }

    /// Compares an acknowledged record with its producer's previous and next one.
    pub(super) fn judge_order(&mut self, record: usize) {
        let Record { producer, partition, place, sent, resends, .. } = self.records[record];
        let (Some((offset, _)), Some(_), 0) = (place, sent.ok(), resends) else { return };
        let all = &mut self.partitions[partition].acknowledged;
        if all.insert((producer, record), offset).is_some() {
            return;
        }
        let entry = |((_, record), offset): (&(u64, usize), &u64)| (*record, *offset);
        let before = all.range((producer, 0)..(producer, record)).next_back().map(entry);
        let after = all.range((producer, record + 1)..=(producer, usize::MAX)).next().map(entry);
        let pairs = [before.zip(Some((record, offset))), Some((record, offset)).zip(after)];
        let Some((first, second)) = pairs.into_iter().flatten().find(|(first, second)| first.1 > second.1) else {
            return;
        };
        let (one, other, name) = (self.name(first.0), self.name(second.0), &self.partitions[partition].name);
        let text = format!(
            "producer {producer} sent {one} before {other}, but they are at the offsets {} and {} of {name}",
            first.1, second.1
        );
        let events = [first.0, second.0].map(|record| &self.records[record]);
        let events = events.map(|record| [Some(record.sending), record.place.map(|(_, at)| at)]);
        self.report(
            AnomalyKind::ReorderedRecords,
            Some(partition),
            &text,
            events.as_flattened(),
            self.excuse_of_place(first.0),
        );
    }

    /// A loss of data cannot bring a refused record into the log, so this anomaly has no excuse.
    pub(super) fn judge_failed_send(&mut self, record: usize) {
        let Record { partition, sending, sent, read, place, .. } = self.records[record];
        let (Some(_), Some(_), Some((offset, _))) = (sent.failed(), read, place) else { return };
        let (value, name) = (self.name(record), &self.partitions[partition].name);
        let text = format!("the send of {value} has failed for certain, but it was read at offset {offset} of {name}");
        self.report(AnomalyKind::FailedSendRead, Some(partition), &text, &[Some(sending), sent.at, read], None);
    }

    pub(super) fn judge_aborted_read(&mut self, record: usize) {
        let Record { partition, sending, transaction, read_committed, place, .. } = self.records[record];
        let (Some(transaction), Some(_), Some((offset, _))) = (transaction, read_committed, place) else { return };
        let Transaction { id, ended, .. } = self.transactions[transaction];
        if ended.failed().is_some() {
            let (value, name) = (self.name(record), &self.partitions[partition].name);
            let text = format!(
                "transaction {id} was aborted, but a read_committed consumer got its {value} at offset {offset} of {name}"
            );
            let events = [Some(sending), ended.at, read_committed];
            self.report(AnomalyKind::AbortedRead, Some(partition), &text, &events, self.excuse_of_record(record));
        }
    }

    /// Notes the time at which a record becomes certainly visible, and compares it with the others from its input.
    pub(super) fn note_visible(&mut self, number: usize) {
        let record = &self.records[number];
        let ended = record.transaction.map(|transaction| self.transactions[transaction].ended.outcome);
        let is_visible = match ended {
            None | Some(Ending::Ok) => record.stored().is_some(),
            Some(Ending::Unknown) => record.read_committed.is_some(),
            Some(Ending::Failed) => false,
        };
        if is_visible && record.visible.is_none() {
            self.records[number].visible = Some(self.now());
            self.judge_source(number);
        }
    }

    fn judge_source(&mut self, record: usize) {
        let Some(source) = self.records[record].source else { return };
        let input = self.by_value.get(&source).copied();
        let outputs = self.outputs.entry(source).or_default();
        outputs.push(record);
        // Each allowed copy of the input is processed on its own.
        if outputs.len() <= 1 + input.map_or(0, |input| self.records[input].resends as usize) {
            return;
        }
        let first = outputs[0];
        let both = [&self.records[first], &self.records[record]];
        let of_output = |output: usize| match self.records[output].transaction {
            Some(transaction) => self.excuse_of_transaction(transaction),
            None => self.excuse_of_place(output),
        };
        let excuse = [first, record].into_iter().find_map(of_output).or_else(|| self.excuse_of_place(input?));
        let (input, one, other) = (self.value_name(source), self.name(first), self.name(record));
        let text = format!("{one} and {other} were both made from {input}, and both are committed");
        let events = both.map(|output| [Some(output.sending), output.visible]);
        self.report(
            AnomalyKind::ProcessedTwice,
            Some(self.records[record].partition),
            &text,
            events.as_flattened(),
            excuse,
        );
    }

    /// Notes that a client has just seen a part of a transaction as committed.
    pub(super) fn note_seen(&mut self, transaction: usize, part: Part) {
        if self.transactions[transaction].seen.is_none() {
            self.transactions[transaction].seen = Some((part, self.now()));
            self.note_commits_of(transaction);
        }
    }

    /// The start of a sentence about a torn transaction.
    pub(super) fn seen_words(&self, transaction: usize, part: Part) -> String {
        let id = self.transactions[transaction].id;
        match part {
            Part::Record(record) => {
                let name = &self.partitions[self.records[record].partition].name;
                format!("{} of transaction {id} was read from {name}", self.name(record))
            }
            Part::Offset(offset) => format!("offset {offset} of transaction {id} was fetched as committed"),
        }
    }

    fn record_of(&self, event: &str, value: u64) -> Result<usize, String> {
        let record = self.by_value.get(&value).copied();
        record.ok_or_else(|| format!("`{event}` of {} without its `sending`", self.value_name(value)))
    }
}
