//! The results of runs and sweeps on disk.

pub mod build;
pub mod evidence;
pub mod index;
pub mod place;
pub mod results;
