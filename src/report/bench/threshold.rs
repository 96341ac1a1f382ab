//! Thresholds on the rows of a result.

use crate::report::bench::case::{Case, is_behind};
use crate::report::schema::bench::BenchRow;

/// A bound on one figure of every row: `p99<30ms`, `records_per_second>100000`.
#[derive(Clone, Debug, PartialEq)]
pub struct Threshold {
    /// As it was written.
    pub text: String,
    figure: &'static Figure,
    is_most: bool,
    bound: f64,
}

/// A figure that a threshold can be set on.
#[derive(Debug)]
struct Figure {
    names: &'static [&'static str],
    /// Its key in a row.
    key: &'static str,
    /// Its value in a row, if it has one.
    of: fn(&BenchRow) -> Option<f64>,
    /// The name of the key's unit, and the factor of each unit that may be written instead.
    units: &'static [(&'static str, f64)],
    /// Whether only a row with a rate has it.
    needs_rate: bool,
}

impl PartialEq for Figure {
    fn eq(&self, other: &Figure) -> bool {
        self.key == other.key
    }
}

impl Threshold {
    /// Reads one.
    pub fn parse(text: &str) -> Result<Threshold, String> {
        let at = text.find(['<', '>']).ok_or("expected FIGURE<BOUND or FIGURE>BOUND, such as p99<30ms")?;
        let (name, rest) = (text[..at].trim(), text[at + 1..].trim());
        let figure = FIGURES.iter().find(|figure| figure.names.contains(&name)).ok_or_else(|| {
            let names: Vec<&str> = FIGURES.iter().map(|figure| figure.names[0]).collect();
            format!("no figure is called {name}; expected one of {}", names.join(", "))
        })?;
        let digits = rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len());
        let (number, unit) = rest.split_at(digits);
        let number: f64 = number.parse().map_err(|_| format!("expected a number of 0 or more, found {rest}"))?;
        let (_, factor) = figure.units.iter().find(|(known, _)| *known == unit.trim()).ok_or_else(|| {
            let units: Vec<&str> = figure.units.iter().map(|(unit, _)| *unit).collect();
            format!("found {rest} for {name}, expected a number with one of the units {units:?}")
        })?;
        Ok(Threshold { text: text.to_owned(), figure, is_most: text[at..].starts_with('<'), bound: number * factor })
    }

    /// Whether it is about the consumer, which only a load with a rate has.
    pub fn needs_rate(&self) -> bool {
        self.figure.needs_rate
    }

    /// Whether it is an upper bound on a latency. Only those are kept by all rates below a highest one.
    pub fn limits_latency(&self) -> bool {
        self.is_most && self.figure.units == TIMES
    }

    /// Why this row misses it. A row without the figure misses it, and so does a row that has not kept its rate.
    pub fn miss(&self, row: &BenchRow) -> Option<String> {
        if is_behind(row) {
            let reached = row.records_per_second.unwrap_or(0.0);
            return Some(format!("{}: only {reached:.0} records a second were acknowledged", Case::of(row)));
        }
        let value = (self.figure.of)(row);
        let holds = value.is_some_and(|value| if self.is_most { value < self.bound } else { value > self.bound });
        let value = value.map_or("unknown".to_owned(), |value| value.to_string());
        (!holds).then(|| format!("{}: {} is {value}", Case::of(row), self.figure.key))
    }
}

/// The time that this share of the records keep until the consumer has them.
pub(super) fn consumer_us(row: &BenchRow, percent: f64) -> Option<u64> {
    row.consumer_percentiles.iter().find(|point| point.percent == percent).map(|point| point.us)
}

const TIMES: &[(&str, f64)] = &[("us", 1.0), ("µs", 1.0), ("ms", 1e3), ("s", 1e6)];
const COUNTS: &[(&str, f64)] = &[("", 1.0), ("/s", 1.0), ("k", 1e3), ("k/s", 1e3), ("M", 1e6), ("M/s", 1e6)];
const BYTES: &[(&str, f64)] = &[("", 1.0), ("MB/s", 1.0), ("KB/s", 1.0 / 1024.0), ("GB/s", 1024.0)];

const FIGURES: &[Figure] = &[
    Figure {
        names: &["p50", "p50_us"],
        key: "p50_us",
        of: |row| row.p50_us.map(|us| us as f64),
        units: TIMES,
        needs_rate: false,
    },
    Figure {
        names: &["p95", "p95_us"],
        key: "p95_us",
        of: |row| row.p95_us.map(|us| us as f64),
        units: TIMES,
        needs_rate: false,
    },
    Figure {
        names: &["p99", "p99_us"],
        key: "p99_us",
        of: |row| row.p99_us.map(|us| us as f64),
        units: TIMES,
        needs_rate: false,
    },
    Figure {
        names: &["p99.9", "p999_us"],
        key: "p999_us",
        of: |row| row.p999_us.map(|us| us as f64),
        units: TIMES,
        needs_rate: false,
    },
    Figure {
        names: &["max", "max_us"],
        key: "max_us",
        of: |row| row.max_us.map(|us| us as f64),
        units: TIMES,
        needs_rate: false,
    },
    Figure {
        names: &["consumer_p50"],
        key: "consumer_p50",
        of: |row| consumer_us(row, 50.0).map(|us| us as f64),
        units: TIMES,
        needs_rate: true,
    },
    Figure {
        names: &["consumer_p99"],
        key: "consumer_p99",
        of: |row| consumer_us(row, 99.0).map(|us| us as f64),
        units: TIMES,
        needs_rate: true,
    },
    Figure {
        names: &["consumer_p99.9"],
        key: "consumer_p99.9",
        of: |row| consumer_us(row, 99.9).map(|us| us as f64),
        units: TIMES,
        needs_rate: true,
    },
    Figure {
        names: &["records_per_second"],
        key: "records_per_second",
        of: |row| row.records_per_second,
        units: COUNTS,
        needs_rate: false,
    },
    Figure {
        names: &["throughput", "mb_per_second"],
        key: "mb_per_second",
        of: |row| row.mb_per_second,
        units: BYTES,
        needs_rate: false,
    },
];

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn thresholds_hold_or_name_the_row() {
        let row = json!({
            "nodes": 3, "record_bytes": 100, "rate": 50_000, "records_per_second": 49_000, "mb_per_second": 5, "p99_us": 20_000,
            "consumer_percentiles": [{ "percent": 99, "us": 25_000 }],
        });
        let row: BenchRow = serde_json::from_value(row).expect("a row");
        let miss = |text: &str, row: &BenchRow| Threshold::parse(text).expect("a threshold").miss(row);
        for text in ["p99<30ms", "p99 < 0.03s", "records_per_second>40k", "consumer_p99<26ms"] {
            assert_eq!(miss(text, &row), None, "{text}");
        }
        for text in ["throughput>5MB/s", "max<1s", "consumer_p99<25ms", "consumer_p50<1s"] {
            assert!(miss(text, &row).is_some(), "{text}");
        }
        assert_eq!(miss("p99<20ms", &row).as_deref(), Some("3 nodes, 100 B, 50000/s: p99_us is 20000"));
        let behind = miss("p99<30ms", &BenchRow { rate: Some(60_000), ..row });
        assert!(behind.is_some_and(|why| why.ends_with("only 49000 records a second were acknowledged")));
        for (text, reason) in [
            ("p99", "expected FIGURE"),
            ("p98<1ms", "no figure"),
            ("p99<x", "a number"),
            ("p99<1MB/s", "one of the units"),
        ] {
            assert!(Threshold::parse(text).is_err_and(|error| error.contains(reason)), "{text}");
        }
    }
}
