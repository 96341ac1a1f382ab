//! Other cores and the kits under the simulator: seeds that pass, findings, and injected bugs.
//!
//! The whole suite takes long, so name a part: `cargo test --test cores gate::` or `stages::etcd::`. The cores need Go, cargo, or a
//! JDK and Maven. A test whose tool is missing fails.
#![expect(clippy::disallowed_methods, reason = "cores are built with other programs")]

#[path = "../bugs/mod.rs"]
mod bugs;
mod gate;
#[path = "../support/junit_schema.rs"]
mod junit_schema;
#[path = "../support/purposes.rs"]
mod purposes;
#[path = "../support/repository.rs"]
mod repository;
#[path = "../support/seeds.rs"]
mod seeds;
mod stages;
mod support;
#[path = "../support/swarm.rs"]
mod swarm;
#[path = "../support/tested.rs"]
mod tested;

const ROOT: &str = env!("CARGO_MANIFEST_DIR");

const KAFKA: &str = "kafka:4.3.1";
