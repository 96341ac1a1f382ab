//! How a build runs its tests. The Maven extension and the Gradle script in `src/kits/junit-builds` write this JSON.
//!
//! Options and environment variables can hold secrets. So they stay in the user's private cache.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde::Deserialize;

use crate::adapters::build::tool;

/// The answer of one call of Maven or Gradle.
#[derive(Deserialize)]
pub(super) struct Description {
    /// The folders of all modules, also of those that were not built.
    pub modules: Vec<PathBuf>,
    /// The folders of sources, and the files of settings. They need not exist.
    pub inputs: Vec<PathBuf>,
    /// The folders that the build writes.
    pub outputs: Vec<PathBuf>,
    pub tasks: Vec<TestTask>,
    /// For a module's folder, sentences about the tests that no task has.
    pub other_tests: BTreeMap<PathBuf, Vec<String>>,
}

/// An execution of Surefire, or a test task of Gradle.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct TestTask {
    /// The folder of its module.
    pub folder: PathBuf,
    /// Empty for the module's usual task.
    pub id: String,
    pub is_skipped: bool,
    pub class_path: Vec<PathBuf>,
    /// The entries in which the build looks for tests.
    pub roots: Vec<PathBuf>,
    pub filter: Filter,
    pub working_folder: PathBuf,
    /// The major version of the JVM that the build would start.
    pub java_version: u32,
    /// Whether the tests would run on the module path.
    pub is_modular: bool,
    /// With the system properties.
    pub jvm_options: Vec<String>,
    /// The changes of the environment. `None` removes a variable.
    pub environment: BTreeMap<String, Option<String>>,
    /// A sentence for each setting that kraftbed cannot follow.
    pub unfollowed: Vec<String>,
}

impl Description {
    /// Fails if the build has not written the file.
    #[expect(clippy::disallowed_methods, reason = "the build answers in a file")]
    pub fn read(file: &Path) -> Result<Description, String> {
        let read = std::fs::read(file).and_then(|bytes| Ok(serde_json::from_slice(&bytes)?));
        read.map_err(|error| format!("the build has not described its tests in {}", tool::at(file)(error)))
    }
}

/// The tests that a build selects. An empty list has no effect.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Filter {
    /// Patterns of files, as in Surefire.
    pub includes: Vec<String>,
    pub excludes: Vec<String>,
    /// The binary names of the classes that Gradle's `include` and `exclude` leave out.
    pub excluded_classes: Vec<String>,
    /// Patterns of names, as in Gradle's `filter`.
    pub included_names: Vec<String>,
    pub excluded_names: Vec<String>,
    /// Expressions of tags, categories of JUnit 4, or groups of TestNG.
    pub groups: Vec<String>,
    pub excluded_groups: Vec<String>,
    pub engines: Vec<String>,
    pub excluded_engines: Vec<String>,
}
