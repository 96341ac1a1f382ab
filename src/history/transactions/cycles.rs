//! Searches for each kind of cycle, the worst first, and names the cycles that it finds.

use crate::history::transactions::anomaly::{Anomaly, CycleEdge, Kind, Timing};
use crate::history::transactions::graph::{Basis, Dependency, Edge, Label};
use crate::history::transactions::groups::Groups;
use crate::history::transactions::history::{Ending, History};
use crate::history::transactions::paths::{Paths, Rule};
use crate::history::transactions::words::Words;
use crate::history::workload::promise::Level;

/// The shortest cycle that was found of each kind. A variant with time is left out if the kind occurs without it.
pub(super) struct Cycles<'a> {
    history: &'a History,
    found: Vec<Cycle>,
}

struct Cycle {
    class: Class,
    edges: Vec<Edge>,
    /// False if the limit of work ended the search for a shorter one.
    is_shortest: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct Class {
    kind: Kind,
    timing: Timing,
    level: Level,
}

impl<'a> Cycles<'a> {
    /// `ruled_out` is the weakest level that other anomalies rule out.
    pub(super) fn find(history: &'a History, edges: Groups<Edge>, ruled_out: Option<Level>) -> Cycles<'a> {
        let mut cycles = Cycles { history, found: Vec::new() };
        let mut paths = Paths::new(history, edges);
        if paths.is_empty() {
            return cycles;
        }
        for timing in [Timing::Untimed, Timing::Process, Timing::RealTime] {
            if !paths.has_cycles(timing) {
                continue;
            }
            for kind in [Kind::G0, Kind::G1c, Kind::GSingle, Kind::GNonadjacent, Kind::G2Item] {
                // A search with time admits all cycles without it, and would find those again.
                let is_known = |cycle: &Cycle| cycle.class.kind == kind && cycle.class.timing < timing;
                if !cycles.found.iter().any(is_known) {
                    cycles.search(&mut paths, Rule { kind, timing, has_deduced_orders: false });
                }
            }
        }
        // Deduced orders make the longest explanations, so they serve only to rule out a further level.
        for (level, kind, timing) in [
            (Level::SnapshotIsolation, Kind::GNonadjacent, Timing::Untimed),
            (Level::Serializable, Kind::G2Item, Timing::Untimed),
            (Level::StrictSerializable, Kind::G2Item, Timing::RealTime),
        ] {
            let mut levels = cycles.found.iter().map(|cycle| cycle.class.level).chain(ruled_out);
            if levels.all(|other| other > level) {
                cycles.search(&mut paths, Rule { kind, timing, has_deduced_orders: true });
            }
        }
        cycles
    }

    fn search(&mut self, paths: &mut Paths, rule: Rule) {
        let is_wanted =
            |class: Class| rule.has_deduced_orders || (class.kind == rule.kind && class.timing <= rule.timing);
        let is_exhaustive = paths.search(rule, |edges| {
            let class = classify(self.history, edges);
            self.keep(class, edges);
            is_wanted(class)
        });
        for cycle in self.found.iter_mut().filter(|cycle| is_wanted(cycle.class)) {
            cycle.is_shortest |= is_exhaustive;
        }
    }

    fn keep(&mut self, class: Class, edges: &[Edge]) {
        let covers =
            |one: Class, other: Class| one.kind == other.kind && one.timing <= other.timing && one.level <= other.level;
        let is_better =
            |kept: &Cycle| covers(kept.class, class) && (kept.class != class || kept.edges.len() <= edges.len());
        if !self.found.iter().any(is_better) {
            self.found.retain(|kept| !covers(class, kept.class));
            self.found.push(Cycle { class, edges: edges.to_vec(), is_shortest: edges.len() == 2 });
        }
    }

    /// The cycles with their sentences.
    pub(super) fn describe(&self, words: &Words) -> Vec<Anomaly> {
        self.found.iter().map(|cycle| cycle.describe(self.history, words)).collect()
    }
}

impl Cycle {
    fn describe(&self, history: &History, words: &Words) -> Anomaly {
        let Class { kind, timing, level } = self.class;
        let mut transactions = Vec::from_iter(self.edges.iter().map(Edge::from));
        let mut witnesses = Vec::new();
        let mut cycle = Vec::new();
        for edge in &self.edges {
            let label = label_of(history, edge);
            if !matches!(label.dependency, Dependency::Process | Dependency::RealTime) {
                witnesses.extend([edge.cause, edge.effect].map(|anchor| history.owner(anchor.witness())));
            }
            let sentence = words.dependency(label, edge);
            cycle.push(CycleEdge { from: edge.from(), to: edge.to(), dependency: label.dependency, sentence });
        }
        let mut members = transactions.clone();
        members.sort();
        witnesses.sort();
        witnesses.dedup();
        transactions.extend(witnesses.into_iter().filter(|witness| members.binary_search(witness).is_err()));
        let mut message = format!("each transaction must precede the next in the cycle {}", words.round(&cycle));
        if !self.is_shortest {
            message += " (a shorter one may exist)";
        }
        Anomaly { kind, timing, level, message, transactions, cycle, count: 1 }
    }
}

fn classify(history: &History, edges: &[Edge]) -> Class {
    let labels = Vec::from_iter(edges.iter().map(|edge| label_of(history, edge)));
    let is_read_write = |place: usize| labels[place % labels.len()].dependency == Dependency::ReadWrite;
    let read_writes = (0..labels.len()).filter(|&place| is_read_write(place)).count();
    let are_adjacent = (0..labels.len()).any(|place| is_read_write(place) && is_read_write(place + 1));
    let are_committed = edges.iter().all(|edge| history.transactions[edge.from()].ending == Ending::Committed);
    let (kind, level) = match read_writes {
        0 if labels.iter().any(|label| label.is_deduced_order()) => (Kind::IncompatibleOrder, Level::SnapshotIsolation),
        0 if labels.iter().any(|label| label.dependency == Dependency::WriteRead) => (Kind::G1c, Level::ReadCommitted),
        0 if are_committed => (Kind::G0, Level::ReadUncommitted),
        // Either all of them committed, or an aborted one was read.
        0 => (Kind::G0, Level::ReadCommitted),
        1 => (Kind::GSingle, Level::SnapshotIsolation),
        _ if are_adjacent => (Kind::G2Item, Level::Serializable),
        _ => (Kind::GNonadjacent, Level::SnapshotIsolation),
    };
    let timing = edges.iter().map(|edge| timing_of(history, edge)).max().unwrap_or(Timing::Untimed);
    Class { kind, timing, level: if timing == Timing::Untimed { level } else { Level::StrictSerializable } }
}

/// Real time between two transactions of one client counts as that client's order.
fn label_of(history: &History, edge: &Edge) -> Label {
    let label = edge.label.expect("invariant: a dependency begins at a transaction");
    match label.dependency {
        Dependency::RealTime if have_one_client(history, [edge.from(), edge.to()]) => {
            Dependency::Process.by(label.basis)
        }
        _ => label,
    }
}

fn timing_of(history: &History, edge: &Edge) -> Timing {
    let label = label_of(history, edge);
    let ordered = match (label.dependency, label.basis) {
        (Dependency::Process | Dependency::RealTime, _) => [edge.from(), edge.to()],
        (_, Basis::RealTime) => [edge.cause, edge.effect].map(|anchor| history.owner(anchor.witness())),
        _ => return Timing::Untimed,
    };
    if have_one_client(history, ordered) { Timing::Process } else { Timing::RealTime }
}

fn have_one_client(history: &History, [one, other]: [usize; 2]) -> bool {
    history.transactions[one].client == history.transactions[other].client
}
