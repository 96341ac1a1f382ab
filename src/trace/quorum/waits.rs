//! The times in which a leader waited for its disk, or had records that it did not commit. Short waits are not kept.

use std::time::Duration;

use crate::time::Instant;

/// The unfinished work of a leader after a step.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LeaderWork {
    /// Whether its log goes beyond its high watermark.
    pub has_uncommitted: bool,
    /// Set while it waits for its disk: a number that changes whenever a sync is complete.
    pub sync: Option<u64>,
}

/// The waits of one node.
#[derive(Clone, Debug)]
pub(super) struct Waits {
    pub for_disk: Spans,
    pub for_commit: Spans,
    sync: Option<u64>,
}

/// Times that do not overlap, ascending.
#[derive(Clone, Debug)]
pub(super) struct Spans {
    ended: Vec<(Instant, Instant)>,
    open_since: Option<Instant>,
    length_min: Duration,
}

impl Waits {
    /// Waits below this length will be forgotten.
    pub fn new(length_min: Duration) -> Waits {
        let none = Spans { ended: Vec::new(), open_since: None, length_min };
        Waits { for_disk: none.clone(), for_commit: none, sync: None }
    }

    /// The node leads, and has taken a step.
    pub fn on_work(&mut self, now: Instant, work: LeaderWork) {
        if std::mem::replace(&mut self.sync, work.sync) != work.sync {
            self.for_disk.end(now);
            self.for_disk.open_since = work.sync.map(|_| now);
        }
        if work.has_uncommitted {
            self.for_commit.open_since.get_or_insert(now);
        }
    }

    /// The node commits, or no longer leads, or the run is over.
    pub fn end_all(&mut self, now: Instant) {
        self.sync = None;
        self.for_disk.end(now);
        self.for_commit.end(now);
    }
}

impl Spans {
    /// Ends the open span, if there is one.
    pub fn end(&mut self, now: Instant) {
        if let Some(since) = self.open_since.take().filter(|since| now.since(*since) >= self.length_min) {
            self.ended.push((since, now));
        }
    }

    /// Whether an ended span covers this time, and the next time at which that changes.
    pub fn at(&self, time: Instant) -> (bool, Option<Instant>) {
        match self.ended.get(self.ended.partition_point(|(_, to)| *to <= time)) {
            Some(&(from, to)) if from <= time => (true, Some(to)),
            Some(&(from, _)) => (false, Some(from)),
            None => (false, None),
        }
    }
}
