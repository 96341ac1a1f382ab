//! Scenarios, kits, adapters and pages are data: an edit of them compiles nothing, and no seed in them is unchecked.

use regex_lite::Regex;

use crate::source::{Breach, Source};

/// The program reads these files through `embedded`, and tests through `support/repository.rs`.
pub fn is_not_compiled_in(sources: &[Source]) -> Vec<Breach> {
    let data = Regex::new(r#"include_(str|bytes)!\("([./]*(scenarios|kits|src/cores|src/kits)/|.*\.md")"#);
    let (data, mut breaches) = (data.expect("a pattern"), Vec::new());
    for source in sources {
        let lines = source.lines.iter().zip(1..).filter(|(line, _)| line.contains("include_") && data.is_match(line));
        breaches.extend(lines.map(|(_, line)| source.breach(line, "data is read at run time", "`include_str!`")));
    }
    breaches
}

/// A seed means another run after most changes, so it may stand only in a command that a test runs and `.ci/rewrite` updates.
pub fn seeds_are_checked(pages: &[(String, String)]) -> Vec<Breach> {
    let (seed, mut breaches) = (Regex::new(r"(?i)(--|\b)seed[ =]\d+").expect("a pattern"), Vec::new());
    for (path, text) in pages {
        let has_checked_commands = CHECKED.iter().any(|checked| path.starts_with(checked));
        for (line, number) in text.lines().zip(1..) {
            let unchecked = seed.find_iter(line).filter(|it| !(has_checked_commands && it.as_str().starts_with("--")));
            breaches.extend(unchecked.map(|seed| Breach {
                path: path.clone(),
                line: number,
                law: "a page has only seeds that a test checks",
                what: format!("`{}`", seed.as_str()),
            }));
        }
    }
    breaches
}

/// The pages whose commands `tests/world/readme.rs` or `tests/cores` runs. Any seed will do for `torture`.
const CHECKED: [&str; 7] = [
    "scenarios/README.md",
    "sim-results/README.md",
    "src/cores/kafka-server/README.md",
    "src/cores/kafka/FINDINGS.md",
    "src/cores/kafka/defects/tickets/",
    "src/adapters/README.md",
    "src/server/README.md",
];
