//! Replaces `append.rs` for the alpha, whose response to an append is sent as it is.

pub use std::convert::identity as from_wire;

use openraft::LogIdOptionExt;
use openraft::raft::{AppendEntriesRequest, AppendEntriesResponse, StreamAppendResult};

use crate::types::{Raft, Types, Vote};

pub type Response = AppendEntriesResponse<Types>;
pub type StreamResponse = StreamAppendResult<Types>;

pub fn for_stream(response: Response, request: &AppendEntriesRequest<Types>) -> StreamResponse {
    let last = request.entries.last().map(|entry| entry.log_id).or(request.prev_log_id);
    response.into_stream_result(request.prev_log_id, last)
}

/// The follower's response, its vote, and the end of the entries that it confirms.
pub async fn answer(raft: &Raft, request: AppendEntriesRequest<Types>) -> Option<(Response, Vote, Option<u64>)> {
    let (vote, end) = (request.vote, request.prev_log_id.next_index() + request.entries.len() as u64);
    let response = raft.append_entries(request).await.ok()?;
    Some(match response {
        Response::Success => (response, vote, Some(end)),
        Response::PartialSuccess(last) => (response, vote, Some(last.next_index())),
        Response::Conflict => (response, vote, None),
        Response::HigherVote(higher) => (response, higher, None),
    })
}
