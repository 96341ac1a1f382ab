//! The Maven artifacts of the kits, in the repository of a user's project.
#![expect(clippy::disallowed_methods, reason = "a Maven repository is a folder")]

use std::fs;
use std::path::{Path, PathBuf};

use crate::adapters::build::junit::application;
use crate::adapters::build::jvm_kit::JvmKit;
use crate::adapters::build::{cache, tool};
use crate::sort::Sort;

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

/// The Maven repository in a project of `core new`.
pub(crate) const REPOSITORY: &str = "kit-repository";

/// Stands for the version in the example's build files.
pub(crate) const ANY_VERSION: &str = "KIT_VERSION";
