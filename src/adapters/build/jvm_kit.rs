//! The JVM kit of this program: its sources in the cache, and its Maven artifacts.
//!
//! The kit's `build.sh` finds a JDK 25, and keeps its own results in the same cache.
#![expect(clippy::disallowed_methods, reason = "a Maven repository is a folder")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::adapters::build::built_in::sources;
use crate::adapters::build::junit::application;
use crate::adapters::build::{cache, tool};
use crate::progress::Task;
use crate::sort::Sort;

/// The kit's sources in the cache, with a JDK that fits them.
pub(in crate::adapters) struct JvmKit {
    script: PathBuf,
    pub cache: PathBuf,
    pub jdk: PathBuf,
}

impl JvmKit {
    /// Writes the sources into the cache if necessary.
    pub fn find(root: &Path) -> Result<JvmKit, String> {
        let files = sources(FOLDER);
        let recipe = format!("{FOLDER}-sources-{}", cache::hash(files.iter().flat_map(|&(path, text)| [path, text])));
        let write = |place: &Path| files.iter().try_for_each(|(path, text)| tool::write(&place.join(path), text));
        let folder = cache::whole_folders(root, &recipe).next().map_or_else(|| cache::add(root, &recipe, write), Ok)?;
        let kit = JvmKit { script: folder.join("build.sh"), cache: root.to_owned(), jdk: PathBuf::new() };
        let last_line = |error: String| error.lines().last().unwrap_or_default().to_owned();
        let jdk = tool::output(kit.build().arg("jdk"), "a shell", String::new).map_err(last_line)?;
        Ok(JvmKit { jdk: jdk.trim_end().into(), ..kit })
    }

    /// The call of `build.sh`, without arguments.
    pub fn build(&self) -> Command {
        let mut shell = Command::new("sh");
        shell.arg(&self.script).env("KRAFTBED_CACHE", &self.cache);
        shell
    }

    /// The output of `build.sh` for one of its parts. `tell` is called if the cache lacks that part, which `name` describes.
    pub fn find_or_build(&self, part: &str, name: &str, tell: &dyn Fn(&str)) -> Result<String, String> {
        tool::output(self.build().arg(part).env("KRAFTBED_ONLY_CACHED", "1"), "a shell", String::new).or_else(|_| {
            let _task = Task::announced(&format!("building {name} in {}, once", self.cache.display()), tell);
            tool::output(self.build().arg(part), "a shell", || format!("{name} cannot be built"))
        })
    }

    /// The version of the kit's own artifact, and the folder of its files.
    fn build_artifact(&self, tell: &dyn Fn(&str)) -> Result<(String, PathBuf), String> {
        let printed = self.find_or_build("artifact", "the JVM kit's Maven artifact", tell)?;
        let (version, built) = printed.trim_end().split_once('\n').expect("invariant: the script prints two lines");
        Ok((version.to_owned(), built.into()))
    }
}

/// A Maven artifact of the group `kraftbed`. Its version is a hash of its sources.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Artifact {
    /// For the adapter of a server.
    Server,
    /// For the tests of a Kafka application.
    Application,
}

impl Artifact {
    /// Its `artifactId`.
    pub fn name(self) -> &'static str {
        match self {
            Artifact::Server => "kraftbed-kit",
            Artifact::Application => "kraftbed-application",
        }
    }

    /// Adds the artifact to the Maven repository in this folder, and returns its version.
    pub fn publish(self, repository: &Path, tell: &dyn Fn(&str)) -> Result<String, String> {
        let kit = JvmKit::find(&cache::root(tell)?)?;
        let (version, built) = match self {
            Artifact::Server => kit.build_artifact(tell)?,
            Artifact::Application => application::build_artifact(&kit, tell)?,
        };
        for name in names_in(&built) {
            let (from, to) = (built.join(&name), self.folder_in(repository).join(&version).join(name));
            tool::write(&to, fs::read(&from).map_err(tool::at(&from))?)?;
        }
        Ok(version)
    }

    /// Empty if the repository lacks the artifact.
    pub fn versions_in(self, repository: &Path) -> Vec<String> {
        names_in(&self.folder_in(repository)).into_iter().filter(|name| name.starts_with("1-")).collect()
    }

    fn folder_in(self, repository: &Path) -> PathBuf {
        repository.join("kraftbed").join(self.name())
    }
}

/// Empty if the folder is missing.
fn names_in(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut names = Vec::from_iter(entries.filter_map(|entry| entry.file_name().into_string().ok()));
    names.sort_stable();
    names
}

pub(in crate::adapters) const FOLDER: &str = "jvm-kit";

/// The Maven repository in a project of `core new`.
pub(crate) const REPOSITORY: &str = "kit-repository";

/// Stands for the version in the example's build files.
pub(crate) const ANY_VERSION: &str = "KIT_VERSION";
