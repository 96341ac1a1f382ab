//! Numbers and durations in options. Every refusal names the range, also of a value that is negative or overflows.

use std::fmt::Display;
use std::ops::RangeInclusive;
use std::str::FromStr;
use std::time::Duration;

use clap::{Arg, Command};

use crate::scenario::text::{DURATION_MAX, parse_duration};

/// The parser of a whole number in a range.
pub(crate) fn whole<T: FromStr + Display + PartialOrd + Clone>(
    range: RangeInclusive<T>,
) -> impl Fn(&str) -> Result<T, String> + Clone {
    move |text| text.parse().ok().filter(|number| range.contains(number)).ok_or_else(|| expected(&range))
}

/// The same where the command checks the range later, in the words of Kafka's tool.
pub(crate) fn checked_later<T: FromStr + Display + Clone>(
    range: RangeInclusive<T>,
) -> impl Fn(&str) -> Result<T, String> + Clone {
    move |text| text.parse().map_err(|_| expected(&range))
}

/// A duration with a unit.
pub(crate) fn duration(text: &str) -> Result<Duration, String> {
    parse_duration(text).ok_or_else(|| expected_duration("0s"))
}

/// A duration with a unit that is not zero.
pub(crate) fn positive_duration(text: &str) -> Result<Duration, String> {
    parse_duration(text).filter(|time| !time.is_zero()).ok_or_else(|| expected_duration("1ns"))
}

/// A number of bytes: `1048576`, `512MB`, `4GiB`, `2G`.
pub(crate) fn bytes(text: &str) -> Result<u64, String> {
    let digits = text.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(text.len());
    let unit: u64 = match text[digits..].to_ascii_lowercase().as_str() {
        "" | "b" => 1,
        "k" | "kib" => 1 << 10,
        "m" | "mib" => 1 << 20,
        "g" | "gib" => 1 << 30,
        "t" | "tib" => 1 << 40,
        "kb" => 1_000,
        "mb" => 1_000_000,
        "gb" => 1_000_000_000,
        "tb" => 1_000_000_000_000,
        _ => 0,
    };
    let bytes = text[..digits].parse::<u64>().ok().and_then(|count| count.checked_mul(unit));
    bytes
        .filter(|&bytes| bytes > 0)
        .ok_or_else(|| format!("expected 1 to 2^64 - 1 bytes, such as 1048576, 512MB or 4GiB, found {text}"))
}

/// The text of a duration, in seconds if it has no unit.
pub(crate) fn with_unit(text: &str) -> String {
    if text.ends_with(|last: char| last.is_ascii_digit()) { format!("{text}s") } else { text.to_owned() }
}

/// Lets a negative number reach the parser of its option. Otherwise it is refused as an unknown option.
pub(crate) fn with_negative_values(command: Command) -> Command {
    let allow = |option: Arg| {
        let has_value = !option.is_positional() && option.get_action().takes_values();
        if has_value { option.allow_negative_numbers(true) } else { option }
    };
    command.mut_args(allow).mut_subcommands(with_negative_values)
}

pub(in crate::cli) fn parse_seeds(text: &str) -> Result<u64, String> {
    text.parse().map_err(|_| format!("\"{text}\" is no number of runs: expected 0 to {}", u64::MAX))
}

/// A ratio from 0 to 1 as numerator and denominator.
pub(in crate::cli) fn parse_ratio(text: &str) -> Result<(u64, u64), String> {
    let wrong =
        || format!("\"{text}\" is no ratio: expected a number from 0 to 1, such as 0.05, with up to 6 decimals");
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    if fraction.len() > 6 {
        return Err(wrong());
    }
    let whole: u64 = whole.parse().map_err(|_| wrong())?;
    let millionths: u64 = format!("{fraction:0<6}").parse().map_err(|_| wrong())?;
    match whole {
        0 => Ok((millionths, MILLION)),
        1 if millionths == 0 => Ok((MILLION, MILLION)),
        _ => Err(wrong()),
    }
}

fn expected<T: Display>(range: &RangeInclusive<T>) -> String {
    format!("expected a whole number from {} to {}", range.start(), range.end())
}

fn expected_duration(least: &str) -> String {
    format!("expected a duration from {least} to {DURATION_MAX}, such as 500ms or 1.5s")
}

const MILLION: u64 = 1_000_000;
