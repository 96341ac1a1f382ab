//! The fields of clients' operations that no built-in model reads.
//!
//! Such a field may be a condition or a part of the answer, such as `if_version`. A pass that ignores it could hide a
//! violation. Only the fields that Jepsen and Maelstrom use for their own bookkeeping are known to be harmless.

use std::collections::BTreeMap;

use crate::history::format::parse_error::line_of;

/// A field that may change the verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct UnknownField {
    /// Its name without a colon; `None` stands for all fields beyond [`NAMES_MAX`].
    pub name: Option<String>,
    /// The first line that has it.
    pub line: usize,
}

/// The unknown fields that a reader has met, each with its first place.
#[derive(Clone, Debug, Default)]
pub(super) struct UnknownFields {
    places: BTreeMap<Box<[u8]>, usize>,
    first_beyond: Option<usize>,
}

impl UnknownFields {
    /// Notes a field of a client's operation that the reader does not use.
    pub fn add(&mut self, at: usize, name: &[u8]) {
        if is_harmless(name) || self.places.contains_key(name) {
            return;
        }
        if self.places.len() < NAMES_MAX {
            self.places.insert(name.into(), at);
        } else {
            self.first_beyond.get_or_insert(at);
        }
    }

    /// The fields in the order of the file.
    pub fn located(&self, bytes: &[u8]) -> Vec<UnknownField> {
        let named = self.places.iter().map(|(name, &at)| (at, Some(String::from_utf8_lossy(name).into_owned())));
        let mut places = Vec::from_iter(named.chain(self.first_beyond.map(|at| (at, None))));
        places.sort();
        places.into_iter().map(|(at, name)| UnknownField { name, line: line_of(bytes, at) }).collect()
    }
}

/// Whether a field says only where, when or by which means an operation ran, or why it has the outcome that it has.
pub(crate) fn is_harmless(name: &[u8]) -> bool {
    HARMLESS.iter().any(|harmless| harmless.as_bytes() == name)
}

/// The most names that are told apart.
pub(crate) const NAMES_MAX: usize = 256;

const HARMLESS: [&str; 19] = [
    "index",
    "op-index",
    "time",
    "latency",
    "node",
    "client",
    "process",
    "thread",
    "final?",
    "debug",
    "error",
    "exception",
    "definite?",
    // The settings and errors of Jepsen's Kafka clients.
    "sub-via",
    "poll-ms",
    "end-process?",
    "abort-ok?",
    "abort-error",
    "body-error",
];
