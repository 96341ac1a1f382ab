//! Only `src/trace/phrase` parses the sentences of events. So a reworded sentence changes the logic of no report.

use crate::source::{Breach, Source};

/// Code that reads traces cannot name the type that has the sentences as strings, nor the module that parses them.
pub fn readers_use_typed_events(sources: &[Source]) -> Vec<Breach> {
    const LAW: &str = "code that reads a trace matches on trace::typed";
    let mut breaches = Vec::new();
    for source in sources.iter().filter(|source| matches!(source.module(), Some("report" | "campaign" | "cli"))) {
        for (number, line) in source.code_outside_tests() {
            let mut names = line.split(|letter: char| !letter.is_alphanumeric() && letter != '_');
            let found = names.find(|name| ["EventKind", "phrase"].contains(name));
            breaches.extend(found.map(|name| source.breach(number, LAW, format!("`{name}`"))));
        }
    }
    breaches
}

/// The scripts of a run's page take no text apart.
pub fn scripts_parse_no_text(scripts: &[(String, String)]) -> Vec<Breach> {
    const LAW: &str = "the page gets facts from src/report/appearance.rs, and not from texts";
    let mut breaches = Vec::new();
    for (path, text) in scripts {
        let is_excused = |line: &str| EXCUSED.iter().any(|(file, part)| path.ends_with(file) && line.contains(part));
        for (line, number) in text.lines().zip(1..).filter(|(line, _)| !is_excused(line)) {
            let found = PARSING.iter().find(|call| line.contains(*call));
            breaches.extend(found.map(|call| Breach {
                path: path.clone(),
                line: number,
                law: LAW,
                what: format!("`{call}`"),
            }));
        }
    }
    breaches
}

const PARSING: [&str; 9] = [
    ".startsWith(",
    ".endsWith(",
    ".test(",
    ".exec(",
    ".match(",
    ".matchAll(",
    ".split(",
    ".replace(/",
    ".replaceAll(/",
];

/// Lines that work on other texts, by their file and a part of them.
const EXCUSED: [(&str, &str); 3] = [
    // The reader's query, and the address of the page.
    ("/view.js", ""),
    // The breaking of any label into lines.
    ("/labels.js", ""),
    // The digits of a time.
    ("/run.js", "digits.slice("),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stored_event_in_a_report_is_seen() {
        let breaches = |path, text| readers_use_typed_events(&[Source::new(path, text)]).len();
        for text in ["if let EventKind::Sent { what, .. } = kind {}", "use crate::trace::phrase;"] {
            assert_eq!(breaches("src/report/a.rs", text), 1, "{text}");
            assert_eq!(breaches("src/sim/a.rs", text), 0, "{text}");
        }
        assert_eq!(breaches("src/report/a.rs", "Kind::Tick // not EventKind"), 0);
    }

    #[test]
    fn a_script_that_parses_is_seen() {
        let breaches = |path: &str, text: &str| scripts_parse_no_text(&[(path.to_owned(), text.to_owned())]).len();
        assert_eq!(breaches("page/story.js", "text.startsWith('Vote@')\n/^fault/.test(text)"), 2);
        assert_eq!(breaches("page/run.js", "text.split(' ')\ndigits.slice(-9).replace(/0+$/, '')"), 1);
    }
}
