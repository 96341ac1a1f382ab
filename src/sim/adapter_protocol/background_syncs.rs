//! The feature `background_syncs`: a sync that finishes later, while the node goes on.
//!
//! It waits in the disk's queue like a blocking one, and meets the same faults. It does not cover bytes that are appended after its
//! beginning, so a core that counts them as durable is caught. If the file is changed in another way meanwhile, it covers all.

use std::collections::VecDeque;

use crate::log::{DiskSeq, FileName, FileOp};
use crate::sim::adapter_protocol::core::Rule;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::disk::Disk;

/// The unfinished ones of a process, oldest first.
#[derive(Debug, Default)]
pub(crate) struct BackgroundSyncs {
    open: VecDeque<OpenSync>,
    /// The number of the last finished sync, blocking or not.
    finished: u64,
}

#[derive(Debug)]
struct OpenSync {
    /// The core's number for it.
    id: u64,
    seq: DiskSeq,
    /// `None` for the names.
    file: Option<FileName>,
    /// The length of the file at the beginning, as long as the file has only grown since.
    covered_bytes: Option<usize>,
}

impl BackgroundSyncs {
    pub(crate) fn begin(&mut self, id: u64, seq: DiskSeq, op: &FileOp, disk: &Disk) {
        let file = if let FileOp::Sync { file } = op { Some(*file) } else { None };
        self.open.push_back(OpenSync { id, seq, file, covered_bytes: file.and_then(|file| length(disk, file)) });
    }

    /// Follows an operation that the disk is about to carry out.
    pub(crate) fn follow(&mut self, op: &FileOp, disk: &Disk) -> Result<(), Breach> {
        for sync in &mut self.open {
            match *op {
                FileOp::Rename { from, .. } if sync.file == Some(from) => {
                    let what = format!("a file is renamed during its sync {}; expected `synced` first", sync.id);
                    return Err((Rule::ReferencesExist, what));
                }
                FileOp::Write { file, at, .. } if length(disk, file) <= Some(at as usize) => {}
                FileOp::Write { file, .. }
                | FileOp::Truncate { file, .. }
                | FileOp::Rename { to: file, .. }
                | FileOp::Remove { file }
                    if sync.file == Some(file) =>
                {
                    sync.covered_bytes = None;
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Ends a sync, and returns the core's number for it; `None` for a blocking one.
    pub(crate) fn finish(&mut self, seq: DiskSeq) -> Option<u64> {
        self.finished = seq.0;
        self.open.front().filter(|sync| sync.seq == seq)?;
        self.open.pop_front().map(|sync| sync.id)
    }

    /// The bytes that the next sync to finish makes durable, unless it covers its whole file.
    pub(crate) fn next_covers(&self) -> Option<usize> {
        self.open.front().filter(|sync| sync.seq.0 == self.finished + 1)?.covered_bytes
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.open.is_empty()
    }
}

fn length(disk: &Disk, file: FileName) -> Option<usize> {
    disk.names.get(&file).map(|&number| disk.files[number].cache.len())
}
