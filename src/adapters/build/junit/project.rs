//! The modules of a project, with the settings that its build has for their tests.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::adapters::build::cache;
use crate::adapters::build::junit::build_tool::BuildTool;
use crate::adapters::build::junit::class_path::{self, ClassPath, has_tests};
use crate::adapters::build::junit::description::{Description, Filter, TestTask};
use crate::adapters::build::junit::jvm_settings::JvmSettings;
use crate::adapters::build::junit::last_build;
use crate::adapters::build::junit::subject::{Source, Subject};
use crate::adapters::build::kafka::{layout, test_jars};
use crate::adapters::name::Origin;
use crate::sort::Sort;
use crate::text::plain;

/// A project whose tests are compiled.
#[derive(Default)]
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
    /// The folder, as seen from the current folder. Empty for the current folder. `@` and an id follow for a further
    /// execution of Surefire, or a further task of Gradle.
    pub name: String,
    /// The jars and folders in which tests are searched.
    pub roots: Vec<PathBuf>,
    pub filter: Filter,
    pub(super) class_path: ClassPath,
    pub(super) jvm: JvmSettings,
    pub(super) build: Option<Arc<BuildTool>>,
}

impl Module {
    /// Whether `--delay-in` with this text names one of its jars.
    pub fn has_jar_with(&self, text: &str) -> bool {
        self.class_path.jars_with(text).next().is_some()
    }
}

impl Project {
    /// Lets the build compile the modules with these names, or all modules if `wanted` is empty.
    pub fn read(subject: &Subject, wanted: &BTreeSet<String>, tell: &dyn Fn(&str)) -> Result<Project, String> {
        let cache = cache::root(tell)?;
        let here = std::env::current_dir().map_err(|error| format!("the current folder cannot be read: {error}"))?;
        match &subject.source {
            Source::Build => Project::of_build(BuildTool::find(here, &subject.build_options)?, wanted, &cache, tell),
            Source::ClassPath(text) => {
                let jvm = JvmSettings::in_folder(&here, here.clone()).with([format!("-Dbasedir={}", here.display())]);
                Ok(Project::of_entries(class_path::of_user(text)?, |entry| has_tests(entry) || entry.is_dir(), jvm))
            }
            Source::Kafka(origin) => {
                let entries = test_jars::find(Origin::of(origin), &cache, tell)?;
                let missing_tests = test_jars::unpublished(Origin::of(origin), &entries);
                let jvm = JvmSettings::default().with(OF_KAFKA.map(|it| format!("--add-opens={it}=ALL-UNNAMED")));
                Ok(Project { missing_tests, ..Project::of_entries(entries, has_tests, jvm) })
            }
        }
    }

    fn of_entries(entries: Vec<PathBuf>, is_root: fn(&Path) -> bool, jvm: JvmSettings) -> Project {
        let roots = Vec::from_iter(entries.iter().filter(|entry| is_root(entry)).cloned());
        let (roots, filter) = (if roots.is_empty() { entries.clone() } else { roots }, Filter::default());
        let module = Module { name: String::new(), roots, filter, class_path: ClassPath { entries }, jvm, build: None };
        Project { modules: vec![module], ..Project::default() }
    }

    fn of_build(
        build: BuildTool,
        wanted: &BTreeSet<String>,
        cache: &Path,
        tell: &dyn Fn(&str),
    ) -> Result<Project, String> {
        let folders = wanted.iter().map(|name| folder_of(name));
        let folders = Vec::from_iter(folders.chain(wanted.is_empty().then_some("")));
        let Description { modules, mut tasks, other_tests, .. } = last_build::describe(&build, &folders, cache, tell)?;
        let known = Vec::from_iter(modules.iter().map(|folder| name_of(folder, "", &build)));
        if let Some(unknown) = folders.iter().find(|folder| !known.iter().any(|it| it == *folder)) {
            let known = Vec::from_iter(known.iter().map(|name| shown(name))).join(", ");
            return Err(format!("{} is no module of the build; expected one of: {known}", shown(unknown)));
        }
        let is_wanted = |name: &str| {
            let mut rests = wanted.iter().filter_map(|it| name.strip_prefix(it));
            wanted.is_empty() || rests.any(|rest| rest.is_empty() || rest.starts_with(['/', '@']))
        };
        let (mut project, build) = (Project::default(), Arc::new(build));
        let others = other_tests.into_iter().filter(|(folder, _)| is_wanted(&name_of(folder, "", &build)));
        project.unfollowed.extend(others.flat_map(|(_, sentences)| sentences));
        tasks.retain(|task| is_wanted(&name_of(&task.folder, &task.id, &build)));
        // The user has asked for just this module.
        if let [task] = &mut tasks[..]
            && task.is_skipped
            && has_classes(task)
        {
            task.is_skipped = false;
            task.unfollowed.push("the build skips these tests, and kraftbed runs them".to_owned());
        }
        tasks.into_iter().try_for_each(|task| project.add(task, &build, cache))?;
        project.modules.sort_stable_by_key(|module| module.name.clone());
        if project.modules.is_empty() {
            let reasons = String::from_iter(project.unfollowed.iter().map(|sentence| format!("; {sentence}")));
            let names = wanted.iter().map(String::as_str).chain(wanted.is_empty().then_some("")).map(shown);
            return Err(format!("the build runs no tests in {}{reasons}", Vec::from_iter(names).join(", ")));
        }
        Ok(project)
    }

    fn add(&mut self, task: TestTask, build: &Arc<BuildTool>, cache: &Path) -> Result<(), String> {
        let name = name_of(&task.folder, &task.id, build);
        let is_framework = |jar: &PathBuf| ["junit", "testng"].iter().any(|it| layout::file_name(jar).contains(it));
        let is_compiled = has_classes(&task);
        // A build may also skip the compiler.
        if task.is_skipped && (is_compiled || task.roots.is_empty() || task.folder.join("src/test").exists()) {
            self.unfollowed.insert(format!("the build skips the tests of {}, and so does kraftbed", shown(&name)));
        } else if is_compiled && !task.class_path.iter().any(is_framework) {
            self.unfollowed.insert(format!("{} has neither JUnit nor TestNG, so its tests do not run", shown(&name)));
        } else if is_compiled {
            // A module can lie beside its aggregator.
            let top = build.top.ancestors().find(|it| task.folder.starts_with(it)).unwrap_or(&build.top);
            let (jvm, unfollowed) = JvmSettings::of_task(&task, top.to_owned(), cache)?;
            self.unfollowed.extend(task.unfollowed.into_iter().chain(unfollowed));
            let [entries, roots] = [task.class_path, task.roots].map(|all| class_path::existing(&all));
            let (class_path, build) = (ClassPath { entries }, Some(Arc::clone(build)));
            self.modules.push(Module { name, roots, filter: task.filter, class_path, jvm, build });
        }
        Ok(())
    }
}

impl Module {
    /// The binary names of the classes in the roots. Unlike a search for tests, this needs no program and no JVM.
    pub fn classes(&self) -> Result<Vec<String>, String> {
        Ok(self.roots.iter().map(|root| class_path::classes_in(root)).collect::<Result<Vec<_>, _>>()?.concat())
    }
}

/// The folder in the name of a module.
pub(crate) fn folder_of(module: &str) -> &str {
    module.rsplit_once('@').map_or(module, |(folder, _)| folder)
}

fn has_classes(task: &TestTask) -> bool {
    task.roots.iter().any(|root| root.exists() && class_path::classes_in(root) != Ok(Vec::new()))
}

fn name_of(folder: &Path, id: &str, build: &BuildTool) -> String {
    let common = folder.iter().zip(&build.folder).take_while(|(own, current)| own == current).count();
    let path =
        PathBuf::from_iter(build.folder.iter().skip(common).map(|_| "..".as_ref()).chain(folder.iter().skip(common)));
    format!("{}{}{id}", path.display(), if id.is_empty() { "" } else { "@" })
}

fn shown(module: &str) -> String {
    if module.is_empty() { "this folder".to_owned() } else { plain::word(module) }
}

/// Kafka's tests reach into these packages by reflection.
const OF_KAFKA: [&str; 3] = ["java.security.jgss/sun.security.krb5", "java.base/java.lang", "java.base/java.util"];
