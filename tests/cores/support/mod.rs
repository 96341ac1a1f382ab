//! The steps that the tests of several cores share.

pub mod adapters;
pub mod controllers;
pub mod coverage;
pub mod debugger;
pub mod findings;
pub mod injected;
pub mod jvm_probe;
pub mod patches;
pub mod program;
pub mod projects;
pub mod runs;
pub mod shown;
pub mod tickets;
