//! The commands for real nodes, most of them counterparts of Kafka's tools.

mod admin_options;
pub mod allow_vote;
pub mod bench;
mod bench_folder;
mod bench_tables;
mod controllers;
pub mod dump_log;
mod dump_snapshot;
pub(crate) mod features;
pub mod names;
pub mod producer_perf_test;
pub mod producer_properties;
pub mod quorum;
pub mod serve;
pub mod storage;
pub mod torture;
pub mod verifiable_producer;
