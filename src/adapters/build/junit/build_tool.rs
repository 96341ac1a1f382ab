//! Calls the Maven or the Gradle of a project, by the project's wrapper and with the project's settings.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use tempfile::TempDir;

use crate::adapters::build::junit::description::Description;
use crate::adapters::build::junit::reactor::{self, POM, Reactor};
use crate::adapters::build::junit::scripts;
use crate::adapters::build::kafka::maven::{self, Request};
use crate::adapters::build::tool;
use crate::progress::Task;
use crate::text::plain;

/// The build of the current folder.
pub(super) struct BuildTool {
    kind: Kind,
    /// The current folder.
    pub folder: PathBuf,
    /// The top folder of the whole build.
    pub top: PathBuf,
    /// The values of `--build-option`.
    pub options: Vec<String>,
    /// The shell and the wrapper, if the project has a wrapper that works.
    wrapper: OnceLock<Option<(&'static str, PathBuf)>>,
}

enum Kind {
    Maven(Vec<Reactor>),
    Gradle,
}

impl BuildTool {
    /// Maven wins if the folder has both builds.
    pub fn find(folder: PathBuf, options: &[String]) -> Result<BuildTool, String> {
        let has = |folder: &Path, name| ["", ".kts"].iter().any(|end| folder.join(format!("{name}{end}")).is_file());
        let (top, kind) = if folder.join(POM).is_file() {
            let reactors = reactor::around(&folder);
            (reactors[0].top.clone(), Kind::Maven(reactors))
        } else {
            let top = folder.ancestors().find(|it| has(it, "settings.gradle"));
            (top.or(has(&folder, "build.gradle").then_some(&*folder)).ok_or(NO_BUILD)?.to_owned(), Kind::Gradle)
        };
        Ok(BuildTool { kind, folder, top, options: options.to_vec(), wrapper: OnceLock::new() })
    }

    /// Compiles the tests of the modules in these relative folders, and writes their [`Description`] to `answer`.
    pub fn describe(&self, modules: &[&str], answer: &Path, cache: &Path, tell: &dyn Fn(&str)) -> Result<(), String> {
        let script = match self.kind {
            Kind::Maven(_) => scripts::extension(|libraries| self.fetch_with_maven(libraries, cache, tell), cache)?,
            Kind::Gradle => scripts::folder(cache)?.join("tests.gradle"),
        };
        let _task = Task::announced(&format!("compiling the tests with {}", self.name()), tell);
        let run = |command: &mut Command| {
            let _ = fs::remove_file(answer);
            command.env("KRAFTBED_FOLDER", &self.folder).env("KRAFTBED_MODULES", modules.join("\n"));
            command.env(ANSWER, answer).args(&self.options);
            tool::run(command, self.name(), || format!("{} cannot compile the tests", self.name()))
        };
        let Kind::Maven(reactors) = &self.kind else { return run(&mut self.gradle(&script, tell)) };
        for Reactor { top, profiles } in reactors {
            let run_until = |phase| {
                let mut maven = self.command(tell);
                maven.current_dir(top).arg(format!("-Dmaven.ext.class.path={}", script.display()));
                maven.args(WITHOUT_BUILD_CACHES).args(profiles.iter().map(|id| format!("-P{id}")));
                let has_phase = self.options.iter().any(|option| LATER_PHASES.contains(&&**option));
                run(maven.args((!has_phase).then_some(phase)))
            };
            let built = run_until("test");
            let Ok(Description { modules: found, .. }) = Description::read(answer) else { return built };
            let is_found = |name: &&str| self.folder.join(name).canonicalize().is_ok_and(|it| found.contains(&it));
            return match built {
                _ if !is_found(&"") => continue,
                // The caller names the modules that exist.
                _ if !modules.iter().any(is_found) => Ok(()),
                // A module may need the jar of another module, such as a jar with shaded libraries.
                Err(error) if found.len() > 1 => run_until("package").map_err(|_| error),
                built => built,
            };
        }
        Ok(())
    }

    /// Jars without their dependencies, each by its group, artifact, version and classifier.
    pub fn fetch(
        &self,
        what: &str,
        jars: &[[&str; 4]],
        cache: &Path,
        tell: &dyn Fn(&str),
    ) -> Result<Vec<PathBuf>, String> {
        let request = Request::single_jars(what, jars);
        let Kind::Gradle = self.kind else { return self.fetch_with_maven(&request, cache, tell) };
        let names = Vec::from_iter(jars.iter().map(|jar| jar.join(":").trim_end_matches(':').to_owned()));
        let ask = |list: &Path| {
            let mut gradle = self.gradle(&scripts::folder(cache)?.join("jars.gradle"), tell);
            gradle.env("KRAFTBED_JARS", names.join(" ")).env(ANSWER, list).args(self.settings());
            tool::run(&mut gradle, self.name(), || format!("Gradle cannot fetch {what}"))
        };
        // A build may have no repository, or a fixed list of jars.
        request.jars_from(self.name(), ask, cache, tell).or_else(|error| request.jars(cache, tell).map_err(|_| error))
    }

    fn fetch_with_maven(&self, request: &Request, cache: &Path, tell: &dyn Fn(&str)) -> Result<Vec<PathBuf>, String> {
        let ask = |list: &Path| {
            // Maven looks for the folder `.mvn` above the POM.
            let place = TempDir::with_prefix_in(".kraftbed-", &self.top).map_err(tool::at(&self.top))?;
            let (pom, end) = (place.path().join(POM), reactor::repositories(&self.top) + "</project>");
            tool::write(&pom, request.pom.replace("</project>", &end))?;
            let mut maven = self.command(tell);
            maven.current_dir(&self.top).arg("--file").arg(pom).args(self.settings());
            maven.arg(format!("-Dmdep.outputFile={}", list.display())).arg(maven::GOAL);
            tool::run(&mut maven, self.name(), || format!("Maven cannot fetch {}", request.what))
        };
        request.jars_from(self.name(), ask, cache, tell)
    }

    /// The options that can decide where jars come from. Other options name tasks or modules.
    fn settings(&self) -> impl Iterator<Item = &String> {
        let (with_value, others) = match self.kind {
            Kind::Maven(_) => (["-D", "-P", "-s", "--settings", "-gs", "--global-settings"], ["-o", "--offline"]),
            Kind::Gradle => {
                (["-D", "-P", "-I", "--init-script", "-g", "--gradle-user-home"], ["--no-daemon", "--offline"])
            }
        };
        let earlier = [""].into_iter().chain(self.options.iter().map(String::as_str));
        self.options.iter().zip(earlier).filter_map(move |(option, before)| {
            let is_setting = with_value.iter().any(|name| option.starts_with(name) || before == *name);
            (is_setting || others.contains(&&**option)).then_some(option)
        })
    }

    /// With the configuration cache, a task could not look at the build.
    fn gradle(&self, script: &Path, tell: &dyn Fn(&str)) -> Command {
        let mut gradle = self.command(tell);
        gradle.args(["--no-configuration-cache", "-Dorg.gradle.unsafe.isolated-projects=false"]);
        gradle.args(["--no-configure-on-demand", "--warning-mode=none", "--init-script"]).arg(script).arg(":kraftbed");
        gradle
    }

    fn command(&self, tell: &dyn Fn(&str)) -> Command {
        let (program, mode) = match self.kind {
            Kind::Maven(_) => ("mvn", "--batch-mode"),
            Kind::Gradle => ("gradle", "--console=plain"),
        };
        let wrapper = self.wrapper.get_or_init(|| self.working_wrapper(program, tell)).as_ref();
        let mut command = Command::new(wrapper.map_or(program, |(shell, _)| shell));
        command.args(wrapper.map(|(_, script)| script)).args([mode, "--quiet"]);
        command
    }

    /// A shell runs the wrapper, because a checkout may have lost the execute bit.
    fn working_wrapper(&self, program: &str, tell: &dyn Fn(&str)) -> Option<(&'static str, PathBuf)> {
        let checkout = self.top.ancestors().find(|it| it.join(".git").exists()).unwrap_or(&self.top);
        let folders = self.top.ancestors().take_while(|it| it.starts_with(checkout)).chain([&*self.folder]);
        let script = folders.map(|it| it.join(format!("{program}w"))).find(|it| it.is_file())?;
        let is_bash = fs::read_to_string(&script).is_ok_and(|text| text.lines().take(1).any(|it| it.contains("bash")));
        let shell = if is_bash { "bash" } else { "sh" };
        let _task = Task::begin(format_args!("starting {program}w"));
        let started =
            tool::run(Command::new(shell).current_dir(&self.top).arg(&script).arg("--version"), shell, String::new);
        let Err(error) = started else { return Some((shell, script)) };
        let why = plain::line(error.lines().rfind(|line| !line.starts_with(char::is_whitespace)).unwrap_or_default());
        tell(&format!("{program}w cannot start {}, so kraftbed calls the installed {program}: {why}", self.name()));
        None
    }

    fn name(&self) -> &'static str {
        match self.kind {
            Kind::Maven(_) => "Maven",
            Kind::Gradle => "Gradle",
        }
    }
}

/// The environment variable with the file for a script's answer.
const ANSWER: &str = "KRAFTBED_ANSWER";

/// Such a cache would leave Surefire out, or store the skipped tests as passed.
const WITHOUT_BUILD_CACHES: [&str; 5] = [
    "-Dmaven.build.cache.enabled=false",
    "-Ddevelocity.cache.local.enabled=false",
    "-Ddevelocity.cache.remote.enabled=false",
    "-Dgradle.cache.local.enabled=false",
    "-Dgradle.cache.remote.enabled=false",
];

/// The phases of Maven that include `test`.
const LATER_PHASES: [&str; 5] = ["test", "package", "integration-test", "verify", "install"];

const NO_BUILD: &str = "this folder has no pom.xml and no build.gradle; expected a project of Maven or Gradle, or else \
    --class-path or --kafka";
