//! The steps of a scenario: each waits for its condition, then names nodes, then acts.
//!
//! | file | job |
//! |---|---|
//! | [`script`] | the progress of the steps |
//! | `conditions` | the conditions for which steps wait |
//! | [`targets`] | the nodes that a step means |
//! | `missed` | the steps that did not do all that they should |
//! | `effects` | the effect of an action on these nodes, or the reason why it has none |

mod conditions;
pub(super) mod effects;
pub(crate) mod missed;
pub mod script;
pub mod targets;
