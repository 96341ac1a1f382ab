//! Explains why a history is not linearizable.
//!
//! The rules of a model ([`registers`], [`texts`], [`sets`], [`queues`], [`locks`]) find a [`reason`]: an anomaly, and the claims
//! that show it. [`explanation`] chooses the rules. The message ([`sentences`]), the table, the page and the JSON are made from the
//! reason alone. [`accusation`] finds the answer that all of them accuse.

pub(crate) mod accusation;
pub(crate) mod claim;
pub(crate) mod explanation;
pub(crate) mod headline;
pub(crate) mod labels;
mod locks;
mod log_prefix;
pub(crate) mod orders;
mod queues;
pub(crate) mod reason;
mod registers;
mod sentences;
mod sets;
mod splits;
pub(crate) mod states;
pub(crate) mod steps;
mod texts;
pub(crate) mod told;
pub(crate) mod words;
