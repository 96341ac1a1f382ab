//! Writes the report of a defect in Kafka as a folder that needs only Maven: the ticket's text, a test that fails, and the fix.
//!
//! The parts are in `src/cores/kafka/defects`. The fix is applied to Kafka's sources, which Maven fetches.

use std::path::Path;

use crate::foreign::built_in::{DEFECTS, sources};
use crate::foreign::kafka_build::maven::Request;
use crate::foreign::kafka_build::{edits, layout, source};
use crate::foreign::tool;
use crate::plain;

/// The names of the defects that have a ticket, sorted.
pub(crate) fn names() -> Vec<&'static str> {
    sources(DEFECTS).into_iter().filter_map(|(path, _)| path.strip_prefix("tickets/")?.strip_suffix(".md")).collect()
}

/// Writes the folder for some of those defects. It must be empty or missing.
pub(crate) fn write(names: &[&str], folder: &Path, tell: &dyn Fn(&str)) -> Result<(), String> {
    if folder.is_file() || (folder.is_dir() && !layout::files_below(folder)?.is_empty()) {
        let found = if folder.is_file() { "is a file" } else { "has files already" };
        return Err(format!("{} {found}; expected a new or empty folder", plain::line(folder.display())));
    }
    let mut files = fixed_files(names, tell)?;
    files.push(("pom.xml".to_owned(), stored("pom.xml").to_owned()));
    let mut ticket = String::new();
    for name in names {
        let test = format!("{TESTS}/{}Test.java", name.split('_').map(capitalized).collect::<String>());
        for helper in HELPERS.iter().filter(|helper| stored(&test).contains(&format!("{helper}."))) {
            let path = format!("{TESTS}/{helper}.java");
            files.push((path.clone(), stored(&path).to_owned()));
        }
        files.push((test.clone(), stored(&test).to_owned()));
        ticket += &format!("{}\n", stored(&format!("tickets/{name}.md")));
    }
    files.push(("ticket.md".to_owned(), ticket + REPRODUCE));
    files.into_iter().try_for_each(|(path, text)| tool::write(&folder.join(path), text))
}

/// Path and text of the patch, and of each file of Kafka that it changes.
fn fixed_files(names: &[&str], tell: &dyn Fn(&str)) -> Result<Vec<(String, String)>, String> {
    let (mut files, mut patch) = (Vec::new(), String::new());
    for (path, edits) in edits::parse(names.iter().map(|name| stored(&format!("fixes/{name}.edits")))) {
        let (module, class) = path.split_once("/src/main/java/").expect("invariant: a fix changes Java of a module");
        let original = source::read(&Request::sources(&format!("kafka-{module}"), VERSION), class, tell)?;
        let original = original.ok_or_else(|| format!("the sources of Kafka {VERSION} lack {path}"))?;
        let original = String::from_utf8_lossy(&original);
        patch += &edits.diff(path, &original);
        files.push((format!("{FIXED}/{class}"), edits.apply(&original)));
    }
    files.push(("fix.patch".to_owned(), patch));
    Ok(files)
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

`fix.patch` has the same changes, for `git apply` in a checkout of 4.3.1.
";
