//! Finds values that a file spells in two ways: `1`, `1.0` and `"1"`, or `a` and `"a "`.
//!
//! Spreadsheets and data frames change the spelling of some values and leave others. Values are compared as they are
//! written, so a violation may be no more than a second spelling, and a true one may be missed. The file does not say
//! whether two spellings mean one value, so the user is told of them.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use crate::history::format::parse_error::{Bad, ParseError, ParseErrorKind};
use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Names, ObjectHistory};

/// A note about keys, and one about values.
pub fn notes(history: &ObjectHistory) -> impl Iterator<Item = ParseError> {
    // The table also has the spellings that the importer has replaced, such as growing texts with their quotes.
    let used = LazyCell::new(|| {
        let of_entries = history.entries.iter().filter(|entry| entry.action != Action::Elements);
        let names = of_entries.flat_map(|entry| [entry.a, entry.b]).chain(history.lists.iter().flatten().copied());
        let mut is_used = vec![false; history.values.len()];
        names.chain([history.initial, NIL]).for_each(|name| is_used[name as usize] = true);
        is_used
    });
    let of_values = note("values", &history.values, &|name| used[name as usize]);
    note("keys", &history.keys, &|_| true).into_iter().chain(of_values)
}

/// Notes the first two values that may be equal. `what` is the plural noun for the names: `keys`, `values`.
fn note(what: &str, names: &Names, is_used: &dyn Fn(Name) -> bool) -> Option<ParseError> {
    let mut spellings: BTreeMap<&str, Name> = BTreeMap::new();
    let (one, other) = (0..names.len() as Name).find_map(|name| {
        let bare = bare(names.text(name));
        if bare == names.text(name) || !is_used(name) {
            return None;
        }
        let other = names.find(bare).filter(|&other| is_used(other)).or_else(|| spellings.get(bare).copied());
        if other.is_none() && spellings.len() < SPELLINGS_MAX {
            spellings.insert(bare, name);
        }
        Some((name, other?))
    })?;
    let [one, other] = [one, other].map(|name| shown(names.text(name)));
    let text = format!("{what} are compared as they are written: {one} is not {other}");
    Some(Bad { at: 0, wrong: ParseErrorKind::Note { text } }.located(&[]))
}

/// The shortest spelling of a value that could be meant: without quotes, blanks around it, and `.0`.
fn bare(text: &str) -> &str {
    let unquoted = text.strip_prefix('"').and_then(|text| text.strip_suffix('"')).unwrap_or(text).trim();
    let is_whole = |text: &&str| {
        let digits = text.strip_prefix('-').unwrap_or(text);
        !digits.is_empty() && digits.bytes().all(|digit| digit.is_ascii_digit())
    };
    match unquoted.strip_suffix(".0").filter(is_whole).unwrap_or(unquoted) {
        "null" => "nil",
        bare => bare,
    }
}

/// Blanks at an end are seen only between quotes.
fn shown(text: &str) -> String {
    if text.trim() == text { text.to_owned() } else { format!("\"{text}\"") }
}

/// The most values that are remembered to find a second spelling.
const SPELLINGS_MAX: usize = 10_000;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::format::names::Values;

    fn told(tokens: &[&str], texts: &[&str]) -> Option<String> {
        let mut values = Values::default();
        for token in tokens {
            values.token(token);
        }
        for text in texts {
            values.text(text);
        }
        note("values", &values.names, &|_| true).map(|note| note.to_string())
    }

    #[test]
    fn one_value_in_two_spellings_is_told() {
        for (tokens, texts, expected) in [
            (&["1", "1.0"][..], &[][..], "1.0 is not 1"),
            (&["1"], &["1"], "\"1\" is not 1"),
            (&["-2.0"], &["-2"], "\"-2\" is not -2.0"),
            (&[], &["a", "a "], "\"a \" is not a"),
            (&[], &["a\u{a0}", " a"], "\" a\" is not \"a\u{a0}\""),
            (&[], &["nil"], "\"nil\" is not nil"),
            (&[], &["null"], "\"null\" is not nil"),
        ] {
            let expected = format!("1:1: values are compared as they are written: {expected}");
            assert_eq!(told(tokens, texts), Some(expected));
        }
    }

    #[test]
    fn values_that_differ_are_no_news() {
        assert_eq!(told(&["1", "2.0", "1.5", "-3", ":a", "[1 2]"], &["a", "A", "", "7", "x y", "c0-1"]), None);
    }
}
