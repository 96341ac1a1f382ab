//! A page of the manual, prepared for a terminal: split into sections, and with commands in place of links to other pages.

use pulldown_cmark::{Event, OffsetIter, Options, Parser, Tag};

use crate::embedded::{self, TOPICS};
use crate::sort::Sort;

/// A page with its sections in their order. The first section has the page's title.
pub(super) struct Page {
    pub topic: &'static str,
    pub sections: Vec<Section>,
}

/// A heading, and the lines up to the next heading.
pub(super) struct Section {
    pub heading: String,
    /// The name of the section in links, as GitHub forms it.
    pub anchor: String,
    /// The number of `#` before the heading.
    level: usize,
    /// With the heading's line.
    pub text: String,
}

impl Page {
    /// `None` if there is no such topic.
    pub fn of_topic(asked: &str) -> Option<Result<Page, String>> {
        let (topic, path) = TOPICS.iter().find(|(topic, _)| *topic == asked)?;
        Some(embedded::page(path).map(|markdown| Page::parse(topic, path, &markdown)))
    }

    fn parse(topic: &'static str, path: &str, markdown: &str) -> Page {
        let text = for_terminal(markdown, path);
        let is_heading = |(event, _): &(Event<'_>, _)| matches!(event, Event::Start(Tag::Heading { .. }));
        let headings = events(&text).filter(is_heading).map(|(_, range)| range.start);
        let mut bounds = Vec::from_iter([0].into_iter().chain(headings).chain([text.len()]));
        bounds.dedup();
        let sections = bounds.windows(2).map(|pair| Section::new(&text[pair[0]..pair[1]])).collect();
        Page { topic, sections }
    }

    /// The text of all sections.
    pub fn text(&self) -> String {
        self.sections.iter().map(|section| section.text.as_str()).collect()
    }

    /// The text of a section, with its subsections.
    pub fn section(&self, anchor: &str) -> Option<String> {
        let start = self.sections.iter().position(|section| section.anchor == anchor)?;
        let first = &self.sections[start];
        let below = self.sections[start + 1..].iter().take_while(|section| section.level > first.level);
        Some(std::iter::once(first).chain(below).map(|section| section.text.as_str()).collect())
    }
}

impl Section {
    fn new(text: &str) -> Section {
        let line = text.lines().next().filter(|line| line.starts_with('#'));
        let (marks, heading) = line.and_then(|line| line.split_once(' ')).unwrap_or_default();
        Section { heading: heading.to_owned(), anchor: anchor_of(heading), level: marks.len(), text: text.to_owned() }
    }
}

/// The parts of a text, each with its place.
fn events(markdown: &str) -> OffsetIter<'_> {
    Parser::new_ext(markdown, Options::ENABLE_TABLES).into_offset_iter()
}

fn anchor_of(heading: &str) -> String {
    let is_dropped = |letter: char| !letter.is_alphanumeric() && !" -_".contains(letter);
    heading.to_lowercase().replace(is_dropped, "").replace(' ', "-")
}

/// Removes the comments, and replaces each link or picture, `[words](target)`, by its words and the place of its target.
fn for_terminal(markdown: &str, page: &str) -> String {
    let mut edits = Vec::new();
    for (event, range) in events(markdown) {
        let source = &markdown[range.clone()];
        match event {
            Event::Html(_) if source.starts_with("<!--") => edits.push((range, String::new())),
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                let (Some(opening), Some(closing)) = (source.find('['), source.rfind("](")) else { continue };
                edits.push((range.start..range.start + opening + 1, String::new()));
                edits.push((range.start + closing..range.end, format!(" ({})", place_of(&dest_url, page))));
            }
            _ => {}
        }
    }
    edits.sort_stable_by_key(|(range, _)| range.start);
    let mut text = markdown.to_owned();
    for (range, replacement) in edits.into_iter().rev() {
        text.replace_range(range, &replacement);
    }
    text
}

/// The command that prints the target of a link on this page; for another target, its address or its path in the repository.
fn place_of(target: &str, page: &str) -> String {
    if target.contains("://") {
        return target.to_owned();
    }
    let (file, anchor) = target.split_at(target.find('#').unwrap_or(target.len()));
    let mut parts = Vec::from_iter(page.split('/'));
    if !file.is_empty() {
        parts.pop();
    }
    for part in file.split('/').filter(|part| !part.is_empty()) {
        match part {
            ".." => _ = parts.pop(),
            _ => parts.push(part),
        }
    }
    let path = parts.join("/");
    match TOPICS.iter().find(|(_, page)| *page == path) {
        Some((topic, _)) => format!("kraftbed help {topic}{anchor}"),
        None => format!("{path} in the repository"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_become_commands_addresses_and_paths() {
        for (line, expected) in [
            ("[a](../README.md#use-it), [b](#c)", "a (kraftbed help start#use-it), b (kraftbed help scenarios#c)"),
            ("[x] [é](https://a.org/b) [y]", "[x] é (https://a.org/b) [y]"),
            ("[![a](../a.png)](KEYS.md)", "a (a.png in the repository) (kraftbed help scenario-keys)"),
            ("a](b", "a](b"),
        ] {
            assert_eq!(for_terminal(line, "scenarios/README.md"), expected);
        }
    }

    #[test]
    fn a_section_has_its_subsections_and_its_code() {
        let markdown = "# A\n<!-- generated -->\n## B, `c`\n```sh\n# [d](e)\n```\n### F\n## G\n";
        let page = Page::parse("start", "README.md", markdown);
        assert_eq!(page.section("b-c").expect("a section"), "## B, `c`\n```sh\n# [d](e)\n```\n### F\n");
        assert_eq!(page.text(), markdown.replace("<!-- generated -->\n", ""));
    }
}
