//! A client: a session with its workload, which reports every invocation and completion.
//!
//! The driver passes it all inputs of a session except invocations, and carries out its outputs. The driver also writes
//! its events into the history, with the time at which the client reports them. An invocation is reported before its
//! frames leave, and a completion after the frames that caused it arrived. So the interval of an operation contains the
//! moment at which it takes effect.

use std::cell::RefCell;
use std::rc::Rc;

use bytes::Bytes;
use litemap::LiteMap;

use crate::client::invocation::{Invocation, NextStep};
use crate::client::producer::Acks;
use crate::client::table::Table;
use crate::client::{
    ClientWork, Completion, Config, Delivery, Input, Kind, OperationId, Output, Session, Workload, values,
};
use crate::history;
use crate::history::availability::Pace;
use crate::history::{ClientId, Outcome, Recorder};
use crate::ids::Offset;
use crate::prng::Prng;
use crate::protocol::errors;
use crate::record::RecordBatch;
use crate::time::Instant;

/// One client of a run.
#[derive(Clone, Debug)]
pub struct Client {
    session: Session,
    workload: Workload,
    acks: Acks,
    reader: Rc<RefCell<values::Reader>>,
    table: Table,
    /// The operations that the session has under way, each with the serial of the workload's operation it belongs to.
    asks: LiteMap<OperationId, u64>,
    next_ask: OperationId,
    /// The next request of an operation that takes several.
    next: Option<(u64, Invocation)>,
    said: Vec<Output>,
}

/// An event for the history.
#[derive(Clone, Debug, PartialEq)]
pub enum Event {
    /// The client invoked an operation. Only an operation with a pace counts for the availability.
    Invoked { serial: u64, ask: history::Invocation, pace: Option<Pace> },
    /// An operation completed.
    Returned { serial: u64, outcome: Outcome },
    /// The client received committed batches, which it had requested from `from` on. Reported before the operation's
    /// completion.
    Consumed { from: Offset, batches: Vec<RecordBatch>, high_watermark: Offset },
    /// A node refused something that it had to accept, with this error.
    RefusedUnfairly { error: i16 },
}

impl Event {
    /// Records an invocation or a completion. Returns the operation's index in the history.
    pub fn record(&self, at: Instant, client: ClientId, history: &mut Recorder) -> Option<usize> {
        match self {
            Event::Invoked { serial, ask, .. } => Some(history.invoked(at, client, *serial, ask.clone())),
            Event::Returned { serial, outcome } => Some(history.returned(at, client, *serial, outcome.clone())),
            Event::Consumed { .. } | Event::RefusedUnfairly { .. } => None,
        }
    }
}

impl Client {
    /// A client that has done nothing yet. The kind of its work decides about idempotence and the batches in flight,
    /// whatever `config` says. Clients of one log share the reader, so that each batch is decoded once.
    pub fn new(mut config: Config, brief: ClientWork, mut prng: Prng, reader: Rc<RefCell<values::Reader>>) -> Client {
        let workload = Workload::new(brief, Prng::new(prng.word(), WORKLOAD_STREAM));
        config.produce_in_flight_max = workload.appends_in_flight_max();
        config.delivery = match brief.kind {
            Kind::Append => Delivery::AtMostOnce,
            Kind::Producer | Kind::Kv | Kind::Cas => Delivery::ExactlyOnce,
        };
        let table = Table::new(brief.client, brief.value_bytes, config.plants);
        Client {
            acks: config.acks,
            session: Session::new(config, prng),
            workload,
            reader,
            table,
            asks: LiteMap::new(),
            next_ask: OperationId(0),
            next: None,
            said: Vec::new(),
        }
    }

    /// The client's number in the history.
    pub fn id(&self) -> ClientId {
        self.workload.brief().client
    }

    /// Takes one input (never an invocation), then invokes all operations that are due. The driver sends a tick to
    /// start it.
    pub fn step(&mut self, now: Instant, input: Input, out: &mut Vec<Output>, events: &mut Vec<Event>) {
        assert!(!matches!(input, Input::Ask { .. }), "a client invokes its own operations");
        self.session.step(now, input, &mut self.said);
        self.hear_session(out, events);
        loop {
            if let Some((serial, ask)) = self.next.take() {
                self.ask(now, serial, ask, out, events);
            } else if let Some((serial, ask)) = self.workload.next(now) {
                let asked = self.wire_ask(&ask);
                // A write without an acknowledgement shows nothing about the cluster.
                let pace = self.workload.pace().filter(|_| self.acks != Acks::None);
                events.push(Event::Invoked { serial, ask, pace });
                self.ask(now, serial, asked, out, events);
            } else {
                return;
            }
        }
    }

    fn ask(&mut self, now: Instant, serial: u64, ask: Invocation, out: &mut Vec<Output>, events: &mut Vec<Event>) {
        // Ids are never reused, so that the answer to an abandoned request is not taken for the answer to another one.
        let id = self.next_ask;
        self.next_ask = OperationId(id.0 + 1);
        self.asks.insert(id, serial);
        self.session.step(now, Input::Ask { id, ask }, &mut self.said);
        self.hear_session(out, events);
    }

    /// The latest time at which the driver must call [`Client::step`] with a tick.
    pub fn deadline(&self) -> Option<Instant> {
        self.session.deadline().into_iter().chain(self.workload.deadline()).min()
    }

    /// Turns the pace off: the client finishes its remaining operations, then reads the whole log once more if its work
    /// has an audit. Step the client afterwards.
    pub fn finish(&mut self) {
        self.workload.finish();
    }

    /// Lets a client that reads what is committed read the end of the log too.
    pub(crate) fn read_tails(&mut self) {
        self.workload.read_tails();
    }

    /// Lets the audit do without a read of the log's end. Call it just before [`Client::finish`].
    pub(crate) fn audit_without_tail(&mut self) {
        self.workload.audit_without_tail();
    }

    /// Whether all its operations have ended.
    pub fn is_done(&self) -> bool {
        self.workload.is_done()
    }

    /// The client's workload and its progress.
    pub fn workload(&self) -> &Workload {
        &self.workload
    }

    /// Handles the outputs of the session's last step.
    fn hear_session(&mut self, out: &mut Vec<Output>, events: &mut Vec<Event>) {
        let mut said = std::mem::take(&mut self.said);
        events.extend(self.session.take_unfair_refusal().map(|error| Event::RefusedUnfairly { error }));
        for output in said.drain(..) {
            match output {
                Output::Told { id, told: Completion::Snapshot { id: snapshot, file } } => {
                    let next = self.table.on_snapshot(snapshot, &file);
                    self.go_on(id, next, events);
                }
                Output::Told { id, told } => self.on_told(id, told, events),
                output => out.push(output),
            }
        }
        self.said = said;
    }

    fn on_told(&mut self, id: OperationId, told: Completion, events: &mut Vec<Event>) {
        let next = match self.session.take_below_start(id) {
            None => self.table.on_completion(&told),
            Some(start) if self.workload.brief().kind.is_about_keys() => Some(self.table.on_below_start(start)),
            Some(start) => {
                self.workload.skip_to(start.offset.0);
                Some(NextStep::End(Outcome::Failed))
            }
        };
        if let (Some(_), Completion::Fetched { from, batches, high_watermark: Some(high_watermark) }) = (&next, &told) {
            let (from, batches, high_watermark) = (*from, batches.clone(), *high_watermark);
            events.push(Event::Consumed { from, batches, high_watermark });
        }
        let next = next.unwrap_or_else(|| NextStep::End(self.outcome(told, events)));
        self.go_on(id, next, events);
    }

    /// Takes the next step of the operation whose request has ended.
    fn go_on(&mut self, id: OperationId, next: NextStep, events: &mut Vec<Event>) {
        let serial = self.asks.remove(&id).expect("invariant: only operations under way end");
        let outcome = match next {
            NextStep::Ask(ask) => return self.next = Some((serial, ask)),
            NextStep::End(outcome) => outcome,
        };
        self.workload.on_returned(serial, &outcome);
        events.push(Event::Returned { serial, outcome });
    }

    /// The outcome of an operation that takes a single request.
    fn outcome(&mut self, told: Completion, events: &mut Vec<Event>) -> Outcome {
        match told {
            Completion::Produced { base } => Outcome::Ok(history::Completion::Appended { offset: base.0 }),
            Completion::Tail { end } => Outcome::Ok(history::Completion::Tail { end: end.0 }),
            Completion::Start { .. } | Completion::Snapshot { .. } => unreachable!("no workload asks for {told:?}"),
            Completion::Fetched { from, batches, high_watermark } => {
                let read = self.reader.borrow_mut().read(from, &batches);
                if let Some(high_watermark) = high_watermark {
                    events.push(Event::Consumed { from, batches, high_watermark });
                }
                Outcome::Ok(read)
            }
            Completion::Unreadable { reason } => Outcome::Ok(history::Completion::Unreadable { reason }),
            // A workload reads only at offsets that it knows to exist, and the node has not said that it cleaned this one.
            Completion::Failed { error: errors::OFFSET_OUT_OF_RANGE } => {
                let reason = "an existing offset is out of range".to_owned();
                Outcome::Ok(history::Completion::Unreadable { reason })
            }
            Completion::Failed { .. } => Outcome::Failed,
            Completion::Open => Outcome::Open,
        }
    }

    fn wire_ask(&mut self, ask: &history::Invocation) -> Invocation {
        if let Some(first) = self.table.on_invocation(ask) {
            return first;
        }
        let encode = |&value: &u64| -> Bytes { values::encode(value, self.workload.brief().value_bytes) };
        match ask {
            history::Invocation::Append { values } => {
                Invocation::Produce { values: values.iter().map(encode).collect() }
            }
            history::Invocation::Read { from } => Invocation::Fetch { from: Offset(*from) },
            history::Invocation::Tail => Invocation::Tail,
            history::Invocation::Key(_) => unreachable!("the table starts all operations on keys"),
            history::Invocation::Authored { .. } => unreachable!("only a whole server has a workload of its own"),
        }
    }

    /// Its streams of random numbers, for the branches of a simulated run.
    pub(crate) fn random_numbers(&mut self) -> [&mut Prng; 2] {
        [&mut self.session.prng, &mut self.workload.prng]
    }
}

/// The workload has its own random stream, so that an additional retry does not change which operations it invokes.
const WORKLOAD_STREAM: u64 = 1;
