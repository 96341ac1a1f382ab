//! The errors of failed compare-and-sets: which of them say that another value was found.
//!
//! Each test suite has its own word for a refusal. Without `--failed-cas`, an unknown word is ambiguous. With `--failed-cas refused`
//! it counts as a compare-and-set that did not happen. That can hide a violation, so a note names the word.

use std::collections::BTreeMap;

use crate::history::format::error_words::{MARK, is_blank, is_reason, is_refusal};
use crate::history::format::meanings::Reading;
use crate::history::format::names::{Form, NOTHING};
use crate::history::format::operation_kind::{Kind, OperationKind};
use crate::history::format::recording::Recording;
use crate::history::format::skipped::Skipped;
use crate::history::format::{FailedCas, missing_keys};
use crate::sort::Sort;
use crate::text::plain;

/// The value that replaces that of the failed operation at this place. It keeps its own if the error is blank, or a refusal.
pub(super) fn reason(error: &str, at: u32, recording: &mut Recording) -> Option<Form> {
    if is_blank(error) {
        return None;
    }
    if is_refusal(error) {
        recording.passed.meanings.refusals.insert(at);
        return None;
    }
    Some(recording.values.token(&format!("{MARK}{}", word(error))))
}

/// The part of an error that is equal for all errors of its kind: a keyword or a code, the first element of a vector, the `type`
/// of a map, or a text up to its details.
pub(super) fn word(error: &str) -> &str {
    let error = error.trim_matches('"');
    let is_between = |letter: char| letter.is_whitespace() || "[]{},\"".contains(letter);
    let mut parts = error.split(is_between).filter(|part| !matches!(*part, "" | ":"));
    let word = match error.as_bytes().first() {
        Some(b'{' | b'#') => parts.skip_while(|part| !matches!(*part, ":type" | "type")).nth(1),
        Some(b'[' | b':' | b'-' | b'0'..=b'9') => parts.next(),
        _ => Some(before_details(error)),
    };
    let word = word.filter(|word| !word.is_empty()).unwrap_or(":error");
    word.char_indices().nth(LETTERS_MAX).map_or(word, |(end, _)| &word[..end])
}

/// A text up to its first colon, or to the first number that stands alone.
fn before_details(text: &str) -> &str {
    let is_number = |&(at, letter): &(usize, char)| letter.is_ascii_digit() && text[..at].ends_with([' ', '=', '(']);
    let end = text.char_indices().find(|place| place.1 == ':' || is_number(place));
    text[..end.map_or(text.len(), |(at, _)| at)].trim_end()
}

/// Turns the compare-and-sets that failed with a known or a `named` word into refusals. `said` is the caller's meaning of a failed one.
pub(super) fn settle(recording: &mut Recording, said: Option<FailedCas>, named: &[String]) {
    let Recording { events, values, found, passed, .. } = recording;
    let mut unknown: BTreeMap<&str, (u32, u64)> = BTreeMap::new();
    for event in events.iter_mut().filter(|event| event.deed == OperationKind::Cas && event.kind == Kind::Fail) {
        let is_found = found.binary_search_by_key(&event.at, |&(at, _)| at).is_ok();
        let (Form::One(name), true) = (event.value, is_reason(values, event.value) && !is_found) else { continue };
        let text = values.names.text(name);
        let error = text.strip_prefix(MARK).unwrap_or(text);
        let is_it = |name: &String| {
            [name.as_str(), word(name)].iter().any(|name| name.trim_start_matches(':') == error.trim_start_matches(':'))
        };
        if is_refusal(error) || named.iter().any(is_it) {
            event.value = NOTHING;
            passed.meanings.refusals.insert(event.at);
        } else if is_unreached(error) || missing_keys::is_error(event.deed, error) {
            continue;
        } else if said.is_some() {
            unknown.entry(error).or_insert((event.at, 0)).1 += 1;
        } else if passed.meanings.reading == Reading::Strict {
            event.value = NOTHING;
            passed.meanings.ambiguous.unknown_error.get_or_insert_with(|| error.to_owned());
        }
    }
    note_unknown(unknown, passed);
}

/// `unknown` has the first place and the count of each word.
fn note_unknown(unknown: BTreeMap<&str, (u32, u64)>, passed: &mut Skipped) {
    let mut unknown: Vec<((u32, u64), &str)> = unknown.into_iter().map(|(error, seen)| (seen, error)).collect();
    unknown.sort_stable();
    for &((at, count), error) in unknown.iter().take(NOTES_MAX) {
        let (operations, first) = if count == 1 { ("operation", "") } else { ("operations", ", the first one here,") };
        let text = format!(
            "{count} cas {operations}{first} failed with the unknown error {error} and counted as not having happened; \
             if this error means that another value was found, add --refusal {}",
            plain::word(error)
        );
        passed.note(at as usize, text);
    }
    if let Some(rest @ [((at, _), _), ..]) = unknown.get(NOTES_MAX..) {
        let count: u64 = rest.iter().map(|((_, count), _)| count).sum();
        passed.note(*at as usize, format!("other unknown errors of cas operations: {count}; the first is here"));
    }
}

/// Whether an error says that the operation did not reach a node that could compare the value.
fn is_unreached(error: &str) -> bool {
    let letters: String = error.chars().filter(char::is_ascii_alphabetic).collect::<String>().to_ascii_lowercase();
    ["timeout", "timedout", "connect", "unavailable", "noleader", "notleader"].iter().any(|part| letters.contains(part))
}

const LETTERS_MAX: usize = 60;

/// The most words that get a note of their own.
const NOTES_MAX: usize = 8;
