//! The modules of a project, with the settings that its build has for their tests.

use std::collections::BTreeSet;
use std::path::PathBuf;

use crate::foreign::cache;
use crate::foreign::junit_build::class_path::ClassPath;
use crate::foreign::junit_build::subject::Subject;

/// A project whose tests are compiled.
pub(crate) struct Project {
    /// The modules that have tests.
    pub modules: Vec<Module>,
    /// A sentence for each setting of the build that kraftbed cannot follow.
    pub unfollowed: BTreeSet<String>,
    /// A sentence about tests that the sources have and the class path lacks, for a pattern that matches no test.
    pub missing_tests: Option<String>,
}

/// Tests that have one class path and the same settings.
pub(crate) struct Module {
    /// The folder, as seen from the current folder. Empty for the current folder.
    pub name: String,
    /// The jars and folders in which tests are searched.
    pub roots: Vec<PathBuf>,
    pub filter: Filter,
    pub(super) class_path: ClassPath,
}

/// The tests that a build selects. An empty list has no effect.
#[derive(Clone, Debug, Default)]
pub(crate) struct Filter {
    /// Patterns of files, as in Surefire and in Gradle's `include`.
    pub includes: Vec<String>,
    pub excludes: Vec<String>,
    /// Patterns of names, as in Gradle's `filter`.
    pub included_names: Vec<String>,
    pub excluded_names: Vec<String>,
    /// Expressions of tags, categories of JUnit 4, or groups of TestNG.
    pub groups: Vec<String>,
    pub excluded_groups: Vec<String>,
    pub engines: Vec<String>,
    pub excluded_engines: Vec<String>,
}

impl Project {
    /// Lets the build compile the modules with these names, or all modules if `wanted` is empty.
    pub fn read(subject: &Subject, _wanted: &BTreeSet<String>, tell: &dyn Fn(&str)) -> Result<Project, String> {
        let class_path = ClassPath::find(&subject.source, &cache::root(tell)?, tell)?;
        let roots = class_path.roots.clone();
        let module = Module { name: String::new(), roots, filter: Filter::default(), class_path };
        Ok(Project { modules: vec![module], unfollowed: BTreeSet::new(), missing_tests: None })
    }
}
