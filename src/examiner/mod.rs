//! The examiner: a client that sends a quiet cluster requests whose correct answers are known.
//!
//! It begins after the faults. For some requests the seed chooses the API version, so 15 consecutive seeds send every
//! version of the APIs of clients.
//!
//! If `connections_max` or `producers_max` is at most 64, the examiner also reaches the limit: more clients connect than
//! the leader serves, and a producer passes the largest sequence number, 2³¹ − 1.
//!
//! The leader may take a snapshot or clean its log at any time. If it has done so since a probe was made, and the answer differs from
//! the expected one, the examiner makes that group of probes anew and sends it again.
//!
//! The examiner needs nine connections. It sends nothing if `connections_max` has no room for them beside one for each
//! client and, for each node, one for each listener.

pub(crate) mod examiner;
pub(crate) mod finding;
pub(crate) mod flood;
pub(crate) mod probe;
pub(crate) mod spot_check;
pub(crate) mod tasks;
pub(crate) mod truth;

pub(crate) use examiner::{Examiner, ProbeSet};
pub(crate) use finding::Finding;
pub(crate) use truth::Truth;
