//! The results of runs and sweeps on disk.
//!
//! `outputs` decides which files a command may replace, and [`place`] which folder a run gets. The page of a trace in format
//! version 1 lacks the logs; replay the run to get them.

pub(crate) mod build;
pub(crate) mod evidence;
pub(crate) mod files;
pub(crate) mod history;
pub(crate) mod index;
pub(crate) mod linked_runs;
pub(crate) mod outputs;
mod panics;
pub(crate) mod place;
pub(crate) mod purpose;
pub(crate) mod results;
pub(crate) mod stored;
