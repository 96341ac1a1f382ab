//! The requests of Kafka clients: [`api`] decodes a request, and passes it to the file of its API.

pub mod api;
pub mod coordinators;
pub mod describe;
pub mod errors;
pub mod exchange;
pub mod fetch;
pub mod offsets;
pub mod partitions;
pub mod produce;
pub mod times;
