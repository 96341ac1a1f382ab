//! The service that clients saw, as results store and show it. `history::availability` measures it.
//!
//! `measured` has one run. `figure` names the numbers of a run of which a sweep keeps a `distribution`, and `table` shows these.
//! `conditions` has the facts by which a comparison knows whether two distributions are alike.

pub(crate) mod conditions;
pub(crate) mod distribution;
pub(crate) mod figure;
pub(crate) mod measured;
pub(crate) mod table;
