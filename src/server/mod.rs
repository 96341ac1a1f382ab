//! The second driver: the node of the simulator on real sockets, files and clocks.
//!
//! One thread runs the node: it polls the sockets, steps the node with what arrived, sends the frames of the step, and
//! only then touches the disk. One more thread syncs when a second disk operation waits, and always for a leader with
//! followers. The data directory belongs to one of the two threads at a time, so there are no locks. The driver decides
//! nothing that the node can decide.
//!
//! ```text
//!            ┌───────────────────────── node's thread ─────────────────────────┐
//!  sockets ─▶ network ── Input ──▶ Node ── Output ─┬─ frames ─▶ network ─▶ sockets
//!            │                      ▲              └─ file operations ─▶ disk ──┼─▶ inline, alone
//!            └──────────────────────┴── DiskDone ◀──────────────────────┘       └─▶ disk thread
//! ```
//!
//! | file | is |
//! |---|---|
//! | [`run`] | the loop, and `serve`: from a properties file to exit |
//! | [`start`] | from configuration and directory to a node |
//! | [`network`], [`binding`], [`connection`], [`addresses`], [`limit_counters`] | sockets, and the limits that they run into |
//! | [`disk`], [`files`] | files |
//! | [`storage`], [`release`] | data directories before a node runs on them |
//! | [`clock`], [`entropy`] | clocks and random numbers |
//! | [`console`], [`metrics`], [`vote_right_monitor`] | the log, the metrics, and the reason why a node does not vote |
//! | [`allow_vote`] | lets a node vote although the nodes that it waits for are lost |
//! | [`members`], [`quorum`] | a local quorum of processes, and the command that starts and stops it |
//! | [`relay`] | cuts connections in the middle of a frame, for tests and `torture` |
//! | [`admin`], [`client_config`] | questions to a running quorum; the properties of clients |
//! | [`client`], [`load`] | clients on sockets: one that waits for each answer, and the load tools |
//! | [`signals`] | SIGTERM and Ctrl-C |

pub mod admin;
pub mod client;
pub mod client_config;
pub mod clock;
pub mod console;
pub(crate) mod data;
pub mod entropy;
pub mod load;
pub mod metrics;
pub(crate) mod net;
pub mod run;
pub mod signals;
pub mod vote_right_monitor;

pub use crate::compat::server::root::*;
