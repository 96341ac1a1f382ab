//! The results of runs and sweeps on disk.

pub mod build;
pub mod evidence;
pub(crate) mod files;
pub(crate) mod history;
pub mod index;
mod panics;
pub mod place;
pub mod results;
