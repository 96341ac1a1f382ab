//! The promises, their names, and the operations by which they are recognised.

use crate::history::format::names::Form;
use crate::history::format::{ParseError, ParseErrorKind};
use crate::history::workload::counters::Reads;
use crate::history::workload::judgement::Judgement;
use crate::history::workload::recorded::Recorded;
use crate::history::workload::{banks, counters, ids, queues, sets, transactions};

/// A guarantee that a system gives its clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Promise {
    EventualSet,
    Counter,
    EventualCounter,
    UniqueIds,
    DrainedQueue,
    BankTotal,
    Isolation(Level),
}

/// A level of isolation. Each one implies those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Level {
    ReadUncommitted,
    ReadCommitted,
    SnapshotIsolation,
    Serializable,
    StrictSerializable,
}

/// The settings of a check.
pub(crate) struct Terms<'a> {
    /// The first value of a counter or a register, or the total of a bank, as the user has written it.
    pub initial: Option<&'a str>,
    /// Whether the time is up, or a signal has come.
    pub is_over: &'a dyn Fn() -> bool,
}

impl Promise {
    pub const ALL: [Promise; 11] = [
        Promise::Isolation(Level::StrictSerializable),
        Promise::Isolation(Level::Serializable),
        Promise::Isolation(Level::SnapshotIsolation),
        Promise::Isolation(Level::ReadCommitted),
        Promise::Isolation(Level::ReadUncommitted),
        Promise::EventualSet,
        Promise::Counter,
        Promise::EventualCounter,
        Promise::UniqueIds,
        Promise::DrainedQueue,
        Promise::BankTotal,
    ];

    /// The promise of the workload that has made these operations.
    pub fn recognise(history: &Recorded) -> Option<Promise> {
        let has = |names: &[&str]| history.named(names).next().is_some();
        let is_step = |form: &Form| matches!(form, Form::Row(_, 3));
        let has_steps = |form: Form| history.values.forms(form).first().is_some_and(is_step);
        let is_counted = history.named(&["read"]).any(|(_, read)| history.integer(read.value()).is_some());
        if has(&["transfer"]) {
            Some(Promise::BankTotal)
        } else if has(&["broadcast"]) {
            Some(Promise::EventualSet)
        } else if has(&["generate"]) {
            Some(Promise::UniqueIds)
        } else if has(&["drain"]) {
            Some(Promise::DrainedQueue)
        } else if has(&counters::STEPS) || has(&["add"]) && is_counted {
            // Maelstrom marks the reads that come when the nodes have had time to agree.
            let has_final_reads = history.operations.iter().any(|operation| operation.is_final);
            Some(if has_final_reads { Promise::EventualCounter } else { Promise::Counter })
        } else {
            let is_transactional = history.operations.iter().any(|operation| has_steps(operation.asked.value));
            (is_transactional || has(&["txn"])).then_some(Promise::Isolation(Level::StrictSerializable))
        }
    }

    /// Checks a history. It fails if an operation does not belong to the workload.
    pub fn judge(self, history: &Recorded, terms: &Terms<'_>) -> Result<Judgement, ParseError> {
        match self {
            Promise::EventualSet => sets::judge(history),
            Promise::Counter => counters::judge(history, Reads::Current, terms),
            Promise::EventualCounter => counters::judge(history, Reads::Eventual, terms),
            Promise::UniqueIds => ids::judge(history),
            Promise::DrainedQueue => queues::judge(history),
            Promise::BankTotal => banks::judge(history, terms),
            Promise::Isolation(level) => transactions::judge(history, level, terms),
        }
    }

    /// The name on the command line and in results.
    pub fn name(self) -> &'static str {
        match self {
            Promise::EventualSet => "eventual-set",
            Promise::Counter => "counter",
            Promise::EventualCounter => "eventual-counter",
            Promise::UniqueIds => "unique-ids",
            Promise::DrainedQueue => "drained-queue",
            Promise::BankTotal => "bank-total",
            Promise::Isolation(level) => level.name(),
        }
    }
}

impl Level {
    /// The name on the command line and in results.
    pub fn name(self) -> &'static str {
        match self {
            Level::ReadUncommitted => "read-uncommitted",
            Level::ReadCommitted => "read-committed",
            Level::SnapshotIsolation => "snapshot-isolation",
            Level::Serializable => "serializable",
            Level::StrictSerializable => "strict-serializable",
        }
    }
}

impl Terms<'_> {
    /// The initial value as a whole number.
    pub(super) fn initial_number(&self) -> Result<Option<i64>, ParseError> {
        let wrong = |text: &str| ParseError {
            line: 1,
            column: 1,
            wrong: ParseErrorKind::Expected { expected: "a whole number after --initial", found: format!("`{text}`") },
        };
        self.initial.map(|text| text.parse().map_err(|_| wrong(text))).transpose()
    }
}
