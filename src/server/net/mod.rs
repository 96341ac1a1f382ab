//! The sockets of a real node, and the limits that they run into.

pub mod addresses;
pub mod binding;
pub mod connection;
pub mod limit_counters;
pub mod network;
