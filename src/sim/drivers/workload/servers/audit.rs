//! The last phase of a run with whole servers. It waits until all members are ready, puts one more key, reads all keys on all
//! members, and ends with a compare-and-set.
//!
//! Each stage is repeated until it succeeds, because a replica may lag and an unanswered write may still arrive. The judge is shown a
//! failure only after a minute without progress. The gets are many at a time, and stay out of the history.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use crate::check::server_event::ServerEvent;
use crate::history::key::Command;
use crate::history::{ClientId, value};
use crate::sim::HostId;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::server_calls::{Reply, Request};
use crate::sim::cluster::Cluster;
use crate::sim::cluster::adapter_nodes::server_calls::Caller;
use crate::sim::cluster::adapter_nodes::servers::ServerNode;
use crate::sim::drivers::operator::Operator;
use crate::sim::drivers::operator::goals::last_progress;
use crate::sim::drivers::workload::Check;
use crate::sim::drivers::workload::servers::clients::{SERIAL, outcome};
use crate::sim::drivers::workload::servers::set_up::SetUp;
use crate::sort::IntoMap;
use crate::time::Instant;

#[derive(Debug, Default)]
pub(super) struct Audit {
    /// The clients try it first, and the audit goes on with it.
    pub set_up: SetUp,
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

    /// Ends the present stage, repeats its requests, or gives up. `last_key` is the key behind those of the clients.
    pub(super) fn advance(
        &mut self,
        cluster: &mut Cluster<'_>,
        operator: Option<&Operator>,
        last_key: u32,
        patience: Duration,
    ) -> Check {
        let (now, answered) = (cluster.now(), last_progress(cluster, operator));
        let waited = now.since(self.progressed_at.max(cluster.faults().healed_at.unwrap_or(now)).max(answered));
        if cluster.servers().has_open_calls() && !(cluster.needs_set_up() && waited > patience) {
            return Check::Running;
        }
        let has_agreed = self.close_agreed_keys(cluster, waited);
        let is_done = unready_member(cluster).is_none()
            && !cluster.needs_set_up()
            && operator.and_then(Operator::first_goal).is_none()
            && self.stage_is_done();
        if is_done && !self.begin_next_stage(last_key) {
            return Check::Done;
        }
        if has_agreed || is_done {
            (self.progressed_at, self.next_at) = (now, now);
        } else if waited > patience {
            self.show_obstacle(cluster, operator, Duration::from_secs(waited.as_secs()));
            return Check::GaveUp;
        } else if now >= self.next_at && unready_member(cluster).is_none() {
            self.next_at = now + waited / 8;
            self.send_requests(cluster, last_key);
        }
        Check::Running
    }

    fn stage_is_done(&self) -> bool {
        match self.stage {
            Stage::Members => true,
            Stage::Put => self.write == Some(Reply::Done),
            Stage::Get | Stage::CatchUp | Stage::AllKeys => self.keys.is_empty(),
            Stage::Watches => self.watches.is_empty(),
            Stage::Cas => matches!(self.write, Some(Reply::Found(_))),
        }
    }

    /// Returns false after the last stage.
    fn begin_next_stage(&mut self, last: u32) -> bool {
        let (stage, keys) = match self.stage {
            Stage::Members => (Stage::Put, 0..0),
            Stage::Put => (Stage::Get, last..last + 1),
            Stage::Get => (Stage::CatchUp, last..last + 1),
            Stage::CatchUp => (Stage::AllKeys, 0..last),
            Stage::AllKeys => (Stage::Watches, 0..0),
            Stage::Watches => (Stage::Cas, 0..0),
            Stage::Cas => return false,
        };
        (self.stage, self.keys) = (stage, keys.map(|key| (key, BTreeMap::new())).into_map());
        true
    }

    fn reads_locally(&self, cluster: &Cluster<'_>) -> bool {
        self.stage != Stage::Get
            && cluster.roster().voters().iter().all(|&node| cluster.cores().has_feature(node, Feature::LocalReads))
    }

    fn send_requests(&mut self, cluster: &mut Cluster<'_>, key: u32) {
        let members = cluster.roster().voters().iter().copied().filter(|&node| cluster.servers().node(node).is_ready);
        let (members, kind) = (Vec::from_iter(members), if self.reads_locally(cluster) { "get_local" } else { "get" });
        let (client, sequence) = (cluster.clients().len(), cluster.monitor().history().operations().len());
        let value = value::number(ClientId(client as u32), sequence as u32);
        let write = match self.stage {
            Stage::Put => Some(Command::Put { value }.on(key)),
            Stage::Cas => Some(Command::Cas { from: None, to: value }.on(key + 1)),
            _ => None,
        };
        if let Some(ask) = write {
            let request = cluster.servers().request(ask);
            let must_see = |node: &ServerNode| node.is_watching && !node.is_damaged;
            self.watches = members.iter().copied().filter(|&node| must_see(cluster.servers().node(node))).collect();
            cluster.operation_invoked(client, SERIAL, ask.into());
            // Each attempt asks the next member.
            return cluster.call(Caller::AuditWrite, members[sequence % members.len()], request);
        }
        for (&key, replies) in self.keys.iter_mut().take(KEYS_AT_ONCE) {
            replies.clear();
            for &member in &members {
                cluster.monitor_mut().caused_by(None);
                cluster.call(Caller::AuditGet { key }, member, Request::of_key(kind, key));
            }
        }
    }

    pub(super) fn on_write_ended(&mut self, cluster: &mut Cluster<'_>, reply: &Reply) {
        let write = cluster.monitor().history().operations().last().and_then(|write| write.ask.on_key());
        let command = write.expect("invariant: the write is in the history").command;
        cluster.operation_returned(cluster.clients().len(), SERIAL, outcome(command, reply));
        self.write = Some(reply.clone());
        if *reply == Reply::Done {
            cluster.show_server(None, ServerEvent::Served);
        }
    }

    /// The values of a key in the last attempt, or a member that should have answered. A follower may refuse a linearizable get.
    fn values_found(&self, cluster: &Cluster<'_>, key: u32) -> Result<Values, Option<(HostId, Reply)>> {
        let may_refuse = !self.reads_locally(cluster);
        let replies = &self.keys[&key];
        let is_answered = replies.values().any(|reply| matches!(reply, Reply::Found(_)));
        let mut values = Vec::new();
        for (node, reply) in replies {
            match reply {
                Reply::Found(value) => values.push((node.index(), *value)),
                Reply::Refused(_) if may_refuse && is_answered => {}
                _ if cluster.servers().node(*node).is_damaged && is_answered => {}
                _ => return Err(Some((*node, reply.clone()))),
            }
        }
        if is_answered { Ok(values) } else { Err(None) }
    }

    /// Returns whether there was such a key.
    fn close_agreed_keys(&mut self, cluster: &mut Cluster<'_>, waited: Duration) -> bool {
        let mut has_agreed = false;
        for key in Vec::from_iter(self.keys.keys().copied().take(KEYS_AT_ONCE)) {
            let Ok(found) = self.values_found(cluster, key) else { continue };
            if found.iter().all(|(_, value)| *value == found[0].1) {
                self.keys.remove(&key);
                cluster.show_server(None, ServerEvent::LastValues { key, found: &found, waited });
                has_agreed = true;
            }
        }
        has_agreed
    }

    /// Shows the judge why the present stage does not end.
    fn show_obstacle(&mut self, cluster: &mut Cluster<'_>, operator: Option<&Operator>, waited: Duration) {
        let (unready, goal) = (unready_member(cluster), operator.and_then(Operator::first_goal));
        let get = if self.reads_locally(cluster) { "a local get" } else { "a get" };
        let (node, request, error) = if let Some(node) = unready {
            let error = cluster.servers().node(node).start_errors.last().cloned();
            return cluster.show_server(Some(node), ServerEvent::NotReady { waited, error: error.as_deref() });
        } else if cluster.needs_set_up() {
            (None, "the set-up".to_owned(), self.set_up.error.clone())
        } else if let Some(goal) = goal {
            (None, format!("the request to {goal}"), operator.and_then(|operator| operator.server_error.clone()))
        } else if let Some(&key) = self.keys.keys().next() {
            match self.values_found(cluster, key) {
                Ok(found) => return cluster.show_server(None, ServerEvent::LastValues { key, found: &found, waited }),
                Err(Some((node, reply))) => (Some(node), format!("{get} at node {}", node.0), reply.error()),
                Err(None) => (None, get.to_owned(), None),
            }
        } else if self.stage == Stage::Watches {
            let node = self.watches.first().copied();
            return cluster.show_server(node, ServerEvent::WatchWaited { waited });
        } else {
            let write = if self.stage == Stage::Cas { "a compare-and-set" } else { "a put" };
            (None, write.to_owned(), self.write.as_ref().and_then(Reply::error))
        };
        cluster.show_server(node, ServerEvent::NotServed { request: &request, waited, error: error.as_deref() });
    }
}

/// A member with a start that gives up comes first, because the others may only wait for it. A damaged member has some time to
/// start, so that its data is read, and then the others go on without it.
pub(super) fn unready_member(cluster: &Cluster<'_>) -> Option<HostId> {
    let observers = cluster.roster().observers().filter(|_| cluster.cores().has_fixed_observers());
    let members = Vec::from_iter(
        cluster.roster().voters().iter().copied().chain(observers).chain(cluster.roster().nodes_of_roles()),
    );
    let servers = cluster.servers();
    let goes_on = has_had_time(cluster) && members.iter().any(|&node| servers.node(node).is_ready);
    let is_awaited = |node: &ServerNode| !(node.is_ready || (node.is_damaged && goes_on));
    let unready = members.iter().copied().filter(|&node| is_awaited(servers.node(node)));
    unready.min_by_key(|&node| servers.node(node).start_errors.is_empty())
}

/// Whether the faults have been over for so long that a sound cluster has usually finished this phase.
pub(crate) fn has_had_time(cluster: &Cluster<'_>) -> bool {
    let usual = cluster.plan().settings.election_timeout * USUAL_ELECTIONS;
    cluster.faults().healed_at.is_some_and(|at| cluster.now().since(at) > usual)
}

/// Nodes, each with its value of one key.
type Values = Vec<(usize, Option<u64>)>;

const KEYS_AT_ONCE: usize = 32;
const USUAL_ELECTIONS: u32 = 20;
