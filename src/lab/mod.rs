//! Experiments with real processes: a local quorum, its benchmark, and its torture.

pub mod bench;
pub mod members;
pub mod quorum;
pub mod relay;
pub mod torture;
