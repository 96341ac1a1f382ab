//! JSON that remembers where it was written, and that prints as a person would lay it out.
//!
//! Every error in a scenario names its line and column. Resolved scenarios are written with their keys in the order of the
//! language. The syntax is strict JSON: no comments, no trailing commas.

use std::fmt::Write as _;

use jsonc_parser::ast;
use jsonc_parser::common::Ranged;
use jsonc_parser::{CollectOptions, ParseOptions, parse_to_ast};

/// Where a value begins, both counted from 1, columns in characters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct Position {
    pub line: usize,
    pub column: usize,
}

/// A JSON value and its place in the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Value {
    /// Its first character; 1:1 for values that were never text.
    pub at: Position,
    /// The value's content.
    pub shape: Shape,
}

/// The six shapes of JSON.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shape {
    Null,
    /// `true`, `false`.
    Truth(bool),
    /// A number as it was spelled. The reader of scenarios decides whether it is valid.
    Number(String),
    /// A string, escapes resolved.
    Text(String),
    /// An array.
    List(Vec<Value>),
    /// An object, in the order written. A name may occur twice here; the reader of scenarios refuses that.
    Object(Vec<Member>),
}

/// One member of an object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// Where the name begins.
    pub at: Position,
    pub name: String,
    pub value: Value,
}

/// Why a text is not JSON: where, and the rule it breaks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SyntaxError {
    /// Where.
    pub at: Position,
    /// The rule, as a sentence without a full stop.
    pub rule: String,
}

impl Value {
    /// Reads a text that is one JSON value.
    pub fn parse(text: &str) -> Result<Value, SyntaxError> {
        let lines = Lines::of(text);
        let parsed = parse_to_ast(text, &CollectOptions::default(), &strict()).map_err(|error| SyntaxError {
            at: lines.position(error.range().start),
            rule: lowercase_first(&error.kind().to_string()),
        })?;
        let Some(root) = parsed.value else {
            return Err(SyntaxError { at: lines.position(text.len()), rule: "the text is empty".into() });
        };
        Ok(lines.value(&root))
    }

    /// A value that no text holds yet.
    pub fn new(shape: Shape) -> Value {
        Value { at: Position { line: 1, column: 1 }, shape }
    }

    /// A string.
    pub fn text(text: impl Into<String>) -> Value {
        Value::new(Shape::Text(text.into()))
    }

    /// A whole number.
    pub fn number(number: u64) -> Value {
        Value::new(Shape::Number(number.to_string()))
    }

    /// An array.
    pub fn list(values: impl IntoIterator<Item = Value>) -> Value {
        Value::new(Shape::List(values.into_iter().collect()))
    }

    /// An object.
    pub fn object<'a>(members: impl IntoIterator<Item = (&'a str, Value)>) -> Value {
        let member = |(name, value): (&str, Value)| Member { at: Position::default(), name: name.into(), value };
        Value::new(Shape::Object(members.into_iter().map(member).collect()))
    }

    /// An object with further members at its end.
    #[must_use]
    pub fn with_members<'a>(mut self, members: impl IntoIterator<Item = (&'a str, Value)>) -> Value {
        if let (Shape::Object(mine), Shape::Object(more)) = (&mut self.shape, Value::object(members).shape) {
            mine.extend(more);
        }
        self
    }

    /// Removes a member of an object, and returns its value.
    pub(crate) fn take(&mut self, name: &str) -> Option<Value> {
        let Shape::Object(members) = &mut self.shape else { return None };
        Some(members.remove(members.iter().position(|member| member.name == name)?).value)
    }

    /// Removes from an object the members that another one has too, except those with these names.
    pub fn remove_defaults(&mut self, defaults: &Value, kept: &[&str]) {
        let (Shape::Object(members), Shape::Object(defaults)) = (&mut self.shape, &defaults.shape) else { return };
        let is_default =
            |member: &Member| defaults.iter().any(|other| other.name == member.name && other.value == member.value);
        members.retain(|member| kept.contains(&&*member.name) || !is_default(member));
    }

    /// In a list of objects, replaces a member that is a list of one value by that value.
    pub fn unwrap_single(&mut self, name: &str) {
        let Shape::List(objects) = &mut self.shape else { return };
        let members = objects.iter_mut().filter_map(|object| match &mut object.shape {
            Shape::Object(members) => members.iter_mut().find(|member| member.name == name),
            _ => None,
        });
        for Member { value, .. } in members {
            if let Shape::List(values) = &mut value.shape
                && let [one] = &values[..]
            {
                *value = one.clone();
            }
        }
    }

    /// The value on one line: `{"a": [1, 2]}`.
    pub fn to_line(&self) -> String {
        let mut out = String::new();
        self.print_line(&mut out);
        out
    }

    /// The value as a file. Each value that fits stands on one line, except the root.
    pub fn to_pretty(&self) -> String {
        let mut out = String::new();
        self.print_lines(&mut out, 0);
        out.push('\n');
        out
    }

    fn print_line(&self, out: &mut String) {
        match &self.shape {
            Shape::Null => out.push_str("null"),
            Shape::Truth(truth) => out.push_str(if *truth { "true" } else { "false" }),
            Shape::Number(number) => out.push_str(number),
            Shape::Text(text) => out.push_str(&quoted(text)),
            Shape::List(values) => {
                out.push('[');
                for (index, value) in values.iter().enumerate() {
                    out.push_str(if index == 0 { "" } else { ", " });
                    value.print_line(out);
                }
                out.push(']');
            }
            Shape::Object(members) => {
                out.push('{');
                for (index, member) in members.iter().enumerate() {
                    out.push_str(if index == 0 { "" } else { ", " });
                    let _ = write!(out, "{}: ", quoted(&member.name));
                    member.value.print_line(out);
                }
                out.push('}');
            }
        }
    }

    fn print_lines(&self, out: &mut String, depth: usize) {
        let line = self.to_line();
        if depth > 0 && depth * INDENT + line.chars().count() <= WIDTH {
            out.push_str(&line);
            return;
        }
        let inner = "\n".to_string() + &" ".repeat((depth + 1) * INDENT);
        let outer = "\n".to_string() + &" ".repeat(depth * INDENT);
        match &self.shape {
            Shape::List(values) if !values.is_empty() => {
                for (index, value) in values.iter().enumerate() {
                    out.push_str(if index == 0 { "[" } else { "," });
                    out.push_str(&inner);
                    value.print_lines(out, depth + 1);
                }
                out.push_str(&outer);
                out.push(']');
            }
            Shape::Object(members) if !members.is_empty() => {
                for (index, member) in members.iter().enumerate() {
                    out.push_str(if index == 0 { "{" } else { "," });
                    out.push_str(&inner);
                    let _ = write!(out, "{}: ", quoted(&member.name));
                    member.value.print_lines(out, depth + 1);
                }
                out.push_str(&outer);
                out.push('}');
            }
            _ => out.push_str(&line),
        }
    }
}

/// Turns byte offsets into positions, in the same time wherever they are: a long text may be one line.
struct Lines<'a> {
    text: &'a str,
    /// The offsets at which lines begin.
    starts: Vec<usize>,
    /// How many characters begin before byte 0, [`STRIDE`], twice that, and so on.
    characters: Vec<usize>,
}

impl<'a> Lines<'a> {
    fn of(text: &'a str) -> Lines<'a> {
        let starts = std::iter::once(0).chain(text.match_indices('\n').map(|(at, _)| at + 1)).collect();
        let mut before = 0;
        let mut characters = vec![0];
        characters.extend(text.as_bytes().chunks(STRIDE).map(|stride| {
            before += begun_in(stride);
            before
        }));
        Lines { text, starts, characters }
    }

    fn position(&self, offset: usize) -> Position {
        let line = self.starts.partition_point(|&start| start <= offset);
        let column = self.characters_before(offset) - self.characters_before(self.starts[line - 1]) + 1;
        Position { line, column }
    }

    fn characters_before(&self, offset: usize) -> usize {
        let stride = offset / STRIDE;
        self.characters[stride] + begun_in(&self.text.as_bytes()[stride * STRIDE..offset])
    }

    /// The parser limits how deep values nest, so this recursion is bounded.
    fn value(&self, value: &ast::Value<'_>) -> Value {
        let shape = match value {
            ast::Value::NullKeyword(_) => Shape::Null,
            ast::Value::BooleanLit(truth) => Shape::Truth(truth.value),
            ast::Value::NumberLit(number) => Shape::Number(number.value.to_string()),
            ast::Value::StringLit(text) => Shape::Text(text.value.to_string()),
            ast::Value::Array(list) => Shape::List(list.elements.iter().map(|value| self.value(value)).collect()),
            ast::Value::Object(object) => {
                let member = |property: &ast::ObjectProp<'_>| Member {
                    at: self.position(property.start()),
                    name: property.name.as_str().to_string(),
                    value: self.value(&property.value),
                };
                Shape::Object(object.properties.iter().map(member).collect())
            }
        };
        Value { at: self.position(value.start()), shape }
    }
}

/// How many characters begin in these bytes of a text: all but those that continue one. (RFC 3629.)
fn begun_in(bytes: &[u8]) -> usize {
    bytes.iter().filter(|&&byte| byte & 0b1100_0000 != 0b1000_0000).count()
}

fn strict() -> ParseOptions {
    ParseOptions {
        allow_comments: false,
        allow_loose_object_property_names: false,
        allow_trailing_commas: false,
        allow_missing_commas: false,
        allow_single_quoted_strings: false,
        allow_hexadecimal_numbers: false,
        allow_unary_plus_numbers: false,
        allow_bare_decimal_point_numbers: false,
        allow_non_finite_numbers: false,
        allow_extended_string_escapes: false,
    }
}

fn lowercase_first(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| first.to_lowercase().chain(chars).collect())
}

/// A JSON string literal.
pub fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

/// Columns of a line of printed JSON.
pub const WIDTH: usize = 116;

/// Columns by which a level is indented.
const INDENT: usize = 2;

/// Bytes between two places of a text at which the characters before them are counted.
const STRIDE: usize = 256;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_remember_where_they_were_written() {
        let value = Value::parse("{\n  \"é\": [1,\n    \"x\"]\n}").expect("is JSON");
        let Shape::Object(members) = &value.shape else { panic!("not an object") };
        assert_eq!(members[0].at, Position { line: 2, column: 3 });
        assert_eq!(members[0].value.at, Position { line: 2, column: 8 });
        let Shape::List(values) = &members[0].value.shape else { panic!("not a list") };
        assert_eq!(values[1].at, Position { line: 3, column: 5 });
    }

    /// The characters before a place are not counted anew for each value, so they are counted here.
    #[test]
    fn columns_of_a_long_line_are_counted_in_characters() {
        let text = format!("[1,\n{}0]", "\"é€𝄞\", 7, ".repeat(500));
        let Shape::List(values) = Value::parse(&text).expect("is JSON").shape else { panic!("not a list") };
        let long = text.lines().nth(1).expect("a second line");
        let begins = |&(at, _): &(usize, char)| long[at..].starts_with(['"', '7', '0']) && !long[..at].ends_with('𝄞');
        let columns: Vec<usize> =
            long.char_indices().enumerate().filter(|(_, of)| begins(of)).map(|(column, _)| column + 1).collect();
        assert_eq!(columns.len(), 1_001);
        assert!(values[1..].iter().map(|value| value.at.column).eq(columns));
    }

    #[test]
    fn only_strict_json_is_accepted() {
        for text in ["", "{,}", "[1,]", "[1] // x", "{a: 1}", "'x'", "[1 2]", "+1", ".5", "NaN", "0x1"] {
            assert!(Value::parse(text).is_err(), "{text} was accepted");
        }
        assert!(Value::parse(&"[".repeat(100_000)).is_err(), "nesting is not limited");
    }

    #[test]
    fn printed_values_read_back() {
        let text = r#"{"a": [1, -2.5e3, true, null], "b": {"c": "é\n\"\u0001"}}"#;
        let value = Value::parse(text).expect("is JSON");
        assert_eq!(Value::parse(&value.to_line()).expect("is JSON").to_line(), value.to_line());
        assert_eq!(Value::parse(&value.to_pretty()).expect("is JSON").to_line(), value.to_line());
    }
}
