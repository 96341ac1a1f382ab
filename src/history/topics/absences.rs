//! The records that a consumer should have got: lost ones, skipped ones, and the missing parts of transactions.
//!
//! A gap over a record does not show whether the log or the poll is wrong. So it is reported when a later poll gets the
//! record, when a read of the whole partition lacks it, or at the end.

use std::ops::Range;

use crate::history::topics::checker::At;
use crate::history::topics::gaps::Gap;
use crate::history::topics::records::Record;
use crate::history::topics::{AnomalyKind, Isolation, TopicChecker};

/// A consumer's read of a whole partition.
#[derive(Debug)]
pub(super) struct WholeRead {
    consumer: u64,
    moved: At,
    at: At,
    offsets: Range<u64>,
    /// Ascending.
    records: Vec<usize>,
}

impl TopicChecker {
    pub(super) fn on_read_all(&mut self, consumer: u64, name: &str, offsets: Range<u64>) -> Result<(), String> {
        let (partition, at, start) = (self.partition(name), self.now(), offsets.start);
        if start > offsets.end {
            return Err(format!("`read_all` of {name} has the `start` {start} above its `end` {}", offsets.end));
        }
        let cursor = self.partitions[partition].cursors.get(&consumer);
        let Some((moved, mut records)) = cursor.and_then(|cursor| Some((cursor.moved?, cursor.records.clone()))) else {
            return Err(format!("`read_all` of {name} by consumer {consumer} without its `moved`"));
        };
        records.sort();
        let read = WholeRead { consumer, moved, at, offsets, records };
        if !self.judge_whole_read(partition, &read) && start > 0 && !self.partitions[partition].deletes {
            let text = format!("the log of {name} starts at offset {start}, although it has no retention");
            self.report(
                AnomalyKind::LostRecord,
                Some(partition),
                &text,
                &[Some(at)],
                self.excuse(partition, At(0), None),
            );
        }
        self.partitions[partition].whole_reads.push(read);
        Ok(())
    }

    pub(super) fn finish_absences(&mut self) {
        for partition in 0..self.partitions.len() {
            let reads = std::mem::take(&mut self.partitions[partition].whole_reads);
            reads.iter().for_each(|read| _ = self.judge_whole_read(partition, read));
            let start = reads.iter().map(|read| read.offsets.start).max().unwrap_or(0);
            // Retention may go on after the last read of the whole partition has begun.
            let last_move = reads.iter().map(|read| read.moved).max();
            let deletes = self.partitions[partition].deletes;
            for (offset, (record, at)) in std::mem::take(&mut self.partitions[partition].by_offset) {
                let is_retained = |gap: &Gap| !deletes || offset >= start && Some(gap.at) < last_move;
                if let Some(gap) = self.wrong_gap(record, offset, is_retained) {
                    self.report_gap(record, offset, gap, at);
                }
            }
        }
    }

    /// Like `finish`, for a history whose polls together should have every record below the highest offset that they have.
    /// Returns the number of the other committed records that no poll has, and the first one in words.
    pub fn finish_with_all_polls(&mut self) -> Option<(usize, String)> {
        self.finish();
        let mut highest = vec![None; self.partitions.len()];
        for record in &self.records {
            let read = record.place.map(|(offset, _)| offset).zip(record.read);
            highest[record.partition] = highest[record.partition].max(read);
        }
        let mut unpolled = None;
        for number in 0..self.records.len() {
            let record = &self.records[number];
            if !self.is_unpolled(record) {
                continue;
            }
            match (record.place, highest[record.partition]) {
                (Some((offset, _)), Some((highest, at))) if offset < highest => {
                    let how = format!("no poll has returned it, although one has returned offset {highest}");
                    self.report_absence(number, &how, &[Some(at)]);
                }
                _ => {
                    let words = || format!("{} of {}", self.name(number), self.partitions[record.partition].name);
                    unpolled.get_or_insert_with(|| (0, words())).0 += 1;
                }
            }
        }
        unpolled
    }

    /// After `finish_with_all_polls`: the partition of each record that it has counted.
    pub(super) fn unpolled_partitions(&self) -> impl Iterator<Item = usize> {
        self.records.iter().filter(|record| self.is_unpolled(record)).map(|record| record.partition)
    }

    fn is_unpolled(&self, record: &Record) -> bool {
        record.read.is_none() && !record.is_missed && self.is_committed(record)
    }

    /// Judges the earlier gaps over a record that a poll has just got.
    pub(super) fn judge_gaps(&mut self, record: usize, offset: u64, now: At) {
        let deletes = self.partitions[self.records[record].partition].deletes;
        if let Some(gap) = self.wrong_gap(record, offset, |_| !deletes) {
            self.report_gap(record, offset, gap, now);
        }
    }

    /// A gap over the record that neither an abort nor compaction explains, and that `is_retained` accepts.
    fn wrong_gap(&self, number: usize, offset: u64, is_retained: impl Fn(&Gap) -> bool) -> Option<Gap> {
        let record = &self.records[number];
        let partition = &self.partitions[record.partition];
        let is_committed = self.is_committed(record);
        // Compaction removes aborted records, whatever their keys.
        let levels =
            [(Isolation::Committed, is_committed), (Isolation::Uncommitted, is_committed || !partition.compacts)];
        let levels = levels.into_iter().filter(|(_, must_see)| *must_see && !record.is_missed);
        let mut gaps = levels.filter_map(|(isolation, _)| partition.gaps[isolation as usize].over(offset));
        // One copy of a record can replace another.
        let has_copy = partition.compacts && record.resends > 0;
        gaps.find(|gap| is_retained(gap) && !has_copy && !self.may_be_compacted(number, Some(offset), gap.at))
    }

    /// `placed` is an event that shows the record at this offset.
    fn report_gap(&mut self, record: usize, offset: u64, gap: Gap, placed: At) {
        let Record { partition, sending, read, .. } = self.records[record];
        let (Gap { consumer, from, to, .. }, name) = (gap, &self.partitions[partition].name);
        let events = [Some(sending), Some(placed), Some(gap.since), Some(gap.at)];
        // The consumer may have passed the offset in a part of the log that was lost later.
        let of_gap = self.excuse(partition, gap.since, Some(offset));
        if read.is_none() && of_gap.is_none() {
            let how = format!("consumer {consumer} went from offset {from} to {to} without it");
            return self.report_absence(record, &how, &events);
        }
        let (value, excuse) = (self.name(record), of_gap.or_else(|| self.excuse_of_record(record)));
        let text = format!("consumer {consumer} went from offset {from} to {to} of {name}, but {value} is at {offset}");
        self.records[record].is_missed = true;
        self.report(AnomalyKind::PollSkips, Some(partition), &text, &events, excuse);
    }

    /// Returns whether the read lacks a record.
    fn judge_whole_read(&mut self, partition: usize, read: &WholeRead) -> bool {
        let is_missing = |&record: &usize| read.records.binary_search(&record).is_err() && self.is_owed(record, read);
        let missing = Vec::from_iter(self.partitions[partition].records.iter().copied().filter(is_missing));
        let (consumer, Range { start, end }) = (read.consumer, &read.offsets);
        let how = format!("consumer {consumer} has read the whole log, from offset {start} to {end}, without it");
        for &record in &missing {
            if !self.records[record].is_missed {
                self.report_absence(record, &how, &[Some(read.at)]);
            }
        }
        !missing.is_empty()
    }

    fn is_owed(&self, number: usize, read: &WholeRead) -> bool {
        let record = &self.records[number];
        let offset = record.place.map(|(offset, _)| offset);
        let was_visible = record.visible.is_some_and(|visible| visible < read.moved);
        let was_passed = offset.is_some_and(|offset| offset < read.offsets.end);
        let may_be_deleted = self.partitions[record.partition].deletes && offset.unwrap_or(0) < read.offsets.start;
        (was_visible || was_passed)
            && self.is_committed(record)
            && !may_be_deleted
            && !self.may_be_compacted(number, offset, read.at)
    }

    /// Reports a torn transaction if another part of it was seen, and otherwise a lost record.
    fn report_absence(&mut self, record: usize, how: &str, events: &[Option<At>]) {
        self.records[record].is_missed = true;
        let Record { partition, transaction, sending, sent, place, read, read_committed, .. } = self.records[record];
        let (value, name) = (self.name(record), &self.partitions[partition].name);
        let verb = if sent.ok().is_some() { "acknowledged" } else { "read" };
        let place = place.map_or(format!("in {name}"), |(offset, _)| format!("at offset {offset} of {name}"));
        let ended = transaction.and_then(|transaction| self.transactions[transaction].ended.ok());
        let mut events = [events, &[Some(sending), sent.ok().or(read), ended.or(read_committed)]].concat();
        let seen = transaction.and_then(|transaction| Some((transaction, self.transactions[transaction].seen?)));
        let Some((transaction, (part, at))) = seen.filter(|_| read_committed.is_none()) else {
            let text = format!("{value} was {verb} {place}, but {how}");
            return self.report(
                AnomalyKind::LostRecord,
                Some(partition),
                &text,
                &events,
                self.excuse_of_record(record),
            );
        };
        let text = format!("{}, and its {value} was {verb} {place}, but {how}", self.seen_words(transaction, part));
        // Unless the commit is known, the visible part may be the wrong one: its partition may have lost the abort marker.
        let excuse =
            if ended.is_some() { self.excuse_of_record(record) } else { self.excuse_of_transaction(transaction) };
        events.push(Some(at));
        self.report(AnomalyKind::TornTransaction, Some(partition), &text, &events, excuse);
    }

    /// Whether the record is in the log for certain, and outside a transaction or in a committed one.
    fn is_committed(&self, record: &Record) -> bool {
        let is_decided = |transaction: usize| self.transactions[transaction].committed().is_some();
        record.stored().is_some() && record.sent.failed().is_none() && record.transaction.is_none_or(is_decided)
    }

    /// Whether the record may expire, or a later record with the same key may have been in the log at the time `at`.
    fn may_be_compacted(&self, number: usize, offset: Option<u64>, at: At) -> bool {
        let record = &self.records[number];
        let partition = &self.partitions[record.partition];
        let Some(key) = record.key.filter(|_| partition.compacts) else { return false };
        if record.may_expire {
            return true;
        }
        let all = &partition.by_key[&key];
        let all = &all[..all.partition_point(|&other| self.records[other].sending < at)];
        let (earlier, later) = all.split_at(all.partition_point(|&other| other < number));
        later.iter().chain(earlier.iter().rev()).any(|&other_number| {
            let other = &self.records[other_number];
            let is_aborted = other.transaction.is_some_and(|it| self.transactions[it].ended.failed().is_some());
            let may_be_later = match (other.place, offset) {
                _ if other_number == number => false,
                _ if other.resends > 0 => true,
                (Some((other_offset, _)), Some(offset)) => other_offset > offset,
                _ => other.stored().is_none_or(|stored| stored > record.sending),
            };
            may_be_later && other.sent.failed().is_none() && !is_aborted
        })
    }
}
