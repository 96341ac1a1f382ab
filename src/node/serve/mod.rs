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
mod usual_frames;
