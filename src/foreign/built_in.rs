//! The cores that come with kraftbed: their sources are in the program, and are built when they are first used.
//!
//! | name | core | needs |
//! |---|---|---|
//! | `toy` | the example of the protocol | Python 3 |
//! | `etcd` | etcd's, `go.etcd.io/raft/v3` | Go |
//! | `etcd:3.6.0`, `etcd:PATH` | the same, of that version or from that folder | Go |
//! | `raft-rs` | TiKV's, the crate `raft` | cargo |
//! | `hashicorp`, also with `:VERSION` or `:PATH` | `github.com/hashicorp/raft`, with the Go kit | Go |
//! | `openraft`, also with `:VERSION` or `:PATH` | the crate `openraft`, with the tokio kit | cargo |
//! | `kafka:4.3.1`, or `kafka` | Apache Kafka's, of that version | a JDK and Maven |
//! | `kafka:PATH` | Apache Kafka's, from that folder | a JDK, and Maven for ASM |
//!
//! `kafka_build` builds Kafka, `library` other versions of the libraries, and `cache.rs` keeps the builds. A process checks a build once, before it first starts the core.
#![expect(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "cores are built from files, by one thread at a time"
)]

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, PoisonError};

use crate::foreign::kafka_build::adapter;
use crate::foreign::kafka_build::name::{DEFAULT_VERSION, Kafka, Origin, with_patch};
use crate::foreign::library::{self, Library, Project};
use crate::foreign::{cache, tool};
use crate::plain;
use crate::sim::foreign::CoreError;
use crate::sim::foreign::core::split_settings;

pub use crate::compat::foreign::built_in::*;

/// Their names.
pub const BUILT_IN: &str = "toy, etcd, raft-rs, hashicorp, openraft, kafka:VERSION and kafka:PATH";

/// One of these cores that one command builds from its sources alone.
struct BuiltIn {
    /// Its folder among the sources, and the beginning of its folder's name in the cache.
    name: &'static str,
    /// The program that builds it, with its arguments; none where nothing is built.
    build: &'static [&'static str],
    /// The environment variables that tell this program where libraries come from.
    settings: &'static [&'static str],
    /// The programs that must be installed.
    needs: &'static str,
    /// The command that runs it, in its folder.
    run: &'static str,
    /// The folder of the kit that its adapter uses.
    kit: Option<&'static str>,
}

/// The command of a core that comes with kraftbed, which is built if necessary. Any other text is a command already.
/// `tell` is called before something is built.
pub fn command(core: &str, tell: &dyn Fn(&str)) -> Result<String, CoreError> {
    let mut commands = COMMANDS.lock().unwrap_or_else(PoisonError::into_inner);
    let new = match commands.entry(core.to_owned()) {
        Entry::Occupied(known) => return Ok(known.get().clone()),
        Entry::Vacant(new) => new,
    };
    let built = match (Kafka::parse(core), BuiltIn::find(core)) {
        (Some(kafka), _) => adapter::command(kafka, tell),
        (None, Some(built_in)) => {
            let library = library::origin(core).map(Library::find).transpose();
            library.and_then(|library| built_in.command(library.as_ref(), tell))
        }
        (None, None) => return Ok(core.to_owned()),
    };
    let name = plain::line(with_patch(core, None));
    let cannot = |why| CoreError::Silent(format!("the core {name} cannot be built: {why}"));
    Ok(new.insert(built.map_err(cannot)?).clone())
}

/// Whether this core can be any program: a shell command, or a library with code from a folder.
pub(crate) fn is_command(core: &str) -> bool {
    let name = split_settings(core).0;
    let is_local = || BuiltIn::find(name).is_none() || matches!(library::origin(name), Some((_, Origin::Folder(_))));
    Kafka::parse(core).map_or_else(is_local, |kafka| kafka.is_local())
}

/// The programs that a core needs, in words; `None` unless it comes with kraftbed.
pub(crate) fn needs(core: &str) -> Option<&'static str> {
    Kafka::parse(core).map(|_| "a JDK and Maven").or_else(|| Some(BuiltIn::find(core)?.needs))
}

/// The Go module that the core `etcd` is built with, and its version.
pub(crate) fn etcd_library() -> &'static str {
    let lines = SOURCES.iter().filter(|(path, _)| *path == "etcd/go.mod").flat_map(|(_, text)| text.lines());
    let module = Project::Etcd.package();
    lines.map(str::trim).find(|line| line.starts_with(module)).unwrap_or(module)
}

/// `kafka` with the version that it stands for. Any other text stays as it is.
pub fn with_version(core: &str) -> String {
    if core == "kafka" { format!("{core}:{DEFAULT_VERSION}") } else { core.to_owned() }
}

/// Path and text of the files that a core is built from.
pub(super) fn sources(folder: &str) -> Vec<(&'static str, &'static str)> {
    let own = SOURCES.iter().filter_map(|(path, text)| Some((path.strip_prefix(folder)?.strip_prefix('/')?, *text)));
    // Lists of findings change more often than the program.
    let own = own.filter(|(path, _)| !path.ends_with(".json"));
    let own = own.filter(|(path, _)| !path.starts_with("defects/"));
    // `cargo package` leaves out a folder that has a `Cargo.toml`, so that file has another name here.
    let own = own.map(|(path, text)| (path.trim_end_matches(".in"), text));
    // The build script leaves out hidden folders.
    own.map(|(path, text)| (if path == "cargo-config.toml" { ".cargo/config.toml" } else { path }, text)).collect()
}

/// The files of an adapter. With a kit, they lie in the folder `raft`, beside the kit's folder.
pub(crate) fn files(adapter: &str, kit: Option<&str>) -> Vec<(String, String)> {
    let below = |folder: &str, prefix: String| {
        let copy = move |(path, text): (&str, &str)| (format!("{prefix}{path}"), text.replace("../../kits/", "../"));
        sources(folder).into_iter().map(copy)
    };
    match kit {
        Some(kit) => below(adapter, format!("{BESIDE_KIT}/")).chain(below(kit, format!("{kit}/"))).collect(),
        None => below(adapter, String::new()).collect(),
    }
}

impl BuiltIn {
    fn find(core: &str) -> Option<&'static BuiltIn> {
        let name = library::origin(core).map_or(core, |(project, _)| project.name());
        CORES.iter().find(|built_in| built_in.name == name)
    }

    fn command(&self, library: Option<&Library>, tell: &dyn Fn(&str)) -> Result<String, String> {
        let folder = self.find_or_build(library, tell)?;
        Ok(format!("cd {} && exec {}", plain::word(folder.as_os_str().as_bytes()), self.run))
    }

    fn find_or_build(&self, library: Option<&Library>, tell: &dyn Fn(&str)) -> Result<PathBuf, String> {
        let sources = files(self.name, self.kit);
        if sources.is_empty() {
            return Err("its sources are not part of this program".to_owned());
        }
        let (root, recipe) = (cache::root(tell)?, self.recipe(&sources, library));
        if let Some(folder) = cache::whole_folders(&root, &recipe).next() {
            return Ok(folder);
        }
        if !self.build.is_empty() {
            tell(&format!("building {} in {}, once; this needs {}", self.name, root.display(), self.needs));
        }
        cache::add(&root, &recipe, |place| {
            sources.iter().try_for_each(|(path, text)| tool::write(&place.join(path), text))?;
            let place = &self.kit.map_or(place.to_owned(), |_| place.join(BESIDE_KIT));
            library.map_or_else(|| self.build_in(place), |library| library.build(place))?;
            // The cache keeps only the program of cargo's build.
            let _ = std::fs::remove_dir_all(place.join("target"));
            Ok(())
        })
    }

    /// The name, with a hash of the sources and of the settings that choose the libraries.
    fn recipe(&self, sources: &[(String, String)], library: Option<&Library>) -> String {
        let variable = |name: &&str| std::env::var_os(name).unwrap_or_default().into_encoded_bytes();
        let settings: Vec<Vec<u8>> = self.settings.iter().map(variable).collect();
        let texts = sources.iter().flat_map(|(path, text)| [path.as_str(), text]).chain(self.build.iter().copied());
        let texts = texts.chain(library.map(Library::id));
        format!("{}-{}", self.name, cache::hash(texts.map(str::as_bytes).chain(settings.iter().map(Vec::as_slice))))
    }

    fn build_in(&self, place: &Path) -> Result<(), String> {
        let Some((program, arguments)) = self.build.split_first() else { return Ok(()) };
        let failure = || format!("`{}` failed", self.build.join(" "));
        let mut command = if self.kit.is_some() { tool::with_kit(program, place) } else { Command::new(program) };
        command.args(arguments).current_dir(place).env("CARGO_TARGET_DIR", place.join("target"));
        tool::run(&mut command, self.needs, failure)
    }
}

const CORES: [BuiltIn; 5] = [
    BuiltIn { name: "toy", build: &[], settings: &[], needs: "Python 3", run: "python3 toy.py", kit: None },
    BuiltIn {
        name: "etcd",
        build: &["go", "build", "-trimpath", "-buildvcs=false", "-o", "core", "."],
        settings: &["GOFLAGS"],
        needs: "Go",
        run: "./core",
        kit: None,
    },
    BuiltIn {
        name: "raft-rs",
        build: &["cargo", "install", "--locked", "--no-track", "--path", ".", "--root", "."],
        settings: &["RUSTFLAGS"],
        needs: "cargo",
        run: "bin/adapter",
        kit: None,
    },
    BuiltIn {
        name: "hashicorp",
        build: &["go", "run", "kraftbed/kit/build", "-trimpath", "-buildvcs=false", "-o", "core", "."],
        settings: &["GOFLAGS", "GOTOOLCHAIN"],
        needs: "Go",
        run: "raft/core",
        kit: Some("go-kit"),
    },
    BuiltIn {
        name: "openraft",
        build: &["cargo", "install", "--locked", "--no-track", "--path", ".", "--root", "."],
        settings: &[],
        needs: "cargo",
        run: "raft/bin/adapter",
        kit: Some("tokio-kit"),
    },
];

/// The folder of an adapter that has a kit.
const BESIDE_KIT: &str = "raft";

/// The command of each core that this process has used. All its runs have the same build, and one thread builds at a time.
static COMMANDS: Mutex<BTreeMap<String, String>> = Mutex::new(BTreeMap::new());

/// The folder of a core's known findings: a file for each version, or one for all.
pub(super) const KNOWN: &str = "known/";

/// The folder of the tickets, tests and fixes for Kafka. They are no part of its adapter.
pub(super) const DEFECTS: &str = "kafka/defects";

/// Path and text of all sources.
pub(super) const SOURCES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/cores.rs"));
