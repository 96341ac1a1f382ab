//! The content of a snapshot file, in Kafka's format (KIP-630).
//!
//! A snapshot is a sequence of record batches whose offsets begin at 0. Kafka's controllers put cluster metadata between the
//! header and the footer, which this node keeps and serves, but does not read. Its own snapshots have these records there,
//! without keys:
//!
//! ```text
//!  control batch   SNAPSHOT_HEADER, then KRAFT_VERSION and KRAFT_VOTERS if the log has any
//!
//!                  0            8         10     18       22
//!  first value     ├────────────┼─────────┼──────┼────────┼───────────────┤
//!                  "kraftbed"   version 1 end    epoch    name of the machine
//!
//!                  0         1
//!  other values    ├─────────┼──────────────────┤    section 1: producers, 2: time index, 3: state machine
//!                  section   up to 256 KiB of it
//!
//!  control batch   SNAPSHOT_FOOTER
//! ```
//!
//! A test can ask for larger files. Records of *padding* then precede the footer. Their bytes are in their keys, and their values are
//! empty pieces of section 3, so every release reads the same state from them.
//!
//! Numbers are big-endian. Two snapshots with one id have the same state, but may differ in their bytes.

use bytes::{Buf, BufMut, Bytes};

use crate::ids::{Epoch, Offset};
use crate::log::{ProducerTable, SnapshotId, SnapshotSettings, Writer};
use crate::plant::{Plant, Plants};
use crate::record::batch::seal_again;
use crate::record::{BatchBuilder, Batches, ControlRecord, DecodeError, RecordBatch, VoterRecord};
use crate::time::Timestamp;

/// The state that the committed records below `id.end` leave.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Snapshot {
    pub id: SnapshotId,
    /// The time in the header. In this node's snapshots it comes from the node's clock, because clients set the times of records.
    pub written: Timestamp,
    /// The last KRAFT_VERSION and KRAFT_VOTERS records of the log.
    pub controls: Vec<ControlRecord>,
    /// `None` in a snapshot of Kafka's controllers.
    #[doc(hidden)]
    pub state: Option<SnapshotState>,
}

/// The data records of a snapshot of kraftbed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SnapshotState {
    pub producers: ProducerTable,
    /// The index for searches by timestamp.
    pub times: Bytes,
    pub machine_name: String,
    pub machine: Bytes,
}

impl Snapshot {
    /// The bootstrap checkpoint of a dynamic quorum with these first voters. (Kafka: `Formatter.writeDynamicQuorumSnapshot`.)
    #[doc(hidden)]
    pub fn bootstrap(voters: &[VoterRecord]) -> Snapshot {
        let controls = vec![ControlRecord::KRaftVersion(1), ControlRecord::Voters(voters.to_vec())];
        Snapshot { id: SnapshotId::BOOTSTRAP, written: Timestamp(0), controls, state: None }
    }

    /// The bytes of the state machine; `None` in a snapshot of Kafka's controllers.
    pub fn machine(&self) -> Option<&Bytes> {
        self.state.as_ref().map(|state| &state.machine)
    }

    /// Parses a whole file, and verifies its checksums, its header and its footer.
    pub fn parse(id: SnapshotId, bytes: &Bytes) -> Result<Snapshot, DecodeError> {
        let (mut controls, mut values) = (Vec::new(), Vec::new());
        let (mut at, mut next) = (0, Offset::ZERO);
        while at < bytes.len() && controls.last() != Some(&ControlRecord::SnapshotFooter) {
            let in_file = |error: DecodeError| DecodeError { at: at + error.at, ..error };
            let batch = RecordBatch::parse_from(bytes, at)?;
            if batch.base_offset() != next {
                return Err(DecodeError::new(at, "offset", next.to_string(), batch.base_offset()));
            }
            if batch.is_control() {
                controls.extend(ControlRecord::parse_batch(&batch).map_err(in_file)?);
            } else if values.first().is_none_or(|first: &Bytes| first.starts_with(MARK)) {
                for record in batch.records() {
                    let record = record.map_err(|_| DecodeError::new(at, "batch", "whole records", "other bytes"))?;
                    values.push(record.value.unwrap_or_default());
                }
            }
            if controls.is_empty() {
                break;
            }
            (at, next) = (at + batch.size_bytes(), batch.end());
        }
        let Some(&ControlRecord::SnapshotHeader { last_contained: written }) = controls.first() else {
            return Err(DecodeError::new(0, "first record", "SNAPSHOT_HEADER", "none or another one"));
        };
        if controls.last() != Some(&ControlRecord::SnapshotFooter) {
            return Err(DecodeError::new(at, "last record", "SNAPSHOT_FOOTER", "the end of the file"));
        }
        if at < bytes.len() {
            return Err(DecodeError::new(at, "snapshot", "its end", format!("{} more bytes", bytes.len() - at)));
        }
        controls.retain(|control| matches!(control, ControlRecord::KRaftVersion(_) | ControlRecord::Voters(_)));
        Ok(Snapshot { id, written, controls, state: SnapshotState::parse(id, &values)? })
    }

    /// Only the time in the header, if the batches of the file are undamaged and end with the footer.
    pub(crate) fn parse_written(bytes: &Bytes) -> Option<Timestamp> {
        let mut batches = Batches::of(bytes);
        let first = batches.next()?.ok().filter(|first| first.is_control() && first.base_offset() == Offset::ZERO)?;
        let header = first.records().next()?.ok()?;
        let last = batches.try_fold(first, |last, next| next.ok().filter(|next| next.base_offset() == last.end()))?;
        match (ControlRecord::parse(&header.key?, &header.value?).ok()?, ControlRecord::parse_batch(&last).ok()?.pop()?)
        {
            (ControlRecord::SnapshotHeader { last_contained }, ControlRecord::SnapshotFooter) => Some(last_contained),
            _ => None,
        }
    }

    /// [`Snapshot::parse`] in a node that may have planted bugs.
    pub(crate) fn verify(id: SnapshotId, bytes: &Bytes, plants: Plants) -> Result<Snapshot, DecodeError> {
        match plants.contains(Plant::SnapshotSkipsChecksums) {
            true => Snapshot::parse(id, &with_new_checksums(bytes)),
            false => Snapshot::parse(id, bytes),
        }
    }

    /// The bytes of the file. A record has at most `piece_bytes` of a section.
    #[doc(hidden)]
    pub fn encode(&self, piece_bytes: usize) -> Bytes {
        self.encode_padded(&SnapshotSettings { piece_bytes, ..SnapshotSettings::default() })
    }

    /// The bytes of the file, with padding up to the least size of these settings.
    pub(crate) fn encode_padded(&self, settings: &SnapshotSettings) -> Bytes {
        let &SnapshotSettings { piece_bytes, file_bytes_min, .. } = settings;
        let control =
            |base, records: &[ControlRecord]| BatchBuilder::control(base, self.id.epoch, self.written, records);
        let header = ControlRecord::SnapshotHeader { last_contained: self.written };
        let first = control(Offset::ZERO, &[&[header], &self.controls[..]].concat());
        let (mut file, mut next) = (Vec::with_capacity(file_bytes_min + FILE_BYTES_USUAL), first.end());
        first.copy_to(&mut file);
        let mut append = |file: &mut Vec<u8>, key: Option<&[u8]>, value: &[u8]| {
            let mut builder = BatchBuilder::new(self.written);
            builder.push(key, Some(value));
            let batch = builder.build_at(next, self.id.epoch);
            batch.copy_to(file);
            next = batch.end();
        };
        self.each_value(piece_bytes, &mut |value| append(&mut file, None, value));
        while file.len() < file_bytes_min {
            let padding = vec![PADDING; PIECE_BYTES.min(file_bytes_min - file.len())];
            append(&mut file, Some(&padding), &[MACHINE_SECTION]);
        }
        control(next, &[ControlRecord::SnapshotFooter]).copy_to(&mut file);
        file.shrink_to_fit();
        file.into()
    }

    /// The values of the data records.
    pub(crate) fn values(&self, piece_bytes: usize) -> Vec<Bytes> {
        let mut values = Vec::new();
        self.each_value(piece_bytes, &mut |value| values.push(Bytes::copy_from_slice(value)));
        values
    }

    fn each_value(&self, piece_bytes: usize, visit: &mut dyn FnMut(&[u8])) {
        let Some(state) = &self.state else { return };
        let mut value = Vec::with_capacity(FILE_BYTES_USUAL);
        value.put_slice(MARK);
        value.put_u16(VERSION);
        value.put_u64(self.id.end.0);
        value.put_u32(self.id.epoch.0);
        value.put_slice(state.machine_name.as_bytes());
        visit(&value);
        for (section, bytes) in (1u8..).zip([&state.producers.save()[..], &state.times, &state.machine]) {
            for piece in bytes.chunks(piece_bytes) {
                value.clear();
                value.push(section);
                value.put_slice(piece);
                visit(&value);
            }
        }
    }

    /// The writer of the records that the snapshot replaces.
    pub(crate) fn writer(&self) -> Writer {
        if self.state.is_some() { Writer::Client } else { Writer::KafkaController }
    }

    /// The control records with the offset from which they count. (Kafka: `KRaftControlRecordStateMachine`.)
    pub(crate) fn placed_controls(&self) -> impl Iterator<Item = (Offset, ControlRecord)> {
        self.controls.iter().map(|control| (self.id.last_offset(), control.clone()))
    }
}

impl SnapshotState {
    /// Parses the values of the data records; `None` if they are not kraftbed's.
    pub(crate) fn parse(id: SnapshotId, values: &[Bytes]) -> Result<Option<SnapshotState>, DecodeError> {
        let Some(mut first) = values.first().and_then(|first| first.strip_prefix(MARK)) else { return Ok(None) };
        let malformed = |what| DecodeError::new(0, what, "the format of kraftbed", "other bytes");
        let (Ok(version), Ok(end), Ok(epoch)) = (first.try_get_u16(), first.try_get_u64(), first.try_get_u32()) else {
            return Err(malformed("first data record"));
        };
        if version != VERSION {
            return Err(DecodeError::new(0, FORMAT_VERSION, VERSION.to_string(), version));
        }
        let named = SnapshotId { end: Offset(end), epoch: Epoch(epoch) };
        if named != id {
            return Err(DecodeError::new(0, "snapshot id", format!("{id} as in its name"), named));
        }
        if values[1..].iter().any(|value| !matches!(value.first(), Some(1..=3))) {
            return Err(malformed("section"));
        }
        let [producers, times, machine] = [1, 2, 3].map(|section| {
            let pieces = || values[1..].iter().filter_map(|value| value.strip_prefix(&[section]));
            let mut bytes = Vec::with_capacity(pieces().map(<[u8]>::len).sum());
            pieces().for_each(|piece| bytes.extend_from_slice(piece));
            bytes
        });
        Ok(Some(SnapshotState {
            producers: ProducerTable::restored(&producers, id.end).ok_or_else(|| malformed("producers"))?,
            times: times.into(),
            machine_name: String::from_utf8_lossy(first).into_owned(),
            machine: machine.into(),
        }))
    }
}

fn claimed_size(bytes: &[u8]) -> usize {
    bytes.get(8..12).map_or(usize::MAX, |mut length| length.get_u32() as usize + 12)
}

/// For a plant: the same batches, each with the checksum of its present content.
fn with_new_checksums(bytes: &[u8]) -> Bytes {
    let mut bytes = bytes.to_vec();
    let mut rest = &mut bytes[..];
    while let Some((batch, later)) = rest.split_at_mut_checked(claimed_size(rest).max(crate::record::HEADER_BYTES)) {
        seal_again(batch);
        rest = later;
    }
    bytes.into()
}

/// The field that an error names if a newer kraftbed wrote the snapshot. Such a file is not damaged.
pub(crate) const FORMAT_VERSION: &str = "snapshot format version";

const MARK: &[u8] = b"kraftbed";
const VERSION: u16 = 1;
const MACHINE_SECTION: u8 = 3;

/// Not zero, so that a lost sector breaks a checksum.
const PADDING: u8 = b'.';

/// The first size of the buffers in which a snapshot is encoded.
const FILE_BYTES_USUAL: usize = 1000;

/// The most bytes of a section in one record. Kafka reads batches of up to 8 MiB.
pub(crate) const PIECE_BYTES: usize = 256 << 10;
