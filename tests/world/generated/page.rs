//! A page of the manual, while its generated parts are replaced.

use std::path::Path;

use crate::program::ROOT;
use crate::repository;

pub struct Page {
    path: String,
    stored: String,
    text: String,
}

impl Page {
    pub fn read(path: &str) -> Page {
        let stored = repository::read(path);
        Page { path: path.to_owned(), text: stored.clone(), stored }
    }

    /// The names of the generated blocks.
    pub fn blocks(&self) -> Vec<String> {
        let name = |line: &str| Some(line.strip_prefix("<!-- generated: ")?.strip_suffix(" -->")?.to_owned());
        self.text.lines().filter_map(name).collect()
    }

    /// Replaces the lines between `<!-- generated: NAME -->` and the next `<!-- end -->`.
    pub fn set_block(&mut self, name: &str, block: &str) {
        self.set_between(
            &format!("<!-- generated: {name} -->\n"),
            "<!-- end -->\n",
            &format!("{}\n", block.trim_end()),
        );
    }

    /// Replaces the text between `opening` and the next `closing`.
    pub fn set_between(&mut self, opening: &str, closing: &str, text: &str) {
        let (before, rest) = self.text.split_once(opening).unwrap_or_else(|| panic!("{} lacks {opening}", self.path));
        let (_, after) = rest.split_once(closing).unwrap_or_else(|| panic!("{}: {opening} has no end", self.path));
        self.text = format!("{before}{opening}{text}{closing}{after}");
    }

    /// Replaces the rest of the only line with this beginning.
    pub fn set_line(&mut self, beginning: &str, rest: &str) {
        let is_it = |line: &&str| line.starts_with(beginning);
        assert_eq!(self.text.lines().filter(is_it).count(), 1, "{}: the lines with {beginning}", self.path);
        let line = |line: &str| if is_it(&line) { format!("{beginning}{rest}\n") } else { format!("{line}\n") };
        self.text = self.text.lines().map(line).collect();
    }

    /// Demands that the stored page has the generated text, or stores that text for `.ci/rewrite`.
    #[expect(clippy::disallowed_methods, reason = "the pages are files, and the environment asks for their update")]
    pub fn finish(self) {
        if std::env::var("UPDATE_GOLDENFILES").is_ok_and(|value| value == "1") {
            return std::fs::write(Path::new(ROOT).join(&self.path), self.text).expect(&self.path);
        }
        let differing = self.text.lines().zip(self.stored.lines()).find(|(true_line, stored)| true_line != stored);
        assert!(self.text == self.stored, "{} is stale, and `.ci/rewrite pages` updates it: {differing:#?}", self.path);
    }
}

/// A table in Markdown.
pub fn table<const COLUMNS: usize>(
    heads: [&str; COLUMNS],
    rows: impl IntoIterator<Item = [String; COLUMNS]>,
) -> String {
    let row = |cells: [String; COLUMNS]| format!("| {} |\n", cells.map(|cell| cell.replace('|', "\\|")).join(" | "));
    let head = format!("{}|{}\n", row(heads.map(str::to_owned)), "---|".repeat(COLUMNS));
    head + &String::from_iter(rows.into_iter().map(row))
}
