//! The last phase of a run with whole servers. It waits until all members are ready, puts one more key, reads all keys on all
//! members, and ends with a compare-and-set.
//!
//! Each stage is repeated until it succeeds, because a replica may lag and an unanswered write may still arrive. The judge is shown a
//! failure only after [`PATIENCE`] without progress. The gets are many at a time, and stay out of the history.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use crate::check::server_event::ServerEvent;
use crate::history::key::Command;
use crate::history::{ClientId, value};
use crate::sim::HostId;
use crate::sim::drivers::servers::calls::{Caller, Reply, Request};
use crate::sim::drivers::servers::clients::{SERIAL, outcome};
use crate::sim::foreign::features::Feature;
use crate::sim::world::World;
use crate::time::Instant;

#[derive(Debug, Default)]
pub(super) struct Audit {
    stage: Stage,
    progressed_at: Instant,
    /// The earliest time of the next attempt.
    next_at: Instant,
    /// The end of the last attempt to write.
    write: Option<Reply>,
    /// The keys on which the members do not agree yet, with the replies of the last attempt.
    keys: BTreeMap<u32, BTreeMap<HostId, Reply>>,
    /// The members whose watch must still see the put.
    watches: BTreeSet<HostId>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Stage {
    /// The clients and the operator finish.
    #[default]
    Members,
    Put,
    /// A linearizable get of that key.
    Get,
    /// The same key in each replica.
    CatchUp,
    AllKeys,
    Watches,
    /// On a further key.
    Cas,
}

impl Audit {
    pub(super) fn on_get_ended(&mut self, key: u32, node: HostId, reply: Reply) {
        self.keys.entry(key).or_default().insert(node, reply);
    }

    pub(super) fn end_wait_for_watch(&mut self, node: HostId) {
        self.watches.remove(&node);
    }
}

impl World<'_> {
    /// Ends the present stage, repeats its requests, or gives up.
    pub(crate) fn advance_audit(&mut self) {
        let (now, began) = (self.now, self.ending.settle.for_judge().map_or(self.now, |settle| settle.began));
        let (answered, election_timeout) = (self.clients.answered(), self.plan.settings.election_timeout);
        let servers = self.servers();
        if !servers.calls.is_empty() {
            return;
        }
        let waited = now.since(servers.audit.progressed_at.max(began).max(answered));
        let is_due = now >= servers.audit.next_at;
        let has_agreed = self.close_agreed_keys(waited);
        let is_done = self.stage_is_done();
        if is_done {
            self.begin_next_stage();
        }
        if has_agreed || is_done {
            let audit = &mut self.servers().audit;
            (audit.progressed_at, audit.next_at) = (now, now);
        } else if waited > PATIENCE + election_timeout * ELECTIONS_WAITED {
            self.show_obstacle(Duration::from_secs(waited.as_secs()));
            self.end_run();
        } else if is_due && self.unready_member().is_none() {
            self.servers().audit.next_at = now + waited / 8;
            self.send_audit_requests();
        }
    }

    /// A member with a start that gives up comes first, because the others may only wait for it.
    fn unready_member(&self) -> Option<HostId> {
        let nodes = &self.servers.as_ref()?.nodes;
        let unready = self.roster.voters().iter().copied().filter(|node| !nodes[node.index()].is_ready);
        unready.min_by_key(|node| nodes[node.index()].start_errors.is_empty())
    }

    fn stage_is_done(&mut self) -> bool {
        let is_settled = self.unready_member().is_none() && self.first_goal().is_none();
        let audit = &self.servers().audit;
        is_settled
            && match audit.stage {
                Stage::Members => true,
                Stage::Put => audit.write == Some(Reply::Done),
                Stage::Get | Stage::CatchUp | Stage::AllKeys => audit.keys.is_empty(),
                Stage::Watches => audit.watches.is_empty(),
                Stage::Cas => matches!(audit.write, Some(Reply::Found(_))),
            }
    }

    fn begin_next_stage(&mut self) {
        let servers = self.servers();
        let last = servers.last_key();
        let (stage, keys) = match servers.audit.stage {
            Stage::Members => (Stage::Put, 0..0),
            Stage::Put => (Stage::Get, last..last + 1),
            Stage::Get => (Stage::CatchUp, last..last + 1),
            Stage::CatchUp => (Stage::AllKeys, 0..last),
            Stage::AllKeys => (Stage::Watches, 0..0),
            Stage::Watches => (Stage::Cas, 0..0),
            Stage::Cas => {
                if let Some(missed) = servers.missed_condition.take() {
                    self.run_judge.violate(missed);
                }
                return self.end_run();
            }
        };
        (servers.audit.stage, servers.audit.keys) = (stage, keys.map(|key| (key, BTreeMap::new())).collect());
    }

    fn reads_locally(&mut self) -> bool {
        self.servers().audit.stage != Stage::Get
            && self.roster.voters().iter().all(|&node| self.foreign_nodes.has_feature(node, Feature::LocalReads))
    }

    fn send_audit_requests(&mut self) {
        let (members, kind) = (self.roster.voters().to_vec(), if self.reads_locally() { "get_local" } else { "get" });
        let (client, sequence) = (self.clients.len(), self.clients.operations().len());
        let servers = self.servers();
        let (key, value) = (servers.last_key(), value::number(ClientId(client as u32), sequence as u32));
        let write = match servers.audit.stage {
            Stage::Put => Some(Command::Put { value }.on(key)),
            Stage::Cas => Some(Command::Cas { from: None, to: value }.on(key + 1)),
            _ => None,
        };
        if let Some(ask) = write {
            let request = servers.request(ask);
            servers.audit.watches =
                members.iter().copied().filter(|node| servers.nodes[node.index()].is_watching).collect();
            self.operation_invoked(client, SERIAL, ask.into());
            // Each attempt asks the next member.
            return self.call(Caller::AuditWrite, members[sequence % members.len()], request);
        }
        for key in Vec::from_iter(servers.audit.keys.keys().copied().take(KEYS_AT_ONCE)) {
            for &member in &members {
                self.recorder.caused_by(None);
                self.call(Caller::AuditGet { key }, member, Request::of_key(kind, key));
            }
        }
    }

    pub(super) fn on_audit_write_ended(&mut self, reply: &Reply) {
        let write = self.clients.operations().last().and_then(|write| write.ask.on_key());
        let command = write.expect("invariant: the write is in the history").command;
        self.operation_returned(self.clients.len(), SERIAL, outcome(command, reply));
        self.servers().audit.write = Some(reply.clone());
        if *reply == Reply::Done {
            self.show_server(None, ServerEvent::Served);
        }
    }

    /// The values of a key in the last attempt, or a member that should have answered. A follower may refuse a linearizable get.
    fn values_found(&mut self, key: u32) -> Result<Values, Option<(HostId, Reply)>> {
        let may_refuse = !self.reads_locally();
        let replies = &self.servers().audit.keys[&key];
        let is_answered = replies.values().any(|reply| matches!(reply, Reply::Found(_)));
        let mut values = Vec::new();
        for (node, reply) in replies {
            match reply {
                Reply::Found(value) => values.push((node.index(), *value)),
                Reply::Refused(_) if may_refuse && is_answered => {}
                _ => return Err(Some((*node, reply.clone()))),
            }
        }
        if is_answered { Ok(values) } else { Err(None) }
    }

    /// Returns whether there was such a key.
    fn close_agreed_keys(&mut self, waited: Duration) -> bool {
        let mut has_agreed = false;
        for key in Vec::from_iter(self.servers().audit.keys.keys().copied().take(KEYS_AT_ONCE)) {
            let Ok(found) = self.values_found(key) else { continue };
            if found.iter().all(|(_, value)| *value == found[0].1) {
                self.servers().audit.keys.remove(&key);
                self.show_server(None, ServerEvent::LastValues { key, found: &found, waited });
                has_agreed = true;
            }
        }
        has_agreed
    }

    /// Shows the judge why the present stage does not end.
    fn show_obstacle(&mut self, waited: Duration) {
        let (unready, goal) = (self.unready_member(), self.first_goal());
        let get = if self.reads_locally() { "a local get" } else { "a get" };
        let servers = self.servers();
        let (node, request, error) = if let Some(node) = unready {
            let error = servers.nodes[node.index()].start_errors.last().cloned();
            return self.show_server(Some(node), ServerEvent::NotReady { waited, error: error.as_deref() });
        } else if let Some(goal) = goal {
            (None, format!("the request to {goal}"), servers.change_error.clone())
        } else if let Some(&key) = servers.audit.keys.keys().next() {
            match self.values_found(key) {
                Ok(found) => return self.show_server(None, ServerEvent::LastValues { key, found: &found, waited }),
                Err(Some((node, reply))) => (Some(node), format!("{get} at node {}", node.0), reply.error()),
                Err(None) => (None, get.to_owned(), None),
            }
        } else if servers.audit.stage == Stage::Watches {
            let node = servers.audit.watches.first().copied();
            return self.show_server(node, ServerEvent::WatchWaited { waited });
        } else {
            let write = if servers.audit.stage == Stage::Cas { "a compare-and-set" } else { "a put" };
            (None, write.to_owned(), servers.audit.write.as_ref().and_then(Reply::error))
        };
        self.show_server(node, ServerEvent::NotServed { request: &request, waited, error: error.as_deref() });
    }
}

/// Nodes, each with its value of one key.
type Values = Vec<(usize, Option<u64>)>;

/// The wait for progress, besides that for elections. Servers have fixed timeouts, and Go's TCP keep-alive alone may take 30 seconds.
const PATIENCE: Duration = Duration::from_secs(60);
const ELECTIONS_WAITED: u32 = 20;

const KEYS_AT_ONCE: usize = 32;
