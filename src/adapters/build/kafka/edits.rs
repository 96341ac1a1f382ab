//! The stored form of a fix: its own lines and their places, without any line of Kafka's.
//!
//! A line `file PATH` names a file of Kafka's repository. The output of `diff -n` for that file follows: `d12 2` removes two lines from
//! line 12 on, and `a13 3` puts the next three lines behind line 13. All numbers are those of the unchanged file, so several
//! fixes can be applied together.

use std::collections::BTreeMap;

use crate::sort::Sort;

/// The changes of one file, by place.
#[derive(Debug, Default)]
pub(super) struct Edits<'a>(Vec<Edit<'a>>);

/// Replaces the lines of a range, which are counted from 0.
#[derive(Debug)]
struct Edit<'a> {
    removed: std::ops::Range<usize>,
    added: Vec<&'a str>,
}

/// The changes of these fixes, by path.
pub(super) fn parse<'a>(fixes: impl IntoIterator<Item = &'a str>) -> BTreeMap<&'a str, Edits<'a>> {
    let (mut files, mut path) = (BTreeMap::<_, Edits<'_>>::new(), "");
    let mut lines = fixes.into_iter().flat_map(str::lines);
    while let Some(line) = lines.next() {
        let (command, rest) = line.split_once(' ').expect("invariant: a stored fix has only commands here");
        if command == "file" {
            path = rest;
            continue;
        }
        let [at, count] =
            [&command[1..], rest].map(|it| it.parse::<usize>().expect("invariant: a command has numbers"));
        files.entry(path).or_default().0.push(match command.starts_with('d') {
            true => Edit { removed: at - 1..at - 1 + count, added: Vec::new() },
            false => Edit { removed: at..at, added: lines.by_ref().take(count).collect() },
        });
    }
    files.values_mut().for_each(|edits| edits.0.sort_stable_by_key(|edit| (edit.removed.start, edit.removed.end)));
    files
}

impl Edits<'_> {
    /// The changed file.
    pub fn apply(&self, original: &str) -> String {
        self.merge(original).into_iter().filter(|(mark, _)| *mark != '-').flat_map(|(_, line)| [line, "\n"]).collect()
    }

    /// The changes as a unified diff, which `git apply` takes in Kafka's repository.
    pub fn diff(&self, path: &str, original: &str) -> String {
        let lines = self.merge(original);
        let is_shown = |at: &usize| {
            lines[at.saturating_sub(CONTEXT)..].iter().take(CONTEXT.min(*at) + CONTEXT + 1).any(|it| it.0 != ' ')
        };
        let shown: Vec<usize> = (0..lines.len()).filter(is_shown).collect();
        let mut diff = format!("--- a/{path}\n+++ b/{path}\n");
        for hunk in shown.chunk_by(|one, next| one + 1 == *next) {
            let (before, hunk) = (&lines[..hunk[0]], &lines[hunk[0]..][..hunk.len()]);
            let count = |lines: &[(char, &str)], without: char| lines.iter().filter(|it| it.0 != without).count();
            let range = |without: char| format!("{},{}", count(before, without) + 1, count(hunk, without));
            diff += &format!("@@ -{} +{} @@\n", range('+'), range('-'));
            diff.extend(hunk.iter().map(|(mark, line)| format!("{mark}{line}\n")));
        }
        diff
    }

    /// The lines before and after the changes, each with its mark in a diff.
    fn merge<'a>(&'a self, original: &'a str) -> Vec<(char, &'a str)> {
        let original: Vec<&str> = original.lines().collect();
        let (mut lines, mut next) = (Vec::new(), 0);
        let mut add = |mark: char, part: &[&'a str]| lines.extend(part.iter().map(|line| (mark, *line)));
        for Edit { removed, added } in &self.0 {
            assert!(next <= removed.start, "invariant: no two stored fixes change one line");
            add(' ', &original[next..removed.start]);
            add('-', &original[removed.clone()]);
            add('+', added);
            next = removed.end;
        }
        add(' ', &original[next..]);
        lines
    }
}

/// A unified diff that adds a file.
pub(super) fn diff_of_new_file(path: &str, text: &str) -> String {
    let mut diff = format!("--- /dev/null\n+++ b/{path}\n@@ -0,0 +1,{} @@\n", text.lines().count());
    diff.extend(text.lines().flat_map(|line| ["+", line, "\n"]));
    diff
}

/// The unchanged lines that a diff shows on each side of a change.
const CONTEXT: usize = 3;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_fixes_of_one_file_give_one_diff() {
        let original: String = (1..=12).map(|line| format!("{line}\n")).collect();
        let files = parse(["file x\nd11 1\na11 1\neleven\n", "file x\na1 2\nfile y\nd1 1\n"]);
        assert_eq!(files["x"].apply(&original), "1\nfile y\nd1 1\n2\n3\n4\n5\n6\n7\n8\n9\n10\neleven\n12\n");
        let hunks =
            "@@ -1,4 +1,6 @@\n 1\n+file y\n+d1 1\n 2\n 3\n 4\n@@ -8,5 +10,5 @@\n 8\n 9\n 10\n-11\n+eleven\n 12\n";
        assert_eq!(files["x"].diff("x", &original), format!("--- a/x\n+++ b/x\n{hunks}"));
    }
}
