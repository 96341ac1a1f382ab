//! Writes and parses the sentences of events. No other module parses them.
//!
//! A stored event has only a sentence, because its format is released. The simulator writes the sentence here, and `lift` turns
//! the event into a [`TypedEvent`](crate::trace::typed::TypedEvent) for reports. Each parser stands beside its writer, is private
//! to this module, and has a test that reads what the writer has written.
//!
//! To reword a sentence, change its writer, and let its parser read both forms. Results of earlier releases have the old form,
//! and `samples` has sentences from them.

pub(crate) mod entries;
mod faults;
mod files;
mod lift;
mod messages;
#[cfg(test)]
mod samples;
mod states;
pub(crate) mod topics;
pub(crate) mod voters;

pub(crate) use faults::{is_drill, stop};
pub(crate) use files::{AFTER_POWER_LOSS, BELOW_SNAPSHOT, SYNC_NAMES, file_op};
pub use messages::request;
pub(crate) use messages::{
    client_request, named_response, request_correlation, response, snapshot_request, snapshot_response, unread_response,
};
pub(crate) use states::{IDLE, LEADS, NO_LONGER_LEADS, PARTITION, READY, connections, start, state, story_event};

use crate::ids::Offset;
pub(crate) use crate::trace::typed::{DownCause, NodeFault, SnapshotEvent};

fn offset(digits: &str) -> Option<Offset> {
    digits.parse().ok().map(Offset)
}
