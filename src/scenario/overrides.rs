//! [`Override`]: the value that `--set KEY=VALUE` gives to one key of a scenario.
//!
//! The value replaces that of the file, and the reader of files then checks the whole scenario again. So a key has the same rules
//! and errors in both places. The scenario keeps the hash of its file, because results store the overrides among their options.
//!
//! `KEY=A,B` has several values, of which a sweep makes [combinations](crate::scenario::combinations). A scenario takes only one.

use std::collections::BTreeSet;
use std::fmt;

use crate::scenario::error::ScenarioError;
use crate::scenario::json::{Member, Position, Shape, Value};
use crate::scenario::settings::SETTINGS;
use crate::scenario::sweep_keys::Turns;
use crate::scenario::text::whole;
use crate::scenario::{Scenario, keys};

/// One `KEY=VALUE`.
#[derive(Clone, Debug)]
pub(crate) struct Override {
    /// The word as the user has typed it.
    text: String,
    /// The names and list indexes from the root to the key; at least one.
    path: Vec<String>,
    /// Each value as it was typed, and as JSON; at least one.
    values: Vec<(String, Value)>,
}

/// Why a scenario does not take its overrides.
#[derive(Debug)]
pub(crate) struct OverrideError {
    /// The words of the overrides that may have caused the error.
    blamed: Vec<String>,
    error: Box<ScenarioError>,
}

impl Override {
    /// Reads `settings.fetch_timeout=1s`, `steps[0].at=3s` or `steps.0.at=3s`. A value that is not JSON is a string.
    /// Commas separate several values, except within JSON, and in a text that may have commas of its own.
    pub fn parse(text: &str) -> Result<Override, String> {
        let Some((key, value)) = text.split_once('=') else {
            return Err("found no \"=\", expected KEY=VALUE, such as settings.fetch_timeout=1s".to_owned());
        };
        let path = path_of(key);
        let is_name = |part: &String| !part.is_empty() && !part.contains(']');
        let has_closed_indexes = key.matches('[').count() == key.matches(']').count();
        if !path.iter().all(is_name) || !has_closed_indexes || path.len() > PATH_PARTS_MAX {
            return Err(format!("found the key {key:?}, expected one such as settings.fetch_timeout or steps[0].at"));
        }
        let is_prose =
            (names_core(&path) || path == ["about"] || path == ["$schema"]) && !value.starts_with(JSON_STARTS);
        let parts = if is_prose { vec![value] } else { split_at_commas(value) };
        let mut values: Vec<(String, Value)> = Vec::new();
        let mut seen = BTreeSet::new();
        for &part in &parts {
            if part.is_empty() && parts.len() > 1 {
                return Err("found an empty value, expected one before and after each comma, as in 2s,1s".to_owned());
            }
            let json = value_of(part)?;
            if !seen.insert(json.to_line()) {
                return Err(format!("found the value {part} twice, expected different values"));
            }
            values.push((part.to_owned(), json));
        }
        Ok(Override { text: text.to_owned(), path, values })
    }

    /// The key as it was typed.
    pub fn key(&self) -> &str {
        self.text.split_once('=').expect("invariant: the text was parsed").0
    }

    /// The values as they were typed.
    pub fn values(&self) -> impl ExactSizeIterator<Item = &str> {
        self.values.iter().map(|(typed, _)| typed.as_str())
    }

    /// The core that it gives to a key which names one.
    pub fn core(&self) -> Option<&str> {
        match &self.values[..] {
            [(_, Value { shape: Shape::Text(core), .. })] if names_core(&self.path) => Some(core),
            _ => None,
        }
    }

    /// Whether its key is that of an earlier override, or contains it.
    pub fn replaces(&self, earlier: &Override) -> bool {
        earlier.path.starts_with(&self.path)
    }

    /// Puts the value into the JSON of this file, and adds the objects that are missing on its path.
    fn write_into(&self, root: &mut Value, file: &str) -> Result<(), OverrideError> {
        let refusal = |at: Position, path: &[String], Mismatch { found, expected }| {
            let error = Box::new(ScenarioError { file: file.to_owned(), at, key: path.join("."), found, expected });
            OverrideError { blamed: vec![self.text.clone()], error }
        };
        let [(_, value)] = &self.values[..] else {
            let found = format!("{} values", self.values.len());
            let expected = "one; only the command `kraftbed sweep` takes several".to_owned();
            return Err(refusal(root.at, &self.path, Mismatch { found, expected }));
        };
        let mut place = root;
        for (depth, part) in self.path.iter().enumerate() {
            let at = place.at;
            place = child_of(place, part).map_err(|mismatch| refusal(at, &self.path[..depth], mismatch))?;
        }
        let at = place.at;
        *place = value.clone();
        move_to(place, at);
        Ok(())
    }

    /// Whether one of the two keys is the other, or contains it.
    fn overlaps(&self, key: &str) -> bool {
        self.path.iter().zip(path_of(key)).all(|(own, other)| *own == other)
    }
}

impl Scenario {
    /// The scenario with these values in place of those of its file. Of two values for one key, the later one counts. Call it
    /// before a core or another option is chosen, because the result has none of them.
    pub(crate) fn with_overrides(&self, overrides: &[Override]) -> Result<Scenario, OverrideError> {
        if overrides.is_empty() {
            return Ok(self.clone());
        }
        let mut root = self.root.clone();
        overrides.iter().try_for_each(|one| one.write_into(&mut root, &self.file))?;
        let properties = Vec::from_iter(self.properties.iter().map(String::as_str));
        let parsed = Scenario::parse(&self.file, &root.to_line(), &properties);
        let mut changed = parsed.map_err(|error| OverrideError::blaming(overrides, error))?;
        // Warnings about steps name places in the file, which only this value still has.
        changed.root = root;
        changed.hash = self.hash;
        changed.least.hash = self.hash;
        // A sweep ignores the weight of a scenario that the user has named.
        if self.turns() == Turns::Weight(1) && !overrides.iter().any(|one| one.overlaps("weight")) {
            changed.ignore_weight();
        }
        Ok(changed)
    }
}

impl OverrideError {
    /// Blames the last override of the key that the reader has refused. A rule about several keys may refuse another key.
    fn blaming(overrides: &[Override], error: ScenarioError) -> OverrideError {
        let of_key = overrides.iter().rfind(|one| one.overlaps(&error.key));
        let blamed = of_key.map_or(overrides, std::slice::from_ref);
        OverrideError { blamed: blamed.iter().map(|one| one.text.clone()).collect(), error: Box::new(error) }
    }
}

impl fmt::Display for OverrideError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ScenarioError { file, key, found, expected, at: _ } = &*self.error;
        write!(f, "--set {} does not fit {file}: ", self.blamed.join(" --set "))?;
        if !key.is_empty() {
            write!(f, "{key}: ")?;
        }
        // A user may leave out the object to which a key belongs.
        let parents =
            [("settings", SETTINGS.iter().any(|it| it.name == key)), ("expect", keys::EXPECT.contains(&key.as_str()))];
        match parents.into_iter().find(|(_, has_key)| *has_key && !keys::SCENARIO.contains(&key.as_str())) {
            Some((parent, _)) => write!(f, "found {found}, expected \"{parent}.{key}\""),
            None => write!(f, "found {found}, expected {expected}"),
        }
    }
}

impl std::error::Error for OverrideError {}

/// Why a value cannot have a part of a key.
struct Mismatch {
    found: String,
    expected: String,
}

/// `steps`, `0` and `at` for `steps[0].at` and for `steps.0.at`.
fn path_of(key: &str) -> Vec<String> {
    let dotted = key.replace("][", ".").replace("].", ".").replace('[', ".");
    let closed = dotted.strip_suffix(']').unwrap_or(&dotted);
    closed.split('.').map(str::to_owned).collect()
}

fn names_core(path: &[String]) -> bool {
    path == ["upgrade", "to"] || path.iter().any(|part| part == "core")
}

/// The parts between the commas that are outside of brackets, braces and quotes. Several parts lose their outer spaces.
fn split_at_commas(text: &str) -> Vec<&str> {
    let (mut parts, mut start, mut depth) = (Vec::new(), 0, 0usize);
    let (mut is_quoted, mut is_escaped) = (false, false);
    for (at, character) in text.char_indices() {
        match character {
            _ if is_escaped => is_escaped = false,
            '\\' if is_quoted => is_escaped = true,
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            '[' | '{' => depth += 1,
            ']' | '}' => depth = depth.saturating_sub(1),
            ',' if depth == 0 => {
                parts.push(text[start..at].trim());
                start = at + 1;
            }
            _ => {}
        }
    }
    parts.push(if parts.is_empty() { text } else { text[start..].trim() });
    parts
}

fn value_of(text: &str) -> Result<Value, String> {
    match Value::parse(text) {
        Ok(json) => Ok(json),
        Err(error) if text.starts_with(JSON_STARTS) => {
            let example = r#"'settings.latency=["1ms","5ms"]'"#;
            Err(format!("found a value that is not JSON ({}), expected one such as {example}", error.rule))
        }
        Err(_) => Ok(Value::text(text)),
    }
}

/// The member with this name, or the entry with this index. A missing member begins as an empty object.
fn child_of<'a>(parent: &'a mut Value, part: &str) -> Result<&'a mut Value, Mismatch> {
    let at = parent.at;
    match &mut parent.shape {
        Shape::Object(members) => {
            let index = members.iter().position(|member| member.name == part).unwrap_or(members.len());
            if index == members.len() {
                members.push(Member {
                    at,
                    name: part.to_owned(),
                    value: Value { at, shape: Shape::Object(Vec::new()) },
                });
            }
            Ok(&mut members[index].value)
        }
        Shape::List(entries) => {
            let expected = match entries.len() {
                0 => "a value for the whole list, which is empty".to_owned(),
                count => format!("an index of this list, from 0 to {}", count - 1),
            };
            let index = whole(part).and_then(|index| usize::try_from(index).ok());
            index.and_then(|index| entries.get_mut(index)).ok_or(Mismatch { found: format!("{part:?}"), expected })
        }
        single => {
            let found = Value::new(single.clone()).to_line();
            Err(Mismatch { found, expected: format!("an object or a list that can contain {part:?}") })
        }
    }
}

/// Gives a value and all its parts this place in the file.
fn move_to(value: &mut Value, at: Position) {
    value.at = at;
    match &mut value.shape {
        Shape::List(entries) => entries.iter_mut().for_each(|entry| move_to(entry, at)),
        Shape::Object(members) => members.iter_mut().for_each(|member| {
            member.at = at;
            move_to(&mut member.value, at);
        }),
        _ => {}
    }
}

/// A value that begins with one of these must be JSON.
const JSON_STARTS: [char; 3] = ['[', '{', '"'];

/// Each part of a key can add a level to the JSON, which is written recursively.
const PATH_PARTS_MAX: usize = 64;
