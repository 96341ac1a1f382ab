//! Keeps a failure: looks for a scenario that shows its kind of violation for many seeds, with few events for each failure.
//!
//! A seed and a shrunk scenario replay only with the same code. A rate over seeds survives a change of the code, because such a
//! change acts like other seeds.
//!
//! | file | job |
//! |---|---|
//! | `search` | the order of the search, and the final measurement |
//! | `budget` | the limit of time or of runs, and its share for each phase |
//! | `proposals` | changes of a scenario that may make its failure cheaper |
//! | `conditions` | steps that follow the elections, in place of fixed times and ids |
//! | `file` | a scenario as a file without a core, a plant or a seed |
//! | `sampler` | the runs of such a file, as a sweep makes them |
//! | `rate` | their counts, and the runs that a sweep needs |
//!
//! Unless the time limit ends it, the result does not depend on the number of threads.

mod budget;
mod conditions;
mod file;
mod proposals;
mod rate;
mod sampler;
mod search;

pub(crate) use budget::Budget;
pub(crate) use search::{Failure, KeepOptions, KeptFile, keep};
