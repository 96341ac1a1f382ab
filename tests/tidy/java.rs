//! The packages of the kits and adapters in Java are layers: no package uses itself through other packages.
//!
//! The JDK's own packages, into which the JVM kit puts a few classes, are outside this rule.

use std::collections::{BTreeMap, BTreeSet};

use regex_lite::Regex;

use crate::source::Breach;

/// Each use of a package that leads back to the package of the using file.
pub fn packages_are_layers(files: &[(String, String)]) -> Vec<Breach> {
    let uses = Vec::from_iter(files.iter().flat_map(|(path, text)| uses_in(path, text)));
    let mut used_by: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for Use { from, to, .. } in &uses {
        used_by.entry(from).or_default().insert(to);
    }
    let leads_back = |Use { from, to, .. }: &&Use| {
        let (mut open, mut seen) = (vec![to.as_str()], BTreeSet::new());
        while let Some(next) = open.pop() {
            open.extend(used_by.get(next).into_iter().flatten().filter(|used| seen.insert(**used)));
        }
        seen.contains(from.as_str())
    };
    let breach = |Use { path, line, from, to }: &Use| Breach {
        path: path.clone(),
        line: *line,
        law: "packages are layers",
        what: format!("{from} uses {to}, which depends on {from}"),
    };
    uses.iter().filter(leads_back).map(breach).collect()
}

/// An import or a qualified name.
struct Use {
    path: String,
    line: usize,
    from: String,
    to: String,
}

fn uses_in(path: &str, text: &str) -> Vec<Use> {
    let pattern = |text| Regex::new(text).expect("a pattern");
    let no_code = pattern(r#"(?s)/\*.*?\*/|//[^\n]*|""".*?"""|"(\\.|[^"\\])*"|'(\\.|[^'\\])'"#);
    let code = no_code.replace_all(text, |found: &regex_lite::Captures| "\n".repeat(found[0].matches('\n').count()));
    let Some(own) = pattern(r"(?m)^package (kraftbed[\w.]*);").captures(&code) else { return Vec::new() };
    let (name, mut uses) = (pattern(r"\b(kraftbed(\.[a-z]\w*)*)\.[A-Z*]"), Vec::new());
    for (line, number) in code.lines().zip(1..).filter(|(line, _)| line.contains("kraftbed")) {
        for used in name.captures_iter(line).filter(|used| used[1] != own[1]) {
            uses.push(Use { path: path.to_owned(), line: number, from: own[1].to_owned(), to: used[1].to_owned() });
        }
    }
    uses
}

#[test]
fn a_circle_is_found_through_imports_and_qualified_names_but_not_through_text() {
    let breaches = |last: &str| {
        let texts = [
            "package kraftbed.a;\nimport kraftbed.b.B;",
            "package kraftbed.b;\nimport static kraftbed.b.c.C.name;",
            &format!("package kraftbed.b.c;\n{last}"),
        ];
        packages_are_layers(&texts.map(|text| (String::new(), text.to_owned()))).len()
    };
    assert_eq!(breaches("class C { kraftbed.a.A a; }"), 3);
    assert_eq!(breaches("import kraftbed.b.*;"), 2);
    assert_eq!(breaches(r#"/** kraftbed.a.A */ class C { char c = '"'; String s = "kraftbed.a.A"; }"#), 0);
}
