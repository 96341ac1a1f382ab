//! Encodes and decodes the values of histories.
//!
//! A history contains numbers ([`value`]), the log contains bytes:
//!
//! ```text
//!  0        8
//!  ├────────┼─────────────── value_bytes
//!  number   its name, padded with dots: c3-17.......
//! ```
//!
//! The number is big-endian, for checkers. The name is for people who read the dump of a log.
//!
//! Commands of the key-value machine ([`Command`]) are not values. Readers of values skip them, as they skip the
//! control batches of leaders.

use std::fmt;

use bytes::{BufMut, Bytes};
use litemap::LiteMap;
use smallvec::SmallVec;

use crate::digest::Digest;
use crate::history::{Completion, value};
use crate::ids::Offset;
use crate::machine::Command;
use crate::plant::{Plant, Plants};
use crate::record::{InvalidRecord, RecordBatch};

/// The bytes of a value: `value_bytes` of them, but at least the eight of its number.
pub fn encode(number: u64, value_bytes: usize) -> Bytes {
    let mut bytes = Vec::with_capacity(value_bytes.max(NUMBER_BYTES));
    bytes.extend_from_slice(&number.to_be_bytes());
    if value_bytes > NUMBER_BYTES {
        bytes.resize(value_bytes, PADDING);
        value::write_name(number, &mut Overwriting { rest: &mut bytes[NUMBER_BYTES..] })
            .expect("invariant: a name that is too long is cut");
    }
    Bytes::from(bytes)
}

/// The number of an encoded value. Other bytes, damaged values included, get a number that no value has.
pub fn decode(bytes: &[u8]) -> u64 {
    let number = bytes.first_chunk().map(|number| u64::from_be_bytes(*number));
    let is_ours = |number: &u64| *number < 1 << 63 && is_encoding(*number, bytes);
    number.filter(is_ours).unwrap_or_else(|| value::foreign(Digest::of(bytes)))
}

/// Whether [`encode`] turns the number into these bytes. It encodes nothing, because every client checks every value.
fn is_encoding(number: u64, bytes: &[u8]) -> bool {
    let mut name = Matching { rest: bytes.get(NUMBER_BYTES..).unwrap_or_default() };
    value::write_name(number, &mut name).is_ok() && is_padding(name.rest)
}

/// Whether only padding is left. Compares 64 bytes at a time: a loop that can stop at any byte compares them one by
/// one.
fn is_padding(bytes: &[u8]) -> bool {
    let is_whole = |piece: &[u8]| piece.iter().fold(0, |differs, byte| differs | (byte ^ PADDING)) == 0;
    bytes.chunks(64).all(is_whole)
}

/// Overwrites the bytes in `rest` with the text written to it, up to their end.
struct Overwriting<'a> {
    rest: &'a mut [u8],
}

impl fmt::Write for Overwriting<'_> {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.rest.put_slice(&text.as_bytes()[..text.len().min(self.rest.len())]);
        Ok(())
    }
}

/// Compares the text written to it with the bytes in `rest`, up to their end.
struct Matching<'a> {
    rest: &'a [u8],
}

impl fmt::Write for Matching<'_> {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        let length = text.len().min(self.rest.len());
        let (there, rest) = self.rest.split_at(length);
        if there != &text.as_bytes()[..length] {
            return Err(fmt::Error);
        }
        self.rest = rest;
        Ok(())
    }
}

/// The values in these batches from `from` on. The batches must follow each other without a gap.
pub fn read(from: Offset, batches: &[RecordBatch]) -> Completion {
    Reader::default().read(from, batches)
}

/// A consumer that remembers the values of each batch. Clients read the same batches again and again. Remembered values
/// are used only if the batch is the same in every byte, so a batch that has changed is read again.
#[derive(Clone, Debug, Default)]
pub struct Reader {
    plants: Plants,
    known: LiteMap<Offset, (RecordBatch, BatchValues)>,
}

/// The offsets and the numbers of the values in a batch.
type BatchValues = SmallVec<[(u64, u64); 2]>;

impl Reader {
    /// A consumer that remembers nothing yet.
    pub fn new(plants: Plants) -> Reader {
        Reader { plants, ..Reader::default() }
    }

    /// See [`read`].
    pub fn read(&mut self, from: Offset, batches: &[RecordBatch]) -> Completion {
        match self.try_read(from, batches) {
            Ok(values) => Completion::Read { values, next: batches.last().map_or(from, RecordBatch::end).0 },
            Err(invalid) => Completion::Unreadable { reason: invalid.to_string() },
        }
    }

    fn try_read(&mut self, from: Offset, batches: &[RecordBatch]) -> Result<Vec<(u64, u64)>, InvalidRecord> {
        let mut values = Vec::with_capacity(batches.len());
        let from = if self.plants.contains(Plant::ReadsKeepBatchHeads) { Offset::ZERO } else { from };
        // Batches that follow each other in the log are remembered side by side.
        let mut place = 0;
        for batch in batches.iter().filter(|batch| !batch.is_control()) {
            let is_wanted = |(offset, _): &&(u64, u64)| *offset >= from.0;
            let base = batch.base_offset();
            if self.known.get_indexed(place).is_none_or(|(known, _)| *known != base) {
                place = self.known.find_index(&base).unwrap_or_else(|place| place);
            }
            let known = self.known.get_indexed(place);
            place += 1;
            match known {
                Some((_, (known, read))) if known == batch => values.extend(read.iter().filter(is_wanted)),
                _ => {
                    let read = read_batch(batch)?;
                    values.extend(read.iter().filter(is_wanted));
                    self.remember(batch, read);
                }
            }
        }
        Ok(values)
    }

    fn remember(&mut self, batch: &RecordBatch, values: BatchValues) {
        if self.known.len() >= KNOWN_BATCHES_MAX {
            self.known.clear();
        }
        // Copies the body: a slice of it would keep the whole frame in memory.
        let known = RecordBatch { header: batch.header, body: Bytes::copy_from_slice(&batch.body) };
        self.known.insert(batch.base_offset(), (known, values));
    }
}

fn read_batch(batch: &RecordBatch) -> Result<BatchValues, InvalidRecord> {
    let mut values = BatchValues::new();
    batch.each_value(|offset, value| {
        let value = value.unwrap_or_default();
        if Command::parse(value).is_none() {
            values.push((offset.0, decode(value)));
        }
    })?;
    Ok(values)
}

/// The number of batches whose values are remembered.
const KNOWN_BATCHES_MAX: usize = 1024;

const NUMBER_BYTES: usize = 8;

const PADDING: u8 = b'.';

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::ClientId;
    use crate::record::{BatchBuilder, Compression};
    use crate::time::Timestamp;

    #[test]
    fn what_was_read_once_is_not_taken_for_another_batch_at_its_place() {
        let batch = |number: u64| {
            let mut builder = BatchBuilder::new(Timestamp(0)).compression(Compression::Gzip);
            builder.push(None, Some(&encode(number, 16)));
            builder.push(None, Some(&encode(number + 1, 16)));
            builder.build()
        };
        let mut reader = Reader::default();
        for (from, number) in [(0, 7), (1, 7), (0, 8), (0, 7)] {
            let all = [(0, number), (1, number + 1)];
            let values = all.into_iter().filter(|(offset, _)| *offset >= from).collect();
            assert_eq!(reader.read(Offset(from), &[batch(number)]), Completion::Read { values, next: 2 });
        }
    }

    #[test]
    fn a_value_comes_back_from_its_bytes() {
        let value = value::number(ClientId(3), 17);
        assert_eq!(&encode(value, 16)[..], b"\0\0\0\x03\0\0\0\x11c3-17...");
        for value_bytes in [0, 8, 9, 16, 100] {
            assert_eq!(decode(&encode(value, value_bytes)), value);
        }
    }

    #[test]
    fn damaged_and_foreign_bytes_are_nobodys_value() {
        let ours = encode(value::number(ClientId(3), 17), 16);
        for index in 0..ours.len() {
            let mut damaged = ours.to_vec();
            damaged[index] ^= 1;
            assert_eq!(decode(&damaged), value::foreign(Digest::of(&damaged)));
        }
        assert_eq!(decode(b"hello"), value::foreign(Digest::of(b"hello")));
    }
}
