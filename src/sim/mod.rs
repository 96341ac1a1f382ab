//! The simulator: many nodes and clients on one thread, in virtual time.
//!
//! A [`World`] is made from a plan, and runs to an [`crate::outcome::Outcome`]. It simulates time,
//! the network, the disks and the faults. The nodes and clients are the same code as in the server, with the same
//! inputs and outputs.
//!
//! ```text
//!            ┌────────── world: take the earliest event, carry it out ──────────┐
//!            │                                                                  │
//!  nemesis, script ──▶ host (node, clock, disk) ◀── frames ── network ── frames ──▶ host (client)
//!            │              │ file operations            │ cuts, stalls, resets  │
//!            │              ▼                            ▼                       │
//!            │          cache ▸ platter             every frame                  │
//!            └──────────────────── what happened ──▶ judge ◀────────────────────┘
//! ```
//!
//! All random choices are made through [`decide`]. Each link, disk or clock has its own numbered sequence, and a
//! scenario can replace single choices. A run's digest covers every event, so equal digests mean equal runs.
//!
//! | part | job |
//! |---|---|
//! | `runner` | runs a plan to its end |
//! | [`world`] | the loop and the phases of a run; starts of nodes, frames, disk operations, clients |
//! | `faults` | the nemesis, the steps of a scenario, and their effects |
//! | `operator` | the client that changes the voters |
//! | `ending` | the phases after the faults: healing, settling, examination, drill |
//! | `observe` | shows files and frames to the judge, records the trace, counts marks |
//! | [`foreign`] | nodes that another program plays |
//! | `servers` | the clients and the last phase, where those nodes are whole key-value servers |
//! | `roster` | which nodes vote, which observe, and what a majority is |
//! | `hosts`, [`clock`] | a machine with its process, and its clocks |
//! | [`disk`], [`image`] | a disk with its cache, and what a power loss leaves of it |
//! | `net`, [`connections`], `backlog` | links, connections, and packets that wait for their receiver |
//! | [`queue`], [`decide`] | the order of events, and random choices |

mod backlog;
pub mod clock;
pub(crate) mod cluster;
pub mod connections;
pub(crate) mod context;
pub mod decide;
pub mod disk;
#[cfg(test)]
mod disk_tests;
pub(crate) mod drivers;
pub(crate) mod faults;
pub(crate) mod hosts;
pub mod image;
pub(crate) mod monitor;
pub(crate) mod net;
pub mod queue;
pub(crate) mod roster;
pub(crate) mod runner;
pub mod world;

pub use cluster::foreign;
pub use runner::RunOptions;
pub use world::finish::Finished;
pub use world::{World, WorldSize};

pub use crate::compat::sim::root::*;

/// A host, by dense number: the nodes first, then the clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct HostId(pub u32);

impl HostId {
    /// The number as an index.
    pub fn index(self) -> usize {
        self.0 as usize
    }
}

/// The most nodes in one world, observers included.
pub const NODES_MAX: usize = crate::scenario::scenario::NODES_MAX as usize;
