//! Gives JaCoCo's counters to the classes of Kafka or of a project with tests, and collects their sources.
//!
//! JaCoCo knows a class by a checksum, and the adapter rewrites some classes when it loads them. So the counters are
//! added before the start, and not by JaCoCo's agent. They then fit Kafka's own jars.
#![expect(clippy::disallowed_methods, reason = "classes and sources are files")]

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::adapters::build::kafka::jar::top_level;
use crate::adapters::build::kafka::maven::Request;
use crate::adapters::build::kafka::patch::Patch;
use crate::adapters::build::kafka::{adapter, jar, layout};
use crate::adapters::build::{cache, java, tool};
use crate::adapters::coverage::selection::Selection;
use crate::adapters::name::{self, Kafka, Origin};
use crate::progress::Task;
use crate::text::plain;

/// Classes with counters.
pub(crate) struct Instrumented {
    runtime: PathBuf,
    jacoco: PathBuf,
    /// The folder of the measured classes, with counters.
    pub counting: PathBuf,
    /// The folder of the measured classes, without counters.
    pub classes: PathBuf,
    pub sources: PathBuf,
    /// By the path of the source.
    pub patched: BTreeMap<String, Patched>,
    pub left_out: Vec<String>,
}

/// The code to measure.
pub(crate) struct Code<'a> {
    pub libraries: &'a [PathBuf],
    /// Where its sources are.
    pub origin: Origin<'a>,
    /// The folder of a patch, and that of its classes.
    pub patch: Option<(&'a str, PathBuf)>,
}

/// A file of a patch.
pub(crate) struct Patched {
    /// For messages.
    pub file: String,
    /// `None` for a compiled class.
    pub source: Option<String>,
    /// Kafka's source, if it can be found.
    pub original: Option<String>,
}

/// Contents by path.
type Files = BTreeMap<String, Vec<u8>>;

impl Instrumented {
    /// Writes its files below `folder`. Also returns the shell command of this Kafka with counters.
    pub fn build(
        kafka: Kafka<'_>,
        selection: &Selection,
        folder: &Path,
        tell: &dyn Fn(&str),
    ) -> Result<(Instrumented, String), String> {
        let built = adapter::build(kafka, tell)?;
        let code = Code { libraries: &built.libraries, origin: kafka.origin, patch: kafka.patch.zip(built.patch) };
        let counted = Instrumented::count(code, selection, folder, tell)?;
        let (command, options) = if let Some((kit, class_path)) = built.rewritten {
            let _task = Task::announced("rewriting Kafka's classes with counters for the JVM kit", tell);
            let class_path = [vec![counted.counting.clone()], class_path].concat();
            (kit.write_core(&class_path, &folder.join("core"))?, counted.options_of_kit()?)
        } else {
            // The class path stays the same, because results and replay lines name its libraries.
            let (runtime, counting) = (word(&counted.runtime), word(&counted.counting));
            (built.command, format!("-Xbootclasspath/a:{runtime} -Dkraftbed.instrumented={counting}"))
        };
        Ok((counted, adapter::with_option(&command, &options)))
    }

    /// Writes the selected classes below `folder`, with and without counters, and their sources.
    pub fn count(
        code: Code<'_>,
        selection: &Selection,
        folder: &Path,
        tell: &dyn Fn(&str),
    ) -> Result<Instrumented, String> {
        let (typed, patch) = code.patch.unzip();
        let jars = Request::jacoco().jars(&cache::root(tell)?, tell)?;
        let [runtime, jacoco] =
            <[PathBuf; 2]>::try_from(jars).map_err(|_| "Maven has not listed two jars of JaCoCo")?;
        let patch = patch.map_or(Ok(Files::new()), |classes| files_of(&classes, &|_| true))?;
        let patched = BTreeSet::from_iter(patch.keys().map(|path| top_level(path)));
        let is_wanted = |path: &str| {
            let class = top_level(path);
            let is_asked = || LANGUAGES.iter().any(|language| selection.wants(&format!("{class}.{language}")));
            path.ends_with(".class") && (patched.contains(class) || (selection.has_package_of(path) && is_asked()))
        };
        let (mut classes, mut sources) = (Files::new(), Files::new());
        // The first entry of the class path wins.
        for library in code.libraries.iter().rev() {
            let found = files_of(library, &is_wanted)?;
            if !found.is_empty() {
                let originals = sources_of(code.origin, library, &found, tell);
                let warn = |_: &String| tell("some sources of Kafka cannot be fetched, so the reports lack them");
                sources.extend(originals.inspect_err(warn).unwrap_or_default());
            }
            classes.extend(found);
        }
        classes.retain(|path, _| !patched.contains(top_level(path)));
        let (helpers, mut classes): (Files, Files) = classes.into_iter().partition(|(it, _)| selection.is_helper(it));
        let patched = typed.map_or(Ok(BTreeMap::new()), |typed| replace_sources(typed, &patch, &mut sources))?;
        classes.extend(patch);
        selection.check(source_paths(&classes).iter())?;
        let instrumented = Instrumented {
            runtime,
            counting: folder.join("counting"),
            jacoco,
            classes: write(folder.join("classes"), &classes)?,
            sources: write(folder.join("sources"), &sources)?,
            patched,
            left_out: Vec::from_iter(source_paths(&helpers)),
        };
        let mut jacoco = instrumented.jacoco("instrument");
        jacoco.arg(&instrumented.classes).arg("--dest").arg(&instrumented.counting);
        tool::run(&mut jacoco, java::NEEDS, || "JaCoCo cannot instrument the classes".to_owned())?;
        Ok(instrumented)
    }

    /// The options for a JVM of the kit whose class path begins with the counting classes.
    pub fn options_of_kit(&self) -> Result<String, String> {
        Ok(format!("-Xbootclasspath/a:{} -Dkraftbed.jacoco={}", word(&self.runtime), offline_class(&self.runtime)?))
    }

    /// The options for a JVM that writes its counters to the file which this shell word names.
    pub fn options_of_file(file: &str) -> String {
        // Without an id, JaCoCo would look up the machine's name.
        format!("-Djacoco-agent.sessionid=$$ -Djacoco-agent.destfile={file}")
    }

    /// A call of JaCoCo's command line.
    pub fn jacoco(&self, command: &str) -> Command {
        let mut java = Command::new("java");
        java.args(["-XX:TieredStopAtLevel=1", "-jar"]).arg(&self.jacoco).arg(command);
        java
    }
}

fn word(path: &Path) -> String {
    plain::word(path.as_os_str().as_bytes())
}

/// The class of JaCoCo's runtime that instrumented classes call. Its package differs from release to release.
fn offline_class(runtime: &Path) -> Result<String, String> {
    let (path, _) = files_of(runtime, &|path| path.ends_with("/Offline.class"))?
        .pop_first()
        .ok_or("JaCoCo lacks its class Offline")?;
    Ok(top_level(&path).replace('/', "."))
}

/// The wanted files of a jar or folder.
fn files_of(library: &Path, is_wanted: &dyn Fn(&str) -> bool) -> Result<Files, String> {
    let read = |file: &Path| fs::read(file).map_err(tool::at(file));
    if library.is_dir() {
        let files = layout::files_below(library)?;
        let paths = files.iter().filter_map(|file| file.strip_prefix(library).ok()?.to_str());
        return paths.filter(|it| is_wanted(it)).map(|it| Ok((it.to_owned(), read(&library.join(it))?))).collect();
    }
    let bytes = read(library)?;
    let entries = jar::entries(&bytes).into_iter().flatten().filter(|it| is_wanted(it.path) && !it.path.contains(".."));
    let files = entries.map(|entry| Some((entry.path.to_owned(), entry.content()?))).collect::<Option<_>>();
    files.ok_or_else(|| format!("{} is damaged", plain::line(library.display())))
}

/// The sources of these classes of one library, from Maven or from the checkout.
fn sources_of(origin: Origin<'_>, library: &Path, classes: &Files, tell: &dyn Fn(&str)) -> Result<Files, String> {
    let paths = source_paths(classes);
    let places = match origin {
        Origin::Version(version) => {
            let jar = library.file_name().unwrap_or_default().to_string_lossy();
            Request::sources(layout::artifact(&jar), version).jars(&cache::root(tell)?, tell)?
        }
        Origin::Folder(typed) => {
            let modules = layout::paths_in(&name::folder(typed)).into_iter().chain([name::folder(typed)]);
            let folders = modules.flat_map(|module| LANGUAGES.map(|language| module.join("src/main").join(language)));
            folders.filter(|sources| sources.is_dir()).collect()
        }
    };
    let found = places.iter().map(|place| files_of(place, &|path| paths.contains(path)));
    Ok(found.collect::<Result<Vec<_>, _>>()?.into_iter().flatten().collect())
}

/// Puts the sources of a patch in the place of Kafka's, and returns both for each of its files.
fn replace_sources(typed: &str, classes: &Files, sources: &mut Files) -> Result<BTreeMap<String, Patched>, String> {
    let (patch, mut patched) = (Patch::read(typed)?, BTreeMap::new());
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    for path in source_paths(classes) {
        let (package, name) = path.rsplit_once('/').unwrap_or(("", &path));
        let declaration = format!("package {}", package.replace('/', "."));
        let is_in_package = |source| text(source).split([';', '\n']).any(|line| line.trim().ends_with(&declaration));
        let own = patch.files.iter().find(|(file, source)| file.ends_with(name) && is_in_package(source));
        let original = sources.remove(&path).as_deref().map(text);
        sources.extend(own.map(|(_, source)| (path.clone(), source.clone())));
        let file = own.map_or(format!("{}.class", top_level(&path)), |(file, _)| file.display().to_string());
        patched.insert(path.clone(), Patched { file, source: own.map(|(_, source)| text(source)), original });
    }
    Ok(patched)
}

fn write(folder: PathBuf, files: &Files) -> Result<PathBuf, String> {
    files.iter().try_for_each(|(path, content)| tool::write(&folder.join(path), content)).map(|()| folder)
}

fn source_paths(classes: &Files) -> BTreeSet<String> {
    classes.iter().map(|(path, class)| jar::source_path(path, class)).collect()
}

/// The extensions of sources, and the names of their folders in a checkout.
const LANGUAGES: [&str; 2] = ["java", "scala"];
