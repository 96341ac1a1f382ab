//! The symptoms of the shipped findings that today's adapters recognise at their cause.
//!
//! A user's copy of an earlier adapter has cures that do not report, so its findings are still recognised by their violations. Each
//! core keeps those violations in `known/old_symptoms.json`, by the name of the finding. These files are frozen: a new finding gets
//! a cure that reports, and no symptom.

use std::collections::BTreeMap;

use crate::adapters::lists;
use crate::campaign::known::{FindingList, ListedViolation};

impl FindingList {
    /// Gives each finding its old symptoms, if the list asks for those of a core.
    pub(super) fn add_old_symptoms(&mut self) -> Result<(), String> {
        let Some(core) = self.old_symptoms_of.take() else { return Ok(()) };
        let wrong = || format!(r#""old_symptoms_of" is {core:?}, expected a core with old symptoms, such as "kafka""#);
        let text = lists::old_symptoms(&core).ok_or_else(wrong)?;
        let mut symptoms: BTreeMap<String, Vec<ListedViolation>> =
            serde_json::from_str(text).expect("invariant: the shipped symptoms are lists of violations");
        for finding in &mut self.findings {
            finding.violations.extend(symptoms.remove(&finding.name).into_iter().flatten());
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adapters::shipped::SHIPPED;

    /// A renamed finding would lose its symptoms without an error.
    #[test]
    fn each_old_symptom_reaches_a_finding_and_none_is_added() {
        let mut count = 0;
        for (core, text) in SHIPPED.iter().filter_map(|core| Some((core.name, lists::old_symptoms(core.name)?))) {
            let lists = FindingList::lists(None, core).expect("the shipped lists");
            for (name, symptoms) in serde_json::from_str::<BTreeMap<String, Vec<ListedViolation>>>(text).expect(core) {
                let mut findings = lists.iter().flat_map(|list| &list.findings);
                assert!(findings.any(|it| it.name == name && !it.violations.is_empty()), "{core}: {name}");
                count += symptoms.len();
            }
        }
        assert_eq!(count, 206);
    }
}
