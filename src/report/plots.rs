//! The numbers of a page's plots: the latency of each operation, the rate of operations, the spans of faults, the
//! parts of outages, and the nodes that catch up.
//!
//! Their size does not depend on the number of operations: of many operations at one place of the plot, only the first is
//! kept. So the plots cover the whole of a history whose page has only a part of its operations. `plots.js` draws them.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::history::availability::explanation;
use crate::history::availability::parts::Part;
use crate::report::appearance::Subkind;
use crate::report::availability::measured::Measured;
use crate::report::{Ending, Operation};
use crate::time::Instant;
use crate::trace::states::Course;
use crate::trace::{Event, EventId, EventKind, Place, words};

/// Times are nanoseconds after `from`.
#[derive(Serialize)]
pub(crate) struct Plots {
    #[serde(skip)]
    begin: Instant,
    /// `begin` as a text, because JavaScript would round the time of a wall clock.
    from: String,
    duration: u64,
    /// The time of the invocation, the latency or -1, and the ending.
    points: Vec<(u64, i128, u8)>,
    /// Whether a point stands for several operations.
    #[serde(rename = "isThinned")]
    is_thinned: bool,
    /// The time that each of the `counts` covers, except for the last one, which ends with the plots.
    step: u64,
    /// For each ending, the number of operations that end in each step. One without an end counts at its invocation.
    counts: [Vec<u64>; ENDINGS],
    /// The beginning, the end and the words of each fault.
    faults: Vec<(u64, u64, String)>,
    /// One for each outage, if the run has its measurement.
    explanations: Vec<Explanation>,
    /// The beginning, the end and the words of each catch-up.
    #[serde(rename = "catchUps")]
    catch_ups: Vec<(u64, u64, String)>,
    /// The same for each download.
    downloads: Vec<(u64, u64, String)>,
    /// The time whose operations the page has, if it lacks others.
    #[serde(skip_serializing_if = "Option::is_none")]
    listed: Option<(u64, u64)>,
}

/// The explanation of an outage. Both fields are empty if the nodes show no roles.
#[derive(Serialize)]
struct Explanation {
    line: String,
    parts: Vec<DrawnPart>,
}

#[derive(Serialize)]
struct DrawnPart {
    from: u64,
    to: u64,
    /// The number of its phase, which decides the colour.
    phase: u8,
    /// The name of that phase.
    name: &'static str,
    words: String,
}

/// An operation in the plots.
#[derive(Clone, Copy)]
pub(crate) struct Point {
    pub invoked: Instant,
    pub returned: Option<Instant>,
    pub ending: Ending,
}

impl Plots {
    /// The plots of these operations in the time from `begin` to `end`.
    pub fn new(points: impl Iterator<Item = Point> + Clone, (begin, end): (Instant, Instant)) -> Plots {
        let duration = end.0.saturating_sub(begin.0).max(1);
        let count = points.clone().count();
        let step = step_of(duration, count);
        let steps = steps_in(duration, step);
        let mut plots = Plots {
            begin,
            from: begin.0.to_string(),
            duration,
            points: Vec::new(),
            is_thinned: false,
            step,
            counts: std::array::from_fn(|_| vec![0; steps]),
            faults: Vec::new(),
            explanations: Vec::new(),
            catch_ups: Vec::new(),
            downloads: Vec::new(),
            listed: None,
        };
        let column_width = duration / COLUMNS as u64 + 1;
        let mut is_taken = vec![false; ENDINGS * COLUMNS * ROWS];
        for Point { invoked, returned, ending } in points {
            let (at, ended_at) = (plots.after(invoked), plots.after(returned.unwrap_or(invoked)));
            plots.counts[ending as usize][((ended_at / step) as usize).min(steps - 1)] += 1;
            let latency = returned.map(|returned| returned.0.saturating_sub(invoked.0));
            let column = ending as usize * COLUMNS + (at / column_width) as usize;
            let is_covered = std::mem::replace(&mut is_taken[column * ROWS + latency.map_or(0, row_of)], true);
            if is_covered && count > POINTS_MAX {
                plots.is_thinned = true;
            } else {
                plots.points.push((at, latency.map_or(-1, i128::from), ending as u8));
            }
        }
        plots
    }

    /// The plots of a run; `None` if it has no operations.
    pub fn of_run(operations: &[Operation], trace: &[Event], courses: &[Course]) -> Option<Plots> {
        let end = trace.last().filter(|_| !operations.is_empty())?.at;
        let point = |&Operation { invoked, returned, ending, .. }: &Operation| Point { invoked, returned, ending };
        let mut plots = Plots::new(operations.iter().map(point), (Instant(0), end));
        let ends = fault_ends(trace, courses, end);
        for event in trace {
            let is_rare_fault =
                matches!(event.kind, EventKind::Fault(_)) && Subkind::of(&event.kind) != Subkind::FrequentFault;
            let Some(&until) = ends.get(&event.id).or(is_rare_fault.then_some(&event.at)) else { continue };
            let words = match event.kind {
                EventKind::Down { .. } => format!("{} is down", words::place(event.place)),
                _ => words::what(event),
            };
            plots.add_fault((event.at, Some(until)), words);
        }
        Some(plots)
    }

    /// The same plots with the parts of the outages, the catch-ups and the downloads of their run.
    pub fn explaining(self, measured: Option<&Measured>) -> Plots {
        let Some(Measured { outages, catch_ups, downloads, .. }) = measured else { return self };
        let drawn = |part: &Part| {
            let (from, to, phase) = (self.after(part.from), self.after(part.to), part.kind.phase());
            DrawnPart { from, to, phase: phase as u8, name: phase.name(), words: part.to_string() }
        };
        let explained =
            |parts: &[Part]| Explanation { line: explanation::line(parts), parts: parts.iter().map(drawn).collect() };
        let named = |from, to, words| (self.after(from), self.after(to), words);
        let explanations = outages.iter().map(|outage| explained(&outage.parts)).collect();
        let catch_ups = catch_ups.iter().map(|it| named(it.from, it.to, it.to_string())).collect();
        let downloads = downloads.iter().map(|it| named(it.from, it.to, it.to_string())).collect();
        Plots { explanations, catch_ups, downloads, ..self }
    }

    /// A fault without an end lasts to the end of the plots.
    pub fn add_fault(&mut self, (begin, end): (Instant, Option<Instant>), words: String) {
        let until = end.map_or(self.duration, |end| self.after(end));
        self.faults.push((self.after(begin), until, words));
    }

    /// The plots of a page that has only the operations of this time; `None` stands for all.
    pub fn listing_only(self, time: Option<(Instant, Instant)>) -> Plots {
        Plots { listed: time.map(|(begin, end)| (self.after(begin), self.after(end))), ..self }
    }

    fn after(&self, at: Instant) -> u64 {
        at.0.saturating_sub(self.begin.0).min(self.duration)
    }
}

/// The end of each lasting fault and of each time in which a node is down, by the event that begins it.
fn fault_ends(trace: &[Event], courses: &[Course], end_of_run: Instant) -> BTreeMap<EventId, Instant> {
    let mut ends: BTreeMap<EventId, Instant> = BTreeMap::new();
    // A fault has a course at each node that it hits.
    for course in courses {
        let end = ends.entry(course.event).or_insert(course.began_at);
        *end = course.ended_at.unwrap_or(end_of_run).max(*end);
    }
    let mut down: BTreeMap<Place, EventId> = BTreeMap::new();
    for event in trace {
        match event.kind {
            EventKind::Down { .. } => {
                down.entry(event.place).or_insert(event.id);
            }
            EventKind::Started { .. } => ends.extend(down.remove(&event.place).map(|id| (id, event.at))),
            _ => {}
        }
    }
    ends.extend(down.into_values().map(|id| (id, end_of_run)));
    ends
}

/// A round time, so that a step has several operations on average and the plot has at most [`STEPS_MAX`] steps.
fn step_of(duration: u64, operations: usize) -> u64 {
    let steps = (operations as u64 / OPERATIONS_PER_STEP).clamp(STEPS_MIN, STEPS_MAX);
    let least = duration.div_ceil(steps);
    let power = 10u64.pow(least.ilog10());
    [power, 2 * power, 5 * power].into_iter().find(|&step| step >= least).unwrap_or(10 * power)
}

/// The number of steps. A rest below a quarter of a step joins the step before it: the last operation ends in that rest, and would
/// make a high rate of it.
fn steps_in(duration: u64, step: u64) -> usize {
    let has_short_step = duration % step >= step.div_ceil(4);
    (duration / step + u64::from(has_short_step)).max(1) as usize
}

/// The row of a latency on a logarithmic scale. Row 0 is for operations without an end.
fn row_of(latency: u64) -> usize {
    let scaled = (u128::from(latency) + 1) << ROW_BITS;
    let doublings = scaled.ilog2() - ROW_BITS;
    let fraction = (scaled >> doublings) as usize % (1 << ROW_BITS);
    1 + ((doublings as usize) << ROW_BITS) + fraction
}

const ENDINGS: usize = 3;

/// Up to this number, every operation has its own point.
const POINTS_MAX: usize = 5_000;

/// The places of points along the axis of time.
const COLUMNS: usize = 600;

/// Each doubling of the latency has 2² rows.
const ROW_BITS: u32 = 2;

const ROWS: usize = 1 + (65 << ROW_BITS);

const OPERATIONS_PER_STEP: u64 = 5;
const STEPS_MIN: u64 = 20;
const STEPS_MAX: u64 = 200;

#[cfg(test)]
mod tests {
    use super::*;

    fn point(invoked: u64, latency: u64) -> Point {
        Point { invoked: Instant(invoked), returned: Some(Instant(invoked + latency)), ending: Ending::Done }
    }

    #[test]
    fn many_operations_are_all_counted_and_a_slow_one_keeps_its_point() {
        let points = (0..100_000).map(|at| point(at * 1_000, if at == 50_001 { 9_000 } else { 100 }));
        let plots = Plots::new(points, (Instant(0), Instant(100_000_000)));
        assert_eq!(plots.counts[0].iter().sum::<u64>(), 100_000);
        assert!(plots.is_thinned && plots.points.len() <= COLUMNS + 1, "{}", plots.points.len());
        assert!(plots.points.contains(&(50_001_000, 9_000, 0)));
    }

    #[test]
    fn a_tiny_rest_is_no_step_of_its_own() {
        assert_eq!([1_000, 1_001, 1_024, 1_025, 1_099].map(|duration| steps_in(duration, 100)), [10, 10, 10, 11, 11]);
    }

    #[test]
    fn any_times_have_a_place() {
        for end in [0, 1, 599, 600, u64::MAX] {
            let plots = Plots::new([point(0, end), point(end, 0)].into_iter(), (Instant(0), Instant(end)));
            assert_eq!(plots.points.len(), 2);
        }
    }
}
