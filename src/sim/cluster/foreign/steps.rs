//! Shows the judge the steps of a node with another core: their running time, and the reads and appends that promises are about.

use std::collections::BTreeMap;
use std::mem::replace;
use std::time::Duration;

use crate::check::core_step::CoreStep;
use crate::check::event::ObservedEvent;
use crate::check::reach::Nodes;
use crate::ids::{Epoch, ReplicaId};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::foreign::traffic::NOT_LEADER;
use crate::sim::foreign::gateway::Done;
use crate::sim::foreign::messages::Fields;
use crate::time::Instant;

/// The steps of one process so far.
#[derive(Debug, Default)]
pub(crate) struct Steps {
    /// See [`crate::check::core_step`].
    running: Duration,
    /// When its last step ended, by its own clock; `None` during a step, and while one of its tasks may be held up.
    idle_since: Option<Instant>,
    /// Its unanswered operations, by `msg_id`.
    open: BTreeMap<u64, Operation>,
    /// See [`CoreStep::last_told`].
    last_told: Option<(usize, Epoch)>,
}

#[derive(Clone, Copy, Debug)]
enum Operation {
    Append,
    Read { arrived_at: Instant },
}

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
        let is_known = |sender| node.keys.voters.find(ReplicaId(sender as u32)).is_some();
        let told = told.filter(|&(sender, _)| !self.membership.has_joins() || is_known(sender));
        let (steps, until) = (&mut node.steps, node.next.map_or(clock, |next| next.min(clock)));
        steps.running += steps.idle_since.take().filter(|_| !is_held_up).map_or(Duration::ZERO, |it| until.since(it));
        match *fields {
            Fields::Append { msg_id, .. } => _ = steps.open.insert(msg_id, Operation::Append),
            Fields::Read { msg_id, .. } => _ = steps.open.insert(msg_id, Operation::Read { arrived_at: now }),
            _ => {}
        }
        let (running, last_told) = (steps.running, replace(&mut steps.last_told, told));
        let is_reading = steps.open.values().any(|it| matches!(it, Operation::Read { .. }));
        let sound_nodes = if is_reading { self.sound_nodes(host) } else { 0 };
        let election_timeout = self.plan.settings.election_timeout;
        let step = CoreStep { running, may_hand_over, last_told, sound_nodes, election_timeout };
        self.monitor.run_judge.show(&self.hosts, now, Some(host), ObservedEvent::CoreStep(&step));
        if let Fields::Read { .. } = fields {
            self.monitor.run_judge.show(&self.hosts, now, Some(host), ObservedEvent::ReadArrived);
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
        let what = match (node.steps.open.remove(&msg_id), done) {
            (Some(Operation::Read { arrived_at }), Done::Read { .. }) => ObservedEvent::ReadAnswered { arrived_at },
            (Some(Operation::Read { arrived_at }), _) => ObservedEvent::ReadRefused { arrived_at },
            (Some(Operation::Append), Done::Failed { code: NOT_LEADER }) => {
                ObservedEvent::AppendRefused { applied: node.applied }
            }
            _ => return,
        };
        self.show(Some(host), what);
    }
}
