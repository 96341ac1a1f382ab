//! Finds Kafka's libraries in a folder: a built checkout, an unpacked release, or a folder of jars.
//!
//! A checkout has Gradle's layout, which Kafka's `bin/kafka-run-class.sh` reads too: each module has its jar in
//! `build/libs`, and `core/build/dependant-libs*` has the other libraries.
//!
//! A module's jar is that of the version in `gradle.properties`. Its classes replace it if they are newer. A release
//! has its jars in `libs/`.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use crate::adapters::build::tool;
use crate::adapters::name;
use crate::os::walk::{self, Links, WalkError};
use crate::sort::{IntoMap, Sort};
use crate::text::plain;

/// One entry of the class path.
#[derive(Debug)]
pub(super) struct Library {
    /// The name of the jar, or `raft-classes`.
    pub name: String,
    /// The jar, or the folders of a module's classes and resources.
    pub parts: Vec<PathBuf>,
}

impl Library {
    /// A library with the name of its file.
    pub fn jar(file: PathBuf) -> Library {
        Library { name: file_name(&file).to_owned(), parts: vec![file] }
    }

    /// Each file, after its path in a copy of the library.
    pub fn files(&self) -> Result<Vec<(PathBuf, PathBuf)>, String> {
        let (name, mut files) = (Path::new(&self.name), Vec::new());
        for part in &self.parts {
            if part.is_dir() {
                let in_copy = |file: PathBuf| (name.join(file.strip_prefix(part).unwrap_or(&file)), file.clone());
                files.extend(files_below(part)?.into_iter().map(in_copy));
            } else {
                files.push((if part.ends_with(VERSION) { name.join(VERSION) } else { name.to_owned() }, part.clone()));
            }
        }
        Ok(files)
    }
}

/// The libraries that the adapter may need of this folder.
pub(super) fn libraries(typed: &str) -> Result<Vec<Library>, String> {
    let (folder, name) = (name::folder(typed), plain::word(typed));
    if !folder.is_dir() {
        return Err(format!("{name} is neither a version nor a folder; expected {EXPECTED}"));
    }
    let folder = folder.canonicalize().map_err(tool::at(&folder))?;
    if folder.join("raft/src").is_dir() || folder.join("raft/build").is_dir() {
        return of_checkout(&folder).map_err(|lack| format!("the checkout {name} {lack}; run `./gradlew jar` in it"));
    }
    let libs = Some(folder.join("libs")).filter(|libs| libs.is_dir()).unwrap_or(folder);
    let jars = jars_in(&libs);
    let rafts: Vec<&str> = jars.iter().map(|jar| file_name(jar)).filter(|jar| artifact(jar) == "kafka-raft").collect();
    match rafts[..] {
        [] => Err(format!("{name} has no jar of kafka-raft; expected {EXPECTED}")),
        [_] => Ok(jars.into_iter().map(Library::jar).collect()),
        _ => Err(format!("{name} has several versions of Kafka: {}", plain::line(rafts.join(", ")))),
    }
}

/// The files in a folder and below it, sorted, without hidden ones.
pub(in crate::adapters) fn files_below(folder: &Path) -> Result<Vec<PathBuf>, String> {
    walk::files_below(folder, Links::Followed, &|path| !file_name(path).starts_with('.'))
        .map_err(|WalkError { path, error }| tool::at(&path)(error))
}

/// The error says what the checkout lacks.
fn of_checkout(checkout: &Path) -> Result<Vec<Library>, String> {
    let properties = fs::read_to_string(checkout.join("gradle.properties")).unwrap_or_default();
    let setting = |key: &str| properties.lines().find_map(|line| line.strip_prefix(key)).map(str::trim);
    let (version, mut libraries) = (setting("version="), Vec::new());
    let top = paths_in(checkout).into_iter().filter(|module| !UNUSED_MODULES.contains(&file_name(module)));
    // `storage/api` is a module, too.
    for module in top.flat_map(|module| [vec![module.clone()], paths_in(&module)].concat()) {
        let name = module.strip_prefix(checkout).unwrap_or(&module).to_string_lossy().replace('/', "-");
        match of_module(&module.join("build"), &name, version) {
            None if ["clients", "raft"].contains(&name.as_str()) => {
                let of = version.map_or(String::new(), |version| format!(" of version {}", plain::line(version)));
                return Err(format!("has neither a jar{of} nor classes in {name}/build"));
            }
            library => libraries.extend(library),
        }
    }
    // Each version of Scala has a folder of its own.
    let is_of_libraries = |folder: &PathBuf| file_name(folder).starts_with("dependant-libs");
    let folders: Vec<PathBuf> = paths_in(&checkout.join("core/build")).into_iter().filter(is_of_libraries).collect();
    let of_scala = setting("scalaVersion=").map(|scala| format!("dependant-libs-{scala}"));
    let rank = |folder: &&PathBuf| (Some(file_name(folder)) == of_scala.as_deref(), modified(folder));
    let folder = folders.iter().max_by_key(rank).ok_or("has no libraries in core/build/dependant-libs")?;
    // Gradle copies Kafka's own jars there too, and never removes an earlier version of a library.
    let mut others: Vec<PathBuf> = jars_in(folder).into_iter().filter(|jar| !is_kafkas(jar)).collect();
    others.sort_stable_by_key(|jar| (modified(jar), numbers(file_name(jar))));
    let newest: BTreeMap<&str, &PathBuf> = others.iter().map(|jar| (artifact(file_name(jar)), jar)).into_map();
    Ok(libraries.into_iter().chain(newest.into_values().cloned().map(Library::jar)).collect())
}

/// The module's jar of this version, or its classes if they are newer: Gradle compiles for a test without making the jar.
pub(super) fn of_module(build: &Path, name: &str, version: Option<&str>) -> Option<Library> {
    let is_current = |jar: &PathBuf| version.is_none_or(|version| file_name(jar).ends_with(&format!("-{version}.jar")));
    let jars = jars_in(&build.join("libs")).into_iter().filter(|jar| is_kafkas(jar)).filter(is_current);
    let jar = jars.max_by_key(|jar| modified(jar));
    let existing = |parts: [&str; 2]| parts.map(|part| build.join(part)).into_iter().filter(|part| part.exists());
    let classes: Vec<PathBuf> = existing(["classes/java/main", "classes/scala/main"]).collect();
    let files = classes.iter().flat_map(|folder| files_below(folder).unwrap_or_default());
    if files.map(|file| modified(&file)).max() <= jar.as_deref().map(modified) {
        return jar.map(Library::jar);
    }
    let parts = classes.into_iter().chain(existing(["resources/main", VERSION])).collect();
    Some(Library { name: format!("{name}-classes"), parts })
}

/// The jars of a folder, without those of tests and documentation, and without large ones that Raft does not use.
fn jars_in(folder: &Path) -> Vec<PathBuf> {
    let is_used = |name: &str| {
        let is_extra = |name: &str| EXTRAS.iter().any(|end| name.ends_with(end));
        name.strip_suffix(".jar").is_some_and(|name| !is_extra(name)) && !UNUSED.iter().any(|it| name.starts_with(it))
    };
    paths_in(folder).into_iter().filter(|file| is_used(file_name(file))).collect()
}

/// The entries of a folder, sorted, without hidden ones.
pub(in crate::adapters) fn paths_in(folder: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<PathBuf> = fs::read_dir(folder).into_iter().flatten().flatten().map(|it| it.path()).collect();
    paths.retain(|path| !file_name(path).starts_with('.'));
    paths.sort_stable();
    paths
}

pub(super) fn is_kafkas(jar: &Path) -> bool {
    file_name(jar).starts_with("kafka")
}

/// `kafka-raft` for `kafka-raft-4.3.1.jar`.
pub(in crate::adapters) fn artifact(jar: &str) -> &str {
    let version = jar.as_bytes().windows(2).position(|pair| pair[0] == b'-' && pair[1].is_ascii_digit());
    version.map_or(jar.trim_end_matches(".jar"), |end| &jar[..end])
}

fn numbers(jar: &str) -> Vec<u64> {
    jar.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

pub(in crate::adapters) fn file_name(path: &Path) -> &str {
    path.file_name().and_then(|name| name.to_str()).unwrap_or_default()
}

/// Seconds and nanoseconds.
pub(super) fn modified(path: &Path) -> (i64, i64) {
    fs::metadata(path).map_or((0, 0), |found| (found.mtime(), found.mtime_nsec()))
}

const EXPECTED: &str = "a built checkout of Kafka, an unpacked release, or a folder of its jars";

/// The file from which Kafka reads its version. Gradle writes it beside the classes, and adds it to the jar.
const VERSION: &str = "kafka/kafka-version.properties";

/// The ends of the names of jars that have no code of the product.
const EXTRAS: &[&str] = &["-test", "-tests", "-test-fixtures", "-sources", "-src", "-javadoc", "-scaladoc"];

/// The beginnings of the names of jars that a controller's Raft layer never loads.
const UNUSED: &[&str] = &["connect-", "jersey-", "jetty-", "kafka-streams", "rocksdbjni", "trogdor"];

/// The same for the modules of a checkout.
const UNUSED_MODULES: &[&str] =
    &["connect", "examples", "generator", "jmh-benchmarks", "shell", "streams", "test-common", "trogdor"];
