//! Builds record batches: those of clients, and the control batches of leaders.

use bytes::Bytes;

use crate::ids::{Epoch, Offset};
use crate::record::batch::CONTROL;
use crate::record::compress::{Compression, deflate};
use crate::record::primitives::{nullable_bytes, put_nullable, put_varint, varint_bytes};
use crate::record::{BatchHeader, ControlRecord, ProducerStamp, RecordBatch};
use crate::time::Timestamp;

/// Collects records, and seals them into a batch.
#[derive(Debug)]
pub struct BatchBuilder {
    base_timestamp: Timestamp,
    /// The timestamp of the next records.
    timestamp: Timestamp,
    max_timestamp: Option<Timestamp>,
    producer: Option<ProducerStamp>,
    compression: Compression,
    records: Vec<u8>,
    count: u32,
}

impl BatchBuilder {
    /// A builder for a data batch. All records have `timestamp`, unless [`BatchBuilder::at`] changes it.
    pub fn new(timestamp: Timestamp) -> BatchBuilder {
        BatchBuilder {
            base_timestamp: timestamp,
            timestamp,
            max_timestamp: None,
            producer: None,
            compression: Compression::None,
            records: Vec::new(),
            count: 0,
        }
    }

    /// Sets the timestamp of the following records.
    #[doc(hidden)]
    pub fn at(&mut self, timestamp: Timestamp) {
        self.timestamp = timestamp;
    }

    /// Sets the idempotent producer of the batch.
    #[must_use]
    #[doc(hidden)]
    pub fn producer(mut self, producer: ProducerStamp) -> BatchBuilder {
        self.producer = Some(producer);
        self
    }

    /// Compresses the records when the batch is sealed.
    #[must_use]
    #[doc(hidden)]
    pub fn compression(mut self, compression: Compression) -> BatchBuilder {
        self.compression = compression;
        self
    }

    /// Adds a record.
    pub fn push(&mut self, key: Option<&[u8]>, value: Option<&[u8]>) {
        let records = &mut self.records;
        let (timestamp_delta, offset_delta) = (self.timestamp.0 - self.base_timestamp.0, i64::from(self.count));
        // The attributes and the number of headers, which is 0, take a byte each.
        let deltas = varint_bytes(timestamp_delta) + varint_bytes(offset_delta);
        let length = 2 + deltas + nullable_bytes(key) + nullable_bytes(value);
        records.reserve(varint_bytes(length as i64) + length);
        put_varint(records, length as i64);
        records.push(0);
        put_varint(records, timestamp_delta);
        put_varint(records, offset_delta);
        put_nullable(records, key);
        put_nullable(records, value);
        put_varint(records, 0);
        self.count += 1;
        self.max_timestamp = self.max_timestamp.max(Some(self.timestamp));
    }

    /// The number of records.
    pub fn count(&self) -> u32 {
        self.count
    }

    /// Seals the batch with base offset 0 and epoch 0, as a producer sends it. There must be at least one record.
    pub fn build(self) -> RecordBatch {
        self.build_at(Offset::ZERO, Epoch::ZERO)
    }

    /// Seals the batch for this place in the log.
    pub(crate) fn build_at(self, base_offset: Offset, epoch: Epoch) -> RecordBatch {
        self.seal(base_offset, epoch, 0)
    }

    /// A control batch with these records, for this place in the log.
    #[doc(hidden)]
    pub fn control(base_offset: Offset, epoch: Epoch, timestamp: Timestamp, records: &[ControlRecord]) -> RecordBatch {
        let mut builder = BatchBuilder::new(timestamp);
        for record in records {
            builder.push(Some(&record.encode_key()), Some(&record.encode_value()));
        }
        builder.seal(base_offset, epoch, CONTROL)
    }

    /// The control batch at offset 0. Its first record has this random number, so that no other log begins with the same bytes.
    pub(crate) fn first_of_log(
        epoch: Epoch,
        timestamp: Timestamp,
        records: &[ControlRecord],
        random: u64,
    ) -> RecordBatch {
        let mut builder = BatchBuilder::new(timestamp);
        let (first, others) = records.split_first().expect("a log begins with a LEADER_CHANGE record");
        builder.push(Some(&first.encode_key()), Some(&first.encode_value_with_number(random)));
        for record in others {
            builder.push(Some(&record.encode_key()), Some(&record.encode_value()));
        }
        builder.seal(Offset::ZERO, epoch, CONTROL)
    }

    fn seal(self, base_offset: Offset, leader_epoch: Epoch, attributes: u16) -> RecordBatch {
        assert!(self.count > 0, "a batch without records has no offsets");
        let producer = self.producer.unwrap_or(ProducerStamp { id: -1, epoch: -1, base_sequence: -1 });
        let header = BatchHeader {
            base_offset,
            length: 0,
            leader_epoch,
            crc: 0,
            attributes: attributes | self.compression.bits(),
            last_offset_delta: self.count - 1,
            base_timestamp: self.base_timestamp,
            max_timestamp: self.max_timestamp.unwrap_or(self.timestamp),
            producer_id: producer.id,
            producer_epoch: producer.epoch,
            base_sequence: producer.base_sequence,
            record_count: self.count,
        };
        let body = match self.compression {
            Compression::None => self.records,
            codec => deflate(codec, &self.records),
        };
        RecordBatch::seal(header, Bytes::from(body))
    }
}
