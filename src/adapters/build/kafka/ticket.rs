//! Writes the report of a defect in Kafka as a folder that needs only Maven: the ticket's text, a test that fails, and the fix.
//!
//! The parts are in the core's folder `defects`. The fix is applied to Kafka's sources, which Maven fetches.

use std::collections::BTreeSet;
use std::path::Path;

use crate::adapters::build::kafka::maven::Request;
use crate::adapters::build::kafka::{edits, layout, source};
use crate::adapters::build::source_files::sources;
use crate::adapters::build::tool;
use crate::adapters::name::KafkaPart;
use crate::text::plain;

/// The defects of one folder.
pub(crate) struct Defects<'a> {
    pub part: KafkaPart,
    /// Each of these findings has a ticket, a test and a fix.
    pub names: Vec<&'a str>,
    /// The release whose sources the fixes change.
    pub version: &'a str,
}

/// Writes the folder, which must be empty or missing.
pub(crate) fn write(defects: &Defects<'_>, folder: &Path, tell: &dyn Fn(&str)) -> Result<(), String> {
    let Defects { part, ref names, version } = *defects;
    if folder.is_file() || (folder.is_dir() && !layout::files_below(folder)?.is_empty()) {
        let found = if folder.is_file() { "is a file" } else { "has files already" };
        return Err(format!("{} {found}; expected a new or empty folder", plain::line(folder.display())));
    }
    let mut files = patched_files(defects, tell)?;
    files.push(("pom.xml".to_owned(), stored(part, "pom.xml").replace(VERSION, version)));
    let texts: Vec<&str> = names.iter().map(|name| stored(part, &format!("tickets/{name}.md"))).collect();
    files.push(("ticket.md".to_owned(), format!("{}\n{}", texts.join("\n"), REPRODUCE.replace(VERSION, version))));
    files.into_iter().try_for_each(|(path, text)| tool::write(&folder.join(path), text))
}

/// Path and text of the patch, and of each file that it changes or adds, except Kafka's own tests.
fn patched_files(defects: &Defects<'_>, tell: &dyn Fn(&str)) -> Result<Vec<(String, String)>, String> {
    let Defects { part, ref names, version } = *defects;
    let (mut files, mut patch) = (Vec::new(), String::new());
    for (path, edits) in edits::parse(names.iter().map(|name| stored(part, &format!("fixes/{name}.edits")))) {
        let Origin { artifact, is_test, class } = Origin::of(path).expect("invariant: a fix changes a module's source");
        let request = if is_test { test_sources(&artifact, version) } else { Request::sources(&artifact, version) };
        let original = source::read(&request, class, tell)?;
        let original = original.ok_or_else(|| format!("the sources of Kafka {version} lack {path}"))?;
        let original = String::from_utf8_lossy(&original);
        patch += &edits.diff(path, &original);
        // Kafka's own tests need its test libraries, which neither the folder's POM nor `--core-patch` has.
        if !is_test {
            files.push((format!("{FIXED}/{class}"), edits.apply(&original)));
        }
    }
    // Kafka's build demands the same licence header in every Java file.
    let header = files.iter().find_map(|(_, text)| Some(text.split_once("*/\n")?.0.to_owned()));
    let header = header.ok_or_else(|| format!("the sources of Kafka {version} lack a licence header"))?;
    for path in test_files(part, names) {
        let text = format!("{header}*/\n{}", stored(part, &path));
        patch += &edits::diff_of_new_file(&format!("{}/{path}", Tests::of(part).module), &text);
        files.push((path, text));
    }
    files.push(("fix.patch".to_owned(), patch));
    Ok(files)
}

/// The place of a file of Kafka's repository in the released jars of sources.
struct Origin<'a> {
    artifact: String,
    is_test: bool,
    /// The path within the jar.
    class: &'a str,
}

impl<'a> Origin<'a> {
    /// The path has the form `MODULE/src/main/LANGUAGE/CLASS`, or `test` in place of `main`.
    fn of(path: &'a str) -> Option<Self> {
        let (module, rest) = path.split_once("/src/")?;
        let artifact = match module {
            "core" => "kafka_2.13".to_owned(),
            "group-coordinator/group-coordinator-api" => "kafka-group-coordinator-api".to_owned(),
            _ => format!("kafka-{}", module.replace('/', "-")),
        };
        Some(Origin { artifact, is_test: rest.starts_with("test/"), class: rest.splitn(3, '/').nth(2)? })
    }
}

fn test_sources(artifact: &str, version: &str) -> Request {
    let what = format!("the sources of the tests of {artifact} {version}");
    Request::single_jars(&what, &[["org.apache.kafka", artifact, version, "test-sources"]])
}

/// The paths of the defects' tests, and of the classes that these use.
fn test_files(part: KafkaPart, names: &[&str]) -> BTreeSet<String> {
    let (folder, files) = (Tests::of(part).folder, sources(&format!("{}/defects", part.name())));
    let test = |name: &&str| name.split('_').map(capitalized).collect::<String>() + "Test";
    let (mut classes, mut paths) = (Vec::from_iter(names.iter().map(test)), BTreeSet::new());
    let path = |class: &str| format!("{folder}/{class}.java");
    let is_helper = |word: &&str| !word.ends_with("Test") && files.iter().any(|file| file.0 == path(word));
    while let Some(class) = classes.pop() {
        if paths.insert(path(&class)) {
            let words = BTreeSet::from_iter(stored(part, &path(&class)).split(|it: char| !it.is_alphanumeric()));
            classes.extend(words.into_iter().filter(is_helper).map(str::to_owned));
        }
    }
    paths
}

/// The place of the tests in Kafka's repository.
struct Tests {
    module: &'static str,
    folder: &'static str,
}

impl Tests {
    fn of(part: KafkaPart) -> Tests {
        let (module, folder) = match part {
            KafkaPart::RaftClient => ("raft", "src/test/java/org/apache/kafka/raft"),
            KafkaPart::Server => ("core", "src/test/java/kafka/server"),
        };
        Tests { module, folder }
    }
}

fn stored(part: KafkaPart, path: &str) -> &'static str {
    let found = sources(&format!("{}/defects", part.name())).into_iter().find(|(stored, _)| *stored == path);
    found.expect("invariant: each ticket has a test and a fix").1
}

fn capitalized(word: &str) -> String {
    word[..1].to_uppercase() + &word[1..]
}

/// The version whose sources the fixes change, except backports.
pub(crate) const VERSION: &str = "4.3.1";

/// The folder of the changed files.
pub(crate) const FIXED: &str = "fixed";

const REPRODUCE: &str = "\
## To reproduce

This folder needs only Maven and a JDK from 17 on.

```sh
mvn test            # fails with the released jars of Kafka 4.3.1
mvn test -P4.4.0    # uses the jars of 4.4.0; the text above says whether that release has the defect
mvn test -Pfixed    # passes with the changed files in `fixed`
```

`fix.patch` has the same changes and the tests, for `git apply` in a checkout of 4.3.1.
It also updates those of Kafka's own tests that expect the old behaviour.
If another patch has already added a class that the tests share, leave it out with `--exclude`.
";
