//! The present state of the nodes and their links, and the leader that has a majority.

use crate::history::availability::parts::LeaderLoss;
use crate::ids::{Epoch, Offset};
use crate::raft::view::RoleKind;
use crate::trace::states::NodeSet;

/// A node's own view of the election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Belief {
    pub role: RoleKind,
    pub epoch: Epoch,
    pub leader: Option<u32>,
}

/// The facts about a node that faults and operators decide.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Access {
    pub is_paused: bool,
    pub is_voter: bool,
    /// Whether it waits outside the cluster until it is added.
    pub is_outside: bool,
    /// Whether its link to each client is cut.
    pub lacks_clients: bool,
    /// The nodes whose link to it is cut in at least one direction.
    pub cut_from: NodeSet,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Node {
    /// `None` while the node is down.
    pub belief: Option<Belief>,
    pub access: Access,
    /// The highest one of its present process.
    pub high_watermark: Offset,
    /// Whether it leads, and has committed nothing in this epoch.
    pub is_new_leader: bool,
}

/// By number.
#[derive(Debug)]
pub(super) struct Nodes(Vec<Node>);

/// The end of the committed records, and the leader that has committed the last of them.
#[derive(Clone, Copy, Debug)]
pub(super) struct Commit {
    pub end: Offset,
    pub leader: u32,
    pub epoch: Epoch,
}

impl Node {
    /// Whether it has a process that is not paused.
    pub fn runs(&self) -> bool {
        self.belief.is_some() && !self.access.is_paused
    }

    /// Whether it believes that it leads.
    pub fn leads(&self) -> bool {
        self.belief.is_some_and(|belief| belief.role == RoleKind::Leader)
    }

    /// Whether nothing keeps it from getting records of this leader.
    pub fn can_fetch_from(&self, leader: u32) -> bool {
        self.runs() && !self.access.is_outside && !self.access.cut_from.contains(leader)
    }
}

impl Nodes {
    /// All nodes are down.
    pub fn new(count: usize) -> Nodes {
        Nodes(vec![Node::default(); count])
    }

    /// Panics unless the run has this node.
    pub fn of(&self, node: u32) -> &Node {
        &self.0[node as usize]
    }

    /// The same, to change it.
    pub fn of_mut(&mut self, node: u32) -> &mut Node {
        &mut self.0[node as usize]
    }

    /// Ascending.
    pub fn numbers(&self) -> impl Iterator<Item = u32> + use<> {
        0..self.0.len() as u32
    }

    /// Whether the node runs, and is connected to a majority of running voters.
    pub fn reaches_majority(&self, node: u32) -> bool {
        self.has_majority(node, |_| true)
    }

    /// The leader of the highest epoch among those that a connected majority accepts.
    pub fn working_leader(&self) -> Option<u32> {
        let leaders = self.numbers().filter(|&node| self.of(node).leads() && self.is_accepted(node));
        leaders.max_by_key(|&node| self.of(node).belief.map(|belief| belief.epoch))
    }

    /// The reason why a former leader does not work; `None` if only its voters have given it up.
    pub fn loss_of(&self, leader: u32) -> Option<LeaderLoss> {
        let node = self.of(leader);
        if node.belief.is_none() {
            Some(LeaderLoss::Down)
        } else if node.access.is_paused {
            Some(LeaderLoss::Paused)
        } else if !node.leads() {
            Some(LeaderLoss::SteppedDown)
        } else {
            (!self.reaches_majority(leader)).then_some(LeaderLoss::CutOff)
        }
    }

    fn is_accepted(&self, leader: u32) -> bool {
        let Node { belief: Some(led), is_new_leader, .. } = *self.of(leader) else { return false };
        // The rivals of a new leader still campaign, because they have not heard of it.
        let has_given_up = |voter: Belief| !is_new_leader && voter.epoch == led.epoch && campaigns(voter.role);
        self.has_majority(leader, |voter| voter.epoch <= led.epoch && !has_given_up(voter))
    }

    fn has_majority(&self, node: u32, is_counted: impl Fn(Belief) -> bool) -> bool {
        let voters = self.0.iter().filter(|voter| voter.access.is_voter);
        let connected = voters.clone().filter(|voter| voter.runs() && !voter.access.cut_from.contains(node));
        let counted = connected.filter(|voter| voter.belief.is_some_and(&is_counted));
        self.of(node).runs() && counted.count() > voters.count() / 2
    }
}

fn campaigns(role: RoleKind) -> bool {
    matches!(role, RoleKind::Prospective | RoleKind::Candidate)
}
