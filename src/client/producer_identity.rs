//! The producer id of an idempotent producer, and the sequence numbers of its batches. (KIP-98.)
//!
//! [`session`](crate::client::session) describes when a producer gives up its id.

use crate::client::outcome::{AttemptResult, outcome_of_read};
use crate::record::ProducerStamp;
use crate::time::Instant;

/// The state of a producer id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProducerIdentity {
    /// There is no id, and none was requested.
    None,
    /// The last request failed, and the next one waits until this time.
    Resting(Instant),
    /// An id was requested.
    Asked,
    /// The cluster assigned this id. The next record has this sequence number.
    Held { id: i64, epoch: i16, next_sequence: i32 },
}

impl ProducerIdentity {
    /// Takes the response to InitProducerId. If it has no valid id, the next request waits until `retry_at`.
    pub fn on_response(&mut self, error: i16, id: i64, epoch: i16, retry_at: impl FnOnce() -> Instant) {
        let is_valid = outcome_of_read(error) == AttemptResult::Ok && id >= 0 && epoch >= 0;
        *self = match is_valid {
            true => ProducerIdentity::Held { id, epoch, next_sequence: 0 },
            false => ProducerIdentity::Resting(retry_at()),
        };
    }

    /// Ends the wait if it is over.
    pub fn wake(&mut self, now: Instant) {
        if matches!(*self, ProducerIdentity::Resting(until) if until <= now) {
            *self = ProducerIdentity::None;
        }
    }

    /// The stamp for the next batch, which has this number of records. `None` while there is no id.
    pub fn stamp(&mut self, records: u32) -> Option<ProducerStamp> {
        let ProducerIdentity::Held { id, epoch, next_sequence } = self else { return None };
        let stamp = ProducerStamp { id: *id, epoch: *epoch, base_sequence: *next_sequence };
        *next_sequence = stamp.sequence_after(records);
        Some(stamp)
    }

    /// Whether it is still the identity that numbered this batch.
    pub fn has_numbered(self, stamp: ProducerStamp) -> bool {
        matches!(self, ProducerIdentity::Held { id, .. } if id == stamp.id)
    }

    /// A batch with this stamp ended without an acknowledgement. So the next sequence number is unknown, and the
    /// producer gives up the id.
    pub fn give_up(&mut self, stamp: ProducerStamp) {
        if matches!(*self, ProducerIdentity::Held { id, .. } if id == stamp.id) {
            *self = ProducerIdentity::None;
        }
    }

    /// The end of the wait, if there is one.
    pub fn deadline(self) -> Option<Instant> {
        match self {
            ProducerIdentity::Resting(until) => Some(until),
            ProducerIdentity::None | ProducerIdentity::Asked | ProducerIdentity::Held { .. } => None,
        }
    }
}
