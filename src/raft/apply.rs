//! Passes committed batches to the state machine, in order.
//!
//! Batches come from the part of the log that is in memory. Older ones are loaded from the disk, one load at a time.
//!
//! **Invariants**
//! - Only committed records are applied, each once in an incarnation.
//! - Nothing is applied while a load is under way.

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::{Gone, LoadId, Log, Slice};
use crate::raft::loaded::batches_from;
use crate::raft::{Effect, Note};
use crate::record::RecordBatch;

/// How far the state machine has come in the log.
#[derive(Debug)]
pub(super) struct Applier {
    /// The next offset to apply.
    applied: Offset,
    /// The load of the batches from `applied` on.
    load: Option<LoadId>,
}

impl Applier {
    /// An applier that begins with the record at `start`.
    pub fn new(start: Offset) -> Applier {
        Applier { applied: start, load: None }
    }

    /// Applies the batches below `committed`, about `bytes_max` in each effect. If the next batch is not in memory, it
    /// returns the offset from which the caller must load, and expects [`Applier::await_load`].
    pub fn advance(&mut self, log: &Log, committed: Offset, bytes_max: usize, out: &mut Vec<Effect>) -> Option<Offset> {
        while self.applied < committed.min(log.end()) && self.load.is_none() {
            let Slice::Batches(batches) = log.read(self.applied, committed, bytes_max) else {
                return Some(self.applied);
            };
            // The committed part ends inside a batch only with a planted bug. The rest is applied later.
            self.applied = batches.last()?.end();
            out.push(Effect::Apply { batches });
        }
        None
    }

    /// Applies nothing until this load has ended.
    pub fn await_load(&mut self, load: LoadId) {
        self.load = Some(load);
    }

    /// Applies the committed batches of the awaited load. Returns whether it had any.
    pub fn on_loaded(
        &mut self,
        bytes: Result<Bytes, Gone>,
        log: &Log,
        committed: Offset,
        bytes_max: usize,
        out: &mut Vec<Effect>,
    ) -> bool {
        self.load = None;
        let mut batches =
            bytes.map_or_else(|_| Vec::new(), |bytes| batches_from(&bytes, self.applied, committed, bytes_max));
        // The bytes may have been read before a truncation reached the disk. Batches that were overwritten since then
        // have the offsets of the new ones, but another epoch.
        let is_old = |batch: &RecordBatch| log.epochs().epoch_at(batch.base_offset()) != Some(batch.leader_epoch());
        if let Some(first_old) = batches.iter().position(is_old) {
            batches.truncate(first_old);
        }
        let Some(last) = batches.last() else {
            // Committed batches do not disappear. Batches that cannot be read now are requested again after the next
            // commit.
            out.push(Effect::Note(Note::Unreadable { from: self.applied }));
            return false;
        };
        self.applied = last.end();
        out.push(Effect::Apply { batches });
        true
    }

    /// Gives up the awaited load. Returns whether there was one.
    pub fn forget_load(&mut self) -> bool {
        self.load.take().is_some()
    }

    /// The end of the applied records.
    pub fn applied(&self) -> Offset {
        self.applied
    }

    /// Whether the next batches come from this load.
    pub fn awaits(&self, load: LoadId) -> bool {
        self.load == Some(load)
    }
}
