//! Carries out the outputs of nodes that another program plays, on the cluster's disks and network.
//!
//! [`crate::sim::adapter_protocol`] has the protocol, and the state of such a node. A file here acts on the types of its namesake there.
//!
//! | files | job |
//! |---|---|
//! | `host`, `upgrade` | starts a node with its core, gives it inputs, and carries out its outputs |
//! | `traffic`, `streams` | messages and connections |
//! | `notices`, `own_requests` | the simulator's own messages, which wait until a node is idle |
//! | `directories`, `entries`, `snapshots` | files, and their content as a core tells it |
//! | `voters`, `members` | changes of voters |
//! | `disk_errors`, `file_damage`, `task_stalls`, `rare_pauses` | the faults that only other cores get |
//! | `no_ops` | ends the records that a leader appends on its own |
//! | `fault_reports` | tells a core which faults are in force |
//! | `servers`, `server_calls`, `client_machines` | whole servers and their clients |
//! | `judging`, `steps`, `reports`, `assertions`, `topics`, `blocked_tasks` | passes the facts that a core tells to the monitor |

mod assertions;
mod blocked_tasks;
pub(crate) mod client_machines;
mod directories;
mod disk_errors;
mod entries;
mod fault_reports;
mod file_damage;
mod host;
mod judging;
mod members;
mod no_ops;
mod notices;
mod own_requests;
mod rare_pauses;
mod reports;
pub(crate) mod server_calls;
pub(crate) mod servers;
mod snapshots;
mod steps;
mod streams;
mod task_stalls;
mod topics;
mod traffic;
mod upgrade;
mod voters;
