//! The features `joins` and `members` together: the operator adds nodes to the cluster, and removes them from it.
//!
//! In a run *with joins*, the scenario's observers begin outside the cluster, and a removed voter leaves it. A node may be an observer
//! on its way in or out. After the faults, the operator adds every node that is outside as an observer, so that all can catch up.
//!
//! Entries show only the voters. So the operator knows of the other members only by the answers to its requests.

use std::fmt;

use crate::check::event::ObservedEvent;
use crate::sim::HostId;
use crate::sim::adapter_protocol::own_requests::MemberChange;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::operator::{Goal, Operator};

/// The operator's knowledge of the members.
#[derive(Debug, Default)]
pub(super) struct Joins {
    /// The first call that has asked for a [`MemberChange`] for the present goal. Answers to earlier calls are out of date.
    first_call: Option<u64>,
    /// Whether that call, or a repetition of it, has succeeded.
    has_succeeded: bool,
    /// The nodes that have had the goal [`Goal::Admit`].
    admitted: Vec<HostId>,
}

impl fmt::Display for MemberChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            MemberChange::Add(node) => Goal::Admit(node).fmt(f),
            _ => write!(f, "remove n{} from the cluster", self.message().1.0),
        }
    }
}

impl Joins {
    pub(super) fn on_call(&mut self, call: u64) {
        self.first_call.get_or_insert(call);
    }

    pub(super) fn on_goal_ended(&mut self) {
        (self.first_call, self.has_succeeded) = (None, false);
    }
}

impl Operator {
    /// Whether the first goal needs a [`MemberChange`] even if the voters are the wanted ones.
    pub(super) fn needs_member_change(&self, cluster: &Cluster<'_>, goal: Goal) -> bool {
        cluster.membership().has_joins()
            && matches!(goal, Goal::Remove(_) | Goal::Admit(_))
            && !self.joins.has_succeeded
    }

    /// The request for the first goal to a leader with these voters. `None` if `change_voters` is next.
    pub(super) fn draw_member_change(
        &mut self,
        cluster: &Cluster<'_>,
        goal: Goal,
        voters: &[usize],
    ) -> Option<MemberChange> {
        if !cluster.membership().has_joins() {
            return None;
        }
        let (node, records) = (goal.node()?, cluster.monitor().ledger().voter_records().len());
        // A script that waits for a number of voters must find the removed node outside.
        let is_direct = cluster.plan().quorum.joins.is_some() || self.receivers.chance(1, 2);
        match (goal, voters.contains(&node.index())) {
            (Goal::Admit(_), _) => Some(MemberChange::Add(node)),
            (Goal::Add(_), false) if !is_direct && !self.joins.has_succeeded => Some(MemberChange::Add(node)),
            (Goal::Remove(_), true) if is_direct && voters.len() > 1 => {
                Some(MemberChange::RemoveVoter { node, records })
            }
            (Goal::Remove(_), false) => Some(MemberChange::RemoveObserver(node)),
            _ => None,
        }
    }

    /// Handles a core's answer to the call of this number.
    pub(crate) fn on_member_change_ended(
        &mut self,
        cluster: &mut Cluster<'_>,
        from: HostId,
        change: MemberChange,
        call: u64,
        error: Option<u32>,
    ) {
        self.record_outcome(cluster, from, error, || format!("to {change}"));
        if error.is_none() {
            cluster.monitor_mut().on_member_changed(change);
        }
        let joins = &mut self.joins;
        joins.has_succeeded |= error.is_none() && joins.first_call.is_some_and(|first| first <= call);
        // A core with several tasks may have made this removal after a later addition.
        if let MemberChange::RemoveObserver(node) | MemberChange::RemoveVoter { node, .. } = change {
            joins.admitted.retain(|admitted| *admitted != node);
        }
        if let (MemberChange::RemoveVoter { node, records }, None) = (change, error) {
            let what = ObservedEvent::VoterRemoved { voter: node.index(), records };
            cluster.show(Some(from), what);
        }
    }

    /// After the faults and all other goals, lets the operator add the next node that may be outside.
    pub(crate) fn admit_next_node(&mut self, cluster: &mut Cluster<'_>) {
        if !cluster.membership().has_joins() || !self.wishes.is_empty() {
            return;
        }
        let Some(node) = cluster.roster().observers().find(|node| !self.joins.admitted.contains(node)) else { return };
        self.joins.admitted.push(node);
        self.add_goal(cluster, Goal::Admit(node), None);
    }
}
