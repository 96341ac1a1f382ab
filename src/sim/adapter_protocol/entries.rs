//! The feature `entries`: a core with its own files tells which entries, vote and snapshot each write stores.
//!
//! The checksum of a client's entry is the CRC-32 of its value, and the simulator has sent all values. So it knows the content of the
//! log, and gives the judge a batch for each entry, as if it had read Kafka's segments.

mod jump;

use std::collections::BTreeMap;
use std::ops::Range;

use bytes::Bytes;
use flate2::Crc;
use serde::Deserialize;

use crate::check::{BatchMark, MarkLog};
use crate::digest::Digest;
use crate::ids::{Epoch, Offset, ReplicaId, ReplicaKey};
use crate::log::QuorumState;
use crate::record::{BatchBuilder, ControlRecord, RecordBatch};
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::entries::jump::Jump;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::members::Members;
use crate::sim::hosts::Host;
use crate::time::Timestamp;

/// The fields of the outputs `stored` and `recovered`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Stored {
    pub file: Option<String>,
    pub epoch: Option<u32>,
    pub vote: Option<u32>,
    pub snapshot: Option<StoredSnapshot>,
    pub from: Option<u64>,
    pub entries: Vec<Entry>,
    pub start: Option<u64>,
}

#[derive(Clone, Debug, Deserialize)]
pub(crate) struct StoredSnapshot {
    pub end: u64,
    pub epoch: u32,
    pub digest: u64,
}

/// The epoch and the checksum of an entry, and the members if it changes them.
#[derive(Clone, Debug, Deserialize)]
#[serde(expecting = "an entry, [epoch, checksum] or [epoch, checksum, members]")]
pub(crate) struct Entry(pub u32, pub u32, #[serde(default)] pub Option<Members>);

/// The content of the entries in a world.
#[derive(Debug, Default)]
pub(crate) struct Contents {
    /// The last value of a client with each checksum.
    values: BTreeMap<u32, Bytes>,
    /// The value and the batch of each entry, by its offset, its epoch and its checksum.
    entries: BTreeMap<(Offset, Epoch, u32), (Option<Bytes>, RecordBatch)>,
    newest_epoch: Epoch,
    /// The digest of a state machine after each committed entry.
    digests: Vec<u32>,
    machine: Crc,
    /// Whether a machine has had a wrong digest.
    has_differed: bool,
}

impl Stored {
    /// Adds its content to the checksum of an answer.
    pub(super) fn fold(&self, digest: &mut Digest) {
        digest.bytes(self.file.as_deref().unwrap_or_default().as_bytes());
        let snapshot = self.snapshot.as_ref();
        let numbers = [self.epoch.map(u64::from), self.vote.map(u64::from), self.from, self.start];
        let numbers = numbers.into_iter().chain([snapshot.map(|it| it.end), snapshot.map(|it| it.digest)]);
        numbers.for_each(|number| digest.word(number.unwrap_or(u64::MAX)));
        for Entry(epoch, checksum, members) in &self.entries {
            digest.word(u64::from(*epoch) << 32 | u64::from(*checksum));
            members.iter().for_each(|members| members.fold(digest));
        }
    }
}

impl Contents {
    /// A core gets this value to append.
    pub(crate) fn offer(&mut self, value: &Bytes) {
        let mut checksum = Crc::new();
        checksum.update(value);
        self.values.insert(checksum.sum(), value.clone());
    }

    /// Finds the value of an entry when a node first stores it. A later value may have the same checksum.
    pub(crate) fn learn(&mut self, mark: &BatchMark) -> Result<(), Breach> {
        let BatchMark { base: Offset(at), crc, .. } = mark;
        if *crc != 0 && !self.values.contains_key(crc) {
            let what = format!(
                "the entry at offset {at} has the checksum {crc}; expected the CRC-32 of a value that a client has sent, \
                 without base64, or 0 for an entry of the core's own"
            );
            return Err((Rule::ReferencesExist, what));
        }
        self.entries.entry((mark.base, mark.epoch, mark.crc)).or_insert_with(|| {
            let value = self.values.get(&mark.crc).cloned();
            let mut batch = match &value {
                Some(value) => {
                    let mut builder = BatchBuilder::new(Timestamp(0));
                    builder.push(None, Some(value));
                    builder.build().stamped(mark.base, mark.epoch)
                }
                None => BatchBuilder::control(mark.base, mark.epoch, Timestamp(0), &[ControlRecord::SnapshotFooter]),
            };
            batch.header.crc = mark.crc;
            (value, batch)
        });
        Ok(())
    }

    /// Notes the epoch of a stored entry. Returns whether it is later than all before it.
    pub(crate) fn enter_epoch(&mut self, epoch: Epoch) -> bool {
        let is_new = epoch > self.newest_epoch;
        self.newest_epoch = self.newest_epoch.max(epoch);
        is_new
    }

    /// The digest of a state machine that has applied the entries below this offset; `None` unless they are committed.
    pub(crate) fn replayed_digest(&mut self, committed: &MarkLog, end: Offset) -> Option<u64> {
        for mark in committed.iter_from(self.digests.len()) {
            let value = self.of(mark).0.clone();
            self.machine.update(&value.unwrap_or_default());
            self.digests.push(self.machine.sum());
        }
        let Some(last) = end.0.checked_sub(1) else { return Some(0) };
        self.digests.get(last as usize).map(|digest| u64::from(*digest))
    }

    /// The jump that explains the first wrong digest of a run, which a machine has after these offsets. A run that waives the
    /// property has many more, and each search reads the whole log.
    pub(crate) fn first_jump(&mut self, committed: &MarkLog, offsets: Range<Offset>, digest: u64) -> Option<Jump> {
        if self.replayed_digest(committed, offsets.end)? == digest || std::mem::replace(&mut self.has_differed, true) {
            return None;
        }
        let committed = committed.iter().take(offsets.end.0 as usize);
        let values = committed.map(|mark| self.of(mark).0.as_deref().unwrap_or_default());
        Jump::find(&Vec::from_iter(values), offsets.start, digest)
    }

    /// This offset, less the committed entries without a value that come just before it.
    pub(crate) fn values_end(&self, committed: &MarkLog, end: Offset) -> Offset {
        let is_own = |offset: &u64| committed.at(Offset(*offset)).is_some_and(|mark| self.of(&mark).0.is_none());
        (0..end.0).rev().take_while(is_own).last().map_or(end, Offset)
    }

    /// The batches of a node's log that have a record in this range, from its segments or from its entries.
    pub(crate) fn stored_batches(&self, host: &Host, offsets: Range<Offset>) -> Vec<RecordBatch> {
        if host.marks.shown.is_none() {
            return host.marks.indexes(offsets).filter_map(|index| host.marks.batch(&host.disk, index)).collect();
        }
        let log = host.marks.view().log;
        let marks = log.iter_from(log.partition_point(|mark| mark.base < offsets.start));
        marks.take_while(|mark| mark.base < offsets.end).map(|mark| self.of(mark).1.clone()).collect()
    }

    fn of(&self, mark: &BatchMark) -> &(Option<Bytes>, RecordBatch) {
        self.entries.get(&(mark.base, mark.epoch, mark.crc)).expect("invariant: a node has stored every known entry")
    }
}

/// An epoch and a vote, in the form of Kafka's quorum-state.
pub(crate) fn election(epoch: Epoch, candidate: Option<ReplicaId>) -> QuorumState {
    QuorumState { epoch, leader: None, vote: candidate.map(ReplicaKey::of), version: 0, voters: Vec::new() }
}

/// Refuses an epoch that Kafka's protocol cannot carry.
pub(crate) fn checked_epoch(epoch: u32) -> Result<Epoch, Breach> {
    let too_large = |_| (Rule::ValidJson, format!("epoch {epoch}, where the largest is {}", i32::MAX));
    i32::try_from(epoch).map(|_| Epoch(epoch)).map_err(too_large)
}
