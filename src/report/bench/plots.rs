//! The data of the charts. A line's colour says whose figures it shows, and its stroke says which percentile.

use crate::report::bench::case::Case;
use crate::report::bench::chart::{Chart, Line, Quantity, Stroke};
use crate::report::bench::threshold::consumer_us;
use crate::report::schema::bench::{BenchRow, BenchWindow, Percentile};
use crate::sort::Sort;

/// The rows of one quorum, or of its floor.
#[derive(Clone, Debug)]
pub(super) struct Source<'a> {
    pub name: String,
    pub colour: usize,
    pub rows: Vec<&'a BenchRow>,
}

/// Latency against rate, until the acknowledgement and until the consumer has the record.
pub(super) fn curves(sources: &[Source<'_>]) -> [Chart; 2] {
    let chart = |title, latency: fn(&BenchRow, Stroke) -> Option<u64>| {
        let lines = for_both_percentiles(sources, |source, stroke| {
            let mut rows = source.rows.clone();
            rows.sort_stable_by(|one, other| (one.rate, one.in_flight).cmp(&(other.rate, other.in_flight)));
            rows.into_iter().filter_map(|row| Some((row.records_per_second?, latency(row, stroke)? as f64))).collect()
        });
        Chart { title, x: Quantity::Rate, y: Quantity::Latency, lines }
    };
    [
        chart("Latency until the acknowledgement", |row, stroke| match stroke {
            Stroke::Solid => row.p50_us,
            Stroke::Dashed => row.p99_us,
        }),
        chart("Latency until a consumer has the record", |row, stroke| match stroke {
            Stroke::Solid => consumer_us(row, 50.0),
            Stroke::Dashed => consumer_us(row, 99.0),
        }),
    ]
}

/// The percentiles of one load, and its latency and its throughput over time.
pub(super) fn of_load(sources: &[Source<'_>], case: Case) -> [Chart; 3] {
    let (mut percentiles, mut throughput) = (Vec::new(), Vec::new());
    for source in sources {
        let Some(row) = source.row(case) else { continue };
        let (name, consumer) = (source.name.clone(), format!("{}, consumer", source.name));
        percentiles.push(source.line(name.clone(), Stroke::Solid, supported(row, &row.percentiles)));
        percentiles.push(source.line(consumer, Stroke::Dashed, supported(row, &row.consumer_percentiles)));
        throughput.push(source.line(name, Stroke::Solid, over_time(row, |it| it.records as f64 / it.seconds)));
    }
    let latency = for_both_percentiles(sources, |source, stroke| {
        let value = |it: &BenchWindow| if stroke == Stroke::Solid { it.p50_us as f64 } else { it.p99_us as f64 };
        source.row(case).map_or(Vec::new(), |row| over_time(row, value))
    });
    [
        Chart { title: "Percentiles", x: Quantity::Percent, y: Quantity::Latency, lines: percentiles },
        Chart { title: "Latency over time", x: Quantity::Seconds, y: Quantity::Latency, lines: latency },
        Chart { title: "Throughput over time", x: Quantity::Seconds, y: Quantity::Throughput, lines: throughput },
    ]
}

impl<'a> Source<'a> {
    /// Its row with the load of this case.
    pub fn row(&self, case: Case) -> Option<&'a BenchRow> {
        self.rows.iter().copied().find(|row| Case::of(row).load == case.load)
    }

    fn line(&self, name: String, stroke: Stroke, points: Vec<(f64, f64)>) -> Line {
        Line { name, colour: self.colour, stroke, points }
    }
}

fn for_both_percentiles(sources: &[Source<'_>], points: impl Fn(&Source<'_>, Stroke) -> Vec<(f64, f64)>) -> Vec<Line> {
    let lines = |source: &Source<'_>| {
        [("p50", Stroke::Solid), ("p99", Stroke::Dashed)].map(|(percentile, stroke)| {
            source.line(format!("{} {percentile}", source.name), stroke, points(source, stroke))
        })
    };
    sources.iter().flat_map(lines).collect()
}

/// The percentiles beyond which the row has at least one record.
fn supported(row: &BenchRow, percentiles: &[Percentile]) -> Vec<(f64, f64)> {
    let has_records_beyond = |point: &&Percentile| row.records as f64 * (100.0 - point.percent) >= 100.0;
    percentiles.iter().filter(has_records_beyond).map(|point| (point.percent, point.us as f64)).collect()
}

/// A point in the middle of each window. The short window at the end of a round has only the last answers, and is left out.
fn over_time(row: &BenchRow, value: impl Fn(&BenchWindow) -> f64) -> Vec<(f64, f64)> {
    let longest = row.timeline.iter().map(|window| window.seconds).fold(0.0, f64::max);
    let (mut points, mut start) = (Vec::new(), 0.0);
    for window in &row.timeline {
        if window.seconds >= longest / 2.0 {
            points.push((start + window.seconds / 2.0, value(window)));
        }
        start += window.seconds;
    }
    points
}
