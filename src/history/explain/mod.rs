//! Sentences that explain why a history is not linearizable. [`words`] chooses the explanation.

mod elements;
pub mod orders;
mod texts;
pub mod told;
pub mod words;
