//! The simulator: many nodes and clients on one thread, in virtual time.
//!
//! A `World` is made from a plan, and runs to an [`crate::outcome::Outcome`]. It simulates time, the network, the disks and the
//! faults. The nodes and clients are the same code as in the server, with the same inputs and outputs.
//!
//! A world has three parts, each a type with its own state and its own folder:
//!
//! ```text
//!   drivers    nemesis, script, workload, operator, last phases       choose
//!      │ faults, requests, timers       ▲ hooks
//!      ▼                                │
//!   cluster    hosts (node, clock, disk), network, queue              carries out
//!      │ what happens, and a view of the cluster
//!      ▼
//!   monitor    judge, history, trace, digest, marks                   watches
//! ```
//!
//! Only its own folder can change a part's fields. The cluster knows the drivers only as `Hooks`, and the monitor knows the cluster
//! only as a `ClusterView`, which it cannot change. `tests/tidy` keeps it so.
//!
//! | to follow | read |
//! |---|---|
//! | a run | `world/world.rs`, then `drivers/phases.rs` |
//! | a fault | `drivers/nemesis/choices.rs` or `drivers/script/effects.rs`, then `cluster/faults/effect.rs` |
//! | a violation | `monitor/run_judge.rs` and the properties of [`crate::check`], or else `monitor/violations.rs` |
//! | an operation of a Kafka client | `drivers/workload/kafka.rs`, `cluster/frames.rs`, `monitor/history.rs` |
//! | an operation on a whole server | `drivers/workload/servers/clients.rs`, `cluster/adapter_nodes/server_calls.rs`, `monitor/history.rs` |
//!
//! All random choices are made through [`decide`]. Each link, disk or clock has its own numbered sequence, and a
//! scenario can replace single choices. A run's digest covers every event, so equal digests mean equal runs.
//!
//! The other modules know none of the three parts:
//!
//! | module | job |
//! |---|---|
//! | `roster`, `membership` | which nodes vote, what a majority is, and how the voters may change |
//! | `hosts`, [`clock`], `client_hosts` | a machine with its process and its clocks; the machines without nodes |
//! | [`disk`], [`image`] | a disk with its cache, and what a power loss leaves of it |
//! | `net`, [`connections`], `backlog` | links, connections, and packets that wait for their receiver |
//! | [`queue`], `scheduled`, [`decide`] | the order of events, their kinds, and random choices |
//! | [`adapter_protocol`] | the protocol of adapters, and the state of a node that another program plays |
//! | `limits` | how fast links and disks are after the faults, and how soon a node must answer |
//!
//! `runner` runs a world to its end.

pub(crate) mod adapter_protocol;
mod backlog;
pub(crate) mod client_hosts;
pub(crate) mod clock;
pub(crate) mod cluster;
pub(crate) mod connections;
pub(crate) mod context;
pub(crate) mod decide;
pub(crate) mod disk;
#[cfg(test)]
mod disk_tests;
pub(crate) mod drivers;
pub(crate) mod hosts;
pub(crate) mod image;
pub(crate) mod limits;
pub(crate) mod membership;
pub(crate) mod monitor;
pub(crate) mod net;
pub(crate) mod panics;
pub(crate) mod queue;
pub(crate) mod roster;
pub(crate) mod runner;
pub(crate) mod scheduled;
pub(crate) mod world;

pub use crate::interpreter::HostId;
pub use runner::RunOptions;
pub use world::finish::Finished;

/// The most nodes in one world, observers included.
pub const NODES_MAX: usize = crate::scenario::drawn::NODES_MAX as usize;
