//! Only `src/trace/stored` parses the sentences of events. So a reworded sentence changes the logic of no report.

use crate::source::{Breach, Source};

/// The code that writes or reads events takes no text apart.
pub fn readers_use_typed_events(sources: &[Source]) -> Vec<Breach> {
    const LAW: &str = "code that reads a trace matches on trace::event, and parses no sentence";
    let is_reader = |path: &str| READERS.iter().any(|reader| path.starts_with(reader));
    let mut breaches = Vec::new();
    for source in sources.iter().filter(|source| is_reader(&source.path)) {
        let is_excused =
            |line: &str| OTHER_TEXTS.iter().any(|(file, part)| source.path.contains(file) && line.contains(part));
        for (number, line) in source.code_outside_tests().filter(|(_, line)| !is_excused(line)) {
            let found = RUST_PARSING.iter().find(|call| line.contains(*call));
            breaches.extend(found.map(|call| source.breach(number, LAW, format!("`{call}`"))));
        }
    }
    breaches
}

/// The readers of old traces are private to `trace`, and only its decoder calls them.
pub fn only_the_decoder_reads_old_traces(sources: &[Source]) -> Vec<Breach> {
    const LAW: &str = "old traces are converted in src/trace/codec.rs, and no other code names their readers";
    let is_inside = |path: &str| path == "src/trace/codec.rs" || path.starts_with("src/trace/stored/");
    let mut breaches = Vec::new();
    for source in sources.iter().filter(|source| source.module() == Some("trace") && !is_inside(&source.path)) {
        let is_naming = |(_, line): &(usize, &str)| line.contains("stored::") || line.contains(") mod stored");
        let lines = source.code_outside_tests().filter(is_naming);
        breaches.extend(lines.map(|(number, _)| source.breach(number, LAW, "`stored`")));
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

const READERS: [&str; 8] = [
    "src/trace/",
    "src/report/story/",
    "src/report/export/",
    "src/report/appearance.rs",
    "src/report/columns.rs",
    "src/report/finding.rs",
    "src/report/plots.rs",
    "src/report/tracks.rs",
];

const RUST_PARSING: [&str; 10] = [
    ".starts_with(",
    ".ends_with(",
    ".strip_prefix(",
    ".strip_suffix(",
    ".split_once(",
    ".rsplit",
    ".split('",
    ".split(\"",
    ".match_indices(",
    ".contains(\"",
];

/// The lines of these readers that work on other texts, by their file and a part of them.
const OTHER_TEXTS: [(&str, &str); 10] = [
    // The readers of old traces, and of the lines that other cores log.
    ("trace/stored/", ""),
    ("trace/core_log.rs", ""),
    // The names of a file, a partition, a kind of violation and a class.
    ("event/disk.rs", "file.ends_with(SEGMENT)"),
    ("trace/brokers.rs", "partition.rsplit"),
    ("story/snapshots.rs", "details.kind.contains"),
    ("threads/brief.rs", "frame.class"),
    // The search for a subject that the user has named, and the shortening of any line.
    ("story/mentions.rs", ""),
    ("story/excerpt.rs", ""),
    // Tests in files of their own.
    ("story/tests.rs", ""),
    ("threads/tests.rs", ""),
];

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
    fn a_report_that_parses_is_seen() {
        let breaches = |path, text| readers_use_typed_events(&[Source::new(path, text)]).len();
        for text in ["words::what(event).starts_with(\"Vote\")", "message.contains(\"snapshot\")"] {
            assert_eq!(breaches("src/report/story/a.rs", text), 1, "{text}");
            assert_eq!(breaches("src/trace/stored/a.rs", text), 0, "{text}");
        }
        assert_eq!(breaches("src/report/story/a.rs", "EventKind::Tick // no .starts_with("), 0);
    }

    #[test]
    fn a_call_of_an_old_reader_is_seen() {
        let breaches = |path| only_the_decoder_reads_old_traces(&[Source::new(path, "stored::read(reader, 1)")]).len();
        assert_eq!((breaches("src/trace/words.rs"), breaches("src/trace/codec.rs")), (1, 0));
    }

    #[test]
    fn a_script_that_parses_is_seen() {
        let breaches = |path: &str, text: &str| scripts_parse_no_text(&[(path.to_owned(), text.to_owned())]).len();
        assert_eq!(breaches("page/story.js", "text.startsWith('Vote@')\n/^fault/.test(text)"), 2);
        assert_eq!(breaches("page/run.js", "text.split(' ')\ndigits.slice(-9).replace(/0+$/, '')"), 1);
    }
}
