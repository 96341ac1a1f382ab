//! Builds a shipped adapter with another version of its library, or with the sources in a folder.
#![expect(clippy::disallowed_methods, reason = "cores are built from files, by other programs")]

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, io};

use crate::foreign::kafka_build::name::{self, Origin};
use crate::foreign::{cache, tool};
use crate::plain;
use crate::sort::Sort;

/// A library whose core has the forms `NAME:VERSION` and `NAME:PATH`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Project {
    Etcd,
    Hashicorp,
    Openraft,
}

/// The code that such a name stands for.
#[derive(Debug)]
pub(super) struct Library {
    project: Project,
    source: Source,
}

#[derive(Debug)]
enum Source {
    Version(String),
    /// An absolute path, and a hash of the sources there.
    Folder(PathBuf, String),
}

/// The two parts of such a name; `None` for another core.
pub(super) fn origin(core: &str) -> Option<(Project, Origin<'_>)> {
    let (name, text) = core.split_once(':')?;
    let project = [Project::Etcd, Project::Hashicorp, Project::Openraft].into_iter().find(|it| it.name() == name)?;
    let tagged = text.strip_prefix('v').map(Origin::of).filter(|it| matches!(it, Origin::Version(_)));
    Some((project, tagged.unwrap_or(Origin::of(text))))
}

impl Project {
    /// The name of its core.
    pub fn name(self) -> &'static str {
        match self {
            Project::Etcd => "etcd",
            Project::Hashicorp => "hashicorp",
            Project::Openraft => "openraft",
        }
    }

    /// Its Go module, or its crate.
    pub fn package(self) -> &'static str {
        match self {
            Project::Etcd => "go.etcd.io/raft/v3",
            Project::Hashicorp => "github.com/hashicorp/raft",
            Project::Openraft => "openraft",
        }
    }

    /// The oldest version that the adapter fits.
    fn oldest(self) -> &'static str {
        match self {
            Project::Etcd => "3.6.0",
            Project::Hashicorp => "1.7.2",
            Project::Openraft => "0.10.0-alpha.37",
        }
    }

    /// The folder of the package in a checkout.
    fn package_in(self, folder: &Path) -> Result<PathBuf, String> {
        let (manifest, line, kind, repository) = match self {
            Project::Etcd => ("go.mod", format!("module {}", self.package()), "module", "etcd-io/raft"),
            Project::Hashicorp => ("go.mod", format!("module {}", self.package()), "module", "hashicorp/raft"),
            Project::Openraft => ("Cargo.toml", "name = \"openraft\"".to_owned(), "crate", "databendlabs/openraft"),
        };
        let has_it = |place: &PathBuf| {
            let text = fs::read_to_string(place.join(manifest)).unwrap_or_default();
            text.lines().any(|found| found.split_whitespace().eq(line.split(' ')))
        };
        [folder.to_owned(), folder.join(self.package())].into_iter().find(has_it).ok_or_else(|| {
            let (found, package) = (plain::line(folder.display()), self.package());
            format!(
                "{found} has no {manifest} of the {kind} {package}; expected a checkout of {repository}, or a version"
            )
        })
    }
}

impl Library {
    /// Reads a folder, so that a change of its sources gives another build.
    pub fn find((project, origin): (Project, Origin<'_>)) -> Result<Library, String> {
        let source = match origin {
            // Some pre-releases of etcd's 3.6.0 fit too, so there the compiler decides.
            Origin::Version(version) if project != Project::Etcd && order(version) < order(project.oldest()) => {
                return Err(format!("found version {version}; expected {} or a later one", project.oldest()));
            }
            Origin::Version(version) => Source::Version(version.to_owned()),
            Origin::Folder(typed) => {
                let folder = name::folder(typed);
                let package = fs::canonicalize(project.package_in(&folder)?).map_err(tool::at(&folder))?;
                Source::Folder(package, hash_of_sources(&folder).map_err(tool::at(&folder))?)
            }
        };
        Ok(Library { project, source })
    }

    /// The text that tells this build from others.
    pub fn id(&self) -> &str {
        let (Source::Version(id) | Source::Folder(_, id)) = &self.source;
        id
    }

    /// Builds the program in the folder that has the adapter's sources.
    pub fn build(&self, place: &Path) -> Result<(), String> {
        match self.project {
            Project::Etcd | Project::Hashicorp => self.build_with_go(place),
            Project::Openraft => self.build_with_cargo(place),
        }
    }

    fn build_with_go(&self, place: &Path) -> Result<(), String> {
        let go = |arguments: &[&str], failure: &str| {
            tool::output(Command::new("go").args(arguments).env("GOWORK", "off").current_dir(place), "Go", || {
                failure.to_owned()
            })
        };
        let (module, is_etcd) = (self.project.package(), self.project == Project::Etcd);
        if !is_etcd {
            // Version 1.7 imports a package that the newest go-metrics lacks.
            let unpinned = ["-droprequire=github.com/hashicorp/go-metrics", &format!("-droprequire={module}")];
            go(&[&["mod", "edit"][..], &unpinned].concat(), "`go mod edit` failed")?;
        }
        let hash = match &self.source {
            Source::Version(version) => {
                go(&["get", &format!("{module}@v{version}")], &format!("Go cannot fetch {module} v{version}"))?;
                ""
            }
            Source::Folder(folder, hash) => {
                // Go takes everything after an `@` for a version, and a link has none in its name.
                let link = place.join("library");
                std::os::unix::fs::symlink(folder, &link).map_err(tool::at(&link))?;
                go(&["mod", "edit", &format!("-replace={module}=./library")], "`go mod edit` failed")?;
                hash
            }
        };
        let packages = go(&["list", "-mod=mod", "-e", "-deps", module], "`go list` failed")?;
        let builder = match is_etcd {
            // Before version 3.7, the library's messages are made by gogo/protobuf.
            true if packages.contains("github.com/gogo/protobuf") => &["build", "-tags=gogo"][..],
            true => &["build"],
            false => &["run", "-mod=mod", "kraftbed/kit/build"],
        };
        let flags = ["-mod=mod", "-trimpath", "-buildvcs=false", &format!("-ldflags=-X main.folderHash={hash}")];
        go(&[builder, &flags, &["-o", "core", "."]].concat(), &self.failure("go build"))?;
        let _ = fs::remove_file(place.join("library"));
        Ok(())
    }

    fn build_with_cargo(&self, place: &Path) -> Result<(), String> {
        let cargo = |arguments: &[&str]| {
            let mut command = tool::with_kit("cargo", place);
            if let Source::Folder(_, hash) = &self.source {
                command.env("KRAFTBED_LIBRARY_HASH", hash);
            }
            tool::run(command.args(arguments), "cargo", || self.failure(&format!("cargo {}", arguments[0])))
        };
        let source = match &self.source {
            Source::Version(version) => format!("version = \"={version}\""),
            Source::Folder(folder, _) => format!("path = {}", serde_json::Value::from(folder.to_string_lossy())),
        };
        let manifest = place.join("Cargo.toml");
        let text = fs::read_to_string(&manifest).map_err(tool::at(&manifest))?;
        let pinned = text.split_once("openraft = { ").and_then(|(_, rest)| rest.split(',').next());
        tool::write(&manifest, text.replacen(pinned.expect("invariant: the manifest pins openraft"), &source, 1))?;
        // The adapter reads its version from the lock file.
        cargo(&["update", "--workspace"])?;
        cargo(&["install", "--locked", "--no-track", "--path", ".", "--root", "."])
    }

    fn failure(&self, command: &str) -> String {
        format!("`{command}` failed; the adapter fits the versions from {} on", self.project.oldest())
    }
}

/// A key that sorts versions, with a pre-release such as `alpha.37` before its release.
fn order(version: &str) -> impl Ord {
    let numbers = |text: &str| Vec::from_iter(text.split('.').filter_map(|part| part.parse::<u32>().ok()));
    let (release, pre) = version.split_once('-').unwrap_or((version, ""));
    (numbers(release), pre.is_empty(), pre.split('.').next(), numbers(pre))
}

fn hash_of_sources(folder: &Path) -> io::Result<String> {
    let mut entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_stable_by_key(fs::DirEntry::file_name);
    let mut parts = Vec::new();
    for entry in entries {
        let name = entry.file_name().to_string_lossy().into_owned();
        if entry.file_type()?.is_dir() && !name.starts_with('.') && name != "target" {
            parts.push(hash_of_sources(&entry.path())?);
        } else if ["go.mod", ".go", "Cargo.toml", ".rs"].iter().any(|end| name.ends_with(end))
            && !name.ends_with("_test.go")
        {
            parts.push(cache::hash([name.into_bytes(), fs::read(entry.path())?]));
        }
    }
    Ok(cache::hash(parts))
}
