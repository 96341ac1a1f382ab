//! The simulator as a driver of [`crate::interpreter`], which interprets the steps of a scenario.
//!
//! | file | job |
//! |---|---|
//! | [`script`] | the progress of the steps, and their random choices |
//! | `state` | the cluster as the interpreter sees it |
//! | `orders` | carries out the interpreter's orders |
//! | `missed` | the steps that did not do all that they should |
//! | `effects` | the effect of an action on a node, or the reason why it has none |

pub(super) mod effects;
pub(crate) mod missed;
mod orders;
pub(crate) mod script;
mod state;
