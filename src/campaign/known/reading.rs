//! Reads a list of known findings, and refuses a finding that could never fit a run.

use std::path::Path;

use crate::adapters::lists::{self, ShippedList};
use crate::campaign::known::{FindingList, ListedFinding};
use crate::campaign::library;
use crate::check;
use crate::digest::Digest;
use crate::scenario::nearest;
use crate::scenario::power_loss::PowerLoss;
use crate::sim::adapter_protocol::core::is_switch;
use crate::sim::monitor::circumstances;

/// The list in this file, whatever encoding it was saved in; an empty one for `none`.
pub(super) fn read(file: &Path) -> Result<FindingList, String> {
    let asked = Some(file.to_owned());
    if file == Path::new("none") {
        return Ok(FindingList { asked, ..FindingList::default() });
    }
    let text = library::read(file).map_err(|error| error.to_string())?;
    let text_hash = Some(Digest::of(text.as_bytes()));
    Ok(FindingList { asked, text_hash, ..parse(&file.display().to_string(), &text)? })
}

pub(super) fn shipped(list: &ShippedList) -> Result<FindingList, String> {
    Ok(list.core.iter().fold(parse(&list.path, list.text)?, |all, core| all.of_core(core)))
}

/// The list in this text. `from` is how errors name it.
pub(super) fn parse(from: &str, text: &str) -> Result<FindingList, String> {
    if !text.trim_start().starts_with('{') {
        return Err(format!("{from}: expected an object with \"about\" and \"findings\""));
    }
    let known: FindingList = serde_json::from_str(text).map_err(|error| format!("{from}: {error}"))?;
    let known = known.resolved().map_err(|what| format!("{from}: {what}"))?;
    if known.core.is_some() && !known.cores.is_empty() {
        return Err(format!("{from}: it has \"core\" and \"cores\", expected one of them"));
    }
    if let Some(core) = known.cores.iter().find(|core| lists::version(core).is_none()) {
        return Err(format!(
            "{from}: \"cores\" has {core:?}, expected a core with its version, such as \"kafka:4.3.1\""
        ));
    }
    for (index, finding) in known.findings.iter().enumerate() {
        let wrong = |what: String| Err(format!("{from}: the finding {:?}: {what}", finding.name));
        if known.findings[..index].iter().any(|other| other.name == finding.name) {
            return wrong("another one has the same name".to_owned());
        }
        let is_other = |name: &&String| **name != finding.name && known.findings.iter().any(|it| it.name == **name);
        if let Some(name) = finding.same_cause_as.as_ref().filter(|name| !is_other(name)) {
            return wrong(format!("\"same_cause_as\" is {name:?}, expected the name of another finding"));
        }
        if let Some(what) = mistake(finding) {
            return wrong(what);
        }
    }
    Ok(known)
}

fn mistake(finding: &ListedFinding) -> Option<String> {
    if let Some(cure) = finding.cure.as_deref().filter(|cure| !is_switch(cure)) {
        return Some(format!("\"cure\" is {cure:?}, expected the name of a flag: small letters, digits and _"));
    }
    if finding.cure.is_none() && finding.cure_effect.is_some() {
        return Some("it has \"cure_effect\", expected a \"cure\" too".to_owned());
    }
    if let Some(Err(why)) = finding.power_loss.as_deref().map(PowerLoss::parse) {
        return Some(format!("\"power_loss\": {why}"));
    }
    if finding.all_shown_by().any(|runs| runs.seeds == 0) {
        return Some("\"seeds\" is 0, expected the number of runs after which it counts as gone".to_owned());
    }
    let words = circumstances::words();
    let mut demanded = finding.violations.iter().flat_map(|listed| &listed.circumstances);
    if let Some(unknown) = demanded.find(|word| !words.contains(&word.as_str())) {
        let hint = match nearest(unknown, &words) {
            Some(near) => format!("did you mean {near:?}?"),
            None => format!("expected one of {}", words.join(", ")),
        };
        return Some(format!("no circumstance is called {unknown:?}; {hint}"));
    }
    let properties: Vec<&str> = check::all().iter().chain(&check::OF_SCENARIOS).map(|(name, _)| *name).collect();
    let unknown =
        finding.violations.iter().find(|symptom| !properties.contains(&check::present_name(&symptom.property)))?;
    let hint = match nearest(&unknown.property, &properties) {
        Some(near) => format!("did you mean {near:?}?"),
        None => "`kraftbed list properties` shows them".to_owned(),
    };
    Some(format!("no property is called {:?}; {hint}", unknown.property))
}

#[cfg(test)]
mod tests {
    use super::*;

    const LIST: &str = r#"{"about": "A.", "findings": [{"name": "one", "about": "B.", "ticket": null, "cure": "a_1",
        "shown_by": {"scenario": "light", "seeds": 10}, "violations": [{"property": "until", "kind": "k"}]}]}"#;

    #[test]
    fn a_stored_list_opens_with_the_keys_that_have_no_effect() {
        let list = LIST.replace(r#""A.","#, r#""A.", "old_symptoms_of": "kafka","#);
        let list = list.replace(r#""cure""#, r#""older_adapters": {"cure": null}, "cure""#);
        let known = parse("list", &list).expect("a list");
        assert_eq!(known.findings[0].cure.as_deref(), Some("a_1"));
        assert_eq!(known.findings[0].violations.len(), 1);
    }

    #[test]
    fn what_could_never_fit_is_refused() {
        assert!(parse("list", LIST).is_ok());
        for (of, by, told) in [
            ("a_1", "a-1", r#"list: the finding "one": "cure" is "a-1", expected the name of a flag"#),
            (r#""a_1""#, r#"null, "cure_effect": "repairs""#, r#"expected a "cure" too"#),
            (r#""a_1""#, r#""a", "cure_effect": "hides""#, "expected `repairs` or `excuses`"),
            (": 10", ": 0", r#""seeds" is 0, expected"#),
            ("until", "untill", r#"no property is called "untill"; did you mean "until"?"#),
            ("]}]}", "]}, {}]}", "list: missing field `name` at line 2"),
        ] {
            let error = parse("list", &LIST.replace(of, by)).expect_err(by);
            assert!(error.contains(told), "{error}");
        }
        let one = &LIST[LIST.find("[{").expect("a list") + 1..LIST.len() - 2];
        let twice = parse("list", &LIST.replace("\"findings\": [", &format!("\"findings\": [{one}, ")));
        assert_eq!(twice.unwrap_err(), r#"list: the finding "one": another one has the same name"#);
        assert!(parse("list", "[]").unwrap_err().contains("expected an object"));
    }
}
