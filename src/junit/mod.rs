//! Runs a project's own JUnit tests with seeds. The manual is `src/kits/junit/README.md`.
//!
//! A test is one process, so the JVM kit simulates a whole run by itself, and [`crate::sim`] takes no part. A *calm* run has
//! no delays, and the seed 0. Every other seed draws a list of *delays*, which is all that its schedule differs by.
//!
//! [`selection`] reads the user's patterns, [`discovery`] finds their tests, [`jvm`] asks for runs, and [`sweep`] decides which
//! runs to make. [`trials`] show why a run has failed, and its [`symptom`] tells the failure from others. [`results`] judges
//! each test, [`judged`] judges the whole sweep, and [`story`] and [`reports`] present the judgement. A [`saved`] run has its
//! delays, from which [`shrinker`] removes those that the failure does not need. [`search`] makes its runs, and gets the
//! [`explanation`].

mod build_filter;
mod deaths;
pub(crate) mod discovery;
pub(crate) mod explanation;
pub(crate) mod invocations;
pub(crate) mod judged;
pub(crate) mod jvm;
mod leaves;
mod matcher;
mod pattern;
pub(crate) mod reports;
pub(crate) mod results;
pub(crate) mod run;
pub(crate) mod saved;
pub(crate) mod search;
pub(crate) mod selection;
pub(crate) mod shrinker;
pub(crate) mod story;
pub(crate) mod sweep;
mod symptom;
pub(crate) mod trials;
