//! Shows the judge the steps of a node with another core: their running time, and the reads and appends that promises are about.

use std::mem::replace;

use crate::check::Evidence;
use crate::check::core_step::{Call, CallKind, CoreStep};
use crate::check::event::ObservedEvent;
use crate::check::raft_message::MessageKind;
use crate::check::reach::Nodes;
use crate::ids::ReplicaId;
use crate::scenario::settings::Settings;
use crate::sim::HostId;
use crate::sim::adapter_protocol::gateway::Done;
use crate::sim::adapter_protocol::host::connection_of;
use crate::sim::adapter_protocol::messages::Fields;
use crate::sim::adapter_protocol::pace::Pace;
use crate::sim::adapter_protocol::steps::Operation;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::adapter_nodes::traffic::NOT_LEADER;
use crate::sim::hosts::State;
use crate::time::Instant;

impl Cluster<'_> {
    /// The core is about to get a message of this kind.
    pub(super) fn begin_core_step(&mut self, host: HostId, kind: &str, fields: &Fields<'_>) {
        let (now, clock) = (self.now, self.hosts[host].clock.read(self.now).monotonic);
        let is_held_up = self.has_waiting_tasks(host);
        let message = match *fields {
            Fields::Message { src, ref bytes } => self.foreign_nodes.labels.raft_message((HostId(src), host), &bytes.0),
            Fields::Frame { connection, .. } => self.monitor.take_unhandled(host, connection_of(connection)),
            _ => None,
        };
        let labelled = message.filter(|_| matches!(fields, Fields::Message { .. }));
        let told = labelled.filter(|it| !it.may_be_ignored()).and_then(|it| Some((it.peer, it.epoch?)));
        let is_forwarded = labelled.is_some_and(|it| it.kind == MessageKind::TransferRequest);
        let is_asked_to_leave = is_forwarded || matches!(kind, "resign" | "shutdown");
        let may_hand_over = is_asked_to_leave || matches!(kind, "change_voters" | "remove_member");
        let Some(node) = self.hosts[host].foreign_mut() else { return };
        // A node may ignore a sender that is outside its cluster, and it shows only its voters.
        let is_known = |sender| node.voters.keys.voters.find(ReplicaId(sender as u32)).is_some();
        let told = told.filter(|&(sender, _)| !self.membership.has_joins() || is_known(sender));
        let idle_until = (!is_held_up).then(|| node.next.map_or(clock, |next| next.min(clock)));
        let running = node.steps.begin(fields, now, idle_until);
        let last_step = replace(&mut node.steps.began_at, now);
        let last_told = replace(&mut node.steps.last_told, told);
        node.steps.is_stopping |= kind == "shutdown";
        let is_stopping = node.steps.is_stopping;
        let sound_nodes = self.sound_nodes(host);
        // A broken connection has lost messages, although no fault may be in force any more.
        let prompt_nodes =
            if matches!(kind, "reset" | "closed") { 0 } else { sound_nodes & self.prompt_nodes(host, last_step) };
        let Settings { election_timeout, fetch_timeout, .. } = self.plan.settings_of(host.0);
        let leader_timeout =
            if self.foreign_nodes.evidence.has(Evidence::WIRE) { fetch_timeout } else { election_timeout };
        let step = CoreStep {
            running,
            may_hand_over,
            last_told,
            sound_nodes,
            prompt_nodes,
            election_timeout,
            leader_timeout,
            clock,
            message,
            is_asked_to_leave,
            is_stopping,
        };
        self.show(Some(host), ObservedEvent::CoreStep(&step));
        match *fields {
            Fields::Read { .. } => self.show(Some(host), ObservedEvent::ReadArrived),
            Fields::Append { msg_id, .. } => self.show_call(host, msg_id, CallKind::Append),
            _ => {}
        }
    }

    /// The input of the node's present step is this call.
    pub(super) fn show_call(&mut self, host: HostId, id: u64, kind: CallKind) {
        self.show(Some(host), ObservedEvent::Called(Call { id, kind }));
    }

    /// See [`CoreStep::sound_nodes`].
    fn sound_nodes(&self, own: HostId) -> Nodes {
        let is_sound = |&node: &HostId| {
            let is_impaired =
                self.faults.impaired.has_any(node) || self.network.impaired.has_any((own.min(node), own.max(node)));
            let is_cut = node != own && (self.network.is_cut(own, node) || self.network.is_cut(node, own));
            let is_syncing_slowly = matches!(&self.hosts[node].state, State::Foreign(process)
                if process.disk.is_blocked && self.now.since(process.steps.began_at) > self.network.prompt_delay());
            self.hosts[node].is_up() && !self.hosts[node].is_paused && !is_impaired && !is_cut && !is_syncing_slowly
        };
        self.roster.nodes().filter(is_sound).fold(0, |all, node| all | 1 << node.0)
    }

    /// The nodes whose link to this node has been reliable since that time. A node that stops may keep its sockets open, and answer nothing.
    fn prompt_nodes(&self, own: HostId, since: Instant) -> Nodes {
        let is_stopping =
            |node: HostId| matches!(&self.hosts[node].state, State::Foreign(process) if process.steps.is_stopping);
        // An attempt to connect to a machine without power hangs until its timeout, also if that machine has started since.
        let is_hanging = |node: HostId| {
            let State::Foreign(process) = &self.hosts[own].state else { return false };
            let began = process.links.peers.get(&node).and_then(|peer| peer.connecting_since);
            let round_trip_max = 2 * self.network.prompt_delay();
            began.is_some_and(|began| self.now.since(began) > round_trip_max)
        };
        let prompt = self.roster.nodes().filter(|&node| {
            !is_stopping(node) && !is_hanging(node) && self.network.is_reliable_since((own, node), since)
        });
        prompt.fold(0, |all, node| all | 1 << node.0)
    }

    /// All outputs of the node's last answer are carried out.
    pub(super) fn end_core_step(&mut self, host: HostId) {
        let idle_since = (!self.has_waiting_tasks(host)).then(|| self.hosts[host].clock.read(self.now).monotonic);
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.steps.idle_since = idle_since.filter(|_| !node.steps.is_stalled);
        }
    }

    /// The core answers the operation of this number.
    pub(super) fn show_result(&mut self, host: HostId, msg_id: u64, done: &Done) {
        self.show(Some(host), ObservedEvent::CallAnswered { id: msg_id });
        let Some(node) = self.hosts[host].foreign_mut() else { return };
        let what = match (node.steps.answer(msg_id), done) {
            (Some(Operation::Read { arrived_at }), Done::Read { .. }) => ObservedEvent::ReadAnswered { arrived_at },
            (Some(Operation::Read { arrived_at }), _) => ObservedEvent::ReadRefused { arrived_at },
            (Some(Operation::Append), Done::Failed { code: NOT_LEADER }) => {
                ObservedEvent::AppendRefused { applied: node.state_machine.applied }
            }
            _ => return,
        };
        self.show(Some(host), what);
    }

    /// The speed of the clock that the core of this node or client sees.
    pub(super) fn pace(&self, host: HostId) -> Pace {
        self.foreign_nodes.pace(&self.plan, host)
    }
}
