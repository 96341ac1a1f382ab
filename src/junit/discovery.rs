//! Finds the tests of a module that the user and the build select.
//!
//! Each leaf that matches the user's patterns and tags becomes a test, or is left out with a reason.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use serde::Deserialize;
use serde_json::json;

use crate::adapters::build::junit::project::Module;
use crate::adapters::processes::limits;
use crate::junit::build_filter::BuildFilter;
use crate::junit::jvm::Jvm;
use crate::junit::leaves::{self, Leaf, Named, Searched};
use crate::junit::matcher::{Matcher, with_enclosing, without_package};
use crate::junit::run::{Test, in_module};
use crate::junit::selection::{Force, Selection, Wish};

/// The result of a search.
#[derive(Default)]
pub(crate) struct Found {
    /// Sorted by name.
    pub tests: Vec<Test>,
    /// The error of each class of tests that cannot be loaded, by the name of the class behind its module.
    pub unreadable: BTreeMap<String, String>,
    /// The reason why the build leaves out each of these tests, by name.
    pub left_out: BTreeMap<String, String>,
    /// The class and the method of each test that the build leaves out, and that a pattern selects nevertheless.
    pub forced: BTreeSet<(String, String)>,
    /// A sentence for each setting of an engine that kraftbed cannot follow.
    pub unfollowed: BTreeSet<String>,
    /// The patterns that have matched a test, for [`Selection::unmatched`].
    pub matched: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Answer {
    classes: Vec<Searched>,
    unfollowed: BTreeSet<String>,
    error: Option<String>,
}

/// All that decides about the tests of one module.
struct Choice<'a> {
    module: &'a str,
    selection: Selection,
    tags: &'a [String],
    build: BuildFilter<'a>,
}

/// False if the names of the module's class files show that the module has no selected test, and so needs no JVM.
pub(crate) fn may_have_tests(module: &Module, selection: &Selection) -> bool {
    let Ok(classes) = module.classes() else { return true };
    let mut own = selection.within(&module.name, &classes);
    let needs_jvm = own.patterns().any(|it| matches!(it.class, Matcher::Regex(..)));
    needs_jvm || classes.iter().any(|class| !own.of_class(class).is_empty())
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
        let classes: Vec<String> = self.ask(&json!({"type": "classes", "roots": roots}))?;
        let (mut selection, mut build) = (selection.within(&module.name, &classes), BuildFilter::new(&module.filter));
        for pattern in selection.patterns().chain(build.patterns()) {
            pattern.learn_classes(&classes, &mut |regex, texts| self.matching(regex, texts))?;
        }
        let wanted = classes.iter().filter(|class| !selection.of_class(class).is_empty());
        let wanted = BTreeSet::from_iter(wanted.flat_map(|class| with_enclosing(class)));
        let wanted = Vec::from_iter(classes.iter().map(String::as_str).filter(|class| wanted.contains(class)));
        let all_tags = [tags, &module.filter.groups, &module.filter.excluded_groups].concat();
        let mut answer = Answer { unfollowed: module.replaced_frameworks(), ..Answer::default() };
        wanted.chunks(CLASSES_AT_ONCE).try_for_each(|classes| self.search(classes, &all_tags, &mut answer))?;

        leaves::drop_products(&mut answer.classes);
        let methods = leaves::methods(&answer.classes);
        for pattern in selection.patterns().chain(build.patterns()) {
            pattern.learn_methods(&methods, &mut |regex, texts| self.matching(regex, texts))?;
        }
        let named = leaves::by_name(&answer.classes, &build);
        named.keys().for_each(|(class, method)| selection.learn_test(class, method));
        let choice = Choice { module: &module.name, selection, tags, build };
        let mut found = Found { unfollowed: answer.unfollowed, ..Found::default() };
        named.iter().for_each(|(name, leaves)| choice.add_tests(name, leaves, &mut found));
        for class in &answer.classes {
            choice.add_error(class, &mut found);
            choice.add_issues(class, &named, &mut found);
        }
        Ok(found)
    }

    /// If the JVM exits or is too slow, each class is searched alone, so that one class cannot hide the others.
    fn search(&mut self, classes: &[&str], tags: &[String], all: &mut Answer) -> Result<(), String> {
        match (self.ask(&json!({"type": "tests", "classes": classes, "tags": tags})), classes) {
            (Ok(Answer { error: Some(error), .. }), _) => return Err(format!("JUnit cannot list the tests: {error}")),
            (Ok(answer), _) => {
                all.classes.extend(answer.classes);
                all.unfollowed.extend(answer.unfollowed);
            }
            (Err(error), _) if limits::is_overdue() => return Err(error),
            (Err(error), &[class]) => {
                all.classes.push(Searched { name: class.to_owned(), error: Some(error), ..Searched::default() });
            }
            (Err(_), _) => classes.chunks(1).try_for_each(|class| self.search(class, tags, all))?,
        }
        Ok(())
    }

    fn matching(&mut self, regex: &str, texts: &[String]) -> Result<Vec<String>, String> {
        let matched: Result<_, String> = self.ask(&json!({"type": "matching", "regex": regex, "texts": texts}))?;
        matched.map_err(|why| format!("%regex[{regex}]: {why}; expected a regular expression of Java"))
    }
}

impl Choice<'_> {
    fn add_tests(&self, (class, method): &(String, String), named: &Named<'_>, found: &mut Found) {
        let wishes = self.selection.of_test(class, method);
        let Some(force) = found.note(&wishes) else { return };
        let all =
            Test { module: self.module.to_owned(), class: class.clone(), method: method.clone(), ..Test::default() };
        let by_files = || {
            let reasons = named.entrances.iter().map(|entrance| self.build.by_file(entrance, Some(method)));
            reasons.reduce(|first, other| other.and(first)).flatten().or(self.build.by_name(class, Some(method)))
        };
        let mut is_forced = by_files().is_some();
        let by_files = (force == Force::FollowsBuild).then(by_files).flatten();
        let mut left_out = None;
        let tests = named.tests(&all, |leaf| {
            let has_tags = self.tags.is_empty() || self.tags.iter().any(|it| leaf.tags.contains(it));
            let reason = by_files.clone().or_else(|| self.reason_against(leaf, force));
            is_forced |= reason.is_none() && self.reason_against(leaf, Force::FollowsBuild).is_some();
            left_out = left_out.take().or(reason.clone().filter(|_| has_tags));
            has_tags && reason.is_none()
        });
        found.forced.extend((is_forced && !tests.is_empty()).then(|| (class.clone(), method.clone())));
        // The build may leave out only some overloads of a method.
        let name = all.name() + if tests.is_empty() { "" } else { "(…)" };
        found.left_out.extend(left_out.map(|reason| (name, reason)));
        found.tests.extend(Test::with_wanted_numbers(&tests, &wishes.iter().map(|it| &it.invocation[..]).collect()));
    }

    fn reason_against(&self, leaf: &Leaf, force: Force) -> Option<String> {
        match force {
            _ if !leaf.passes_filters => Some("a PostDiscoveryFilter of the project excludes the test".to_owned()),
            Force::Always => None,
            _ => self.build.by_engine(leaf).or(self.build.by_tags(leaf).filter(|_| self.tags.is_empty())),
        }
    }

    fn add_error(&self, Searched { name, error, may_be_helper, .. }: &Searched, found: &mut Found) {
        // A helper may need an optional library.
        let Some(error) = error.as_ref().filter(|_| !may_be_helper || is_named_as_test(name)) else { return };
        // A class without a pattern of its own encloses a selected class.
        let force = found.note(&self.selection.of_class(name));
        let reason = self.build.by_file(name, None).or(self.build.by_name(name, None));
        match reason.filter(|_| force == Some(Force::FollowsBuild)) {
            Some(reason) => found.left_out.insert(in_module(self.module, &format!("{name}#*")), reason),
            None => found.unreadable.insert(in_module(self.module, name), error.clone()),
        };
    }

    /// A warning about a method or a class without a leaf says why the engine ignores that method or class.
    fn add_issues(&self, searched: &Searched, named: &BTreeMap<(String, String), Named<'_>>, found: &mut Found) {
        for (name, issue) in searched.issues.iter().filter(|_| searched.error.is_none()) {
            let (class, method) = name.split_once('#').unwrap_or_default();
            let mut of_class = named.range((class.to_owned(), String::new())..).take_while(|(it, _)| it.0 == class);
            if !of_class.any(|(it, _)| method == "*" || it.1 == method)
                && found.note(&self.selection.of_test(class, method)).is_some()
            {
                found.left_out.insert(in_module(self.module, name), issue.clone());
            }
        }
    }
}

impl Found {
    /// Notes that these patterns have matched. `None` if they do not select the test.
    fn note(&mut self, wishes: &[&Wish]) -> Option<Force> {
        self.matched.extend(wishes.iter().map(|it| it.typed.clone()));
        wishes.iter().map(|it| it.force).max().filter(|_| wishes.iter().all(|it| it.force != Force::LeavesOut))
    }
}

/// The usual names of classes with tests.
fn is_named_as_test(class: &str) -> bool {
    ["Test", "Tests", "TestCase", "IT"].iter().any(|end| class.ends_with(end))
        || without_package(class).starts_with("Test") && !class.contains('$')
}

/// So many classes load within the time for one answer.
const CLASSES_AT_ONCE: usize = 200;
