//! Isolation of transactions over lists and registers: Jepsen's workloads `list-append` and `rw-register`.
//!
//! Each value is written to a key only once, so a read names the transactions that it depends on. The checker infers
//! these dependencies and looks for cycles among them. It does not search for an order of the transactions.
//!
//! | file | job |
//! |---|---|
//! | `history` | the input |
//! | `writes`, `reads` | the writer of each value, and the anomalies that need no cycle |
//! | `lists`, `registers`, `timing` | the dependencies that keys, clients and real time show |
//! | `graph`, `components`, `paths` | the dependencies as a graph, the parts that have cycles, and a shortest cycle |
//! | `cycles` | the search for each kind of cycle, and its name |
//! | `anomaly`, `words` | the findings, and their sentences |
//! | `checker` | all steps in order |
//!
//! An edge exists only if every execution that keeps the level in question has that dependency. So an anomaly is never
//! a false alarm. If the history shows the order of all writes to each key, no violation is missed either.
//!
//! Sources: Adya, "Weak Consistency" (1999), for the anomalies; Kingsbury and Alvaro, "Elle" (2020), for the inference;
//! Cerone and Gotsman, "Analysing Snapshot Isolation" (2016), for the cycles that snapshot isolation allows.

mod anomaly;
mod checker;
mod components;
mod cycles;
mod graph;
mod groups;
mod history;
mod lists;
mod paths;
mod reads;
mod registers;
#[cfg(test)]
mod tests;
mod timing;
mod words;
mod writes;

pub(crate) use anomaly::Anomaly;
pub(crate) use checker::{Conclusion, check};
pub(crate) use history::{Ending, History, KeyKind, Transaction};
pub(crate) use words::Names;
pub(crate) use writes::RepeatedWrite;
