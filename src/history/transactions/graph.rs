//! The dependencies between transactions, each with the steps that prove it.
//!
//! The first nodes are the transactions. The others are *junctions*: if each of m transactions precedes each of n
//! others, m edges lead into a junction and n edges out of it, in place of m × n edges. A path from one transaction
//! through junctions to another is one dependency. A path through junctions back to the same transaction means nothing.

use crate::history::transactions::groups::Groups;
use crate::history::transactions::history::History;

/// Collects edges.
pub(super) struct Graph<'a> {
    history: &'a History,
    edges: Vec<Edge>,
    nodes: usize,
}

/// An edge that leaves a transaction has the dependency's `cause`. An edge that enters one has its `effect`.
#[derive(Clone, Copy)]
pub(super) struct Edge {
    from: u32,
    to: u32,
    /// `None` for an edge that leaves a junction.
    pub(super) label: Option<Label>,
    pub(super) cause: Anchor,
    pub(super) effect: Anchor,
}

/// The kind of a dependency, and the rule that inferred it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Label {
    pub(super) dependency: Dependency,
    pub(super) basis: Basis,
}

/// The reason why a transaction precedes another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dependency {
    /// The other wrote a later version of a key.
    WriteWrite,
    /// The other read its write.
    WriteRead,
    /// The other wrote a later version than it read. Adya calls this an anti-dependency.
    ReadWrite,
    /// The same client ran the other later.
    Process,
    /// It completed before the other began.
    RealTime,
}

/// The evidence for the order of two versions of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Basis {
    /// The dependency needs no such evidence, or a read of a list has both versions.
    Direct,
    /// A read of a list has the earlier append, and no read has the later.
    Unread,
    /// The later writer read the earlier version.
    Update,
    /// A transaction saw the earlier writer on another key, and read the later version. Needs snapshot isolation.
    Snapshot,
    /// A transaction with the earlier version completed before one with the later began. Needs strict serializability.
    RealTime,
}

/// One end of a dependency through a key.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Anchor {
    step: u32,
    witness: u32,
}

/// A node that is not a transaction.
#[derive(Clone, Copy)]
pub(super) struct Junction(usize);

impl<'a> Graph<'a> {
    /// A graph without edges.
    pub(super) fn new(history: &'a History) -> Graph<'a> {
        Graph { history, edges: Vec::new(), nodes: history.transactions.len() }
    }

    /// Adds a dependency between the transactions of two steps, unless they are the same.
    pub(super) fn connect(&mut self, label: Label, cause: Anchor, effect: Anchor) {
        let (from, to) = (self.history.owner(cause.step()), self.history.owner(effect.step()));
        if from != to {
            self.edges.push(Edge { label: Some(label), cause, effect, ..Edge::new(from, to) });
        }
    }

    /// A new junction that leads to the transactions of these steps.
    pub(super) fn junction(&mut self, effects: impl IntoIterator<Item = Anchor>) -> Junction {
        let junction = self.nodes;
        self.nodes += 1;
        for effect in effects {
            self.edges.push(Edge { effect, ..Edge::new(junction, self.history.owner(effect.step())) });
        }
        Junction(junction)
    }

    /// A new junction that leads to a transaction, for dependencies that no key causes.
    pub(super) fn junction_to(&mut self, transaction: usize) -> Junction {
        let junction = self.junction([]);
        self.edges.push(Edge::new(junction.0, transaction));
        junction
    }

    /// Lets one junction lead to all transactions that another leads to.
    pub(super) fn chain(&mut self, from: Junction, to: Junction) {
        self.edges.push(Edge::new(from.0, to.0));
    }

    /// Adds a dependency from the transaction of a step to all that the junction leads to.
    pub(super) fn enter(&mut self, label: Label, cause: Anchor, junction: Junction) {
        let from = self.history.owner(cause.step());
        self.edges.push(Edge { label: Some(label), cause, ..Edge::new(from, junction.0) });
    }

    /// The same for a dependency that no key causes.
    pub(super) fn enter_from(&mut self, dependency: Dependency, transaction: usize, junction: Junction) {
        let label = Some(dependency.by(Basis::Direct));
        self.edges.push(Edge { label, ..Edge::new(transaction, junction.0) });
    }

    /// The edges that leave each node.
    pub(super) fn finish(self) -> Groups<Edge> {
        Groups::new(self.nodes, &self.edges, Edge::from)
    }
}

impl Edge {
    fn new(from: usize, to: usize) -> Edge {
        Edge { from: narrow(from), to: narrow(to), label: None, cause: Anchor::default(), effect: Anchor::default() }
    }

    /// The node that the edge leaves.
    pub(super) fn from(&self) -> usize {
        self.from as usize
    }

    /// The node that the edge enters.
    pub(super) fn to(&self) -> usize {
        self.to as usize
    }

    /// The dependency that begins with this edge and ends with `last`, as one edge.
    pub(super) fn ending_with(self, last: &Edge) -> Edge {
        Edge { to: last.to, effect: last.effect, ..self }
    }
}

impl Label {
    /// Whether this is an order of two writes that follows from a level of isolation, and that no read shows.
    pub(super) fn is_deduced_order(self) -> bool {
        self.dependency == Dependency::WriteWrite && matches!(self.basis, Basis::Snapshot | Basis::RealTime)
    }
}

impl Dependency {
    /// This dependency, with its evidence.
    pub(super) fn by(self, basis: Basis) -> Label {
        Label { dependency: self, basis }
    }

    /// The label of an edge in a drawing.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Dependency::WriteWrite => "ww",
            Dependency::WriteRead => "wr",
            Dependency::ReadWrite => "rw",
            Dependency::Process => "process",
            Dependency::RealTime => "realtime",
        }
    }
}

impl Anchor {
    /// A step that needs no witness.
    pub(super) fn at(step: usize) -> Anchor {
        Anchor { step: narrow(step), witness: narrow(step) }
    }

    /// Adds the step that shows the order of the versions. The [`Basis`] says how it does.
    pub(super) fn shown_by(self, witness: usize) -> Anchor {
        Anchor { witness: narrow(witness), ..self }
    }

    /// The read or write of the transaction at this end.
    pub(super) fn step(self) -> usize {
        self.step as usize
    }

    /// The step itself, if it needs no witness.
    pub(super) fn witness(self) -> usize {
        self.witness as usize
    }
}

fn narrow(index: usize) -> u32 {
    u32::try_from(index).expect("invariant: a history in memory has fewer than 2^32 steps")
}
