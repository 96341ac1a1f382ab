//! Puts the programs of `src/kits/junit-builds` into the cache, each at its first use.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::adapters::build::jvm_kit::JvmKit;
use crate::adapters::build::kafka::maven::Request;
use crate::adapters::build::source_files::sources;
use crate::adapters::build::{cache, java, tool};

/// The folder of all sources. Its name changes with them.
pub(super) fn folder(cache: &Path) -> Result<PathBuf, String> {
    once("sources", cache, |place| {
        sources(FOLDER).iter().try_for_each(|(path, text)| tool::write(&place.join(path), text))
    })
}

/// The folder with the classes of the extension for Maven. `fetch` gets the libraries for the compiler.
pub(super) fn extension(
    fetch: impl Fn(&Request) -> Result<Vec<PathBuf>, String>,
    cache: &Path,
) -> Result<PathBuf, String> {
    once("extension", cache, |place| {
        let mut javac = Command::new(JvmKit::find(cache)?.jdk.join("bin/javac"));
        javac
            .current_dir(folder(cache)?)
            .args(["-J-XX:TieredStopAtLevel=1", "--release", "8", "-proc:none", "-d"])
            .arg(place);
        javac.arg("-cp").arg(java::class_path(fetch(&Request::of_kit(FOLDER))?));
        javac.args(sources(FOLDER).iter().map(|(path, _)| path).filter(|path| path.starts_with("java/")));
        tool::run(&mut javac, "JDK 25", || "kraftbed's extension for Maven cannot be compiled".to_owned())?;
        tool::write(&place.join("META-INF/sisu/javax.inject.Named"), "kraftbed.builds.Extension\n")
    })
}

/// A file of options for the JVM, which open the packages of the JDK to reflection.
pub(super) fn open_packages(cache: &Path) -> Result<PathBuf, String> {
    let list = |place: &Path| {
        let mut java = Command::new(JvmKit::find(cache)?.jdk.join("bin/java"));
        java.args(["-XX:TieredStopAtLevel=1", "-Xlog:disable"]).arg(folder(cache)?.join("OpenPackages.java"));
        let options = tool::output(&mut java, "JDK 25", || "the packages of the JDK cannot be listed".to_owned())?;
        tool::write(&place.join("java.args"), options)
    };
    Ok(once("packages", cache, list)?.join("java.args"))
}

fn once(name: &str, cache: &Path, build: impl Fn(&Path) -> Result<(), String>) -> Result<PathBuf, String> {
    let recipe = format!("{FOLDER}-{name}-{}", cache::hash(sources(FOLDER).iter().map(|(_, text)| text)));
    cache::whole_folders(cache, &recipe).next().map_or_else(|| cache::add(cache, &recipe, build), Ok)
}

const FOLDER: &str = "junit-builds";
