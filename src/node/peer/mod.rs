//! The other nodes, as one node sees them.
//!
//! | file | job |
//! |---|---|
//! | [`peers`] | the connections that this node opens: one for each destination, with one request at a time |
//! | [`listeners`] | learns on which addresses the other nodes listen, so that clients can be sent there |
//! | [`listener_calls`] | encodes and decodes the requests to the leader about listeners |
//! | [`duplicate_ids`] | notices two processes that run with the same `node.id` |

pub(crate) mod duplicate_ids;
pub(crate) mod listener_calls;
pub(crate) mod listeners;
pub(crate) mod peers;
