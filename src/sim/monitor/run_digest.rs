//! The digest of a run. It covers every event, so equal digests mean equal runs.

use crate::digest::Digest;
use crate::time::Instant;

#[derive(Debug)]
pub(crate) struct RunDigest {
    digest: Digest,
    /// The number of events so far.
    pub events: u64,
}

impl RunDigest {
    /// The digest of a run without events.
    pub fn new() -> RunDigest {
        RunDigest { digest: Digest::new(), events: 0 }
    }

    /// Counts an event and folds it into the digest.
    pub fn mark(&mut self, now: Instant, place: u64, kind: EventClass, payload: u64) {
        self.events += 1;
        self.digest.word(now.0);
        self.digest.word(place << 8 | kind as u64);
        self.digest.word(payload);
    }

    /// The digest of the events so far.
    pub fn value(&self) -> u64 {
        self.digest.value()
    }
}

/// The kind of an event in the digest.
#[derive(Clone, Copy, Debug)]
pub(crate) enum EventClass {
    Packet = 1,
    Tick = 2,
    FileOperation = 3,
    Load = 4,
    Start = 5,
    Down = 6,
    AnswerOfCore = 8,
}
