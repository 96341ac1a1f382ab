//! A session: finds the leader, sends operations in the right order, and ends each of them once.
//!
//! Everything happens in [`Session::step`]. It takes an input, ends the operations that have run out of time, and then
//! sends all that can be sent. It does not remember why it was called, so an additional tick changes nothing.
//!
//! **Idempotence** (KIP-98). A producer id numbers its records from 0. A batch gets its sequence number with its first
//! attempt and keeps it for every retry, so a broker that already has the batch recognises it. When a batch ends
//! without an acknowledgement, the next sequence number is unknown. The session then stops using the producer id for
//! new batches, waits until all batches with that id have ended, and requests a new id. (The Java client bumps the
//! epoch instead and renumbers; a new id needs no memory on the broker's side.)
//!
//! **Invariants**
//! - A batch is sent only after all earlier batches are sent, so a connection carries them in order.
//! - A session that is not idempotent never retries a batch whose outcome is unknown.
//! - After `step`, no deadline lies in the past: a driver that follows [`Session::deadline`] never spins.

use std::time::Duration;

use bytes::Bytes;

use crate::client::cluster::Cluster;
use crate::client::codec::Malformed;
use crate::client::connection_pool::{ConnectionPool, backoff};
use crate::client::invocation::{Attempt, Invocation, Operation};
use crate::client::link::{Answer, ClientIdentity, RequestPurpose};
use crate::client::message::{Hint, Request, Response};
use crate::client::outcome::{AttemptResult, outcome_of_produce, outcome_of_read};
use crate::client::producer::Acks;
use crate::client::producer_identity::ProducerIdentity;
use crate::client::snapshots::{Chunk, LogStart};
use crate::client::{Completion, Config, Delivery, Input, OperationId, Output, consume};
use crate::ids::Offset;
use crate::plant::Plant;
use crate::prng::Prng;
use crate::protocol::{ConnectionId, Software, errors};
use crate::time::{Instant, Timestamp};

/// A client of the log.
#[derive(Clone, Debug)]
pub struct Session {
    config: Config,
    pub(super) prng: Prng,
    connections: ConnectionPool,
    identity: ProducerIdentity,
    /// In the order of their invocation.
    operations: Vec<Operation>,
    /// The error with which a node refused something that it had to accept.
    unfair_refusal: Option<i16>,
    /// The last Fetch that failed because its offset is below this start.
    below_start: Option<(OperationId, LogStart)>,
}

impl Session {
    /// A session that has sent nothing yet. Its correlation ids start at a random number, so that the requests of two
    /// sessions are not mistaken for each other.
    pub fn new(config: Config, mut prng: Prng) -> Session {
        config.validate();
        let turn = prng.below(config.bootstrap.len() as u64) as usize;
        let first = i32::try_from(prng.below(1 << 31)).expect("invariant: below 2³¹");
        let cluster = Cluster::new(&config.bootstrap, turn);
        let identity = ClientIdentity::new(&config.client_id, first);
        let connections =
            ConnectionPool::new(cluster, identity, &config.topic, config.request_timeout, ConnectionId::FIRST_OUTBOUND);
        Session {
            connections,
            config,
            prng,
            identity: ProducerIdentity::None,
            operations: Vec::new(),
            unfair_refusal: None,
            below_start: None,
        }
    }

    /// Takes one input and emits the resulting outputs. `now` never decreases.
    pub fn step(&mut self, now: Instant, input: Input, out: &mut Vec<Output>) {
        match input {
            Input::Ask { id, ask } => self.on_ask(now, id, ask),
            Input::Opened { connection } => self.connections.on_opened(now, connection, out),
            Input::Frame { connection, frame } => self.on_frame(now, connection, &frame, out),
            Input::Closed { connection } => self.on_lost(now, connection, out),
            Input::Tick => {}
        }
        self.expire(now, out);
        self.wake(now);
        self.advance(now, out);
    }

    /// The start of the log, if this Fetch has failed in the last step because its offset is below it.
    pub(crate) fn take_below_start(&mut self, id: OperationId) -> Option<LogStart> {
        self.below_start.take_if(|(of, _)| *of == id).map(|(_, start)| start)
    }

    /// The latest time at which the driver must call [`Session::step`] with a tick; `None` if only an input can change
    /// something.
    pub fn deadline(&self) -> Option<Instant> {
        let operations = self.operations.iter().flat_map(|operation| match operation.attempt {
            Attempt::Resting(until) => [Some(operation.deadline), Some(until)],
            Attempt::Waiting | Attempt::Sent(_) => [Some(operation.deadline), None],
        });
        self.connections.deadline().into_iter().chain(operations.flatten()).chain(self.identity.deadline()).min()
    }

    /// The error with which a node has refused something that it had to accept, since the last call.
    ///
    /// A session is honest: it repeats no sequence number for another batch, and leaves none out. So an error that blames the
    /// client is wrong, and so is UNKNOWN_SERVER_ERROR. The only exception is a batch whose producer has given up an earlier one.
    pub fn take_unfair_refusal(&mut self) -> Option<i16> {
        self.unfair_refusal.take()
    }

    /// See [`ConnectionPool::take_leaderless`].
    pub(crate) fn take_leaderless(&mut self, now: Instant) -> Option<ConnectionId> {
        self.connections.take_leaderless(now)
    }

    /// The number of operations that have not ended.
    pub fn under_way(&self) -> usize {
        self.operations.len()
    }

    fn on_ask(&mut self, now: Instant, id: OperationId, ask: Invocation) {
        assert!(self.operations.iter().all(|operation| operation.id != id), "operation {id:?} is under way already");
        self.operations.push(Operation::new(id, ask, now + self.config.operation_timeout));
    }

    fn on_frame(&mut self, now: Instant, connection: ConnectionId, frame: &Bytes, out: &mut Vec<Output>) {
        let Answer { call, response, log_start } = match self.connections.receive(now, connection, frame, out) {
            Ok(Some(answer)) => answer,
            Ok(None) => return,
            Err(malformed) => return self.on_malformed(now, connection, &malformed, out),
        };
        if let (Some(start), RequestPurpose::Operation(id)) = (log_start, call)
            && let Some(index) = self.position(id)
            && matches!(self.operations[index].ask, Invocation::Fetch { from } if from < start.offset)
        {
            self.below_start = Some((id, start));
            return self.end(index, Completion::Failed { error: errors::OFFSET_OUT_OF_RANGE }, out);
        }
        self.on_response(now, self.connections.software(connection), call, response, out);
    }

    fn on_chunk(&mut self, now: Instant, index: usize, chunk: &Chunk, out: &mut Vec<Output>) {
        let operation = &mut self.operations[index];
        let (&Invocation::Snapshot { id }, Some(download)) = (&operation.ask, &mut operation.download) else {
            unreachable!("a snapshot was asked for")
        };
        let told = match chunk.error {
            // The leader's disk was too slow.
            errors::NONE if chunk.bytes.is_empty() => return self.rest(now, index),
            errors::NONE => match download.on_chunk(chunk) {
                // The timeout is for each chunk, because a snapshot may have any size.
                Ok(None) => {
                    (operation.attempt, operation.deadline) = (Attempt::Waiting, now + self.config.operation_timeout);
                    return;
                }
                Ok(Some(file)) => Completion::Snapshot { id, file },
                Err(reason) => Completion::Unreadable { reason },
            },
            // The leader has removed the snapshot, or is another one.
            errors::SNAPSHOT_NOT_FOUND => Completion::Failed { error: chunk.error },
            error => return self.on_read(now, index, error, None, || unreachable!("the read has an error"), out),
        };
        self.end(index, told, out);
    }

    /// Takes an invalid response. The operation it belongs to ends with this evidence: a retry would hide it.
    fn on_malformed(&mut self, now: Instant, connection: ConnectionId, what: &Malformed, out: &mut Vec<Output>) {
        if let Some(RequestPurpose::Operation(id)) = self.connections.oldest_call(connection)
            && let Some(index) = self.position(id)
        {
            self.end(index, Completion::Unreadable { reason: what.to_string() }, out);
        }
        self.hang_up(now, connection, out);
    }

    fn hang_up(&mut self, now: Instant, connection: ConnectionId, out: &mut Vec<Output>) {
        out.push(Output::Close { connection });
        self.on_lost(now, connection, out);
    }

    /// A connection is lost, and with it the answers that were due on it.
    fn on_lost(&mut self, now: Instant, connection: ConnectionId, out: &mut Vec<Output>) {
        if !self.connections.has(connection) {
            return;
        }
        let until = now + self.backoff();
        for call in self.connections.on_lost(connection, until) {
            match call {
                RequestPurpose::Negotiation | RequestPurpose::Refresh => {}
                RequestPurpose::Identity => self.identity = ProducerIdentity::Resting(until),
                RequestPurpose::Operation(id) => self.on_answer_lost(now, id, out),
            }
        }
    }

    fn on_answer_lost(&mut self, now: Instant, id: OperationId, out: &mut Vec<Output>) {
        let Some(index) = self.position(id) else { return };
        if self.operations[index].is_produce() && self.config.delivery == Delivery::AtMostOnce {
            return self.end(index, Completion::Open, out);
        }
        self.doubt(now, index);
    }

    /// The batch may be in the log. A broker that has it recognises it if the retry is identical.
    fn doubt(&mut self, now: Instant, index: usize) {
        self.operations[index].is_in_doubt = true;
        self.rest(now, index);
        if self.operations[index].is_produce() && self.config.plants.contains(Plant::RetriesAsSomebodyElse) {
            self.operations[index].batch = None;
            self.identity = ProducerIdentity::None;
        }
    }

    fn on_response(
        &mut self,
        now: Instant,
        software: Software,
        call: RequestPurpose,
        response: Response,
        out: &mut Vec<Output>,
    ) {
        match (call, response) {
            (RequestPurpose::Refresh, Response::Metadata { error, brokers, leader, epoch }) => {
                self.note_refusal(error);
                if !self.connections.on_metadata(error, brokers, leader, epoch) {
                    let at = now + self.backoff();
                    self.connections.search_again(at);
                }
            }
            (RequestPurpose::Identity, Response::InitProducerId { error, id, epoch }) => {
                self.note_refusal(error);
                let retry_at = || now + backoff(&mut self.prng, self.config.retry_backoff);
                self.identity.on_response(error, id, epoch, retry_at);
            }
            (RequestPurpose::Operation(id), response) => {
                // The operation ran out of time and has ended, so its late answer changes nothing.
                let Some(index) = self.position(id) else { return };
                match response {
                    Response::Produce { error, base, hint } => {
                        self.on_produced(now, index, (software, error), base, hint, out);
                    }
                    Response::Fetch { error, high_watermark, records, hint } => {
                        let Invocation::Fetch { from } = self.operations[index].ask else {
                            unreachable!("a Fetch was asked")
                        };
                        let read = || consume::read(from, &records, high_watermark);
                        self.on_read(now, index, error, hint, read, out);
                    }
                    Response::Tail { error, end } => {
                        match (&self.operations[index].ask, error, Offset::from_i64(end)) {
                            (Invocation::Earliest, errors::NONE, Some(start)) => {
                                self.end(index, Completion::Start { start }, out)
                            }
                            _ => self.on_read(now, index, error, None, || tail(end), out),
                        }
                    }
                    Response::FetchSnapshot(chunk) => self.on_chunk(now, index, &chunk, out),
                    other => unreachable!("no operation sends such a request: {other:?}"),
                }
            }
            (call, response) => unreachable!("invariant: {call:?} was sent as another API than {response:?}"),
        }
    }

    /// Remembers an error that an honest client must not get in answer to a request without side effects.
    fn note_refusal(&mut self, error: i16) {
        let blames = matches!(error, errors::UNKNOWN_SERVER_ERROR | errors::OFFSET_OUT_OF_RANGE);
        if blames || outcome_of_read(error) == AttemptResult::Failed {
            self.unfair_refusal = Some(error);
        }
    }

    fn on_produced(
        &mut self,
        now: Instant,
        index: usize,
        answer: (Software, i16),
        base: i64,
        hint: Option<Hint>,
        out: &mut Vec<Output>,
    ) {
        let is_idempotent = self.config.delivery == Delivery::ExactlyOnce;
        let (software, error) = answer;
        match outcome_of_produce(software, error) {
            AttemptResult::Ok => {
                // An acknowledgement without an offset does not prove where the batch is.
                let told = Offset::from_i64(base).map_or(Completion::Open, |base| Completion::Produced { base });
                self.end(index, told, out);
            }
            AttemptResult::Retry => self.on_refused(now, index, error, hint),
            // A batch that overtook its predecessor is refused, and is sent again once the predecessor is in the log.
            // The first batch in line has no predecessor, so the leader has lost something, or never had it.
            AttemptResult::Failed
                if error == errors::OUT_OF_ORDER_SEQUENCE_NUMBER && is_idempotent && !self.is_first_in_line(index) =>
            {
                self.operations[index].error = error;
                self.rest(now, index);
            }
            AttemptResult::Failed => {
                if self.operations[index].stamp().is_none_or(|stamp| self.identity.has_numbered(stamp)) {
                    self.unfair_refusal = Some(error);
                }
                self.operations[index].error = error;
                self.operations[index].attempt = Attempt::Waiting;
                let told = self.operations[index].given_up();
                self.end(index, told, out);
            }
            // A leader that cannot commit may have lost its leadership. Unless it names the next leader, search for the
            // leader before sending anything to this node again.
            AttemptResult::Open => {
                // Producers take this error for a success. A batch that no node can have appended is no duplicate.
                let is_false = error == errors::DUPLICATE_SEQUENCE_NUMBER && !self.operations[index].is_in_doubt;
                if error == errors::UNKNOWN_SERVER_ERROR || is_false {
                    self.unfair_refusal = Some(error);
                }
                if !self.connections.follow(hint) {
                    self.connections.doubt();
                }
                match is_idempotent && error != errors::DUPLICATE_SEQUENCE_NUMBER {
                    true => self.doubt(now, index),
                    false => self.end(index, Completion::Open, out),
                }
            }
        }
    }

    fn on_read(
        &mut self,
        now: Instant,
        index: usize,
        error: i16,
        hint: Option<Hint>,
        read: impl FnOnce() -> Completion,
        out: &mut Vec<Output>,
    ) {
        self.note_refusal(error);
        match outcome_of_read(error) {
            AttemptResult::Ok => self.end(index, read(), out),
            AttemptResult::Retry => self.on_refused(now, index, error, hint),
            AttemptResult::Failed => self.end(index, Completion::Failed { error }, out),
            AttemptResult::Open => unreachable!("a read changes nothing, so it is never open"),
        }
    }

    /// The node refused the operation: send it to the leader that the refusal names, or search for the leader and retry
    /// later.
    fn on_refused(&mut self, now: Instant, index: usize, error: i16, hint: Option<Hint>) {
        self.operations[index].error = error;
        if self.config.reads_anywhere && !self.operations[index].is_produce() && !self.operations[index].is_for_leader {
            self.operations[index].is_for_leader = true;
            self.operations[index].attempt = Attempt::Waiting;
            return;
        }
        if self.connections.follow(hint) {
            self.operations[index].attempt = Attempt::Waiting;
            return;
        }
        self.connections.doubt();
        self.rest(now, index);
    }

    /// Ends everything that has run out of time. Connections come first, because they decide which operations are in
    /// doubt.
    fn expire(&mut self, now: Instant, out: &mut Vec<Output>) {
        for connection in self.connections.late(now) {
            self.hang_up(now, connection, out);
        }
        while let Some(index) = self.operations.iter().position(|operation| operation.deadline <= now) {
            let told = self.operations[index].given_up();
            self.end(index, told, out);
        }
    }

    /// Ends the waits that are over.
    fn wake(&mut self, now: Instant) {
        self.connections.wake(now);
        self.identity.wake(now);
        for operation in &mut self.operations {
            if matches!(operation.attempt, Attempt::Resting(until) if until <= now) {
                operation.attempt = Attempt::Waiting;
            }
        }
    }

    /// Sends everything that can be sent.
    fn advance(&mut self, now: Instant, out: &mut Vec<Output>) {
        // The search for the leader goes on while operations wait for their retry.
        if self.operations.iter().all(Operation::is_sent) {
            return;
        }
        if let Some(connection) = self.connections.reach_leader(now, out) {
            self.identify(now, out);
            self.send_operations(now, connection, out);
            self.end_unacknowledged(out);
        }
    }

    /// With `acks=0` no answer comes, so the outcome of a batch that was sent stays open.
    fn end_unacknowledged(&mut self, out: &mut Vec<Output>) {
        let is_over = |operation: &Operation| operation.is_produce() && operation.is_sent();
        while self.config.acks == Acks::None
            && let Some(index) = self.operations.iter().position(is_over)
        {
            self.end(index, Completion::Open, out);
        }
    }

    /// Requests a producer id if a batch needs one and all batches with the old id have ended. Any node can assign one.
    fn identify(&mut self, now: Instant, out: &mut Vec<Output>) {
        let is_needed = self.config.delivery == Delivery::ExactlyOnce
            && self.identity == ProducerIdentity::None
            && self.operations.iter().all(|operation| operation.stamp().is_none())
            && self.operations.iter().any(Operation::is_produce);
        if !is_needed {
            return;
        }
        let connection = *self.prng.pick(&self.connections.ready());
        self.send(now, connection, RequestPurpose::Identity, &Request::InitProducerId, out);
        self.identity = ProducerIdentity::Asked;
    }

    fn send_operations(&mut self, now: Instant, connection: ConnectionId, out: &mut Vec<Output>) {
        let sent = self.operations.iter().filter(|operation| operation.is_produce() && operation.is_sent()).count();
        let mut room = self.config.produce_in_flight_max.saturating_sub(sent);
        let mut is_blocked = false;
        for index in 0..self.operations.len() {
            let operation = &self.operations[index];
            if operation.is_sent() {
                continue;
            }
            let is_produce = operation.is_produce();
            let is_waiting = operation.attempt == Attempt::Waiting;
            if is_produce && (is_blocked || room == 0 || !is_waiting || !self.seal(now, index)) {
                is_blocked = true;
                continue;
            }
            if is_waiting {
                room -= usize::from(is_produce);
                let anywhere = self.reader_of(now, index, out);
                self.send_operation(now, anywhere.unwrap_or(connection), index, out);
            }
        }
    }

    /// The connection for an operation that need not go to the leader.
    fn reader_of(&mut self, now: Instant, index: usize, out: &mut Vec<Output>) -> Option<ConnectionId> {
        let operation = &self.operations[index];
        let reads_records = matches!(operation.ask, Invocation::Fetch { .. } | Invocation::Tail);
        let is_free = self.config.reads_anywhere && reads_records && !operation.is_for_leader;
        let is_elsewhere = is_free && self.prng.chance(1, 2);
        is_elsewhere.then(|| self.connections.reach_any(now, &mut self.prng, out)).flatten()
    }

    /// Encodes the batch of a Produce, unless that is done. Returns false while the producer id that it needs is
    /// missing.
    fn seal(&mut self, now: Instant, index: usize) -> bool {
        if self.operations[index].batch.is_some() {
            return true;
        }
        let mut stamp = None;
        if self.config.delivery == Delivery::ExactlyOnce {
            let Invocation::Produce { values } = &self.operations[index].ask else {
                unreachable!("a Produce is sealed")
            };
            let count = u32::try_from(values.len()).expect("invariant: a batch has fewer than 2³¹ records");
            stamp = self.identity.stamp(count);
            if stamp.is_none() {
                return false;
            }
        }
        let millis = i64::try_from(now.since(Instant::ZERO).as_millis()).unwrap_or(i64::MAX);
        let timestamp = Timestamp(self.config.wall_origin.0.saturating_add(millis));
        self.operations[index].seal(timestamp, self.config.compression, stamp);
        true
    }

    fn send_operation(&mut self, now: Instant, connection: ConnectionId, index: usize, out: &mut Vec<Output>) {
        let operation = &mut self.operations[index];
        operation.attempt = Attempt::Sent(connection);
        let (topic, leader_epoch) = (self.connections.topic().clone(), self.connections.cluster().epoch());
        let call = RequestPurpose::Operation(operation.id);
        let request = match &operation.ask {
            Invocation::Produce { .. } => {
                let batch = operation.batch.as_ref().expect("invariant: a Produce is sealed before it is sent");
                // The broker's timeout ends before ours, so that it can answer before we close the connection.
                let timeout = self.config.request_timeout / 4 * 3;
                Request::Produce { topic, records: batch.bytes.clone(), timeout, acks: self.config.acks.code() }
            }
            Invocation::Fetch { from } => {
                let (wait_max, bytes_max) = (self.config.fetch_wait_max, self.config.fetch_bytes_max);
                Request::Fetch { topic, leader_epoch, from: *from, wait_max, bytes_max }
            }
            Invocation::Tail => Request::Tail { topic, leader_epoch },
            Invocation::Earliest => Request::Earliest { topic, leader_epoch },
            &Invocation::Snapshot { id } => {
                let position = operation.download.get_or_insert_default().next_position(connection, leader_epoch);
                Request::FetchSnapshot { topic, leader_epoch, id, position, bytes_max: self.config.fetch_bytes_max }
            }
        };
        self.send(now, connection, call, &request, out);
    }

    fn send(
        &mut self,
        now: Instant,
        connection: ConnectionId,
        call: RequestPurpose,
        request: &Request,
        out: &mut Vec<Output>,
    ) {
        let held = match request {
            Request::Fetch { wait_max, .. } => *wait_max,
            _ => Duration::ZERO,
        };
        self.connections.request(now, connection, call, request, held, out);
    }

    /// Ends an operation. If its batch has a sequence number and was not acknowledged, the next number is unknown, and
    /// the producer id is given up.
    fn end(&mut self, index: usize, told: Completion, out: &mut Vec<Output>) {
        let operation = self.operations.remove(index);
        let is_acknowledged = matches!(told, Completion::Produced { .. });
        if let Some(stamp) = operation.stamp().filter(|_| !is_acknowledged) {
            self.identity.give_up(stamp);
        }
        out.push(Output::Told { id: operation.id, told });
    }

    fn rest(&mut self, now: Instant, index: usize) {
        self.operations[index].attempt = Attempt::Resting(now + self.backoff());
    }

    fn backoff(&mut self) -> Duration {
        backoff(&mut self.prng, self.config.retry_backoff)
    }

    fn position(&self, id: OperationId) -> Option<usize> {
        self.operations.iter().position(|operation| operation.id == id)
    }

    fn is_first_in_line(&self, index: usize) -> bool {
        self.operations.iter().position(Operation::is_produce) == Some(index)
    }
}

fn tail(end: i64) -> Completion {
    match Offset::from_i64(end) {
        Some(end) => Completion::Tail { end },
        None => Completion::Unreadable { reason: format!("the log ends at {end}") },
    }
}
