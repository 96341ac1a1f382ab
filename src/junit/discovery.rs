//! Finds the tests of a module that the user and the build select.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use serde::Deserialize;
use serde_json::json;

use crate::foreign::junit_build::project::Module;
use crate::junit::jvm::Jvm;
use crate::junit::run::Test;
use crate::junit::selection::Selection;

/// The result of a search.
#[derive(Default)]
pub(crate) struct Found {
    /// Sorted by name.
    pub tests: Vec<Test>,
    /// The error of each class of tests that cannot be loaded, by the name of the class behind its module.
    pub unreadable: BTreeMap<String, String>,
    /// The reason why the build leaves out each of these tests, by name.
    pub left_out: BTreeMap<String, String>,
    /// A sentence for each setting of an engine that kraftbed cannot follow.
    pub unfollowed: BTreeSet<String>,
    /// The names of the tests in all classes that were searched, for [`Selection::unmatched`].
    pub names: Vec<String>,
}

#[derive(Deserialize)]
struct Methods {
    methods: Vec<Method>,
    unreadable: BTreeMap<String, String>,
    error: Option<String>,
}

#[derive(Deserialize, PartialEq, Eq, PartialOrd, Ord)]
struct Method {
    class: String,
    name: String,
    is_template: bool,
    id: String,
}

/// False if the names of the module's class files show that the module has no selected test, and so needs no JVM.
pub(crate) fn may_have_tests(_module: &Module, _selection: &Selection) -> bool {
    true
}

impl Jvm {
    /// The selected tests in these jars and folders that match one of JUnit's expressions of tags, if there are any.
    pub fn find(
        &mut self,
        module: &Module,
        roots: &[PathBuf],
        selection: &Selection,
        tags: &[String],
    ) -> Result<Found, String> {
        let roots = Vec::from_iter(roots.iter().map(|root| root.to_string_lossy()));
        let mut classes: Vec<String> = self.ask(&json!({"type": "classes", "roots": roots}))?;
        classes.retain(|class| selection.may_have(class));
        let (mut methods, mut unreadable) = (BTreeSet::new(), BTreeMap::new());
        for classes in classes.chunks(CLASSES_AT_ONCE) {
            let found: Methods = self.ask(&json!({"type": "methods", "classes": classes, "tags": tags}))?;
            found.error.map_or(Ok(()), |error| Err(format!("JUnit cannot list the tests: {error}")))?;
            methods.extend(found.methods);
            // Other classes may need optional libraries.
            unreadable.extend(found.unreadable.into_iter().filter(|(class, _)| is_named_as_test(class)));
        }
        let (methods, mut names, mut tests) = (Vec::from_iter(methods), Vec::new(), Vec::new());
        for overloads in
            methods.chunk_by(|a, b| (&a.class, &a.name, a.is_template) == (&b.class, &b.name, b.is_template))
        {
            let Method { class, name, is_template, .. } = &overloads[0];
            let ids = overloads.iter().map(|method| method.id.clone()).collect();
            let all = Test {
                module: module.name.clone(),
                class: class.clone(),
                method: name.clone(),
                invocation: None,
                ids,
                is_parameterized: *is_template,
            };
            names.push(all.name());
            for invocation in selection.invocations(&all.name()) {
                tests.push(Test { invocation: invocation.filter(|_| *is_template), ..all.clone() });
            }
        }
        tests.dedup_by_key(|test| (test.name(), test.is_parameterized));
        Ok(Found { tests, unreadable, names, ..Found::default() })
    }
}

/// The names that Maven takes for tests.
fn is_named_as_test(class: &str) -> bool {
    ["Test", "Tests", "TestCase", "IT"].iter().any(|end| class.ends_with(end))
        || class.contains(".Test") && !class.contains('$')
}

/// So many classes load within the time for one answer.
const CLASSES_AT_ONCE: usize = 200;
