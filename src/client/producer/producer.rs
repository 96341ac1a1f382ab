//! The batches of a producer: sent in order, retried in order, ended once.
//!
//! The rules are those of [`session`](crate::client::session), but a batch has many records and up to five batches are
//! in flight. [`Producer::push`] only collects records. [`Producer::step`] sends batches, and [`Producer::next_ended`]
//! returns their results. After pushing, the driver steps with a tick only if [`Producer::is_due`] says so, not for
//! every record.
//!
//! **Idempotence.** A batch gets its sequence number with its first attempt, and every retry sends the same bytes. When
//! a batch ends without an acknowledgement, the producer stops using its id for new batches, waits until all batches
//! with that id have ended, and requests a new id.
//!
//! **Invariants**
//! - a batch ends at most once, and then leaves the queue;
//! - a batch is sent only after all earlier ones are sent, so a connection carries them in order;
//! - batches with a sequence number stand in the queue before those without.

use std::collections::VecDeque;
use std::time::Duration;

use bytes::Bytes;

use crate::client::cluster::Cluster;
use crate::client::connection_pool::{ConnectionPool, backoff};
use crate::client::invocation::Attempt;
use crate::client::link::{Answer, ClientIdentity, RequestPurpose};
use crate::client::message::{Hint, Request, Response};
use crate::client::outcome::{AttemptResult, outcome_of_produce};
use crate::client::producer::accumulator::Collected;
use crate::client::producer::{Accumulator, Acks, Counters, Ended, Fate, Idempotence, Refused, Run, Settings};
use crate::client::producer_identity::ProducerIdentity;
use crate::client::{Input, OperationId, Output};
use crate::ids::{Endpoint, Offset};
use crate::prng::Prng;
use crate::protocol::{ConnectionId, Software, errors};
use crate::record::{BatchWriter, ProducerStamp, Shape};
use crate::time::Instant;

/// A producer for one log.
#[derive(Clone, Debug)]
pub struct Producer {
    settings: Settings,
    prng: Prng,
    connections: ConnectionPool,
    accumulator: Accumulator,
    identity: ProducerIdentity,
    /// Closed batches that have not ended, in order.
    batches: VecDeque<Batch>,
    /// How many of them are sent and unanswered.
    sent: usize,
    /// When the last batch was sent.
    sent_at: Instant,
    serial: u64,
    is_flushing: bool,
    /// The time of the last step.
    stepped: Instant,
    ended: VecDeque<Ended>,
    counters: Counters,
    /// The error of the last Metadata answer, until [`Producer::take_refusal`] takes it.
    refusal: Option<i16>,
}

#[derive(Clone, Debug)]
struct Batch {
    serial: u64,
    content: Content,
    records: u32,
    created: Instant,
    first_record: u64,
    memory_bytes: usize,
    runs: Vec<Run>,
    attempt: Attempt,
    attempts: u32,
    is_in_doubt: bool,
    error: i16,
}

#[derive(Clone, Debug)]
enum Content {
    /// The batch was never sent.
    Records(BatchWriter),
    /// The batch was sent; every retry sends these bytes.
    Sealed { bytes: Bytes, crc: u32, stamp: Option<ProducerStamp> },
    /// A placeholder while the batch is being sealed.
    Taken,
}

impl Producer {
    /// The bootstrap endpoints, and those that brokers have named.
    pub(crate) fn known_endpoints(&self) -> &[Endpoint] {
        self.connections.cluster().endpoints()
    }

    /// A producer that has sent nothing yet.
    pub fn new(settings: Settings, mut prng: Prng) -> Producer {
        settings.validate();
        let turn = prng.below(settings.bootstrap.len() as u64) as usize;
        let first = i32::try_from(prng.below(1 << 31)).expect("invariant: below 2³¹");
        let identity = ClientIdentity::new(&settings.client_id, first);
        let cluster = Cluster::new(&settings.bootstrap, turn);
        let (timeout, connection) = (settings.request_timeout, settings.first_connection);
        Producer {
            connections: ConnectionPool::new(cluster, identity, &settings.topic, timeout, connection),
            accumulator: Accumulator::new(&settings),
            settings,
            prng,
            identity: ProducerIdentity::None,
            batches: VecDeque::new(),
            sent: 0,
            sent_at: Instant::ZERO,
            serial: 0,
            is_flushing: false,
            stepped: Instant::ZERO,
            ended: VecDeque::new(),
            counters: Counters::default(),
            refusal: None,
        }
    }

    /// The producer's settings.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The counters since the start.
    pub fn counters(&self) -> Counters {
        self.counters
    }

    /// The error of the last Metadata answer, if it had one. Each error is returned once.
    pub fn take_refusal(&mut self) -> Option<i16> {
        self.refusal.take()
    }

    /// See [`ConnectionPool::take_leaderless`].
    pub(crate) fn take_leaderless(&mut self, now: Instant) -> Option<ConnectionId> {
        // With `acks=0`, the pool does not know of the batches that a connection carries.
        if self.sent > 0 { None } else { self.connections.take_leaderless(now) }
    }

    /// Adds a record, whose value `fill` writes.
    pub fn push(&mut self, now: Instant, shape: &Shape<'_>, fill: impl FnMut(&mut [u8])) -> Result<(), Refused> {
        if let Some(full) = self.accumulator.push(now, shape, fill)? {
            self.enqueue(full);
        }
        Ok(())
    }

    /// Whether a step at this time would send records that were pushed since the last step.
    pub fn is_due(&self, now: Instant) -> bool {
        let is_open_due = || self.accumulator.open_since().is_some_and(|since| self.is_ripe(since, now));
        self.has_room() && (self.batches.len() > self.sent || is_open_due())
    }

    /// Whether the buffer may have no room for another batch.
    pub fn is_exhausted(&self) -> bool {
        self.accumulator.is_exhausted()
    }

    /// Ends the linger time: from here on, records are sent as soon as there is room.
    pub fn flush(&mut self) {
        self.is_flushing = true;
    }

    /// Whether everything pushed has ended and been reported.
    pub fn is_idle(&self) -> bool {
        self.batches.is_empty() && self.accumulator.open_since().is_none() && self.ended.is_empty()
    }

    /// Takes one input (never an invocation) and emits the resulting outputs. `now` never decreases.
    pub fn step(&mut self, now: Instant, input: Input, out: &mut Vec<Output>) {
        match input {
            Input::Ask { .. } => panic!("a producer takes records, not invocations"),
            Input::Opened { connection } => self.connections.on_opened(now, connection, out),
            Input::Frame { connection, frame } => self.on_frame(now, connection, &frame, out),
            Input::Closed { connection } => self.on_lost(now, connection),
            Input::Tick => {}
        }
        self.expire(now, out);
        self.wake(now);
        self.advance(now, out);
        self.stepped = now;
    }

    /// Ends the batches that were sent with `acks=0`. The driver calls this when the operating system has taken all
    /// bytes of the connection, since nothing more will ever be known of these batches.
    pub fn on_drained(&mut self) {
        if self.settings.acks == Acks::None {
            while self.batches.front().is_some_and(Batch::is_sent) {
                self.end(0, Fate::Acked { base: None });
            }
        }
    }

    /// Whether [`Producer::next_ended`] has a batch.
    pub fn has_ended(&self) -> bool {
        !self.ended.is_empty()
    }

    /// The next batch that has ended.
    pub fn next_ended(&mut self) -> Option<Ended> {
        self.ended.pop_front()
    }

    /// The latest time at which the driver must call [`Producer::step`] with a tick; `None` if only an input or a push
    /// can change something.
    pub fn deadline(&self) -> Option<Instant> {
        let oldest = self.batches.front().map(|batch| batch.created);
        let expiry = oldest.or(self.accumulator.open_since()).map(|since| since + self.settings.delivery_timeout);
        let lingered = self.accumulator.open_since().filter(|_| self.batches.len() == self.sent && self.has_room());
        // If the linger time is over and the batch is not sent, it waits for something else, such as a leader.
        let lingered = lingered.map(|since| since + self.settings.linger).filter(|&at| at > self.stepped);
        let resting = self.batches.iter().take(self.settings.in_flight_max).filter_map(|batch| match batch.attempt {
            Attempt::Resting(until) => Some(until),
            Attempt::Waiting | Attempt::Sent(_) => None,
        });
        self.connections
            .deadline()
            .into_iter()
            .chain(expiry)
            .chain(lingered)
            .chain(resting)
            .chain(self.identity.deadline())
            .chain(self.departure_deadline())
            .min()
    }

    fn on_frame(&mut self, now: Instant, connection: ConnectionId, frame: &Bytes, out: &mut Vec<Output>) {
        match self.connections.receive(now, connection, frame, out) {
            Ok(Some(Answer { call, response, .. })) => {
                self.on_response(now, self.connections.software(connection), call, response)
            }
            Ok(None) => {}
            Err(_) => self.hang_up(now, connection, out),
        }
    }

    fn hang_up(&mut self, now: Instant, connection: ConnectionId, out: &mut Vec<Output>) {
        out.push(Output::Close { connection });
        self.on_lost(now, connection);
    }

    fn on_lost(&mut self, now: Instant, connection: ConnectionId) {
        if !self.connections.has(connection) {
            return;
        }
        self.counters.disconnects += 1;
        let until = now + self.backoff();
        if self.connections.on_lost(connection, until).contains(&RequestPurpose::Identity) {
            self.identity = ProducerIdentity::Resting(until);
        }
        let is_on = |batch: &Batch| batch.attempt == Attempt::Sent(connection);
        let lost: Vec<u64> = self.batches.iter().filter(|batch| is_on(batch)).map(|batch| batch.serial).collect();
        for serial in lost {
            let index = self.position(serial).expect("invariant: a lost answer ends no other batch");
            self.on_doubt(now, index, errors::NETWORK_EXCEPTION);
        }
    }

    fn on_response(&mut self, now: Instant, software: Software, call: RequestPurpose, response: Response) {
        match (call, response) {
            (RequestPurpose::Refresh, Response::Metadata { error, brokers, leader, epoch }) => {
                self.refusal = Some(error).filter(|&error| error != 0);
                if !self.connections.on_metadata(error, brokers, leader, epoch) {
                    let at = now + self.backoff();
                    self.connections.search_again(at);
                }
            }
            (RequestPurpose::Identity, Response::InitProducerId { error, id, epoch }) => {
                let retry_at = || now + backoff(&mut self.prng, self.settings.retry_backoff);
                self.identity.on_response(error, id, epoch, retry_at);
            }
            (RequestPurpose::Operation(OperationId(serial)), Response::Produce { error, base, hint }) => {
                // The batch ran out of time and has ended, so its late answer changes nothing.
                if let Some(index) = self.position(serial) {
                    self.on_produced(now, index, (software, error), base, hint);
                }
            }
            (call, response) => unreachable!("invariant: {call:?} was sent as another API than {response:?}"),
        }
    }

    fn on_produced(&mut self, now: Instant, index: usize, answer: (Software, i16), base: i64, hint: Option<Hint>) {
        let is_idempotent = self.settings.idempotence == Idempotence::On;
        let (software, error) = answer;
        let certain = outcome_of_produce(software, error);
        match certain {
            AttemptResult::Ok => self.end(index, Fate::Acked { base: Offset::from_i64(base) }),
            // The batch is in the log, but the broker has forgotten where. (Kafka: a success without an offset.)
            AttemptResult::Open if error == errors::DUPLICATE_SEQUENCE_NUMBER && is_idempotent => {
                self.end(index, Fate::Acked { base: None })
            }
            // A leader that cannot commit may have lost its leadership. Unless it names the next leader, search for the
            // leader before sending anything to this node again.
            AttemptResult::Retry | AttemptResult::Open => {
                self.batches[index].is_in_doubt |= certain == AttemptResult::Open;
                let is_led = self.connections.follow(hint);
                if !is_led {
                    self.connections.doubt();
                }
                self.try_again(now, index, error, if is_led { Duration::ZERO } else { self.settings.retry_backoff });
            }
            // A batch that overtook its predecessor is refused, and is sent again once the predecessor is in the log.
            // The first batch in line has no predecessor, so the leader has lost something, or never had it.
            AttemptResult::Failed if error == errors::OUT_OF_ORDER_SEQUENCE_NUMBER && is_idempotent && index > 0 => {
                self.try_again(now, index, error, self.settings.retry_backoff);
            }
            AttemptResult::Failed => {
                self.set_attempt(index, Attempt::Waiting);
                self.batches[index].error = error;
                self.give_up(index);
            }
        }
    }

    /// The outcome of the last attempt is unknown.
    fn on_doubt(&mut self, now: Instant, index: usize, error: i16) {
        self.batches[index].is_in_doubt = true;
        self.try_again(now, index, error, self.settings.retry_backoff);
    }

    fn try_again(&mut self, now: Instant, index: usize, error: i16, rest: Duration) {
        self.batches[index].error = error;
        self.set_attempt(index, Attempt::Waiting);
        if self.batches[index].attempts > self.settings.retries {
            return self.give_up(index);
        }
        if !rest.is_zero() {
            let until = now + self.backoff();
            self.set_attempt(index, Attempt::Resting(until));
        }
    }

    /// Ends everything that has run out of time. Connections come first, because they decide which batches are in
    /// doubt.
    fn expire(&mut self, now: Instant, out: &mut Vec<Output>) {
        for connection in self.connections.late(now) {
            self.hang_up(now, connection, out);
        }
        if self.departure_deadline().is_some_and(|deadline| deadline <= now)
            && let Some(connection) = self.batches.iter().find_map(Batch::sent_on)
        {
            self.hang_up(now, connection, out);
        }
        let is_late = |since: Instant| since + self.settings.delivery_timeout <= now;
        if self.accumulator.open_since().is_some_and(is_late) {
            self.close_open();
        }
        while self.batches.front().is_some_and(|batch| batch.created + self.settings.delivery_timeout <= now) {
            self.give_up(0);
        }
    }

    /// With `acks=0`, the time until which the operating system must have taken all batches that were sent. Only this
    /// shows that a broker reads no more, because such requests have no deadline for an answer.
    fn departure_deadline(&self) -> Option<Instant> {
        let is_leaving = self.settings.acks == Acks::None && self.sent > 0;
        is_leaving.then(|| self.sent_at + self.settings.request_timeout)
    }

    fn wake(&mut self, now: Instant) {
        self.connections.wake(now);
        self.identity.wake(now);
        for batch in self.batches.iter_mut().take(self.settings.in_flight_max) {
            if matches!(batch.attempt, Attempt::Resting(until) if until <= now) {
                batch.attempt = Attempt::Waiting;
            }
        }
    }

    fn advance(&mut self, now: Instant, out: &mut Vec<Output>) {
        let is_open_ripe = self.accumulator.open_since().is_some_and(|since| self.is_ripe(since, now));
        if self.batches.len() == self.sent && !is_open_ripe || !self.has_room() {
            return;
        }
        let Some(connection) = self.connections.reach_leader(now, out) else { return };
        self.identify(now, out);
        let mut index = 0;
        while self.has_room() {
            if index == self.batches.len() {
                if !self.accumulator.open_since().is_some_and(|since| self.is_ripe(since, now)) {
                    return;
                }
                self.close_open();
            }
            let attempt = self.batches[index].attempt;
            match attempt {
                Attempt::Sent(_) => {}
                Attempt::Waiting if self.seal(index) => self.send(now, connection, index, out),
                Attempt::Waiting | Attempt::Resting(_) => return,
            }
            index += 1;
        }
    }

    /// Requests a producer id if a batch needs one and all batches with the old id have ended. Any node can assign one.
    fn identify(&mut self, now: Instant, out: &mut Vec<Output>) {
        let is_needed = self.settings.idempotence == Idempotence::On
            && self.identity == ProducerIdentity::None
            && self.batches.front().is_none_or(|batch| batch.stamp().is_none());
        if is_needed {
            let connection = *self.prng.pick(&self.connections.ready());
            let request = Request::InitProducerId;
            self.connections.request(now, connection, RequestPurpose::Identity, &request, Duration::ZERO, out);
            self.identity = ProducerIdentity::Asked;
        }
    }

    /// Gives a batch its sequence number and its header. Returns false while the producer id that it needs is missing.
    fn seal(&mut self, index: usize) -> bool {
        let batch = &mut self.batches[index];
        if !matches!(batch.content, Content::Records(_)) {
            return true;
        }
        let mut stamp = None;
        if self.settings.idempotence == Idempotence::On {
            stamp = self.identity.stamp(batch.records);
            if stamp.is_none() {
                return false;
            }
        }
        if let Content::Records(writer) = std::mem::replace(&mut batch.content, Content::Taken) {
            let (bytes, crc) = writer.seal(stamp);
            batch.content = Content::Sealed { bytes, crc, stamp };
        }
        true
    }

    fn send(&mut self, now: Instant, connection: ConnectionId, index: usize, out: &mut Vec<Output>) {
        self.set_attempt(index, Attempt::Sent(connection));
        self.sent_at = now;
        let batch = &mut self.batches[index];
        let Content::Sealed { bytes, .. } = &batch.content else { panic!("a batch is sealed before it is sent") };
        batch.attempts += 1;
        self.counters.requests += 1;
        self.counters.retries += u64::from(batch.attempts > 1);
        self.counters.batch_bytes += bytes.len() as u64;
        let request = Request::Produce {
            topic: self.connections.topic().clone(),
            records: bytes.clone(),
            timeout: self.settings.request_timeout,
            acks: self.settings.acks.code(),
        };
        let call = RequestPurpose::Operation(OperationId(batch.serial));
        self.connections.request(now, connection, call, &request, Duration::ZERO, out);
    }

    fn close_open(&mut self) {
        if let Some(open) = self.accumulator.take() {
            self.enqueue(open);
        }
    }

    fn enqueue(&mut self, collected: Collected) {
        let Collected { writer, runs, created, first_record, memory_bytes } = collected;
        self.batches.push_back(Batch {
            serial: self.serial,
            records: writer.count(),
            content: Content::Records(writer),
            created,
            first_record,
            memory_bytes,
            runs,
            attempt: Attempt::Waiting,
            attempts: 0,
            is_in_doubt: false,
            error: errors::REQUEST_TIMED_OUT,
        });
        self.serial += 1;
    }

    /// Ends a batch without another attempt: failed if every attempt was refused, open otherwise.
    fn give_up(&mut self, index: usize) {
        let batch = &self.batches[index];
        let error = batch.error;
        let is_open = batch.is_in_doubt || batch.is_sent();
        self.end(index, if is_open { Fate::Open { error } } else { Fate::Failed { error } });
    }

    /// Ends a batch. If it has a sequence number and was not acknowledged, the next number is unknown, and the producer
    /// id is given up.
    fn end(&mut self, index: usize, fate: Fate) {
        self.set_attempt(index, Attempt::Waiting);
        let batch = self.batches.remove(index).expect("invariant: only batches that are there end");
        let stamp = batch.stamp();
        if let Some(stamp) = stamp.filter(|_| !matches!(fate, Fate::Acked { .. })) {
            self.identity.give_up(stamp);
        }
        let (batch_bytes, crc, buffer) = match batch.content {
            Content::Records(writer) => (writer.size_bytes(), 0, None),
            Content::Sealed { bytes, crc, .. } => (bytes.len(), crc, Some(bytes)),
            Content::Taken => unreachable!("invariant: a batch is sealed in one go"),
        };
        self.accumulator.release(batch.memory_bytes, buffer);
        let Batch { first_record, records, attempts, runs, .. } = batch;
        self.ended.push_back(Ended { fate, first_record, records, batch_bytes, crc, stamp, attempts, runs });
    }

    fn set_attempt(&mut self, index: usize, attempt: Attempt) {
        let batch = &mut self.batches[index];
        self.sent -= usize::from(batch.is_sent());
        batch.attempt = attempt;
        self.sent += usize::from(batch.is_sent());
    }

    fn has_room(&self) -> bool {
        self.sent < self.settings.in_flight_max
    }

    /// Whether an open batch need not wait for more records.
    fn is_ripe(&self, since: Instant, now: Instant) -> bool {
        self.is_flushing || since + self.settings.linger <= now || self.accumulator.is_exhausted()
    }

    fn backoff(&mut self) -> Duration {
        backoff(&mut self.prng, self.settings.retry_backoff)
    }

    fn position(&self, serial: u64) -> Option<usize> {
        // The answer is nearly always for the first batch, and never for one far behind it.
        self.batches.iter().position(|batch| batch.serial == serial)
    }
}

impl Batch {
    fn is_sent(&self) -> bool {
        matches!(self.attempt, Attempt::Sent(_))
    }

    /// The connection of its request, if one is under way.
    fn sent_on(&self) -> Option<ConnectionId> {
        match self.attempt {
            Attempt::Sent(connection) => Some(connection),
            Attempt::Waiting | Attempt::Resting(_) => None,
        }
    }

    fn stamp(&self) -> Option<ProducerStamp> {
        match self.content {
            Content::Sealed { stamp, .. } => stamp,
            Content::Records(_) | Content::Taken => None,
        }
    }
}
