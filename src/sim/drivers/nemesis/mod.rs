//! The nemesis: it chooses faults at random times.
//!
//! | file | job |
//! |---|---|
//! | [`nemesis`] | its turns, and the faults that it delays |
//! | `choices`, `cuts` | the victims and the details of each kind of fault |
//! | [`awaited_role`], [`hits`] | faults that wait until a node has a certain role, or for a critical moment |
//! | `moments` | the critical moments of a node: after a start, a vote, an election, a truncation or a change of voters |
//!
//! Some faults wait for a role, a file operation or the work on a snapshot, because random times rarely hit these. A long run has
//! fewer lost and damaged disks, because a node must copy the whole log after each.

pub(crate) mod awaited_role;
pub(super) mod choices;
mod cuts;
pub(crate) mod hits;
pub(super) mod moments;
pub(crate) mod nemesis;
