//! The inputs and effects of a replica without snapshots and changes of voters, and the functions that take them.

use std::sync::OnceLock;

use bytes::Bytes;

use crate::ids::{Epoch, Offset};
use crate::log::{DiskOp, DiskSeq, Gone, LoadId, Recovered, Stored};
use crate::prng::Prng;
use crate::raft::{
    Acks, CallError, CallId, Config, Destination, LinkId, Note, ReadLimits, Replica, Request, Response, Ticket,
    TicketResponse, step,
};
use crate::record::RecordBatch;
use crate::time::{Instant, Now};

/// An input from the driver to the replica.
#[derive(Clone, Debug)]
pub enum Input {
    /// Time has passed; a deadline may have come.
    Tick,
    /// A request from a peer. `link` is the connection on which it arrived.
    Request { ticket: Ticket, link: LinkId, body: Request },
    /// The response to a request of this replica, or the reason why there is none.
    Response { call: CallId, body: Result<Response, CallError> },
    /// A client wants to append these batches; they are validated (`record::RecordBatch::validate_from_client`).
    Propose { ticket: Ticket, acks: Acks, deadline: Instant, batches: Vec<RecordBatch> },
    /// A client wants committed records.
    Read { ticket: Ticket, epoch: Option<Epoch>, from: Offset, limits: ReadLimits },
    /// A client wants the linearizable high watermark (R10).
    Confirm { ticket: Ticket, epoch: Option<Epoch>, deadline: Instant },
    /// This disk operation and all before it are durable.
    DiskDone { seq: DiskSeq },
    /// The bytes of a load: batches in order, of which the first begins at or before the requested offset.
    Loaded { load: LoadId, bytes: Result<Bytes, Gone> },
    /// Step down as leader, and keep running.
    Resign,
    /// Step down as leader, sync the log, and stop, at the deadline at the latest.
    Shutdown { deadline: Instant },
}

/// An effect of a step. The driver carries them out in order.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Send a request. It replaces an unanswered request to the same destination.
    Send { to: Destination, call: CallId, body: Request },
    /// Answer a ticket. Every ticket is answered exactly once, unless the node stops.
    Answer { ticket: Ticket, body: TicketResponse },
    /// Carry out this disk operation after all earlier ones.
    Disk { seq: DiskSeq, op: DiskOp },
    /// Read these bytes from the disk, at any time.
    Load { load: LoadId, what: Stored },
    /// Apply committed records. They come in order, once in each incarnation, with the control batches.
    Apply { batches: Vec<RecordBatch> },
    /// The replica has stopped. Drop it.
    Stopped,
    /// An event for the log or for checkers.
    Note(Note),
}

/// The frames in the gate as [`Effect`]s. They are converted when a program first asks for them.
#[derive(Debug, Default)]
pub(crate) struct HeldCopy(OnceLock<Vec<Effect>>);

impl HeldCopy {
    /// The gate calls this whenever its frames change.
    pub fn clear(&mut self) {
        self.0.take();
    }
}

impl Replica {
    /// Starts from the recovered state of the disk, without snapshots. The first effects go to `out`.
    pub fn recover(config: Config, durable: Recovered, prng: Prng, now: Now, out: &mut Vec<Effect>) -> Replica {
        let mut effects = Vec::new();
        let replica = Replica::start(config, durable, None, prng, now, &mut effects);
        out.extend(effects.into_iter().map(Effect::of));
        replica
    }

    /// Handles one input.
    pub fn step(&mut self, now: Now, input: Input, out: &mut Vec<Effect>) {
        let mut effects = Vec::new();
        self.handle(now, input.into(), &mut effects);
        out.extend(effects.into_iter().map(Effect::of));
    }

    /// The frames that the gate holds back, and the disk operation that they wait for. For scripts and reports.
    pub fn held(&self) -> (Option<DiskSeq>, &[Effect]) {
        let (seq, frames) = self.gate().held();
        let copy = |frame: &step::Effect| match frame {
            step::Effect::Send { to, call, body } => {
                Some(Effect::Send { to: to.clone(), call: *call, body: body.clone() })
            }
            step::Effect::Answer { ticket, body } => Some(Effect::Answer { ticket: *ticket, body: body.clone() }),
            _ => None,
        };
        (seq, self.gate().copy.0.get_or_init(|| frames.iter().filter_map(copy).collect()))
    }
}

impl From<Input> for step::Input {
    fn from(input: Input) -> step::Input {
        match input {
            Input::Tick => step::Input::Tick,
            Input::Request { ticket, link, body } => step::Input::Request { ticket, link, log: None, body },
            Input::Response { call, body } => step::Input::Response { call, body },
            Input::Propose { ticket, acks, deadline, batches } => {
                step::Input::Propose { ticket, acks, deadline, batches }
            }
            Input::Read { ticket, epoch, from, limits } => step::Input::Read { ticket, epoch, from, limits },
            Input::Confirm { ticket, epoch, deadline } => step::Input::Confirm { ticket, epoch, deadline },
            Input::DiskDone { seq } => step::Input::DiskDone { seq },
            Input::Loaded { load, bytes } => step::Input::Loaded { load, bytes },
            Input::Resign => step::Input::Resign,
            Input::Shutdown { deadline } => step::Input::Shutdown { deadline },
        }
    }
}

impl Input {
    /// The input that a handler in `node::serve` has made of a request.
    pub(crate) fn of(input: step::Input) -> Input {
        match input {
            step::Input::Request { ticket, link, body, .. } => Input::Request { ticket, link, body },
            step::Input::Propose { ticket, acks, deadline, batches } => {
                Input::Propose { ticket, acks, deadline, batches }
            }
            step::Input::Read { ticket, epoch, from, limits } => Input::Read { ticket, epoch, from, limits },
            step::Input::Confirm { ticket, epoch, deadline } => Input::Confirm { ticket, epoch, deadline },
            other => unreachable!("a handler has made {other:?}"),
        }
    }
}

impl Effect {
    fn of(effect: step::Effect) -> Effect {
        match effect {
            step::Effect::Send { to, call, body } => Effect::Send { to, call, body },
            step::Effect::Answer { ticket, body } => Effect::Answer { ticket, body },
            step::Effect::Disk { seq, op } => Effect::Disk { seq, op },
            step::Effect::Load { load, what } => Effect::Load { load, what },
            step::Effect::Apply { batches } => Effect::Apply { batches },
            step::Effect::Stopped => Effect::Stopped,
            step::Effect::Note(note) => Effect::Note(note),
            other => unreachable!("a replica without features has emitted {other:?}"),
        }
    }
}
