//! Recognises a client that stalls while it sends a large request, or while it should read its responses.

use std::time::Duration;

use crate::time::Instant;

/// The progress of bytes for which the node holds memory.
#[derive(Clone, Copy, Debug)]
pub(super) struct Transfer {
    began: Instant,
    /// When the last whole step of [`STEP_BYTES`] had moved.
    stepped: Instant,
    bytes_since_step: usize,
}

impl Transfer {
    /// A transfer that begins now.
    pub fn new(now: Instant) -> Transfer {
        Transfer { began: now, stepped: now, bytes_since_step: 0 }
    }

    /// Counts bytes that were read or written.
    pub fn on_moved(&mut self, bytes: usize, now: Instant) {
        self.bytes_since_step += bytes;
        if self.bytes_since_step >= STEP_BYTES {
            self.stepped = now;
            self.bytes_since_step = 0;
        }
    }

    /// Whether the bytes have nearly stopped, or have taken too long in all.
    pub fn is_stalled(&self, now: Instant) -> bool {
        now >= self.stepped + STEP_WITHIN || now >= self.began + WHOLE_WITHIN
    }
}

const STEP_BYTES: usize = 16 << 10;

const STEP_WITHIN: Duration = Duration::from_secs(2);

/// Kafka's clients give a request up after this time. (`request.timeout.ms`.)
const WHOLE_WITHIN: Duration = Duration::from_secs(30);

#[cfg(test)]
mod tests {
    use super::*;

    /// The first second at which a client that moves so many bytes each second is stalled.
    fn stalled_after(bytes: usize) -> Option<u64> {
        let mut transfer = Transfer::new(Instant::ZERO);
        (1..100).find(|&seconds| {
            let now = Instant::ZERO + Duration::from_secs(seconds);
            transfer.on_moved(bytes, now);
            transfer.is_stalled(now)
        })
    }

    #[test]
    fn a_slow_client_does_not_keep_memory_for_ever() {
        assert_eq!([0, 1, 20_000].map(stalled_after), [Some(2), Some(2), Some(30)]);
    }
}
