//! The states that a search has reached, each with the way to it.
//!
//! **Invariants**
//! - Nodes are compared in full behind their hash.
//! - A node *covers* another that differs only in having used more open operations. No node in the table covers
//!   another.

use std::ops::Range;

use hashbrown::HashTable;

use crate::history::objects::mix;
use crate::history::own_model::plan::Rank;
use crate::history::own_model::used::{Used, UsedSets};
use crate::history::own_model::{Placed, State};

/// The number of a node.
pub(super) type NodeId = u32;

/// The end of the beginning of an order.
#[derive(Clone, Debug)]
pub(super) struct Position {
    pub state: State,
    /// The operations that were invoked and have no place yet, by rank. The first one is *blocked*: it needs its place
    /// before further operations are invoked.
    pub pending: Vec<Rank>,
    /// The number of operations with a rank that were invoked. It follows from the blocked one.
    pub invoked: u32,
    pub used: Used,
}

/// The meaning of [`Position::used`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OpenUse {
    /// Each open operation takes effect at most once.
    Once,
    /// An open operation may take effect again and again. Only the number of uses since the last return is limited, by
    /// the number of open operations. This allows more orders with far fewer nodes, so it can only refute.
    Repeated,
}

/// All nodes of one search.
pub(super) struct Nodes {
    pub sets: UsedSets,
    open_use: OpenUse,
    nodes: Vec<Node>,
    /// The pending operations of all nodes.
    pending: Vec<Rank>,
    /// The calls that got their places between each node and its parent.
    placed: Vec<u32>,
    /// One node for each state and list of pending operations.
    table: HashTable<NodeId>,
    /// The number of times that used operations were compared.
    pub comparisons: u64,
}

struct Node {
    state: State,
    pending: Range<u32>,
    invoked: u32,
    used: Used,
    parent: Option<NodeId>,
    placed: Range<u32>,
    /// The next node that differs only in the used operations.
    rival: Option<NodeId>,
    is_covered: bool,
}

impl Nodes {
    /// An empty table.
    pub fn new(open_use: OpenUse) -> Nodes {
        Nodes {
            sets: UsedSets::new(),
            open_use,
            nodes: Vec::new(),
            pending: Vec::new(),
            placed: Vec::new(),
            table: HashTable::new(),
            comparisons: 0,
        }
    }

    /// Adds a node, unless a known one equals or covers it.
    pub fn insert(&mut self, position: &Position, parent: Option<NodeId>, placed: &[u32]) -> Option<NodeId> {
        let hash = hash_of(position.state, &position.pending);
        let is_alike = |&id: &NodeId| {
            let node = &self.nodes[id as usize];
            node.state == position.state && slice(&self.pending, &node.pending) == position.pending
        };
        let first = self.table.find(hash, is_alike).copied();
        let rival = match first {
            Some(first) => self.rivals_beside(first, position.used)?,
            None => None,
        };
        let id = self.nodes.len() as NodeId;
        self.nodes.push(Node {
            state: position.state,
            pending: append(&mut self.pending, &position.pending),
            invoked: position.invoked,
            used: position.used,
            parent,
            placed: append(&mut self.placed, placed),
            rival,
            is_covered: false,
        });
        if let Some(entry) = first.and_then(|first| self.table.find_mut(hash, |&known| known == first)) {
            *entry = id;
            return Some(id);
        }
        self.table.insert_unique(hash, id, |&known| {
            let node = &self.nodes[known as usize];
            hash_of(node.state, slice(&self.pending, &node.pending))
        });
        Some(id)
    }

    /// Drops the rivals that a new node covers, and returns the first that is left. `None` if a rival covers the new
    /// one.
    fn rivals_beside(&mut self, first: NodeId, used: Used) -> Option<Option<NodeId>> {
        let mut next = Some(first);
        while let Some(id) = next {
            if self.covers(self.nodes[id as usize].used, used) {
                return None;
            }
            next = self.nodes[id as usize].rival;
        }
        let (mut next, mut kept) = (Some(first), None);
        while let Some(id) = next {
            let is_covered = self.covers(used, self.nodes[id as usize].used);
            let node = &mut self.nodes[id as usize];
            next = node.rival;
            node.is_covered = is_covered;
            if !is_covered {
                node.rival = kept.replace(id);
            }
        }
        Some(kept)
    }

    fn covers(&mut self, fewer: Used, more: Used) -> bool {
        self.comparisons += 1;
        match self.open_use {
            OpenUse::Once => self.sets.is_within(fewer, more),
            OpenUse::Repeated => self.sets.size(fewer) <= self.sets.size(more),
        }
    }

    /// The position of a node; `None` if a later node covers it.
    pub fn position(&self, id: NodeId) -> Option<Position> {
        let node = Some(&self.nodes[id as usize]).filter(|node| !node.is_covered)?;
        let pending = slice(&self.pending, &node.pending).to_vec();
        Some(Position { state: node.state, pending, invoked: node.invoked, used: node.used })
    }

    /// The order that leads to a node.
    pub fn order(&self, id: NodeId) -> Vec<Placed> {
        let mut order = Vec::new();
        let mut next = Some(id);
        while let Some(node) = next.map(|id| &self.nodes[id as usize]) {
            // Only the first call of a node changes the state.
            let calls = slice(&self.placed, &node.placed).iter().rev();
            order.extend(calls.map(|&call| Placed { call: call as usize, state_after: node.state }));
            next = node.parent;
        }
        order.reverse();
        order
    }

    /// The memory of the nodes and their lists.
    pub fn bytes(&self) -> usize {
        let lists = (self.pending.capacity() + self.placed.capacity()) * size_of::<u32>();
        self.nodes.capacity() * size_of::<Node>() + lists + self.table.allocation_size() + self.sets.bytes()
    }

    /// Whether its lists would soon outgrow their numbers of 32 bits.
    pub fn is_full(&self) -> bool {
        self.pending.len().max(self.placed.len()) > u32::MAX as usize / 2
    }
}

fn hash_of(state: State, pending: &[Rank]) -> u64 {
    pending.iter().fold(mix(0, state.into()), |hash, &rank| mix(hash, rank.into()))
}

fn slice<'l>(list: &'l [u32], range: &Range<u32>) -> &'l [u32] {
    &list[range.start as usize..range.end as usize]
}

fn append(list: &mut Vec<u32>, more: &[u32]) -> Range<u32> {
    let start = list.len() as u32;
    list.extend_from_slice(more);
    start..list.len() as u32
}
