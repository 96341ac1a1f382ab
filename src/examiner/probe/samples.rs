//! Record batches for probes, sound and damaged.

use bytes::Bytes;

use crate::client::codec::batch_bytes;
use crate::examiner::truth::Truth;
use crate::record::{BatchBuilder, Compression, HEADER_BYTES, ProducerStamp, seal_again};
use crate::time::Timestamp;

/// Three records that are 1, 3 and 2 ms newer than all others in the log. The first one is older than the batch
/// itself. The last one has two headers, of which one has no value.
pub fn timed(truth: &Truth) -> Bytes {
    const HEADERS: [u8; 9] = [4, 2, b'a', 2, b'b', 4, b'c', b'd', 1];
    let mut builder = BatchBuilder::new(Timestamp(truth.newest().0 + 2));
    for later in [1, 3, 2] {
        builder.at(Timestamp(truth.newest().0 + later));
        builder.push(None, Some(&[0xff; 16]));
    }
    let batch = batch_bytes(&builder.build());
    let mut body = batch[HEADER_BYTES..].to_vec();
    // The records are equally long. Each begins with its length, and ends with its number of headers.
    let last = body.len() / 3 * 2;
    body[last] += 2 * (HEADERS.len() as u8 - 1);
    body.pop();
    with_body(&batch, &[&body[..], &HEADERS].concat())
}

/// A record with a key and no value. Its body is one raw block of snappy, without the framing of the Java client.
pub fn unframed() -> Bytes {
    let mut builder = BatchBuilder::new(Timestamp(0));
    builder.push(Some(&[0xfe; 4]), None);
    let batch = batch_bytes(&builder.build());
    let record = &batch[HEADER_BYTES..];
    // The inflated length, and the tag of a literal with that length.
    let front = [record.len() as u8, (record.len() as u8 - 1) << 2];
    altered(&with_body(&batch, &[&front, record].concat()), ATTRIBUTES + 1, &[Compression::Snappy as u8])
}

/// A batch with a value that no workload uses.
pub(super) fn plain() -> Bytes {
    let mut builder = BatchBuilder::new(Timestamp(0));
    builder.push(None, Some(&[0xfe; 16]));
    batch_bytes(&builder.build())
}

/// [`plain`] as a frame of zstd with one raw block and its checksum. The compressor would build its tables for each run.
pub(super) fn zstd() -> Bytes {
    const FRAME_AND_BLOCK_HEADER: [u8; 9] = [0x28, 0xb5, 0x2f, 0xfd, 4, 0x38, 0xb9, 0, 0];
    const CHECKSUM: [u8; 4] = [0xa6, 0x18, 0x9e, 0x62];
    let plain = plain();
    let body = [&FRAME_AND_BLOCK_HEADER, &plain[HEADER_BYTES..], &CHECKSUM].concat();
    altered(&with_body(&plain, &body), ATTRIBUTES + 1, &[Compression::Zstd as u8])
}

/// A batch with other bytes at one place, and the right checksum.
pub fn altered(batch: &[u8], at: usize, with: &[u8]) -> Bytes {
    let mut batch = batch.to_vec();
    batch[at..at + with.len()].copy_from_slice(with);
    seal_again(&mut batch);
    batch.into()
}

/// The header of a batch with other records, and the right length and checksum.
pub(super) fn with_body(batch: &[u8], body: &[u8]) -> Bytes {
    let mut batch = [&batch[..HEADER_BYTES], body].concat();
    seal_again(&mut batch);
    batch.into()
}

/// A batch of producer 0, an id that no node assigns.
pub(super) fn stamped(epoch: i16, base_sequence: i32) -> Bytes {
    let mut builder = BatchBuilder::new(Timestamp(0)).producer(ProducerStamp { id: 0, epoch, base_sequence });
    builder.push(None, Some(&[]));
    batch_bytes(&builder.build())
}

/// A batch of two records without content.
pub(super) fn two_empty() -> Bytes {
    let mut builder = BatchBuilder::new(Timestamp(0));
    builder.push(None, Some(&[]));
    builder.push(None, Some(&[]));
    batch_bytes(&builder.build())
}

/// A small batch whose zstd body says a few times: 128 KiB of this byte.
pub(super) fn bomb(limit: usize) -> Bytes {
    const MAGIC_AND_WINDOW: [u8; 6] = [0x28, 0xb5, 0x2f, 0xfd, 0, 0x38];
    const BLOCK_BYTES: u32 = 128 << 10;
    let mut batch = plain()[..HEADER_BYTES].to_vec();
    batch[ATTRIBUTES + 1] = Compression::Zstd as u8;
    batch.extend(MAGIC_AND_WINDOW);
    let blocks = limit as u32 / BLOCK_BYTES + 1;
    for block in 1..=blocks {
        // One bit says whether it is the last, and two that one byte is repeated.
        let header = BLOCK_BYTES << 3 | 1 << 1 | u32::from(block == blocks);
        batch.extend(&header.to_le_bytes()[..3]);
        batch.push(0xff);
    }
    seal_again(&mut batch);
    batch.into()
}

/// Where the header has the leader epoch, which the checksum does not cover.
pub const LEADER_EPOCH: usize = 12;

/// Where the header has the attributes, two bytes. The second one names the codec.
pub(super) const ATTRIBUTES: usize = 21;

/// Where the header has the offset of the last record, relative to the first.
pub(super) const LAST_DELTA: usize = 23;

/// Where the header has the largest timestamp of the records.
pub const MAX_TIMESTAMP: usize = 35;

/// Where the header has the number of records.
pub(super) const COUNT: usize = 57;

/// Where the second of two empty records has its offset: after the header, a record of 7 bytes, a length, attributes and a timestamp.
pub(super) const DELTA_OF_SECOND: usize = HEADER_BYTES + 7 + 3;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sample_of_zstd_is_what_the_compressor_makes() {
        let mut builder = BatchBuilder::new(Timestamp(0)).compression(Compression::Zstd);
        builder.push(None, Some(&[0xfe; 16]));
        assert_eq!(zstd(), batch_bytes(&builder.build()));
    }
}
