//! The messages between replicas, and those that change the voters, with their fields.
//!
//! Their sentences name the epoch first: `Fetch@4 98@3` is a Fetch in epoch 4 from offset 98, after a record of epoch 3.

use std::fmt::{self, Display};

use serde::Serialize;

use crate::ids::Offset;
use crate::raft::message::{ErrorCode, FetchResponse, Fetched, Request, Response, ResponseBody, SaidHighWatermark};
use crate::trace::event::message::Api;

/// Epochs, offsets and nodes are plain numbers, as in JSON. `error` is the name of Kafka's error code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Rpc {
    VoteRequest {
        pre_vote: bool,
        epoch: u32,
        candidate: Option<u32>,
        last_offset: Option<u64>,
        last_epoch: Option<u32>,
    },
    VoteResponse {
        pre_vote: bool,
        error: Option<String>,
        epoch: u32,
        leader: Option<u32>,
        granted: bool,
    },
    BeginEpochRequest {
        epoch: u32,
        leader: Option<u32>,
    },
    BeginEpochResponse {
        error: Option<String>,
        epoch: u32,
        leader: Option<u32>,
    },
    EndEpochRequest {
        epoch: u32,
        leader: Option<u32>,
        successors: Vec<u32>,
    },
    EndEpochResponse {
        error: Option<String>,
        epoch: u32,
        leader: Option<u32>,
    },
    FetchRequest {
        epoch: u32,
        replica: Option<u32>,
        offset: Option<u64>,
        last_epoch: Option<u32>,
        high_watermark: Option<u64>,
        max_wait_ms: u64,
        max_bytes: usize,
    },
    FetchResponse {
        error: Option<String>,
        epoch: u32,
        leader: Option<u32>,
        high_watermark: Option<u64>,
        log_start_offset: u64,
        #[serde(flatten)]
        result: FetchResult,
    },
    SnapshotRequest {
        epoch: u32,
        snapshot_end_offset: u64,
        snapshot_epoch: u32,
        position: i64,
    },
    /// The bytes from `position` up to `end`, of a file with `size_bytes`.
    SnapshotResponse {
        error: Option<String>,
        epoch: u32,
        position: i64,
        end: i64,
        size_bytes: i64,
    },
    /// A request that adds or removes a voter.
    VoterChange {
        #[serde(skip)]
        api: String,
        voter: u32,
    },
    Upgrade {
        #[serde(skip)]
        api: String,
        kraft_version: i16,
    },
    /// The response to one of these two.
    ChangeOutcome {
        #[serde(skip)]
        api: String,
        error: Option<String>,
    },
    /// A message of another core, with the fields of its label. `name` is `Vote`, `PreVote`, `Append`, or one of the core's own.
    Labelled {
        #[serde(skip)]
        name: String,
        epoch: Option<u32>,
        ok: Option<bool>,
        from: Option<u64>,
        end: Option<u64>,
        last_epoch: Option<u32>,
        high_watermark: Option<u64>,
    },
}

/// The result of a Fetch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum FetchResult {
    Nothing,
    Records { first_offset: u64, end_offset: u64 },
    Diverging { diverging_end_offset: u64, diverging_epoch: u32 },
    Snapshot { snapshot_end_offset: u64, snapshot_epoch: u32 },
}

impl Rpc {
    pub(crate) fn of_request(request: &Request) -> Rpc {
        let (epoch, sender) = (request.epoch().0, request.sender().map(|id| id.0));
        match request {
            Request::Vote(vote) => Rpc::VoteRequest {
                pre_vote: vote.pre_vote,
                epoch,
                candidate: sender,
                last_offset: vote.last_offset.map(|offset| offset.0),
                last_epoch: vote.last_epoch.map(|epoch| epoch.0),
            },
            Request::BeginQuorumEpoch(_) => Rpc::BeginEpochRequest { epoch, leader: sender },
            Request::EndQuorumEpoch(end) => {
                let successors = end.successors.iter().map(|key| key.id.0).collect();
                Rpc::EndEpochRequest { epoch, leader: sender, successors }
            }
            Request::Fetch(fetch) => Rpc::FetchRequest {
                epoch,
                replica: sender,
                offset: fetch.offset.map(|offset| offset.0),
                last_epoch: fetch.last_epoch.map(|epoch| epoch.0),
                high_watermark: match fetch.high_watermark {
                    SaidHighWatermark::Known(known) => known.map(|offset| offset.0),
                    SaidHighWatermark::Unsaid => None,
                },
                max_wait_ms: fetch.max_wait.as_millis() as u64,
                max_bytes: fetch.max_bytes,
            },
        }
    }

    pub(crate) fn of_response(request: &Request, response: &Response) -> Rpc {
        let error = (response.error != ErrorCode::None).then(|| format!("{:?}", response.error));
        let (epoch, leader) = (response.epoch.0, response.leader.map(|id| id.0));
        match &response.body {
            ResponseBody::Vote { granted } => {
                let pre_vote = matches!(request, Request::Vote(vote) if vote.pre_vote);
                Rpc::VoteResponse { pre_vote, error, epoch, leader, granted: *granted }
            }
            ResponseBody::BeginQuorumEpoch => Rpc::BeginEpochResponse { error, epoch, leader },
            ResponseBody::EndQuorumEpoch => Rpc::EndEpochResponse { error, epoch, leader },
            ResponseBody::Fetch(FetchResponse { high_watermark, log_start, found }) => Rpc::FetchResponse {
                error,
                epoch,
                leader,
                high_watermark: high_watermark.map(|offset| offset.0),
                log_start_offset: log_start.0,
                result: FetchResult::of(found),
            },
        }
    }

    /// Its name in Kafka's protocol, or that of its label.
    pub(super) fn name(&self) -> String {
        match (self, self.requested_api()) {
            (Rpc::Labelled { name, .. }, _) => name.clone(),
            (_, Some(api)) => api + "Request",
            (_, None) => {
                self.answered_api().expect("invariant: a message without a label asks or answers") + "Response"
            }
        }
    }

    pub(super) fn requested_api(&self) -> Option<String> {
        Some(match self {
            Rpc::VoteRequest { .. } => "Vote".to_owned(),
            Rpc::BeginEpochRequest { .. } => "BeginQuorumEpoch".to_owned(),
            Rpc::EndEpochRequest { .. } => "EndQuorumEpoch".to_owned(),
            Rpc::FetchRequest { .. } => "Fetch".to_owned(),
            Rpc::SnapshotRequest { .. } => "FetchSnapshot".to_owned(),
            Rpc::VoterChange { api, .. } | Rpc::Upgrade { api, .. } => api.to_string(),
            _ => return None,
        })
    }

    pub(super) fn answered_api(&self) -> Option<String> {
        Some(match self {
            Rpc::VoteResponse { .. } => "Vote".to_owned(),
            Rpc::BeginEpochResponse { .. } => "BeginQuorumEpoch".to_owned(),
            Rpc::EndEpochResponse { .. } => "EndQuorumEpoch".to_owned(),
            Rpc::FetchResponse { .. } => "Fetch".to_owned(),
            Rpc::SnapshotResponse { .. } => "FetchSnapshot".to_owned(),
            Rpc::ChangeOutcome { api, .. } => api.to_string(),
            _ => return None,
        })
    }

    pub(super) fn api(&self) -> Api {
        match self {
            Rpc::VoteRequest { pre_vote: true, .. } | Rpc::VoteResponse { pre_vote: true, .. } => Api::PreVote,
            Rpc::VoteRequest { .. } | Rpc::VoteResponse { .. } => Api::Vote,
            Rpc::BeginEpochRequest { .. } | Rpc::BeginEpochResponse { .. } => Api::BeginQuorumEpoch,
            Rpc::EndEpochRequest { .. } | Rpc::EndEpochResponse { .. } => Api::EndQuorumEpoch,
            Rpc::FetchRequest { offset, .. } => Api::FetchRequest { from: offset.map(Offset) },
            Rpc::FetchResponse { result: FetchResult::Records { end_offset, .. }, .. } => {
                Api::FetchResponse { end: Some(Offset(*end_offset)) }
            }
            Rpc::FetchResponse { .. } => Api::FetchResponse { end: None },
            Rpc::SnapshotRequest { .. } | Rpc::SnapshotResponse { .. } => Api::FetchSnapshot,
            Rpc::Labelled { name, epoch: Some(_), .. } if name == "Vote" => Api::Vote,
            Rpc::Labelled { name, epoch: Some(_), .. } if name == "PreVote" => Api::PreVote,
            Rpc::Labelled { name, epoch: Some(_), .. } if name == "Append" => Api::Append,
            Rpc::Labelled { .. } | Rpc::VoterChange { .. } | Rpc::Upgrade { .. } | Rpc::ChangeOutcome { .. } => {
                Api::Other
            }
        }
    }
}

impl Display for Rpc {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let vote = |pre_vote: bool| if pre_vote { "PreVote" } else { "Vote" };
        match self {
            Rpc::VoteRequest { pre_vote, epoch, last_offset, last_epoch, .. } => {
                write!(f, "{}@{epoch} {}@{}", vote(*pre_vote), or_dash(last_offset), or_dash(last_epoch))
            }
            Rpc::VoteResponse { pre_vote, error, epoch, granted, .. } => {
                let answer = if *granted { "granted" } else { "refused" };
                write!(f, "{}@{epoch}{} {answer}", vote(*pre_vote), after(" ", error))
            }
            Rpc::BeginEpochRequest { epoch, .. } => write!(f, "BeginQuorumEpoch@{epoch}"),
            Rpc::BeginEpochResponse { error, epoch, .. } => write!(f, "BeginQuorumEpoch@{epoch}{}", after(" ", error)),
            Rpc::EndEpochRequest { epoch, .. } => write!(f, "EndQuorumEpoch@{epoch}"),
            Rpc::EndEpochResponse { error, epoch, .. } => write!(f, "EndQuorumEpoch@{epoch}{}", after(" ", error)),
            Rpc::FetchRequest { epoch, offset, last_epoch, .. } => {
                write!(f, "Fetch@{epoch} {}@{}", or_dash(offset), or_dash(last_epoch))
            }
            Rpc::FetchResponse { error, epoch, high_watermark, result, .. } => {
                write!(f, "Fetch@{epoch}{} {result} hw={}", after(" ", error), or_dash(high_watermark))
            }
            Rpc::SnapshotRequest { epoch, snapshot_end_offset, snapshot_epoch, position } => {
                write!(f, "FetchSnapshot@{epoch} {snapshot_end_offset}@{snapshot_epoch} from byte {position}")
            }
            Rpc::SnapshotResponse { error: Some(error), epoch, .. } => write!(f, "FetchSnapshot@{epoch} {error}"),
            Rpc::SnapshotResponse { error: None, epoch, position, end, size_bytes } => {
                write!(f, "FetchSnapshot@{epoch} bytes {position}..{end} of {size_bytes}")
            }
            Rpc::VoterChange { api, voter } => write!(f, "{api} n{voter}"),
            Rpc::Upgrade { api, kraft_version } => write!(f, "{api} kraft.version={kraft_version}"),
            Rpc::ChangeOutcome { api, error } => write!(f, "{api} {}", error.as_deref().unwrap_or("done")),
            Rpc::Labelled { name, epoch, ok, from, end, last_epoch, high_watermark } => {
                let offsets = match (*from, *end, *last_epoch, *ok) {
                    (.., Some(false)) => " refused".to_owned(),
                    (_, None, _, Some(true)) => " granted".to_owned(),
                    (_, Some(end), _, Some(true)) => format!(" accepted below {end}"),
                    (Some(from), Some(end), ..) => format!(" {from}..{end}"),
                    (_, Some(end), Some(last_epoch), _) => format!(" {end}@{last_epoch}"),
                    (_, end, ..) => after(" ", &end.filter(|&end| end > 0)),
                };
                write!(f, "{name}{}{offsets}{}", after("@", epoch), after(" hw=", high_watermark))
            }
        }
    }
}

impl FetchResult {
    fn of(found: &Fetched) -> FetchResult {
        match found {
            Fetched::Records(batches) => match (batches.first(), batches.last()) {
                (Some(first), Some(last)) => {
                    FetchResult::Records { first_offset: first.base_offset().0, end_offset: last.end().0 }
                }
                _ => FetchResult::Nothing,
            },
            Fetched::Diverging { epoch, end } => {
                FetchResult::Diverging { diverging_end_offset: end.0, diverging_epoch: epoch.0 }
            }
            Fetched::Snapshot(id) => {
                FetchResult::Snapshot { snapshot_end_offset: id.end.0, snapshot_epoch: id.epoch.0 }
            }
        }
    }
}

impl Display for FetchResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FetchResult::Nothing => f.write_str("nothing"),
            FetchResult::Records { first_offset, end_offset } => write!(f, "{first_offset}..{end_offset}"),
            FetchResult::Diverging { diverging_end_offset: end, diverging_epoch: epoch } => {
                write!(f, "diverging {end}@{epoch}")
            }
            FetchResult::Snapshot { snapshot_end_offset: end, snapshot_epoch: epoch } => {
                write!(f, "snapshot {end}@{epoch}")
            }
        }
    }
}

fn or_dash(number: &Option<impl Display>) -> String {
    number.as_ref().map_or("-".to_owned(), ToString::to_string)
}

/// The value after these words; nothing without a value.
pub(super) fn after(words: &str, value: &Option<impl Display>) -> String {
    value.as_ref().map_or(String::new(), |value| format!("{words}{value}"))
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::ids::Epoch;
    use crate::raft::message::FetchRequest;
    use crate::record::BatchBuilder;
    use crate::time::Timestamp;
    use crate::trace::event::Message;

    #[test]
    fn a_fetch_and_its_responses_keep_their_fields() {
        let request = Request::Fetch(FetchRequest {
            replica: None,
            epoch: Epoch(4),
            offset: Some(Offset(98)),
            last_epoch: Some(Epoch(3)),
            high_watermark: SaidHighWatermark::Known(None),
            max_wait: Duration::from_millis(500),
            max_bytes: 9,
        });
        let asked = Message::Rpc(Rpc::of_request(&request));
        assert_eq!(asked.api(), Api::FetchRequest { from: Some(Offset(98)) });
        assert_eq!(asked.to_string(), "Fetch@4 98@3");
        assert_eq!(asked.fields_in_words(), " (epoch=4 last_epoch=3 max_bytes=9 max_wait_ms=500 offset=98)");
        let mut builder = BatchBuilder::new(Timestamp(0));
        builder.push(None, Some(b"value"));
        let batch = builder.build().stamped(Offset(98), Epoch(4));
        let responses = [
            (Fetched::Records(vec![batch]), "98..99", Some(Offset(99)), 4),
            (Fetched::Records(Vec::new()), "nothing", None, 2),
            (Fetched::Diverging { epoch: Epoch(2), end: Offset(90) }, "diverging 90@2", None, 4),
        ];
        for (found, words, end, field_count) in responses {
            let body = ResponseBody::Fetch(FetchResponse { high_watermark: None, log_start: Offset::ZERO, found });
            let response = Response { error: ErrorCode::None, epoch: Epoch(4), leader: None, endpoint: None, body };
            let answer = Message::Rpc(Rpc::of_response(&request, &response));
            assert_eq!(answer.to_string(), format!("Fetch@4 {words} hw=-"));
            assert_eq!((answer.api(), answer.fields().len()), (Api::FetchResponse { end }, field_count), "{answer}");
        }
    }
}
