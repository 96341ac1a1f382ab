//! The clients of a whole server. Each has one operation at a time, and stops when the faults are over.
//!
//! They contend for the newest few keys, and keep opening new ones. With fixed keys, the next put would hide a lost write.
//! They delete a key at most once, so that the judge can tell which delete a watch sees.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;
use std::time::Duration;

use crate::client::{ClientWork, Reads};
use crate::history::availability::Pace;
use crate::history::key::{Command, KeyOperation};
use crate::history::operation::Outcome;
use crate::history::value;
use crate::prng::Prng;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::server_calls::Reply;
use crate::sim::cluster::adapter_nodes::server_calls::Caller;
use crate::sim::cluster::{Answer, Cluster, NodeEvent};
use crate::sim::drivers::operator::Operator;
use crate::sim::drivers::workload::servers::audit::Audit;
use crate::sim::drivers::workload::{Check, Workload};
use crate::sim::scheduled::Timer;
use crate::time::Instant;

/// All clients of the workload.
#[derive(Debug)]
pub(crate) struct KeyClients {
    clients: Vec<KeyClient>,
    /// By key: the last value that any client has seen.
    keys: Vec<Option<u64>>,
    /// The keys for which a delete was invoked.
    deleted: BTreeSet<u32>,
    /// The operator takes its draws from the same sequence.
    draws: Rc<RefCell<Prng>>,
    audit: Audit,
}

#[derive(Debug)]
struct KeyClient {
    work: ClientWork,
    invoked: u32,
    /// The operation under way, and since when.
    asked: Option<(KeyOperation, Instant)>,
    /// The node of its last operation, unless that has failed.
    node: Option<HostId>,
}

impl Workload for KeyClients {
    fn start(&mut self, cluster: &mut Cluster<'_>) {
        (0..self.clients.len() as u32).for_each(|client| cluster.set_timer(Instant::ZERO, Timer::Client(client)));
    }

    fn on_timer(&mut self, cluster: &mut Cluster<'_>, client: usize) {
        self.invoke(cluster, client);
    }

    fn on_answer(&mut self, cluster: &mut Cluster<'_>, answer: Answer<'_>) {
        match answer {
            Answer::OfServer { caller: Caller::Client(client), reply, .. } => {
                self.on_operation_ended(cluster, client, &reply)
            }
            Answer::OfServer { caller: Caller::SetUp, reply, .. } => self.audit.set_up.on_ended(cluster, &reply),
            Answer::OfServer { caller: Caller::AuditWrite, reply, .. } => self.audit.on_write_ended(cluster, &reply),
            Answer::OfServer { caller: Caller::AuditGet { key }, from, reply } => {
                self.audit.on_get_ended(key, from, reply)
            }
            _ => {}
        }
    }

    fn on_node_event(&mut self, host: HostId, event: NodeEvent<'_>) {
        if !matches!(event, NodeEvent::Watched { key } if key != self.last_key()) {
            self.audit.end_wait_for_watch(host);
        }
    }

    fn check(&mut self, cluster: &mut Cluster<'_>, operator: Option<&Operator>) -> Check {
        let (last_key, patience) = (self.last_key(), patience_with_servers(cluster));
        self.audit.set_up.advance(cluster, &mut self.draws.borrow_mut());
        self.audit.advance(cluster, operator, last_key, patience)
    }

    fn patience(&self, plan: &Plan) -> Duration {
        patience_in(plan)
    }
}

impl KeyClient {
    /// Its plan after an invocation. About half of the operations of a client that reads are writes.
    fn pace(&self, now: Instant) -> Pace {
        let interval = self.work.pace.unwrap_or_default().max(PAUSE_MIN);
        let write_interval = if self.work.reads == Reads::None { interval } else { interval * 2 };
        let pace = Pace::of_pauses(now, interval, write_interval);
        Pace { next_due: pace.next_due.filter(|_| !self.is_exhausted()), ..pace }
    }

    fn is_exhausted(&self) -> bool {
        self.work.operations.is_some_and(|most| u64::from(self.invoked) >= most)
    }
}

impl KeyClients {
    /// Clients with this work, which have done nothing yet.
    pub fn new(work: impl Iterator<Item = ClientWork>, draws: Rc<RefCell<Prng>>) -> KeyClients {
        let clients = work.map(|work| KeyClient { work, invoked: 0, asked: None, node: None }).collect();
        KeyClients { clients, keys: Vec::new(), deleted: BTreeSet::new(), draws, audit: Audit::default() }
    }

    /// The key behind those of the clients, for the audit's put.
    fn last_key(&self) -> u32 {
        self.keys.len() as u32
    }

    fn draw(&mut self, cluster: &Cluster<'_>, client: usize) -> KeyOperation {
        let KeyClient { work, invoked, .. } = self.clients[client];
        let mut draws = self.draws.borrow_mut();
        let (value, keys) = (value::number(work.client, invoked), self.keys.len() as u64);
        // While no write succeeds, new keys would only make the audit longer.
        let is_used = self.keys.iter().rev().take(CONTENDED_KEYS as usize).any(Option::is_some);
        if keys == 0 || is_used && draws.chance(1, 3) {
            self.keys.push(None);
            return Command::Put { value }.on(keys as u32);
        }
        let key = draws.range(keys.saturating_sub(CONTENDED_KEYS)..keys) as u32;
        // Every node applies a delete, and shows it to its watch.
        let has_deletes = cluster.roster().members().all(|node| cluster.cores().has_feature(node, Feature::Deletes));
        if has_deletes && draws.chance(1, 8) && self.deleted.insert(key) {
            return Command::Delete.on(key);
        }
        match draws.below(if work.reads == Reads::None { 4 } else { 8 }) {
            0..2 => Command::Put { value }.on(key),
            2..4 => Command::Cas { from: self.keys[key as usize], to: value }.on(key),
            4..7 => Command::Get.on(key),
            _ => Command::Get.on(draws.below(keys) as u32),
        }
    }

    /// Invokes the client's next operation.
    fn invoke(&mut self, cluster: &mut Cluster<'_>, client: usize) {
        let (now, is_over) = (cluster.now(), cluster.is_healed());
        let KeyClient { work, invoked, node, .. } = self.clients[client];
        if is_over || self.clients[client].is_exhausted() {
            return;
        }
        if !self.audit.set_up.advance(cluster, &mut self.draws.borrow_mut()) {
            return self.schedule(cluster, client, now);
        }
        let same = node.filter(|_| self.draws.borrow_mut().chance(2, 3));
        let any_ready =
            |among: &mut dyn Iterator<Item = HostId>| cluster.servers().any_ready(among, &mut self.draws.borrow_mut());
        let Some(to) = any_ready(&mut same.into_iter()).or_else(|| any_ready(&mut cluster.roster().members())) else {
            return self.schedule(cluster, client, now);
        };
        let ask = self.draw(cluster, client);
        let request = cluster.servers().request(ask);
        self.clients[client] = KeyClient { work, invoked: invoked + 1, asked: Some((ask, now)), node: Some(to) };
        cluster.operation_invoked(client, SERIAL, ask.into());
        cluster.monitor_mut().measure_last_operation(self.clients[client].pace(now));
        cluster.call(Caller::Client(client), to, request);
    }

    fn on_operation_ended(&mut self, cluster: &mut Cluster<'_>, client: usize, reply: &Reply) {
        let (KeyOperation { key, command }, since) =
            self.clients[client].asked.take().expect("invariant: a call ends once");
        let outcome = outcome(command, reply);
        match &outcome {
            Outcome::Ok(told) => {
                let written = command.writes().filter(|_| !command.is_refused_by(told));
                self.keys[key as usize] = written.or(told.found()).flatten();
            }
            Outcome::Failed | Outcome::Open => self.clients[client].node = None,
        }
        cluster.operation_returned(client, SERIAL, outcome);
        self.schedule(cluster, client, since);
    }

    /// The pace counts from the last invocation.
    fn schedule(&mut self, cluster: &mut Cluster<'_>, client: usize, since: Instant) {
        let pace = self.clients[client].work.pace.unwrap_or_default().as_nanos() as u64;
        let at = since + Duration::from_nanos(self.draws.borrow_mut().below(2 * pace + 1));
        cluster.set_timer(at.max(cluster.now() + PAUSE_MIN), Timer::Client(client as u32));
    }
}

pub(super) fn patience_in(plan: &Plan) -> Duration {
    PATIENCE + plan.settings.election_timeout * ELECTIONS_WAITED
}

/// The wait for progress. The fixed timeouts of a server pass faster if its clock does.
pub(crate) fn patience_with_servers(cluster: &Cluster<'_>) -> Duration {
    cluster.cores().paced(cluster.plan(), PATIENCE) + cluster.plan().settings.election_timeout * ELECTIONS_WAITED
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

/// The wait for progress, besides that for elections. Servers have fixed timeouts, and Go's TCP keep-alive alone may take 30 seconds.
const PATIENCE: Duration = Duration::from_secs(60);
const ELECTIONS_WAITED: u32 = 20;
