//! The sections of the manual that repeat the documentation of a module, so that a user's question does not end in the source.

use regex_lite::Regex;

use crate::generated::page::Page;
use crate::repository;

/// A block is called `documentation of PATH`, `documentation of PATH, from HEADING`, or `warned allowances`.
#[test]
fn the_exact_rules_are_the_documentation_of_their_modules() {
    for path in ["src/RULES.md", "src/adapters/PROTOCOL.md"] {
        let mut page = Page::read(path);
        for block in page.blocks() {
            if block == "warned allowances" {
                page.set_block(&block, &warned_allowances());
                continue;
            }
            let source = block.strip_prefix("documentation of ").expect(&block);
            let text = match source.split_once(", from ") {
                Some((file, heading)) => {
                    of_module(file).split_once(&format!("# {heading}\n\n")).expect(heading).1.to_owned()
                }
                None => of_module(source),
            };
            page.set_block(&block, &with_bold_headings(&without_rule_numbers(&text)));
        }
        page.finish();
    }
}

/// A list of the rows in the judge's table of allowances that give a warning.
fn warned_allowances() -> String {
    let row = Regex::new(r"((?:    /// .*\n)+)    \w+ => Warned,").expect("a pattern");
    let source = repository::read("src/check/allowances.rs");
    let item =
        |comment: &str| format!("- {}\n", comment.replace("\n    ///", "").trim_start_matches("    /// ").trim());
    row.captures_iter(&source).map(|found| item(&found[1])).collect()
}

/// The lines `//!` of a file, up to the heading "Details", below which the text is only for readers of the source.
fn of_module(file: &str) -> String {
    let source = repository::read(file);
    let lines = source.lines().filter_map(|line| line.strip_prefix("//!")).take_while(|line| *line != " # Details");
    without_links(&String::from_iter(lines.map(|line| format!("{}\n", line.strip_prefix(' ').unwrap_or(line)))))
}

/// The links of rustdoc lead nowhere on a page.
pub fn without_links(text: &str) -> String {
    let link = Regex::new(r"\[(`[^`]+`)\](\([\w:]+\))?|\[([^\]]+)\]\([\w:]+\)").expect("a pattern");
    link.replace_all(text, "$1$3").into_owned()
}

/// The headings of a module must not begin new sections of the page.
fn with_bold_headings(text: &str) -> String {
    Regex::new(r"(?m)^#+ (.*)$").expect("a pattern").replace_all(text, "**$1**").into_owned()
}

/// Only the source explains a mark such as `(R30)`.
fn without_rule_numbers(text: &str) -> String {
    Regex::new(r" \(R\d+\)").expect("a pattern").replace_all(text, "").into_owned()
}
