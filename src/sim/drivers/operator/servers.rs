//! The feature `joins`: the operator adds spare nodes to a whole server, and removes members.
//!
//! It works on one goal at a time, and repeats its request until that succeeds. It begins only when every member has been ready once.
//! A removed node is never added again, because many servers refuse its id for good.

use crate::outcome::missed::MissCause;
use crate::sim::HostId;
use crate::sim::adapter_protocol::server_calls::{Reply, Request};
use crate::sim::cluster::Cluster;
use crate::sim::cluster::adapter_nodes::server_calls::Caller;
use crate::sim::drivers::operator::{Goal, Operator};

impl Operator {
    /// A random goal. At least two members stay.
    pub(super) fn random_change_of_members(&mut self, cluster: &Cluster<'_>) -> Option<Goal> {
        let (mut draws, members) = (self.server_draws.borrow_mut(), cluster.roster().voters());
        let spare = cluster.roster().observers().find(|&node| !cluster.servers().node(node).is_removed);
        let removal = (members.len() > 2).then(|| Goal::Remove(*draws.pick(members)));
        spare.filter(|_| removal.is_none() || draws.chance(2, 3)).map(Goal::Add).or(removal)
    }

    /// Sends the request for the operator's first goal, or drops a goal that needs none.
    pub(super) fn change_server_members(&mut self, cluster: &mut Cluster<'_>) {
        let Some(goal) = self.first_goal() else { return };
        let (servers, members) = (cluster.servers(), cluster.roster().voters());
        let (kind, member) = match goal {
            Goal::Add(node) if !members.contains(&node) && !servers.node(node).is_removed => ("add_member", node),
            Goal::Remove(node) if members.contains(&node) && members.len() > 1 => ("remove_member", node),
            _ => {
                let holds = goal.node().is_some_and(|node| members.contains(&node) == (goal == Goal::Add(node)));
                let cause = if holds { MissCause::GoalHolds } else { MissCause::StateOfRun };
                return self.drop_goal(cluster, cause, format!("the operator drops its goal to {goal}"));
            }
        };
        let have_started = members.iter().all(|&node| servers.node(node).was_ready);
        // A paused node could get the request after a later one.
        let running = members.iter().copied().filter(|&node| have_started && !cluster.hosts()[node].is_paused);
        let to = servers.any_ready(running, &mut self.server_draws.borrow_mut());
        match to {
            Some(to) => cluster.call(Caller::Operator, to, Request::of_member(kind, member)),
            None => self.wake_after(cluster, |plan| plan.settings.election_timeout),
        }
    }

    /// Handles the end of that request. After a success it returns the node that has joined or left, and the goal must end.
    pub(crate) fn on_server_reply(&mut self, cluster: &mut Cluster<'_>, reply: &Reply) -> Option<HostId> {
        self.server_error = reply.error();
        let (Reply::Done, Some(goal @ (Goal::Add(node) | Goal::Remove(node)))) = (reply, self.first_goal()) else {
            self.wake_after(cluster, |plan| plan.settings.election_timeout);
            return None;
        };
        cluster.note(|| goal.remark("has reached its goal to"));
        Some(node)
    }
}
