//! The digest of a run. It covers every event, so equal digests mean equal runs.

use crate::digest::Digest;
use crate::sim::HostId;
use crate::sim::net::Arrival;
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

    /// A core has answered a message to this node or client.
    pub(crate) fn on_core_answer(&mut self, now: Instant, host: HostId, checksum: u64) {
        self.mark(now, u64::from(host.0), EventClass::AnswerOfCore, checksum);
    }

    /// A packet reaches a host.
    #[inline]
    pub(super) fn on_arrival(&mut self, now: Instant, arrival: &Arrival) {
        let checksum = arrival.parcel.frame().map_or(0, |bytes| u64::from(crc32c::crc32c(bytes)));
        self.mark(now, u64::from(arrival.host.0), EventClass::Packet, checksum);
    }

    /// The timer of a client fires.
    pub(crate) fn on_client_tick(&mut self, now: Instant, client: usize) {
        self.mark(now, CLIENT_PLACE + client as u64, EventClass::Tick, 0);
    }

    /// A node gets the bytes that it has read from this position of a file.
    pub(crate) fn on_loaded(&mut self, now: Instant, host: HostId, position: u64) {
        self.mark(now, u64::from(host.0), EventClass::Load, position);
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

/// Added to the number of a client in the digest, to tell it from a node.
const CLIENT_PLACE: u64 = 1 << 32;
