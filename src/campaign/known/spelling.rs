//! Misspelt words in a user's list of findings. Such a finding may never match, so its absence says nothing about the core.

use crate::campaign::known::{FindingList, ListedFinding, ListedViolation};
use crate::check::kinds;
use crate::scenario::nearest;
use crate::sim::monitor::circumstances;

/// The names that a list may use. A list can serve further scenarios and cores, so only a word near one of these is a mistake.
#[derive(Default)]
pub(crate) struct Names<'a> {
    pub scenarios: Vec<&'a str>,
    pub settings: Vec<&'a str>,
}

impl FindingList {
    /// Notes the findings with a misspelt word, and returns a line for the user about each word.
    pub(crate) fn note_misspelt(&mut self, names: &Names<'_>) -> Vec<String> {
        let Some(file) = &self.asked else { return Vec::new() };
        let mut lines = Vec::new();
        for finding in self.findings.iter_mut().filter(|finding| !finding.is_included) {
            let mistakes = mistakes(finding, names);
            finding.is_misspelt = !mistakes.is_empty();
            lines.extend(
                mistakes.iter().map(|what| format!("{}: the finding {:?}: {what}", file.display(), finding.name)),
            );
        }
        lines
    }
}

fn mistakes(finding: &ListedFinding, names: &Names<'_>) -> Vec<String> {
    let near = |noun: &str, word: &String, known: &[&str]| {
        let near = nearest(word, known).filter(|near| near != word)?;
        Some(format!("no {noun} is called {word:?}; did you mean {near:?}?"))
    };
    let scenarios = finding.all_shown_by().map(|runs| &runs.scenario);
    let scenarios = scenarios.chain(finding.violations.iter().flat_map(|listed| &listed.scenario));
    let mut mistakes = Vec::from_iter(finding.violations.iter().filter_map(mistake));
    mistakes.extend(
        scenarios.filter(|word| !word.contains(['/', '.'])).filter_map(|word| near("scenario", word, &names.scenarios)),
    );
    mistakes.extend(finding.cure.iter().filter_map(|word| near("setting of the core", word, &names.settings)));
    mistakes
}

fn mistake(ListedViolation { kind, facts, .. }: &ListedViolation) -> Option<String> {
    let hint = |word: &str, known: &[&str]| nearest(word, known).map(|near| format!("did you mean {near:?}?"));
    let rows = Vec::from_iter(kinds::explanations().filter(|row| row.word == kind || row.was == Some(kind.as_str())));
    if rows.is_empty() {
        let hint = hint(kind, &Vec::from_iter(kinds::explanations().map(|row| row.word)));
        let hint = hint.as_deref().unwrap_or("expected the \"kind\" of a verdict.json");
        return Some(format!("no kind of violation is called {kind:?}; {hint}"));
    }
    let known = Vec::from_iter(rows.iter().flat_map(|row| row.facts).copied().chain(["node", circumstances::FACT]));
    let fact = facts.keys().find(|fact| !known.contains(&fact.as_str()))?;
    let hint = hint(fact, &known).unwrap_or_else(|| format!("expected one of {}", known.join(", ")));
    Some(format!("{kind} has no fact {fact:?}; {hint}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adapters::lists::SHIPPED;
    use crate::campaign::known::shipped;

    #[test]
    fn the_shipped_lists_name_only_kinds_and_facts_that_exist() {
        let findings = SHIPPED.iter().flat_map(|list| shipped(list).expect("a list").findings);
        let mistakes = findings.flat_map(|finding| finding.violations).filter_map(|listed| mistake(&listed));
        assert_eq!(Vec::from_iter(mistakes), [""; 0]);
    }
}
