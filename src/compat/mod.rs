//! The paths and types of earlier releases, for other programs. `tests/tidy` keeps live code off them.
//!
//! **Paths.** There is one file for each top-level module. In it, `root` has the old names of that module, and `a_b` those of
//! its submodule `a::b`. The module imports its block with one line: `pub use crate::compat::sim::host::*;`. Names that have a
//! public successor are hidden from the documentation.
//!
//! **Types.** A released type that could not grow has a private successor. The released one stands here, with the
//! conversions and with the public functions that name it:
//!
//! | place | released | live code has |
//! |---|---|---|
//! | `plan/` | `Plan`, `FullPlan`, their steps, and the functions that run and shrink them | `scenario::drawn::Plan`, `scenario::script` |
//! | `raft/` | `Input`, `Effect` | `raft::step` |
//! | `node/`, `server/` | `Output`, and the requests to peers | `node::output` |
//! | `client/` | the requests and responses of a session | `client::message` |
//! | `check/` | `ObservedEvent`, `Property` | `check::event`, `check::property` |
//! | `sim/` | `Host`, `Clients`, `ScheduledEvent`, the outputs of another core | `sim::hosts`, `Workload`, `sim::scheduled`, `sim::foreign::answer` |
//! | `campaign/` | the faults and rounds of a torture | `lab::torture` |
//! | `known`, `foreign/` | `Known`, and a list of known findings for each version of a core | `campaign::FindingList` |
//! | `plants`, `sweeps` | `Quirk`, `SweepOptions` | `Plant`, `SweepSettings` |
//! | `first_release` | the items that only commit 50809fa had | |
//!
//! A conversion to a released type leaves out what that type cannot say, or gives it the form that its release gave it. So
//! the marker values of those releases, such as a voter's change in the form of a restart, exist only here.
//!
//! Some released types have no successor, and their pages say why: `Api`, which too many released items name, `Note` and
//! `EventKind`, which are the format of traces, and `FileName`.
//!
//! `history::Operation` has a successor, but stays in `history::released` with its conversions, because Kafka's sessions invoke it.
//!
//! Live code imports `outcome::older`, which reads released result files, and the types of two released fields:
//! `Finished::actions` and `Foreign::behind`.

pub(crate) mod campaign;
pub(crate) mod check;
pub(crate) mod cli;
pub(crate) mod client;
pub(crate) mod first_release;
pub(crate) mod foreign;
pub(crate) mod history;
pub(crate) mod known;
pub(crate) mod lib;
pub(crate) mod log;
pub(crate) mod node;
pub(crate) mod outcome;
pub(crate) mod plan;
pub(crate) mod plants;
mod protocol;
pub(crate) mod raft;
pub(crate) mod report;
pub(crate) mod scenario;
pub(crate) mod server;
pub(crate) mod sim;
pub(crate) mod sweeps;
