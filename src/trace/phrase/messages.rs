//! The sentences of `Sent` and `Received` events.
//!
//! Two writers stand elsewhere. `node::wire::peer_request::describe` names a request by its header: `Produce v9#48`.
//! `sim::foreign::labels` writes the messages of another core in the form of ours: `Append@4 7..9 hw=7`.

use std::fmt::Display;
use std::ops::Range;

use crate::ids::Epoch;
use crate::log::SnapshotId;
use crate::raft::message::{FetchResponse, Fetched, Request, Response, ResponseBody};
use crate::trace::phrase::offset;
use crate::trace::typed::{Api, Correlation, Message, Text};

/// A request of a replica, as traces and golden scripts write it: `Fetch@4 98@3`.
pub fn request(request: &Request) -> String {
    let api = api_name(request);
    match request {
        Request::Vote(vote) => {
            format!("{api}@{} {}@{}", vote.epoch, or_dash(vote.last_offset), or_dash(vote.last_epoch))
        }
        Request::BeginQuorumEpoch(begin) => format!("{api}@{}", begin.epoch),
        Request::EndQuorumEpoch(end) => format!("{api}@{}", end.epoch),
        Request::Fetch(fetch) => {
            format!("{api}@{} {}@{}", fetch.epoch, or_dash(fetch.offset), or_dash(fetch.last_epoch))
        }
    }
}

/// The response to a request of a replica: `Vote@4 granted`, `Fetch@4 98..120 hw=98`.
pub(crate) fn response(request: &Request, response: &Response) -> String {
    let error = if response.error.code() == 0 { String::new() } else { format!(" {:?}", response.error) };
    let body = match &response.body {
        ResponseBody::Vote { granted: true } => " granted".to_owned(),
        ResponseBody::Vote { granted: false } => " refused".to_owned(),
        ResponseBody::BeginQuorumEpoch | ResponseBody::EndQuorumEpoch => String::new(),
        ResponseBody::Fetch(FetchResponse { high_watermark, found, .. }) => {
            format!(" {} hw={}", fetched(found), or_dash(*high_watermark))
        }
    };
    format!("{}@{}{error}{body}", api_name(request), response.epoch)
}

/// A FetchSnapshot for the bytes from a position on: `FetchSnapshot@4 120@3 from byte 512`.
pub(crate) fn snapshot_request(epoch: Epoch, id: SnapshotId, position: i64) -> String {
    format!("FetchSnapshot@{epoch} {}@{} from byte {position}", id.end, id.epoch)
}

/// Its response, with a range of bytes and the size of the file, or with an error: `FetchSnapshot@4 bytes 512..1024 of 1300`.
pub(crate) fn snapshot_response(epoch: Epoch, found: Result<(Range<i64>, i64), String>) -> String {
    let found = found.map_or_else(|error| error, |(bytes, size)| format!("bytes {bytes:?} of {size}"));
    format!("FetchSnapshot@{epoch} {found}")
}

/// A response of which only the header is read: `answer to #48, 102 bytes`.
pub(crate) fn unread_response(correlation: i32, size_bytes: usize) -> String {
    format!("{ANSWER}#{correlation}, {size_bytes} bytes")
}

/// The same if its request is known: `answer to Produce #48: NotLeaderOrFollower`.
pub(crate) fn named_response(request: &str, correlation: i32, error: Option<String>) -> String {
    let error = error.map_or(String::new(), |error| format!(": {error}"));
    format!("{ANSWER}{}{error}", client_request(request, correlation))
}

/// A request by its name alone: `append #48`.
pub(crate) fn client_request(name: &str, correlation: i32) -> String {
    format!("{name} #{correlation}")
}

pub(super) fn parse(text: &str) -> Message<'_> {
    let api = || APIS.into_iter().find(|(words, _)| text.starts_with(words)).map_or(Api::Other, |(_, api)| api);
    let correlation = match text.strip_prefix(ANSWER) {
        Some(rest) => response_correlation(rest).map(Correlation::Response),
        None => request_correlation(text).map(Correlation::Request),
    };
    let is_opaque = text.ends_with(" bytes") || text.ends_with('…');
    Message { api: parse_fetch(text).unwrap_or_else(api), correlation, is_opaque, text: Text(text) }
}

fn parse_fetch(text: &str) -> Option<Api> {
    let offsets = text.strip_prefix("Fetch@")?.split(' ').nth(1).unwrap_or_default();
    Some(match text.contains(" hw=") {
        true => Api::FetchResponse { end: offsets.split_once("..").and_then(|(_, end)| offset(end)) },
        false => Api::FetchRequest { from: offsets.split_once('@').and_then(|(from, _)| offset(from)) },
    })
}

/// The correlation id of a request of which only the header is read: 48 in `Produce v9#48`.
pub(crate) fn request_correlation(text: &str) -> Option<i32> {
    text.rsplit_once('#')?.1.parse().ok()
}

fn response_correlation(text: &str) -> Option<i32> {
    text.split_once('#')?.1.split([',', ':']).next()?.parse().ok()
}

impl Message<'_> {
    /// Its text without its correlation id, which only pairs it with another: `append` for `append #48`.
    pub fn without_correlation(&self) -> String {
        let Text(text) = self.text;
        let Some((name, rest)) = text.split_once('#').filter(|(name, _)| *name != ANSWER) else {
            return text.to_owned();
        };
        name.trim_end().to_owned() + rest.trim_start_matches(|letter: char| letter == '-' || letter.is_ascii_digit())
    }

    /// The text of a response without its request: `answer: NotLeaderOrFollower`. `None` if the text names no request.
    pub fn without_request(&self) -> Option<String> {
        let rest = self.text.0.strip_prefix(ANSWER)?;
        Some(format!("answer{}", rest.find(':').map_or("", |error| &rest[error..])))
    }
}

fn api_name(request: &Request) -> &'static str {
    match request {
        Request::Vote(vote) if vote.pre_vote => "PreVote",
        Request::Vote(_) => "Vote",
        Request::BeginQuorumEpoch(_) => "BeginQuorumEpoch",
        Request::EndQuorumEpoch(_) => "EndQuorumEpoch",
        Request::Fetch(_) => "Fetch",
    }
}

fn fetched(found: &Fetched) -> String {
    match found {
        Fetched::Records(batches) => match (batches.first(), batches.last()) {
            (Some(first), Some(last)) => format!("{}..{}", first.base_offset(), last.end()),
            _ => "nothing".to_owned(),
        },
        Fetched::Diverging { epoch, end } => format!("diverging {end}@{epoch}"),
        Fetched::Snapshot(id) => format!("snapshot {}@{}", id.end, id.epoch),
    }
}

fn or_dash(number: Option<impl Display>) -> String {
    number.map_or("-".to_owned(), |number| number.to_string())
}

const ANSWER: &str = "answer to ";

/// The first words of each API. `Fetch` has a parser of its own.
const APIS: [(&str, Api); 6] = [
    ("PreVote@", Api::PreVote),
    ("Vote@", Api::Vote),
    ("BeginQuorumEpoch", Api::BeginQuorumEpoch),
    ("EndQuorumEpoch", Api::EndQuorumEpoch),
    ("FetchSnapshot", Api::FetchSnapshot),
    ("Append@", Api::Append),
];

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::ids::{Offset, ReplicaId, ReplicaKey};
    use crate::node::wire::peer_request;
    use crate::raft::message::{
        BeginQuorumEpochRequest, EndQuorumEpochRequest, ErrorCode, FetchRequest, SaidHighWatermark, VoteRequest,
    };
    use crate::record::BatchBuilder;
    use crate::time::Timestamp;

    #[test]
    fn elections_and_snapshots_are_parsed_as_they_were_written() {
        let (epoch, key) = (Epoch(4), ReplicaKey::of(ReplicaId(1)));
        let vote = |pre_vote| {
            Request::Vote(VoteRequest {
                epoch,
                candidate: Some(key),
                voter: None,
                last_epoch: None,
                last_offset: None,
                pre_vote,
            })
        };
        let begin = BeginQuorumEpochRequest { epoch, leader: None, voter: None, endpoints: vec![] };
        let end = EndQuorumEpochRequest { epoch, leader: None, successors: vec![], endpoints: vec![] };
        let exchanges = [
            (vote(true), ResponseBody::Vote { granted: false }, Api::PreVote),
            (vote(false), ResponseBody::Vote { granted: true }, Api::Vote),
            (Request::BeginQuorumEpoch(begin), ResponseBody::BeginQuorumEpoch, Api::BeginQuorumEpoch),
            (Request::EndQuorumEpoch(end), ResponseBody::EndQuorumEpoch, Api::EndQuorumEpoch),
        ];
        for (asked, body, api) in exchanges {
            let answer = Response { error: ErrorCode::None, epoch, leader: None, endpoint: None, body };
            assert_eq!([request(&asked), response(&asked, &answer)].map(|text| parse(&text).api), [api; 2]);
        }
        let id = SnapshotId { end: Offset(120), epoch };
        for text in [snapshot_request(epoch, id, 0), snapshot_response(epoch, Ok((0..9, 9)))] {
            assert_eq!((parse(&text).api, parse(&text).is_opaque), (Api::FetchSnapshot, false), "{text}");
        }
    }

    #[test]
    fn fetches_are_parsed_as_they_were_written() {
        let fetch = |offset| {
            Request::Fetch(FetchRequest {
                replica: None,
                epoch: Epoch(4),
                offset,
                last_epoch: Some(Epoch(3)),
                high_watermark: SaidHighWatermark::Known(None),
                max_wait: Duration::ZERO,
                max_bytes: 0,
            })
        };
        for from in [None, Some(Offset(98))] {
            assert_eq!(parse(&request(&fetch(from))).api, Api::FetchRequest { from });
        }
        let mut builder = BatchBuilder::new(Timestamp(0));
        builder.push(None, Some(b"value"));
        let batch = builder.build().stamped(Offset(98), Epoch(4));
        let responses = [
            (ErrorCode::None, Fetched::Records(vec![batch]), Some(Offset(99))),
            (ErrorCode::None, Fetched::Records(Vec::new()), None),
            (ErrorCode::None, Fetched::Diverging { epoch: Epoch(2), end: Offset(90) }, None),
            (ErrorCode::FencedLeaderEpoch, Fetched::Records(Vec::new()), None),
        ];
        for (error, found, end) in responses {
            let body = ResponseBody::Fetch(FetchResponse { high_watermark: None, log_start: Offset::ZERO, found });
            let text = response(&fetch(None), &Response { error, epoch: Epoch(4), leader: None, endpoint: None, body });
            assert_eq!(parse(&text).api, Api::FetchResponse { end }, "{text}");
        }
        assert_eq!(parse("Fetch v17#5").api, Api::Other, "a client's Fetch");
    }

    #[test]
    fn a_response_and_its_request_have_one_correlation_id() {
        // The header of a Metadata request of version 1, with the correlation id 48 and without a client id.
        let header = peer_request::describe(&[0, 3, 0, 1, 0, 0, 0, 48, 0xff, 0xff]).expect("a known API");
        for text in [header, client_request("append", 48)] {
            assert_eq!(parse(&text).correlation, Some(Correlation::Request(48)), "{text}");
            assert_eq!(parse(&text).without_request(), None);
        }
        let named = [None, Some("full".to_owned())].map(|error| named_response("append", 48, error));
        for text in named.iter().chain([&unread_response(48, 102)]) {
            assert_eq!(parse(text).correlation, Some(Correlation::Response(48)), "{text}");
            assert_eq!(parse(text).is_opaque, !named.contains(text), "{text}");
        }
        assert_eq!(parse(&named[1]).without_correlation(), "answer to append: full");
        assert_eq!(parse(&named[1]).without_request().as_deref(), Some("answer: full"));
    }
}
