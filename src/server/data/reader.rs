//! The thread that reads for a running node. During a slow read the node still answers its followers, so it stays the leader.

use std::collections::VecDeque;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::{io, thread};

use bytes::Bytes;
use mio::Waker;

use crate::log::{FileRange, Gone, LoadId};
use crate::server::data::cache::read_ahead;
use crate::server::data::files::{FileError, read_range};

/// The reads of a node, one at a time. The thread ends after its present read when this value is dropped.
#[derive(Debug)]
pub(crate) struct Reader {
    waiting: VecDeque<(LoadId, FileRange)>,
    under_way: Option<LoadId>,
    ranges: Sender<FileRange>,
    results: Receiver<ReadResult>,
}

/// The outer error is the disk's. The inner one says that the file does not exist.
pub(crate) type ReadResult = Result<Result<Bytes, Gone>, FileError>;

impl Reader {
    /// `waker` interrupts the node's poll when a read has ended.
    pub fn start(root: PathBuf, waker: Arc<Waker>) -> io::Result<Reader> {
        let ((ranges, to_read), (to_node, results)) = (channel(), channel());
        thread::Builder::new().name("kraftbed-read".into()).spawn(move || {
            for range in to_read {
                // Both fail only after the node has stopped.
                let _ = to_node.send(read_range(&root, range).map(|bytes| bytes.ok_or(Gone)));
                let _ = waker.wake();
                read_ahead(&root, range);
            }
        })?;
        Ok(Reader { waiting: VecDeque::new(), under_way: None, ranges, results })
    }

    /// Puts a read behind all others.
    pub fn push(&mut self, load: LoadId, range: FileRange) {
        self.waiting.push_back((load, range));
    }

    /// Returns a read that has ended, or else begins the next one. On a slow disk a request may have been answered before the
    /// turn of its read. Such a read is not `needed`, and ends at once.
    pub fn advance(&mut self, is_needed: impl Fn(LoadId) -> bool) -> Option<(LoadId, ReadResult)> {
        if self.under_way.is_some() {
            let result = self.results.try_recv().ok()?;
            return Some((self.under_way.take()?, result));
        }
        let (load, range) = self.waiting.pop_front()?;
        if !is_needed(load) {
            return Some((load, Ok(Err(Gone))));
        }
        self.ranges.send(range).expect("invariant: the thread lives as long as the reader");
        self.under_way = Some(load);
        None
    }

    /// Whether [`Reader::advance`] would begin a read.
    pub fn has_work(&self) -> bool {
        self.under_way.is_none() && !self.waiting.is_empty()
    }
}
