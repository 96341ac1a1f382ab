//! Builds the adapter of etcd's raft with another version of the library, or with the sources in a folder.
#![expect(clippy::disallowed_methods, reason = "cores are built from files, by other programs")]

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, io};

use crate::foreign::kafka_build::name::{self, Origin};
use crate::foreign::{cache, tool};
use crate::plain;

/// The library of `etcd:VERSION` or `etcd:PATH`.
#[derive(Debug)]
pub(super) enum Library {
    /// With the `v` of Go's modules.
    Version(String),
    /// An absolute path, and a hash of the sources there.
    Folder(PathBuf, String),
}

/// The part of a core's name behind `etcd:`; `None` for another core.
pub(super) fn origin(core: &str) -> Option<Origin<'_>> {
    let text = core.strip_prefix("etcd:")?;
    Some(
        text.strip_prefix('v')
            .map(Origin::of)
            .filter(|it| matches!(it, Origin::Version(_)))
            .unwrap_or(Origin::of(text)),
    )
}

impl Library {
    /// Reads a folder, so that a change of its sources gives another build.
    pub fn find(origin: Origin<'_>) -> Result<Library, String> {
        let folder = match origin {
            Origin::Version(version) => return Ok(Library::Version(format!("v{version}"))),
            Origin::Folder(typed) => name::folder(typed),
        };
        let manifest = fs::read_to_string(folder.join("go.mod")).unwrap_or_default();
        if !manifest.lines().any(|line| line.split_whitespace().eq(["module", MODULE])) {
            let found = plain::line(folder.display());
            return Err(format!(
                "{found} has no go.mod of the module {MODULE}; expected a checkout of etcd-io/raft, or a version"
            ));
        }
        let hash = hash_of_sources(&folder).map_err(tool::at(&folder))?;
        Ok(Library::Folder(fs::canonicalize(&folder).map_err(tool::at(&folder))?, hash))
    }

    /// The text that tells this build from others.
    pub fn id(&self) -> &str {
        let (Library::Version(id) | Library::Folder(_, id)) = self;
        id
    }

    /// Builds the program `core` in the folder that has the adapter's sources.
    pub fn build(&self, place: &Path) -> Result<(), String> {
        let go = |arguments: &[&str], failure: &str| {
            tool::output(Command::new("go").args(arguments).env("GOWORK", "off").current_dir(place), "Go", || {
                failure.to_owned()
            })
        };
        let hash = match self {
            Library::Version(version) => {
                go(&["get", &format!("{MODULE}@{version}")], &format!("Go cannot fetch {MODULE} {version}"))?;
                ""
            }
            Library::Folder(folder, hash) => {
                // Go takes everything after an `@` for a version, and a link has none in its name.
                let link = place.join("library");
                std::os::unix::fs::symlink(folder, &link).map_err(tool::at(&link))?;
                go(&["mod", "edit", &format!("-replace={MODULE}=./library")], "`go mod edit` failed")?;
                hash
            }
        };
        // Before version 3.7, the library's messages are made by gogo/protobuf.
        let imports = go(&["list", "-mod=mod", "-f", "{{.Imports}}", &format!("{MODULE}/raftpb")], "`go list` failed")?;
        let is_gogo = imports.contains("github.com/gogo/protobuf");
        let (tags, flags) =
            (if is_gogo { "-tags=gogo" } else { "-tags=" }, format!("-ldflags=-X main.folderHash={hash}"));
        let failure = "`go build` failed; the adapter fits the versions from 3.6.0 on";
        go(&["build", "-mod=mod", "-trimpath", "-buildvcs=false", tags, &flags, "-o", "core", "."], failure)?;
        let _ = fs::remove_file(place.join("library"));
        Ok(())
    }
}

fn hash_of_sources(folder: &Path) -> io::Result<String> {
    let mut entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_by_key(fs::DirEntry::file_name);
    let mut parts = Vec::new();
    for entry in entries {
        let name = entry.file_name().to_string_lossy().into_owned();
        if entry.file_type()?.is_dir() && !name.starts_with('.') {
            parts.push(hash_of_sources(&entry.path())?);
        } else if name == "go.mod" || name.ends_with(".go") && !name.ends_with("_test.go") {
            parts.push(cache::hash([name.into_bytes(), fs::read(entry.path())?]));
        }
    }
    Ok(cache::hash(parts))
}

/// The Go module of etcd's raft.
pub(super) const MODULE: &str = "go.etcd.io/raft/v3";
