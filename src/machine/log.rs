//! The machine that accepts every record. Its state is a digest of the log.

use crate::digest::Digest;
use crate::machine::{SavedMachine, StateMachine};
use crate::record::RecordBatch;

/// Accepts every record, and remembers only a digest of them.
#[derive(Debug, Default)]
pub struct LogMachine {
    digest: Digest,
}

impl LogMachine {
    pub(crate) fn restored(bytes: &[u8]) -> Option<LogMachine> {
        Some(LogMachine { digest: Digest::from_state(u64::from_be_bytes(bytes.try_into().ok()?)) })
    }
}

impl SavedMachine for LogMachine {
    fn save(&self) -> Vec<u8> {
        self.digest.state().to_be_bytes().into()
    }
}

impl StateMachine for LogMachine {
    /// Adds the batch's offset, its epoch, and its checksum, which stands for the records.
    fn apply(&mut self, batch: &RecordBatch, _out: &mut Vec<String>) {
        self.digest.word(batch.base_offset().0);
        self.digest.word(u64::from(batch.leader_epoch().0) << 32 | u64::from(batch.header.crc));
    }

    fn digest(&self) -> u64 {
        self.digest.value()
    }
}
