//! Makes a failure smaller: looks for the smallest scenario in which a run fails in the same way.
//!
//! The faults of the failed run become steps with their times. Then [`simplifications`] propose simpler scenarios, and each that
//! still fails in the same way takes the place of the one before. A simpler scenario has other random choices, so [`trials`]
//! run it with several seeds. In the end, most scenarios need no random choices at all (`"otherwise": "neutral"`).
//!
//! Correct code must pass the smaller scenario. [`demands`] has the rules for that.
//!
//! The result depends on the failure alone, not on time or the number of threads.

pub(crate) mod demands;
pub(crate) mod options;
mod regions;
pub(crate) mod search;
pub(crate) mod simplifications;
pub(crate) mod switched_off;
pub(crate) mod trials;

pub(crate) use options::{Progress, ShrinkOptions};
pub(crate) use search::{NotShrunk, Shrunk, shrink};
