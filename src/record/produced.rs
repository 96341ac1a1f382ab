//! Checks the batch of a producer record by record, and converts it for the log.
//!
//! The checksum proves only that the bytes are those that the client has sent. Without these checks a client could
//! forge a KRAFT_VOTERS record. (Kafka: `LogValidator`, `UnifiedLog.analyzeAndValidateRecords`.)
//!
//! Some header fields have no meaning in a produced batch. Clients set them to different values, and Kafka accepts them
//! all:
//! | field | sent | in the log |
//! |---|---|---|
//! | leader epoch | −1 by the Java client, 0 by librdkafka | the leader's |
//! | producer epoch and base sequence, without a producer id | −1 and −1; 0 and 0 by kafkajs and Sarama | as sent, never read |
//! | largest timestamp | any | the largest of the records: searches by time rely on it |
//! | attributes other than codec, transactional and control | any | cleared |
//!
//! Kafka also accepts uncompressed batches whose offset deltas do not count up from 0. It stores them unchanged, and
//! consumers read wrong offsets. This check refuses such batches.

use crate::record::batch::{CONTROL, LOG_APPEND_TIME, TRANSACTIONAL};
use crate::record::compress::COMPRESSION;
use crate::record::record::{Defect, InvalidRecord, NO_TIMESTAMP, RejectedRecord, Spans, invalid};
use crate::record::{BatchHeader, RecordBatch};
use crate::time::Timestamp;

/// The limits for the batch of a client.
#[derive(Clone, Copy, Debug)]
pub struct ClientLimits {
    /// The most bytes of a compressed body after decompression.
    pub inflated_bytes_max: usize,
    /// The earliest timestamp of a record. A record without a timestamp is always accepted.
    pub earliest: Timestamp,
    /// The latest timestamp of a record.
    pub latest: Timestamp,
}

impl ClientLimits {
    /// Limits the size of the body, but not the timestamps.
    pub const fn at_any_time(inflated_bytes_max: usize) -> ClientLimits {
        ClientLimits { inflated_bytes_max, earliest: Timestamp(i64::MIN), latest: Timestamp(i64::MAX) }
    }
}

impl RecordBatch {
    /// Checks a batch that a client wants to append. It must contain no control records and no transaction, its offset
    /// deltas must be 0 to n−1, its counts and lengths must match, and its timestamps and its decompressed size must be
    /// within the limits. Returns the batch for the log.
    #[doc(hidden)]
    pub fn validate_from_client(&self, limits: &ClientLimits) -> Result<RecordBatch, InvalidRecord> {
        self.validate_client_header()?;
        let body = self.inflated(limits.inflated_bytes_max)?;
        let mut spans = Spans::new(&body);
        let mut max_timestamp = NO_TIMESTAMP;
        let mut rejected = Vec::new();
        for index in 0..self.header.record_count {
            let span = match spans.next_span() {
                Ok(Some(span)) => span,
                Ok(None) => return invalid(format!("{} records claimed, {index} found", self.header.record_count)),
                Err(error) => return invalid(format!("record {index}: {error}")),
            };
            if span.offset_delta != index {
                return invalid(format!("record {index}: offset delta {}", span.offset_delta));
            }
            let timestamp = Timestamp(self.header.base_timestamp.0.saturating_add(span.timestamp_delta));
            let is_timely = timestamp == NO_TIMESTAMP || (limits.earliest..=limits.latest).contains(&timestamp);
            if !is_timely && rejected.len() < REJECTED_MAX {
                rejected.push(RejectedRecord { index, reason: limits.reject(timestamp) });
            }
            max_timestamp = max_timestamp.max(timestamp);
        }
        if let rest @ 1.. = spans.remaining() {
            return invalid(format!("{rest} bytes after the last of {} records", self.header.record_count));
        }
        match rejected.first() {
            None => Ok(self.settled(max_timestamp)),
            Some(first) => {
                let reason = format!("record {}: {}", first.index, first.reason);
                Err(InvalidRecord { reason, defect: Defect::Timestamp, rejected })
            }
        }
    }

    /// Checks the header alone.
    fn validate_client_header(&self) -> Result<(), InvalidRecord> {
        let header = &self.header;
        let defect = |defect, reason: &str| Err(InvalidRecord::new(defect, reason));
        if header.attributes & CONTROL != 0 {
            return invalid("clients may not write control batches".into());
        }
        if header.attributes & TRANSACTIONAL != 0 {
            return defect(Defect::Transactional, "transactions are not supported");
        }
        if header.base_offset.0 != 0 {
            return invalid(format!("base offset {}, a producer sends 0", header.base_offset));
        }
        if header.record_count == 0 || header.record_count - 1 != header.last_offset_delta {
            return invalid(format!("{} records with last delta {}", header.record_count, header.last_offset_delta));
        }
        if header.attributes & LOG_APPEND_TIME != 0 && header.max_timestamp == NO_TIMESTAMP {
            return defect(Defect::Timestamp, "clients must set the timestamps themselves");
        }
        if header.producer_id >= 0 && header.base_sequence < 0 {
            return invalid(format!("producer id {}, but sequence {}", header.producer_id, header.base_sequence));
        }
        if header.producer_id >= 0 && header.producer_epoch < -1 {
            return defect(Defect::ProducerEpoch, "a producer epoch below -1");
        }
        Ok(())
    }

    /// The same records with a corrected header. The checksum is only computed again if the header has changed.
    fn settled(&self, max_timestamp: Timestamp) -> RecordBatch {
        let attributes = self.header.attributes & COMPRESSION;
        if (attributes, max_timestamp) == (self.header.attributes, self.header.max_timestamp) {
            return self.clone();
        }
        RecordBatch::seal(BatchHeader { attributes, max_timestamp, ..self.header }, self.body.clone())
    }
}

impl ClientLimits {
    fn reject(&self, timestamp: Timestamp) -> String {
        match timestamp > self.latest {
            true => format!("timestamp {} is later than {}, the latest accepted", timestamp.0, self.latest.0),
            false => format!("timestamp {} is earlier than {}, the earliest accepted", timestamp.0, self.earliest.0),
        }
    }
}

/// The most records that a refusal lists. Clients treat the others as valid.
const REJECTED_MAX: usize = 100;
