//! The unit of times in JSON lines, which the key `clock` of the header names. Histories keep nanoseconds.
//!
//! A header holds for the lines after it. The first header with a clock also holds for the lines before it, because sorting
//! moves it to the end of a file. No clock makes a file unreadable: one that cannot be followed gets a note.

use crate::history::format::edn::Cursor;
use crate::history::format::number::natural;
use crate::history::format::parse_error::Bad;
use crate::history::format::skipped::Skipped;

/// The clock of a file, as far as the file is read.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct FileClock {
    /// Nanoseconds in a unit; `None` until a header names one.
    unit: Option<u64>,
    has_times: bool,
    /// The unit of a first header that stands behind some times.
    late_unit: Option<u64>,
    /// The place of the first time that has too many nanoseconds.
    overflow: Option<usize>,
    is_ignored: bool,
}

impl FileClock {
    /// Reads a file. It is read again if its times turn out to have another unit.
    pub fn read<T>(passed: &mut Skipped, mut read: impl FnMut(&mut FileClock, &mut Skipped) -> T) -> T {
        let mut clock = FileClock::default();
        loop {
            let mut noted = passed.clone();
            let result = read(&mut clock, &mut noted);
            clock = match (clock.late_unit, clock.overflow) {
                (Some(unit), _) => FileClock { unit: Some(unit), ..FileClock::default() },
                (None, Some(at)) => {
                    passed.note(at, format!("in the header's unit, this time is beyond 584 years; {AS_WRITTEN}"));
                    FileClock { is_ignored: true, ..FileClock::default() }
                }
                (None, None) => {
                    *passed = noted;
                    return result;
                }
            };
        }
    }

    /// Takes the clock of a header. The cursor stands before its value.
    pub fn set(&mut self, mut cursor: Cursor<'_>, passed: &mut Skipped) -> Result<(), Bad> {
        let (is_text, at) = (cursor.peek()? == Some(b'"'), cursor.at());
        let unit = is_text.then(|| cursor.string().ok()).flatten().and_then(|name| unit_of(&name));
        if unit.is_none() {
            let known = "seconds, milliseconds, microseconds or nanoseconds";
            passed.note_once(at, format!("this clock is not one of {known}; {AS_WRITTEN}"));
        }
        if !self.is_ignored {
            let is_late = self.unit.is_none() && self.has_times;
            self.late_unit = self.late_unit.or(unit.filter(|&unit| is_late && unit > 1));
            self.unit = Some(unit.unwrap_or(1));
        }
        Ok(())
    }

    /// Reads a time, or `null`. A unit above a nanosecond allows decimals.
    pub fn time(&mut self, cursor: &mut Cursor<'_>) -> Result<Option<u64>, Bad> {
        cursor.peek()?;
        let (at, unit) = (cursor.at(), self.unit.unwrap_or(1));
        let token = cursor.token();
        let point = (unit > 1).then(|| token.iter().position(|&byte| byte == b'.')).flatten();
        let (whole, decimals) = point.map_or((token, &[][..]), |point| (&token[..point], &token[point + 1..]));
        let Some(whole) = natural(whole).filter(|_| decimals.iter().all(u8::is_ascii_digit)) else {
            return match token {
                b"null" => Ok(None),
                _ => Err(Cursor::new_at(cursor, at).wrong("a whole number below 2^64, or null")),
            };
        };
        let add = |(sum, weight): (u64, u64), digit: &u8| (sum + u64::from(digit - b'0') * weight, weight / 10);
        let (part, _) = decimals.iter().fold((0, unit / 10), add);
        let time = whole.checked_mul(unit).and_then(|time| time.checked_add(part));
        self.has_times = true;
        if time.is_none() {
            self.overflow.get_or_insert(at);
        }
        Ok(Some(time.unwrap_or(u64::MAX)))
    }
}

/// The nanoseconds in a unit such as `ms`, `Micros` or `unix_seconds`.
fn unit_of(name: &str) -> Option<u64> {
    let letters: String = name.to_lowercase().chars().filter(|letter| letter.is_alphanumeric()).collect();
    let unit = OTHER_WORDS.iter().fold(letters, |rest, word| rest.replace(word, ""));
    let prefix = ["seconds", "second", "secs", "sec", "s"].iter().find_map(|end| unit.strip_suffix(end));
    match (prefix, prefix.unwrap_or(&unit)) {
        (_, "nano") | (Some(_), "n") => Some(1),
        (_, "micro") | (Some(_), "u" | "µ" | "μ") => Some(1_000),
        (_, "milli") | (Some(_), "m") => Some(1_000_000),
        (Some(_), "") => Some(1_000_000_000),
        _ => None,
    }
}

/// Words beside a unit, which tell the origin of a clock.
const OTHER_WORDS: [&str; 14] = [
    "unix",
    "epoch",
    "since",
    "the",
    "start",
    "1970",
    "utc",
    "monotonic",
    "wall",
    "clock",
    "system",
    "current",
    "timestamp",
    "time",
];

const AS_WRITTEN: &str = "messages show the times as if they were nanoseconds";
