//! A record in a batch, and iterators over all records.
//!
//! ```text
//!  length   attributes  timestamp  offset   key      key  value    value  header   headers …
//!  varint   1 byte      delta      delta    length        length          count
//!                       varlong    varint   varint        varint          varint
//! ```

use std::fmt;
use std::ops::Range;

use bytes::Bytes;

use crate::ids::Offset;
use crate::record::batch::LOG_APPEND_TIME;
use crate::record::compress::{COMPRESSION, InflateError, inflate};
use crate::record::primitives::Reader;
use crate::record::{Compression, DecodeError, HEADER_BYTES, INFLATED_BYTES_MAX, RecordBatch};
use crate::time::Timestamp;

/// A record. Its key and value share the memory of the batch.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Record {
    /// The offset minus the batch's base offset.
    pub offset_delta: u32,
    /// The timestamp minus the batch's base timestamp, in milliseconds.
    pub timestamp_delta: i64,
    /// The key, if there is one.
    pub key: Option<Bytes>,
    /// The value; `None` for a tombstone.
    pub value: Option<Bytes>,
    /// The number of headers.
    pub header_count: u32,
    /// The encoded headers, which are valid. `Record::header_keys` decodes them.
    pub headers: Bytes,
}

impl Record {
    /// The names of the headers, in order. Like in Java, bytes that are not UTF-8 become U+FFFD.
    pub(crate) fn header_keys(&self) -> Vec<String> {
        let mut reader = Reader::new(&self.headers, 0);
        let mut keys = Vec::new();
        for _ in 0..self.header_count {
            let Ok(Some(key)) = reader.nullable("header key") else { break };
            keys.push(String::from_utf8_lossy(&self.headers[key]).into_owned());
            if reader.nullable("header value").is_err() {
                break;
            }
        }
        keys
    }
}

/// Why a client's batch may not enter the log, or why its records cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct InvalidRecord {
    /// The reason in words, with the index of the record if a single one is wrong.
    pub reason: String,
    /// The kind of error.
    pub defect: Defect,
    /// The wrong records, if single ones are wrong.
    pub rejected: Vec<RejectedRecord>,
}

/// A record that may not enter the log.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RejectedRecord {
    /// Its index in the batch, from 0.
    pub index: u32,
    /// The error in the record.
    pub reason: String,
}

/// The kind of error in a batch. Clients get different error codes for them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Defect {
    /// The format is wrong, or the batch claims something that clients may not claim.
    Malformed,
    /// The number of the codec is unknown.
    UnknownCodec,
    /// The decompressed body is larger than the limit.
    TooLarge,
    /// The timestamp of a record is not accepted.
    Timestamp,
    /// The batch belongs to a transaction.
    Transactional,
    /// The producer epoch is invalid.
    ProducerEpoch,
}

impl InvalidRecord {
    #[cold]
    pub(in crate::record) fn new(defect: Defect, reason: impl Into<String>) -> InvalidRecord {
        InvalidRecord { reason: reason.into(), defect, rejected: Vec::new() }
    }
}

impl fmt::Display for InvalidRecord {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.reason)
    }
}

impl std::error::Error for InvalidRecord {}

impl RecordBatch {
    /// The records in order. The body of a compressed batch is decompressed by this call, up to [`INFLATED_BYTES_MAX`]
    /// bytes. An error is only possible for a batch that was never validated, and ends the iteration.
    pub fn records(&self) -> Records {
        let body = self.inflated(INFLATED_BYTES_MAX);
        let (body, error) = body.map_or_else(|error| (Bytes::new(), Some(error)), |body| (body, None));
        Records { body, at: 0, error }
    }

    /// Calls `each` with the offset and the value of every record, in order. Nothing is allocated, so this is faster
    /// than [`RecordBatch::records`] for readers of whole logs. The errors are the same.
    pub(crate) fn each_value(&self, mut each: impl FnMut(Offset, Option<&[u8]>)) -> Result<(), InvalidRecord> {
        let body = self.inflated(INFLATED_BYTES_MAX)?;
        let mut spans = Spans::new(&body);
        loop {
            match spans.next_span() {
                Ok(Some(span)) => {
                    each(self.base_offset() + u64::from(span.offset_delta), span.value.map(|range| &body[range]));
                }
                Ok(None) => return Ok(()),
                Err(error) => return invalid(error.to_string()),
            }
        }
    }

    /// The first record with a timestamp of `since` or later, and its timestamp. The body is only decompressed if the
    /// batch may contain one. (Kafka: `FileRecords.searchForTimestamp`.)
    #[doc(hidden)]
    pub fn first_since(&self, since: Timestamp) -> Option<(Offset, Timestamp)> {
        if self.header.max_timestamp < since {
            return None;
        }
        let body = self.inflated(INFLATED_BYTES_MAX).ok()?;
        let mut spans = Spans::new(&body);
        while let Ok(Some(span)) = spans.next_span() {
            let timestamp = match self.header.attributes & LOG_APPEND_TIME {
                0 => Timestamp(self.header.base_timestamp.0.saturating_add(span.timestamp_delta)),
                _ => self.header.max_timestamp,
            };
            if timestamp >= since {
                return Some((self.base_offset() + u64::from(span.offset_delta), timestamp));
            }
        }
        None
    }

    /// The decompressed body. An uncompressed body is shared.
    pub(in crate::record) fn inflated(&self, bytes_max: usize) -> Result<Bytes, InvalidRecord> {
        let number = self.header.attributes & COMPRESSION;
        let Some(codec) = self.compression() else {
            return Err(InvalidRecord::new(Defect::UnknownCodec, format!("no codec is number {number}")));
        };
        if codec == Compression::None {
            return Ok(self.body.clone());
        }
        inflate(codec, &self.body, bytes_max).map(Bytes::from).map_err(|error| {
            let defect = match error {
                InflateError::TooLarge(_) => Defect::TooLarge,
                InflateError::Damaged(_) => Defect::Malformed,
            };
            InvalidRecord::new(defect, format!("{} body: {error}", codec.name()))
        })
    }
}

/// Iterates over the records of a batch, in order.
#[derive(Clone, Debug)]
pub struct Records {
    body: Bytes,
    at: usize,
    /// The error to return next. It ends the iteration.
    error: Option<InvalidRecord>,
}

impl Iterator for Records {
    type Item = Result<Record, InvalidRecord>;

    fn next(&mut self) -> Option<Result<Record, InvalidRecord>> {
        if let Some(error) = self.error.take() {
            return Some(Err(error));
        }
        let mut spans = Spans { reader: Reader::new(&self.body[self.at..], HEADER_BYTES + self.at) };
        match spans.next_span() {
            Ok(None) => None,
            Ok(Some(span)) => {
                let next = self.at + spans.reader.at();
                let record = span.record(&self.body, self.at);
                self.at = next;
                Some(Ok(record))
            }
            Err(error) => {
                self.at = self.body.len();
                Some(invalid(error.to_string()))
            }
        }
    }
}

/// The positions of a record's parts in the body.
#[derive(Debug)]
pub(in crate::record) struct Span {
    pub(in crate::record) offset_delta: u32,
    pub(in crate::record) timestamp_delta: i64,
    pub(in crate::record) key: Option<Range<usize>>,
    pub(in crate::record) value: Option<Range<usize>>,
    pub(in crate::record) header_count: u32,
    pub(in crate::record) headers: Range<usize>,
}

impl Span {
    /// The record. Its span was counted from byte `origin` of the body on.
    fn record(self, body: &Bytes, origin: usize) -> Record {
        let part = |range: Range<usize>| body.slice(origin + range.start..origin + range.end);
        Record {
            offset_delta: self.offset_delta,
            timestamp_delta: self.timestamp_delta,
            key: self.key.map(part),
            value: self.value.map(part),
            header_count: self.header_count,
            headers: if self.header_count == 0 { Bytes::new() } else { part(self.headers) },
        }
    }
}

/// Finds the records in an uncompressed body, and allocates nothing. Errors give the position in the batch.
#[derive(Debug)]
pub(in crate::record) struct Spans<'a> {
    reader: Reader<'a>,
}

impl<'a> Spans<'a> {
    pub(in crate::record) fn new(body: &'a [u8]) -> Spans<'a> {
        Spans { reader: Reader::new(body, HEADER_BYTES) }
    }

    /// The number of bytes after the last record.
    pub(in crate::record) fn remaining(&self) -> usize {
        self.reader.remaining()
    }

    /// The next record; `None` at the end. A leader calls this for every record, and calls would cost as much as the work.
    #[inline(always)]
    pub(in crate::record) fn next_span(&mut self) -> Result<Option<Span>, DecodeError> {
        let reader = &mut self.reader;
        if reader.remaining() == 0 {
            return Ok(None);
        }
        let length = reader.varint("record length")?;
        let end = usize::try_from(length).ok().filter(|&length| length <= reader.remaining());
        let Some(end) = end.map(|length| reader.at() + length) else {
            return Err(reader.error("record length", format!("0 to {}", reader.remaining()), length));
        };
        reader.u8("record attributes")?;
        let timestamp_delta = reader.varlong("timestamp delta")?;
        let offset_delta = reader.varint("offset delta")?;
        let offset_delta =
            u32::try_from(offset_delta).map_err(|_| reader.error("offset delta", "0 or more", offset_delta))?;
        let key = reader.nullable("key")?;
        let value = reader.nullable("value")?;
        let header_count = reader.varint("header count")?;
        let header_count =
            u32::try_from(header_count).map_err(|_| reader.error("header count", "0 or more", header_count))?;
        let headers = reader.at();
        for _ in 0..header_count {
            if reader.nullable("header key")?.is_none() {
                return Err(reader.error("header key", "a key", "null"));
            }
            reader.nullable("header value")?;
        }
        if reader.at() != end {
            let found = format!("one that ends {} bytes off", reader.at().abs_diff(end));
            return Err(reader.error("record length", format!("a record of {length} bytes"), found));
        }
        Ok(Some(Span { offset_delta, timestamp_delta, key, value, header_count, headers: headers..end }))
    }
}

/// Kafka's value for a missing timestamp. (`RecordBatch.NO_TIMESTAMP`.)
pub(in crate::record) const NO_TIMESTAMP: Timestamp = Timestamp(-1);

pub(in crate::record) fn invalid<T>(reason: String) -> Result<T, InvalidRecord> {
    Err(InvalidRecord::new(Defect::Malformed, reason))
}
