//! Control records, which leaders write into the log. (Kafka: `ControlRecordType`, `LeaderChangeMessage.json`, …)
//!
//! ```text
//!  key    version 0 i16 │ type i16
//!  value  version   i16 │ fields of the message, flexible encoding │ tagged fields
//! ```
//!
//! Messages are written in version 0. For LEADER_CHANGE, version 1 can be read, too; its directory ids are skipped.
//! Unknown tagged fields are skipped.

use std::sync::Arc;

use crate::ids::{DirectoryId, Endpoint, Listener, ReplicaId, ReplicaKey};
use crate::record::compress::Compression;
use crate::record::primitives::{Reader, put_compact_text, put_uvarint};
use crate::record::record::Spans;
use crate::record::{DecodeError, HEADER_BYTES, RecordBatch};
use crate::time::Timestamp;

/// A control record of KRaft.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ControlRecord {
    /// The first record of every epoch. Written in schema version 0, which contains only ids.
    LeaderChange { leader: ReplicaId, voters: Vec<ReplicaId>, granting: Vec<ReplicaId> },
    /// The first record of a snapshot.
    SnapshotHeader { last_contained: Timestamp },
    /// The last record of a snapshot.
    SnapshotFooter,
    /// The finalized `kraft.version`.
    KRaftVersion(i16),
    /// The voter set from this record on. (KIP-853.)
    Voters(Vec<VoterRecord>),
    /// An unknown type, with its number. It is kept, but not interpreted.
    Unknown(i16),
}

/// A voter in a KRAFT_VOTERS record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoterRecord {
    pub id: ReplicaId,
    pub directory: DirectoryId,
    pub endpoints: Vec<Listener>,
    /// The least and the greatest `kraft.version` that the voter supports.
    pub kraft_versions: (i16, i16),
}

impl ControlRecord {
    /// Parses the records of a control batch, in order. Errors give the position in the batch.
    pub fn parse_batch(batch: &RecordBatch) -> Result<Vec<ControlRecord>, DecodeError> {
        if !batch.is_control() || batch.compression() != Some(Compression::None) {
            let found = format!("{:#06x}", batch.header.attributes);
            return Err(DecodeError::new(21, "attributes", "an uncompressed control batch", found));
        }
        let mut records = Vec::new();
        let mut spans = Spans::new(&batch.body);
        while let Some(span) = spans.next_span()? {
            let [key, value] = [("control key", span.key), ("control value", span.value)].map(|(what, range)| {
                let range = range.ok_or_else(|| DecodeError::new(HEADER_BYTES, what, "bytes", "null"))?;
                Ok(Reader::new(&batch.body[range.clone()], HEADER_BYTES + range.start))
            });
            records.push(ControlRecord::read(key?, value?)?);
        }
        if records.len() != batch.header.record_count as usize {
            let expected = format!("{} as found", records.len());
            return Err(DecodeError::new(57, "record count", expected, batch.header.record_count));
        }
        Ok(records)
    }

    /// Parses a control record from its key and value. Errors give the position in one of the two.
    #[doc(hidden)]
    pub fn parse(key: &[u8], value: &[u8]) -> Result<ControlRecord, DecodeError> {
        ControlRecord::read(Reader::new(key, 0), Reader::new(value, 0))
    }

    /// The number of the record's type. (Kafka: `ControlRecordType`.)
    #[doc(hidden)]
    pub fn kind(&self) -> i16 {
        match self {
            ControlRecord::LeaderChange { .. } => LEADER_CHANGE,
            ControlRecord::SnapshotHeader { .. } => SNAPSHOT_HEADER,
            ControlRecord::SnapshotFooter => SNAPSHOT_FOOTER,
            ControlRecord::KRaftVersion(_) => KRAFT_VERSION,
            ControlRecord::Voters(_) => KRAFT_VOTERS,
            ControlRecord::Unknown(kind) => *kind,
        }
    }

    /// The encoded key.
    #[doc(hidden)]
    pub fn encode_key(&self) -> [u8; 4] {
        let [high, low] = self.kind().to_be_bytes();
        [0, 0, high, low]
    }

    /// The encoded value. For an unknown type, it contains only the version.
    #[doc(hidden)]
    pub fn encode_value(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(VALUE_BYTES_USUAL);
        out.extend([0, 0]);
        match self {
            ControlRecord::LeaderChange { leader, voters, granting } => {
                put_id(&mut out, *leader);
                put_ids(&mut out, voters);
                put_ids(&mut out, granting);
            }
            ControlRecord::SnapshotHeader { last_contained } => out.extend(last_contained.0.to_be_bytes()),
            ControlRecord::SnapshotFooter | ControlRecord::Unknown(_) => {}
            ControlRecord::KRaftVersion(version) => out.extend(version.to_be_bytes()),
            ControlRecord::Voters(voters) => {
                put_uvarint(&mut out, voters.len() as u64 + 1);
                voters.iter().for_each(|voter| voter.put(&mut out));
            }
        }
        out.push(NO_TAGS);
        out
    }

    /// The encoded value with this number in a tagged field, which all readers skip (KIP-482).
    pub(crate) fn encode_value_with_number(&self, number: u64) -> Vec<u8> {
        let (mut out, field) = (self.encode_value(), number.to_be_bytes());
        assert!(out.pop() == Some(NO_TAGS), "a value ends with its tagged fields");
        let tagged_fields = 1;
        put_uvarint(&mut out, tagged_fields);
        put_uvarint(&mut out, OWN_TAG.into());
        put_uvarint(&mut out, field.len() as u64);
        out.extend(field);
        out
    }

    fn read(mut key: Reader<'_>, mut value: Reader<'_>) -> Result<ControlRecord, DecodeError> {
        let key_version = key.i16("control key version")?;
        if key_version < 0 {
            return Err(key.error("control key version", "0 or more", key_version));
        }
        let kind = key.i16("control record type")?;
        if !(LEADER_CHANGE..=KRAFT_VOTERS).contains(&kind) {
            return Ok(ControlRecord::Unknown(kind));
        }
        let version = value.i16("control message version")?;
        let newest = if kind == LEADER_CHANGE { 1 } else { 0 };
        if !(0..=newest).contains(&version) {
            return Err(value.error("control message version", format!("0 to {newest}"), version));
        }
        let record = match kind {
            LEADER_CHANGE => ControlRecord::LeaderChange {
                leader: read_id(&mut value, "leader id")?,
                voters: read_ids(&mut value, version)?,
                granting: read_ids(&mut value, version)?,
            },
            SNAPSHOT_HEADER => {
                ControlRecord::SnapshotHeader { last_contained: Timestamp(value.i64("last contained timestamp")?) }
            }
            SNAPSHOT_FOOTER => ControlRecord::SnapshotFooter,
            KRAFT_VERSION => ControlRecord::KRaftVersion(value.i16("kraft version")?),
            _ => {
                let mut name = None;
                ControlRecord::Voters(read_list(&mut value, "voters", |value| VoterRecord::read(value, &mut name))?)
            }
        };
        value.skip_tags()?;
        match value.remaining() {
            0 => Ok(record),
            rest => Err(value.error("control message", "its end", format!("{rest} bytes more"))),
        }
    }
}

impl VoterRecord {
    /// The voter's id and directory.
    pub(crate) fn key(&self) -> ReplicaKey {
        ReplicaKey { id: self.id, directory: Some(self.directory) }
    }

    /// `last_name` is the name of the listener that was read last. Most listeners have the same one, and share it.
    fn read(value: &mut Reader<'_>, last_name: &mut Option<Arc<str>>) -> Result<VoterRecord, DecodeError> {
        let id = read_id(value, "voter id")?;
        let directory = DirectoryId(value.uuid("voter directory")?);
        let endpoints = read_list(value, "endpoints", |value| {
            let name = value.compact_text("listener name")?;
            last_name.take_if(|last| **last != *name);
            let name = Arc::clone(last_name.get_or_insert_with(|| name.into()));
            let endpoint = Endpoint { host: value.compact_text("host")?.into(), port: value.u16("port")? };
            value.skip_tags()?;
            Ok(Listener { name, endpoint })
        })?;
        let kraft_versions = (value.i16("least kraft version")?, value.i16("greatest kraft version")?);
        value.skip_tags()?;
        value.skip_tags()?;
        Ok(VoterRecord { id, directory, endpoints, kraft_versions })
    }

    fn put(&self, out: &mut Vec<u8>) {
        put_id(out, self.id);
        out.extend(self.directory.0);
        put_uvarint(out, self.endpoints.len() as u64 + 1);
        for listener in &self.endpoints {
            put_compact_text(out, &listener.name);
            put_compact_text(out, &listener.endpoint.host);
            out.extend(listener.endpoint.port.to_be_bytes());
            out.push(NO_TAGS);
        }
        out.extend(self.kraft_versions.0.to_be_bytes());
        out.extend(self.kraft_versions.1.to_be_bytes());
        out.extend([NO_TAGS, NO_TAGS]);
    }
}

/// Reads a compact array. Memory grows with the elements that are really there, not with the claimed length.
fn read_list<T>(
    value: &mut Reader<'_>,
    what: &'static str,
    mut read: impl FnMut(&mut Reader<'_>) -> Result<T, DecodeError>,
) -> Result<Vec<T>, DecodeError> {
    let count = value.compact_length(what)?;
    let mut list = Vec::new();
    for _ in 0..count {
        list.push(read(value)?);
    }
    Ok(list)
}

fn read_id(value: &mut Reader<'_>, what: &'static str) -> Result<ReplicaId, DecodeError> {
    let id = value.i32(what)?;
    ReplicaId::from_i32(id).ok_or_else(|| value.error(what, "0 or more", id))
}

/// Reads the voters of LEADER_CHANGE: ids, and from version 1 on directories, too.
fn read_ids(value: &mut Reader<'_>, version: i16) -> Result<Vec<ReplicaId>, DecodeError> {
    read_list(value, "voters", |value| {
        let id = read_id(value, "voter id")?;
        if version >= 1 {
            value.uuid("voter directory")?;
        }
        value.skip_tags()?;
        Ok(id)
    })
}

fn put_id(out: &mut Vec<u8>, id: ReplicaId) {
    out.extend(id.as_i32().to_be_bytes());
}

fn put_ids(out: &mut Vec<u8>, ids: &[ReplicaId]) {
    put_uvarint(out, ids.len() as u64 + 1);
    for &id in ids {
        put_id(out, id);
        out.push(NO_TAGS);
    }
}

const LEADER_CHANGE: i16 = 2;
const SNAPSHOT_HEADER: i16 = 3;
const SNAPSHOT_FOOTER: i16 = 4;
const KRAFT_VERSION: i16 = 5;
const KRAFT_VOTERS: i16 = 6;

/// Enough for the record of five voters with short host names.
const VALUE_BYTES_USUAL: usize = 256;

/// The tag of the fields that kraftbed adds to Kafka's messages. It is far above Kafka's own tags, which count up from 0.
pub(crate) const OWN_TAG: u16 = 27_506;

/// An empty list of tagged fields.
const NO_TAGS: u8 = 0;
