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
//! | part | job |
//! |---|---|
//! | [`run`] | the loop, and `serve`: from a properties file to exit |
//! | `process` | the ports, signals and metrics, which outlive a start of the node; the standstill of a damaged node |
//! | `config_file`, `providers` | reads the properties of a node; replaces variables such as `${env:NAME}` in properties |
//! | `net/`, `limits` | sockets, host names, and the limits of connections and of their memory |
//! | `data/` | the data directory: the system calls of a start, reads and file operations, and `storage allow-vote` |
//! | [`clock`], [`entropy`], [`signals`] | clocks, random numbers, SIGTERM and Ctrl-C |
//! | [`console`], [`metrics`], [`vote_right_monitor`], `snapshot_monitor`, `voter_monitor`, `bootstrap_monitor` | the log, the metrics, the reason why a node does not vote, the news of snapshots and voters, and the lack of a leader |
//! | `commit_phases` | where the time until a commit goes, for the metrics |
//! | [`admin`], [`client_config`] | questions to a running quorum, and changes of its voters; the properties of clients |
//! | [`client`], [`load`] | clients on sockets: one that waits for each answer, and the load tools |
//!
//! `real_quorum/` starts local quorums of these servers, for benchmarks and fault tests.

pub(crate) mod admin;
mod bootstrap_monitor;
pub(crate) mod client;
pub(crate) mod client_config;
pub(crate) mod clock;
mod commit_phases;
pub(crate) mod config_file;
pub(crate) mod console;
pub(crate) mod data;
pub(crate) mod entropy;
mod limits;
pub(crate) mod load;
pub(crate) mod metrics;
pub(crate) mod net;
pub(crate) mod process;
mod providers;
pub(crate) mod run;
pub(crate) mod signals;
pub(crate) mod snapshot_monitor;
pub(crate) mod vote_right_monitor;
mod voter_monitor;
