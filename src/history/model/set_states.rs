//! The contents of a set during a search, each under one number.
//!
//! A content is a binary tree over the names of all elements, with 64 names in a leaf. Equal subtrees are kept once. So a change
//! costs one path of the tree, and equal contents have equal numbers, however large they are.

use hashbrown::HashTable;

use crate::history::engine::sets::seen;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, mix};

/// The number of the empty tree, at every height.
const EMPTY: u32 = 0;

pub(super) struct SetStates {
    /// The bits of a leaf, or the numbers of two subtrees.
    nodes: Vec<u64>,
    table: HashTable<u32>,
    height: u32,
    /// By operation: the content that a read of the whole set has returned.
    answers: Vec<Option<u32>>,
    /// The elements that any operation removes.
    removable: u32,
}

impl SetStates {
    /// The states for these operations. The empty set is state 0.
    pub fn new(entries: &[Entry], lists: &[Vec<Name>]) -> SetStates {
        let highest = |entry: &Entry| seen(entry, lists).last().map_or(entry.a, |&last| last.max(entry.a));
        let leaves = entries.iter().map(highest).max().unwrap_or(0) / u64::BITS + 1;
        let height = leaves.next_power_of_two().ilog2();
        let mut states =
            SetStates { nodes: Vec::new(), table: HashTable::new(), height, answers: Vec::new(), removable: EMPTY };
        states.number(0);
        for entry in entries {
            let answer = (entry.action == Action::Elements).then(|| states.tree_of(seen(entry, lists), height));
            states.answers.push(answer);
            if entry.action == Action::Discard {
                states.removable = states.changed(states.removable, height, entry.a, |leaf, bit| leaf | bit);
            }
        }
        states
    }

    /// The state after operation number `op`; `None` if it cannot end as it did.
    pub fn step(&mut self, state: u32, op: usize, entry: &Entry) -> Option<u32> {
        match entry.action {
            Action::Insert => Some(self.changed(state, self.height, entry.a, |leaf, bit| leaf | bit)),
            Action::Discard => Some(self.changed(state, self.height, entry.a, |leaf, bit| leaf & !bit)),
            Action::Contains => self.has(state, entry.a).then_some(state),
            Action::Lacks => (!self.has(state, entry.a)).then_some(state),
            Action::Elements => self.answers[op].filter(|&answer| answer == state),
            other => unreachable!("{other:?} is no operation of a set: the importer checks that"),
        }
    }

    /// Whether each element of the state is in the answer of the read, or can be removed.
    pub fn leads_to(&self, state: u32, read: usize) -> bool {
        self.answers[read].is_none_or(|answer| self.is_within(state, [answer, self.removable], self.height))
    }

    /// The memory of all states.
    pub fn bytes(&self) -> u64 {
        (self.nodes.capacity() * size_of::<u64>() + self.table.allocation_size()) as u64
    }

    fn is_within(&self, tree: u32, others: [u32; 2], height: u32) -> bool {
        if tree == EMPTY || others.contains(&tree) {
            return true;
        }
        if height == 0 {
            let [one, other] = others.map(|leaf| self.nodes[leaf as usize]);
            return self.nodes[tree as usize] & !(one | other) == 0;
        }
        (0..2).all(|side| self.is_within(self.halves(tree)[side], others.map(|it| self.halves(it)[side]), height - 1))
    }

    fn has(&self, state: u32, element: Name) -> bool {
        let leaf = (1..=self.height).rev().fold(state, |tree, height| self.halves(tree)[side(element, height)]);
        self.nodes[leaf as usize] & bit(element) != 0
    }

    /// The tree in which `change` has replaced the leaf of this element. It gets the leaf, and the element's bit.
    fn changed(&mut self, tree: u32, height: u32, element: Name, change: fn(u64, u64) -> u64) -> u32 {
        if height == 0 {
            return self.number(change(self.nodes[tree as usize], bit(element)));
        }
        let (mut halves, side) = (self.halves(tree), side(element, height));
        halves[side] = self.changed(halves[side], height - 1, element, change);
        self.joined(halves)
    }

    /// `elements` are sorted.
    fn tree_of(&mut self, elements: &[Name], height: u32) -> u32 {
        if height == 0 || elements.is_empty() {
            return self.number(elements.iter().fold(0, |leaf, &element| leaf | bit(element)));
        }
        let (low, high) = elements.split_at(elements.partition_point(|&element| side(element, height) == 0));
        let halves = [low, high].map(|half| self.tree_of(half, height - 1));
        self.joined(halves)
    }

    fn halves(&self, tree: u32) -> [u32; 2] {
        let node = self.nodes[tree as usize];
        [node as u32, (node >> 32) as u32]
    }

    fn joined(&mut self, [low, high]: [u32; 2]) -> u32 {
        self.number(u64::from(high) << 32 | u64::from(low))
    }

    fn number(&mut self, node: u64) -> u32 {
        let nodes = &mut self.nodes;
        if let Some(&number) = self.table.find(mix(0, node), |&number| nodes[number as usize] == node) {
            return number;
        }
        let number = nodes.len() as u32;
        nodes.push(node);
        self.table.insert_unique(mix(0, node), number, |&number| mix(0, nodes[number as usize]));
        number
    }
}

/// The half of a tree of this height that has the element.
fn side(element: Name, height: u32) -> usize {
    ((element / u64::BITS) >> (height - 1) & 1) as usize
}

fn bit(element: Name) -> u64 {
    1 << (element % u64::BITS)
}
