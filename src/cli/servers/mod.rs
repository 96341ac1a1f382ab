//! The commands for real nodes, most of them counterparts of Kafka's tools.

mod admin_options;
pub(crate) mod allow_vote;
pub(crate) mod bench;
mod controllers;
pub(crate) mod dump_log;
mod dump_snapshot;
pub(crate) mod features;
pub(crate) mod names;
pub(crate) mod producer_perf_test;
pub(crate) mod producer_properties;
pub(crate) mod quorum;
pub(crate) mod serve;
pub(crate) mod storage;
pub(crate) mod torture;
pub(crate) mod verifiable_producer;
