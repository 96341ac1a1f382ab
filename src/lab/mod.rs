//! Experiments with real processes: a local quorum, its benchmark, its torture, and scenarios on it.

pub mod bench;
pub(crate) mod links;
pub(crate) mod logs;
pub mod members;
pub(crate) mod play;
pub mod quorum;
pub mod relay;
pub(crate) mod status;
pub mod torture;
