//! The node's reads from its disk. If the place of the records is not in memory, it reads their `.index` file first.

use bytes::Bytes;

use crate::log::verification::{SegmentCheck, SegmentState, Verified};
use crate::log::{FileName, FileRange, FirstBatch, Gone, LoadId, Stored};
use crate::node::node::Node;
use crate::node::output::Output;
use crate::node::repair::serving::Lookup;
use crate::node::serve::exchange::Caller;
use crate::plant::Plant;
use crate::raft::step::{Input, Piece};
use crate::time::Now;

/// The reads whose bytes the node looks at before the replica does.
#[derive(Debug, Default)]
pub(super) struct Loads {
    under_way: Vec<(LoadId, Reading)>,
    /// The verification of a segment, between two of its reads.
    check: Option<Box<SegmentCheck>>,
}

#[derive(Debug)]
pub(super) enum Reading {
    /// The index that locates this data.
    Index(FileName, Stored),
    Batches(FirstBatch),
    Check(Box<SegmentCheck>),
    /// The bytes at the cursor of a repair.
    Repair,
    /// The batches or the chunk that this damaged peer asks for.
    Lookup(Caller, Box<Lookup>),
}

impl Loads {
    /// Asks the driver for a read.
    pub fn begin(&mut self, load: LoadId, reading: Reading, range: FileRange, out: &mut Vec<Output>) {
        self.under_way.push((load, reading));
        out.push(Output::Load { load, range });
    }

    /// The number of these reads.
    pub fn count(&self) -> usize {
        self.under_way.len()
    }
}

impl Node {
    /// Whether the bytes of this load are still needed. If not, the driver may report [`Gone`] without a read.
    pub fn awaits_load(&self, load: LoadId) -> bool {
        self.replica.awaits_load(load) || self.is_for_repair(load)
    }

    /// Whether this load belongs to a repair of this node or of a peer.
    pub(crate) fn is_for_repair(&self, load: LoadId) -> bool {
        let is_for_repair = |reading: &Reading| matches!(reading, Reading::Repair | Reading::Lookup(..));
        self.loads.under_way.iter().any(|(known, reading)| *known == load && is_for_repair(reading))
    }

    pub(super) fn load(&mut self, load: LoadId, what: Stored, out: &mut Vec<Output>) {
        if let Some(range) = self.layout.missing_index(&what) {
            return self.loads.begin(load, Reading::Index(range.file, what), range, out);
        }
        let Some(range) = self.layout.locate(&what) else {
            return self.inbox.push_back(Input::Loaded { load, bytes: Err(Gone) });
        };
        self.loads.under_way.extend(self.layout.first_batch(range).map(|first| (load, Reading::Batches(first))));
        out.push(Output::Load { load, range });
    }

    /// Reads the next piece of a segment that the replica verifies.
    pub(super) fn verify(&mut self, load: LoadId, piece: Piece, out: &mut Vec<Output>) {
        let unfinished = self.loads.check.take();
        let check = match piece {
            Piece::First { from, flushed } => {
                Box::new(self.layout.begin_check(from, flushed, self.replica.snapshot_settings().verify_bytes))
            }
            Piece::Next => unfinished.expect("invariant: a check goes on only after a read without a result"),
        };
        let range = check.next_read();
        self.loads.begin(load, Reading::Check(check), range, out);
    }

    /// Passes the result of a read to the replica. If it is an index, the read of the records follows with the same id.
    pub(super) fn on_loaded(&mut self, now: Now, load: LoadId, bytes: Result<Bytes, Gone>, out: &mut Vec<Output>) {
        let reading = self.loads.under_way.extract_if(.., |(known, _)| *known == load).next();
        let bytes = match reading.map(|(_, reading)| reading) {
            Some(Reading::Index(file, what)) => match bytes.is_ok_and(|index| self.layout.keep_index(file, index)) {
                true => return self.load(load, what, out),
                false => Err(Gone),
            },
            Some(Reading::Batches(first)) => bytes.ok().filter(|bytes| !first.is_contradicted_by(bytes)).ok_or(Gone),
            Some(Reading::Check(check)) => return self.continue_check(now, load, check, bytes),
            Some(Reading::Repair) => return self.on_repair_read(now, load, bytes),
            Some(Reading::Lookup(caller, lookup)) => return self.on_lookup_read(caller, lookup, bytes, out),
            None => bytes,
        };
        self.inbox.push_back(Input::Loaded { load, bytes });
    }

    fn continue_check(&mut self, now: Now, load: LoadId, mut check: Box<SegmentCheck>, bytes: Result<Bytes, Gone>) {
        // The replica gives a check up when it truncates its log.
        if !self.replica.is_verifying(load) {
            return;
        }
        let result = self.layout.continue_check(&mut check, bytes).map(Box::new);
        if let Some(Verified { offsets, state: SegmentState::Damaged(cursor) }) = result.as_deref()
            && !self.config.raft.plants.contains(Plant::RepairsOnlyAtStart)
        {
            self.repairs.begin(now.monotonic, *cursor, offsets.end);
        }
        self.loads.check = result.is_none().then_some(check);
        self.inbox.push_back(Input::Verified { load, result });
    }
}
