//! The times of events: the forms of `:time`, and whether times agree with the order of the lines.
//!
//! A number counts nanoseconds. A date, an instant (`#inst`) or a number with a fraction only gives the order, and messages then name
//! lines. Clients read the clock before they write the line, so lines may be slightly out of order. A history that was joined
//! from the logs of its clients is completely out of order, and the two orders give two verdicts: the caller chooses one.

use jiff::fmt::temporal::Pieces;
use jiff::tz::Offset;

use crate::history::format::edn::Cursor;
use crate::history::format::event::{LogEvent, UNTIMED};
use crate::history::format::number::{integer, natural, spelled};
use crate::history::format::parse_error::{Bad, ParseErrorKind, line_of};
use crate::history::format::recording::Recording;
use crate::time::Instant;

/// The source of the order of events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Order {
    Lines,
    Times,
}

/// How times are written in a file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Times {
    has_numbers: bool,
    has_fractions: bool,
    has_dates: bool,
    /// The digits that are kept of each fraction; `None` before the first one.
    digits: Option<usize>,
}

impl Times {
    /// Reads the time of an event; [`None`] where it is in no known form.
    pub fn read(&mut self, cursor: &mut Cursor<'_>) -> Result<Option<u64>, Bad> {
        let text = match cursor.peek()? {
            Some(b'#') => {
                cursor.pass_tag();
                return self.read(cursor);
            }
            Some(b'"') => cursor.string()?,
            Some(b'{' | b'[' | b'(') | None => return cursor.skip().map(|()| None),
            Some(_) => {
                let token = cursor.token();
                if let Some(time) = natural(token) {
                    self.has_numbers = true;
                    return Ok(Some(time));
                }
                String::from_utf8_lossy(token)
            }
        };
        let text = text.trim();
        if matches!(text, "nil" | "null") {
            return Ok(Some(UNTIMED));
        }
        // Tables write whole numbers with a point where one of them is missing.
        let (time, kind) = if let Some(number) = integer(text.strip_suffix(".0").unwrap_or(text).as_bytes()) {
            (u64::try_from(number).ok(), &mut self.has_numbers)
        } else if let Some(time) = fraction(text, &mut self.digits) {
            (Some(time | FRACTION), &mut self.has_fractions)
        } else {
            (date(text), &mut self.has_dates)
        };
        *kind |= time.is_some();
        Ok(time)
    }

    /// Whether no time is a date or has a fraction. Those give only an order.
    pub(super) fn are_nanoseconds(self) -> bool {
        !self.has_fractions && !self.has_dates
    }

    fn kinds(self) -> usize {
        [self.has_numbers, self.has_fractions, self.has_dates].into_iter().filter(|&has| has).count()
    }
}

/// A number with a fraction, as a whole number: its unit is not known, and order is all that it tells. A clock may count
/// milliseconds or less, so the first number decides how many digits of the fractions fit.
fn fraction(text: &str, digits: &mut Option<usize>) -> Option<u64> {
    let spelled = spelled(text);
    let (whole, fraction) = spelled.split_once('.')?;
    let number = natural(whole.as_bytes())?;
    let digits = *digits.get_or_insert_with(|| digits_beside(number));
    let parts = natural(format!("0{fraction:0<9}").get(..=digits)?.as_bytes())?;
    number.checked_mul(10u64.pow(digits as u32))?.checked_add(parts).filter(|&time| time < FRACTION)
}

/// How many digits of the fractions fit beside the first time. Later times may be four times as large.
fn digits_beside(first: u64) -> usize {
    let fits = |digits: &usize| first.checked_mul(10u64.pow(*digits as u32)).is_some_and(|time| time < FRACTION / 4);
    (0..=9).rev().find(fits).unwrap_or(0)
}

/// Gives all numbers of a file one unit. (Many programs write 2.0 as 2.)
fn unify(recording: &mut Recording) {
    let Recording { events, logs, times, passed, .. } = recording;
    let (true, Some(digits)) = (times.has_fractions, times.digits) else { return };
    let parts = 10u64.pow(digits as u32);
    let all = events.iter_mut().map(|event| &mut event.time).chain(logs.iter_mut().map(|event| &mut event.time));
    for time in all.chain(passed.nemesis.times()).filter(|time| **time != UNTIMED) {
        // A number that becomes too large counts as no time.
        *time = if *time & FRACTION == 0 { time.saturating_mul(parts) } else { *time ^ FRACTION };
    }
    times.has_numbers = false;
}

/// Nanoseconds since 1970 of `2024-05-01T10:00:00.25Z`, with a space for the `T` and with an offset for the `Z` as well.
fn date(text: &str) -> Option<u64> {
    let (day, rest) = text.split_once(['T', 't', ' '])?;
    // Ruby and Go write a space before the offset, and Go adds the zone's name.
    let clock = String::from_iter(rest.split_whitespace().take(2));
    let text = format!("{day}T{clock}");
    let pieces = Pieces::parse(&text).ok()?;
    let offset = pieces.to_numeric_offset().unwrap_or(Offset::UTC);
    let moment = offset.to_timestamp(pieces.date().to_datetime(pieces.time()?)).ok()?;
    u64::try_from(moment.as_nanosecond()).ok()
}

/// Brings events into the order that is meant, and leaves times where they are nanoseconds.
pub fn arrange(bytes: &[u8], recording: &mut Recording, order: Option<Order>) -> Result<(), Bad> {
    unify(recording);
    time_faults(recording);
    let times = recording.times;
    match order {
        Some(Order::Times) => return sort(recording),
        Some(Order::Lines) => {}
        None if times.kinds() == 1 => {
            agree(bytes, recording.events.iter().map(|event| (event.at, event.time)), times)?;
            agree(bytes, recording.logs.iter().map(|event| (event.at, event.time)), times)?;
        }
        None => {}
    }
    if order == Some(Order::Lines) || times.has_fractions || times.has_dates {
        recording.events.iter_mut().for_each(|event| event.time = UNTIMED);
        recording.logs.iter_mut().for_each(|event| event.time = UNTIMED);
    }
    // Events with equal times have the order of their lines. But the checker of logs takes them for concurrent, so the numbers of
    // the events replace such times. (The times of kraftbed's own runs are exact.)
    let is_after = |pair: &[LogEvent]| pair[0].time < pair[1].time;
    if !recording.is_ours && !recording.logs.windows(2).all(is_after) {
        recording.logs.iter_mut().for_each(|event| event.time = UNTIMED);
    }
    Ok(())
}

/// An event of the nemesis without a time gets that of the next event of a client, or else of the last one.
fn time_faults(Recording { events, logs, passed, .. }: &mut Recording) {
    passed.nemesis.fill_times(|at| {
        let event = events.get(events.partition_point(|event| (event.at as usize) < at)).or(events.last());
        let of_log = logs.get(logs.partition_point(|event| (event.at as usize) < at)).or(logs.last());
        let near = [event.map(|event| (event.at, event.time)), of_log.map(|event| (event.at, event.time))];
        let nearest = near.into_iter().flatten().min_by_key(|&(of, _)| ((of as usize) < at, at.abs_diff(of as usize)));
        nearest.map(|(_, time)| time).filter(|&time| time != UNTIMED)
    });
}

fn sort(recording: &mut Recording) -> Result<(), Bad> {
    let times = || recording.events.iter().map(|event| (event.at, event.time));
    let times = || times().chain(recording.logs.iter().map(|event| (event.at, event.time)));
    if let Some((at, _)) = times().find(|&(_, time)| time == UNTIMED) {
        return Err(Bad { at: at as usize, wrong: ParseErrorKind::Missing { what: ":time" } });
    }
    if recording.times.kinds() > 1 {
        let at = times().next().map_or(0, |(at, _)| at as usize);
        return Err(Bad::expected(at, "times that are all written alike", "numbers and dates beside each other"));
    }
    let start = match recording.times.has_numbers {
        true => 0,
        false => times().map(|(_, time)| time).min().unwrap_or(0),
    };
    recording.events.iter_mut().for_each(|event| event.time -= start);
    recording.logs.iter_mut().for_each(|event| event.time -= start);
    recording.passed.nemesis.times().for_each(|time| *time = time.saturating_sub(start));
    recording.events.sort_by_key(|event| event.time);
    recording.logs.sort_by_key(|event| event.time);
    recording.is_sorted = true;
    Ok(())
}

/// Whether times go on from line to line, but for what clocks and writers differ by.
pub(super) fn agree(bytes: &[u8], events: impl Iterator<Item = (u32, u64)> + Clone, times: Times) -> Result<(), Bad> {
    let timed = events.filter(|&(_, time)| time != UNTIMED);
    let (first, last) = timed.clone().fold((u64::MAX, 0), |(first, last), (_, time)| (first.min(time), last.max(time)));
    let grain = GRAIN_MAX.min(last.saturating_sub(first) / GRAINS_MIN);
    // Of dates it is told how long after the first they are.
    let start = if times.has_dates { first } else { 0 };
    let mut latest = (0, 0);
    for (at, time) in timed {
        if latest.1 > time + grain {
            let (line, before) = (line_of(bytes, latest.0 as usize), Instant(latest.1 - start));
            let wrong = ParseErrorKind::OutOfOrder { time: Instant(time - start), before, line };
            return Err(Bad { at: at as usize, wrong });
        }
        if time >= latest.1 {
            latest = (at, time);
        }
    }
    Ok(())
}

/// Lines of one recorder are out of order by less: 1.1 ms at most in the recorded histories that we have.
const GRAIN_MAX: u64 = 10_000_000;

/// Times may count something coarser than nanoseconds: a history is longer than so many grains. (30,000 in the recorded histories
/// that we have.)
const GRAINS_MIN: u64 = 1_000;

/// Marks the times with a fraction until all times are read.
const FRACTION: u64 = 1 << 63;

#[cfg(test)]
mod tests {
    use super::*;

    fn fraction(text: &str) -> Option<u64> {
        super::fraction(text, &mut None)
    }

    #[test]
    fn a_fraction_keeps_its_order() {
        let times = ["0.5", "1.25", "1.7e1", "1714557600.000001", "1.7145576001E9"].map(fraction);
        assert_eq!(times[..3], [Some(500_000_000), Some(1_250_000_000), Some(17_000_000_000)]);
        assert!(times.is_sorted() && times.iter().all(Option::is_some), "{times:?}");
        assert_eq!(["-1.5", "1.5M", "1.5e-12", "a.b", "1.é"].map(fraction), [None; 5]);
    }

    #[test]
    fn a_clock_may_count_small_units_since_1970() {
        let times = ["1714557600.1005", "1714557600100.5", "1714557600100500.0001", "1.7145576001005e+18"];
        assert_eq!(times.map(fraction), [Some(1_714_557_600_100_500_000); 4]);
    }

    /// Such a clock may have any first digit. Times that do not fit would count as no times.
    #[test]
    fn a_clock_may_count_from_the_start_of_the_machine() {
        for pair in
            [["9300000000.5", "37000000000.5"], ["93000000000.5", "99000000000.5"], ["2300000000.5", "9200000000.5"]]
        {
            let mut digits = None;
            let times = pair.map(|text| super::fraction(text, &mut digits));
            assert!(times[0].is_some() && times[0] < times[1], "{pair:?}: {times:?}");
        }
    }

    #[test]
    fn a_date_is_one_moment_however_it_is_written() {
        let moment = Some(1_714_557_600_250_000_000);
        let alike = [
            "2024-05-01T10:00:00.25Z",
            "2024-05-01 10:00:00.250000",
            "2024-05-01T12:00:00.25+02:00",
            "2024-05-01T05:30:00,25-0430",
            "2024-05-01 12:00:00.25 +0200 CEST",
            "2024-05-01T12:00:00.25+02:00[Europe/Berlin]",
        ];
        alike.iter().for_each(|text| assert_eq!(date(text), moment, "{text}"));
        assert_eq!(date("1970-01-01T00:00:00Z"), Some(0));
        assert_eq!(date("2024-02-29T00:00"), Some(1_709_164_800_000_000_000));
        for text in ["", "2024-05-01", "10:00:00", "2024-13-01T10:00:00Z", "2024-05-01T10:00:00.é", "soon T-5"] {
            assert_eq!(date(text), None, "{text}");
        }
    }
}
