//! Finds the events at which a failure has become likely, by branching its run.
//!
//! The *chance* at an event is the share of the branches from that event on that have the same failure. It can change only at an
//! event that draws random numbers, and is 1 after the last one. A *decisive* event is one at which it jumps.
//!
//! | file | job |
//! |---|---|
//! | `search.rs` | chooses the branches to run, and accepts a jump only if new branches confirm it |
//! | `evidence.rs` | the statistics: whether two chances differ, and where a jump most likely is |
//! | `branches.rs` | runs branches on several threads |
//! | `words.rs` | the result in words |
//!
//! The same run gives the same result with any number of threads, unless a time limit or a signal ends the search.

pub(crate) mod branches;
mod evidence;
pub(crate) mod search;
pub(crate) mod words;

pub(crate) use evidence::Tally;
