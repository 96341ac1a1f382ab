//! The response to an append. openraft leaves its format on the wire to the transport; this one keeps the conflict hint.

use openraft::LogIdOptionExt;
use openraft::raft::{AppendEntriesRequest, AppendError, AppendResult, ConflictHint};
use serde::{Deserialize, Serialize};

use crate::types::{LogId, Raft, Types, Vote};

pub type Response = AppendResult<Types>;
pub type StreamResponse = Response;

#[derive(Serialize, Deserialize)]
pub enum Wire {
    Matched(Option<LogId>),
    Conflict { log_id: LogId, hint: Option<Vec<LogId>> },
    HigherVote(Vote),
}

/// The follower's response, its vote, and the end of the entries that it confirms.
pub async fn answer(raft: &Raft, request: AppendEntriesRequest<Types>) -> Option<(Wire, Vote, Option<u64>)> {
    let vote = request.vote;
    Some(match raft.append_entries(request).await.ok()? {
        Ok(last) => (Wire::Matched(last), vote, Some(last.next_index())),
        Err(AppendError::Conflict { log_id, hint }) => {
            (Wire::Conflict { log_id, hint: hint.map(|hint| hint.log_ids) }, vote, None)
        }
        Err(AppendError::HigherVote(higher)) => (Wire::HigherVote(higher), higher, None),
    })
}

pub fn for_stream(response: Response, _: &AppendEntriesRequest<Types>) -> StreamResponse {
    response
}

pub fn from_wire(wire: Wire) -> Response {
    match wire {
        Wire::Matched(last) => Ok(last),
        Wire::Conflict { log_id, hint } => Err(AppendError::Conflict { log_id, hint: hint.map(ConflictHint::new) }),
        Wire::HigherVote(vote) => Err(AppendError::HigherVote(vote)),
    }
}
