//! The model of Kafka's topics: records in partitions, transactions, consumers, and the committed offsets of groups.
//!
//! Offsets give the order of records, so the model needs no search. [`TopicChecker`] takes [`TopicEvent`]s in the order of
//! time, and reports each [`Anomaly`] when its kind is certain. Time and memory grow in proportion to the events.
//!
//! | file | judges |
//! |---|---|
//! | `records` | the offsets and the order of records, transactions, and the records made from one input |
//! | `polls` | each record that a consumer gets |
//! | `absences` | the records that a consumer does not get, with the exemptions for retention and compaction |
//! | `commits` | the offsets that a group fetches |
//! | `losses` | which anomalies a lawful loss of data excuses |
//!
//! `recorded` translates the histories of Jepsen's Kafka workload into events, and `read_from` finds their cycles of reads.
//!
//! Source: Kafka's design documentation, "Message Delivery Semantics" and "Log Compaction"; KIP-98; KIP-447.

mod absences;
mod anomaly;
mod checker;
mod commits;
mod event;
mod gaps;
mod losses;
mod polls;
mod read_from;
pub(crate) mod recorded;
mod records;
#[cfg(test)]
mod tests;

pub(crate) use anomaly::{Anomaly, AnomalyKind};
pub(crate) use checker::TopicChecker;
pub(crate) use event::{Cleanup, Ending, Isolation, Sending, TopicEvent};
