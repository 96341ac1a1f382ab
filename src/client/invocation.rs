//! The invocation of an operation, and its state: waiting, sent, in doubt, ended.

use bytes::Bytes;

use crate::client::codec::batch_bytes;
use crate::client::snapshots::Download;
use crate::client::{Completion, OperationId};
use crate::history::Outcome;
use crate::ids::Offset;
use crate::log::SnapshotId;
use crate::protocol::{ConnectionId, errors};
use crate::record::{BatchBuilder, Compression, ProducerStamp};
use crate::time::{Instant, Timestamp};

/// An operation that a session can carry out.
#[derive(Clone, Debug)]
pub enum Invocation {
    /// Produce these values (at least one) as one batch; idempotently if the session is configured so.
    Produce { values: Vec<Bytes> },
    /// Fetch committed records from this offset on.
    Fetch { from: Offset },
    /// Ask for the linearizable end of the log: ListOffsets(latest, committed).
    Tail,
    /// Ask for the start of the leader's log.
    Earliest,
    /// Fetch a whole snapshot.
    Snapshot { id: SnapshotId },
}

/// The next step of an operation on a key, which takes several invocations.
#[derive(Clone, Debug)]
pub(crate) enum NextStep {
    /// Pass this request to the session.
    Ask(Invocation),
    /// The operation has ended.
    End(Outcome),
}

/// An operation that has not ended.
#[derive(Clone, Debug)]
pub(crate) struct Operation {
    /// Its id.
    pub id: OperationId,
    /// The requested operation.
    pub ask: Invocation,
    /// The time at which it ends at the latest.
    pub deadline: Instant,
    /// Whether its request is waiting or sent.
    pub attempt: Attempt,
    /// Whether the outcome of an earlier request is unknown. Once true, the operation can no longer end as failed.
    pub is_in_doubt: bool,
    /// Whether only the leader may be asked: another node has refused it.
    pub is_for_leader: bool,
    /// The wire code of the last refusal.
    pub error: i16,
    /// The batch of a Produce, made for the first attempt; every retry sends the same bytes.
    pub batch: Option<Batch>,
    /// The bytes of a snapshot, from the first request on.
    pub download: Option<Box<Download>>,
}

/// The state of an operation's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attempt {
    /// Not sent, and may be sent at any time.
    Waiting,
    /// Not sent, and must not be sent before this time.
    Resting(Instant),
    /// Sent on this connection; no answer yet.
    Sent(ConnectionId),
}

/// An encoded batch and its producer.
#[derive(Clone, Debug)]
pub struct Batch {
    /// The idempotent producer's stamp.
    pub stamp: Option<ProducerStamp>,
    /// Header and body of the batch.
    pub bytes: Bytes,
}

impl Operation {
    /// A new operation, which has sent nothing.
    pub fn new(id: OperationId, ask: Invocation, deadline: Instant) -> Operation {
        if let Invocation::Produce { values } = &ask {
            assert!(!values.is_empty(), "a batch holds at least one value");
        }
        let (attempt, error) = (Attempt::Waiting, errors::REQUEST_TIMED_OUT);
        Operation {
            id,
            ask,
            deadline,
            attempt,
            is_in_doubt: false,
            is_for_leader: false,
            error,
            batch: None,
            download: None,
        }
    }

    /// Whether it writes.
    pub fn is_produce(&self) -> bool {
        matches!(self.ask, Invocation::Produce { .. })
    }

    /// Whether a request is sent and unanswered.
    pub fn is_sent(&self) -> bool {
        matches!(self.attempt, Attempt::Sent(_))
    }

    /// The producer stamp of its batch, once it has one.
    pub fn stamp(&self) -> Option<ProducerStamp> {
        self.batch.as_ref().and_then(|batch| batch.stamp)
    }

    /// Encodes the batch. From here on the operation sends these bytes and no others.
    pub fn seal(&mut self, timestamp: Timestamp, compression: Compression, stamp: Option<ProducerStamp>) {
        assert!(self.batch.is_none(), "a batch is encoded only once");
        let Invocation::Produce { values } = &self.ask else { panic!("only a Produce has a batch") };
        let mut builder = BatchBuilder::new(timestamp).compression(compression);
        if let Some(stamp) = stamp {
            builder = builder.producer(stamp);
        }
        for value in values {
            builder.push(None, Some(value));
        }
        self.batch = Some(Batch { stamp, bytes: batch_bytes(&builder.build()) });
    }

    /// The result when no further attempt is made: failed if every attempt was refused, open otherwise.
    pub fn given_up(&self) -> Completion {
        let is_open = self.is_produce() && (self.is_in_doubt || self.is_sent());
        if is_open { Completion::Open } else { Completion::Failed { error: self.error } }
    }
}
