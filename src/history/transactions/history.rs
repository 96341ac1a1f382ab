//! Transactions as the checker takes them. Keys, values, clients, transactions and steps are all dense numbers.

use std::ops::Range;

/// Transactions and their steps.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    pub(super) transactions: Vec<Transaction>,
    /// The steps of all transactions, one transaction after the other.
    pub(super) steps: Vec<Step>,
    pub(super) keys: Vec<KeyKind>,
    /// The results of all reads.
    values: Vec<u32>,
}

/// One transaction, without its steps.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Transaction {
    pub(crate) client: usize,
    pub(crate) ending: Ending,
    /// A transaction precedes another in real time if its `returned` is less than the other's `invoked`.
    pub(crate) invoked: u64,
    /// Counts only if the transaction committed.
    pub(crate) returned: u64,
}

/// The outcome that the client learned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    Committed,
    Aborted,
    Unknown,
}

/// A write appends to a list, and replaces the value of a register. Both begin empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KeyKind {
    List,
    Register,
}

/// One read or write.
#[derive(Clone, Debug)]
pub(super) struct Step {
    pub(super) transaction: usize,
    pub(super) key: usize,
    action: Action,
}

#[derive(Clone, Debug)]
enum Action {
    Write(u32),
    Read(Range<usize>),
}

impl History {
    /// Returns the number of the new key.
    pub(crate) fn add_key(&mut self, kind: KeyKind) -> usize {
        self.keys.push(kind);
        self.keys.len() - 1
    }

    /// Begins a transaction, which gets the steps that follow.
    pub(crate) fn begin(&mut self, transaction: Transaction) {
        self.transactions.push(transaction);
    }

    /// Adds a write to the last transaction.
    pub(crate) fn write(&mut self, key: usize, value: u32) {
        self.push(key, Action::Write(value));
    }

    /// Adds a read to the last transaction, unless that did not commit. A register has at most one value.
    pub(crate) fn read(&mut self, key: usize, values: &[u32]) {
        if self.transactions.last().is_some_and(|last| last.ending == Ending::Committed) {
            let start = self.values.len();
            self.values.extend_from_slice(values);
            self.push(key, Action::Read(start..self.values.len()));
        }
    }

    fn push(&mut self, key: usize, action: Action) {
        let transaction = self.transactions.len().checked_sub(1).expect("invariant: a transaction has begun");
        self.steps.push(Step { transaction, key, action });
    }

    /// The transaction that has this step.
    pub(super) fn owner(&self, step: usize) -> usize {
        self.steps[step].transaction
    }

    /// The ending of the transaction that has this step.
    pub(super) fn ending(&self, step: usize) -> Ending {
        self.transactions[self.owner(step)].ending
    }

    /// The kind of the key of this step.
    pub(super) fn kind(&self, step: usize) -> KeyKind {
        self.keys[self.steps[step].key]
    }

    /// Whether the step is a write, and not a read.
    pub(super) fn is_write(&self, step: usize) -> bool {
        matches!(self.steps[step].action, Action::Write(_))
    }

    /// The result of a read, or the one value of a write.
    pub(super) fn values(&self, step: usize) -> &[u32] {
        match &self.steps[step].action {
            Action::Write(value) => std::slice::from_ref(value),
            Action::Read(range) => &self.values[range.clone()],
        }
    }
}
