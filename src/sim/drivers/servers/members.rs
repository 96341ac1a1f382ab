//! The feature `joins`: the operator adds spare nodes to a whole server, and removes members.
//!
//! It works on one goal at a time, and repeats its request until that succeeds. It begins only when every member has been ready once.
//! A removed node is never added again, because many servers refuse its id for good.

use crate::ids::{ReplicaId, ReplicaKey};
use crate::sim::HostId;
use crate::sim::drivers::operator::Goal;
use crate::sim::drivers::servers::calls::{Caller, Reply, Request};
use crate::sim::roster::Roster;
use crate::sim::world::World;

impl World<'_> {
    /// The members for the `start` of a node, unless they are the first ones.
    pub(crate) fn later_members(&self, host: HostId) -> Option<&Roster> {
        let is_removed = self.servers.as_ref()?.nodes[host.index()].is_removed;
        (is_removed || !Roster::initial(&self.plan).is_voter(host)).then_some(&self.roster)
    }

    /// A random goal. At least two members stay.
    pub(crate) fn random_change_of_members(&mut self) -> Option<Goal> {
        let (servers, members) = (self.servers.as_mut()?, self.roster.voters());
        let spare = self.roster.observers().find(|node| !servers.nodes[node.index()].is_removed);
        let removal = (members.len() > 2).then(|| Goal::Remove(*servers.prng.pick(members)));
        spare.filter(|_| removal.is_none() || servers.prng.chance(2, 3)).map(Goal::Add).or(removal)
    }

    /// Sends the request for the operator's first goal, or drops a goal that needs none.
    pub(crate) fn change_server_members(&mut self) {
        let (Some(goal), Some(servers)) = (self.first_goal(), &mut self.servers) else { return };
        let members = self.roster.voters();
        let (kind, member) = match goal {
            Goal::Add(node) if !members.contains(&node) && !servers.nodes[node.index()].is_removed => {
                ("add_member", node)
            }
            Goal::Remove(node) if members.contains(&node) && members.len() > 1 => ("remove_member", node),
            _ => {
                self.recorder.fault(self.now, None, || format!("the operator drops its goal to {goal}"));
                return self.end_wish(0);
            }
        };
        let have_started = members.iter().all(|node| servers.nodes[node.index()].was_ready);
        // A paused node could get the request after a later one.
        match servers.any_ready(members.iter().copied().filter(|&node| have_started && !self.hosts[node].is_paused)) {
            Some(to) => self.call(
                Caller::Operator,
                to,
                Request { kind, fields: vec![("member", member.0.into())], finds_value: false },
            ),
            None => self.wake_operator(self.now + self.plan.settings.election_timeout),
        }
    }

    pub(super) fn on_change_ended(&mut self, reply: &Reply) {
        self.servers().change_error = reply.error();
        let (Reply::Done, Some(goal @ (Goal::Add(node) | Goal::Remove(node)))) = (reply, self.first_goal()) else {
            return self.wake_operator(self.now + self.plan.settings.election_timeout);
        };
        self.recorder.fault(self.now, None, || format!("the operator has reached its goal to {goal}"));
        let is_added = goal == Goal::Add(node);
        let members =
            self.roster.nodes().filter(|&other| if other == node { is_added } else { self.roster.is_voter(other) });
        let keys = Vec::from_iter(members.map(|member| ReplicaKey::of(ReplicaId(member.0))));
        self.roster.follow(&keys);
        self.servers().nodes[node.index()].is_removed = !is_added;
        if is_added && self.hosts[node].is_started() {
            self.kill(node);
            self.restart_later(node);
        }
        self.end_wish(0);
    }
}
