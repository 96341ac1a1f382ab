//! Apache Kafka's Raft client.

mod cures;
mod findings;
mod patches;
mod runs;
mod snapshots;
mod tickets;
mod upgrade;
mod voters;
