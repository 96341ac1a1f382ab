//! Compiles the adapter against a project's JUnit, and lets the JVM kit rewrite the whole class path.
//!
//! The rewritten classes can take hundreds of megabytes, and change with each edit. So the cache keeps only the latest build
//! of each class path.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use tempfile::{NamedTempFile, TempDir};

use crate::adapters::build::junit::class_path::{ClassPath, has_tests};
use crate::adapters::build::junit::project::Module;
use crate::adapters::build::junit::subject::{Source, Subject};
use crate::adapters::build::kafka::instrumented::{Code, Instrumented};
use crate::adapters::build::kafka::layout;
use crate::adapters::build::kafka::maven::Request;
use crate::adapters::build::kafka::patch::Patch;
use crate::adapters::build::kafka::server::{self, Kit};
use crate::adapters::build::source_files::sources;
use crate::adapters::build::{cache, java, tool};
use crate::adapters::coverage::selection::Selection;
use crate::adapters::coverage::{jacoco, session};
use crate::adapters::name::{KafkaPart, Origin};
use crate::adapters::shipped::Shipped;
use crate::outcome::coverage::Coverage;
use crate::progress::Task;
use crate::text::plain;

/// Tests that are ready to run.
pub(crate) struct Program {
    /// For a shell. Options for the JVM may follow.
    pub command: String,
    /// The jars and folders in which tests are searched.
    pub roots: Vec<PathBuf>,
    counters: Option<(Instrumented, TempDir)>,
}

impl Program {
    /// Builds it if necessary. `coverage` has the values of `--coverage`, and `tell` is called before each slow step.
    pub fn build(
        subject: &Subject,
        module: &Module,
        coverage: Option<&[String]>,
        tell: &dyn Fn(&str),
    ) -> Result<Program, String> {
        let patch = subject.patch.as_deref().map(Patch::read).transpose()?;
        let root = cache::root(tell)?;
        let mut class_path = module.class_path.clone();
        class_path.complete_junit(&|what, jars| match &module.build {
            Some(build) => build.fetch(what, jars, &root, tell),
            None => Request::single_jars(what, jars).jars(&root, tell),
        })?;
        let kit = Kit::find(&root, tell)?;
        let adapter = compile_adapter(&kit, &class_path, &root, tell)?;
        let patch = patch.map(|patch| patch.find_or_build(&class_path.entries, &root, tell)).transpose()?;
        let counters = coverage.map(|asked| count(subject, module, patch.clone(), asked, tell)).transpose()?;
        let names = class_path.entries.iter().map(|entry| entry.as_os_str().as_bytes());
        let choices = subject.patch.iter().chain(&subject.delayed_jars).map(String::as_bytes);
        let name = format!("junit-{}", cache::hash(names.chain(choices)));
        let folder = counters.as_ref().map_or(root.join(name), |(_, temporary)| temporary.path().join("core"));
        let counting = counters.iter().map(|(built, _)| built.counting.clone());
        let (mut own, packages) = match subject.source {
            Source::Kafka(_) => (Vec::new(), server::PACKAGES),
            Source::Build | Source::ClassPath(_) => (class_path.folders(), ""),
        };
        own.extend(subject.delayed_jars.iter().flat_map(|text| class_path.jars_with(text)).cloned());
        let entries = Vec::from_iter(
            [adapter].into_iter().chain(counting).chain(patch.clone()).chain(class_path.entries.clone()),
        );
        Rewrite { main: MAIN, entries, own, packages }.write(&kit, &folder, tell)?;
        let mut command = format!("exec sh {}", word(&write_script(module, &folder)?)) + &options(subject, &class_path);
        if let Some((built, temporary)) = &counters {
            let file = format!("{}/$$", word(&temporary.path().join(COUNTERS)));
            command = format!("{command} {} {}", built.options_of_kit()?, Instrumented::options_of_file(&file));
        }
        Ok(Program { command, roots: module.roots.iter().cloned().chain(patch).collect(), counters })
    }

    /// Writes the reports to this folder, after all JVMs have ended; `None` without `--coverage`.
    pub fn coverage(&self, folder: &Path) -> Result<Option<Coverage>, String> {
        let Some((built, temporary)) = &self.counters else { return Ok(None) };
        let is_written = |file: &PathBuf| fs::metadata(file).is_ok_and(|it| it.len() > 0);
        let (written, lost): (Vec<_>, _) =
            layout::paths_in(&temporary.path().join(COUNTERS)).into_iter().partition(is_written);
        let found = Coverage { lost_processes: lost.len(), ..jacoco::report(built, &written, folder)? };
        Ok(Some(session::summed("the tests", found, &folder.join(jacoco::PROFILE))))
    }
}

/// Two modules can share the core in this folder, and differ in their settings. Another command may be reading the script.
fn write_script(module: &Module, folder: &Path) -> Result<PathBuf, String> {
    let text = module.jvm.script(&folder.join("core"));
    let script = folder.join(format!("start-{}", cache::hash([&text])));
    let private = NamedTempFile::new_in(folder).map_err(tool::at(folder))?;
    tool::write(private.path(), text)?;
    private.persist(&script).map_err(|it| tool::at(&script)(it.error))?;
    Ok(script)
}

/// The folder of the adapter's classes. All modules with the same libraries for tests share it.
fn compile_adapter(kit: &Kit, class_path: &ClassPath, root: &Path, tell: &dyn Fn(&str)) -> Result<PathBuf, String> {
    let mut files = ["junit", "native-libraries"].map(sources).concat();
    files.retain(|(path, _)| !path.ends_with("/LogCalls.java") || class_path.jar("slf4j-api").is_some());
    let is_used = |entry: &&PathBuf| OF_ADAPTER.iter().any(|name| layout::file_name(entry).contains(name));
    let used = ClassPath { entries: class_path.entries.iter().filter(is_used).cloned().collect() };
    compile(kit, &files, &used, root, "kraftbed needs JUnit 5.5 or later", tell)
}

/// Compiles the Java sources among these files against the user's jars, once, and returns the folder of the classes.
pub(super) fn compile(
    kit: &Kit,
    files: &[(&str, &str)],
    class_path: &ClassPath,
    root: &Path,
    failure: &str,
    tell: &dyn Fn(&str),
) -> Result<PathBuf, String> {
    let files = Vec::from_iter(files.iter().filter(|(path, _)| path.ends_with(".java")));
    let jars = Vec::from_iter(class_path.entries.iter().filter(|entry| entry.is_file()).cloned());
    let names = BTreeSet::from_iter(jars.iter().map(|jar| layout::file_name(jar)));
    let recipe =
        format!("junit-adapter-{}", cache::hash(files.iter().map(|it| it.1).chain(names).chain([&*kit.built])));
    let compile = |place: &Path| {
        let _task = Task::announced("building the adapter for these libraries, once", tell);
        files.iter().try_for_each(|(path, text)| tool::write(&place.join(path), text))?;
        let mut javac = kit.javac(&jars);
        javac.current_dir(place).args(["-d", "classes"]).args(files.iter().map(|(path, _)| path));
        tool::run(&mut javac, "JDK 25", || failure.to_owned())
    };
    let found = cache::whole_folders(root, &recipe).next();
    Ok(found.map_or_else(|| cache::add(root, &recipe, compile), Ok)?.join("classes"))
}

fn count(
    subject: &Subject,
    module: &Module,
    patch: Option<PathBuf>,
    asked: &[String],
    tell: &dyn Fn(&str),
) -> Result<(Instrumented, TempDir), String> {
    let temporary = TempDir::with_prefix("kraftbed-coverage-").map_err(|error| error.to_string())?;
    fs::create_dir(temporary.path().join(COUNTERS)).map_err(tool::at(temporary.path()))?;
    // The sources are searched in this folder and in the folders directly below it.
    let sources = module.name.rsplit_once('/').map_or(".", |(parent, _)| parent);
    let (origin, shipped) = match &subject.source {
        Source::Kafka(origin) => (Origin::of(origin), Shipped::find(KafkaPart::Server.name()).map(|it| &it.measured)),
        Source::Build | Source::ClassPath(_) => (Origin::Folder(sources), None),
    };
    let is_measured =
        |entry: &&PathBuf| !has_tests(entry) && (entry.is_dir() || shipped.is_some() || !asked.is_empty());
    let libraries = Vec::from_iter(module.class_path.entries.iter().filter(is_measured).cloned());
    let code = Code { libraries: &libraries, origin, patch: subject.patch.as_deref().zip(patch) };
    Ok((Instrumented::count(code, &Selection { shipped, asked: asked.to_vec() }, temporary.path(), tell)?, temporary))
}

/// The classes that the kit rewrites into a core.
pub(super) struct Rewrite {
    pub main: &'static str,
    pub entries: Vec<PathBuf>,
    /// The folders of the project's own classes, and the jars that count as such.
    pub own: Vec<PathBuf>,
    /// Those in which threads switch; empty for all.
    pub packages: &'static str,
}

impl Rewrite {
    /// Does nothing if the folder has the build of these entries.
    pub fn write(self, kit: &Kit, folder: &Path, tell: &dyn Fn(&str)) -> Result<(), String> {
        let _lock = cache::lock(folder).map_err(tool::at(folder))?;
        let stamp = cache::stamp(&self.entries).map_err(|error| format!("the class path cannot be read: {error}"))?;
        if fs::read_to_string(folder.join(STAMP)).is_ok_and(|last| last == stamp) {
            return Ok(());
        }
        let _task = Task::announced("rewriting the classes for the simulator", tell);
        let mut build = kit.rewrite(self.main, &self.entries, folder);
        build.args(["--packages", self.packages, "--tests"]).arg(java::class_path(self.own));
        tool::write(&folder.join(STAMP), "")?;
        tool::run(&mut build, "a shell", || "the JVM kit cannot rewrite the classes".to_owned())?;
        tool::write(&folder.join(STAMP), stamp)
    }
}

/// The options of the JVM, each behind a space. The user's come last, and so override the others.
fn options(subject: &Subject, class_path: &ClassPath) -> String {
    // Mockito cannot attach its agent by itself here, and its older releases do not know JDK 25.
    let agent = |jar: &PathBuf| format!(" -javaagent:{}", word(jar));
    let agent = class_path.jar("byte-buddy-agent").map(agent).unwrap_or_default();
    let given: String = subject.jvm_options.iter().map(|option| format!(" {}", plain::word(option))).collect();
    format!(" -Dnet.bytebuddy.experimental=true -Dkraftbed.date={}{agent}{given}", subject.date())
}

fn word(path: &Path) -> String {
    plain::word(path.as_os_str().as_bytes())
}

const MAIN: &str = "kraftbed.junit.Adapter";

/// Parts of the names of the jars that the adapter is compiled against.
const OF_ADAPTER: [&str; 4] = ["junit", "opentest4j", "testng", "slf4j-api"];

/// The folder with a file of counters for each JVM.
const COUNTERS: &str = "counters";

const STAMP: &str = "stamp.txt";
