//! Finds the batches or the chunk that a damaged peer asks for.
//!
//! The search walks through the segment from a known place, and relies on no index. So it also shows the node a hole of its own.

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::{Cursor, EpochIndex, FileName, FileRange, Gone, SnapshotId, Walked};
use crate::node::repair::COPY_BYTES_MAX;
use crate::node::repair::message::CopyRequest;
use crate::record::RecordBatch;

/// The reads for one request.
#[derive(Debug)]
pub(crate) struct Lookup {
    pub request: CopyRequest,
    /// `None` for a chunk.
    cursor: Option<Cursor>,
}

/// The result of a lookup.
#[derive(Debug, Default)]
pub(crate) struct Found {
    pub batches: Vec<RecordBatch>,
    pub chunk: Bytes,
    /// The offset of a hole that has stopped the search.
    pub hole: Option<Offset>,
}

impl Lookup {
    /// A search for batches from the nearer one of two places: a place of the right segment, and the one at which the last search
    /// has arrived.
    pub fn of_batches(request: CopyRequest, before: Cursor, last: Option<Cursor>) -> Lookup {
        let is_nearer =
            |last: &Cursor| last.segment == before.segment && (before.offset..=request.offset).contains(&last.offset);
        Lookup { request, cursor: Some(last.filter(is_nearer).unwrap_or(before)) }
    }

    /// The read of a chunk, if the request is for this snapshot.
    pub fn of_chunk(request: CopyRequest, newest: Option<SnapshotId>) -> Option<Lookup> {
        request.chunk.filter(|(id, _)| Some(*id) == newest).map(|_| Lookup { request, cursor: None })
    }

    /// The range whose bytes [`Lookup::on_read`] expects.
    pub fn next_read(&self) -> FileRange {
        let bytes_max = self.request.bytes_max.min(COPY_BYTES_MAX);
        match (self.cursor, self.request.chunk) {
            (Some(cursor), _) if cursor.offset < self.request.offset => cursor.next_read(COPY_BYTES_MAX),
            (Some(cursor), _) => cursor.next_read(bytes_max),
            (None, Some((id, at))) => FileRange { file: FileName::Snapshot(id), at, length: bytes_max as u64 },
            (None, None) => unreachable!("a lookup has a cursor or a chunk"),
        }
    }

    /// Takes the result of that read, in a log with these epochs that is durable up to `end`. Returns `None` if the lookup needs
    /// another read. `last` gets the place at which the search has arrived.
    pub fn on_read(
        &mut self,
        read: Result<Bytes, Gone>,
        (epochs, end): (&EpochIndex, Offset),
        last: &mut Option<Cursor>,
    ) -> Option<Found> {
        let Some(cursor) = &mut self.cursor else {
            return Some(Found { chunk: read.unwrap_or_default(), ..Found::default() });
        };
        let (wanted, has_arrived) = (self.request.offset, cursor.offset == self.request.offset);
        if wanted >= end {
            return Some(Found::default());
        }
        match cursor.advance(read, if has_arrived { end } else { wanted }, epochs) {
            Walked::Hole => Some(Found { hole: Some(cursor.offset), ..Found::default() }),
            Walked::Passed(batches) if has_arrived => {
                (!batches.is_empty()).then(|| Found { batches, ..Found::default() })
            }
            // The offset lies inside a batch, so the logs differ.
            Walked::Passed(_) if cursor.offset > wanted => Some(Found::default()),
            Walked::Passed(_) => {
                *last = Some(*cursor);
                None
            }
        }
    }
}
