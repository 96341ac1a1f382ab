//! Experiments made of many runs.
//!
//! A campaign brings what the simulated world may not have: threads, clocks, files. It reports progress through a
//! callback and returns plain data; printing is the business of `cli`.

pub mod bench;
pub mod build;
pub mod check;
pub mod core_operation;
pub mod coverage;
pub mod decisions;
pub mod evidence;
pub mod findings;
pub mod hunt;
pub mod index;
pub mod initial_value;
pub mod known;
mod known_file;
pub mod library;
pub mod marks;
pub mod place;
pub mod reading;
pub mod results;
pub mod shrink;
pub mod sweep;
pub mod torture;
pub mod usage;

pub use known::Known;
pub use library::{Library, LoadError, Named, play};
pub use sweep::{Failure, Progress, Sweep, SweepOptions, sweep};
