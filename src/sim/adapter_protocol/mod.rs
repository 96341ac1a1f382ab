//! Nodes with another core than ours: another program plays them, in any language.
//!
//! The program speaks the protocol of `src/adapters/PROTOCOL.md`. The simulator neither starts it nor waits for it: it
//! gets a `Pipe`, a function from the bytes of a line to the bytes of the answer. The caller decides how the pipe
//! answers: by a process with a timeout, or by a function of a test.
//!
//! This module does not know the cluster. `sim/cluster/adapter_nodes` carries out the outputs on its disks and its network.
//!
//! ```text
//! cluster ── Input ──▶ Foreign ── Message ──▶ Core ── line ──▶ Pipe
//!     ▲                   │                                     │
//!     └── file, frame ────┴── Output … up to the next sync ◀────┘
//! ```
//!
//! - [`messages`] are the protocol as types; a [`Core`] asks, and finds out whether an answer keeps the rules.
//! - The protocol grows by `features`. An `answer` has their outputs among the others.
//! - The answer comes when the event that asked is over. Until then other runs may have their [`turns`], so that the
//!   questions of several worlds can travel together.
//! - A [`Foreign`] node keeps the facts that the core told, and the inputs and outputs that wait for the disk. Outputs
//!   are carried out in order; those behind a sync wait until the disk is done, and so do all inputs.
//! - Clients speak Kafka's protocol to every node. [`crate::sim::adapter_protocol::gateway::Gateway`] makes appends and reads of it.
//! - If the scenario cleans the logs, a core with Kafka's files gets the content of its `snapshots` from the simulator.
//! - If the `voters` may change, the operator's requests pass the gateway.
//! - A core with its own files and messages can show its `entries`, give its messages `labels`, and change its `members`. It has
//!   `declared` its settings and promises, and all that together is its `evidence`. `order` checks the places of such outputs.
//! - A run that measures gives a core its `deployed` settings.
//! - A core with goroutines or tasks has `background_syncs`, and learns of their ends and of faults by `notices`.
//! - A core with real storage has `directories`, and may get `disk_errors`. All cores have `file_limits`.
//! - Drivers have their `own_requests` to such a core. `steps` measures its running time, and `pace` scales its clock.
//! - Whole servers do not show their logs. Their clients make `server_calls`, and they may get `file_damage`.
//! - A server without a TCP of its own uses the simulator's connections as `streams`.
//! - The author of a server can add a `workload`, `assertions` and `topics`. Its tasks may have `rare_pauses`.
//!   Its checks may ask for `fault_reports`.
//! - [`ForeignNodes`] knows which nodes of a world are foreign. Properties that need facts which their cores do not tell are
//!   not judged.

pub(crate) mod answer;
pub(crate) mod assertions;
pub(crate) mod assignment;
mod background_syncs;
pub(crate) mod blob;
mod checksum;
pub(crate) mod core;
pub(crate) mod declared;
mod deployed;
mod directories;
pub(crate) mod disk_errors;
pub(crate) mod entries;
mod evidence;
pub(crate) mod fault_reports;
pub(crate) mod faults;
pub(crate) mod features;
pub(crate) mod file_damage;
mod file_limits;
mod file_names;
mod fitting;
pub(crate) mod gateway;
mod habits;
pub(crate) mod host;
pub(crate) mod labels;
pub(crate) mod members;
pub(crate) mod messages;
pub(crate) mod node;
pub(crate) mod notices;
pub(crate) mod order;
pub(crate) mod own_requests;
pub(crate) mod pace;
pub(crate) mod rare_pauses;
pub(crate) mod reader;
mod roles;
pub(crate) mod server_calls;
pub(crate) mod snapshots;
mod spelling;
pub(crate) mod steps;
pub(crate) mod streams;
pub(crate) mod thread_steps;
pub(crate) mod topics;
pub(crate) mod turns;
pub(crate) mod upgrade;
pub(crate) mod voters;
pub(crate) mod workload;

pub use assignment::{Cores, ForeignNodes};
pub use core::{Core, CoreError, Rule};
pub use node::Foreign;
