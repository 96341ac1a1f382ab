//! Carries out the outputs of nodes that another program plays, on the cluster's disks and network.
//!
//! [`crate::sim::foreign`] has the protocol, and the state of such a node. A file here acts on the types of its namesake there.
//!
//! | files | job |
//! |---|---|
//! | `host`, `upgrade` | starts a node with its core, gives it inputs, and carries out its outputs |
//! | `traffic`, `streams` | messages and connections |
//! | `notices`, `own_requests` | the simulator's own messages, which wait until a node is idle |
//! | `directories`, `entries`, `snapshots` | files, and their content as a core tells it |
//! | `voters`, `members` | changes of voters |
//! | `disk_errors`, `file_damage`, `task_stalls`, `rare_pauses` | the faults that only other cores get |
//! | `servers`, `server_calls`, `client_machines` | whole servers and their clients |
//! | `judging`, `steps`, `reports`, `assertions`, `topics`, `blocked_tasks` | passes the facts that a core tells to the monitor |

pub(crate) mod assertions;
mod blocked_tasks;
pub(crate) mod client_machines;
mod directories;
pub(crate) mod disk_errors;
pub(crate) mod entries;
pub(crate) mod evidence;
mod file_damage;
pub(crate) mod file_limits;
mod host;
mod judging;
pub(crate) mod labels;
pub(crate) mod members;
pub(crate) mod notices;
pub(crate) mod own_requests;
mod pace;
pub(crate) mod rare_pauses;
mod reports;
pub(crate) mod server_calls;
pub(crate) mod servers;
pub(crate) mod snapshots;
pub(crate) mod steps;
pub(crate) mod streams;
mod task_stalls;
pub(crate) mod topics;
mod traffic;
pub(crate) mod upgrade;
pub(crate) mod voters;
