//! Finds the lines that a patch changes in a source file, and sorts them by how far the runs reached them.

use std::collections::{BTreeMap, BTreeSet};

use similar::{Algorithm, DiffTag, capture_diff_slices};

use crate::adapters::build::kafka::instrumented::Patched;
use crate::outcome::coverage::PatchedFile;

/// How much of a line has run.
#[derive(Clone, Copy)]
pub(super) enum Reach {
    Never,
    Partly,
    Fully,
}

/// `counted` has the lines with instructions, by number.
pub(super) fn of(patched: &Patched, counted: &BTreeMap<usize, Reach>) -> PatchedFile {
    let sources = patched.original.as_deref().zip(patched.source.as_deref());
    let lines = match sources {
        Some((original, source)) => changed(original, source, counted),
        None => counted.iter().map(|(line, reach)| (*line, Some(*reach))).collect(),
    };
    let mut file = PatchedFile { file: patched.file.clone(), is_compared: sources.is_some(), ..PatchedFile::default() };
    for (line, reach) in lines {
        match reach {
            Some(Reach::Never) => file.never_reached.push(line),
            Some(Reach::Partly) => file.partly_reached.push(line),
            Some(Reach::Fully) => file.reached.push(line),
            None => file.not_measured.push(line),
        }
    }
    file
}

fn changed(from: &str, to: &str, counted: &BTreeMap<usize, Reach>) -> Vec<(usize, Option<Reach>)> {
    let ((_, old), (numbers, new)) = (code(from), code(to));
    let mut places = BTreeSet::new();
    for step in capture_diff_slices(Algorithm::Patience, &old, &new) {
        let (tag, _, added) = step.as_tag_tuple();
        let statements = Vec::from_iter(added.clone().filter(|at| new[*at] != "}"));
        match tag {
            DiffTag::Equal => {}
            // The neighbour must lie in the same block as the removed lines.
            DiffTag::Delete => {
                let before = added.start.checked_sub(1).filter(|at| !new[*at].ends_with(['{', '}', ':']));
                places.extend(before.or(Some(added.start)).filter(|at| *at < new.len()));
            }
            _ if statements.is_empty() => places.extend(added),
            _ => places.extend(statements),
        }
    }
    // javac gives the further lines of a statement a number only if they call a method.
    let reach = |at: usize| {
        let earlier = (0..at).rev().take_while(|before| !new[*before].ends_with([';', '{', '}', ':']));
        [at].into_iter().chain(earlier).find_map(|at| counted.get(&numbers[at]).copied())
    };
    places.into_iter().map(|at| (numbers[at], reach(at))).collect()
}

/// Numbers and texts of the lines, without comments, imports and indentation.
fn code(source: &str) -> (Vec<usize>, Vec<&str>) {
    let (mut lines, mut is_in_comment) = (Vec::new(), false);
    for (number, mut text) in (1..).zip(source.lines().map(str::trim)) {
        if is_in_comment || text.starts_with("/*") {
            (is_in_comment, text) = text.split_once("*/").map_or((true, ""), |(_, rest)| (false, rest));
        }
        let mut comments = text.match_indices("//").map(|(at, _)| &text[..at]);
        let text = comments.find(|before| before.matches('"').count().is_multiple_of(2)).unwrap_or(text).trim();
        if !text.is_empty() && !text.starts_with("import ") {
            lines.push((number, text));
        }
    }
    lines.into_iter().unzip()
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCE: &str = "static final int A = 1;\nvoid f() {\nif (rare) {\ng(a,\nb);\n}\nh(); // Why.\n}\n";

    /// The reached, partly reached, never reached and unmeasured changes, if the original had `old` in place of `new`.
    fn changes(old: &str, new: &str) -> [Vec<usize>; 4] {
        let patched =
            Patched { file: "A".into(), original: Some(SOURCE.replace(new, old)), source: Some(SOURCE.into()) };
        let file = of(&patched, &BTreeMap::from([(3, Reach::Partly), (4, Reach::Never), (7, Reach::Fully)]));
        [file.reached, file.partly_reached, file.never_reached, file.not_measured]
    }

    #[test]
    fn a_changed_line_is_reached_as_far_as_its_statement() {
        assert_eq!(changes("i()", "h()"), [vec![7], vec![], vec![], vec![]]);
        assert_eq!(changes("often", "rare"), [vec![], vec![3], vec![], vec![]]);
        assert_eq!(changes("c);", "b);"), [vec![], vec![], vec![5], vec![]]);
        assert_eq!(changes("= 2", "= 1"), [vec![], vec![], vec![], vec![1]]);
    }

    #[test]
    fn a_removal_counts_in_its_own_block() {
        assert_eq!(changes("sync();\ng(a", "g(a"), [vec![], vec![], vec![4], vec![]]);
        assert_eq!(changes("b);\nsync();", "b);"), [vec![], vec![], vec![5], vec![]]);
        assert_eq!(changes("sync();\nh()", "h()"), [vec![7], vec![], vec![], vec![]]);
    }

    #[test]
    fn comments_and_indentation_are_no_changes() {
        assert!(changes("/* One\ntwo */\n  h();", "h(); // Why.").concat().is_empty());
    }
}
