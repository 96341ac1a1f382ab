//! A chart of lines as inline SVG, with its legend. The style sheet gives each line its colour and its dashes.
#![expect(clippy::disallowed_methods, reason = "no run depends on the last digit of a place in a chart")]

use crate::report::html::escaped_text;

/// One chart.
pub(super) struct Chart {
    pub title: &'static str,
    pub x: Quantity,
    pub y: Quantity,
    pub lines: Vec<Line>,
}

/// The meaning of an axis, which decides its scale and its labels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Quantity {
    /// Microseconds, on a logarithmic scale.
    Latency,
    /// Records a second, on a logarithmic scale.
    Rate,
    /// Records a second, on a linear scale from 0.
    Throughput,
    Seconds,
    /// From 0 to below 100. Each further nine has the same width.
    Percent,
}

/// One line of a chart.
pub(super) struct Line {
    pub name: String,
    /// The number of its colour.
    pub colour: usize,
    pub stroke: Stroke,
    pub points: Vec<(f64, f64)>,
}

/// How a line is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stroke {
    Solid,
    Dashed,
}

impl Chart {
    /// A `figure` element; empty if the chart has no point.
    pub fn render(mut self) -> String {
        for line in &mut self.lines {
            line.points.retain(|&(x, y)| self.x.scaled(x).is_finite() && self.y.scaled(y).is_finite());
        }
        self.lines.retain(|line| !line.points.is_empty());
        if self.lines.is_empty() {
            return String::new();
        }
        let points = || self.lines.iter().flat_map(|line| line.points.iter().copied());
        let x = Axis::around(self.x, points().map(|(x, _)| x), (LEFT, RIGHT));
        let y = Axis::around(self.y, points().map(|(_, y)| y), (BOTTOM, TOP));
        let mut parts = String::new();
        for &tick in &y.ticks {
            let (at, label) = (y.place_of(tick), self.y.words(tick));
            parts += &format!("<path class=\"grid\" d=\"M{LEFT} {at:.0}H{RIGHT}\"/>");
            parts += &format!("<text class=\"left\" x=\"{}\" y=\"{:.0}\">{label}</text>", LEFT - 8.0, at + 5.0);
        }
        for &tick in &x.ticks {
            let (at, label) = (x.place_of(tick), self.x.words(tick));
            parts += &format!("<path class=\"grid\" d=\"M{at:.0} {TOP}V{BOTTOM}\"/>");
            parts += &format!("<text x=\"{at:.0}\" y=\"{}\">{label}</text>", BOTTOM + 22.0);
        }
        parts += &format!("<text x=\"{}\" y=\"{}\">{}</text>", (LEFT + RIGHT) / 2.0, BOTTOM + 44.0, self.x.name());
        parts.extend(self.lines.iter().map(|line| line.drawn(&x, &y)));
        let (title, legend) = (self.title, String::from_iter(self.lines.iter().map(Line::key)));
        format!(
            "<figure><h3>{title}</h3><svg class=\"chart\" viewBox=\"0 0 560 330\" role=\"img\" aria-label=\"{title}\">{parts}</svg>\
             <figcaption>{legend}</figcaption></figure>\n"
        )
    }
}

impl Line {
    /// Each of few points gets a dot, which names its values.
    fn drawn(&self, x: &Axis, y: &Axis) -> String {
        let places = self.points.iter().map(|point| format!("{:.1},{:.1} ", x.place_of(point.0), y.place_of(point.1)));
        let dot = |&(at, value): &(f64, f64)| {
            let words =
                format!("{}: {} at {}", escaped_text(&self.name), y.quantity.words(value), x.quantity.words(at));
            let (at, value) = (x.place_of(at), y.place_of(value));
            format!("<circle cx=\"{at:.1}\" cy=\"{value:.1}\" r=\"3.5\"><title>{words}</title></circle>")
        };
        let dots = String::from_iter(self.points.iter().filter(|_| self.points.len() <= DOTS_MAX).map(dot));
        format!("<g class=\"{}\"><polyline points=\"{}\"/>{dots}</g>", self.classes(), String::from_iter(places))
    }

    fn key(&self) -> String {
        let (classes, name) = (self.classes(), escaped_text(&self.name));
        format!(
            "<span><svg class=\"{classes}\" viewBox=\"0 0 28 8\" aria-hidden=\"true\"><polyline points=\"0,4 28,4\"/></svg> {name}</span>"
        )
    }

    fn classes(&self) -> String {
        format!("colour{}{}", self.colour, if self.stroke == Stroke::Dashed { " dashed" } else { "" })
    }
}

/// An axis from its first tick to its last one.
struct Axis {
    quantity: Quantity,
    ticks: Vec<f64>,
    /// The places of these two ticks.
    ends: (f64, f64),
}

impl Axis {
    fn around(quantity: Quantity, values: impl Iterator<Item = f64>, ends: (f64, f64)) -> Axis {
        let (least, most) = values.fold((f64::MAX, 0.0f64), |(least, most), value| (least.min(value), most.max(value)));
        // A rate of 999 for 1,000 gets no further tick below it.
        let covering = |candidates: Vec<f64>| {
            let first = candidates.partition_point(|&tick| tick <= least * 1.01).clamp(1, candidates.len() - 1) - 1;
            let last = candidates.partition_point(|&tick| tick < most).clamp(first + 1, candidates.len() - 1);
            candidates[first..=last].to_vec()
        };
        let round = |digits: &'static [f64]| {
            Vec::from_iter((-3..15).flat_map(|power| digits.iter().map(move |digit| digit * 10f64.powi(power))))
        };
        let ticks = match quantity {
            Quantity::Latency | Quantity::Rate => match covering(round(&[1.0, 2.0, 5.0])) {
                ticks if ticks.len() <= TICKS_MAX => ticks,
                _ => covering(round(&[1.0])),
            },
            Quantity::Throughput | Quantity::Seconds => {
                let fits = |step: &f64| most / step <= (TICKS_MAX - 2) as f64;
                let step = round(&[1.0, 2.0, 5.0]).into_iter().find(fits).unwrap_or(most);
                Vec::from_iter((0..=(most / step).ceil().max(1.0) as u32).map(|steps| f64::from(steps) * step))
            }
            Quantity::Percent => covering(vec![0.0, 90.0, 99.0, 99.9, 99.99]),
        };
        Axis { quantity, ticks, ends }
    }

    fn place_of(&self, value: f64) -> f64 {
        let [first, last, value] =
            [self.ticks[0], self.ticks[self.ticks.len() - 1], value].map(|it| self.quantity.scaled(it));
        self.ends.0 + (self.ends.1 - self.ends.0) * (value - first) / (last - first)
    }
}

impl Quantity {
    fn scaled(self, value: f64) -> f64 {
        match self {
            Quantity::Latency | Quantity::Rate => value.log10(),
            Quantity::Throughput | Quantity::Seconds => value,
            Quantity::Percent => -(100.0 - value).log10(),
        }
    }

    fn name(self) -> &'static str {
        match self {
            Quantity::Latency => "latency",
            Quantity::Rate | Quantity::Throughput => "acknowledged records a second",
            Quantity::Seconds => "time, one round after the other",
            Quantity::Percent => "percentile",
        }
    }

    /// A value with its unit.
    pub fn words(self, value: f64) -> String {
        let units: &[(f64, &str)] = match self {
            Quantity::Latency => &[(1e6, " s"), (1e3, " ms"), (1.0, " µs")],
            Quantity::Rate | Quantity::Throughput => &[(1e6, "M/s"), (1e3, "k/s"), (1.0, "/s")],
            Quantity::Seconds => &[(1.0, " s")],
            Quantity::Percent => &[(1.0, " %")],
        };
        let (size, unit) = units.iter().find(|(size, _)| value >= *size).unwrap_or(&units[units.len() - 1]);
        let precision = if self == Quantity::Percent || value / size < 10.0 { 100.0 } else { 1.0 };
        format!("{}{unit}", (value / size * precision).round() / precision)
    }
}

// The edges of the plot within the view box.
const LEFT: f64 = 72.0;
const RIGHT: f64 = 528.0;
const TOP: f64 = 12.0;
const BOTTOM: f64 = 280.0;

const TICKS_MAX: usize = 8;

const DOTS_MAX: usize = 24;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_axis_has_round_ticks_around_all_values() {
        let labels = |quantity: Quantity, values: &[f64]| {
            let axis = Axis::around(quantity, values.iter().copied(), (0.0, 1.0));
            assert!(values.iter().all(|&value| (0.0..=1.0).contains(&axis.place_of(value))), "{values:?}");
            Vec::from_iter(axis.ticks.iter().map(|&tick| quantity.words(tick))).join(", ")
        };
        assert_eq!(labels(Quantity::Latency, &[300.0, 1800.0]), "200 µs, 500 µs, 1 ms, 2 ms");
        assert_eq!(labels(Quantity::Rate, &[1000.0]), "1k/s, 2k/s");
        assert_eq!(labels(Quantity::Rate, &[3000.0, 4e6]), "1k/s, 10k/s, 100k/s, 1M/s, 10M/s");
        assert_eq!(labels(Quantity::Seconds, &[0.1, 1.9]), "0 s, 0.5 s, 1 s, 1.5 s, 2 s");
        assert_eq!(labels(Quantity::Percent, &[10.0, 99.5]), "0 %, 90 %, 99 %, 99.9 %");
    }
}
