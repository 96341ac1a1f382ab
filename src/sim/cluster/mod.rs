//! The cluster: machines with their disks, clocks and nodes, the network between them, and the faults in force.
//!
//! A [`Cluster`] carries out events and faults, and chooses none of its faults' victims or its clients' operations: the
//! [drivers](crate::sim::drivers) do. It reaches them only through [`Hooks`]. It shows all that happens to its
//! [monitor](crate::sim::monitor).
//!
//! | file | job |
//! |---|---|
//! | `cluster` | the state, and the parts of it that drivers may read |
//! | `hooks` | the calls from the cluster to the drivers |
//! | `events` | takes the next event from the queue, and handles it |
//! | `boot` | starts of nodes: the shared start, its repairs, the first step |
//! | `steps` | the steps of kraftbed's own nodes, and their outputs |
//! | `processes` | the ends, pauses and restarts of processes |
//! | `frames` | packets that reach a host, and frames that leave one |
//! | `storage` | disk operations, syncs that are slow or fail, reads |
//! | `data_limit` | stops a run whose files, messages and history are too large |
//! | `snapshots` | the settings and notes of snapshots, and the file operations that belong to them |
//! | `voters` | the committed voters, and the notes of nodes about them |
//! | `watching` | what the cluster and the drivers tell the monitor |
//! | [`faults`] | the effects of faults |
//! | [`adapter_nodes`] | the inputs and outputs of nodes that another program plays |

pub(crate) mod adapter_nodes;
mod boot;
mod cluster;
mod data_limit;
mod events;
pub(crate) mod faults;
mod frames;
mod hooks;
mod processes;
mod repairs;
mod snapshots;
mod steps;
mod storage;
mod voters;
mod watching;

pub(crate) use cluster::Cluster;
pub(crate) use hooks::{Answer, Hooks, NodeEvent};
pub(crate) use storage::FAST_READ;
