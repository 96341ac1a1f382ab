//! The code that `kraftbed junit` runs, as the user has named it.

use std::fmt;

use regex_lite::Regex;
use serde::{Deserialize, Serialize};

use crate::adapters::name::Origin;
use crate::text::plain;

/// All that a replay needs besides the test and the seed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Subject {
    pub source: Source,
    /// The folder of `--core-patch`.
    pub patch: Option<String>,
    pub jvm_options: Vec<String>,
    /// Further arguments of Maven or Gradle.
    #[serde(default)]
    pub build_options: Vec<String>,
    /// The value of `--date`.
    #[serde(default)]
    pub date: Option<Date>,
    /// The values of `--delay-in`.
    #[serde(default)]
    pub delayed_jars: Vec<String>,
}

/// Where the tests and their libraries come from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Source {
    /// The Maven or Gradle project in the current folder.
    #[serde(alias = "maven")]
    Build,
    /// Entries with colons between them, or `@` and a file of entries.
    ClassPath(String),
    /// A version, or the folder of a built checkout.
    Kafka(String),
}

/// An instant in UTC, as `2026-12-15T12:00:00Z`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct Date(String);

impl Subject {
    /// Whether a file with this subject could start any code, and not only this folder's project or a release of Kafka.
    pub fn names_code(&self) -> bool {
        let is_release =
            matches!(&self.source, Source::Kafka(origin) if matches!(Origin::of(origin), Origin::Version(_)));
        let has_options = !self.jvm_options.is_empty() || !self.build_options.is_empty();
        !(is_release || self.source == Source::Build) || self.patch.is_some() || has_options
    }

    /// The time at which the clock of each run starts.
    pub fn date(&self) -> Date {
        self.date.clone().unwrap_or_default()
    }

    /// The options that name it, each behind a space.
    pub fn options(&self) -> String {
        let source = match &self.source {
            Source::Build => None,
            Source::ClassPath(entries) => Some(("--class-path ", entries)),
            Source::Kafka(origin) => Some(("--kafka ", origin)),
        };
        let patch = self.patch.iter().map(|folder| ("--core-patch ", folder));
        let all = source.into_iter().chain(patch).chain(self.jvm_options.iter().map(|it| ("--jvm-option=", it)));
        let all = all.chain(self.build_options.iter().map(|it| ("--build-option=", it)));
        let all = all.chain(self.delayed_jars.iter().map(|it| ("--delay-in=", it)));
        let date = self.date.iter().map(|date| format!(" --date {date}"));
        all.map(|(option, value)| format!(" {option}{}", plain::word(value))).chain(date).collect()
    }
}

impl Default for Date {
    /// A weekday at noon, so that no ordinary test crosses midnight.
    fn default() -> Date {
        Date("2026-12-15T12:00:00Z".to_owned())
    }
}

impl TryFrom<String> for Date {
    type Error = String;

    /// A day without a time means noon.
    fn try_from(text: String) -> Result<Date, String> {
        let form = r"(?i)^(\d{4})-(\d\d)-(\d\d)(?:[T ]((?:[01]\d|2[0-3]):[0-5]\d)(:[0-5]\d)?(?:Z|\+00:00)?)?$";
        let wrong = || {
            format!("found \"{text}\"; expected a date from 1970 to 2099 in UTC, as 2027-03-01 or 2027-03-01T23:59:50Z")
        };
        let parts = Regex::new(form).expect("invariant: the pattern is valid").captures(&text).ok_or_else(wrong)?;
        let [year, month, day] = [1, 2, 3].map(|part| parts[part].parse::<u32>().unwrap_or_default());
        let days = match month {
            2 => 28 + u32::from(year % 4 == 0),
            4 | 6 | 9 | 11 => 30,
            1..=12 => 31,
            _ => 0,
        };
        let [time, seconds] =
            [(4, "12:00"), (5, ":00")].map(|(part, usual)| parts.get(part).map_or(usual, |it| it.as_str()));
        let exists = (1970..2100).contains(&year) && (1..=days).contains(&day);
        exists.then(|| Date(format!("{}T{time}{seconds}Z", &text[..10]))).ok_or_else(wrong)
    }
}

impl fmt::Display for Date {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_is_completed_or_refused() {
        let read = |text: &str| Date::try_from(text.to_owned()).map(|date| date.0).ok();
        assert_eq!(read("2028-02-29").as_deref(), Some("2028-02-29T12:00:00Z"));
        assert_eq!(read("2027-03-01 23:59").as_deref(), Some("2027-03-01T23:59:00Z"));
        for text in ["2027-02-29", "2027-13-01", "1969-12-31", "2027-03-01T24:00", "2027-03-01T10:00+01:00", "today"] {
            assert_eq!(read(text), None, "{text}");
        }
    }
}
