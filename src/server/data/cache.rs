//! Keeps a fast log from filling the page cache, and reads ahead for its readers.
//!
//! A buffered write needs new pages, and pages that were not used lately are the kernel's largest cost under heavy load. So the node
//! tells the kernel to drop the pages of older records, and the next writes get those pages again. The newest records stay cached,
//! and so do all records while a reader or a replica may still want them.
//!
//! This advice changes no byte of any file, and nothing about a sync or a power loss. The simulator's disk therefore needs no model
//! of it: there, every read may already find damage that a cache would have hidden.
#![expect(clippy::disallowed_methods, reason = "the advice is about real files")]

use std::collections::VecDeque;
use std::fs::File;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Sender, channel};
use std::time::Duration;
use std::{io, thread};

use crate::ids::Offset;
use crate::log::{FileName, FileOp, FileRange};
use crate::raft::Replica;
use crate::time::Instant;

/// The advice of one node. Its thread ends when this value is dropped.
#[derive(Debug)]
pub(crate) struct PageCache {
    window: Window,
    /// Dropping pages takes as long as copying them, so a thread does it while the appends wait for their syncs.
    to_drop: Sender<FileRange>,
}

/// The newest bytes of the log, in steps.
#[derive(Debug, Default)]
struct Window {
    /// The step that is being written, and when it began.
    open: Option<(FileRange, Instant)>,
    steps: VecDeque<Step>,
    last_read: Option<Instant>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Step {
    range: FileRange,
    /// No record of the step has this offset or a higher one.
    end: Offset,
    is_fast: bool,
}

impl PageCache {
    /// Starts the thread for the data directory at `root`.
    pub fn start(root: PathBuf) -> io::Result<PageCache> {
        let (to_drop, ranges) = channel();
        let work = move || ranges.into_iter().for_each(|range| advise(&root, range, Advice::Drop));
        thread::Builder::new().name("kraftbed-cache".into()).spawn(work)?;
        Ok(PageCache { window: Window::default(), to_drop })
    }

    /// The replica has asked for this operation.
    pub fn on_operation(&mut self, operation: &FileOp, replica: &Replica, now: Instant) {
        let FileOp::Write { file: file @ FileName::Segment(_), at, bytes } = operation else { return };
        let written = FileRange { file: *file, at: *at, length: bytes.iter().map(|part| part.len() as u64).sum() };
        let Some(step) = self.window.on_write(written, replica.view().log_end, now) else { return };
        if replica.progress().iter().all(|progress| progress.end >= Some(step.end)) {
            // The kernel drops a large page only if the range has all of it, so the range begins a little earlier.
            let before = step.range.at.min(LARGE_PAGE_BYTES);
            let _ = self.to_drop.send(FileRange {
                at: step.range.at - before,
                length: step.range.length + before,
                ..step.range
            });
        }
    }

    /// A consumer or a replica wants records that the node has only in its files.
    pub fn on_read(&mut self, now: Instant) {
        self.window.last_read = Some(now);
    }
}

impl Window {
    /// Returns a step that has left the window, if it was written fast and no reader is behind.
    fn on_write(&mut self, written: FileRange, end: Offset, now: Instant) -> Option<Step> {
        let is_continued = |(open, _): &(FileRange, Instant)| {
            open.file == written.file && (open.at..=open.at + open.length).contains(&written.at)
        };
        let (open, began) = self.open.take().filter(is_continued).unwrap_or((written, now));
        let range = FileRange { length: written.at + written.length - open.at, ..open };
        if range.length < STEP_BYTES {
            self.open = Some((range, began));
            return None;
        }
        self.steps.push_back(Step { range, end, is_fast: now.since(began) <= FAST_STEP });
        let has_reader = self.last_read.is_some_and(|at| now.since(at) < READER_MEMORY);
        let is_full = self.steps.len() > STEPS_KEPT;
        is_full.then(|| self.steps.pop_front())?.filter(|step| step.is_fast && !has_reader)
    }
}

/// Lets the kernel read the bytes after this range of a segment while the reader handles the range.
pub(super) fn read_ahead(root: &Path, read: FileRange) {
    if matches!(read.file, FileName::Segment(_)) {
        advise(
            root,
            FileRange {
                at: read.at + read.length,
                length: read.length.saturating_mul(READS_AHEAD).min(2 * STEP_BYTES),
                ..read
            },
            Advice::Load,
        );
    }
}

#[derive(Clone, Copy, Debug)]
enum Advice {
    Drop,
    Load,
}

/// Advice that fails costs only speed. The file may have been removed, or its file system may have no cache.
fn advise(root: &Path, range: FileRange, advice: Advice) {
    let Ok(file) = File::open(root.join(range.file.to_string())) else { return };
    #[cfg(not(target_vendor = "apple"))]
    if let Some(length) = std::num::NonZero::new(range.length) {
        let advice = match advice {
            Advice::Drop => rustix::fs::Advice::DontNeed,
            Advice::Load => rustix::fs::Advice::WillNeed,
        };
        let _ = rustix::fs::fadvise(file, range.at, Some(length), advice);
    }
    #[cfg(target_vendor = "apple")]
    let _ = (file, advice);
}

const STEP_BYTES: u64 = 4 << 20;

/// 48 MiB, more than the records in a node's memory. A reader that falls behind those finds its records cached, and ends the dropping.
const STEPS_KEPT: usize = 12;

/// A step is fast from 16 MiB a second on. Below that, new pages cost little.
const FAST_STEP: Duration = Duration::from_millis(250);

/// For so long after a read from a file, no pages are dropped.
const READER_MEMORY: Duration = Duration::from_secs(60);

const READS_AHEAD: u64 = 8;

const LARGE_PAGE_BYTES: u64 = 2 << 20;

#[cfg(test)]
mod tests {
    use super::*;

    /// Appends 100 MiB, one after each pause. Returns the MiB at which the dropped steps begin.
    fn dropped(mut window: Window, pause_ms: u64) -> Vec<u64> {
        let append = |number: u64| {
            let written = FileRange { file: FileName::Segment(Offset::ZERO), at: number << 20, length: 1 << 20 };
            window.on_write(written, Offset(number + 1), Instant(number * pause_ms * 1_000_000))
        };
        (0..100).filter_map(append).map(|step| step.range.at >> 20).collect()
    }

    #[test]
    fn a_fast_log_keeps_only_its_newest_pages() {
        assert_eq!(dropped(Window::default(), 10), Vec::from_iter((0..52).step_by(4)));
    }

    #[test]
    fn a_slow_log_and_a_log_with_a_reader_keep_all_pages() {
        assert_eq!(dropped(Window::default(), 100), [0; 0]);
        assert_eq!(dropped(Window { last_read: Some(Instant::ZERO), ..Window::default() }, 10), [0; 0]);
    }
}
