//! Lines of a Jepsen log and of `history.txt`: process, kind, operation, value and, where one is known, the error.
//!
//! ```text
//! INFO  jepsen.util - 0 :invoke :cas [1 2]                                                             until 2016
//! INFO [2019-04-01 11:25:24,038] jepsen worker 0 - jepsen.util 0 :invoke :cas [1 2]                    until 2021
//! 2024-03-02 10:11:12,101{GMT} INFO [jepsen worker 0] jepsen.util: 0 :invoke :cas [1 2]                until 2026
//! 2026-04-02 10:11:12,101{GMT} INFO [jepsen worker 0] jepsen.print: 0 :invoke :cas [1 2]               since then
//! 0 :invoke :cas [1 2]                                                                                 history.txt
//! ```
//!
//! With tabs between them, or spaces. Lines without an operation are counted. A console prints the whole history again at the end of a
//! test: where the first operation stands behind a logger, lines without it are none.
//!
//! If no line has one of these layouts, an operation may stand behind any text. Otherwise such a line is a message of the test, which may
//! repeat an operation.

use std::ops::Range;

use crate::history::format::allowance::Allowance;
use crate::history::format::edn::{Cursor, Syntax};
use crate::history::format::event::{Event, UNTIMED};
use crate::history::format::jepsen::{Actor, KINDS, deed, is_known};
use crate::history::format::number::integer;
use crate::history::format::operation_kind::Kind;
use crate::history::format::parse_error::{Bad, line_length};
use crate::history::format::recording::Recording;
use crate::history::format::skipped::SkippedKind;
use crate::history::format::{elsewhere, refusals};
use crate::history::name::NIL;

/// The text before an operation in its line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// `jepsen.util - `
    Dash,
    /// `jepsen.util `, `jepsen.print: `, or another logger.
    Logger,
    /// Nothing.
    Bare,
}

/// Reads the events of a file.
pub fn read<'b>(bytes: &'b [u8], allowance: &'b Allowance<'b>) -> Result<Recording, Bad> {
    let mut recording = Recording::default();
    for (line, place) in lines(bytes) {
        allowance.check(line.start, recording.kept_bytes())?;
        match place {
            // The cursor ends with the line, so that nothing runs on into the next.
            Some(place) => event(&mut Cursor::new(&bytes[..line.end], place, Syntax::Edn, allowance), &mut recording)?,
            None => recording.passed.add(line.start, SkippedKind::Line, b""),
        }
    }
    Ok(recording)
}

/// The lines that are not blank, each with the place of its operation in the file, if it has one.
pub(super) fn lines(bytes: &[u8]) -> impl Iterator<Item = (Range<usize>, Option<usize>)> {
    let (mut next, mut first) = (0, None);
    let is_usual = bytes.split(|&byte| byte == b'\n').any(|line| operation(line).is_some());
    let operation = if is_usual { operation } else { operation_anywhere };
    let all = std::iter::from_fn(move || {
        let line = next..next + line_length(bytes.get(next..)?);
        next = line.end + 1;
        Some(line)
    });
    all.filter(|line| !bytes[line.clone()].trim_ascii().is_empty()).map(move |line| {
        let found = operation(&bytes[line.clone()])
            .filter(|&(_, style)| (style == Style::Bare) == (*first.get_or_insert(style) == Style::Bare));
        (line.clone(), found.map(|(place, _)| line.start + place))
    })
}

/// Where an operation begins in a line that has one of Jepsen's own layouts, if there is one.
pub fn operation(line: &[u8]) -> Option<(usize, Style)> {
    // Nearly always there in old logs.
    if line.get(USUAL..USUAL + DASH.len()) == Some(DASH) {
        return Some((USUAL + DASH.len(), Style::Dash)).filter(|&(place, _)| is_operation(&line[place..], Style::Dash));
    }
    let find = |logger: &[u8]| Some((line.windows(logger.len()).position(|window| window == logger)?, logger.len()));
    let Some((logger, length)) = LOGGERS.into_iter().find_map(find) else {
        return is_operation(line, Style::Bare).then_some((0, Style::Bare));
    };
    let (place, style) = match &line[logger..] {
        rest if rest.starts_with(DASH) => (logger + DASH.len(), Style::Dash),
        rest if rest.get(length) == Some(&b':') => (logger + length + 1, Style::Logger),
        _ => (logger + length, Style::Logger),
    };
    is_operation(&line[place..], style).then_some((place, style))
}

/// Where an operation begins in a line with any logger and layout: at a process that is followed by a kind and a keyword.
pub(super) fn operation_anywhere(line: &[u8]) -> Option<(usize, Style)> {
    let words = line.split(u8::is_ascii_whitespace).scan(0, |at, word| {
        let start = std::mem::replace(at, *at + word.len() + 1);
        Some((start, word))
    });
    let mut before: [(usize, &[u8]); 2] = Default::default();
    words.filter(|(_, word)| !word.is_empty()).find_map(|word @ (_, name)| {
        let [(at, process), second @ (_, kind)] = before;
        before = [second, word];
        // Without Jepsen's tab, a keyword before a kind may be the key of a map: `:type :ok :f`.
        let is_process =
            || integer(process).is_some() || process.starts_with(b":") && line[at + process.len()] == b'\t';
        let is_kind = kind.starts_with(b":") && Kind::parse(kind).is_some();
        (is_kind && name.starts_with(b":") && is_process()).then_some((at, Style::Logger))
    })
}

/// Whether a process comes first, and what looks like a kind after it.
fn is_operation(text: &[u8], style: Style) -> bool {
    let mut words = text.split(u8::is_ascii_whitespace).filter(|word| !word.is_empty());
    let (Some(process), Some(kind)) = (words.next(), words.next()) else { return false };
    let is_process = style == Style::Bare || process.starts_with(b":") || integer(process).is_some();
    is_process && kind.starts_with(b":") && (style != Style::Bare || Kind::parse(kind).is_some())
}

fn event(cursor: &mut Cursor<'_>, recording: &mut Recording) -> Result<(), Bad> {
    cursor.peek()?;
    let at = cursor.at();
    let process = cursor.token();
    let actor = match integer(process) {
        Some(number) => {
            let wrong = || Bad::expected(at, "the number of a process, below 4294967296", number.to_string());
            Actor::Numbered(u32::try_from(number).map_err(|_| wrong())?)
        }
        None => Actor::of_name(process, recording),
    };
    let Some(number) = actor.number() else {
        recording.has_nemesis = true;
        // The rest of the line need not be EDN.
        let (_kind, rest) = first_word(cursor.rest());
        let (function, value) = first_word(rest);
        recording.passed.nemesis.add(at, None, function, &String::from_utf8_lossy(value.trim_ascii()));
        return Ok(());
    };
    cursor.peek()?;
    let kind_at = cursor.at();
    let wrong = || Cursor::new_at(cursor, kind_at).wrong(KINDS);
    let kind = Kind::parse(cursor.clone().token()).ok_or_else(wrong)?;
    cursor.token();
    cursor.peek()?;
    let deed_at = cursor.at();
    let name = cursor.word()?;
    if matches!(actor, Actor::Named(_)) && !is_known(&name) {
        recording.passed.add(at, SkippedKind::Event, process);
        return Ok(());
    }
    let deed = deed(&name, deed_at)?;
    let value = cursor.form(&mut recording.values)?;
    if let Some(wrong) = elsewhere::of_value(value, &recording.values) {
        return Err(Bad { at: deed_at, wrong });
    }
    // Text after the value is an error message of any form. A compare-and-set that ended with an error found no value.
    let error = String::from_utf8_lossy(cursor.rest().trim_ascii());
    let reason = (kind == Kind::Fail).then(|| refusals::reason(&error, at as u32, recording)).flatten();
    let value = reason.unwrap_or(value);
    recording.events.push(Event { at: at as u32, process: number, kind, deed, key: NIL, value, time: UNTIMED });
    Ok(())
}

/// The first word of a text, and the text after it.
fn first_word(text: &[u8]) -> (&[u8], &[u8]) {
    let text = text.trim_ascii_start();
    text.split_at(text.iter().position(u8::is_ascii_whitespace).unwrap_or(text.len()))
}

const LOGGERS: [&[u8]; 2] = [b"jepsen.util", b"jepsen.print"];

const DASH: &[u8] = b"jepsen.util - ";

/// After `INFO  `.
const USUAL: usize = 6;
