//! The map of a sweep: a row a scenario, a cell a seed, or several seeds where there are too many for a row.

use std::fmt::Write;

use crate::outcome::Exit;
use crate::report::html::escaped_text;
use crate::report::index::run_text::{class, sign};
use crate::report::index::{Index, Run};

/// The rows of the map.
pub fn map(index: &Index) -> String {
    let mut rows: Vec<Vec<&Run>> = vec![Vec::new(); index.scenarios.len()];
    index.runs.iter().for_each(|run| rows[run.scenario].push(run));
    let longest = rows.iter().map(Vec::len).max().unwrap_or_default();
    let block = longest.div_ceil(CELLS_MAX).max(1);
    let times = || index.runs.iter().map(|run| run.wall_ms);
    let range = (times().min().unwrap_or_default(), times().max().unwrap_or_default());
    let signatures: Vec<&str> =
        index.ways().iter().map(|way| way.trouble.signature.as_deref().unwrap_or_default()).collect();
    let mut text = String::new();
    for (swept, runs) in index.scenarios.iter().zip(&rows).filter(|(_, runs)| !runs.is_empty()) {
        write!(
            text,
            "<tr><th scope=\"row\" title=\"{}\">{}</th>",
            escaped_text(&swept.path),
            escaped_text(&swept.name)
        )
        .expect(WRITES);
        for runs in runs.chunks(block) {
            text.push_str(&cell(index, runs, range, &signatures));
        }
        text.push_str("</tr>\n");
    }
    text
}

fn cell(index: &Index, runs: &[&Run], range: (u64, u64), signatures: &[&str]) -> String {
    let worst = runs
        .iter()
        .min_by_key(|run| {
            (index.judged(run) == Exit::Passed, matches!(run.exit, Exit::Undecided | Exit::NothingSelected), run.exit)
        })
        .expect("invariant: no block is empty");
    let wall = runs.iter().map(|run| run.wall_ms).max().unwrap_or_default();
    let told = match runs {
        [run] => format!("seed {}: {}, {} ms", run.seed, run.exit.word(), run.wall_ms),
        several => told_of(index, several, worst, wall),
    };
    let signature = worst.trouble.as_deref().and_then(|trouble| trouble.signature.as_deref());
    let way = signature.and_then(|signature| signatures.iter().position(|known| *known == signature));
    let way = way.map(|way| format!(" data-way=\"way{way}\"")).unwrap_or_default();
    let judged = index.judged(worst);
    let verdict = if judged == Exit::Passed { String::new() } else { format!(" {}", class(judged)) };
    let shown = if judged == Exit::Passed { "" } else { sign(judged) };
    format!(
        "<td class=\"w{}{verdict}\" tabindex=\"-1\" title=\"{told}\" data-replay=\"{}\"{way}>{shown}</td>",
        shade(wall, range),
        escaped_text(&index.flags.replay(index, worst))
    )
}

fn told_of(index: &Index, runs: &[&Run], worst: &Run, wall: u64) -> String {
    let (first, last) = (runs[0].seed, runs[runs.len() - 1].seed);
    let wrong = runs.iter().filter(|run| index.judged(run) != Exit::Passed).count();
    let what = match wrong {
        0 => "all passed".to_owned(),
        _ => format!("{wrong} did not pass, the worst is seed {}: {}", worst.seed, worst.exit.word()),
    };
    format!("{} runs, seeds {first} to {last}: {what}; at most {wall} ms", runs.len())
}

/// From 0 for the fastest run to at most 7 for the slowest; each shade is as many times as slow as the one before.
fn shade(wall: u64, (fastest, slowest): (u64, u64)) -> u32 {
    let size = |ms: u64| ms.saturating_add(1).ilog2() - fastest.saturating_add(1).ilog2();
    (SHADES - 1) * size(wall) / size(slowest).max(DOUBLINGS_MIN)
}

/// Cells of a row, at most.
const CELLS_MAX: usize = 120;

/// The shades span at least so many doublings of time, so that small differences do not look large.
const DOUBLINGS_MIN: u32 = 4;

/// As many as the style has.
const SHADES: u32 = 8;

const WRITES: &str = "invariant: writing to a string succeeds";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shades_go_from_the_fastest_to_the_slowest() {
        assert_eq!((shade(0, (0, 0)), shade(50, (50, 1000)), shade(1000, (50, 1000))), (0, 0, 7));
        assert!((0..1000).all(|ms| shade(ms, (0, 1000)) <= shade(ms + 1, (0, 1000))));
    }
}
