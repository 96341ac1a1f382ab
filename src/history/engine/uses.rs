//! The optional operations that the states of a search have used.
//!
//! A search goes depth first, so the sets of its states form a tree: each set is its parent and one operation more. A
//! state keeps only its node. Memory therefore grows with the choices made, and not with states times optional
//! operations.

/// The operations that one state has used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct UsedSet {
    node: u32,
    /// The numbers of its operations modulo 64. Most comparisons end here.
    signature: u64,
}

impl UsedSet {
    /// No operation.
    pub const EMPTY: UsedSet = UsedSet { node: 0, signature: 0 };
}

/// All sets of one search, one of which is the current one.
pub(super) struct Uses {
    /// The empty set is the first.
    nodes: Vec<Node>,
    current: UsedSet,
    /// By operation: the node that has added it to the current set, or 0.
    added_by: Vec<u32>,
}

#[derive(Clone, Copy)]
struct Node {
    parent: u32,
    operation: u32,
}

impl Uses {
    /// For operations with numbers below `count`.
    pub fn new(count: usize) -> Uses {
        Uses { nodes: vec![Node { parent: 0, operation: 0 }], current: UsedSet::EMPTY, added_by: vec![0; count] }
    }

    /// Adds an operation to the current set, and returns that set.
    pub fn add(&mut self, operation: u32) -> UsedSet {
        let node = self.nodes.len() as u32;
        self.nodes.push(Node { parent: self.current.node, operation });
        self.added_by[operation as usize] = node;
        self.current = UsedSet { node, signature: self.current.signature | 1 << (operation % u64::BITS) };
        self.current
    }

    /// Returns to a set from which the current one has grown. `on_freed` gets each operation that was added since.
    pub fn go_back_to(&mut self, earlier: UsedSet, mut on_freed: impl FnMut(u32)) {
        let mut node = self.current.node;
        while node != earlier.node {
            let Node { parent, operation } = self.nodes[node as usize];
            self.added_by[operation as usize] = 0;
            on_freed(operation);
            node = parent;
        }
        self.current = earlier;
    }

    /// Whether the current set has the operation.
    pub fn has(&self, operation: u32) -> bool {
        self.added_by[operation as usize] != 0
    }

    /// Whether the current set has all operations of the other.
    pub fn includes(&self, other: UsedSet) -> bool {
        let is_signature_exact = self.added_by.len() <= u64::BITS as usize;
        other.signature & !self.current.signature == 0 && (is_signature_exact || self.has_all(0, other))
    }

    /// The same for the operations with numbers from `first` on.
    pub fn includes_from(&self, first: u32, other: UsedSet) -> bool {
        if first == 0 { self.includes(other) } else { self.has_all(first, other) }
    }

    fn has_all(&self, first: u32, other: UsedSet) -> bool {
        let mut node = other.node;
        while node != 0 {
            let Node { parent, operation } = self.nodes[node as usize];
            match self.added_by[operation as usize] {
                0 if operation >= first => return false,
                // From here to the root, both sets have the same nodes.
                own if own == node => return true,
                _ => node = parent,
            }
        }
        true
    }

    /// The memory of all sets.
    pub fn bytes(&self) -> u64 {
        (self.nodes.capacity() * size_of::<Node>()) as u64
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::prng::Prng;

    #[test]
    fn inclusion_agrees_with_plain_sets() {
        let (mut prng, mut uses) = (Prng::new(1, 0), Uses::new(200));
        let mut path = vec![(UsedSet::EMPTY, BTreeSet::new())];
        let mut all = path.clone();
        for _ in 0..500 {
            if prng.chance(1, 4) {
                path.truncate(1 + prng.below(path.len() as u64) as usize);
                uses.go_back_to(path[path.len() - 1].0, |_| {});
            }
            // These numbers share their signatures.
            let operation = (prng.below(3) * 64 + prng.below(2)) as u32;
            let mut plain = path[path.len() - 1].1.clone();
            if plain.insert(operation) {
                path.push((uses.add(operation), plain.clone()));
                all.push(path[path.len() - 1].clone());
            }
            for (other, other_plain) in &all {
                assert_eq!(uses.includes(*other), other_plain.is_subset(&plain));
            }
        }
    }
}
