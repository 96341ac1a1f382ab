//! Contradictory answers to clients as violations. Their kinds and sentences are those of [`crate::history::engine`].

use crate::check::Violation;
use crate::check::facts::Details;
use crate::history::engine::log;
use crate::time::Instant;

/// Answers that contradict one another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contradiction {
    /// Its word.
    pub kind: &'static str,
    /// The key that it is about, if it is about one.
    pub key: Option<String>,
    /// The operations that conflict, by index in the history.
    pub operations: Vec<usize>,
    /// In words.
    pub sentence: String,
}

impl Contradiction {
    /// The violation of a property by it, which is found when a run ends.
    pub fn violation(self, property: &'static str, at: Instant) -> Violation {
        let details = Some(self.details());
        Violation { property, message: self.sentence, at, node: None, details }
    }

    /// The same as data.
    pub fn details(&self) -> Details {
        Details::of_conflict(self.kind, self.key.clone(), self.operations.clone())
    }
}

impl From<log::Violation> for Contradiction {
    fn from(found: log::Violation) -> Contradiction {
        let log::Violation { anomaly, message, operations } = found;
        Contradiction { kind: anomaly.kind(), key: None, operations, sentence: message }
    }
}
