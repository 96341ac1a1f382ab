//! The messages between replicas: from Kafka's frames to [`crate::raft::message`], and back.

pub mod answers;
pub mod peer_request;
pub mod replica_fetch;
pub mod translate;
