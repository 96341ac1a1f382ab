//! The map of a sweep: a row a scenario, a cell a seed, or several seeds where there are too many for a row.

use std::fmt::Write;

use crate::outcome::Exit;
use crate::report::html::escaped_text;
use crate::report::index::run_text::{class, page_address, sign};
use crate::report::index::{FailureGroup, Index, Run};

/// The rows of the map.
pub fn map(index: &Index) -> String {
    let mut rows: Vec<Vec<&Run>> = vec![Vec::new(); index.scenarios.len()];
    index.runs.iter().for_each(|run| rows[run.scenario].push(run));
    let longest = rows.iter().map(Vec::len).max().unwrap_or_default();
    let block = longest.div_ceil(CELLS_MAX).max(1);
    let times = || index.runs.iter().map(|run| run.wall_ms);
    let range = (times().min().unwrap_or_default(), times().max().unwrap_or_default());
    let ways = index.ways();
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
            text.push_str(&cell(index, runs, range, &ways));
        }
        text.push_str("</tr>\n");
    }
    text
}

fn cell(index: &Index, runs: &[&Run], range: (u64, u64), ways: &[FailureGroup<'_>]) -> String {
    let worst = runs
        .iter()
        .min_by_key(|run| {
            let is_unsure = matches!(run.exit, Exit::Undecided | Exit::NothingSelected);
            (index.judged(run) == Exit::Passed, is_unsure, run.exit, folder_of(index, run, ways).is_none())
        })
        .expect("invariant: no block is empty");
    let wall = runs.iter().map(|run| run.wall_ms).max().unwrap_or_default();
    let told = match runs {
        [run] => format!("seed {}: {}, {} ms", run.seed, run.exit.word(), run.wall_ms),
        several => told_of(index, several, worst, wall),
    };
    let way = way_of(index, worst, ways).map(|way| format!(" data-way=\"way{way}\"")).unwrap_or_default();
    let page = folder_of(index, worst, ways).map(|folder| format!(" data-page=\"{}\"", page_address(folder)));
    let page = page.unwrap_or_default();
    let judged = index.judged(worst);
    let verdict = if judged == Exit::Passed { String::new() } else { format!(" {}", class(judged)) };
    let shown = if judged == Exit::Passed { "" } else { sign(judged) };
    format!(
        "<td class=\"w{}{verdict}\" tabindex=\"-1\" title=\"{told}\" data-replay=\"{}\"{way}{page}>{shown}</td>",
        shade(wall, range),
        escaped_text(&index.flags.replay(index, worst))
    )
}

/// The number of the group of a run's failure.
fn way_of(index: &Index, run: &Run, ways: &[FailureGroup<'_>]) -> Option<usize> {
    let signature = run.trouble.as_deref()?.signature.as_ref()?;
    let is_as_expected = index.is_as_expected(run);
    ways.iter()
        .position(|way| way.trouble.signature.as_ref() == Some(signature) && way.is_as_expected == is_as_expected)
}

/// The folder of a run's result. A sweep keeps only those of the smallest seed and of the mildest run of each group.
fn folder_of<'i>(index: &'i Index, run: &Run, ways: &[FailureGroup<'_>]) -> Option<&'i str> {
    let number = way_of(index, run, ways)?;
    let (smallest, signature) = (ways[number].smallest, ways[number].trouble.signature.as_deref()?);
    // Of two groups with one signature, the first has the result.
    let has_result = ways[..number].iter().all(|way| way.trouble.signature.as_deref() != Some(signature));
    let is_smallest = has_result && (smallest.scenario, smallest.seed) == (run.scenario, run.seed);
    let of_smallest = index.failures.get(signature).filter(|_| is_smallest).and_then(|it| it.folder.as_deref());
    let path = &index.scenarios[run.scenario].path;
    let mildest = index.mildest.of(signature).filter(|line| line.seed == run.seed && line.scenario == *path);
    of_smallest.or(mildest.and_then(|line| line.folder.as_deref()))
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
