//! The cores that come with kraftbed: their sources are in the program, and are built when they are first used.
//!
//! | name | core | needs |
//! |---|---|---|
//! | `toy` | the example of the protocol | Python 3 |
//! | `etcd` | etcd's, `go.etcd.io/raft/v3` | Go |
//! | `kafka:4.3.1`, or `kafka` | Apache Kafka's, of that version | a JDK and Maven |
//!
//! The result of a build lies in the user's cache folder, in a folder for each version and state of the sources.
#![expect(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "cores are built from files, by one thread at a time"
)]

use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, PoisonError};

use crate::digest::Digest;
use crate::sim::foreign::CoreError;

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
    /// The programs that must be installed.
    needs: &'static str,
    /// The command that runs it, in its folder.
    run: &'static str,
}

/// The command of a core that comes with kraftbed, which is built if necessary. Any other text is a command already.
/// `tell` is called before something is built.
pub fn command(core: &str, tell: &dyn Fn(&str)) -> Result<String, CoreError> {
    let Some(built_in) = BuiltIn::find(core) else { return Ok(core.to_owned()) };
    let cannot = |why: String| CoreError::Silent(format!("the core {core} cannot be built: {why}"));
    let sources: Vec<(&str, &str)> = SOURCES
        .iter()
        .filter_map(|(path, text)| Some((path.strip_prefix(built_in.folder)?.strip_prefix('/')?, *text)))
        // Pages and lists of findings change more often than the program.
        .filter(|(path, _)| !path.ends_with(".md") && !path.starts_with(KNOWN))
        .collect();
    if sources.is_empty() {
        return Err(cannot("its sources are not part of this program".to_owned()));
    }
    let digest = sources.iter().fold(Digest::new(), |mut digest, (path, text)| {
        [path, text].into_iter().for_each(|part| digest.word(Digest::of(part.as_bytes())));
        digest
    });
    let folder = cache().join(format!("{}-{:08x}", built_in.name, digest.value() as u32));
    // Two threads of this process would build in the same folder.
    let _one_at_a_time = BUILDING.lock().unwrap_or_else(PoisonError::into_inner);
    if !folder.is_dir() {
        if !built_in.build.is_empty() {
            tell(&format!("building {core} in {}, once; this needs {}", folder.display(), built_in.needs));
        }
        built_in.make(&sources, &folder).map_err(cannot)?;
    }
    Ok(format!("cd '{}' && exec {}", folder.display().to_string().replace('\'', r"'\''"), built_in.run))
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
                needs: "Python 3",
                run: "python3 toy.py",
            }),
            (_, "etcd") => Some(BuiltIn {
                folder: "etcd",
                name: "etcd".to_owned(),
                build: words("go build -o core ."),
                needs: "Go",
                run: "./core",
            }),
            ("kafka", _) if is_version => Some(BuiltIn {
                folder: "kafka",
                name: format!("kafka-{version}"),
                build: words(&format!("mvn --batch-mode --quiet -Dkafka={version} package")),
                needs: "a JDK and Maven",
                run: "java @java.args",
            }),
            _ => None,
        }
    }

    /// Builds it beside its folder, and moves it there when it is whole.
    fn make(&self, sources: &[(&str, &str)], folder: &Path) -> Result<(), String> {
        let place = new_folder(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
        let made = self.build_in(sources, &place);
        // Another process may have been faster.
        let moved = made.and_then(|()| match std::fs::rename(&place, folder) {
            Err(error) if !folder.is_dir() => Err(format!("{}: {error}", folder.display())),
            _ => Ok(()),
        });
        let _ = std::fs::remove_dir_all(&place);
        moved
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

/// A new folder for a build, beside this one. Two containers can share the cache and have equal process ids, so each
/// build takes a folder that is not there yet.
fn new_folder(beside: &Path) -> std::io::Result<PathBuf> {
    std::fs::create_dir_all(beside.parent().unwrap_or(beside))?;
    let make = |number: u64| {
        let mut place = beside.as_os_str().to_owned();
        place.push(format!(".building-{number}"));
        match std::fs::create_dir(&place) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => None,
            made => Some(made.map(|()| PathBuf::from(place))),
        }
    };
    (0..).find_map(make).expect("invariant: fewer than 2⁶⁴ builds")
}

/// Where the user's programs keep what can be made again.
fn cache() -> PathBuf {
    let own = std::env::var_os("XDG_CACHE_HOME").filter(|folder| !folder.is_empty()).map(PathBuf::from);
    let home = std::env::var_os("HOME").filter(|home| !home.is_empty()).map(|home| PathBuf::from(home).join(".cache"));
    // In a container, the user's home may be missing, or belong to another user.
    let home = || home.filter(|cache| std::fs::create_dir_all(cache.join("kraftbed")).is_ok());
    own.or_else(home).unwrap_or_else(std::env::temp_dir).join("kraftbed")
}

/// Held while a core is built.
static BUILDING: Mutex<()> = Mutex::new(());

/// The version of `kafka` without one.
pub(super) const KAFKA: &str = "4.3.1";

/// The folder of a core's known findings, a file for each version.
pub(super) const KNOWN: &str = "known/";

/// The number of lines that are shown of the output of a failed build.
const LINES_SHOWN: usize = 12;

/// Path and text of all sources.
pub(super) const SOURCES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/cores.rs"));
