//! The clients of a whole server. Each has one operation at a time, and stops when the faults are over.
//!
//! They contend for the newest few keys, and keep opening new ones. With fixed keys, the next put would hide a lost write.

use std::time::Duration;

use crate::client::{ClientWork, Event, Reads};
use crate::history::{Completion, Invocation, NO_OFFSET, Outcome, value};
use crate::sim::HostId;
use crate::sim::servers::Servers;
use crate::sim::servers::calls::{Caller, Reply};
use crate::sim::world::{ScheduledEvent, World};
use crate::time::Instant;

#[derive(Debug)]
pub(super) struct KeyClient {
    pub work: ClientWork,
    invoked: u32,
    /// The operation under way, and since when.
    asked: Option<(Invocation, Instant)>,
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

    fn draw(&mut self, client: usize) -> Invocation {
        let KeyClient { work, invoked, .. } = self.clients[client];
        let (value, keys) = (value::number(work.client, invoked), self.keys.len() as u64);
        // While no write succeeds, new keys would only make the audit longer.
        let is_used = self.keys.iter().rev().take(CONTENDED_KEYS as usize).any(Option::is_some);
        if keys == 0 || is_used && self.prng.chance(1, 3) {
            self.keys.push(None);
            return Invocation::Put { key: keys as u32, value };
        }
        let key = self.prng.range(keys.saturating_sub(CONTENDED_KEYS)..keys) as u32;
        match self.prng.below(if work.reads == Reads::None { 4 } else { 8 }) {
            0..2 => Invocation::Put { key, value },
            2..4 => Invocation::Cas { key, from: self.keys[key as usize], to: value },
            4..7 => Invocation::Get { key },
            _ => Invocation::Get { key: self.prng.below(keys) as u32 },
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
        let request = servers.request(&ask);
        servers.clients[client] =
            KeyClient { work, invoked: invoked + 1, asked: Some((ask.clone(), now)), node: Some(to) };
        self.client_event(client, Event::Invoked { serial: SERIAL, ask });
        self.call(Caller::Client(client), to, request);
    }

    pub(super) fn on_operation_ended(&mut self, client: usize, reply: &Reply) {
        let servers = self.servers();
        let (ask, since) = servers.clients[client].asked.take().expect("invariant: a call ends once");
        match (&ask, reply) {
            (&Invocation::Put { key, value }, Reply::Done) => servers.keys[key as usize] = Some(value),
            (&Invocation::Cas { key, from, to }, &Reply::Found(found)) if found == from => {
                servers.keys[key as usize] = Some(to)
            }
            (&Invocation::Cas { key, .. } | &Invocation::Get { key }, &Reply::Found(found)) => {
                servers.keys[key as usize] = found
            }
            _ => servers.clients[client].node = None,
        }
        self.client_event(client, Event::Returned { serial: SERIAL, outcome: outcome(&ask, reply) });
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

pub(super) fn outcome(ask: &Invocation, reply: &Reply) -> Outcome {
    match (ask, reply) {
        (_, Reply::Done) => Outcome::Ok(Completion::Put { offset: NO_OFFSET }),
        (Invocation::Get { .. }, &Reply::Found(value)) => Outcome::Ok(Completion::Got { value }),
        (_, &Reply::Found(found)) => Outcome::Ok(Completion::Compared { offset: NO_OFFSET, found }),
        (Invocation::Get { .. }, _) | (_, Reply::Refused(_)) => Outcome::Failed,
        (_, Reply::Unknown(_)) => Outcome::Open,
    }
}

/// A client has one operation at a time, so one serial suffices.
pub(super) const SERIAL: u64 = 0;

const CONTENDED_KEYS: u64 = 3;

/// Between an answer and the client's next operation. An answer may take no time.
const PAUSE_MIN: Duration = Duration::from_micros(100);
