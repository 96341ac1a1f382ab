//! The invocations of a session without those for a cleaned log, and the types and functions that hold or take one.

use std::io;

use bytes::Bytes;

use crate::client::invocation::{self, Attempt, Batch};
use crate::client::table::Table;
use crate::client::{Completion, OperationId};
use crate::history::{self, Outcome};
use crate::ids::Offset;
use crate::record::{Compression, ProducerStamp};
use crate::server;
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
}

/// The next step of an operation.
#[derive(Clone, Debug)]
pub enum Next {
    /// Pass this request to the session.
    Ask(Invocation),
    /// The operation has ended.
    End(Outcome),
}

/// An operation that has not ended.
#[derive(Clone, Debug)]
pub struct Operation {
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
}

impl From<Invocation> for invocation::Invocation {
    fn from(ask: Invocation) -> invocation::Invocation {
        match ask {
            Invocation::Produce { values } => invocation::Invocation::Produce { values },
            Invocation::Fetch { from } => invocation::Invocation::Fetch { from },
            Invocation::Tail => invocation::Invocation::Tail,
        }
    }
}

impl Invocation {
    fn of(ask: invocation::Invocation) -> Invocation {
        match ask {
            invocation::Invocation::Produce { values } => Invocation::Produce { values },
            invocation::Invocation::Fetch { from } => Invocation::Fetch { from },
            invocation::Invocation::Tail => Invocation::Tail,
            other => unreachable!("only a cleaned log leads to {other:?}"),
        }
    }
}

impl Operation {
    /// A new operation, which has sent nothing.
    pub fn new(id: OperationId, ask: Invocation, deadline: Instant) -> Operation {
        let invocation::Operation { attempt, is_in_doubt, is_for_leader, error, batch, .. } =
            invocation::Operation::new(id, ask.clone().into(), deadline);
        Operation { id, ask, deadline, attempt, is_in_doubt, is_for_leader, error, batch }
    }

    /// Whether it writes.
    pub fn is_produce(&self) -> bool {
        self.live().is_produce()
    }

    /// Whether a request is sent and unanswered.
    pub fn is_sent(&self) -> bool {
        self.live().is_sent()
    }

    /// The producer stamp of its batch, once it has one.
    pub fn stamp(&self) -> Option<ProducerStamp> {
        self.live().stamp()
    }

    /// Encodes the batch. From here on the operation sends these bytes and no others.
    pub fn seal(&mut self, timestamp: Timestamp, compression: Compression, stamp: Option<ProducerStamp>) {
        let mut operation = self.live();
        operation.seal(timestamp, compression, stamp);
        self.batch = operation.batch;
    }

    /// The result when no further attempt is made: failed if every attempt was refused, open otherwise.
    pub fn given_up(&self) -> Completion {
        self.live().given_up()
    }

    fn live(&self) -> invocation::Operation {
        let Operation { id, ask, deadline, attempt, is_in_doubt, is_for_leader, error, batch } = self.clone();
        let (ask, download) = (ask.into(), None);
        invocation::Operation { id, ask, deadline, attempt, is_in_doubt, is_for_leader, error, batch, download }
    }
}

impl Table {
    /// The first request of an operation on a key; `None` for other operations.
    pub fn begin(&mut self, ask: &history::Invocation) -> Option<Invocation> {
        self.on_invocation(ask).map(Invocation::of)
    }

    /// Takes the result of a request of the operation under way, and returns the next step; `None` if no operation is
    /// under way.
    pub fn on_told(&mut self, told: &Completion) -> Option<Next> {
        Some(match self.on_completion(told)? {
            invocation::NextStep::Ask(ask) => Next::Ask(Invocation::of(ask)),
            invocation::NextStep::End(outcome) => Next::End(outcome),
        })
    }
}

impl server::client::Client {
    /// Asks, and waits until the session says what came of it: its operation timeout bounds the wait.
    pub fn ask(&mut self, ask: Invocation) -> io::Result<Completion> {
        match self.invoke(ask.into())? {
            invocation::Ending::Told(told) => Ok(told),
            other => unreachable!("only a cleaned log leads to {other:?}"),
        }
    }
}
