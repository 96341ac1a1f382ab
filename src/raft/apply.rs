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
use crate::raft::Note;
use crate::raft::loaded::batches_from;
use crate::raft::step::Effect;
use crate::record::RecordBatch;

/// How far the state machine has come in the log.
#[derive(Debug)]
pub(super) struct Applier {
    /// The next offset to apply.
    applied: Offset,
    /// The size of the batches that were applied in this incarnation.
    applied_bytes: u64,
    /// The load of the batches from `applied` on.
    load: Option<LoadId>,
}

impl Applier {
    /// An applier that begins with the record at `start`.
    pub fn new(start: Offset) -> Applier {
        Applier { applied: start, applied_bytes: 0, load: None }
    }

    /// Applies the batches below `committed`, about `bytes_max` in each effect. If the next batch is not in memory, it
    /// returns the offset from which the caller must load, and expects [`Applier::await_load`].
    pub fn advance(&mut self, log: &Log, committed: Offset, bytes_max: usize, out: &mut Vec<Effect>) -> Option<Offset> {
        while self.applied < committed.min(log.end()) && self.load.is_none() {
            let Slice::Batches(batches) = log.read(self.applied, committed, bytes_max) else {
                return Some(self.applied);
            };
            // The committed part ends inside a batch only with a planted bug. The rest is applied later.
            self.apply(batches, out)?;
        }
        None
    }

    /// Applies these batches; `None` if there are none.
    fn apply(&mut self, batches: Vec<RecordBatch>, out: &mut Vec<Effect>) -> Option<()> {
        self.applied = batches.last()?.end();
        self.applied_bytes += batches.iter().map(|batch| batch.size_bytes() as u64).sum::<u64>();
        out.push(Effect::Apply { batches });
        Some(())
    }

    /// Goes on after an installed snapshot.
    pub fn skip_to(&mut self, end: Offset) {
        (self.applied, self.load) = (end, None);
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
        let batches = batches_from(&bytes.unwrap_or_default(), log, self.applied..committed, bytes_max);
        let has_any = self.apply(batches, out).is_some();
        if !has_any {
            // Committed batches do not disappear. Batches that cannot be read now are requested again after the next
            // commit.
            out.push(Effect::Note(Note::Unreadable { from: self.applied }));
        }
        has_any
    }

    /// Gives up the awaited load. Returns whether there was one.
    pub fn forget_load(&mut self) -> bool {
        self.load.take().is_some()
    }

    /// The end of the applied records.
    pub fn applied(&self) -> Offset {
        self.applied
    }

    /// The size of all batches that were applied in this incarnation.
    pub fn applied_bytes(&self) -> u64 {
        self.applied_bytes
    }

    /// Whether the next batches come from this load.
    pub fn awaits(&self, load: LoadId) -> bool {
        self.load == Some(load)
    }
}
