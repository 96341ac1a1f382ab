//! Writes the report of a defect in Kafka as a folder that needs only Maven: the ticket's text, a test that fails, and the fix.
//!
//! The parts are in `src/cores/kafka/defects`. The fix is applied to Kafka's sources, which Maven fetches.

use std::collections::BTreeSet;
use std::path::Path;

use crate::foreign::built_in::{DEFECTS, sources};
use crate::foreign::kafka_build::maven::Request;
use crate::foreign::kafka_build::{edits, layout, source};
use crate::foreign::tool;
use crate::plain;

/// The names of the defects that have a ticket, the gravest first.
pub(crate) fn names() -> Vec<&'static str> {
    stored("gravest_first.txt").lines().collect()
}

/// Writes the folder for some of those defects. It must be empty or missing.
pub(crate) fn write(names: &[&str], folder: &Path, tell: &dyn Fn(&str)) -> Result<(), String> {
    if folder.is_file() || (folder.is_dir() && !layout::files_below(folder)?.is_empty()) {
        let found = if folder.is_file() { "is a file" } else { "has files already" };
        return Err(format!("{} {found}; expected a new or empty folder", plain::line(folder.display())));
    }
    let mut files = patched_files(names, tell)?;
    files.push(("pom.xml".to_owned(), stored("pom.xml").to_owned()));
    let texts: Vec<&str> = names.iter().map(|name| stored(&format!("tickets/{name}.md"))).collect();
    files.push(("ticket.md".to_owned(), format!("{}\n{REPRODUCE}", texts.join("\n"))));
    files.into_iter().try_for_each(|(path, text)| tool::write(&folder.join(path), text))
}

/// Path and text of the patch, and of each file that it changes or adds.
fn patched_files(names: &[&str], tell: &dyn Fn(&str)) -> Result<Vec<(String, String)>, String> {
    let (mut files, mut patch) = (Vec::new(), String::new());
    for (path, edits) in edits::parse(names.iter().map(|name| stored(&format!("fixes/{name}.edits")))) {
        let (module, class) = path.split_once("/src/main/java/").expect("invariant: a fix changes Java of a module");
        let original = source::read(&Request::sources(&format!("kafka-{module}"), VERSION), class, tell)?;
        let original = original.ok_or_else(|| format!("the sources of Kafka {VERSION} lack {path}"))?;
        let original = String::from_utf8_lossy(&original);
        patch += &edits.diff(path, &original);
        files.push((format!("{FIXED}/{class}"), edits.apply(&original)));
    }
    // Kafka's build demands the same licence header in every Java file.
    let header = files.iter().find_map(|(_, text)| Some(text.split_once("*/\n")?.0.to_owned()));
    let header = header.ok_or_else(|| format!("the sources of Kafka {VERSION} lack a licence header"))?;
    for path in test_files(names) {
        let text = format!("{header}*/\n{}", stored(&path));
        patch += &edits::diff_of_new_file(&format!("raft/{path}"), &text);
        files.push((path, text));
    }
    files.push(("fix.patch".to_owned(), patch));
    Ok(files)
}

/// The paths of the defects' tests, and of the classes that these use.
fn test_files(names: &[&str]) -> BTreeSet<String> {
    let mut paths = BTreeSet::new();
    for name in names {
        let test = format!("{TESTS}/{}Test.java", name.split('_').map(capitalized).collect::<String>());
        let used = HELPERS.iter().filter(|helper| stored(&test).contains(&format!("{helper}.")));
        paths.extend(used.map(|helper| format!("{TESTS}/{helper}.java")));
        paths.insert(test);
    }
    paths
}

fn stored(path: &str) -> &'static str {
    let found = sources(DEFECTS).into_iter().find(|(stored, _)| *stored == path);
    found.expect("invariant: each ticket has a test and a fix").1
}

fn capitalized(word: &str) -> String {
    word[..1].to_uppercase() + &word[1..]
}

/// The version whose sources the fixes change.
pub(crate) const VERSION: &str = "4.3.1";

/// The folder of the changed files.
pub(crate) const FIXED: &str = "fixed";

const TESTS: &str = "src/test/java/org/apache/kafka/raft";

/// The classes that several tests use.
const HELPERS: [&str; 2] = ["Logs", "Quorums"];

const REPRODUCE: &str = "\
## To reproduce

This folder needs only Maven and a JDK from 17 on.

```sh
mvn test            # fails with the released jars of Kafka 4.3.1
mvn test -P4.4.0    # fails with those of 4.4.0
mvn test -Pfixed    # passes with the changed files in `fixed`
```

`fix.patch` has the same changes and the tests, for `git apply` in a checkout of 4.3.1.
If another patch has already added a class that the tests share, leave it out with `--exclude`.
";
