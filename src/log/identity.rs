//! The id by which two logs that began apart are told apart, also if their `cluster.id`, offsets and epochs are equal (R28).
//!
//! The id is a digest of the batch at offset 0, into which the first leader puts a random number. Logs of earlier releases and of
//! Kafka differ by the time in that batch. A log whose first batch was cleaned before a node stored the id has none.

use std::fmt;

use crate::digest::Digest;
use crate::ids::Offset;
use crate::record::compress::Compression;
use crate::record::{RecordBatch, checksum_of};

/// The digest of a log's first batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogId(pub u64);

/// The id of a replica's log, and whether it can still change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LogIdentity {
    /// A later leader may replace the first batch. Such a log has no record of a client.
    Tentative(LogId),
    /// The first batch is committed.
    Final(LogId),
}

/// The facts that the first batches of a log show.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Beginning {
    /// `None` unless the batch at offset 0 was among them.
    pub id: Option<LogId>,
    /// The writer of the first records that are no control records.
    pub writer: Option<Writer>,
}

/// The kind of program that has written the records of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Writer {
    Client,
    KafkaController,
}

impl LogId {
    /// The id of the log that begins with this batch. The epoch does not count, because no checksum covers it.
    pub(crate) fn of(first: &RecordBatch) -> LogId {
        let mut digest = Digest::new();
        digest.word(first.header.max_timestamp.0.cast_unsigned());
        digest.bytes(&first.body);
        LogId(digest.value())
    }

    /// Reads the text of `Display`; `None` if it is damaged.
    pub(crate) fn parse(text: &str) -> Option<LogId> {
        let (digits, _checksum) = text.split_once('-')?;
        let id = LogId(u64::from_str_radix(digits, 16).ok()?);
        (id.to_string() == text).then_some(id)
    }
}

impl fmt::Display for LogId {
    /// The id and its checksum. A node with a damaged id would refuse its own quorum.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}-{:08x}", self.0, checksum_of(&self.0.to_be_bytes()))
    }
}

impl LogIdentity {
    /// The id, final or not.
    pub(crate) fn id(self) -> LogId {
        let (LogIdentity::Tentative(id) | LogIdentity::Final(id)) = self;
        id
    }

    /// The id, if it is final.
    pub(crate) fn final_id(self) -> Option<LogId> {
        if let LogIdentity::Final(id) = self { Some(id) } else { None }
    }
}

impl Beginning {
    /// Follows the next batch of the log.
    #[doc(hidden)]
    pub fn add(&mut self, batch: &RecordBatch) {
        if batch.base_offset() == Offset::ZERO {
            self.id = Some(LogId::of(batch));
        }
        if self.writer.is_none() && !batch.is_control() {
            self.writer = Some(if has_metadata_version(batch) { Writer::KafkaController } else { Writer::Client });
        }
    }
}

/// Kafka's first controller writes the level of `metadata.version` into the first batch of metadata.
fn has_metadata_version(batch: &RecordBatch) -> bool {
    let mut values = batch.records().map_while(Result::ok).filter_map(|record| record.value);
    batch.compression() == Some(Compression::None) && values.any(|value| value.starts_with(METADATA_VERSION_RECORD))
}

/// The beginning of such a record: frame version 1, type 12 (`FeatureLevelRecord`), version 0, and the name of the feature.
const METADATA_VERSION_RECORD: &[u8] = b"\x01\x0c\x00\x11metadata.version";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_changed_character_gives_another_id() {
        let (id, text) = (LogId(0x1234), LogId(0x1234).to_string());
        assert_eq!(LogId::parse(&text), Some(id));
        for at in 0..text.len() {
            let mut changed = text.clone().into_bytes();
            changed[at] ^= 1;
            assert_eq!(LogId::parse(&String::from_utf8_lossy(&changed)), None, "character {at}");
        }
    }
}
