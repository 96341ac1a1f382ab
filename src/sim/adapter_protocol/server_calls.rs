//! The requests to a whole server, and its replies.

use std::fmt;

use serde_json::{Value, json};

use crate::history::key::Held;
use crate::sim::HostId;
use crate::sim::adapter_protocol::own_requests::DEFINITE;

/// The message of a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Request {
    pub kind: &'static str,
    pub fields: Vec<(&'static str, Value)>,
    /// Whether its answer has the value of a key.
    pub finds_value: bool,
}

/// The end of a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reply {
    Done,
    Found(Held),
    Refused(String),
    /// The request may still take effect. There is no error if there was no answer.
    Unknown(Option<String>),
}

impl Request {
    /// A request that adds or removes a member.
    pub(crate) fn of_member(kind: &'static str, member: HostId) -> Request {
        Request { kind, fields: vec![("member", member.0.into())], finds_value: false }
    }

    /// The request for the step that a cluster needs once.
    pub(crate) fn set_up() -> Request {
        Request { kind: "set_up", fields: Vec::new(), finds_value: false }
    }

    /// A read of a key.
    pub(crate) fn of_key(kind: &'static str, key: u32) -> Request {
        Request { kind, fields: vec![("key", json!(format!("{KEY_PREFIX}{key}")))], finds_value: true }
    }
}

impl fmt::Display for Request {
    /// Its type, and its key or member.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.kind)?;
        self.fields.first().map_or(Ok(()), |(_, subject)| write!(f, " {subject}"))
    }
}

impl Reply {
    pub(crate) fn of_error(code: u32, text: String) -> Reply {
        let text = if text.is_empty() { format!("code {code}") } else { text };
        if DEFINITE.contains(&code) { Reply::Refused(text) } else { Reply::Unknown(Some(text)) }
    }

    pub(crate) fn error(&self) -> Option<String> {
        if let Reply::Refused(error) | Reply::Unknown(Some(error)) = self { Some(error.clone()) } else { None }
    }
}

pub(crate) fn parse_key(key: &str) -> Option<u32> {
    key.strip_prefix(KEY_PREFIX)?.parse().ok()
}

const KEY_PREFIX: &str = "k";
