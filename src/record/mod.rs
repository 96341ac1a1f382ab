//! Kafka record batches (magic 2): parses and encodes [`RecordBatch`].
//!
//! A batch has a header of 61 bytes and a body. The header is decoded once to a [`BatchHeader`]. The body stays a slice
//! of the buffer in which it arrived. The checksum does not cover the base offset and the leader epoch, so the leader
//! sets them by encoding only the header again. A large body goes from the socket to the disk and to the followers
//! without a copy. (Small ones are copied, because that is cheaper.) This holds for compressed bodies, too: `compress`
//! decompresses them only for readers of single records.
//!
//! This module does not know the meaning of an epoch, nor where a batch is stored.

pub(crate) mod batch;
pub(crate) mod builder;
pub(crate) mod compress;
pub(crate) mod control;
mod primitives;
pub(crate) mod produced;
pub(crate) mod record;
pub(crate) mod writer;

pub use batch::{BatchHeader, DecodeError, RecordBatch};
pub use builder::BatchBuilder;
pub use control::{ControlRecord, VoterRecord};
pub use record::{InvalidRecord, Record, Records};

pub(crate) use batch::{Batches, Fault, checksum_of, seal_again};
pub(crate) use compress::{Compression, INFLATED_BYTES_MAX};
pub(crate) use produced::ClientLimits;
pub(crate) use record::{Defect, RejectedRecord};
pub(crate) use writer::{BatchWriter, Shape};

/// The size of a batch header. (Kafka: `DefaultRecordBatch.RECORD_BATCH_OVERHEAD`.)
#[doc(hidden)]
pub const HEADER_BYTES: usize = 61;

/// The idempotent producer of a batch, and the batch's place in the producer's sequence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[doc(hidden)]
pub struct ProducerStamp {
    /// The producer id, at least 0.
    pub id: i64,
    /// The producer epoch, at least 0.
    pub epoch: i16,
    /// The sequence number of the batch's first record. It wraps from `i32::MAX` to 0.
    pub base_sequence: i32,
}

impl ProducerStamp {
    /// The sequence number after `records` records.
    pub fn sequence_after(&self, records: u32) -> i32 {
        sequence_after(self.base_sequence, records)
    }
}

/// The sequence number `count` after `sequence`. (Kafka: `DefaultRecordBatch.incrementSequence`.)
pub(crate) fn sequence_after(sequence: i32, count: u32) -> i32 {
    let next = (i64::from(sequence) + i64::from(count)) % (1 << 31);
    i32::try_from(next).expect("invariant: below 2³¹")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sequence_numbers_wrap_to_zero() {
        let after = |base_sequence, records| ProducerStamp { id: 1, epoch: 0, base_sequence }.sequence_after(records);
        assert_eq!((after(0, 3), after(i32::MAX, 1), after(i32::MAX - 1, 3)), (3, 0, 1));
    }
}
