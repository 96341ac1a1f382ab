//! The result of checking a history against a promise.

use crate::history::workload::promise::Level;

/// The history is violated if it has findings. Otherwise it is undecided, has nothing to check, or passes.
#[derive(Debug, Default)]
pub(crate) struct Judgement {
    /// The number of answers that could have broken the promise. If it is 0, nothing was checked.
    pub answers: u64,
    /// One of each kind, the gravest first.
    pub findings: Vec<Finding>,
    /// The reason why the history cannot pass although it has no finding.
    pub undecided: Option<String>,
    /// The levels of isolation that the history rules out, also those that were not asked for.
    pub ruled_out: Vec<Level>,
    /// Sentences that say more about the verdict, such as the limits of a pass.
    pub remarks: Vec<String>,
    /// The longest valid order of each key, by a model of the user.
    pub orders: Vec<KeyOrder>,
}

/// An order of the operations of one key. The states are in words.
#[derive(Debug)]
pub(crate) struct KeyOrder {
    /// Each operation by its index, with the state after it.
    pub steps: Vec<(usize, String)>,
    /// The first operation that no order explains, with the state before it.
    pub wrong: Option<(usize, String)>,
}

/// An anomaly with its evidence.
#[derive(Debug)]
pub(crate) struct Finding {
    /// A word for programs, such as `lost_element`.
    pub kind: &'static str,
    /// Begins with the anomaly's name and a colon.
    pub message: String,
    /// Indexes of [`Recorded::operations`](crate::history::workload::recorded::Recorded::operations).
    pub operations: Vec<usize>,
    /// Empty unless the anomaly is a cycle.
    pub cycle: Vec<Edge>,
}

/// A reason why one operation comes before another.
#[derive(Clone, Debug)]
pub(crate) struct Edge {
    pub from: usize,
    /// The name that the sentences have for `from`.
    pub name: String,
    pub to: usize,
    /// The kind of dependency, such as `wr`.
    pub label: &'static str,
    pub sentence: String,
}

/// The first instance of an anomaly, and the number of all.
#[derive(Default)]
pub(super) struct Tally {
    first: Option<Finding>,
    count: u64,
}

impl Finding {
    /// An anomaly that is no cycle.
    pub fn new(kind: &'static str, message: String, operations: Vec<usize>) -> Finding {
        Finding { kind, message, operations, cycle: Vec::new() }
    }
}

impl Tally {
    /// Counts an instance. Only the first is put into words.
    pub fn add(&mut self, finding: impl FnOnce() -> Finding) {
        self.first.get_or_insert_with(finding);
        self.count += 1;
    }

    /// The first instance. If there are more, its message ends with their number and these words.
    pub fn finding(self, are: &str) -> Option<Finding> {
        let mut first = self.first?;
        if self.count > 1 {
            first.message += &format!(". In all, {} {are}", self.count);
        }
        Some(first)
    }
}
