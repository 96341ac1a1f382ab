//! Finds short cycles that obey a [`Rule`].
//!
//! The search walks over *states*. A state is a node and a mark, which is set if the next dependency must not be a
//! read-write one. Components of the states decide whether a cycle exists, in linear time. A breadth-first search from
//! each transaction of a component then finds the shortest, unless that takes too much work.

use std::collections::{BTreeMap, VecDeque};

use crate::history::transactions::anomaly::{Kind, Timing};
use crate::history::transactions::components;
use crate::history::transactions::graph::{Basis, Dependency, Edge, Label};
use crate::history::transactions::groups::Groups;
use crate::history::transactions::history::{Ending, History};

/// The cycles that a search admits: those of one kind and timing, and all that are worse.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rule {
    pub(super) kind: Kind,
    pub(super) timing: Timing,
    /// Whether deduced orders of writes count.
    pub(super) has_deduced_orders: bool,
}

/// The parts of a graph that have cycles, and the memory of the searches in them.
pub(super) struct Paths<'a> {
    history: &'a History,
    edges: Groups<Edge>,
    /// By state: the number of the last breadth-first search that reached it.
    reached: Vec<usize>,
    /// By state of a transaction: the state from which the search came, and the dependency that it followed.
    parents: Vec<Option<(usize, Edge)>>,
    searches: usize,
    /// The number of edges that the searches have looked at.
    work: usize,
}

impl<'a> Paths<'a> {
    /// Keeps only the edges that lie on some cycle.
    pub(super) fn new(history: &'a History, all: Groups<Edge>) -> Paths<'a> {
        let transactions = history.transactions.len();
        let mut component_of = vec![None; all.count()];
        let note = |members: &[usize]| {
            if members.iter().filter(|&&node| node < transactions).count() > 1 {
                members.iter().for_each(|&node| component_of[node] = Some(members[0]));
            }
        };
        components::for_each(all.count(), 0..transactions, |node| all.of(node), |_, edge| Some(edge.to()), note);
        let is_inside =
            |edge: &&Edge| component_of[edge.from()].is_some() && component_of[edge.from()] == component_of[edge.to()];
        let kept = Vec::from_iter(all.all().iter().filter(is_inside).copied());
        drop(all);
        let edges = Groups::new(component_of.len(), &kept, Edge::from);
        let (reached, parents) = (vec![0; 2 * edges.count()], vec![None; 2 * transactions]);
        Paths { history, edges, reached, parents, searches: 0, work: 0 }
    }

    /// Whether a rule of any kind has a cycle with this timing, without deduced orders.
    pub(super) fn has_cycles(&self, timing: Timing) -> bool {
        let rule = Rule { kind: Kind::G2Item, timing, has_deduced_orders: false };
        self.on_cycles(rule, &vec![true; self.edges.count()]).contains(&true)
    }

    /// Whether the graph has no cycle at all.
    pub(super) fn is_empty(&self) -> bool {
        self.edges.all().is_empty()
    }

    /// Offers cycles to `take`, which returns whether the cycle is of the wanted kind. After that, only shorter ones
    /// are offered. Returns false if the limit of work ended the search.
    ///
    /// If the rule admits a cycle, one is offered in spite of the limit, except for the rule of G-single.
    pub(super) fn search(&mut self, rule: Rule, mut take: impl FnMut(&[Edge]) -> bool) -> bool {
        let size = self.edges.all().len();
        let work_max = self.work + WORK_MIN + WORK_PER_EDGE * size;
        let mut is_candidate = vec![true; self.edges.count()];
        if rule.kind == Kind::G0 && rule.timing == Timing::Untimed {
            // Under read uncommitted, a transaction with an unknown ending may have aborted although it was read.
            for (node, transaction) in self.history.transactions.iter().enumerate() {
                is_candidate[node] = transaction.ending == Ending::Committed;
            }
        }
        is_candidate = self.on_cycles(rule, &is_candidate);
        let mut work_at_pruning = self.work;
        let mut length_max = usize::MAX;
        for start in 0..self.history.transactions.len() {
            if length_max < 2 {
                break;
            }
            if !is_candidate[start] {
                continue;
            }
            if self.work > work_max {
                return false;
            }
            // A cycle may also begin with a mark, and may then end with a read-write dependency.
            let marks = if rule.kind == Kind::GNonadjacent { 0..2 } else { 0..1 };
            for mark in marks {
                let cycle = self.shortest_from(2 * start + mark, rule, &is_candidate, length_max);
                if let Some(cycle) = cycle.filter(|cycle| take(cycle)) {
                    length_max = cycle.len() - 1;
                }
            }
            is_candidate[start] = false;
            if length_max >= 2 && self.work - work_at_pruning > size / 2 {
                is_candidate = self.on_cycles(rule, &is_candidate);
                self.work += size;
                work_at_pruning = self.work;
            }
        }
        true
    }

    /// By node: whether it lies in a component of the candidates that has two transactions.
    fn on_cycles(&self, rule: Rule, is_candidate: &[bool]) -> Vec<bool> {
        // The mark of G-single is never cleared, so its states form no cycle. Its cycles are nonadjacent ones too.
        let rule = if rule.kind == Kind::GSingle { Rule { kind: Kind::GNonadjacent, ..rule } } else { rule };
        let transactions = self.history.transactions.len();
        let mut is_on_cycle = vec![false; is_candidate.len()];
        let note = |states: &[usize]| {
            let mut members = states.iter().map(|state| state / 2).filter(|&node| node < transactions);
            if members.next().is_some_and(|first| members.any(|other| other != first)) {
                states.iter().for_each(|state| is_on_cycle[state / 2] = true);
            }
        };
        let roots = (0..transactions).filter(|&node| is_candidate[node]).map(|node| 2 * node);
        let follow = |state, edge: &Edge| rule.follow(state, edge).filter(|_| is_candidate[edge.to()]);
        components::for_each(2 * is_candidate.len(), roots, |state| self.edges.of(state / 2), follow, note);
        is_on_cycle
    }

    fn shortest_from(&mut self, start: usize, rule: Rule, allowed: &[bool], length_max: usize) -> Option<Vec<Edge>> {
        // The start has a number of its own for the junctions, because the last dependency may need them again.
        self.searches += 2;
        let search = self.searches;
        let mut queue = VecDeque::from([(start, 0)]);
        let mut arrivals = Vec::new();
        while let Some((state, length)) = queue.pop_front().filter(|&(_, length)| length < length_max) {
            self.follow_all(state, rule, allowed, if state == start { search - 1 } else { search }, &mut arrivals);
            for (next, edge) in arrivals.drain(..) {
                if next / 2 == start / 2 {
                    if next <= start || rule.kind == Kind::GSingle {
                        return Some(self.cycle(start, state, edge));
                    }
                    continue;
                }
                // A state without the mark allows all that the state with it allows.
                let unmarked = next - next % 2;
                if self.reached[next] != search && self.reached[unmarked] != search {
                    self.reached[next] = search;
                    self.parents[next] = Some((state, edge));
                    queue.push_back((next, length + 1));
                }
            }
        }
        None
    }

    /// Collects the dependencies of a transaction on others. Skips the junctions that have the number `search`.
    fn follow_all(&mut self, from: usize, rule: Rule, allowed: &[bool], search: usize, to: &mut Vec<(usize, Edge)>) {
        let mut pending = Vec::new();
        for first in self.edges.of(from / 2) {
            pending.push((from, first));
            while let Some((state, edge)) = pending.pop() {
                self.work += 1;
                let Some(next) = rule.follow(state, edge).filter(|_| allowed[edge.to()]) else { continue };
                if edge.to() >= self.history.transactions.len() {
                    if std::mem::replace(&mut self.reached[next], search) != search {
                        pending.extend(self.edges.of(edge.to()).iter().rev().map(|edge| (next, edge)));
                    }
                } else if edge.to() != from / 2 {
                    to.push((next, first.ending_with(edge)));
                }
            }
        }
    }

    /// The path from `start` to `last`, and the closing edge. If that visits a transaction twice, the part between.
    fn cycle(&self, start: usize, last: usize, closing: Edge) -> Vec<Edge> {
        let mut cycle = vec![closing];
        let mut state = last;
        while state != start {
            let (parent, edge) = self.parents[state].expect("invariant: a reached state has a parent");
            cycle.push(edge);
            state = parent;
        }
        cycle.reverse();
        let mut departures = BTreeMap::new();
        for (place, edge) in cycle.iter().enumerate() {
            if let Some(earlier) = departures.insert(edge.from(), place) {
                return cycle[earlier..place].to_vec();
            }
        }
        cycle
    }
}

impl Rule {
    /// The state after an edge, if the rule admits the edge in this state.
    fn follow(self, state: usize, edge: &Edge) -> Option<usize> {
        let was_marked = state % 2 == 1;
        let Some(label) = edge.label else { return Some(2 * edge.to() + state % 2) };
        let is_read_write = label.dependency == Dependency::ReadWrite;
        if !self.admits(label) || (was_marked && is_read_write) {
            return None;
        }
        let is_marked = match self.kind {
            Kind::GSingle => was_marked || is_read_write,
            Kind::GNonadjacent => is_read_write,
            _ => false,
        };
        Some(2 * edge.to() + usize::from(is_marked))
    }

    fn admits(self, label: Label) -> bool {
        let is_admitted = match label.dependency {
            Dependency::WriteWrite => self.has_deduced_orders || !label.is_deduced_order(),
            Dependency::WriteRead => self.kind != Kind::G0,
            Dependency::ReadWrite => !matches!(self.kind, Kind::G0 | Kind::G1c),
            Dependency::Process => self.timing == Timing::Process,
            Dependency::RealTime => self.timing == Timing::RealTime,
        };
        is_admitted && (label.basis != Basis::RealTime || self.timing == Timing::RealTime)
    }
}

/// Each search may look at this many edges, which is enough to be exact for some thousand transactions.
const WORK_MIN: usize = 3_000_000;
/// It may also look at each edge this often.
const WORK_PER_EDGE: usize = 2;
