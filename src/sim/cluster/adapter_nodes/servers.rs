//! The features `key_values` and `server`: the nodes are whole servers. They say when they are ready, and what their watches see.
//!
//! A start that gives up is repeated with growing pauses, as a supervisor would repeat it.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::check::server_event::ServerEvent;
use crate::history::topics::TopicChecker;
use crate::ids::{ReplicaId, ReplicaKey};
use crate::prng::Prng;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::answer::Output;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::host::{Breach, CRASH_CHARS_MAX};
use crate::sim::adapter_protocol::server_calls::{Reply, parse_key};
use crate::sim::cluster::adapter_nodes::client_machines::ClientMachine;
use crate::sim::cluster::adapter_nodes::fault_reports::FaultReports;
use crate::sim::cluster::adapter_nodes::host::Next;
use crate::sim::cluster::adapter_nodes::server_calls::Call;
use crate::sim::cluster::adapter_nodes::traffic::not_open;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::{Cluster, Hooks, NodeEvent};
use crate::sim::hosts::PlannedRestart;
use crate::sim::roster::Roster;
use crate::text::plain;
use crate::time::Instant;
use crate::trace::event;

/// The whole servers of a cluster, and the calls to them.
#[derive(Debug)]
pub(crate) struct Servers {
    nodes: Vec<ServerNode>,
    /// The calls that wait for an answer, by their numbers.
    pub(super) calls: BTreeMap<u64, Call>,
    pub(super) calls_made: u64,
    /// Whether a `set_up` has succeeded.
    pub(super) is_set_up: bool,
    /// By client: the size of its values.
    pub(super) value_bytes: Vec<usize>,
    /// By client, if the core has a workload.
    pub(super) machines: Vec<ClientMachine>,
    pub(super) topics: TopicChecker,
    pub(super) reports: FaultReports,
}

/// One node, across its restarts.
#[derive(Clone, Debug, Default)]
pub(crate) struct ServerNode {
    pub is_ready: bool,
    pub was_ready: bool,
    pub is_removed: bool,
    pub is_watching: bool,
    /// Whether one of its files has got `rot`.
    pub is_damaged: bool,
    /// The errors of its starts since it was last ready.
    pub start_errors: Vec<String>,
}

impl Servers {
    /// The state before the first start.
    pub(crate) fn new(plan: &Plan) -> Servers {
        Servers {
            nodes: vec![ServerNode::default(); Roster::initial(plan).node_count()],
            calls: BTreeMap::new(),
            calls_made: 0,
            is_set_up: false,
            value_bytes: plan.workload.iter().flat_map(|work| vec![work.value_bytes; work.clients as usize]).collect(),
            machines: Vec::new(),
            topics: TopicChecker::default(),
            reports: FaultReports::default(),
        }
    }

    /// The state of one node.
    pub(crate) fn node(&self, host: HostId) -> &ServerNode {
        &self.nodes[host.index()]
    }

    /// Draws one of these nodes that is ready.
    pub(crate) fn any_ready(&self, among: impl IntoIterator<Item = HostId>, prng: &mut Prng) -> Option<HostId> {
        let ready = Vec::from_iter(among.into_iter().filter(|&host| self.node(host).is_ready));
        (!ready.is_empty()).then(|| *prng.pick(&ready))
    }

    /// Whether any call waits for its answer.
    pub(crate) fn has_open_calls(&self) -> bool {
        !self.calls.is_empty()
    }

    pub(in crate::sim::cluster) fn note_damage(&mut self, host: HostId) {
        self.nodes[host.index()].is_damaged = true;
    }
}

impl Cluster<'_> {
    /// The nodes of a run with whole servers.
    pub(crate) fn servers(&self) -> &Servers {
        self.servers.as_ref().expect("invariant: the run has whole servers")
    }

    pub(in crate::sim::cluster) fn servers_mut(&mut self) -> &mut Servers {
        self.servers.as_mut().expect("invariant: the run has whole servers")
    }

    /// A whole server has added or removed a member. A new member starts again, because its process did not know that it is one.
    pub(crate) fn toggle_member(&mut self, hooks: &mut impl Hooks, node: HostId) {
        let is_added = !self.roster.is_voter(node);
        let members =
            self.roster.nodes().filter(|&other| if other == node { is_added } else { self.roster.is_voter(other) });
        let keys = Vec::from_iter(members.map(|member| ReplicaKey::of(ReplicaId(member.0))));
        self.roster.follow(&keys);
        self.servers_mut().nodes[node.index()].is_removed = !is_added;
        if is_added {
            self.restart_if_started(hooks, node);
        }
    }

    /// The members for the `start` of a node, unless they are the first ones.
    pub(super) fn later_members(&self, host: HostId) -> Option<&Roster> {
        let is_removed = self.servers.as_ref()?.nodes[host.index()].is_removed;
        (is_removed || !(Roster::initial(&self.plan).is_voter(host) || self.foreign_nodes.has_fixed_observers()))
            .then_some(&self.roster)
    }

    /// Carries out an output that only a whole server has, or an answer to one of its calls.
    pub(super) fn server_output(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        output: Output,
    ) -> Result<Next, Breach> {
        if matches!(output, Output::Watched { value: None, .. }) && !self.cores().has_feature(host, Feature::Deletes) {
            return Err((Rule::ValidJson, "`watched` has no `value`, but `features` lacks `deletes`".to_owned()));
        }
        let Some(servers) = &mut self.servers else {
            return Err((Rule::ValidJson, "an output of a whole server, but `features` lacks `key_values`".to_owned()));
        };
        let (has_workload, node) = (!servers.machines.is_empty(), &mut servers.nodes[host.index()]);
        match output {
            Output::PutOk { in_reply_to } | Output::ChangeOk { in_reply_to } => {
                self.on_reply(hooks, host, in_reply_to, Reply::Done)?
            }
            Output::GetOk { in_reply_to, value } | Output::CasOk { in_reply_to, value } => {
                let found = value.map(|value| servers.decode(&value.0));
                self.on_reply(hooks, host, in_reply_to, Reply::Found(found))?;
            }
            Output::Error { in_reply_to, code, text } => {
                self.on_reply(hooks, host, in_reply_to, Reply::of_error(code, text))?
            }
            Output::InvokeOk { in_reply_to, .. } => return Err(not_open(in_reply_to)),
            Output::Ready {} => {
                (node.is_ready, node.was_ready, node.start_errors) = (true, true, Vec::new());
                self.record_state(host, || event::State::Ready);
                self.show_server(Some(host), ServerEvent::Ready);
            }
            Output::Leads { leads, partition } => self.on_leads(host, leads.then_some(self.now), partition),
            Output::StartFailed { text } => {
                self.on_start_failed(hooks, host, text.chars().take(CRASH_CHARS_MAX).collect());
                return Ok(Next::Nothing);
            }
            Output::AimFault { pause_ms } => return Ok(self.on_aimed_fault(hooks, host, pause_ms)),
            Output::Watching {} => {
                node.is_watching = true;
                hooks.on_node_event(self, host, NodeEvent::Watching);
                self.record_state(host, || event::State::Watching);
                self.show_server(Some(host), ServerEvent::Watching);
            }
            // The workload has keys of its own.
            Output::Watched { key, .. } if has_workload && node.is_watching && parse_key(&key).is_none() => {}
            Output::Watched { key: name, value, revision } if node.is_watching => {
                let (key, value) = (parse_key(&name), value.map(|value| servers.decode(&value.0)));
                if let Some(key) = key {
                    hooks.on_node_event(self, host, NodeEvent::Watched { key });
                }
                self.record_state(host, || event::State::Watched { key: name, value, revision });
                self.show_server(Some(host), ServerEvent::Watched { key, value, revision });
            }
            Output::Watched { .. } => {
                return Err((Rule::ReferencesExist, "`watched` before any `watching`".to_owned()));
            }
            _ => unreachable!("the caller passes only these outputs"),
        }
        Ok(Next::Output)
    }

    /// `since` is `None` if the node no longer leads.
    fn on_leads(&mut self, host: HostId, since: Option<Instant>, partition: Option<String>) {
        let name = partition.as_deref().map(plain::line);
        self.record_state(host, || match since {
            Some(_) => event::State::Leads { partition: name },
            None => event::State::NoLongerLeads { partition: name },
        });
        if partition.is_none() && since.is_some() {
            self.add_election(host);
        }
        let process = self.hosts[host].foreign_mut().expect("invariant: only a process has outputs");
        match (partition, since) {
            (None, _) => process.leadership.leads_since = since,
            (Some(name), Some(since)) => _ = process.leadership.partitions.insert(name, since),
            (Some(name), None) => _ = process.leadership.partitions.remove(&name),
        }
    }

    fn on_aimed_fault(&mut self, hooks: &mut impl Hooks, host: HostId, pause_ms: Option<u32>) -> Next {
        let (effect, next) = match pause_ms.map(|ms| Duration::from_millis(ms.into())) {
            None => (Effect::Crash { host, kind: Fault::Kill, restart: PlannedRestart::Drawn }, Next::Nothing),
            lasting => (Effect::Pause { host, lasting }, Next::Output),
        };
        self.inject(hooks, Source::Nemesis, effect);
        next
    }

    fn on_start_failed(&mut self, hooks: &mut impl Hooks, host: HostId, error: String) {
        self.record_state(host, || event::State::StartFailed { error: plain::without_stacks(&error).to_string() });
        let errors = &mut self.servers_mut().nodes[host.index()].start_errors;
        let pause = FIRST_PAUSE * (1 << errors.len().min(DOUBLINGS_MAX));
        errors.push(error);
        self.kill(hooks, host);
        self.restart_after(host, pause);
    }

    /// Whether the cluster has the feature `set_up`, and that request has not succeeded yet.
    pub(crate) fn needs_set_up(&self) -> bool {
        !self.servers().is_set_up
            && self.roster.members().any(|node| self.foreign_nodes.has_feature(node, Feature::SetUp))
    }

    /// Lets the new process of a damaged node end, records the start of a node that is no member, and notes its assertions.
    pub(super) fn server_has_started(&mut self, host: HostId) {
        let Some(servers) = &self.servers else { return };
        if servers.node(host).is_damaged {
            self.monitor.run_judge_mut().on_disk_error(host);
        }
        if self.roster.observers().any(|node| node == host) && !self.foreign_nodes.has_fixed_observers() {
            self.record_state(host, || event::State::Idle);
        }
        self.expect_assertions(host);
    }

    /// Ends the watch and the calls of a process that is gone.
    pub(in crate::sim::cluster) fn server_went_down(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let Some(servers) = &mut self.servers else { return };
        let node = &mut servers.nodes[host.index()];
        (node.is_ready, node.is_watching) = (false, false);
        self.give_up_calls(hooks, |call| call.to == host);
    }
}

/// The pause after the first start that gives up, and how often it doubles.
const FIRST_PAUSE: Duration = Duration::from_millis(250);
const DOUBLINGS_MAX: usize = 5;
