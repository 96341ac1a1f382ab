//! Builds the modules of a project that have selected tests, and finds those tests.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;

use crate::adapters::build::junit::program::Program;
use crate::adapters::build::junit::project::{Module, Project, folder_of};
use crate::adapters::build::junit::subject::Subject;
use crate::cli::junit::arguments::Arguments;
use crate::cli::shared::stdout::remark;
use crate::junit::discovery::{self, Found};
use crate::junit::jvm::Jvm;
use crate::junit::run::{self, Test};
use crate::junit::selection::Selection;
use crate::progress::Task;
use crate::sim::adapter_protocol::CoreError;

/// The tests that a command selects.
pub(super) struct Selected {
    /// By the name of the module.
    pub programs: BTreeMap<String, Program>,
    /// The JVM of the last module is warm.
    pub modules: Vec<(Jvm, Found)>,
    /// A sentence for each setting of the project that kraftbed cannot follow.
    pub unfollowed: BTreeSet<String>,
}

impl Selected {
    /// Also prints the settings that kraftbed cannot follow.
    pub fn find(arguments: &Arguments, subject: &Subject) -> Result<Selected, Box<dyn Error>> {
        let selection = Selection::parse(&arguments.tests)?;
        let Project { modules, unfollowed, missing_tests } = read(subject, &selection.modules())?;
        // A replay reads only the module of its test.
        let is_absent =
            |text: &&String| arguments.seed.is_none() && !modules.iter().any(|module| module.has_jar_with(text));
        if let Some(text) = subject.delayed_jars.iter().find(is_absent) {
            return Err(format!(
                "--delay-in: found \"{text}\"; expected a part of the name of a jar on the tests' class path"
            )
            .into());
        }
        let (mut selected, mut matched) =
            (Selected { programs: [].into(), modules: Vec::new(), unfollowed }, Vec::new());
        let is_wanted = |module: &&Module| subject.patch.is_some() || discovery::may_have_tests(module, &selection);
        for module in modules.iter().filter(is_wanted) {
            selected.modules.last_mut().into_iter().for_each(|(jvm, _)| *jvm = jvm.sibling());
            let program = build(subject, module, arguments.coverage.as_deref())?;
            let (mut jvm, _task) = (Jvm::new(&program.command), Task::begin("looking for tests"));
            let mut found =
                jvm.find(module, &program.roots, &selection, &arguments.tag).map_err(|why| in_module(module, why))?;
            matched.append(&mut found.matched);
            selected.unfollowed.append(&mut found.unfollowed);
            selected.programs.insert(module.name.clone(), program);
            selected.modules.push((jvm, found));
        }
        selected.unfollowed.iter().for_each(remark);
        selected.divide_among_executions();
        if let Some(pattern) = selection.unmatched(&matched).filter(|_| selected.unreadable().next().is_none()) {
            let advice = missing_tests.as_deref().unwrap_or("--list without a pattern names all tests");
            return Err(format!("no test matches \"{pattern}\"; {advice}").into());
        }
        Ok(selected)
    }

    /// A build may divide the tests of one folder among several executions, of which each leaves out the others' tests.
    /// Such a test does not count as left out, and no pattern runs the test with the settings of another execution.
    fn divide_among_executions(&mut self) {
        let key = |test: &Test| (folder_of(&test.module).to_owned(), (test.class.clone(), test.method.clone()));
        let mut of_build = BTreeSet::new();
        for (_, Found { tests, forced, .. }) in &self.modules {
            of_build.extend(tests.iter().map(key).filter(|(_, name)| !forced.contains(name)));
        }
        for (_, Found { tests, forced, .. }) in &mut self.modules {
            tests.retain(|test| !(forced.contains(&key(test).1) && of_build.contains(&key(test))));
        }
        let mut running = BTreeSet::new();
        for Test { module, class, method, .. } in self.tests() {
            let siblings = self.programs.keys().filter(|it| *it != module && folder_of(it) == folder_of(module));
            running.extend(siblings.map(|sibling| run::in_module(sibling, &format!("{class}#{method}"))));
        }
        self.modules.iter_mut().for_each(|(_, found)| found.left_out.retain(|name, _| !running.contains(name)));
    }

    /// The tests of all modules.
    pub fn tests(&self) -> impl Iterator<Item = &Test> {
        self.modules.iter().flat_map(|(_, found)| &found.tests)
    }

    /// The classes that cannot be loaded, each with its error.
    pub fn unreadable(&self) -> impl Iterator<Item = (&String, &String)> {
        self.modules.iter().flat_map(|(_, found)| &found.unreadable)
    }

    /// The tests that the build leaves out, each with the reason.
    pub fn left_out(&self) -> impl Iterator<Item = (&String, &String)> {
        self.modules.iter().flat_map(|(_, found)| &found.left_out)
    }
}

/// Builds the module of a stored test.
pub(super) fn program_of(subject: &Subject, test: &Test) -> Result<Program, CoreError> {
    let modules = read(subject, &[test.module.clone()].into())?.modules;
    let missing =
        || format!("this folder has no module with {}; expected the folder in which the sweep has run", test.name());
    build(
        subject,
        modules.iter().find(|it| it.name == test.module).ok_or_else(missing).map_err(CoreError::Silent)?,
        None,
    )
}

/// An error may have the lines of a compiler.
fn read(subject: &Subject, wanted: &BTreeSet<String>) -> Result<Project, CoreError> {
    Project::read(subject, wanted, &|line| remark(line)).map_err(CoreError::Silent)
}

fn build(subject: &Subject, module: &Module, coverage: Option<&[String]>) -> Result<Program, CoreError> {
    Program::build(subject, module, coverage, &|line| remark(line)).map_err(|why| in_module(module, why))
}

fn in_module(Module { name, .. }: &Module, why: String) -> CoreError {
    let advice = || format!("the module {name} cannot run; the pattern '!{name}:' leaves the module out\n{why}");
    CoreError::Silent(if name.is_empty() { why.clone() } else { advice() })
}
