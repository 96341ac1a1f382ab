//! The nodes of a whole server: whether each is ready, and what its watch sees.
//!
//! A start that gives up is repeated with growing pauses, as a supervisor would repeat it.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::check::event::ObservedEvent;
use crate::check::server_event::ServerEvent;
use crate::client::ClientWork;
use crate::digest::Digest;
use crate::history::value;
use crate::prng::Prng;
use crate::sim::HostId;
use crate::sim::drivers::servers::Servers;
use crate::sim::drivers::servers::audit::Audit;
use crate::sim::drivers::servers::calls::{Reply, parse_key};
use crate::sim::drivers::servers::clients::KeyClient;
use crate::sim::foreign::Rule;
use crate::sim::foreign::answer::Output;
use crate::sim::foreign::host::{Breach, CRASH_CHARS_MAX};
use crate::sim::world::{ScheduledEvent, World};
use crate::trace::{EventKind, phrase};

/// One node, across its restarts.
#[derive(Clone, Debug, Default)]
pub(super) struct Node {
    pub is_ready: bool,
    pub was_ready: bool,
    pub is_removed: bool,
    pub is_watching: bool,
    /// The errors of its starts since it was last ready.
    pub start_errors: Vec<String>,
}

impl Servers {
    /// The state before the first start.
    pub(crate) fn new(seed: u64, nodes: usize, work: Vec<ClientWork>) -> Servers {
        Servers {
            nodes: vec![Node::default(); nodes],
            calls: BTreeMap::new(),
            calls_made: 0,
            clients: work.into_iter().map(KeyClient::new).collect(),
            keys: Vec::new(),
            change_error: None,
            audit: Audit::default(),
            missed_condition: None,
            prng: Prng::new(seed, Digest::of(b"servers")),
        }
    }

    /// Draws one of these nodes that is ready.
    pub(super) fn any_ready(&mut self, among: impl IntoIterator<Item = HostId>) -> Option<HostId> {
        let ready = Vec::from_iter(among.into_iter().filter(|host| self.nodes[host.index()].is_ready));
        (!ready.is_empty()).then(|| *self.prng.pick(&ready))
    }
}

impl World<'_> {
    pub(super) fn servers(&mut self) -> &mut Servers {
        self.servers.as_mut().expect("invariant: the run has whole servers")
    }

    /// Carries out an output that only a whole server has, or an answer to one of its calls.
    pub(crate) fn server_output(&mut self, host: HostId, output: Output) -> Result<(), Breach> {
        let Some(servers) = &mut self.servers else {
            return Err((Rule::ValidJson, "an output of a whole server, but `features` lacks `key_values`".to_owned()));
        };
        let node = &mut servers.nodes[host.index()];
        match output {
            Output::PutOk { in_reply_to } | Output::ChangeOk { in_reply_to } => {
                self.on_reply(host, in_reply_to, Reply::Done)?
            }
            Output::GetOk { in_reply_to, value } | Output::CasOk { in_reply_to, value } => {
                let found = value.map(|value| servers.decode(&value.0));
                self.on_reply(host, in_reply_to, Reply::Found(found))?;
            }
            Output::Error { in_reply_to, code, text } => {
                self.on_reply(host, in_reply_to, Reply::of_error(code, text))?
            }
            Output::Ready {} => {
                (node.is_ready, node.was_ready, node.start_errors) = (true, true, Vec::new());
                self.record_of_server(host, || phrase::READY.to_owned());
                self.show_server(Some(host), ServerEvent::Ready);
            }
            Output::StartFailed { text } => self.on_start_failed(host, text.chars().take(CRASH_CHARS_MAX).collect()),
            Output::Watching {} => {
                node.is_watching = true;
                servers.audit.end_wait_for_watch(host);
                self.record_of_server(host, || "begins a watch".to_owned());
                self.show_server(Some(host), ServerEvent::Watching);
            }
            Output::Watched { key, value, revision } if node.is_watching => {
                let (key, value) = (parse_key(&key), servers.decode(&value.0));
                if key == Some(servers.last_key()) {
                    servers.audit.end_wait_for_watch(host);
                }
                self.record_of_server(host, || {
                    let at = revision.map_or(String::new(), |revision| format!(" at revision {revision}"));
                    format!("its watch sees {}{at}", value::word(value))
                });
                self.show_server(Some(host), ServerEvent::Watched { key, value, revision });
            }
            Output::Watched { .. } => {
                return Err((Rule::ReferencesExist, "`watched` before any `watching`".to_owned()));
            }
            _ => unreachable!("the caller passes only these outputs"),
        }
        Ok(())
    }

    fn on_start_failed(&mut self, host: HostId, error: String) {
        self.record_of_server(host, || format!("gives up its start: {error}"));
        let errors = &mut self.servers().nodes[host.index()].start_errors;
        let pause = FIRST_PAUSE * (1 << errors.len().min(DOUBLINGS_MAX));
        errors.push(error);
        self.kill(host);
        if !self.faults.script.keeps_down(host) {
            let incarnation = self.hosts[host].incarnation;
            self.queue.push(self.now + pause, ScheduledEvent::Restart { host, incarnation });
        }
    }

    /// Records the start of a node that is no member.
    pub(crate) fn record_idle_server(&mut self, host: HostId) {
        if self.servers.is_some() && !self.roster.is_voter(host) {
            self.record_of_server(host, || phrase::IDLE.to_owned());
        }
    }

    /// Ends the watch and the calls of a process that is gone.
    pub(crate) fn server_went_down(&mut self, host: HostId) {
        let Some(servers) = &mut self.servers else { return };
        let node = &mut servers.nodes[host.index()];
        (node.is_ready, node.is_watching) = (false, false);
        servers.audit.end_wait_for_watch(host);
        self.give_up_calls(|call| call.to == host);
    }

    pub(super) fn show_server(&mut self, host: Option<HostId>, event: ServerEvent<'_>) {
        let what = ObservedEvent::Server { event: &event, history: self.clients.operations() };
        self.run_judge.show(&self.hosts, self.now, host, what);
    }

    fn record_of_server(&mut self, host: HostId, what: impl FnOnce() -> String) {
        self.recorder.record(self.now, self.hosts.place(host), || EventKind::State { what: what() });
    }
}

/// The pause after the first start that gives up, and how often it doubles.
const FIRST_PAUSE: Duration = Duration::from_millis(250);
const DOUBLINGS_MAX: usize = 5;
