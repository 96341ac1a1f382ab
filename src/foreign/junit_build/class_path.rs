//! Finds the class path of tests: from Maven, from the user, or of Kafka. Adds the parts of JUnit that build tools add.
#![expect(clippy::disallowed_methods, reason = "a class path consists of files")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::foreign::junit_build::subject::Source;
use crate::foreign::kafka_build::maven;
use crate::foreign::kafka_build::{layout, test_jars};
use crate::foreign::name::{self, Origin};
use crate::foreign::{cache, tool};
use crate::plain;
use crate::progress::Task;

/// Folders and jars, by their absolute paths.
#[derive(Clone)]
pub(super) struct ClassPath {
    pub entries: Vec<PathBuf>,
    /// The entries in which tests are searched.
    pub roots: Vec<PathBuf>,
}

impl ClassPath {
    /// Lets Maven compile its project first.
    pub fn find(source: &Source, cache: &Path, tell: &dyn Fn(&str)) -> Result<ClassPath, String> {
        let entries = match source {
            Source::Build => of_maven(cache, tell)?,
            Source::ClassPath(text) => of_user(text)?,
            Source::Kafka(origin) => test_jars::find(Origin::of(origin), cache, tell)?,
        };
        let is_root = |entry: &&PathBuf| has_tests(entry) || entry.is_dir() && matches!(source, Source::ClassPath(_));
        let roots = match Vec::from_iter(entries.iter().filter(is_root).cloned()) {
            _ if *source == Source::Build => entries[..1].to_vec(),
            roots if roots.is_empty() => entries.clone(),
            roots => roots,
        };
        let mut found = ClassPath { entries, roots };
        found.complete_junit(cache, tell)?;
        Ok(found)
    }

    /// The jar of this artifact, in any version.
    pub fn jar(&self, artifact: &str) -> Option<&PathBuf> {
        self.entries.iter().find(|entry| layout::artifact(layout::file_name(entry)) == artifact)
    }

    /// The entries with the project's own classes.
    pub fn folders(&self) -> Vec<PathBuf> {
        self.entries.iter().filter(|entry| entry.is_dir()).cloned().collect()
    }
}

/// Whether Maven or Gradle gives this name to the classes of tests.
pub(super) fn has_tests(entry: &Path) -> bool {
    let name = layout::file_name(entry);
    ["test", "test-classes"].contains(&name) || name.ends_with("-test.jar") || name.ends_with("-tests.jar")
}

/// The classes of the tests come first. A module is built from its topmost parent, together with the modules that it needs.
fn of_maven(cache: &Path, tell: &dyn Fn(&str)) -> Result<Vec<PathBuf>, String> {
    let module = std::env::current_dir().map_err(|error| format!("the current folder cannot be read: {error}"))?;
    if !module.join(POM).is_file() {
        return Err("this folder has no pom.xml; expected a Maven project, or else --class-path or --kafka".to_owned());
    }
    let lists = |parent: &Path, child: &Path| {
        let path = child.strip_prefix(parent).unwrap_or(child).display().to_string();
        fs::read(parent.join(POM)).is_ok_and(|pom| String::from_utf8_lossy(&pom).contains(&format!("{path}</module>")))
    };
    let top = module.ancestors().skip(1).fold(&*module, |top, parent| if lists(parent, top) { parent } else { top });
    // Maven needs seconds to find that nothing has changed. Only a project of one module has so few inputs.
    let list = module.join(LIST);
    let inputs = [POM, "src", CLASSES, TEST_CLASSES, LIST].map(|part| module.join(part));
    let stamp = || cache::stamp(&Vec::from_iter(inputs.iter().filter(|part| part.exists()))).ok();
    let last = cache.join(format!(".maven-project-{}", cache::hash([module.as_os_str().as_encoded_bytes()])));
    if top != module || stamp().is_none_or(|now| fs::read_to_string(&last).ok() != Some(now)) {
        let _task = Task::announced("compiling the tests with Maven", tell);
        let mut maven = Command::new(Some(top.join("mvnw")).filter(|it| it.is_file()).unwrap_or("mvn".into()));
        maven.current_dir(top).args(["--batch-mode", "--quiet", "process-test-classes", maven::GOAL]);
        maven.arg(format!("-Dmdep.outputFile={LIST}"));
        if top != module {
            maven.args(["--also-make", "--projects"]).args(module.strip_prefix(top));
        }
        tool::run(&mut maven, "Maven", || "Maven cannot compile the tests".to_owned())?;
        tool::write(&last, stamp().unwrap_or_default())?;
    }
    if !module.join(TEST_CLASSES).is_dir() {
        return Err(format!(
            "Maven has made no {TEST_CLASSES} here; run kraftbed in the folder of a module with tests"
        ));
    }
    let libraries = fs::read_to_string(&list).map_err(tool::at(&list))?;
    let all = [TEST_CLASSES, CLASSES].into_iter().chain(libraries.trim().split_terminator(':'));
    Ok(all.map(|entry| module.join(entry)).filter(|entry| entry.exists()).collect())
}

pub(super) fn of_user(text: &str) -> Result<Vec<PathBuf>, String> {
    let listed = match text.strip_prefix('@').map(name::folder) {
        Some(file) => fs::read_to_string(&file).map_err(tool::at(&file))?,
        None => text.to_owned(),
    };
    let mut entries = Vec::new();
    for typed in listed.split([':', '\n', '\u{feff}']).map(str::trim).filter(|typed| !typed.is_empty()) {
        let is_jar = |path: &Path| path.extension().is_some_and(|it| it.eq_ignore_ascii_case("jar"));
        let folder_of_jars = typed.strip_suffix('*').map(|folder| format!("{folder}."));
        match name::folder(folder_of_jars.as_deref().unwrap_or(typed)).canonicalize() {
            Ok(folder) if folder_of_jars.is_some() => {
                entries.extend(layout::paths_in(&folder).into_iter().filter(|it| is_jar(it)));
            }
            Ok(file) if typed == text && file.is_file() && !is_jar(&file) => {
                return Err(format!(
                    "{0} is no jar; for a file that lists the class path, write @{0}",
                    plain::line(typed)
                ));
            }
            Ok(entry) => entries.push(entry),
            // Gradle names folders that it has not created.
            Err(_) if folder_of_jars.is_none() && !is_jar(Path::new(typed)) => {}
            Err(error) => return Err(format!("the class path has {}: {error}", plain::line(typed))),
        }
    }
    Ok(entries)
}

const POM: &str = "pom.xml";

const CLASSES: &str = "target/classes";

const TEST_CLASSES: &str = "target/test-classes";

const LIST: &str = "target/kraftbed-class-path.txt";
