//! A record batch, with a parsed header and a shared body.
//!
//! ```text
//!  0        8      12      16 17     21  23      27        35        43        51 53      57      61
//!  ├────────┼───────┼───────┼──┼──────┼───┼───────┼─────────┼─────────┼─────────┼──┼───────┼───────┤ records …
//!  base     length  leader  2  crc    attr last   base      max       producer  ep base    record
//!  offset           epoch   magic          delta  timestamp timestamp id           sequence count
//! ```

use std::fmt;

use bytes::Bytes;

use crate::ids::{Epoch, Offset};
use crate::record::compress::Compression;
use crate::record::{HEADER_BYTES, ProducerStamp};
use crate::time::Timestamp;

/// The decoded 61 bytes before the records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct BatchHeader {
    /// The offset of the first record.
    pub base_offset: Offset,
    /// The bytes after the length field: 49 and those of the body.
    pub length: u32,
    /// The epoch of the leader that appended the batch. The checksum does not cover it.
    pub leader_epoch: Epoch,
    /// CRC-32C of everything from the attributes on.
    pub crc: u32,
    /// The bits for compression, timestamp type, transactions and control batches.
    pub attributes: u16,
    /// The offset of the last record minus the base offset.
    pub last_offset_delta: u32,
    /// The timestamp of the first record, or the append time.
    pub base_timestamp: Timestamp,
    /// The largest timestamp of the records.
    pub max_timestamp: Timestamp,
    /// The producer id; −1 if there is none.
    pub producer_id: i64,
    /// The producer epoch; −1 if there is none.
    pub producer_epoch: i16,
    /// The first sequence number; −1 if there is none.
    pub base_sequence: i32,
    /// The number of records in the body.
    pub record_count: u32,
}

/// A record batch. Its checksum is verified when it is parsed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RecordBatch {
    /// The decoded header.
    pub header: BatchHeader,
    /// The records, as a slice of the buffer in which the batch arrived.
    pub body: Bytes,
}

/// Why bytes are not a valid record batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Fault {
    /// The format is wrong, or not supported.
    Malformed,
    /// The checksum is wrong: the bytes were damaged in transit or on disk, and another copy may be valid.
    Checksum,
}

/// An error in the bytes of a record batch or a message.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct DecodeError {
    pub fault: Fault,
    /// The position of the error, in bytes from the start of the buffer.
    pub at: usize,
    /// The field or property that was being read.
    pub what: &'static str,
    pub expected: String,
    pub found: String,
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "byte {}: {}: expected {}, found {}", self.at, self.what, self.expected, self.found)
    }
}

impl std::error::Error for DecodeError {}

impl DecodeError {
    /// An error for malformed bytes.
    #[cold]
    pub(crate) fn new(
        at: usize,
        what: &'static str,
        expected: impl Into<String>,
        found: impl fmt::Display,
    ) -> DecodeError {
        DecodeError { fault: Fault::Malformed, at, what, expected: expected.into(), found: found.to_string() }
    }
}

impl RecordBatch {
    /// Parses a whole batch at the start of `buffer`, and verifies its checksum. Bytes after it are ignored: the batch
    /// has `HEADER_BYTES + body.len()` bytes.
    pub fn parse(buffer: &Bytes) -> Result<RecordBatch, DecodeError> {
        parse_at(buffer, 0, Stamped::Yes)
    }

    /// The same for the batch that begins at byte `at`.
    pub(crate) fn parse_from(buffer: &Bytes, at: usize) -> Result<RecordBatch, DecodeError> {
        parse_at(buffer, at, Stamped::Yes)
    }

    /// Parses several batches in a row. An incomplete batch at the end is left out, as by Kafka's readers.
    pub fn parse_all(buffer: &Bytes) -> Result<Vec<RecordBatch>, DecodeError> {
        let mut batches = Batches::of(buffer);
        let mut all = Vec::new();
        while !is_cut_short(&buffer[batches.at..]) {
            let Some(batch) = batches.next().transpose()? else { break };
            if all.is_empty() {
                // Most batches of a log have a similar size.
                all.reserve(buffer.len() / batch.size_bytes());
            }
            all.push(batch);
        }
        Ok(all)
    }

    /// Parses the records of a Produce: exactly one batch, without any bytes after it. No leader has stamped it yet, so
    /// its leader epoch may be negative and is then read as 0. (The Java producer sends −1. Kafka:
    /// `ProduceRequest.validateRecords`.)
    #[doc(hidden)]
    pub fn parse_produced(buffer: &Bytes) -> Result<RecordBatch, DecodeError> {
        let batch = parse_at(buffer, 0, Stamped::No)?;
        if batch.size_bytes() < buffer.len() {
            let found = format!("{} bytes more", buffer.len() - batch.size_bytes());
            return Err(DecodeError::new(batch.size_bytes(), "produced records", "exactly one batch", found));
        }
        Ok(batch)
    }

    /// The encoded header.
    pub fn encode_header(&self) -> [u8; HEADER_BYTES] {
        self.header.encode()
    }

    /// Adds the header and the body to a list of buffers. The body is not copied.
    #[doc(hidden)]
    pub fn gather(&self, out: &mut Vec<Bytes>) {
        out.push(Bytes::copy_from_slice(&self.encode_header()));
        out.push(self.body.clone());
    }

    /// Appends a copy of the header and the body.
    pub(crate) fn copy_to(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.encode_header());
        out.extend_from_slice(&self.body);
    }

    /// The size of the whole batch in bytes.
    pub fn size_bytes(&self) -> usize {
        HEADER_BYTES + self.body.len()
    }

    /// The offset of the first record.
    pub fn base_offset(&self) -> Offset {
        self.header.base_offset
    }

    /// The offset after the last record.
    pub fn end(&self) -> Offset {
        self.header.end()
    }

    /// The epoch of the leader that appended the batch.
    pub fn leader_epoch(&self) -> Epoch {
        self.header.leader_epoch
    }

    /// The same batch at another place in the log. The checksum does not cover the changed fields.
    #[must_use]
    #[doc(hidden)]
    pub fn stamped(&self, base_offset: Offset, leader_epoch: Epoch) -> RecordBatch {
        RecordBatch { header: BatchHeader { base_offset, leader_epoch, ..self.header }, body: self.body.clone() }
    }

    /// Whether the batch contains control records.
    pub fn is_control(&self) -> bool {
        self.header.is_control()
    }

    /// The codec of the body; `None` if its number is unknown.
    #[doc(hidden)]
    pub fn compression(&self) -> Option<Compression> {
        Compression::of(self.header.attributes)
    }

    /// The idempotent producer of the batch, if there is one. A producer without an epoch has no sequence numbers.
    #[doc(hidden)]
    pub fn producer(&self) -> Option<ProducerStamp> {
        let header = &self.header;
        (header.producer_id >= 0 && header.producer_epoch >= 0).then_some(ProducerStamp {
            id: header.producer_id,
            epoch: header.producer_epoch,
            base_sequence: header.base_sequence,
        })
    }

    /// A batch with this header and body. Sets its length and checksum.
    pub(in crate::record) fn seal(mut header: BatchHeader, body: Bytes) -> RecordBatch {
        header.length =
            u32::try_from(HEADER_BYTES - LENGTH_END + body.len()).expect("invariant: a batch is below 2 GiB");
        header.crc = checksum(&header, &body);
        RecordBatch { header, body }
    }
}

/// Iterates over several batches in a row. It returns each whole batch, and then an error if the remaining bytes are
/// none. The end of a file may still be being written; its readers stop at the error (`map_while(Result::ok)`).
#[derive(Clone, Debug)]
pub struct Batches<'a> {
    buffer: &'a Bytes,
    at: usize,
    is_over: bool,
}

impl<'a> Batches<'a> {
    /// The batches of this buffer.
    pub fn of(buffer: &'a Bytes) -> Batches<'a> {
        Batches { buffer, at: 0, is_over: false }
    }
}

impl Iterator for Batches<'_> {
    type Item = Result<RecordBatch, DecodeError>;

    fn next(&mut self) -> Option<Result<RecordBatch, DecodeError>> {
        if self.is_over || self.at == self.buffer.len() {
            return None;
        }
        let next = parse_at(self.buffer, self.at, Stamped::Yes);
        match &next {
            Ok(batch) => self.at += batch.size_bytes(),
            Err(_) => self.is_over = true,
        }
        Some(next)
    }
}

impl BatchHeader {
    /// The headers of the whole and valid batches at the start of these bytes, for readers that need no records.
    pub(crate) fn of_valid_batches(mut bytes: &[u8]) -> impl Iterator<Item = BatchHeader> {
        std::iter::from_fn(move || {
            if is_cut_short(bytes) {
                return None;
            }
            let header = verified_header(bytes, 0, Stamped::Yes).ok()?;
            bytes = &bytes[header.batch_bytes()..];
            Some(header)
        })
    }

    /// Whether the batch contains control records.
    pub(crate) fn is_control(&self) -> bool {
        self.attributes & CONTROL != 0
    }

    /// The size of the whole batch in bytes.
    pub(crate) fn batch_bytes(&self) -> usize {
        LENGTH_END + self.length as usize
    }

    /// The offset after the last record.
    pub(crate) fn end(&self) -> Offset {
        self.base_offset + u64::from(self.last_offset_delta) + 1
    }

    /// The encoded header.
    pub(in crate::record) fn encode(&self) -> [u8; HEADER_BYTES] {
        let mut out = [0; HEADER_BYTES];
        out[0..8].copy_from_slice(&self.base_offset.as_i64().to_be_bytes());
        out[8..12].copy_from_slice(&self.length.to_be_bytes());
        out[12..16].copy_from_slice(&self.leader_epoch.as_i32().to_be_bytes());
        out[16] = MAGIC;
        out[17..21].copy_from_slice(&self.crc.to_be_bytes());
        out[CRC_END..].copy_from_slice(&self.encode_checked());
        out
    }

    /// The part of the header that the checksum covers.
    fn encode_checked(&self) -> [u8; HEADER_BYTES - CRC_END] {
        let mut out = [0; HEADER_BYTES - CRC_END];
        out[0..2].copy_from_slice(&self.attributes.to_be_bytes());
        out[2..6].copy_from_slice(&self.last_offset_delta.to_be_bytes());
        out[6..14].copy_from_slice(&self.base_timestamp.0.to_be_bytes());
        out[14..22].copy_from_slice(&self.max_timestamp.0.to_be_bytes());
        out[22..30].copy_from_slice(&self.producer_id.to_be_bytes());
        out[30..32].copy_from_slice(&self.producer_epoch.to_be_bytes());
        out[32..36].copy_from_slice(&self.base_sequence.to_be_bytes());
        out[36..40].copy_from_slice(&self.record_count.to_be_bytes());
        out
    }

    /// Checks that the numbers are consistent. A peer may send any of them with a valid checksum.
    fn check(&self, at: usize) -> Result<(), DecodeError> {
        let last = self.base_offset.0.checked_add(u64::from(self.last_offset_delta));
        if self.last_offset_delta > i32::MAX as u32 || last.is_none_or(|last| last >= i64::MAX as u64) {
            let found = format!("{} after {}", self.last_offset_delta as i32, self.base_offset);
            return Err(DecodeError::new(at + 23, "last offset delta", "0 or more, below 2^63 in sum", found));
        }
        if u64::from(self.record_count) > u64::from(self.last_offset_delta) + 1 {
            let expected = format!("0 to {}", u64::from(self.last_offset_delta) + 1);
            return Err(DecodeError::new(at + 57, "record count", expected, self.record_count as i32));
        }
        Ok(())
    }
}

/// Whether a leader has set the batch's leader epoch.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stamped {
    Yes,
    No,
}

/// Whether these bytes are shorter than the length field of their first batch says, as at the end of an incomplete read.
fn is_cut_short(bytes: &[u8]) -> bool {
    let Some(field) = bytes.get(8..LENGTH_END) else { return true };
    let length = i32::from_be_bytes(field.try_into().expect("invariant: four bytes"));
    usize::try_from(length).is_ok_and(|length| bytes.len() < LENGTH_END + length)
}

/// Parses the batch that begins at byte `at`.
fn parse_at(buffer: &Bytes, at: usize, stamped: Stamped) -> Result<RecordBatch, DecodeError> {
    let header = verified_header(buffer, at, stamped)?;
    Ok(RecordBatch { header, body: buffer.slice(at + HEADER_BYTES..at + header.batch_bytes()) })
}

/// The header of the batch that begins at byte `at`, if the batch is whole and has the right checksum.
#[inline]
fn verified_header(buffer: &[u8], at: usize, stamped: Stamped) -> Result<BatchHeader, DecodeError> {
    let rest = &buffer[at..];
    let Some(fixed) = rest.first_chunk::<HEADER_BYTES>() else {
        return Err(DecodeError::new(at, "batch header", format!("{HEADER_BYTES} bytes"), rest.len()));
    };
    let base_offset = i64::from_be_bytes(field(fixed, 0));
    let base_offset =
        Offset::from_i64(base_offset).ok_or_else(|| DecodeError::new(at, "base offset", "0 or more", base_offset))?;
    let length = i32::from_be_bytes(field(fixed, 8));
    let after_length = rest.len() - LENGTH_END;
    let whole =
        usize::try_from(length).ok().filter(|&length| (HEADER_BYTES - LENGTH_END..=after_length).contains(&length));
    let Some(whole) = whole else {
        let expected = format!("{} to {after_length} bytes", HEADER_BYTES - LENGTH_END);
        return Err(DecodeError::new(at + 8, "batch length", expected, length));
    };
    let leader_epoch = match i32::from_be_bytes(field(fixed, 12)) {
        ..=-1 if stamped == Stamped::No => Epoch::ZERO,
        epoch => Epoch::from_i32(epoch).ok_or_else(|| DecodeError::new(at + 12, "leader epoch", "0 or more", epoch))?,
    };
    let [magic] = field(fixed, 16);
    if magic != MAGIC {
        return Err(DecodeError::new(at + 16, "magic", MAGIC.to_string(), magic));
    }
    let header = BatchHeader {
        base_offset,
        length: length as u32,
        leader_epoch,
        crc: u32::from_be_bytes(field(fixed, 17)),
        attributes: u16::from_be_bytes(field(fixed, 21)),
        last_offset_delta: u32::from_be_bytes(field(fixed, 23)),
        base_timestamp: Timestamp(i64::from_be_bytes(field(fixed, 27))),
        max_timestamp: Timestamp(i64::from_be_bytes(field(fixed, 35))),
        producer_id: i64::from_be_bytes(field(fixed, 43)),
        producer_epoch: i16::from_be_bytes(field(fixed, 51)),
        base_sequence: i32::from_be_bytes(field(fixed, 53)),
        record_count: u32::from_be_bytes(field(fixed, 57)),
    };
    let found = crc32c::crc32c(&rest[CRC_END..LENGTH_END + whole]);
    if found != header.crc {
        let error = DecodeError::new(at + 17, "checksum", format!("{found:08x}"), format!("{:08x}", header.crc));
        return Err(DecodeError { fault: Fault::Checksum, ..error });
    }
    header.check(at)?;
    Ok(header)
}

/// The bytes of a header field at this position; the page of this module shows the positions.
#[inline]
fn field<const N: usize>(fixed: &[u8; HEADER_BYTES], at: usize) -> [u8; N] {
    *fixed[at..].first_chunk().expect("invariant: fields lie within the header")
}

/// Gives the bytes of a batch that were altered the right length and checksum.
pub fn seal_again(batch: &mut [u8]) {
    let length = u32::try_from(batch.len() - LENGTH_END).expect("invariant: a batch is below 2 GiB");
    batch[8..LENGTH_END].copy_from_slice(&length.to_be_bytes());
    let checksum = crc32c::crc32c(&batch[CRC_END..]);
    batch[17..CRC_END].copy_from_slice(&checksum.to_be_bytes());
}

/// The CRC-32C of everything from the attributes on.
fn checksum(header: &BatchHeader, body: &[u8]) -> u32 {
    crc32c::crc32c_append(crc32c::crc32c(&header.encode_checked()), body)
}

/// The CRC-32C of these bytes. In a batch, it covers those after the checksum.
pub(crate) fn checksum_of(checked: &[u8]) -> u32 {
    crc32c::crc32c(checked)
}

/// The only format that Kafka has written since version 0.11.
const MAGIC: u8 = 2;
/// The end of the length field, and the start of the bytes that it counts.
pub(in crate::record) const LENGTH_END: usize = 12;
/// The end of the checksum, and the start of the bytes that it covers.
pub(in crate::record) const CRC_END: usize = 21;

/// The bit for log append time.
pub(in crate::record) const LOG_APPEND_TIME: u16 = 0x08;
/// The bit for a transactional batch.
pub(in crate::record) const TRANSACTIONAL: u16 = 0x10;
/// The bit for a control batch.
pub(in crate::record) const CONTROL: u16 = 0x20;
