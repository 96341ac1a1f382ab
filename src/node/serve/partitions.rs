//! Checks the partitions that a Produce, Fetch or ListOffsets names.
//!
//! There is one topic with one partition. A request may also name others, or ours twice. The response covers every
//! partition that the request names: others with UNKNOWN_TOPIC_OR_PARTITION, and repetitions of ours with
//! INVALID_REQUEST. At most one partition needs the replica. The node prepares the response with everything else, and
//! keeps it until the replica answers.

use std::time::Duration;

use kafka_protocol::messages::TopicName;
use uuid::Uuid;

use crate::node::serve::errors;
use crate::node::serve::exchange::Context;
use crate::node::serve::exchange::PartitionPlace;
use crate::time::Instant;

/// Finds our partition among those that a request names, in the order of the request.
#[derive(Debug)]
pub struct PartitionSearch<'a> {
    cx: &'a Context<'a>,
    /// Requests name topics by id from this version on.
    ids_from: i16,
    /// The position of our partition in the request.
    pub ours: Option<PartitionPlace>,
    /// The first error in the order of the request.
    pub error: i16,
}

impl PartitionSearch<'_> {
    /// Before the first partition. Requests name topics by id from version `ids_from` on.
    pub fn new<'a>(cx: &'a Context<'a>, ids_from: i16) -> PartitionSearch<'a> {
        PartitionSearch { cx, ids_from, ours: None, error: errors::NONE }
    }

    /// The error for a partition. `NONE` for the first mention of ours, whose position is stored in `ours`.
    pub fn judge(&mut self, topic: (&TopicName, Uuid), partition: i32, place: PartitionPlace) -> i16 {
        let names = self.cx.names;
        let is_by_id = self.cx.caller.version >= self.ids_from;
        let is_topic = if is_by_id { topic.1 == names.topic_id } else { *topic.0 == names.topic };
        let error = match (is_topic, partition, self.ours) {
            (false, ..) if is_by_id => errors::UNKNOWN_TOPIC_ID,
            (false, ..) | (true, ..=-1 | 1.., _) => errors::UNKNOWN_TOPIC_OR_PARTITION,
            (true, 0, Some(_)) => errors::INVALID_REQUEST,
            (true, 0, None) => {
                self.ours = Some(place);
                errors::NONE
            }
        };
        if self.error == errors::NONE {
            self.error = error;
        }
        error
    }
}

/// The deadline of a request whose client waits for `wait_ms`, within the node's limit.
pub fn deadline_after(cx: &Context<'_>, wait_ms: i32) -> Instant {
    let wait_ms = u32::try_from(wait_ms).unwrap_or(0).min(cx.config.wait_ms_max);
    cx.now.monotonic + Duration::from_millis(u64::from(wait_ms))
}
