//! The anomalies of transactions, and the levels of isolation that they rule out.

use crate::history::transactions::graph::Dependency;
use crate::history::workload::promise::Level;

/// One example of a kind of anomaly.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Anomaly {
    pub(crate) kind: Kind,
    pub(crate) timing: Timing,
    /// The weakest level that this example rules out.
    pub(crate) level: Level,
    /// One sentence, without the name of the kind.
    pub(crate) message: String,
    /// The transactions that the message and the edges name. Those of a cycle come first, in its order.
    pub(crate) transactions: Vec<usize>,
    /// Empty if the anomaly is not a cycle.
    pub(crate) cycle: Vec<CycleEdge>,
    /// How often the history shows the kind. Cycles are not counted.
    pub(crate) count: usize,
}

/// The reason why one transaction must precede another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CycleEdge {
    pub(crate) from: usize,
    pub(crate) to: usize,
    pub(crate) dependency: Dependency,
    pub(crate) sentence: String,
}

/// Causes stand before their consequences.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    GarbageRead,
    DuplicateElements,
    G0,
    G1a,
    G1b,
    G1c,
    IncompatibleOrder,
    Internal,
    LostUpdate,
    GSingle,
    GNonadjacent,
    G2Item,
}

/// The order that a cycle needs in addition to the dependencies through keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Timing {
    Untimed,
    /// The order in which each client ran its transactions.
    Process,
    RealTime,
}

impl Anomaly {
    /// The stable word, for programs, such as `G-single-realtime`. Cycles have the names that Jepsen gives them.
    pub(crate) fn word(&self) -> &'static str {
        let variants = match self.kind {
            Kind::GarbageRead => return "garbage-read",
            Kind::DuplicateElements => return "duplicate-elements",
            Kind::G1a => return "G1a",
            Kind::G1b => return "G1b",
            Kind::Internal => return "internal",
            Kind::LostUpdate => return "lost-update",
            Kind::G0 => ["G0", "G0-process", "G0-realtime"],
            Kind::G1c => ["G1c", "G1c-process", "G1c-realtime"],
            Kind::GSingle => ["G-single", "G-single-process", "G-single-realtime"],
            Kind::GNonadjacent => ["G-nonadjacent", "G-nonadjacent-process", "G-nonadjacent-realtime"],
            Kind::G2Item => ["G2-item", "G2-item-process", "G2-item-realtime"],
            Kind::IncompatibleOrder => {
                ["incompatible-order", "incompatible-order-process", "incompatible-order-realtime"]
            }
        };
        variants[self.timing as usize]
    }

    /// The name for people. Adya's symbols come with their usual description.
    pub(crate) fn name(&self) -> &'static str {
        match (self.kind, self.timing) {
            (_, Timing::Process | Timing::RealTime) => self.word(),
            (Kind::GarbageRead, _) => "garbage read",
            (Kind::DuplicateElements, _) => "duplicate elements",
            (Kind::G0, _) => "G0 (write cycle)",
            (Kind::G1a, _) => "G1a (aborted read)",
            (Kind::G1b, _) => "G1b (intermediate read)",
            (Kind::G1c, _) => "G1c (circular information flow)",
            (Kind::IncompatibleOrder, _) => "incompatible order",
            (Kind::Internal, _) => "internal inconsistency",
            (Kind::LostUpdate, _) => "lost update",
            (Kind::GSingle, _) => "G-single (read skew)",
            (Kind::GNonadjacent, _) => "G-nonadjacent (long fork)",
            (Kind::G2Item, _) => "G2-item (write skew)",
        }
    }
}

/// The first example of each kind of anomaly that is not a cycle, at each level.
#[derive(Default)]
pub(super) struct Examples {
    pub(super) anomalies: Vec<Anomaly>,
}

impl Examples {
    /// Counts an anomaly. `describe` gives its message and its transactions, and runs only for the first of a kind.
    pub(super) fn add(&mut self, kind: Kind, level: Level, describe: impl FnOnce() -> (String, Vec<usize>)) {
        if let Some(first) = self.anomalies.iter_mut().find(|first| first.kind == kind && first.level == level) {
            first.count += 1;
            return;
        }
        let (message, mut transactions) = describe();
        transactions.sort();
        transactions.dedup();
        let timing = Timing::Untimed;
        self.anomalies.push(Anomaly { kind, timing, level, message, transactions, cycle: Vec::new(), count: 1 });
    }
}
