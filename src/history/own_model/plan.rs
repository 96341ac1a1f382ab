//! The operations of one key, in the orders that a search needs.
//!
//! An operation that returns is known by its *rank*: the number of operations that return before it.

use std::collections::BTreeMap;

use crate::history::own_model::{Call, Class};

/// The place of an operation in the order of the returns.
pub(super) type Rank = u32;

/// The calls, sorted.
pub(super) struct Plan<'c> {
    pub calls: &'c [Call],
    /// The index of the call of each rank.
    by_rank: Vec<usize>,
    /// The rank of each call that returns.
    ranks: Vec<Option<Rank>>,
    /// The ranks in the order of the invocations.
    pub by_invocation: Vec<Rank>,
    /// The open operations that may change a state, in groups of equal ones. Both are in the order of the invocations.
    pub open_groups: Vec<Vec<usize>>,
    /// By call: whether it has a predecessor, or is one.
    is_tied: Vec<bool>,
}

impl<'c> Plan<'c> {
    /// Sorts calls that are in the order of their invocations.
    pub fn new(calls: &'c [Call]) -> Plan<'c> {
        assert!(calls.is_sorted_by_key(|call| call.invoked), "calls are in the order of their invocations");
        let mut by_rank = Vec::from_iter((0..calls.len()).filter(|&index| calls[index].returned.is_some()));
        by_rank.sort_by_key(|&index| calls[index].returned);
        let mut ranks = vec![None; calls.len()];
        for (rank, &index) in (0..).zip(&by_rank) {
            ranks[index] = Some(rank);
        }
        let mut is_tied = vec![false; calls.len()];
        for (index, call) in calls.iter().enumerate() {
            if let Some(predecessor) = call.predecessor {
                is_tied[predecessor] = true;
                is_tied[index] = true;
            }
        }
        let by_invocation = ranks.iter().flatten().copied().collect();
        Plan { calls, by_rank, ranks, by_invocation, open_groups: open_groups(calls), is_tied }
    }

    /// The number of operations that return.
    pub fn returns(&self) -> Rank {
        self.by_rank.len() as Rank
    }

    /// The index among the calls of the operation of a rank.
    pub fn index(&self, rank: Rank) -> usize {
        self.by_rank[rank as usize]
    }

    /// The operation of a rank.
    pub fn call(&self, rank: Rank) -> &Call {
        &self.calls[self.index(rank)]
    }

    /// The rank of a call; `None` if it is open.
    pub fn rank(&self, index: usize) -> Option<Rank> {
        self.ranks[index]
    }

    /// Whether a call is invoked before the operation of this rank returns.
    pub fn is_invoked_before(&self, call: &Call, rank: Rank) -> bool {
        Some(call.invoked) < self.call(rank).returned
    }

    /// Whether two operations can swap their places in an order, if their times allow it.
    pub fn are_equal(&self, one: Rank, other: Rank) -> bool {
        let is_free = |rank| !self.is_tied[self.index(rank)];
        self.call(one).class == self.call(other).class && is_free(one) && is_free(other)
    }
}

fn open_groups(calls: &[Call]) -> Vec<Vec<usize>> {
    let mut groups: Vec<Vec<usize>> = Vec::new();
    let mut numbers: BTreeMap<(Class, Option<usize>), usize> = BTreeMap::new();
    for (index, call) in calls.iter().enumerate().filter(|(_, call)| call.returned.is_none() && !call.is_read_only) {
        let number = *numbers.entry((call.class, call.predecessor)).or_insert(groups.len());
        if number == groups.len() {
            groups.push(Vec::new());
        }
        groups[number].push(index);
    }
    groups
}
