//! Thresholds on a result, and one result against an earlier one.

use crate::report::schema::bench::{BenchResult, BenchRow};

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
    /// Whether a larger one is better.
    is_rate: bool,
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
            format!("{name} is not given in {unit:?}; expected one of {units:?}")
        })?;
        Ok(Threshold { text: text.to_owned(), figure, is_most: text[at..].starts_with('<'), bound: number * factor })
    }

    /// The rows that miss it, in words. A row without the figure misses it.
    pub fn missed(&self, rows: &[BenchRow]) -> Vec<String> {
        let miss = |row: &BenchRow| {
            let value = (self.figure.of)(row);
            let holds = value.is_some_and(|value| if self.is_most { value < self.bound } else { value > self.bound });
            let value = value.map_or("unknown".to_owned(), |value| value.to_string());
            (!holds).then(|| format!("{}: {} is {value}", load_of(row), self.figure.key))
        };
        rows.iter().filter_map(miss).collect()
    }
}

/// Lists the figures that are worse in `new` than in `old` by more than a share. Loads that only one of them has are left out; if
/// they have none in common, that is an error.
///
/// The speed of a machine may change threefold within an hour. So the figures of `old` first change as much as those of the floor.
pub fn worse(new: &BenchResult, old: &BenchResult, tolerance: f64) -> Result<Vec<String>, String> {
    let pairs: Vec<(&BenchRow, &BenchRow)> =
        new.rows.iter().filter_map(|row| Some((row, find(&old.rows, &load_of(row))?))).collect();
    if pairs.is_empty() {
        return Err("the two results have no load in common".into());
    }
    let mut all = Vec::new();
    for (row, before) in pairs {
        let load = load_of(row);
        let floors = find(&new.floor, &load).zip(find(&old.floor, &load));
        for figure in COMPARED.iter().filter_map(|key| FIGURES.iter().find(|figure| figure.key == *key)) {
            let (Some(is), Some(was)) = ((figure.of)(row), (figure.of)(before)) else { continue };
            let change = floors.and_then(|(now, then)| Some((figure.of)(now)? / (figure.of)(then)?));
            let due = was * change.filter(|change| change.is_normal()).unwrap_or(1.0);
            let loss = if figure.is_rate { 1.0 - is / due } else { is / due - 1.0 };
            if loss > tolerance {
                let (key, percent) = (figure.key, loss * 100.0);
                let due =
                    if due == was { String::new() } else { format!(", or {due:.0} at today's speed of the machine") };
                all.push(format!("{load}: {key} was {was:.0}{due}, is {is:.0}, worse by {percent:.0} %"));
            }
        }
    }
    Ok(all)
}

fn find<'r>(rows: &'r [BenchRow], load: &str) -> Option<&'r BenchRow> {
    rows.iter().find(|row| load_of(row) == load)
}

/// The load of a row in words.
pub fn load_of(row: &BenchRow) -> String {
    let BenchRow { nodes, record_bytes, in_flight, clients, .. } = row;
    format!("{nodes} nodes, {record_bytes} B, {in_flight} in flight, {clients} clients")
}

/// The figures of two results that are compared. Few slow syncs decide the 99th percentile, on the floor as well.
const COMPARED: [&str; 2] = ["records_per_second", "p50_us"];

const TIMES: &[(&str, f64)] = &[("us", 1.0), ("µs", 1.0), ("ms", 1e3), ("s", 1e6)];
const COUNTS: &[(&str, f64)] = &[("", 1.0), ("/s", 1.0), ("k", 1e3), ("k/s", 1e3), ("M", 1e6), ("M/s", 1e6)];
const BYTES: &[(&str, f64)] = &[("", 1.0), ("MB/s", 1.0), ("KB/s", 1.0 / 1024.0), ("GB/s", 1024.0)];

const FIGURES: &[Figure] = &[
    Figure {
        names: &["p50", "p50_us"],
        key: "p50_us",
        of: |row| row.p50_us.map(|us| us as f64),
        units: TIMES,
        is_rate: false,
    },
    Figure {
        names: &["p95", "p95_us"],
        key: "p95_us",
        of: |row| row.p95_us.map(|us| us as f64),
        units: TIMES,
        is_rate: false,
    },
    Figure {
        names: &["p99", "p99_us"],
        key: "p99_us",
        of: |row| row.p99_us.map(|us| us as f64),
        units: TIMES,
        is_rate: false,
    },
    Figure {
        names: &["p99.9", "p999_us"],
        key: "p999_us",
        of: |row| row.p999_us.map(|us| us as f64),
        units: TIMES,
        is_rate: false,
    },
    Figure {
        names: &["max", "max_us"],
        key: "max_us",
        of: |row| row.max_us.map(|us| us as f64),
        units: TIMES,
        is_rate: false,
    },
    Figure {
        names: &["records_per_second"],
        key: "records_per_second",
        of: |row| row.records_per_second,
        units: COUNTS,
        is_rate: true,
    },
    Figure {
        names: &["throughput", "mb_per_second"],
        key: "mb_per_second",
        of: |row| row.mb_per_second,
        units: BYTES,
        is_rate: true,
    },
];

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn result(rate: f64, p99_us: u64) -> BenchResult {
        parsed(json!({ "rows": [row(rate, 500, p99_us)] }))
    }

    fn parsed(result: Value) -> BenchResult {
        serde_json::from_value(result).expect("a result")
    }

    fn row(rate: f64, p50_us: u64, p99_us: u64) -> Value {
        json!({
            "nodes": 3, "record_bytes": 100, "in_flight": 64, "clients": 1,
            "records_per_second": rate, "mb_per_second": rate / 10_000.0, "p50_us": p50_us, "p99_us": p99_us,
        })
    }

    #[test]
    fn thresholds_hold_or_name_the_row() {
        let missed =
            |text: &str| Threshold::parse(text).expect("a threshold").missed(&result(50_000.0, 20_000).rows).len();
        assert_eq!((missed("p99<30ms"), missed("p99<20ms"), missed("p99 < 0.03s")), (0, 1, 0));
        assert_eq!((missed("records_per_second>40k"), missed("throughput>5MB/s")), (0, 1));
        assert_eq!(missed("max<1s"), 1, "a figure that is not there is missed");
        for (text, reason) in
            [("p99", "expected FIGURE"), ("p98<1ms", "no figure"), ("p99<x", "a number"), ("p99<1MB/s", "not given in")]
        {
            assert!(Threshold::parse(text).is_err_and(|error| error.contains(reason)), "{text}");
        }
    }

    #[test]
    fn a_worse_result_is_named() {
        let old = result(50_000.0, 20_000);
        assert_eq!(worse(&result(46_000.0, 30_000), &old, 0.1), Ok(vec![]));
        let all = worse(&result(40_000.0, 20_000), &old, 0.1).expect("comparable");
        assert_eq!(all.len(), 1);
        assert!(all[0].ends_with("records_per_second was 50000, is 40000, worse by 20 %"), "{all:?}");
        assert!(worse(&parsed(json!({ "rows": [] })), &old, 0.1).is_err());
    }

    #[test]
    fn a_slower_machine_is_no_worse_result() {
        let result = |row: Value, floor: Value| parsed(json!({ "rows": [row], "floor": [floor] }));
        let old = result(row(60_000.0, 800, 1), row(120_000.0, 400, 1));
        let slower = result(row(20_000.0, 2_400, 1), row(40_000.0, 1_200, 1));
        assert_eq!(worse(&slower, &old, 0.1), Ok(vec![]));
        let all = worse(&result(row(60_000.0, 800, 1), row(240_000.0, 200, 1)), &old, 0.1).expect("comparable");
        assert_eq!(all.len(), 2);
        assert!(all[0].contains("was 60000, or 120000 at today's speed of the machine, is 60000"), "{all:?}");
    }
}
