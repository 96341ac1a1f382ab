//! Apache Kafka's Raft client.

mod cures;
mod deployed;
mod findings;
mod patches;
mod runs;
mod snapshots;
mod tickets;
mod upgrade;
mod voters;
