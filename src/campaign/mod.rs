//! Runs of scenarios: one [`Run`], and experiments made of many.
//!
//! A campaign brings what the simulated world may not have: threads, clocks, files. It reports progress through a
//! callback and returns plain data; printing is the business of `cli`.

pub(crate) mod admission;
pub(crate) mod attempts;
pub mod check;
pub(crate) mod coverage;
pub(crate) mod findings;
pub(crate) mod flags;
pub(crate) mod general_sweep;
pub(crate) mod hunt;
mod judged;
pub(crate) mod keeper;
pub(crate) mod known;
pub(crate) mod library;
pub(crate) mod main_faults;
pub(crate) mod marks;
pub(crate) mod missed_steps;
pub(crate) mod ordered;
pub(crate) mod real_runs;
pub(crate) mod release;
mod replay;
mod run;
pub(crate) mod schedule;
pub(crate) mod shared_state;
pub(crate) mod shrinker;
pub(crate) mod store;
pub(crate) mod sweep;
mod sweep_builder;
pub(crate) mod verdict;
pub(crate) mod why;
mod workers;

pub use crate::sim::world::finish::Finished;
pub(crate) use known::FindingList;
pub(crate) use library::play;
pub use library::{Library, LoadError, Named};
pub use run::Run;
pub(crate) use sweep::SweepSettings;
pub(crate) use sweep::SweptRuns;
pub use sweep::{Failure, Progress};
pub use sweep_builder::{Sweep, SweepError, SweepResult};
