//! Experiments with real processes: a local quorum, its benchmark, its torture, and scenarios on it.

pub(crate) mod bench;
pub(crate) mod links;
pub(crate) mod logs;
pub(crate) mod members;
pub(crate) mod play;
pub(crate) mod quorum;
pub(crate) mod relay;
pub(crate) mod status;
pub(crate) mod torture;
