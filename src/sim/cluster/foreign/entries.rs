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

use crate::check::event::ObservedEvent;
use crate::check::{BatchMark, WrittenVoters};
use crate::digest::Digest;
use crate::ids::{Epoch, Offset, ReplicaId, ReplicaKey};
use crate::log::{FileName, FileOp, QuorumState};
use crate::raft::Note;
use crate::record::{BatchBuilder, ControlRecord, RecordBatch};
use crate::sim::HostId;
use crate::sim::cluster::foreign::entries::jump::Jump;
use crate::sim::cluster::foreign::members::Members;
use crate::sim::cluster::foreign::snapshots::checked_id;
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::foreign::Rule;
use crate::sim::foreign::features::Feature;
use crate::sim::foreign::host::Breach;
use crate::sim::monitor::marks::Holder;
use crate::time::Timestamp;
use crate::trace::{EventKind, phrase};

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
    end: u64,
    epoch: u32,
    digest: u64,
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
    pub(crate) fn fold(&self, digest: &mut Digest) {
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
    fn learn(&mut self, mark: &BatchMark) {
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
    }

    fn of(&self, mark: &BatchMark) -> &(Option<Bytes>, RecordBatch) {
        self.entries.get(&(mark.base, mark.epoch, mark.crc)).expect("invariant: a node has stored every known entry")
    }
}

impl Cluster<'_> {
    /// Handles the output `stored`, or without a file `recovered`.
    pub(super) fn on_stored(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        file: Option<FileName>,
        stored: &Stored,
    ) -> Result<(), Breach> {
        let has_recovered =
            self.hosts[host].foreign_mut().is_some_and(|node| std::mem::replace(&mut node.has_recovered, true));
        if has_recovered == file.is_none() {
            let found = if has_recovered { "a second `recovered`" } else { "`stored` before `recovered`" };
            return Err((Rule::ValidJson, format!("{found}; expected one `recovered` before all `stored`")));
        }
        if !self.foreign_nodes.evidence.has_entries() {
            return Ok(());
        }
        self.hosts[host].marks.shown.get_or_insert_default();
        if let Some(snapshot) = &stored.snapshot {
            self.store_snapshot(host, file, snapshot)?;
        }
        let snapshot_end = stored.snapshot.as_ref().map_or(0, |snapshot| snapshot.end);
        // A start without entries has only its snapshot.
        let from = stored.from.or(file.is_none().then_some(snapshot_end));
        let records = match from {
            Some(from) => self.store_entries(host, file, from, &stored.entries)?,
            None if stored.entries.is_empty() => Vec::new(),
            None => return Err((Rule::ValidJson, "`stored` has `entries`, but no `from`".to_owned())),
        };
        if let Some(epoch) = stored.epoch {
            self.store_vote(host, file, (checked_epoch(epoch)?, stored.vote.map(ReplicaId)));
        }
        let (ledger, marks) = (self.monitor.ledger_mut(), &self.hosts[host].marks);
        if !records.is_empty() || !ledger.voter_records().is_empty() {
            ledger.enter_entries(host.index(), marks.view().log, records);
        }
        if let Some(start) = stored.start.or(from.filter(|_| file.is_none())).filter(|start| *start > 0) {
            // A node that starts has only the snapshot that it names.
            let of_disk = marks.shown.as_ref().filter(|_| file.is_some()).map(|shown| shown.covered(file));
            let what =
                ObservedEvent::LogStart { start: Offset(start), covered: of_disk.unwrap_or(Offset(snapshot_end)) };
            self.show(Some(host), what);
        }
        self.show_foreign(hooks, host);
        Ok(())
    }

    /// The batches of a node's log that have a record in this range, from its segments or from its entries.
    pub(super) fn stored_batches(&self, host: HostId, offsets: Range<Offset>) -> Vec<RecordBatch> {
        let state = &self.hosts[host];
        if state.marks.shown.is_none() {
            return state.marks.indexes(offsets).filter_map(|index| state.marks.batch(&state.disk, index)).collect();
        }
        let log = state.marks.view().log;
        let marks = log.iter_from(log.partition_point(|mark| mark.base < offsets.start));
        marks
            .take_while(|mark| mark.base < offsets.end)
            .map(|mark| self.foreign_nodes.contents.of(mark).1.clone())
            .collect()
    }

    /// The digest of a state machine that has applied the entries below this offset; `None` unless they are committed.
    pub(super) fn replayed_digest(&mut self, end: Offset) -> Option<u64> {
        let (contents, committed) = (&mut self.foreign_nodes.contents, self.monitor.ledger().committed());
        for mark in committed.iter_from(contents.digests.len()) {
            let value = contents.of(mark).0.clone();
            contents.machine.update(&value.unwrap_or_default());
            contents.digests.push(contents.machine.sum());
        }
        let Some(last) = end.0.checked_sub(1) else { return Some(0) };
        contents.digests.get(last as usize).map(|digest| u64::from(*digest))
    }

    /// The jump that explains the first wrong digest of a run, which a machine has after these offsets. A run that waives the
    /// property has many more, and each search reads the whole log.
    pub(super) fn first_jump(&mut self, offsets: Range<Offset>, digest: u64) -> Option<Jump> {
        if self.replayed_digest(offsets.end)? == digest
            || std::mem::replace(&mut self.foreign_nodes.contents.has_differed, true)
        {
            return None;
        }
        let committed = self.monitor.ledger().committed().iter().take(offsets.end.0 as usize);
        let values = committed.map(|mark| self.foreign_nodes.contents.of(mark).0.as_deref().unwrap_or_default());
        Jump::find(&Vec::from_iter(values), offsets.start, digest)
    }

    /// This offset, less the committed entries without a value that come just before it.
    fn values_end(&self, end: Offset) -> Offset {
        let (contents, committed) = (&self.foreign_nodes.contents, self.monitor.ledger().committed());
        let is_own = |offset: &u64| committed.at(Offset(*offset)).is_some_and(|mark| contents.of(&mark).0.is_none());
        (0..end.0).rev().take_while(is_own).last().map_or(end, Offset)
    }

    /// Follows a file operation of a node that shows its entries.
    pub(in crate::sim::cluster) fn follow_entries(&mut self, host: HostId, op: &FileOp) {
        let state = &mut self.hosts[host];
        let Some(shown) = &mut state.marks.shown else { return };
        let before = shown.view(state.marks.damage).durable_end();
        shown.follow(op, &state.disk);
        shown.share(self.monitor.ledger().committed());
        let end = shown.view(state.marks.damage).durable_end();
        if end > before {
            self.record_text(host, || phrase::entries::synced(end));
        }
    }

    fn store_snapshot(&mut self, host: HostId, file: Option<FileName>, told: &StoredSnapshot) -> Result<(), Breach> {
        let id = checked_id(&self.snapshots, told.end, told.epoch)?;
        let (replayed, values_end) = (self.replayed_digest(id.end), self.values_end(id.end));
        let what = ObservedEvent::SnapshotStored { id, machine: told.digest, replayed, values_end };
        self.show(Some(host), what);
        let state = &mut self.hosts[host];
        state.foreign_mut().into_iter().for_each(|node| node.snapshot_end = id.end);
        if let Some(tail) =
            state.marks.shown.as_ref().and_then(|shown| shown.stale_tail(id.end, self.monitor.ledger().committed()))
        {
            self.monitor.recorded_log(host).on_conflict(tail);
        }
        let (holder, committed) = (Holder { file, disk: &state.disk }, self.monitor.ledger().committed());
        state.marks.shown.iter_mut().for_each(|shown| shown.snapshot(id.end, committed, holder));
        Ok(())
    }

    /// Returns the entries that change the members.
    fn store_entries(
        &mut self,
        host: HostId,
        file: Option<FileName>,
        from: u64,
        entries: &[Entry],
    ) -> Result<Vec<WrittenVoters>, Breach> {
        if from >= 1 << 53 {
            return Err((Rule::ValidJson, format!("offset {from}, where all integers are below 2^53")));
        }
        let node = self.hosts[host].foreign_mut().expect("invariant: only a process has outputs");
        // The snapshot stands for the entries below its end, whatever the log still has there.
        let covered = node.snapshot_end.0.saturating_sub(from);
        let (from, entries) = (from + covered, entries.get(covered as usize..).unwrap_or_default());
        let is_initial =
            file.is_some() && !node.has_facts && self.foreign_nodes.has_feature(host, Feature::InitialState);
        let (mut marks, mut records) = (Vec::with_capacity(entries.len()), Vec::new());
        for (at, Entry(epoch, crc, members)) in (from..).zip(entries) {
            let mark = BatchMark { base: Offset(at), end: Offset(at + 1), epoch: checked_epoch(*epoch)?, crc: *crc };
            if *crc != 0 && !self.foreign_nodes.contents.values.contains_key(crc) {
                let what = format!(
                    "the entry at offset {at} has the checksum {crc}; expected the CRC-32 of a value that a client has sent, \
                     without base64, or 0 for an entry of the core's own"
                );
                return Err((Rule::ReferencesExist, what));
            }
            self.foreign_nodes.contents.learn(&mark);
            marks.push(mark);
            let initial = &mut self.monitor.ledger_mut().initial_entries;
            if is_initial && initial.len() as u64 == at && initial.last().is_none_or(|last| last.epoch == mark.epoch) {
                initial.push(mark);
            }
            if initial.contains(&mark) {
                continue;
            }
            if let Some(members) = members {
                records.extend(self.written_members(members, mark)?);
            }
            if mark.epoch > self.foreign_nodes.contents.newest_epoch {
                self.foreign_nodes.contents.newest_epoch = mark.epoch;
                let (place, note) = (self.hosts.place(host), Note::Leads { epoch: mark.epoch, start: mark.base });
                self.monitor.recorder.record(self.now, place, || EventKind::Note(note));
            }
        }
        let state = &mut self.hosts[host];
        let holder = Holder { file, disk: &state.disk };
        if let Some(cut) = state.marks.shown.as_mut().and_then(|shown| shown.write(Offset(from), &marks, holder)) {
            self.monitor.ledger_mut().enter_replaced(host.index(), cut);
            self.monitor.recorded_log(host).on_replaced(cut);
            self.record_text(host, || phrase::entries::cut(cut));
        }
        if let Some(last) = marks.last().filter(|_| file.is_some()) {
            self.record_text(host, || phrase::entries::written(Offset(from)..last.end, last.epoch));
        }
        Ok(records)
    }

    fn store_vote(&mut self, host: HostId, file: Option<FileName>, (epoch, candidate): (Epoch, Option<ReplicaId>)) {
        let state = &mut self.hosts[host];
        let durable = state.marks.view().quorum.map(|quorum| (quorum.epoch, quorum.vote.is_some()));
        // The judge holds the view of a start against the durable vote, so a start that finds an earlier one leaves that.
        if file.is_none() && durable >= Some((epoch, candidate.is_some())) {
            return;
        }
        let holder = Holder { file, disk: &state.disk };
        state.marks.shown.iter_mut().for_each(|shown| shown.vote(election(epoch, candidate), holder));
        if file.is_some() && self.monitor.recorder.is_on() && durable != Some((epoch, candidate.is_some())) {
            self.record_text(host, || phrase::entries::vote(epoch, candidate));
        }
    }

    pub(super) fn record_text(&mut self, host: HostId, what: impl FnOnce() -> String) {
        let place = self.hosts.place(host);
        self.monitor.recorder.record(self.now, place, || EventKind::State { what: what() });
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
