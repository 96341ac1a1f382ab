//! Follows the roles, votes and commits of a quorum, to explain its outages and to time the nodes that catch up.
//!
//! The simulator and the player of real runs tell a [`QuorumWatch`] the same facts, so both worlds share each definition. The watch
//! also runs in sweeps, which record no trace: it stores something only for rare events, such as a change of role.
//!
//! | file | job |
//! |---|---|
//! | `watch` | takes the facts, and gives the results |
//! | `nodes` | the present state of the nodes and their links, and the leader that has a majority |
//! | `rounds` | the rounds of election, and why each failed |
//! | `stages` | the state of the whole quorum at each time |
//! | `waits` | the times in which a leader waited for its disk or for acknowledgements |
//! | `explain` | cuts the parts of an outage out of the stages |
//! | `catching_up`, `downloads` | the nodes that fetch what they have missed |

mod catching_up;
mod downloads;
mod explain;
mod nodes;
mod rounds;
mod stages;
#[cfg(test)]
mod tests;
mod waits;
mod watch;

pub(crate) use nodes::{Access, Belief};
pub(crate) use waits::LeaderWork;
pub(crate) use watch::{QuorumWatch, Shown};
