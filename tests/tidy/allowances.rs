//! What the judge excuses stands in one table, and each row has a test.

use crate::source::{Breach, Source};

/// The ways to learn the kind of a core: each is on a line that has all its parts. A property may ask whether a single fact is shown.
const QUESTIONS: [&[&str]; 9] = [
    &[".other_core"],
    &[".cores()"],
    &["has_entries"],
    &["is_shown", "FILES"],
    &["is_shown", "WIRE"],
    &["is_shown", "OURS"],
    &[".has(", "FILES"],
    &[".has(", "WIRE"],
    &[".has(", "OURS"],
];

/// No file in a folder of properties asks which kind of core it sees.
pub fn properties_ask_the_table(sources: &[Source]) -> Vec<Breach> {
    const LAW: &str = "a property asks `seen.allows` for a row of src/check/allowances.rs, not for the kind of core";
    let mut breaches = Vec::new();
    for source in sources.iter().filter(|source| is_among_properties(source)) {
        for (number, line) in source.code_outside_tests() {
            let asked = QUESTIONS.iter().find(|parts| parts.iter().all(|part| line.contains(part)));
            breaches.extend(asked.map(|parts| source.breach(number, LAW, format!("`{}`", parts.join("` with `")))));
        }
    }
    breaches
}

/// Each row of the table is tested beside a property.
pub fn rows_are_tested(table: &Source, sources: &[Source]) -> Vec<Breach> {
    const LAW: &str = "an allowance has a test in which a nearby bug still fails";
    let lines = table.code_outside_tests().skip_while(|(_, line)| *line != "table! {");
    let lines = lines.take_while(|(_, line)| *line != "}");
    let rows = Vec::from_iter(lines.filter_map(|(number, line)| Some((number, line.trim().split_once(" => ")?.0))));
    if rows.is_empty() {
        return vec![table.breach(1, LAW, "found no rows in `table! {`")];
    }
    let code = || sources.iter().filter(|source| is_among_properties(source)).flat_map(|source| &source.code);
    let calls = rows.into_iter().map(|(number, name)| (number, format!("Allowance::{name}.still_reports")));
    let missing = calls.filter(|(_, call)| !code().any(|line| line.contains(call)));
    missing.map(|(number, call)| table.breach(number, LAW, format!("no test calls `{call}`"))).collect()
}

fn is_among_properties(source: &Source) -> bool {
    let folder = source.path.strip_prefix("src/check/").and_then(|rest| rest.split_once('/'));
    folder.is_some_and(|(folder, _)| folder != "fixture")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_question_for_the_kind_of_core_is_seen() {
        let breaches = |path, text| properties_ask_the_table(&[Source::new(path, text)]).len();
        for text in ["mirror.other_core.is_some()", "ledger.is_shown(Evidence::WIRE)", "it.has(Evidence::OURS)"] {
            assert_eq!(breaches("src/check/timing/a/b.rs", text), 1, "{text}");
            assert_eq!(breaches("src/check/allowances.rs", text), 0, "{text}");
        }
        assert_eq!(breaches("src/check/timing/a.rs", "needs: &[Evidence::WIRE],\nseen.allows(Allowance::A)"), 0);
    }

    #[test]
    fn a_row_without_a_test_is_seen() {
        let property =
            [Source::new("src/check/timing/a.rs", "Allowance::A.still_reports()\nseen.allows(Allowance::B)")];
        let lines = |text| Vec::from_iter(rows_are_tested(&Source::new("", text), &property).iter().map(|it| it.line));
        assert_eq!(lines("table! {\n    A => Ours,\n    B => Ours,\n}\nC => 1,\n"), [3]);
        assert_eq!(lines("enum Allowance {}\n"), [1]);
    }
}
