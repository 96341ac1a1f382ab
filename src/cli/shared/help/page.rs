//! A page of the manual, prepared for a terminal: split into sections, and with commands in place of links to other pages.

use crate::embedded::{self, TOPICS};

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
        let mut sections: Vec<Section> = Vec::new();
        let mut is_code = false;
        for line in markdown.lines().filter(|line| !line.starts_with("<!--")) {
            is_code ^= line.trim_start().starts_with("```");
            let line = if is_code { line.to_owned() } else { without_links(line, path) };
            let heading = line.split_once(' ').filter(|(marks, _)| !is_code && is_heading_mark(marks));
            if heading.is_some() || sections.is_empty() {
                let (marks, heading) = heading.unwrap_or_default();
                let (anchor, level) = (anchor_of(heading), marks.len());
                sections.push(Section { heading: heading.to_owned(), anchor, level, text: String::new() });
            }
            let section = sections.last_mut().expect("invariant: the first line begins a section");
            section.text += &line;
            section.text.push('\n');
        }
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

fn is_heading_mark(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte == b'#')
}

fn anchor_of(heading: &str) -> String {
    let is_dropped = |letter: char| !letter.is_alphanumeric() && !" -_".contains(letter);
    heading.to_lowercase().replace(is_dropped, "").replace(' ', "-")
}

/// Replaces each link or picture, `[words](target)`, by its words and the place of its target.
fn without_links(line: &str, page: &str) -> String {
    let mut line = line.to_owned();
    let mut from = 0;
    while let Some(middle) = line[from..].find("](").map(|found| from + found) {
        let start = line[..middle].rfind('[');
        let end = line[middle..].find(')').map(|found| middle + found);
        let (Some(start), Some(end)) = (start, end) else { break };
        let (words, target) = (&line[start + 1..middle], &line[middle + 2..end]);
        let replacement = format!("{words} ({})", place_of(target, page));
        let start = if line[..start].ends_with('!') { start - 1 } else { start };
        line.replace_range(start..=end, &replacement);
        from = start + replacement.len();
    }
    line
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
            assert_eq!(without_links(line, "scenarios/README.md"), expected);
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
