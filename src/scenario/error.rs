//! An error in a scenario: the place, the key, the text found and the text expected.

use std::fmt;

use crate::scenario::json::Position;

/// A scenario that cannot be run, and what to change.
///
/// Prints as one line that editors and terminals recognise as a place:
/// `scenarios/x.json:7:15: settings.fetch_timeot: found an unknown key, expected "fetch_timeout"`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ScenarioError {
    /// The file, as the caller named it.
    pub file: String,
    /// Where in the file.
    pub at: Position,
    /// The path of the key, `steps[1].when.on`; empty for the whole text.
    pub key: String,
    pub found: String,
    pub expected: String,
}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}:{}: ", self.file, self.at.line, self.at.column)?;
        if !self.key.is_empty() {
            write!(f, "{}: ", self.key)?;
        }
        write!(f, "found {}, expected {}", self.found, self.expected)
    }
}

impl std::error::Error for ScenarioError {}

/// The known word nearest to a misspelt one, if one is near: at most a third of its letters are wrong.
pub fn nearest<'a>(word: &str, known: &[&'a str]) -> Option<&'a str> {
    // The comparison takes the product of both lengths.
    if word.len() > WORD_BYTES_MAX {
        return None;
    }
    let near = known.iter().map(|&candidate| (strsim::osa_distance(word, candidate), candidate));
    let (distance, candidate) = near.min_by_key(|&(distance, _)| distance)?;
    (distance * 3 <= candidate.chars().count().max(3)).then_some(candidate)
}

/// `"a", "b" or "c"`: a list of words in a sentence.
pub fn either(words: &[&str]) -> String {
    let quoted: Vec<String> = words.iter().map(|word| format!("{word:?}")).collect();
    match quoted.split_last() {
        None => "nothing".into(),
        Some((last, [])) => last.clone(),
        Some((last, rest)) => format!("{} or {last}", rest.join(", ")),
    }
}

/// No longer word is a misspelt name.
const WORD_BYTES_MAX: usize = 100;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_misspelt_word_finds_the_one_that_was_meant() {
        let known = ["fetch_timeout", "election_timeout", "voters"];
        assert_eq!(nearest("fetch_timeot", &known), Some("fetch_timeout"));
        assert_eq!(nearest("voetrs", &known), Some("voters"));
        assert_eq!(nearest("workload", &known), None);
    }
}
