//! The sockets of a real node.
//!
//! | file | job |
//! |---|---|
//! | [`network`] | all listeners and connections, on one poll |
//! | [`connection`] | one socket: from bytes to whole frames, and back |
//! | `memory`, `transfer` | the bounds on the bytes of requests and responses, and the clients that stall |
//! | [`binding`] | opens the sockets of a configured listener |
//! | [`addresses`] | resolves host names without making the node wait |
//! | `rotation` | lets the addresses of a name take turns |
//! | [`limit_counters`] | counts how often each limit is reached, and warns at a bounded rate |

pub(crate) mod addresses;
pub(crate) mod binding;
pub(crate) mod connection;
pub(crate) mod limit_counters;
mod memory;
pub(crate) mod network;
mod rotation;
mod transfer;
