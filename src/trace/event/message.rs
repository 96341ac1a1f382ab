//! The requests and responses in a trace.
//!
//! The sentence of a message is short, so that it fits into a diagram. [`Message::fields`] has the rest.

use std::fmt;

use serde_json::{Map, Value};

use crate::ids::Offset;
use crate::trace::event::content::Content;
use crate::trace::event::rpc::{Rpc, after};

/// A request or a response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// A message between replicas, or one that changes the voters.
    Rpc(Rpc),
    /// Any other request of Kafka's protocol. It has no version if the core's user knows it by another name than Kafka's.
    Request {
        name: String,
        version: Option<i16>,
        correlation: i32,
        content: Option<Content>,
    },
    /// The response to such a request. It has an error only if a client of the workload can read one in it.
    Response {
        request: String,
        correlation: i32,
        error: Option<String>,
        content: Option<Content>,
    },
    /// A response whose request is unknown.
    UnreadResponse {
        correlation: i32,
        size_bytes: usize,
    },
    /// Bytes that only their core understands.
    Unread {
        size_bytes: usize,
    },
    /// The receiver of a stream has room for the bytes below `end`.
    Window {
        end: u64,
    },
    EndOfStream,
    /// A message in words. `is_opaque` says that they are only its beginning or its size.
    Described {
        api: Api,
        is_opaque: bool,
        words: String,
    },
}

/// The API of a message between replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Api {
    PreVote,
    Vote,
    BeginQuorumEpoch,
    EndQuorumEpoch,
    /// `from` is the log end offset of the sender.
    FetchRequest {
        from: Option<Offset>,
    },
    /// `end` is the offset after the last record in the response; `None` without records.
    FetchResponse {
        end: Option<Offset>,
    },
    FetchSnapshot,
    /// AppendEntries, in a core that follows the Raft paper.
    Append,
    /// Any other message, such as that of a client.
    Other,
}

/// The id that pairs a response with its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Correlation {
    Request(i32),
    Response(i32),
}

impl Message {
    /// A message of another protocol than Kafka's, in words.
    pub fn described(words: impl Into<String>) -> Message {
        Message::Described { api: Api::Other, is_opaque: false, words: words.into() }
    }

    pub(crate) fn api(&self) -> Api {
        match self {
            Message::Rpc(rpc) => rpc.api(),
            Message::Described { api, .. } => *api,
            _ => Api::Other,
        }
    }

    /// `None` for a message between replicas, and for a message of another protocol.
    pub(crate) fn correlation(&self) -> Option<Correlation> {
        match *self {
            Message::Request { correlation, .. } => Some(Correlation::Request(correlation)),
            Message::Response { correlation, .. } | Message::UnreadResponse { correlation, .. } => {
                Some(Correlation::Response(correlation))
            }
            _ => None,
        }
    }

    /// Whether the trace has only its size or its beginning, so that different messages may be equal here.
    pub(crate) fn is_opaque(&self) -> bool {
        matches!(
            self,
            Message::UnreadResponse { .. } | Message::Unread { .. } | Message::Described { is_opaque: true, .. }
        )
    }

    /// Its name, such as `VoteRequest` or `ProduceResponse`; `None` if the message was not decoded.
    pub(crate) fn name(&self) -> Option<String> {
        match self {
            Message::Rpc(rpc) => Some(rpc.name()),
            Message::Request { name, .. } => Some(format!("{name}Request")),
            Message::Response { request, .. } => Some(format!("{request}Response")),
            _ => None,
        }
    }

    /// The API of a decoded request, such as `Vote`; `None` for any other message.
    pub(crate) fn requested_api(&self) -> Option<String> {
        match self {
            Message::Rpc(rpc) => rpc.requested_api(),
            Message::Request { name, .. } => Some(name.clone()),
            _ => None,
        }
    }

    /// The same of a response.
    pub(crate) fn answered_api(&self) -> Option<String> {
        match self {
            Message::Rpc(rpc) => rpc.answered_api(),
            Message::Response { request, .. } => Some(request.clone()),
            _ => None,
        }
    }

    /// Its fields by name, without those that have no value; empty if the message was not decoded.
    pub(crate) fn fields(&self) -> Map<String, Value> {
        let decoded = match self {
            Message::Rpc(rpc) => serde_json::to_value(rpc),
            Message::Request { content, .. } | Message::Response { content, .. } => serde_json::to_value(content),
            _ => return Map::new(),
        };
        let Ok(Value::Object(mut fields)) = decoded else { return Map::new() };
        fields.retain(|_, value| !value.is_null());
        fields
    }

    /// Its fields as the end of a sentence: ` (leader_epoch=5 timestamp=-1)`. Empty without fields.
    pub(crate) fn fields_in_words(&self) -> String {
        let pair = |(name, value): (String, Value)| match value {
            Value::String(text) => format!("{name}={text}"),
            other => format!("{name}={other}"),
        };
        let pairs = Vec::from_iter(self.fields().into_iter().map(pair));
        if pairs.is_empty() { String::new() } else { format!(" ({})", pairs.join(" ")) }
    }

    /// Its sentence without its correlation id, which only pairs it with another: `append` for `append #48`.
    pub(crate) fn without_correlation(&self) -> String {
        match self {
            Message::Request { name, version, .. } => format!("{name}{}", after(" v", version)),
            Message::Response { request, error, .. } => format!("answer to {request}{}", after(": ", error)),
            _ => self.to_string(),
        }
    }

    /// The sentence of a response without its request: `answer: NotLeaderOrFollower`. `None` if it names no request.
    pub(crate) fn without_request(&self) -> Option<String> {
        match self {
            Message::Response { error, .. } => Some(format!("answer{}", after(": ", error))),
            Message::UnreadResponse { .. } => Some("answer".to_owned()),
            _ => None,
        }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Rpc(rpc) => rpc.fmt(f),
            Message::Request { name, version, correlation, .. } => {
                write!(f, "{name} {}#{correlation}", after("v", version))
            }
            Message::Response { request, correlation, error, .. } => {
                write!(f, "answer to {request} #{correlation}{}", after(": ", error))
            }
            Message::UnreadResponse { correlation, size_bytes } => {
                write!(f, "answer to #{correlation}, {size_bytes} bytes")
            }
            Message::Unread { size_bytes } => write!(f, "{size_bytes} bytes"),
            Message::Window { end } => write!(f, "a TCP window up to byte {end}"),
            Message::EndOfStream => f.write_str("the end of a stream"),
            Message::Described { words, .. } => f.write_str(words),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_shows_its_fields_beside_its_sentence() {
        let content = Some(Content::ListOffsetsRequest { leader_epoch: 5, timestamp: 1700 });
        let request = Message::Request { name: "ListOffsets".into(), version: Some(7), correlation: 48, content };
        assert_eq!(request.to_string(), "ListOffsets v7#48");
        assert_eq!(request.without_correlation(), "ListOffsets v7");
        assert_eq!(request.fields_in_words(), " (leader_epoch=5 timestamp=1700)");
        assert_eq!(Message::described("ping").fields_in_words(), "");
    }

    #[test]
    fn a_response_can_be_told_without_its_request() {
        let (request, error) = ("append".to_owned(), Some("full".to_owned()));
        let response = Message::Response { request, correlation: 48, error, content: None };
        assert_eq!(response.correlation(), Some(Correlation::Response(48)));
        assert_eq!(response.without_correlation(), "answer to append: full");
        assert_eq!(response.without_request().as_deref(), Some("answer: full"));
    }
}
