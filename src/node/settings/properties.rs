//! Parses `.properties` files as Java does (`java.util.Properties.load`), and keeps the line numbers.
//!
//! The bytes are ISO-8859-1. `#` and `!` begin comments. A key ends at `=`, `:` or a blank. A backslash at the end of a
//! line joins it with the next one, without that line's leading blanks. `\uXXXX` is a UTF-16 unit, and any other
//! escaped character stands for itself. If a key is set twice, the last value counts, and there is a warning. This
//! module opens no file.
//!
//! Some editors write encodings that Java cannot read. This parser skips a byte-order mark, and reads UTF-16 that has
//! one.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;

use crate::text::encoding;

/// A key with its value, and the place where it was set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Property {
    pub key: String,
    /// The value, including blanks at its end, as in Java.
    pub value: String,
    /// The place where it was set.
    pub origin: Origin,
}

impl Property {
    /// The value if the file is read as UTF-8 instead; `None` if that is impossible or gives the same text.
    pub fn as_utf8(&self) -> Option<String> {
        let bytes = self.value.chars().map(|character| u8::try_from(character).ok()).collect::<Option<Vec<u8>>>()?;
        String::from_utf8(bytes).ok().filter(|text| *text != self.value)
    }
}

/// The place where a property was set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Origin {
    /// On this line of the file, where the key begins; the first line is 1.
    Line(usize),
    /// On the command line, `--override key=value`.
    Override,
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Origin::Line(number) => write!(f, "line {number}"),
            Origin::Override => f.write_str("--override"),
        }
    }
}

/// An escape `\u` without four hexadecimal digits, or garbled UTF-16.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MalformedLine {
    /// The line number.
    pub line: usize,
    why: String,
}

impl fmt::Display for MalformedLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.why)
    }
}

impl std::error::Error for MalformedLine {}

/// The properties of a file, in the order in which they were first set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Properties {
    properties: Vec<Property>,
    /// The index of each key in `properties`.
    places: BTreeMap<String, usize>,
    repeated: Vec<(String, Origin, Origin)>,
}

impl Properties {
    /// Parses the bytes of a file.
    pub fn parse(bytes: &[u8]) -> Result<Properties, MalformedLine> {
        let mut properties = Properties::default();
        for (line, text) in logical_lines(&latin_1(bytes)?) {
            let (key, rest) = split_key(&text);
            let (key, value) = (unescape(key, line)?, unescape(rest, line)?);
            properties.set(key, value, Origin::Line(line));
        }
        Ok(properties)
    }

    /// Sets a property as `--override` does: replaces the value of the file, without a warning.
    pub fn set_override(&mut self, key: &str, value: &str) {
        self.set(key.to_owned(), value.to_owned(), Origin::Override);
    }

    /// All properties, to change their values.
    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Property> {
        self.properties.iter_mut()
    }

    /// The property with this key.
    pub fn find(&self, key: &str) -> Option<&Property> {
        self.places.get(key).map(|&place| &self.properties[place])
    }

    /// All properties.
    pub fn iter(&self) -> impl Iterator<Item = &Property> {
        self.properties.iter()
    }

    /// Keys that the file sets more than once, each with its first place and the place whose value counts.
    pub fn repeated(&self) -> impl Iterator<Item = &(String, Origin, Origin)> {
        self.repeated.iter()
    }

    fn set(&mut self, key: String, value: String, origin: Origin) {
        match self.places.get(&key).map(|&place| &mut self.properties[place]) {
            None => {
                self.places.insert(key.clone(), self.properties.len());
                self.properties.push(Property { key, value, origin });
            }
            Some(property) => {
                if origin != Origin::Override {
                    self.repeated.push((key, property.origin, origin));
                }
                property.value = value;
                property.origin = origin;
            }
        }
    }
}

/// The bytes of a well-formed file without the lines of one key. Further lines can be appended to the result.
pub(crate) fn without_key(bytes: &[u8], key: &str) -> Vec<u8> {
    let bytes = latin_1(bytes).expect("invariant: the file has been parsed");
    let has_key = |(number, text): &(usize, Vec<u8>)| unescape(split_key(text).0, *number).is_ok_and(|it| it == key);
    let logical = logical_lines(&bytes);
    let mut starts = logical.iter().peekable();
    let (mut kept, mut is_dropped, mut is_continued) = (Vec::new(), false, false);
    for (number, line) in (1..).zip(natural_lines(&bytes)) {
        let start = starts.next_if(|(first, _)| *first == number);
        if !is_continued {
            is_dropped = start.is_some_and(has_key);
        }
        is_continued = (is_continued || start.is_some()) && continues(line);
        if !is_dropped {
            kept.extend_from_slice(line);
            kept.push(b'\n');
        }
    }
    // An empty line ends the last value.
    if is_continued && !is_dropped {
        kept.push(b'\n');
    }
    kept
}

/// Whether a line ends with an odd number of backslashes, so that the last one is not itself escaped.
fn continues(line: &[u8]) -> bool {
    line.iter().rev().take_while(|&&byte| byte == b'\\').count() % 2 == 1
}

/// The bytes as Java expects them: without a byte-order mark, and UTF-16 converted to ISO-8859-1 with escapes.
pub(crate) fn latin_1(bytes: &[u8]) -> Result<Cow<'_, [u8]>, MalformedLine> {
    let text =
        encoding::decode(bytes).map_err(|garbled| MalformedLine { line: garbled.line(), why: garbled.to_string() })?;
    if !encoding::is_utf_16(bytes) {
        return Ok(text);
    }
    let text = String::from_utf8_lossy(&text);
    let bytes = text.encode_utf16().flat_map(|unit| match u8::try_from(unit) {
        Ok(byte) => vec![byte],
        Err(_) => format!("\\u{unit:04x}").into_bytes(),
    });
    Ok(Cow::Owned(bytes.collect()))
}

/// The lines joined at their backslashes, without comments, blank lines and leading blanks; each with its line number.
fn logical_lines(bytes: &[u8]) -> Vec<(usize, Vec<u8>)> {
    let mut lines: Vec<(usize, Vec<u8>)> = Vec::new();
    let mut is_continued = false;
    for (index, line) in natural_lines(bytes).into_iter().enumerate() {
        let blanks = line.iter().take_while(|&&byte| is_blank(byte)).count();
        let line = &line[blanks..];
        if !is_continued && line.first().is_none_or(|&first| matches!(first, b'#' | b'!')) {
            continue;
        }
        if !is_continued {
            lines.push((index + 1, Vec::new()));
        }
        is_continued = continues(line);
        let joined = &mut lines.last_mut().expect("invariant: a line was begun").1;
        joined.extend_from_slice(&line[..line.len() - usize::from(is_continued)]);
    }
    lines
}

/// Lines end with `\n`, `\r` or `\r\n`.
fn natural_lines(bytes: &[u8]) -> Vec<&[u8]> {
    let mut lines = Vec::new();
    let mut rest = bytes;
    while !rest.is_empty() {
        let end = rest.iter().position(|byte| matches!(byte, b'\n' | b'\r')).unwrap_or(rest.len());
        lines.push(&rest[..end]);
        let ending = if rest[end..].starts_with(b"\r\n") { 2 } else { 1 };
        rest = &rest[rest.len().min(end + ending)..];
    }
    lines
}

/// The key ends at the first `=`, `:` or blank that is not escaped. A single `=` or `:` between the blanks is skipped.
fn split_key(line: &[u8]) -> (&[u8], &[u8]) {
    let mut end = 0;
    while end < line.len() && !is_blank(line[end]) && !matches!(line[end], b'=' | b':') {
        end += if line[end] == b'\\' { 2 } else { 1 };
    }
    let end = end.min(line.len());
    let after_blanks = |text: &'_ [u8]| text.iter().take_while(|&&byte| is_blank(byte)).count();
    let mut rest = end + after_blanks(&line[end..]);
    if line.get(rest).is_some_and(|byte| matches!(byte, b'=' | b':')) {
        rest += 1;
        rest += after_blanks(&line[rest..]);
    }
    (&line[..end], &line[rest..])
}

fn unescape(text: &[u8], line: usize) -> Result<String, MalformedLine> {
    let mut units: Vec<u16> = Vec::with_capacity(text.len());
    let mut bytes = text.iter().copied();
    while let Some(byte) = bytes.next() {
        if byte != b'\\' {
            units.push(u16::from(byte));
            continue;
        }
        match bytes.next() {
            Some(b't') => units.push(u16::from(b'\t')),
            Some(b'n') => units.push(u16::from(b'\n')),
            Some(b'r') => units.push(u16::from(b'\r')),
            Some(b'f') => units.push(0x0c),
            Some(b'u') => {
                let digits: Vec<u8> = bytes.by_ref().take(4).collect();
                let value = digits
                    .iter()
                    .try_fold(0, |value, &digit| Some(value << 4 | char::from(digit).to_digit(16)? as u16));
                let value = value.filter(|_| digits.len() == 4);
                let found = || String::from_iter(digits.iter().map(|&byte| char::from(byte)));
                let why = || format!("\\u: expected four hexadecimal digits, found {:?}", found());
                units.push(value.ok_or_else(|| MalformedLine { line, why: why() })?);
            }
            Some(other) => units.push(u16::from(other)),
            None => {}
        }
    }
    Ok(String::from_utf16_lossy(&units))
}

fn is_blank(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | 0x0c)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pairs(text: &[u8]) -> Vec<(String, String, Origin)> {
        let properties = Properties::parse(text).expect("well-formed");
        properties.iter().map(|p| (p.key.clone(), p.value.clone(), p.origin)).collect()
    }

    fn one(text: &[u8]) -> (String, String) {
        let (key, value, _) = pairs(text).remove(0);
        (key, value)
    }

    #[test]
    fn keys_and_values_are_separated_as_java_does() {
        for text in ["a=b", "a:b", "a b", " a = b", "a\t:\tb", "a   b"] {
            assert_eq!(one(text.as_bytes()), ("a".into(), "b".into()), "{text:?}");
        }
        assert_eq!(one(b"a = = b "), ("a".into(), "= b ".into()), "only one separator, and blanks stay at the end");
        assert_eq!(one(b"a"), ("a".into(), String::new()));
        assert_eq!(one(br"a\=b\ c=d"), ("a=b c".into(), "d".into()));
    }

    #[test]
    fn lines_are_joined_and_numbered_where_they_begin() {
        let text = b"# comment \\\n! another\n\na=1,\\\n   2\r\nb=x\\\\\nc=3";
        assert_eq!(
            pairs(text),
            [
                ("a".into(), "1,2".into(), Origin::Line(4)),
                ("b".into(), "x\\".into(), Origin::Line(6)),
                ("c".into(), "3".into(), Origin::Line(7)),
            ]
        );
        assert_eq!(one(b"a=1\\"), ("a".into(), "1".into()), "a backslash at the very end joins with nothing");
    }

    #[test]
    fn characters_are_latin_1_or_escaped() {
        assert_eq!(one(b"a=\xe4\\u00f6\\ud83d\\ude00\\t\\q").1, "äö😀\tq");
        let error = Properties::parse(b"x=1\na=\\u12").expect_err("cut short");
        assert_eq!(error.to_string(), "line 2: \\u: expected four hexadecimal digits, found \"12\"");
    }

    /// A file has the same meaning in every encoding in which an editor may save it.
    #[test]
    fn encodings_that_are_marked_are_read() {
        let text = "# Größe\r\nnode.id=1\r\nlog.dirs=/data/€\r\n";
        let units: Vec<u16> = text.encode_utf16().collect();
        let little: Vec<u8> = units.iter().flat_map(|unit| unit.to_le_bytes()).collect();
        let big: Vec<u8> = units.iter().flat_map(|unit| unit.to_be_bytes()).collect();
        let marked = [[&[0xff, 0xfe], &little[..]].concat(), [&[0xfe, 0xff], &big[..]].concat()];
        for bytes in marked {
            let read = pairs(&bytes);
            assert_eq!(read[0], ("node.id".into(), "1".into(), Origin::Line(2)));
            assert_eq!(read[1].1, "/data/€");
        }
        assert_eq!(one(b"\xef\xbb\xbfnode.id=1"), ("node.id".into(), "1".into()));
        assert_eq!(pairs(b"\xff\xfe"), []);
        for unmarked in [little, big] {
            let error = Properties::parse(&unmarked).expect_err("no mark").to_string();
            assert!(error.starts_with("line 1: ") && error.ends_with("UTF-16 without the mark"), "{error}");
        }
    }

    #[test]
    fn utf_8_is_recognised_behind_what_java_reads() {
        let property = |bytes: &[u8]| Properties::parse(bytes).expect("well-formed").find("a").expect("set").clone();
        assert_eq!(property("a=ä".as_bytes()).value, "Ã¤");
        assert_eq!(property("a=ä".as_bytes()).as_utf8().as_deref(), Some("ä"));
        for other in [&b"a=\xe4"[..], b"a=\\u20ac", b"a=plain"] {
            assert_eq!(property(other).as_utf8(), None);
        }
    }

    #[test]
    fn the_last_value_wins_and_the_repetition_is_known() {
        let mut properties = Properties::parse(b"a=1\na=2").expect("well-formed");
        assert_eq!(properties.find("a").map(|p| &p.value[..]), Some("2"));
        assert_eq!(properties.repeated().count(), 1);
        properties.set_override("a", "3");
        assert_eq!(properties.find("a").map(|p| (&p.value[..], p.origin)), Some(("3", Origin::Override)));
        assert_eq!(properties.repeated().count(), 1);
    }
}
