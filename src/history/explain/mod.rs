//! Sentences that explain why a history is not linearizable. [`explanation`] chooses the explanation.

mod elements;
pub(crate) mod explanation;
pub(crate) mod headline;
pub(crate) mod labels;
pub mod orders;
pub(crate) mod reason;
mod texts;
pub mod told;
pub mod words;
