//! The nodes of a world: which of them vote, which observe, and how many voters are a majority.
//!
//! Only this file reads the numbers of voters and observers from a plan. Callers ask for the voters, and assume no range
//! of ids.

use crate::ids::ReplicaKey;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;

/// The voters and observers of a world. The voters are those of the last committed set.
///
/// **Invariant.** The voters are ascending, and each is one of the nodes.
#[derive(Clone, Debug)]
pub(crate) struct Roster {
    node_count: u32,
    /// The nodes of roles follow the members.
    member_count: u32,
    voters: Vec<HostId>,
}

impl Roster {
    /// The roster with which a run begins.
    pub(crate) fn initial(plan: &Plan) -> Roster {
        Roster {
            node_count: plan.node_count(),
            member_count: plan.voters + plan.observers,
            voters: (0..plan.voters).map(HostId).collect(),
        }
    }

    /// Takes the voters from a set that was committed. A node counts as a voter while the set has any key with its id.
    pub(crate) fn follow(&mut self, keys: &[ReplicaKey]) {
        self.voters = self.nodes().filter(|node| keys.iter().any(|key| key.id.0 == node.0)).collect();
    }

    /// Voters and observers, ascending.
    pub(crate) fn members(&self) -> impl Iterator<Item = HostId> + use<> {
        (0..self.member_count).map(HostId)
    }

    pub(crate) fn nodes_of_roles(&self) -> impl Iterator<Item = HostId> + use<> {
        (self.member_count..self.node_count).map(HostId)
    }

    /// The members and the nodes of roles, ascending.
    pub(crate) fn nodes(&self) -> impl Iterator<Item = HostId> + use<> {
        (0..self.node_count).map(HostId)
    }

    pub(crate) fn node_count(&self) -> usize {
        self.node_count as usize
    }

    pub(crate) fn voters(&self) -> &[HostId] {
        &self.voters
    }

    /// The nodes that copy the log and do not vote, ascending.
    pub(crate) fn observers(&self) -> impl Iterator<Item = HostId> {
        self.members().filter(|&node| !self.is_voter(node))
    }

    /// False for observers and for clients.
    pub(crate) fn is_voter(&self, host: HostId) -> bool {
        self.voters.contains(&host)
    }

    pub(crate) fn is_only_voter(&self, host: HostId) -> bool {
        self.voters == [host]
    }

    /// The fewest voters that elect a leader or commit a record.
    pub(crate) fn majority(&self) -> usize {
        self.voters.len() / 2 + 1
    }

    /// The most voters that may fail while a majority remains.
    pub(crate) fn minority(&self) -> usize {
        self.voters.len().saturating_sub(self.majority())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn voters_need_not_be_the_first_nodes() {
        let roster = Roster { node_count: 5, member_count: 5, voters: [1, 2, 4].map(HostId).to_vec() };
        assert_eq!(roster.observers().collect::<Vec<_>>(), [HostId(0), HostId(3)]);
        assert!(roster.is_voter(HostId(4)) && !roster.is_voter(HostId(0)));
        assert!(Roster { node_count: 2, member_count: 2, voters: vec![HostId(1)] }.is_only_voter(HostId(1)));
    }

    #[test]
    fn half_of_the_voters_are_neither_a_majority_nor_a_minority() {
        for (voters, majority, minority) in [(1, 1, 0), (2, 2, 0), (3, 2, 1), (4, 3, 1), (5, 3, 2)] {
            let roster = Roster { node_count: 6, member_count: 6, voters: (0..voters).map(HostId).collect() };
            assert_eq!((roster.majority(), roster.minority()), (majority, minority), "{voters} voters");
        }
    }
}
