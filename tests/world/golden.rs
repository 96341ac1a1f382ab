//! Golden files with a section for each case: a heading `# CASE`, and the output.
#![expect(clippy::disallowed_methods, reason = "reads and writes golden files")]

use crate::program::ROOT;

/// Compares each section with the one that `make` makes of it, or stores that one.
pub fn sections(file: &str, mut make: impl FnMut(&str, &str) -> String) {
    let path = format!("{ROOT}/tests/golden/{file}");
    let stored = std::fs::read_to_string(&path).expect(file);
    let cases = stored["# ".len()..].split("\n# ").map(|section| section.split_once('\n').expect("a heading"));
    let made = Vec::from_iter(cases.map(|(heading, body)| format!("# {heading}\n{}", make(heading, body)))).join("\n");
    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        return std::fs::write(path, made).expect(file);
    }
    let difference = made.lines().zip(stored.lines()).find(|(made, stored)| made != stored);
    assert!(made == stored, "{file}: made and stored: {difference:#?}; `.ci/rewrite` writes the file anew");
}
