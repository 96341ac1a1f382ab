//! Shows the judge the steps of a node with another core: their running time, and the reads and appends that promises are about.

use std::mem::replace;

use crate::check::core_step::CoreStep;
use crate::check::event::ObservedEvent;
use crate::check::reach::Nodes;
use crate::ids::ReplicaId;
use crate::sim::HostId;
use crate::sim::adapter_protocol::gateway::Done;
use crate::sim::adapter_protocol::messages::Fields;
use crate::sim::adapter_protocol::pace::Pace;
use crate::sim::adapter_protocol::steps::Operation;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::adapter_nodes::traffic::NOT_LEADER;

impl Cluster<'_> {
    /// The core is about to get a message of this kind.
    pub(super) fn begin_core_step(&mut self, host: HostId, kind: &str, fields: &Fields<'_>) {
        let (now, clock) = (self.now, self.hosts[host].clock.read(self.now).monotonic);
        let is_held_up = self.has_waiting_tasks(host);
        let told = match *fields {
            Fields::Message { src, ref bytes } => {
                self.foreign_nodes.labels.epoch_to_adopt((HostId(src), host), &bytes.0).map(|it| (src as usize, it))
            }
            _ => None,
        };
        let may_hand_over = match *fields {
            Fields::Message { src, ref bytes } => {
                self.foreign_nodes.labels.is_transfer_request((HostId(src), host), &bytes.0)
            }
            _ => matches!(kind, "resign" | "shutdown" | "change_voters" | "remove_member"),
        };
        let Some(node) = self.hosts[host].foreign_mut() else { return };
        // A node may ignore a sender that is outside its cluster, and it shows only its voters.
        let is_known = |sender| node.voters.keys.voters.find(ReplicaId(sender as u32)).is_some();
        let told = told.filter(|&(sender, _)| !self.membership.has_joins() || is_known(sender));
        let idle_until = (!is_held_up).then(|| node.next.map_or(clock, |next| next.min(clock)));
        let running = node.steps.begin(fields, now, idle_until);
        let last_told = replace(&mut node.steps.last_told, told);
        let sound_nodes = if node.steps.is_reading() { self.sound_nodes(host) } else { 0 };
        let election_timeout = self.plan.settings.election_timeout;
        let step = CoreStep { running, may_hand_over, last_told, sound_nodes, election_timeout };
        self.show(Some(host), ObservedEvent::CoreStep(&step));
        if let Fields::Read { .. } = fields {
            self.show(Some(host), ObservedEvent::ReadArrived);
        }
    }

    /// See [`CoreStep::sound_nodes`].
    fn sound_nodes(&self, own: HostId) -> Nodes {
        let is_sound = |&node: &HostId| {
            let is_impaired =
                self.faults.impaired.has_any(node) || self.network.impaired.has_any((own.min(node), own.max(node)));
            let is_cut = node != own && (self.network.is_cut(own, node) || self.network.is_cut(node, own));
            self.hosts[node].is_up() && !self.hosts[node].is_paused && !is_impaired && !is_cut
        };
        self.roster.nodes().filter(is_sound).fold(0, |all, node| all | 1 << node.0)
    }

    /// All outputs of the node's last answer are carried out.
    pub(super) fn end_core_step(&mut self, host: HostId) {
        let idle_since = (!self.has_waiting_tasks(host)).then(|| self.hosts[host].clock.read(self.now).monotonic);
        self.hosts[host].foreign_mut().into_iter().for_each(|node| node.steps.idle_since = idle_since);
    }

    /// The core answers the operation of this number.
    pub(super) fn show_result(&mut self, host: HostId, msg_id: u64, done: &Done) {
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
