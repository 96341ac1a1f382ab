//! The consumer of a quorum that cleans its log: it reads each record while the load runs, before the nodes remove it.
//!
//! The load waits for it ([`Progress`]), so that it stays within the retention. After a round, the acknowledgements are compared
//! with the batches that it has read, and so are the nodes' files: their segments batch by batch, and their snapshots with a
//! replay of all batches from offset 0.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread::{self, JoinHandle};

use crate::ids::Offset;
use crate::log::snapshot::Snapshot;
use crate::node::Config;
use crate::node::applied::AppliedState;
use crate::protocol::errors::OFFSET_OUT_OF_RANGE;
use crate::real_quorum::members::{SystemError, system};
use crate::real_quorum::torture::{RoundError, disks};
use crate::record::RecordBatch;
use crate::server::load::reading::{ReadError, Reader};

/// A consumer at work, on a thread of its own.
#[derive(Debug)]
pub(crate) struct Witness {
    progress: Arc<Progress>,
    thread: Option<JoinHandle<Result<Vec<RecordBatch>, RoundError>>>,
}

/// The offsets that the consumer shares with other threads.
#[derive(Debug)]
pub(crate) struct Progress {
    /// It has read all records below this offset. `u64::MAX` after an error, so that the load does not wait for it.
    read: AtomicU64,
    until: AtomicU64,
}

impl Witness {
    /// Begins to read.
    pub fn start(mut reader: Reader, from: Offset) -> io::Result<Witness> {
        let progress = Arc::new(Progress { read: from.0.into(), until: u64::MAX.into() });
        let shared = Arc::clone(&progress);
        let read = move || {
            let mut batches = Vec::new();
            while shared.read().0 < shared.until.load(Ordering::Relaxed) {
                let fetched = fetch(&mut reader, shared.read());
                batches.extend(fetched.inspect_err(|_| shared.read.store(u64::MAX, Ordering::Relaxed))?);
                shared.read.store(batches.last().map_or(from, RecordBatch::end).0, Ordering::Relaxed);
            }
            Ok(batches)
        };
        let thread = thread::Builder::new().name("kraftbed-witness".into()).spawn(read)?;
        Ok(Witness { progress, thread: Some(thread) })
    }

    /// Reads on to `end`, and returns all batches.
    pub fn finish(mut self, end: Offset) -> Result<Vec<RecordBatch>, RoundError> {
        self.progress.until.store(end.0, Ordering::Relaxed);
        self.thread.take().expect("invariant: it is joined once").join().expect("the consumer must not panic")
    }

    /// Its progress, for the load.
    pub fn progress(&self) -> Arc<Progress> {
        Arc::clone(&self.progress)
    }
}

impl Drop for Witness {
    fn drop(&mut self) {
        self.progress.until.store(0, Ordering::Relaxed);
    }
}

impl Progress {
    /// The offset of the next record to read.
    pub fn read(&self) -> Offset {
        Offset(self.read.load(Ordering::Relaxed))
    }
}

/// A record that was cleaned before it was read is not lost, but the round cannot be judged.
fn fetch(reader: &mut Reader, from: Offset) -> Result<Vec<RecordBatch>, RoundError> {
    reader.fetch(from).map_err(|error| match error {
        ReadError::Refused { error: OFFSET_OUT_OF_RANGE } if reader.start().is_ok_and(|start| start > from) => {
            let why = io::Error::other("the leader has removed it. Raise metadata.max.retention.bytes");
            system(format!("read offset {from}"), why).into()
        }
        error => RoundError::of_read(error),
    })
}

/// The committed log, as the consumers of all rounds have read it.
#[derive(Debug)]
pub(crate) struct Replay {
    state: AppliedState,
    /// Each batch by its end, with the digest of the state machine after it.
    batches: BTreeMap<Offset, (RecordBatch, u64)>,
}

impl Replay {
    /// The empty log of nodes with this configuration.
    pub fn new(node: &Config) -> Replay {
        let state = AppliedState::new(node.machine, node.raft.producers_max, node.raft.plants);
        Replay { state, batches: BTreeMap::new() }
    }

    /// Adds the next batches.
    pub fn extend(&mut self, batches: Vec<RecordBatch>) {
        for batch in batches {
            self.state.apply(&batch, &mut Vec::new());
            self.batches.insert(batch.end(), (batch, self.state.digest()));
        }
    }

    /// Forgets the batches that end below an offset.
    pub fn forget_below(&mut self, offset: Offset) {
        self.batches = self.batches.split_off(&offset);
    }

    /// The offset after the last batch.
    pub fn end(&self) -> Offset {
        self.batches.last_key_value().map_or(Offset::ZERO, |(end, _)| *end)
    }

    /// Compares a node's files, up to `end`, with this log. Returns the start of the node's log, or the first difference.
    pub fn compare(&self, node: &Config, root: &Path, end: Offset) -> Result<Result<Offset, String>, SystemError> {
        let disks::Cleaned { start, batches, snapshots } = disks::cleaned(root, end)?;
        let read = self.batches.values().map(|(batch, _)| batch);
        let read: Vec<RecordBatch> = read.filter(|batch| batch.end() > start && batch.end() <= end).cloned().collect();
        // After an install, the log may be empty.
        if let Some(what) = disks::difference(&batches, &read, end).filter(|_| start < end) {
            return Ok(Err(format!("the log differs from the one that a consumer has read: {what}")));
        }
        if start > Offset::ZERO && snapshots.iter().all(|(id, _)| id.end < start) {
            return Ok(Err(format!("the log begins at {start}, and no snapshot covers the records before it")));
        }
        for (id, bytes) in snapshots.iter().filter(|(id, _)| id.end > Offset::ZERO && (start..=end).contains(&id.end)) {
            let mut state = AppliedState::new(node.machine, node.raft.producers_max, node.raft.plants);
            let what = match Snapshot::parse(*id, bytes) {
                Ok(snapshot) => {
                    state.restore(&snapshot);
                    if self.batches.get(&id.end).is_some_and(|(_, digest)| *digest == state.digest()) {
                        continue;
                    }
                    "its state is not that of the records that a consumer has read".to_owned()
                }
                Err(error) => error.to_string(),
            };
            return Ok(Err(format!("the snapshot at offset {}: {what}", id.end)));
        }
        Ok(Ok(start))
    }
}
