//! The other nodes: connections to them, their listeners, and two processes that claim one id.

pub mod duplicate_ids;
pub mod listener_calls;
pub mod listeners;
pub mod peers;
