//! The results of runs and sweeps on disk.
//!
//! A result replaces an earlier one of the same scenario and seed. If another scenario file has the same name, the name
//! of its folder is added. The page of a trace in format version 1 lacks the logs; replay the run to get them.

pub mod build;
pub mod evidence;
pub(crate) mod files;
pub(crate) mod history;
pub mod index;
pub(crate) mod linked_runs;
mod panics;
pub mod place;
pub mod results;
pub(crate) mod stored;
