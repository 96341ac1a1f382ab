//! The simulated cluster.

pub mod foreign;
