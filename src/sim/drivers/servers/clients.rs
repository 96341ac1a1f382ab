//! The clients of a whole server. Each has one operation at a time, and stops when the faults are over.
//!
//! They contend for the newest few keys, and keep opening new ones. With fixed keys, the next put would hide a lost write.

use std::time::Duration;

use crate::client::{ClientWork, Reads};
use crate::history::key::{Command, KeyOperation};
use crate::history::operation::Outcome;
use crate::history::value;
use crate::sim::HostId;
use crate::sim::drivers::servers::Servers;
use crate::sim::drivers::servers::calls::{Caller, Reply};
use crate::sim::world::{ScheduledEvent, World};
use crate::time::Instant;

#[derive(Debug)]
pub(super) struct KeyClient {
    pub work: ClientWork,
    invoked: u32,
    /// The operation under way, and since when.
    asked: Option<(KeyOperation, Instant)>,
    /// The node of its last operation, unless that has failed.
    node: Option<HostId>,
}

impl KeyClient {
    pub(super) fn new(work: ClientWork) -> KeyClient {
        KeyClient { work, invoked: 0, asked: None, node: None }
    }
}

impl Servers {
    /// The key behind those of the clients, for the audit's put.
    pub(super) fn last_key(&self) -> u32 {
        self.keys.len() as u32
    }

    fn draw(&mut self, client: usize) -> KeyOperation {
        let KeyClient { work, invoked, .. } = self.clients[client];
        let (value, keys) = (value::number(work.client, invoked), self.keys.len() as u64);
        // While no write succeeds, new keys would only make the audit longer.
        let is_used = self.keys.iter().rev().take(CONTENDED_KEYS as usize).any(Option::is_some);
        if keys == 0 || is_used && self.prng.chance(1, 3) {
            self.keys.push(None);
            return Command::Put { value }.on(keys as u32);
        }
        let key = self.prng.range(keys.saturating_sub(CONTENDED_KEYS)..keys) as u32;
        match self.prng.below(if work.reads == Reads::None { 4 } else { 8 }) {
            0..2 => Command::Put { value }.on(key),
            2..4 => Command::Cas { from: self.keys[key as usize], to: value }.on(key),
            4..7 => Command::Get.on(key),
            _ => Command::Get.on(self.prng.below(keys) as u32),
        }
    }
}

impl World<'_> {
    /// Invokes the client's next operation.
    pub(crate) fn key_client_acts(&mut self, client: usize) {
        let (now, is_over, nodes) = (self.now, self.ending.settle.has_begun(), self.roster.nodes());
        let servers = self.servers();
        let KeyClient { work, invoked, node, .. } = servers.clients[client];
        if is_over || work.operations.is_some_and(|most| u64::from(invoked) >= most) {
            return;
        }
        let same = node.filter(|_| servers.prng.chance(2, 3));
        let Some(to) = servers.any_ready(same).or_else(|| servers.any_ready(nodes)) else {
            return self.schedule_key_client(client, now);
        };
        let ask = servers.draw(client);
        let request = servers.request(ask);
        servers.clients[client] = KeyClient { work, invoked: invoked + 1, asked: Some((ask, now)), node: Some(to) };
        self.operation_invoked(client, SERIAL, ask.into());
        self.call(Caller::Client(client), to, request);
    }

    pub(super) fn on_operation_ended(&mut self, client: usize, reply: &Reply) {
        let servers = self.servers();
        let (KeyOperation { key, command }, since) =
            servers.clients[client].asked.take().expect("invariant: a call ends once");
        let outcome = outcome(command, reply);
        match &outcome {
            Outcome::Ok(told) => {
                let written = command.writes().filter(|_| !command.is_refused_by(told));
                servers.keys[key as usize] = written.or(told.found()).flatten();
            }
            Outcome::Failed | Outcome::Open => servers.clients[client].node = None,
        }
        self.operation_returned(client, SERIAL, outcome);
        self.schedule_key_client(client, since);
    }

    /// The pace counts from the last invocation.
    fn schedule_key_client(&mut self, client: usize, since: Instant) {
        let servers = self.servers();
        let pace = servers.clients[client].work.pace.unwrap_or_default().as_nanos() as u64;
        let at = since + Duration::from_nanos(servers.prng.below(2 * pace + 1));
        self.queue.push(at.max(self.now + PAUSE_MIN), ScheduledEvent::ClientTimer { client: client as u32 });
    }
}

pub(super) fn outcome(command: Command, reply: &Reply) -> Outcome {
    match reply {
        Reply::Done => Outcome::Ok(command.completion(None)),
        Reply::Found(found) => Outcome::Ok(command.completion(*found)),
        Reply::Unknown(_) if command.writes().is_some() => Outcome::Open,
        Reply::Unknown(_) | Reply::Refused(_) => Outcome::Failed,
    }
}

/// A client has one operation at a time, so one serial suffices.
pub(super) const SERIAL: u64 = 0;

const CONTENDED_KEYS: u64 = 3;

/// Between an answer and the client's next operation. An answer may take no time.
const PAUSE_MIN: Duration = Duration::from_micros(100);
