//! Which nodes can reach each other, and how soon a cluster must react to a change of that.

use std::time::Duration;

use crate::check::interests::places;

/// A set of nodes, with a bit for each.
pub type Nodes = u64;

/// The faults of a run with `tight_bounds`, at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reach {
    /// By node: the running members that get its messages, itself included. None if it is no running member.
    pub receivers: Vec<Nodes>,
    /// By node: the number of its starts.
    pub starts: Vec<u32>,
    pub members: Nodes,
    /// None while they change, or while a removed node may disturb them.
    pub voters: Nodes,
    pub bounds: Bounds,
}

/// The limits that follow from the timeouts and promises of the cores.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Bounds {
    /// Until a node follows a leader that it can reach.
    pub contact: Duration,
    /// Until voters that have lost their leader begin a new epoch.
    pub campaign: Duration,
    /// Until a leader without a majority steps down, if that is promised.
    pub step_down: Option<Duration>,
    /// Whether a node that misses the leader disturbs no other node.
    pub has_pre_vote: bool,
}

impl Reach {
    /// The nodes that are connected to this one in both directions.
    pub(super) fn linked(&self, node: usize) -> Nodes {
        select(self.receivers[node], |other| self.receivers[other] >> node & 1 == 1)
    }

    pub(super) fn is_majority(&self, nodes: Nodes) -> bool {
        (nodes & self.voters).count_ones() * 2 > self.voters.count_ones()
    }

    /// Whether the nodes form groups with all links inside, and none between them.
    pub(super) fn is_partition(&self) -> bool {
        self.receivers.iter().all(|&group| places(group).all(|node| self.receivers[node] == group))
    }

    /// The voters that belong to a majority in which all are connected.
    pub(super) fn connected_majority(&self) -> Nodes {
        let subsets = std::iter::successors(Some(self.voters), |set| Some(set.checked_sub(1)? & self.voters));
        let is_connected = |set: Nodes| places(set).all(|node| self.linked(node) & set == set);
        subsets.filter(|&set| self.is_majority(set) && is_connected(set)).fold(0, |all, set| all | set)
    }
}

/// The nodes of a set that fulfil a condition.
pub(super) fn select(nodes: Nodes, holds: impl Fn(usize) -> bool) -> Nodes {
    places(nodes).filter(|&node| holds(node)).fold(0, |all, node| all | 1 << node)
}
