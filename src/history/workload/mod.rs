//! Histories that are judged by another promise than the linearizability of a built-in model.
//!
//! The reader keeps each operation as the file has it ([`recorded`]). A [`Promise`] is chosen by a flag, or recognised by the
//! operations. The checker of that promise returns a [`Judgement`](judgement::Judgement), from which the text, the JSON and the
//! page are made.
//!
//! | promise | checker |
//! |---|---|
//! | an eventual set or broadcast | [`sets`] |
//! | a counter | [`counters`] |
//! | unique ids | [`ids`] |
//! | a drained queue | [`queues`] |
//! | a bank's total | [`banks`] |
//! | a level of isolation | [`transactions`] |

mod banks;
mod counters;
mod ids;
pub(crate) mod judgement;
pub(crate) mod promise;
mod queues;
pub(crate) mod recorded;
mod sets;
#[cfg(test)]
mod tests;
pub(crate) mod transactions;

pub(crate) use promise::Promise;
