//! Plays a scenario on real processes, ports and files of this machine.
//!
//! [`crate::interpreter`] interprets the steps, as in the simulator. Each node is a process of [`crate::real_quorum::members`], behind a
//! [`crate::real_quorum::relay`] that cuts and delays its links. The seed decides the steps' draws and the clients' requests, but no timing,
//! so a run does not replay exactly.
//!
//! ```text
//!   player ── signals, starts ──▶ nodes ── status ──▶ journal ◀── operations ── clients
//!      └───── cuts, delays ─────▶ relays ◀─────────── requests ─────────────────┘
//! ```
//!
//! | file | job |
//! |---|---|
//! | [`refusal`] | the parts of a scenario that real processes cannot play |
//! | `player` | the phases of a run |
//! | `orders` | carries out the orders of steps |
//! | `nodes` | the processes, and their planned starts |
//! | `site` | the ports and the folder of a run |
//! | `properties` | a scenario's settings as properties |
//! | `clients`, `operator` | the threads that write and read, and the thread that changes voters |
//! | `journal`, `timeline` | the record of the run, which all threads write |
//! | `stalls` | the times in which this process itself stood still |
//! | `verdict` | the checks at the end, and the result |
#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "real processes, files, threads and time")]

mod clients;
mod journal;
mod nodes;
mod operator;
mod orders;
mod player;
mod properties;
pub(crate) mod refusal;
mod site;
mod stalls;
mod timeline;
mod verdict;

use std::path::PathBuf;

use crate::history::Operation;
use crate::outcome::Outcome;
use crate::outcome::missed::MissedStep;
use crate::server::signals::Interrupt;
use crate::trace::run_timeline::Entry;
use crate::trace::states::NodeStates;

pub(crate) use player::run;

/// The settings that no scenario has.
#[derive(Clone, Debug)]
pub(crate) struct Options {
    /// The program that runs the nodes, if it is not this one.
    pub program: Option<PathBuf>,
    /// Each run has a temporary folder in this one.
    pub root: PathBuf,
    pub interrupt: Interrupt,
}

/// A run that is over. None of its processes or ports is left.
#[derive(Debug)]
pub(crate) struct RealRun {
    pub outcome: Outcome,
    pub history: Vec<Operation>,
    /// The files of each node, each with its path below the node's folder.
    pub files: Vec<Vec<(String, Vec<u8>)>>,
    pub states: NodeStates,
    pub timeline: Vec<Entry>,
    pub missed_steps: Vec<MissedStep>,
}
