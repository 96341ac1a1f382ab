//! All machines of a world, by their numbers.

use std::ops::{Deref, DerefMut, Index, IndexMut};

use crate::ids::ReplicaKey;
use crate::interpreter::words::named;
use crate::raft::RoleKind;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::decide::Decider;
use crate::sim::hosts::{Host, State, mixed_settings};
use crate::sim::net::HostState;
use crate::sim::roster::Roster;
use crate::trace::Place;

/// The machines with nodes. The numbers after the last one belong to clients.
#[derive(Debug)]
pub(crate) struct Hosts(Vec<Host>);

impl Hosts {
    /// The machines of a plan, with empty disks, switched off.
    pub fn new(plan: &Plan, decider: &Decider) -> Hosts {
        let host = |id: HostId| Host::new(plan, decider, id, plan.settings_of(id.0));
        Hosts(Roster::initial(plan).nodes().map(host).collect())
    }

    /// Gives each node timeouts and sizes of its own.
    pub fn mix_settings(&mut self, plan: &Plan) {
        self.iter_mut().for_each(|host| host.settings = mixed_settings::draw(plan, host.id));
    }

    /// The node that leads the highest epoch. Of whole servers that say they lead, it is the one that began last.
    pub fn leader(&self) -> Option<HostId> {
        let leaders = self.iter().filter_map(|host| Some((host.id, host.view()?)));
        let leaders = leaders.filter(|(_, view)| view.role == RoleKind::Leader);
        leaders.max_by_key(|(_, view)| view.epoch).map(|(id, _)| id).or_else(|| {
            let leads_since =
                |host: &Host| if let State::Foreign(node) = &host.state { node.leadership.leads_since } else { None };
            self.iter().filter_map(|host| Some((leads_since(host)?, host.id))).max().map(|(_, id)| id)
        })
    }

    /// Of the whole servers that say they lead this partition, the one that began last.
    pub fn leader_of(&self, partition: &str) -> Option<HostId> {
        let since = |host: &Host| Some((*host.foreign()?.leadership.partitions.get(partition)?, host.id));
        self.iter().filter_map(since).max().map(|(_, id)| id)
    }

    /// The present key of the node that has the id of this key.
    pub fn present_key(&self, key: ReplicaKey) -> ReplicaKey {
        self[HostId(key.id.0)].key()
    }

    /// How a host treats packets that arrive. Clients always run.
    pub fn presence(&self, host: HostId) -> HostState {
        self.get(host.index()).map_or(HostState::Up, Host::presence)
    }

    /// The place of a node or a client in the trace.
    pub fn place(&self, host: HostId) -> Place {
        match host.index().checked_sub(self.len()) {
            None => Place::Node(host.0),
            Some(client) => Place::Client(client as u32),
        }
    }

    /// The names of hosts in the trace.
    pub fn named(&self, hosts: &[HostId]) -> String {
        named(hosts, self.len())
    }

    /// Gives up the machines, at the end of a run.
    pub fn into_vec(self) -> Vec<Host> {
        self.0
    }

    /// The listener of a node to which this host connects. Clients use the last one.
    pub fn listener_for(&self, plan: &Plan, from: HostId) -> usize {
        if from.index() >= self.len() { plan.settings.listeners - 1 } else { 0 }
    }

    /// Whether a disk has damage that its node has not dealt with.
    pub(crate) fn has_hidden_damage(&self) -> bool {
        self.iter().any(Host::is_harmed)
    }
}

impl Deref for Hosts {
    type Target = [Host];

    fn deref(&self) -> &[Host] {
        &self.0
    }
}

impl DerefMut for Hosts {
    fn deref_mut(&mut self) -> &mut [Host] {
        &mut self.0
    }
}

impl Index<HostId> for Hosts {
    type Output = Host;

    fn index(&self, host: HostId) -> &Host {
        &self.0[host.index()]
    }
}

impl IndexMut<HostId> for Hosts {
    fn index_mut(&mut self, host: HostId) -> &mut Host {
        &mut self.0[host.index()]
    }
}
