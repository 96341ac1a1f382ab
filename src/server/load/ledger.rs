//! Compares the outcomes of batches with the content of the log.
//!
//! Nothing is kept of the records themselves. An idempotent producer's batch is found again by its stamp, which no other
//! batch has. A batch without a stamp has no identity: another writer, or the same one, may send equal bytes. So it is found
//! by its acknowledged offset. The checksum only confirms a match.
//!
//! A topic of Kafka may also change the timestamps (`message.timestamp.type=LogAppendTime`) or the compression, and
//! thereby the checksum. Such a batch is found by its acknowledged offset, its producer's id and its number.
//!
//! The log must hold every acknowledged batch at its acknowledged offset, and no refused batch. If the producer numbers its
//! batches, it must hold no batch twice, and the batches of one producer in the order in which they were made.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use smallvec::SmallVec;

use crate::client::producer::{Acks, Ended, Fate};
use crate::ids::Offset;
use crate::protocol::errors;
use crate::record::{ProducerStamp, RecordBatch};

/// The batches of a run.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    groups: BTreeMap<Appearance, Group>,
    records_acked: u64,
    /// The first record of the batch that was found last, for each producer id. A client takes a new id when it gives a batch
    /// up, and that batch may still arrive later.
    last_found: BTreeMap<i64, u64>,
    /// Whether a batch that looks like one of this run was found.
    has_begun: bool,
    /// Whether another producer without stamps has written since then.
    has_rival: bool,
    /// Whether an acknowledged batch may be missing.
    may_lose: bool,
    /// Batches with an unknown checksum that the topic may have changed: their offsets, how many records they hold, and their
    /// producers.
    changed: BTreeMap<Offset, (u32, Option<ProducerStamp>)>,
    report: Report,
}

/// The marks by which a batch in the log resembles a sent one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Appearance {
    crc: u32,
    records: u32,
    stamp: Option<ProducerStamp>,
}

/// The batches of one appearance. Several have one stamp only if the earlier ones were refused.
#[derive(Clone, Debug, Default)]
struct Group {
    sent: SmallVec<[Entry; 1]>,
    /// The offsets at which the log has such a batch, in ascending order.
    found: SmallVec<[Offset; 1]>,
}

#[derive(Clone, Copy, Debug)]
struct Entry {
    client: usize,
    first_record: u64,
    attempts: u32,
    fate: Fate,
}

/// The result of the comparison.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// Acknowledged records.
    pub acked: u64,
    /// Of these, records that were read back, each counted once.
    pub found: u64,
    /// Acknowledged records that are not in the log.
    pub missing: u64,
    /// Records read back a second time.
    pub duplicated: u64,
    /// Records at another offset than the one that was acknowledged.
    pub misplaced: u64,
    /// Records that come after one that was made later.
    pub reordered: u64,
    /// Records that were refused and are in the log.
    pub forged: u64,
    /// Records whose fate was unknown and that are in the log: allowed, and good to know.
    pub surfaced: u64,
    /// Records of others, between the two ends that were read.
    pub foreign: u64,
    /// A description of the first error.
    pub first_wrong: Option<String>,
}

/// How often an acknowledged batch may be in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeliveryGuarantee {
    /// The producer numbers its batches.
    ExactlyOnce,
    /// It tries again and does not.
    AtLeastOnce,
}

impl Ledger {
    /// The ledger of producers with these `acks`. Unless all replicas in sync must have a batch, a change of leaders may lose
    /// it.
    pub fn new(acks: Acks) -> Ledger {
        Ledger { may_lose: acks != Acks::All, ..Ledger::default() }
    }

    /// A batch has ended.
    pub fn note(&mut self, client: usize, ended: &Ended) {
        // One that was never sent is in no log, and has no checksum.
        if ended.attempts == 0 {
            return;
        }
        if matches!(ended.fate, Fate::Acked { .. }) {
            self.records_acked += u64::from(ended.records);
        }
        let Ended { fate, first_record, records, stamp, crc, attempts, .. } = *ended;
        let group = self.groups.entry(Appearance { crc, records, stamp }).or_default();
        group.sent.push(Entry { client, first_record, attempts, fate });
    }

    /// A batch was read back. They come in the order of the log.
    pub fn find(&mut self, batch: &RecordBatch) {
        let (base, records, stamp) = (batch.base_offset(), batch.header.record_count, batch.producer());
        let Some(group) = self.groups.get_mut(&Appearance { crc: batch.header.crc, records, stamp }) else {
            self.report.foreign += u64::from(records);
            self.has_rival |= self.has_begun && stamp.is_none();
            // The producers of a ledger send batches without attributes.
            if batch.header.attributes != 0 {
                self.changed.insert(base, (records, stamp));
            }
            return;
        };
        self.has_begun = true;
        group.found.push(base);
        let (entry, times) = (*group.sent.last().expect("invariant: a group begins with a batch"), group.found.len());
        let Some(stamp) = stamp else { return };
        if times > 1 {
            self.report.duplicated += u64::from(records);
            return self.wrong(format_args!("the batch at offset {base} is in the log for the {times}th time"));
        }
        self.on_found(entry.fate, base, records.into());
        let last = self.last_found.insert(stamp.id, entry.first_record);
        if last.is_some_and(|last| last > entry.first_record) {
            self.report.reordered += u64::from(records);
            self.wrong(format_args!("the batch at offset {base} comes after one that was made later"));
        }
    }

    /// The log was read to its end.
    pub fn close(mut self) -> Report {
        self.report.acked = self.records_acked;
        let groups = std::mem::take(&mut self.groups);
        self.has_rival |= groups.iter().any(|(batch, group)| batch.stamp.is_none() && group.has_surplus());
        let mut missing = Vec::new();
        for (batch, group) in groups {
            let unfound = match batch.stamp {
                Some(_) if group.found.is_empty() => group.sent.into_vec(),
                Some(_) => continue,
                None => self.match_by_offset(group, batch.records.into()),
            };
            for entry in unfound {
                let Fate::Acked { base } = entry.fate else { continue };
                if base.and_then(|base| self.changed.remove(&base)) == Some((batch.records, batch.stamp)) {
                    self.report.found += u64::from(batch.records);
                    self.report.foreign -= u64::from(batch.records);
                } else {
                    self.report.missing += u64::from(batch.records);
                    missing.push((entry, base, batch.records));
                }
            }
        }
        let first = missing.iter().min_by_key(|(entry, ..)| (entry.client, entry.first_record));
        if let Some((_, base, records)) = first.filter(|_| !self.may_lose) {
            let place = base.map_or("without an offset".to_owned(), |base| format!("at offset {base}"));
            self.wrong(format_args!("{records} records acknowledged {place} are not in the log"));
        }
        self.report
    }

    /// Matches equal batches without a stamp to their copies in the log. Returns the acknowledged batches without a copy.
    fn match_by_offset(&mut self, group: Group, records: u64) -> Vec<Entry> {
        let not_refused = group.sent.iter().filter(|entry| !matches!(entry.fate, Fate::Failed { .. }));
        let mut retries: u64 = not_refused.map(|entry| u64::from(entry.attempts - 1)).sum();
        let mut copies = BTreeSet::from_iter(group.found);
        let (mut elsewhere, mut open, mut refused) = (Vec::new(), Vec::new(), Vec::new());
        for entry in group.sent {
            match entry.fate {
                Fate::Acked { base: Some(base) } if copies.remove(&base) => self.report.found += records,
                Fate::Acked { .. } => elsewhere.push(entry),
                Fate::Open { .. } => open.push(entry),
                Fate::Failed { .. } => refused.push(entry),
            }
        }
        // Only a batch that may be lost, or that got no offset, can be another copy than the acknowledged one.
        let mut unfound = Vec::new();
        for entry in elsewhere {
            let has_any_offset = self.may_lose || entry.fate == Fate::Acked { base: None };
            match has_any_offset && copies.pop_first().is_some() {
                true => self.report.found += records,
                false => unfound.push(entry),
            }
        }
        // A refused batch is blamed only for a copy that has no other explanation.
        for base in copies {
            if let Some(entry) = open.pop() {
                self.on_found(entry.fate, base, records);
            } else if retries > 0 {
                retries -= 1;
                self.report.duplicated += records;
            } else if let Some(entry) = refused.pop().filter(|_| !self.has_rival) {
                self.on_found(entry.fate, base, records);
            } else {
                self.report.foreign += records;
            }
        }
        unfound
    }

    /// Judges the first copy of a batch with this fate.
    fn on_found(&mut self, fate: Fate, base: Offset, records: u64) {
        match fate {
            Fate::Acked { base: told } => {
                self.report.found += records;
                if let Some(told) = told.filter(|&told| told != base) {
                    self.report.misplaced += records;
                    self.wrong(format_args!("the batch acknowledged at offset {told} is at {base}"));
                }
            }
            Fate::Failed { error } => {
                self.report.forged += records;
                self.wrong(format_args!("the batch at offset {base} was refused with {}", errors::describe(error)));
            }
            Fate::Open { .. } => self.report.surfaced += records,
        }
    }

    fn wrong(&mut self, what: fmt::Arguments<'_>) {
        if self.report.first_wrong.is_none() {
            self.report.first_wrong = Some(what.to_string());
        }
    }
}

impl Group {
    /// Whether the log has more copies than this run has sent.
    fn has_surplus(&self) -> bool {
        self.found.len() > self.sent.iter().map(|entry| entry.attempts as usize).sum()
    }
}

impl Report {
    /// Whether everything is as it was promised.
    pub fn is_clean(&self) -> bool {
        self.first_wrong.is_none()
    }

    /// Whether the log also has every acknowledged record, which `acks=0` and `acks=1` do not promise.
    pub(crate) fn is_verified(&self) -> bool {
        self.is_clean() && self.missing == 0
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} acknowledged records, {} read back, {} missing, {} twice, {} misplaced, {} out of order, {} refused and \
             there, {} unknown and there, {} of others",
            self.acked,
            self.found,
            self.missing,
            self.duplicated,
            self.misplaced,
            self.reordered,
            self.forged,
            self.surfaced,
            self.foreign
        )?;
        match &self.first_wrong {
            None => Ok(()),
            Some(what) => write!(f, "; first: {what}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::Epoch;
    use crate::record::{BatchBuilder, Compression};
    use crate::time::Timestamp;

    /// A batch with this stamp, if any, and one value.
    fn batch(text: &str, stamp: Option<ProducerStamp>, base: u64) -> RecordBatch {
        let builder = BatchBuilder::new(Timestamp(1));
        let mut builder = stamp.into_iter().fold(builder, BatchBuilder::producer);
        builder.push(None, Some(text.as_bytes()));
        builder.build().stamped(Offset(base), Epoch(1))
    }

    fn ended(batch: &RecordBatch, first_record: u64, fate: Fate) -> Ended {
        let (crc, stamp, runs) = (batch.header.crc, batch.producer(), Vec::new());
        Ended { fate, first_record, records: 1, batch_bytes: 0, crc, stamp, attempts: 1, runs }
    }

    fn acked(base: u64) -> Fate {
        Fate::Acked { base: Some(Offset(base)) }
    }

    fn stamp(id: i64, base_sequence: i32) -> Option<ProducerStamp> {
        Some(ProducerStamp { id, epoch: 0, base_sequence })
    }

    /// Judges the outcomes of the stamped batches a, b and c against a log: the first error, if any.
    fn judge(told: [Fate; 3], log: &[(&str, u64)]) -> Option<String> {
        let stamped = |text: &str, base| batch(text, stamp(1, text.as_bytes()[0].into()), base);
        let mut ledger = Ledger::new(Acks::All);
        for (number, (text, fate)) in ["a", "b", "c"].into_iter().zip(told).enumerate() {
            ledger.note(0, &ended(&stamped(text, 0), number as u64, fate));
        }
        log.iter().for_each(|(text, base)| ledger.find(&stamped(text, *base)));
        ledger.close().first_wrong
    }

    /// Judges batches without stamps, each sent so many times.
    fn judge_unstamped(acks: Acks, told: &[(&str, u32, Fate)], log: &[(&str, u64)]) -> Report {
        let mut ledger = Ledger::new(acks);
        for (number, &(text, attempts, fate)) in told.iter().enumerate() {
            ledger.note(0, &Ended { attempts, ..ended(&batch(text, None, 0), number as u64, fate) });
        }
        log.iter().for_each(|(text, base)| ledger.find(&batch(text, None, *base)));
        ledger.close()
    }

    #[test]
    fn a_log_that_holds_what_was_acknowledged_is_clean() {
        let told = [acked(0), Fate::Open { error: 7 }, acked(2)];
        assert_eq!(judge(told, &[("a", 0), ("x", 1), ("c", 2)]), None);
        assert_eq!(judge(told, &[("a", 0), ("b", 1), ("c", 2)]), None);
    }

    #[test]
    fn what_is_not_as_promised_is_said() {
        let wrong = |log| judge([acked(0), acked(1), Fate::Failed { error: 6 }], log).expect("something is wrong");
        assert_eq!(wrong(&[("a", 0)]), "1 records acknowledged at offset 1 are not in the log");
        assert_eq!(wrong(&[("a", 0), ("b", 2)]), "the batch acknowledged at offset 1 is at 2");
        assert_eq!(wrong(&[("a", 0), ("b", 1), ("a", 2)]), "the batch at offset 2 is in the log for the 2th time");
        assert_eq!(
            wrong(&[("a", 0), ("b", 1), ("c", 2)]),
            "the batch at offset 2 was refused with error 6, NotLeaderOrFollower"
        );
        let swapped = judge([acked(1), acked(0), Fate::Open { error: 7 }], &[("b", 0), ("a", 1)]);
        assert_eq!(swapped.as_deref(), Some("the batch at offset 1 comes after one that was made later"));
    }

    #[test]
    fn a_batch_of_another_producer_with_the_same_checksum_is_foreign() {
        let own = batch("a", stamp(1, 0), 1);
        let mut other = batch("b", stamp(2, 0), 0);
        other.header.crc = own.header.crc;
        let mut ledger = Ledger::new(Acks::All);
        ledger.note(0, &ended(&own, 0, acked(1)));
        ledger.find(&other);
        assert_eq!(ledger.clone().close().missing, 1, "it hides no loss");
        ledger.find(&own);
        assert_eq!(ledger.close(), Report { acked: 1, found: 1, foreign: 1, ..Report::default() });
    }

    #[test]
    fn a_batch_that_was_given_up_may_arrive_after_those_of_the_next_producer_id() {
        let (late, next) = (batch("a", stamp(1, 0), 1), batch("b", stamp(2, 0), 0));
        let mut ledger = Ledger::new(Acks::All);
        ledger.note(0, &ended(&late, 0, Fate::Open { error: 7 }));
        ledger.note(0, &ended(&next, 1, acked(0)));
        ledger.find(&next);
        ledger.find(&late);
        assert_eq!(ledger.close().first_wrong, None);
    }

    #[test]
    fn equal_batches_without_stamps_are_told_apart_by_their_offsets() {
        let told = [("a", 1, Fate::Failed { error: 6 }), ("a", 1, acked(1))];
        assert!(judge_unstamped(Acks::All, &told, &[("a", 1)]).is_verified());
        let with_rival = judge_unstamped(Acks::All, &told, &[("a", 0), ("a", 1), ("x", 2)]);
        assert_eq!(with_rival, Report { acked: 1, found: 1, foreign: 2, ..Report::default() });
        let lost = judge_unstamped(Acks::All, &told[1..], &[("a", 0), ("x", 1)]);
        assert_eq!(lost.first_wrong.as_deref(), Some("1 records acknowledged at offset 1 are not in the log"));
    }

    #[test]
    fn a_batch_that_its_topic_has_compressed_is_found_at_its_offset() {
        let mut ledger = Ledger::new(Acks::All);
        ledger.note(0, &ended(&batch("a", None, 0), 0, acked(7)));
        let mut builder = BatchBuilder::new(Timestamp(1)).compression(Compression::Gzip);
        builder.push(None, Some(b"a"));
        ledger.find(&builder.build().stamped(Offset(7), Epoch(1)));
        let report = ledger.close();
        assert_eq!((report.found, report.missing, report.foreign, report.first_wrong), (1, 0, 0, None));
    }

    #[test]
    fn the_batch_of_another_producer_does_not_replace_a_lost_one() {
        let mut ledger = Ledger::new(Acks::All);
        ledger.note(0, &ended(&batch("a", stamp(1, 0), 0), 0, acked(7)));
        let other = ProducerStamp { id: 2, epoch: 0, base_sequence: 0 };
        let mut builder = BatchBuilder::new(Timestamp(1)).compression(Compression::Gzip).producer(other);
        builder.push(None, Some(b"b"));
        ledger.find(&builder.build().stamped(Offset(7), Epoch(1)));
        let report = ledger.close();
        assert_eq!((report.found, report.missing, report.foreign, report.is_clean()), (0, 1, 1, false));
    }

    #[test]
    fn a_producer_without_stamps_may_write_a_retried_batch_twice() {
        let told = [("a", 2, acked(1)), ("b", 1, acked(2))];
        let report = judge_unstamped(Acks::All, &told, &[("a", 0), ("a", 1), ("b", 2)]);
        assert_eq!(report, Report { acked: 2, found: 2, duplicated: 1, ..Report::default() });
    }

    #[test]
    fn what_only_the_leader_had_may_be_lost() {
        let told = [("a", 1, acked(0)), ("b", 1, acked(1)), ("c", 2, Fate::Failed { error: 19 })];
        assert!(judge_unstamped(Acks::Leader, &told, &[("a", 0)]).is_clean());
        assert!(!judge_unstamped(Acks::All, &told, &[("a", 0)]).is_clean());
        assert!(!judge_unstamped(Acks::Leader, &told, &[("c", 0)]).is_clean(), "a refused batch is never in the log");
    }
}
