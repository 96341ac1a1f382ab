//! The Kafka API of a node. A handler returns a response at once, or an input for the replica; in that case it makes the
//! response from the replica's answer.
//!
//! | file | job |
//! |---|---|
//! | [`api`] | decodes a request, and passes it to its handler |
//! | [`exchange`] | the types that the node and the handlers exchange |
//! | [`produce`], [`fetch`] | Produce; the Fetch of a consumer |
//! | [`offsets`], [`times`] | ListOffsets and OffsetForLeaderEpoch; the index for searches by timestamp |
//! | [`describe`] | Metadata, DescribeCluster, DescribeQuorum and UpdateRaftVoter |
//! | [`coordinators`] | FindCoordinator, OffsetFetch and InitProducerId |
//! | [`partitions`] | finds the one partition among those that a request names |
//! | `usual_frames` | a faster reader and writer for the usual Produce and Metadata |
//! | [`errors`] | the error code of each API for a refusal of the replica |

pub(crate) mod api;
pub(crate) mod coordinators;
pub(crate) mod describe;
pub(crate) mod errors;
pub(crate) mod exchange;
pub(crate) mod fetch;
pub(crate) mod offsets;
pub(crate) mod partitions;
pub(crate) mod produce;
pub(crate) mod times;
mod usual_frames;
