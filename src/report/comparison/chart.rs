//! The cumulative distributions of one row, as inline SVG: for each value, the share of the runs that stay at or below it.

use crate::report::availability::distribution::Distribution;
use crate::report::comparison::row::Row;
use crate::report::html::escaped_text;

/// The chart. The style sheet gives each side its colour and its dashes.
pub(super) fn render(row: &Row<'_>) -> String {
    let values = row.cells.iter().filter_map(|cell| cell.distribution).flat_map(|it| it.counts.keys().copied());
    let axis = Axis::around(values.clone().min().unwrap_or_default(), values.max().unwrap_or_default());
    let mut parts = Vec::new();
    for percent in [0, 50, 90, 100] {
        let y = height_of(percent, 100);
        parts.push(format!("<path class=\"grid\" d=\"M{LEFT} {y}H{RIGHT}\"/>"));
        parts.push(format!("<text class=\"share\" x=\"{}\" y=\"{}\">{percent}%</text>", LEFT - 12, y + 8));
    }
    for value in axis.ticks() {
        let (x, label) = (axis.place_of(value), escaped_text(&row.figure.words(value)));
        parts.push(format!("<path class=\"grid\" d=\"M{x} {TOP}V{BOTTOM}\"/>"));
        parts.push(format!("<text x=\"{x}\" y=\"{}\">{label}</text>", BOTTOM + 34));
    }
    for (side, cell) in row.cells.iter().enumerate() {
        parts.extend(cell.distribution.map(|it| format!("<path class=\"side{side}\" d=\"{}\"/>", steps(it, &axis))));
    }
    let (label, parts) = (format!("Cumulative distribution: {}", row.figure.name()), parts.concat());
    format!("<svg class=\"chart\" viewBox=\"0 0 800 380\" role=\"img\" aria-label=\"{label}\">{parts}</svg>")
}

/// The horizontal axis. Both ends are multiples of `step`, which is 1, 2 or 5 times a power of ten.
struct Axis {
    least: u128,
    most: u128,
    step: u128,
}

impl Axis {
    fn around(least: u64, most: u64) -> Axis {
        // Values have three significant digits, so finer ticks would have equal labels.
        let finest = 10u128.pow(most.checked_ilog10().unwrap_or(0).saturating_sub(2));
        let (least, most) = (u128::from(least), u128::from(most));
        let mut steps = (0..20).flat_map(|power| [1, 2, 5].map(|digit| digit * 10u128.pow(power)));
        let fits = |step: &u128| *step >= finest && most.div_ceil(*step) - least / step <= INTERVALS_MAX;
        let step = steps.find(fits).expect("invariant: the last step exceeds every value");
        let first = least / step;
        Axis { least: first * step, most: most.div_ceil(step).max(first + 1) * step, step }
    }

    fn ticks(&self) -> impl Iterator<Item = u64> {
        (self.least / self.step..=self.most / self.step).filter_map(|steps| u64::try_from(steps * self.step).ok())
    }

    fn place_of(&self, value: u64) -> u64 {
        LEFT + ((u128::from(value) - self.least) * u128::from(RIGHT - LEFT) / (self.most - self.least)) as u64
    }
}

/// The path of a staircase. Steps that are too small to be seen are joined.
fn steps(distribution: &Distribution, axis: &Axis) -> String {
    let (mut path, mut drawn_height) = (format!("M{LEFT} {BOTTOM}"), BOTTOM);
    let (all_runs, mut runs_so_far) = (distribution.runs(), 0);
    for (&value, &runs) in &distribution.counts {
        runs_so_far += runs;
        let height = height_of(runs_so_far, all_runs);
        if height != drawn_height {
            path += &format!("H{}V{height}", axis.place_of(value));
            drawn_height = height;
        }
    }
    format!("{path}H{RIGHT}")
}

fn height_of(part: u64, whole: u64) -> u64 {
    BOTTOM - part * (BOTTOM - TOP) / whole
}

// The edges of the plot within the view box.
const LEFT: u64 = 84;
const RIGHT: u64 = 750;
const TOP: u64 = 16;
const BOTTOM: u64 = 336;

const INTERVALS_MAX: u128 = 5;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_axis_has_round_ticks_around_all_values() {
        let ticks = |least, most| Vec::from_iter(Axis::around(least, most).ticks());
        assert_eq!(ticks(2_010_000, 3_750_000), [2_000_000, 2_500_000, 3_000_000, 3_500_000, 4_000_000]);
        assert_eq!(ticks(0, 0), [0, 1]);
        assert_eq!(ticks(2_010_000, 2_010_000), [2_010_000, 2_020_000]);
        assert!(Axis::around(0, u64::MAX).place_of(u64::MAX) <= RIGHT);
    }
}
