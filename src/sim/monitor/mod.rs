//! The monitor: it reads the files and frames of a cluster for the judge, records the trace, and counts marks.
//!
//! The cluster tells the [`Monitor`] what happens, and lends it a [`ClusterView`]. The monitor changes nothing that a node sees.
//! Only this folder can use its fields. The cluster reaches a part, such as the judge or the digest, through its accessor.
//!
//! | file | job |
//! |---|---|
//! | `monitor`, `view` | the monitor's state, and the parts of a cluster that it may read |
//! | [`run_judge`] | the judge of one run, and its verdict |
//! | `violations` | the violations that no property finds, such as a missed demand of the scenario |
//! | `nodes`, [`inputs`] | the starts, roles and ends of a node's process, and the input of each step |
//! | `history` | the operations of the clients |
//! | `attempts` | the times that the clients saw, from which outages and latencies are measured |
//! | `quorum` | the roles, votes, commits and downloads, from which outages are explained |
//! | `frames`, `deliveries` | the frames that leave a host or reach it |
//! | [`peer_requests`], `snapshot_frames` | the requests and responses between replicas, read from the wire |
//! | [`client_frames`] | the frames between clients and nodes |
//! | `labels` | the messages of another core, read from their labels |
//! | `change_frames` | the requests that change the voters, and their responses |
//! | [`marks`] | the batches in the log files of a node |
//! | `files`, `files_at_rest` | a node's disk before each operation, and while the node is idle |
//! | `replay` | the judge's own replay of the committed log, and the snapshots that it is compared with |
//! | `voters` | the voter records that a node finds or writes |
//! | [`audit`] | the recovery of a copy of a disk, as a power loss would leave it |
//! | `upkeep` | the work on snapshots and cleaning after the faults |
//! | `memory` | the sizes of the structures in the memory of a node |
//! | [`busy_loops`] | the messages, ticks and steps that make no progress |
//! | [`coverage`] | the situations that a run reached |
//! | [`circumstances`] | what was true when another core violated a property |
//! | `logs`, `exchanges` | for reports: the changes of each log, and the requests that are repeated |
//! | `connections` | for reports: the connections of a node that asks for too many |
//! | `cores` | the promises, disk errors and entries of a node with another core |
//! | `results` | the end of a run, and its outcome |
//! | `tracing`, `run_digest` | the trace, and the digest of all events |

mod attempts;
pub(crate) mod audit;
pub(crate) mod busy_loops;
mod change_frames;
pub(crate) mod circumstances;
mod client_frames;
mod connections;
mod contents;
mod cores;
pub(crate) mod coverage;
mod deliveries;
pub(crate) mod exchanges;
mod files;
mod files_at_rest;
mod frames;
pub(crate) mod history;
mod inputs;
mod labels;
mod logs;
pub(crate) mod marks;
mod memory;
mod monitor;
mod nodes;
pub(crate) mod peer_requests;
mod quorum;
mod replay;
mod results;
pub(crate) mod run_digest;
pub(crate) mod run_judge;
mod snapshot_frames;
mod tracing;
mod upkeep;
mod view;
mod violations;
mod voters;

pub(crate) use monitor::Monitor;
pub(crate) use results::Results;
pub(crate) use view::ClusterView;
pub(crate) use violations::Demand;
