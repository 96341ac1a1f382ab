//! One run. A [`World`] has a cluster and its drivers, and passes each event of the queue to one of them, until the run is over.
//!
//! | file | job |
//! |---|---|
//! | [`world`] | the loop |
//! | `branching` | other random numbers from an event on |
//! | `finish` | the results |
//! | [`size`] | counts of objects that must not accumulate |

pub(crate) mod branching;
#[cfg(test)]
mod damage_tests;
pub(crate) mod finish;
pub(crate) mod size;
pub(crate) mod world;

pub use world::World;
