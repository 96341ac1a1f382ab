//! The sentences of `Sent` and `Received` events. They lack most fields, so a message between replicas keeps its words and its API.

use crate::ids::Offset;
use crate::trace::event::{Api, Message};

pub(super) fn parse(text: &str) -> Message {
    let with_correlation = match text.strip_prefix("answer to ") {
        Some(rest) => response(rest),
        None => request(text),
    };
    with_correlation.filter(|message| message.to_string() == text).unwrap_or_else(|| described(text))
}

/// `Produce v9#48`, or `append #48`.
fn request(text: &str) -> Option<Message> {
    let (header, correlation) = text.rsplit_once('#')?;
    let (name, version) = header.rsplit_once(' ')?;
    let version = version.strip_prefix('v').and_then(|digits| digits.parse().ok());
    Some(Message::Request { name: name.to_owned(), version, correlation: correlation.parse().ok()?, content: None })
}

/// `Produce #48: NotLeaderOrFollower`, or `#48, 102 bytes`.
fn response(text: &str) -> Option<Message> {
    let (request, rest) = text.split_once('#')?;
    if request.is_empty() {
        let (correlation, size) = rest.strip_suffix(" bytes")?.split_once(", ")?;
        return Some(Message::UnreadResponse {
            correlation: correlation.parse().ok()?,
            size_bytes: size.parse().ok()?,
        });
    }
    let (correlation, error) = rest.split_once(": ").map_or((rest, None), |(id, error)| (id, Some(error.to_owned())));
    let request = request.trim_end().to_owned();
    Some(Message::Response { request, correlation: correlation.parse().ok()?, error, content: None })
}

fn described(text: &str) -> Message {
    let named = APIS.into_iter().find(|(words, _)| text.starts_with(words)).map(|(_, api)| api);
    let api = fetch(text).or(named).unwrap_or(Api::Other);
    Message::Described { api, is_opaque: text.ends_with(" bytes") || text.ends_with('…'), words: text.to_owned() }
}

/// `Fetch@4 98@3`, or `Fetch@4 98..120 hw=98`.
fn fetch(text: &str) -> Option<Api> {
    let offset = |digits: &str| digits.parse().ok().map(Offset);
    let offsets = text.strip_prefix("Fetch@")?.split(' ').nth(1).unwrap_or_default();
    Some(match text.contains(" hw=") {
        true => Api::FetchResponse { end: offsets.split_once("..").and_then(|(_, end)| offset(end)) },
        false => Api::FetchRequest { from: offsets.split_once('@').and_then(|(from, _)| offset(from)) },
    })
}

/// The first words of each API. `Fetch` has a parser of its own.
const APIS: [(&str, Api); 6] = [
    ("PreVote@", Api::PreVote),
    ("Vote@", Api::Vote),
    ("BeginQuorumEpoch", Api::BeginQuorumEpoch),
    ("EndQuorumEpoch", Api::EndQuorumEpoch),
    ("FetchSnapshot", Api::FetchSnapshot),
    ("Append@", Api::Append),
];
