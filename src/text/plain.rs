//! Escapes text from outside before it is printed, so that it can neither control a terminal nor forge log lines, and
//! quotes it for a shell.
//!
//! Names, properties, paths and records can hold any character. Control characters are written as JSON escapes: a
//! terminal shows them, and within JSON the string stays the same. Characters that change the direction of writing are
//! escaped, too, because they can make a text look like another one.

use std::fmt::{self, Display, Write};
use std::ops::RangeInclusive;
use std::time::Duration;

use textwrap::core::{Word, display_width};
use textwrap::{Options, WordSeparator, WordSplitter};

use crate::text::stack;

/// A text in one line: line feeds and tabs are escaped, too.
pub fn line(text: impl Display) -> String {
    escaped(text, Breaks::Escaped)
}

/// A text of several lines: line feeds and tabs stay.
pub fn lines(text: impl Display) -> String {
    escaped(text, Breaks::Kept)
}

/// A text in one line, unless it has a stack trace of Java or reports a crash. Then its further lines are indented.
pub(crate) fn with_stacks(text: &str) -> String {
    match text.contains(STACK_FRAME) {
        true => Vec::from_iter(text.replace("\n\t", "\n    ").lines().map(line)).join("\n    "),
        false => {
            stack::in_lines(text).map_or(line(text), |lines| Vec::from_iter(lines.iter().map(line)).join("\n    "))
        }
    }
}

/// The first line of a text that has a stack trace of Java, and all of any other text.
pub(crate) fn without_stacks(text: &str) -> &str {
    text.lines().next().filter(|_| text.contains(STACK_FRAME)).unwrap_or(text)
}

/// Quotes a word for a POSIX shell: pasted, it gives the same bytes. The result is one printable line.
pub fn word(word: impl AsRef<[u8]>) -> String {
    let bytes = word.as_ref();
    match str::from_utf8(bytes) {
        Ok(text) if is_bare(text) => text.to_owned(),
        Ok(text) if line(text) == text && !text.contains(FRAGILE) => format!("'{}'", text.replace('\'', r"'\''")),
        _ => printed(bytes),
    }
}

/// The path of a file as an argument: a name that begins with a dash is no option.
pub fn path_word(path: impl AsRef<[u8]>) -> String {
    match path.as_ref() {
        // Standard input.
        b"-" => "-".to_owned(),
        path if path.starts_with(b"-") => word([b"./", path].concat()),
        path => word(path),
    }
}

/// A count with a noun whose plural ends in `s`: `1 run`, `2 runs`.
pub(crate) fn counted<N: Display + PartialEq + From<u8>>(count: N, noun: &str) -> String {
    format!("{count} {noun}{}", if count == N::from(1) { "" } else { "s" })
}

/// A duration for people, with three significant digits.
pub(crate) fn rounded(duration: Duration) -> Duration {
    let nanos = u64::try_from(duration.as_nanos()).unwrap_or(u64::MAX);
    let unit = 10u64.pow(nanos.checked_ilog10().unwrap_or(0).saturating_sub(2));
    Duration::from_nanos(nanos.saturating_add(unit / 2) / unit * unit)
}

/// Breaks each line that is wider than [`COLUMNS`]. Its further parts are indented by [`HANGING`] more than itself, so
/// none of them looks like the beginning of a line. A frame of a stack stays whole, so that an editor can open its place.
pub(crate) fn folded(text: &str) -> String {
    let fold = |line: &str| match stack::is_frame(line) {
        true => line.to_owned(),
        false => folded_at(line, line.len() - line.trim_start_matches(' ').len() + HANGING),
    };
    Vec::from_iter(text.split('\n').map(fold)).join("\n")
}

/// Breaks one line at spaces, and indents its further parts. Only a word that is wider than a line is broken inside.
pub(crate) fn folded_at(line: &str, indent: usize) -> String {
    if display_width(line) <= COLUMNS {
        return line.to_owned();
    }
    let indent = " ".repeat(indent.min(COLUMNS / 2));
    textwrap::fill(line, wrapping(COLUMNS).subsequent_indent(&indent).word_separator(WordSeparator::Custom(words)))
}

/// The options for lines of this width, which break at spaces and not at hyphens.
pub(crate) fn wrapping(columns: usize) -> Options<'static> {
    Options::new(columns).word_splitter(WordSplitter::NoHyphenation)
}

/// The parts between which a line may break. The indentation stays with the first word, and the first word in brackets with
/// the next one, as in `(at 5s)`. A word that fits no line may break after each letter.
fn words(line: &str) -> Box<dyn Iterator<Item = Word<'_>> + '_> {
    let (mut parts, mut start, mut end) = (Vec::new(), 0, 0);
    for word in WordSeparator::AsciiSpace.find_words(line) {
        end += word.len() + word.whitespace.len();
        let stays_with_next = word.is_empty() || (word.starts_with('(') && !word.contains(')'));
        if !stays_with_next || end == line.len() {
            let part = Word::from(&line[start..end]);
            parts.extend(part.break_apart(if part.width > COLUMNS - HANGING { 1 } else { COLUMNS }));
            start = end;
        }
    }
    Box::new(parts.into_iter())
}

/// The widest line that the simulator's commands print, except for a command to paste and a frame of a stack.
pub(crate) const COLUMNS: usize = 120;

pub(crate) const HANGING: usize = 4;

const STACK_FRAME: &str = "\n\tat ";

/// How line feeds and tabs are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Breaks {
    Kept,
    Escaped,
}

struct Escaping {
    text: String,
    breaks: Breaks,
}

fn escaped(text: impl Display, breaks: Breaks) -> String {
    let mut escaping = Escaping { text: String::new(), breaks };
    write!(escaping, "{text}").expect("invariant: a string takes everything");
    escaping.text
}

impl Write for Escaping {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        // Nearly all text is printable ASCII.
        if text.bytes().all(|byte| matches!(byte, b' '..=b'~')) {
            self.text.push_str(text);
            return Ok(());
        }
        for letter in text.chars() {
            match (letter, self.breaks) {
                ('\n' | '\t', Breaks::Kept) => self.text.push(letter),
                ('\n', Breaks::Escaped) => self.text.push_str("\\n"),
                ('\t', Breaks::Escaped) => self.text.push_str("\\t"),
                _ if letter.is_control() || TURNS.iter().any(|turns| turns.contains(&letter)) => {
                    write!(self.text, "\\u{:04x}", u32::from(letter))?;
                }
                _ => self.text.push(letter),
            }
        }
        Ok(())
    }
}

/// Whether a shell takes this text as it stands. Zsh looks for a command behind a `=` at the beginning.
fn is_bare(text: &str) -> bool {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"/._-+=:,@%".contains(&byte);
    !text.is_empty() && !text.starts_with('=') && text.bytes().all(is_plain)
}

/// A word that `printf` writes, because every shell has that: `"$(printf 'a\012b')"`. The shell takes line feeds off the
/// end of what it writes, so those follow as `$'\n'`, which POSIX has since 2024.
fn printed(word: &[u8]) -> String {
    let end = word.iter().rposition(|&byte| byte != b'\n').map_or(0, |last| last + 1);
    let mut text = String::new();
    for chunk in word[..end].utf8_chunks() {
        for letter in chunk.valid().chars() {
            // A dash could begin an option of printf; some shells look for `!` even between quotes.
            let is_safe = !r#"'\%!"$`"#.contains(letter) && (letter != '-' || !text.is_empty());
            match is_safe && !FRAGILE.contains(&letter) && line(letter) == letter.to_string() {
                true => text.push(letter),
                false => text.push_str(&octal(letter.encode_utf8(&mut [0; 4]).as_bytes())),
            }
        }
        text.push_str(&octal(chunk.invalid()));
    }
    let ends = "$'\\n'".repeat(word.len() - end);
    if text.is_empty() { ends } else { format!("\"$(printf '{text}')\"{ends}") }
}

fn octal(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("\\{byte:03o}")).collect()
}

/// A browser copies a no-break space as a space, and XML cannot spell the other two.
const FRAGILE: [char; 3] = ['\u{a0}', '\u{fffe}', '\u{ffff}'];

/// Characters that change the direction of writing, or that some terminals take for a line end.
const TURNS: [RangeInclusive<char>; 5] = [
    '\u{61c}'..='\u{61c}',
    '\u{200e}'..='\u{200f}',
    '\u{2028}'..='\u{202e}',
    '\u{2066}'..='\u{2069}',
    '\u{feff}'..='\u{feff}',
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_terminal_is_given_no_orders() {
        assert_eq!(lines("\u{1b}[31mred\u{7f}\u{9b}0m\r\n\tß"), "\\u001b[31mred\\u007f\\u009b0m\\u000d\n\tß");
        assert_eq!(lines("a\u{202e}b\u{2066}c\u{61c}"), "a\\u202eb\\u2066c\\u061c");
    }

    #[test]
    fn a_word_is_taken_by_a_shell_as_it_is() {
        for (text, expected) in [
            ("scenarios/light.json", "scenarios/light.json"),
            ("", "''"),
            ("it's $(here) é.json", r"'it'\''s $(here) é.json'"),
            ("=ls", "'=ls'"),
            ("a\u{1b}[31m\n'%\\\u{202e}é", r#""$(printf 'a\033[31m\012\047\045\134\342\200\256é')""#),
            ("-\t", r#""$(printf '\055\011')""#),
            ("a\n\n", r#""$(printf 'a')"$'\n'$'\n'"#),
        ] {
            assert_eq!(word(text), expected);
        }
        assert_eq!(word(b"a\xff"), r#""$(printf 'a\377')""#);
        assert_eq!(["-", "-x", "x-"].map(path_word), ["-", "./-x", "x-"]);
    }

    #[test]
    fn a_long_line_breaks_before_a_bracket_and_inside_a_word_that_fits_no_line() {
        let (wide, too_wide) = ("w".repeat(112), "w".repeat(130));
        assert_eq!(folded(&format!("  {wide} (at 5s) a-b")), format!("  {wide}\n      (at 5s) a-b"));
        assert_eq!(folded(&format!("a {too_wide} b")), format!("a {}\n    {} b", &too_wide[..118], &too_wide[118..]));
    }

    #[test]
    fn a_frame_of_a_stack_is_not_broken() {
        let frame = format!("  at {}poll(Raft.java:7)", "package.".repeat(20));
        assert_eq!(folded(&frame), frame);
    }

    #[test]
    fn a_line_stays_one() {
        assert_eq!(line("a\nERROR b\r\n\tc\u{2028}d\u{85}e"), "a\\nERROR b\\u000d\\n\\tc\\u2028d\\u0085e");
        for letter in (0..0x3000).filter_map(char::from_u32) {
            let text = line(letter);
            assert!(text.lines().count() <= 1 && !text.contains(char::is_control), "{letter:?}");
        }
    }
}
