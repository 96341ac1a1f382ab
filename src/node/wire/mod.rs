//! The messages between replicas: from Kafka's frames to [`crate::raft::message`], and back. The replica knows no API version.
//!
//! | file | job |
//! |---|---|
//! | [`translate`] | decodes requests; encodes requests and responses |
//! | [`answers`] | decodes responses |
//! | [`replica_fetch`] | a faster reader and writer for the usual Fetch of a replica and its response |
//! | `fetch_snapshot` | FetchSnapshot and its response |
//! | `copy` | the request of a damaged node for a copy, and its response |
//! | `log_tag` | the identity of the sender's log in the header of a request |
//! | `voter_changes` | AddRaftVoter, RemoveRaftVoter and UpdateFeatures, and their responses |
//! | [`peer_request`] | decodes frames for drivers that watch the wire |
//! | [`names`], [`fetched`] | the names that messages contain; the batches in a Fetch response |

pub(crate) mod answers;
pub(crate) mod copy;
pub(crate) mod fetch_snapshot;
pub(crate) mod fetched;
pub(crate) mod log_tag;
pub(crate) mod names;
pub(crate) mod peer_request;
pub(crate) mod replica_fetch;
pub(crate) mod translate;
pub(crate) mod voter_changes;
