//! Copies a build of Kafka into the cache, compiles the adapter against it, and makes the command that runs both.
#![expect(clippy::disallowed_methods, reason = "cores are built from files")]

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};

use crate::adapters::build::java::{NEEDS, class_path, javac};
use crate::adapters::build::kafka::layout::{self, Library};
use crate::adapters::build::kafka::maven::Request;
use crate::adapters::build::kafka::patch::Patch;
use crate::adapters::build::kafka::server::{self, Kit};
use crate::adapters::build::library::order;
use crate::adapters::build::source_files::sources;
use crate::adapters::build::{cache, tool};
use crate::adapters::name::{Kafka, KafkaPart, Origin};
use crate::progress::Task;
use crate::text::plain;

/// A Kafka in the cache.
pub(crate) struct Built {
    /// For a shell.
    pub command: String,
    /// The folder of the patch's classes.
    pub patch: Option<PathBuf>,
    pub libraries: Vec<PathBuf>,
    /// For a whole server: the kit, and the class path that it has rewritten.
    pub(super) rewritten: Option<(Kit, Vec<PathBuf>)>,
}

/// Builds this Kafka if necessary. `tell` is called before each slow step.
pub(crate) fn build(kafka: Kafka<'_>, tell: &dyn Fn(&str)) -> Result<Built, String> {
    if let (KafkaPart::Server, Origin::Version(version)) = (kafka.part, kafka.origin)
        && is_before(version, server::OLDEST)
    {
        return Err(format!("found version {version}; expected {} or a later one", server::OLDEST));
    }
    let patch = kafka.patch.map(Patch::read).transpose()?;
    let root = cache::root(tell)?;
    let kit = (kafka.part == KafkaPart::Server).then(|| Kit::find(&root, tell)).transpose()?;
    let request = |version| Request::kafka(kafka.part, version);
    let libraries = match kafka.origin {
        Origin::Version(version) => request(version).jars(&root, tell)?.into_iter().map(Library::jar).collect(),
        Origin::Folder(folder) => with_own_libraries(layout::libraries(folder)?, &root, tell)?,
    };
    let (folder, copies) = find_or_build(kafka.part, &libraries, &root, tell)?;
    let patch = patch.map(|patch| patch.find_or_build(&copies, &root, tell)).transpose()?;
    let compiler =
        if RUNS.load(Ordering::Relaxed) > quick_runs_max(kafka.part) { " -XX:TieredStopAtLevel=4" } else { "" };
    if let Some(kit) = kit {
        let class_path = Vec::from_iter([folder.join(CLASSES)].iter().chain(&patch).chain(&copies).cloned());
        let command = kit.find_or_build(&class_path, tell)? + compiler;
        return Ok(Built { command, patch, libraries: copies, rewritten: Some((kit, class_path)) });
    }
    let word = |path: &Path| plain::word(path.as_os_str().as_bytes());
    // Paths from the adapter's folder keep the command short.
    let from_folder = |path: &PathBuf| Path::new("..").join(path.strip_prefix(&root).unwrap_or(path));
    let entries = [PathBuf::from(CLASSES)].into_iter().chain(patch.iter().chain(&copies).map(from_folder));
    let class_path = plain::word(class_path(entries).as_bytes());
    let command = format!("cd {} && {JAVA}{compiler} -cp {class_path} {MAIN}", word(&folder));
    Ok(Built { command, patch, libraries: copies, rewritten: None })
}

pub(super) fn is_before(version: &str, other: &str) -> bool {
    order(version) < order(other)
}

/// Chooses the JVM's compiler for the commands that are made from here on, by the runs that each process will make.
pub(crate) fn expect_runs(runs: u64) {
    RUNS.store(runs, Ordering::Relaxed);
}

/// Such a command with one more option for the JVM.
pub(crate) fn with_option(command: &str, option: &str) -> String {
    match command.split_once(JAVA) {
        Some((before, after)) => format!("{before}{JAVA} {option}{after}"),
        None => format!("{command} {option}"),
    }
}

/// Up to about so many runs, a JVM with only its quick compiler needs less time.
fn quick_runs_max(part: KafkaPart) -> u64 {
    match part {
        KafkaPart::RaftClient => 600,
        KafkaPart::Server => 40,
    }
}

/// Kafka has no ASM, and a later version may have another SLF4J. The adapter's libraries stand first.
fn with_own_libraries(kafkas: Vec<Library>, root: &Path, tell: &dyn Fn(&str)) -> Result<Vec<Library>, String> {
    let has = |beginning: &str| kafkas.iter().any(|library| library.name.starts_with(beginning));
    if ["asm-9.", "asm-commons-9.", "slf4j-api-1.7."].into_iter().all(has) {
        return Ok(kafkas);
    }
    let own: Vec<Library> = Request::own_libraries().jars(root, tell)?.into_iter().map(Library::jar).collect();
    let others: Vec<Library> = kafkas.into_iter().filter(|it| own.iter().all(|own| own.name != it.name)).collect();
    Ok(own.into_iter().chain(others).collect())
}

/// The folder of the adapter, and the copies of the libraries.
fn find_or_build(
    part: KafkaPart,
    libraries: &[Library],
    root: &Path,
    tell: &dyn Fn(&str),
) -> Result<(PathBuf, Vec<PathBuf>), String> {
    let sources = match part {
        KafkaPart::RaftClient => ["kafka", "jvm-kit/protocol"].map(sources).concat(),
        KafkaPart::Server => server::adapter_sources(),
    };
    let origins: Vec<&PathBuf> = libraries.iter().flat_map(|library| &library.parts).collect();
    let stamp = cache::stamp(&origins).map_err(|error| format!("its libraries cannot be read: {error}"))?;
    let texts = sources.iter().flat_map(|&(path, text)| [path, text]);
    let recipe = format!("{}-{}", part.name(), cache::hash(texts.chain([stamp.as_str()])));
    let with_copies = |folder: PathBuf| {
        let listed = fs::read_to_string(folder.join(COPIES)).ok()?;
        let copies: Vec<PathBuf> = listed.lines().map(|copy| root.join(copy)).collect();
        copies.iter().all(|copy| copy.parent().is_some_and(cache::is_whole)).then_some((folder, copies))
    };
    if let Some(found) = cache::whole_folders(root, &recipe).find_map(with_copies) {
        return Ok(found);
    }
    let _task = Task::announced(&format!("building the adapter for this Kafka in {}, once", root.display()), tell);
    let copies = libraries.iter().map(|library| copy(library, root)).collect::<Result<Vec<_>, _>>()?;
    let folder = cache::add(root, &recipe, |place| {
        for (path, text) in &sources {
            // The options end with the class path of a build by hand. Our command has its own.
            let text = text.split_once("\n-cp ").filter(|_| *path == "java.args").map_or(*text, |(options, _)| options);
            tool::write(&place.join(path), text)?;
        }
        let line = |copy: &PathBuf| format!("{}\n", copy.strip_prefix(root).unwrap_or(copy).display());
        tool::write(&place.join(COPIES), copies.iter().map(line).collect::<String>())?;
        let mut javac = javac(copies.iter().cloned(), Path::new(CLASSES));
        javac.current_dir(place).args(sources.iter().map(|(path, _)| path).filter(|path| path.ends_with(".java")));
        tool::run(&mut javac, NEEDS, || MISFIT.to_owned()).map_err(|error| with_differences(&error))
    })?;
    Ok((folder, copies))
}

/// Equal libraries share one copy. The file beside it has its hash, which each process would otherwise compute for
/// `hello_ok`.
fn copy(library: &Library, root: &Path) -> Result<PathBuf, String> {
    let (shelf, name) = (root.join(LIBRARIES), &library.name);
    fs::create_dir_all(&shelf).map_err(tool::at(&shelf))?;
    let folder = cache::add(&shelf, name, |place| {
        let mut contents = Vec::new();
        for (path, file) in library.files()? {
            let content = fs::read(&file).map_err(tool::at(&file))?;
            tool::write(&place.join(path), &content)?;
            contents.extend(content);
        }
        tool::write(&place.join(format!("{name}.sha256")), cache::sha256(&contents))
    })?;
    Ok(folder.join(name))
}

/// Adds to the first line of an error the names that javac has missed.
fn with_differences(error: &str) -> String {
    let Some(printed) = error.strip_prefix(MISFIT).and_then(|rest| rest.strip_prefix(":\n")) else {
        return error.to_owned();
    };
    let lines: Vec<&str> = printed.lines().map(str::trim).collect();
    let missed = |pair: &[&str]| {
        let (symbol, location) = (pair[0].strip_prefix("symbol:")?, pair[1].strip_prefix("location:")?);
        // A name that is missing in a class of the adapter follows from a failed import.
        let owner = location.split_whitespace().last().filter(|_| !is_of_adapter(location))?;
        Some(format!("{} in {owner}", symbol.trim()))
    };
    let missed: BTreeSet<String> = lines.windows(2).filter_map(missed).collect();
    let missed: Vec<String> = missed.into_iter().take(DIFFERENCES_MAX).collect();
    let lacks = if missed.is_empty() { String::new() } else { format!(": it has no {}", missed.join(", no ")) };
    format!("{MISFIT}{lacks}; javac says:\n{printed}")
}

fn is_of_adapter(location: &str) -> bool {
    let file = location.trim().strip_prefix("class ").map(|class| format!("/{class}.java"));
    file.is_some_and(|file| sources("kafka").iter().any(|(path, _)| path.ends_with(&file)))
}

/// The runs that each process will make.
static RUNS: AtomicU64 = AtomicU64::new(0);

const MISFIT: &str = "the adapter does not fit this build of Kafka";

const JAVA: &str = "exec java @java.args";

const MAIN: &str = "kraftbed.loader.Launcher";

const CLASSES: &str = "target/classes";

/// The folder in the cache with the copies of all libraries.
const LIBRARIES: &str = "jars";

/// The file in the adapter's folder that lists its copies.
const COPIES: &str = "libraries.txt";

/// The number of missing names in the first line of an error.
const DIFFERENCES_MAX: usize = 5;
