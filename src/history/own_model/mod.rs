//! Decides a history against a model that the user has written.
//!
//! The deciders of [`super::engine`] know their objects. Here the model is a function from a state and an operation to
//! the possible next states, and nothing else is known of it. States and operations are numbers, which the caller
//! gives.
//!
//! | file | job |
//! |---|---|
//! | [`answers`] | numbers the states, and keeps the model's answers |
//! | `plan` | the operations of one key, in the orders that a search needs |
//! | `search` | looks for an order; `nodes` and `used` keep its states, and `agenda` says which to continue |
//! | [`decide`] | the verdict on one key |
//! | [`conflict`] | the operations that a violation needs |

mod agenda;
pub(crate) mod answers;
pub(crate) mod conflict;
pub(crate) mod decide;
mod nodes;
mod plan;
mod search;
#[cfg(test)]
mod tests;
mod used;

use crate::history::engine::Exhausted;

/// The number of a state of the model.
pub(crate) type State = u32;

/// The number that operations share if the model cannot tell them apart.
pub(crate) type Class = u32;

/// An operation as the search sees it. The calls of a key are listed in the order of their invocations.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Call {
    /// The position of the invocation among all events. No two events have one position.
    pub invoked: u64,
    /// The position of the return; `None` if the operation may take effect at any later time, or never.
    pub returned: Option<u64>,
    pub class: Class,
    /// Whether it changes no state.
    pub is_read_only: bool,
    /// An earlier call that returns earlier, and that this one must follow although their positions overlap.
    pub predecessor: Option<usize>,
}

/// A model, with numbers for its states and operations.
pub(crate) trait Transitions {
    /// The state before the first operation.
    fn initial(&self) -> State;

    /// Adds to `after` each state in which the operation can leave `state`: none if it cannot end as it did.
    fn step(&mut self, state: State, class: Class, after: &mut Vec<State>) -> Result<(), Stop>;

    /// The memory of its states.
    fn bytes(&self) -> u64;
}

/// The reason for which a search has no result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Stop {
    Exhausted(Exhausted),
    /// The model has failed on an operation of this class. The text says how.
    Broken(Class, String),
}

/// An operation in an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Placed {
    /// Its index among the calls.
    pub call: usize,
    pub state_after: State,
}
