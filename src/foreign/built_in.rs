//! The cores that come with kraftbed: their sources are in the program, and are built when they are first used.
//!
//! | name | core | needs |
//! |---|---|---|
//! | `toy` | the example of the protocol | Python 3 |
//! | `etcd` | etcd's, `go.etcd.io/raft/v3` | Go |
//! | `kafka:4.3.1`, or `kafka` | Apache Kafka's, of that version | a JDK and Maven |
//!
//! `cache.rs` keeps the builds. A process checks a build once, before it first starts the core.
#![expect(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "cores are built from files, by one thread at a time"
)]

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::io::ErrorKind;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, PoisonError};

use crate::foreign::cache;
use crate::plain;
use crate::sim::foreign::CoreError;
use crate::sim::foreign::core::split_settings;

pub use crate::compat::foreign::built_in::*;

/// Their names.
pub const BUILT_IN: &str = "toy, etcd and kafka:VERSION";

/// One of these cores.
struct BuiltIn {
    /// Its folder among the sources.
    folder: &'static str,
    /// The beginning of its folder's name in the cache.
    name: String,
    /// The program that builds it, with its arguments; none where nothing is built.
    build: Vec<String>,
    /// The environment variables, and the files in the user's home, that tell this program where libraries come from.
    settings: (&'static [&'static str], &'static [&'static str]),
    /// The programs that must be installed.
    needs: &'static str,
    /// The command that runs it, in its folder.
    run: &'static str,
}

/// The command of a core that comes with kraftbed, which is built if necessary. Any other text is a command already.
/// `tell` is called before something is built.
pub fn command(core: &str, tell: &dyn Fn(&str)) -> Result<String, CoreError> {
    let Some(built_in) = BuiltIn::find(core) else { return Ok(core.to_owned()) };
    let mut folders = FOLDERS.lock().unwrap_or_else(PoisonError::into_inner);
    let folder = match folders.entry(core.to_owned()) {
        Entry::Occupied(known) => known.into_mut(),
        Entry::Vacant(new) => {
            let cannot = |why| CoreError::Silent(format!("the core {core} cannot be built: {why}"));
            new.insert(built_in.find_or_build(core, tell).map_err(cannot)?)
        }
    };
    Ok(format!("cd {} && exec {}", plain::word(folder.as_os_str().as_bytes()), built_in.run))
}

/// Whether this core is a shell command, and not the name of one that comes with kraftbed.
pub(crate) fn is_command(core: &str) -> bool {
    BuiltIn::find(split_settings(core).0).is_none()
}

/// The programs that a core needs, in words; `None` unless it comes with kraftbed.
pub(crate) fn needs(core: &str) -> Option<&'static str> {
    BuiltIn::find(core).map(|built_in| built_in.needs)
}

/// The Go module that the core `etcd` is built with, and its version.
pub(crate) fn etcd_library() -> &'static str {
    const MODULE: &str = "go.etcd.io/raft/v3";
    let lines = SOURCES.iter().filter(|(path, _)| *path == "etcd/go.mod").flat_map(|(_, text)| text.lines());
    lines.map(str::trim).find(|line| line.starts_with(MODULE)).unwrap_or(MODULE)
}

/// `kafka` with the version that it stands for. Any other text stays as it is.
pub fn with_version(core: &str) -> String {
    if core == "kafka" { format!("{core}:{KAFKA}") } else { core.to_owned() }
}

impl BuiltIn {
    fn find(core: &str) -> Option<BuiltIn> {
        let words = |line: &str| line.split(' ').filter(|word| !word.is_empty()).map(str::to_owned).collect();
        let (name, version) = core.split_once(':').unwrap_or((core, KAFKA));
        let is_version = version.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-".contains(&byte));
        match (name, core) {
            (_, "toy") => Some(BuiltIn {
                folder: "toy",
                name: "toy".to_owned(),
                build: Vec::new(),
                settings: (&[], &[]),
                needs: "Python 3",
                run: "python3 toy.py",
            }),
            (_, "etcd") => Some(BuiltIn {
                folder: "etcd",
                name: "etcd".to_owned(),
                build: words("go build -o core ."),
                settings: (&["GOFLAGS"], &[]),
                needs: "Go",
                run: "./core",
            }),
            ("kafka", _) if is_version => Some(BuiltIn {
                folder: "kafka",
                name: format!("kafka-{version}"),
                build: words(&format!("mvn --batch-mode --quiet --update-snapshots -Dkafka={version} package")),
                settings: (&["MAVEN_ARGS", "MAVEN_OPTS"], &[".m2/settings.xml", ".mavenrc"]),
                needs: "a JDK and Maven",
                run: "java @java.args",
            }),
            _ => None,
        }
    }

    fn find_or_build(&self, core: &str, tell: &dyn Fn(&str)) -> Result<PathBuf, String> {
        let sources: Vec<(&str, &str)> = SOURCES
            .iter()
            .filter_map(|(path, text)| Some((path.strip_prefix(self.folder)?.strip_prefix('/')?, *text)))
            // Pages and lists of findings change more often than the program.
            .filter(|(path, _)| !path.ends_with(".md") && !path.ends_with(".json"))
            .collect();
        if sources.is_empty() {
            return Err("its sources are not part of this program".to_owned());
        }
        let (root, recipe) = (cache::root(tell)?, self.recipe(&sources));
        let is_snapshot = self.name.ends_with(SNAPSHOT);
        if !is_snapshot && let Some(folder) = cache::whole_folders(&root, &recipe).find(|it| has_current_jars(it)) {
            return Ok(folder);
        }
        if !self.build.is_empty() {
            let when = if is_snapshot { "anew, because a snapshot can change" } else { "once" };
            tell(&format!("building {core} in {}, {when}; this needs {}", root.display(), self.needs));
        }
        cache::add(&root, &recipe, |place| self.build_in(&sources, place))
    }

    /// The name, with a hash of the sources and of the settings that choose the libraries.
    fn recipe(&self, sources: &[(&str, &str)]) -> String {
        let variable = |name: &&str| std::env::var_os(name).unwrap_or_default().into_encoded_bytes();
        let file = |path: &&str| std::fs::read(std::env::home_dir().unwrap_or_default().join(path)).unwrap_or_default();
        let (variables, files) = self.settings;
        let settings: Vec<Vec<u8>> = variables.iter().map(variable).chain(files.iter().map(file)).collect();
        let texts = sources.iter().flat_map(|&(path, text)| [path, text]).chain(self.build.iter().map(String::as_str));
        format!("{}-{}", self.name, cache::hash(texts.map(str::as_bytes).chain(settings.iter().map(Vec::as_slice))))
    }

    fn build_in(&self, sources: &[(&str, &str)], place: &Path) -> Result<(), String> {
        for (path, text) in sources {
            let file = place.join(path);
            let written =
                std::fs::create_dir_all(file.parent().unwrap_or(place)).and_then(|()| std::fs::write(&file, text));
            written.map_err(|error| format!("{}: {error}", file.display()))?;
        }
        let Some((program, arguments)) = self.build.split_first() else { return Ok(()) };
        let output =
            Command::new(program).args(arguments).current_dir(place).output().map_err(|error| match error.kind() {
                // A missing folder gives the same error.
                ErrorKind::NotFound if place.is_dir() => {
                    format!("it needs {}, and there is no program {program}", self.needs)
                }
                _ => format!("{program} in {}: {error}", place.display()),
            })?;
        if output.status.success() {
            // Maven's notes name the folder of the build, so they would make equal builds differ.
            let _ = std::fs::remove_dir_all(place.join("target/maven-status"));
            return Ok(());
        }
        let told = [output.stdout, output.stderr].concat();
        let told = String::from_utf8_lossy(&told);
        let last: Vec<&str> = told.lines().filter(|line| !line.trim().is_empty()).take(LINES_SHOWN).collect();
        Err(format!(
            "`{}` failed ({}); it needs {}\n{}",
            self.build.join(" "),
            output.status,
            self.needs,
            last.join("\n")
        ))
    }
}

/// Whether Maven's local repository still has the jars that a build has copied. A user can install other jars there under
/// any version. Go needs no such check, because `go.sum` is among the sources.
fn has_current_jars(folder: &Path) -> bool {
    let Ok(origins) = std::fs::read_to_string(folder.join("target/origins.txt")) else { return true };
    let is_copied = |origin: &Path| {
        let copy = folder.join("target/jars").join(origin.file_name().unwrap_or_default());
        matches!((std::fs::read(origin), std::fs::read(copy)), (Ok(origin), Ok(copy)) if origin == copy)
    };
    origins.trim().split(':').map(Path::new).all(is_copied)
}

/// The folder of each core that this process has used. All its runs have the same build, and one thread builds at a time.
static FOLDERS: Mutex<BTreeMap<String, PathBuf>> = Mutex::new(BTreeMap::new());

/// The end of a version that may be published again.
const SNAPSHOT: &str = "-SNAPSHOT";

/// The version of `kafka` without one.
pub(super) const KAFKA: &str = "4.3.1";

/// The folder of a core's known findings, a file for each version.
pub(super) const KNOWN: &str = "known/";

/// The number of lines that are shown of the output of a failed build.
const LINES_SHOWN: usize = 12;

/// Path and text of all sources.
pub(super) const SOURCES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/cores.rs"));
