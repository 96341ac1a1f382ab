//! The copy of a kit in a user's project, and how to bring it up to date.
//!
//! A copy has a list of the checksums of the files that kraftbed wrote, in the format of `sha256sum`. An update replaces or
//! removes only files that still have their checksum. It writes the list last, so an interrupted update can be repeated.
#![expect(clippy::disallowed_methods, reason = "a project is a folder")]

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::ErrorKind;
use std::path::{Component, Path};

use crate::adapters::build::cache::sha256;
use crate::adapters::build::source_files;
use crate::adapters::shipped::Adapter;
use crate::sort::IntoMap;

/// The part of a project that its author need not change. All paths begin at the project's folder.
pub(crate) struct KitCopy {
    /// A folder, or a single file.
    pub path: &'static str,
    /// The list of checksums.
    list: &'static str,
    /// Path and text of the files in this program's version.
    files: BTreeMap<String, String>,
}

/// The action that an update takes for one file.
#[derive(Debug, PartialEq)]
pub(crate) enum Step<'a> {
    Write(&'a str),
    Remove,
    /// The author has changed the file, and the new kit can use it as it is.
    Leave,
    /// The author has changed or added the file, and the new kit changes, adds or removes it.
    Conflict,
}

impl KitCopy {
    /// The kit of a new project with such an adapter.
    pub fn of(adapter: Adapter) -> Option<KitCopy> {
        let (example, path, list) = match adapter {
            Adapter::Python => ("toy", "conversation.py", "conversation.sum"),
            Adapter::Go => ("etcd", "go-kit", "go-kit/kraftbed.sum"),
            Adapter::GoKit => ("go-example", "go-kit", "go-kit/kraftbed.sum"),
            Adapter::TokioKit => ("tokio-example", "tokio-kit", "tokio-kit/kraftbed.sum"),
            Adapter::JvmKit => ("java-server-example", "jvm-kit", "jvm-kit/kraftbed.sum"),
            Adapter::Rust | Adapter::Kafka(_) => return None,
        };
        let files =
            source_files::files(example, adapter).into_iter().filter(|(file, _)| Path::new(file).starts_with(path));
        Some(KitCopy { path, list, files: files.into_map() })
    }

    /// The kits that a project has.
    pub fn all_in(project: &Path) -> Vec<KitCopy> {
        // A core without goroutines has only the kit's package `protocol`.
        let is_whole = ["go-kit/build", "go-kit/core.go"].iter().any(|path| project.join(path).exists());
        let adapters =
            [if is_whole { Adapter::GoKit } else { Adapter::Go }, Adapter::TokioKit, Adapter::JvmKit, Adapter::Python];
        let is_there = |kit: &KitCopy| project.join(kit.path).exists() || project.join(kit.list).exists();
        adapters.into_iter().filter_map(KitCopy::of).filter(is_there).collect()
    }

    /// Path and text of the list of checksums, for this program's version.
    pub fn list(&self) -> (String, String) {
        let lines = self.files.iter().map(|(path, text)| format!("{}  {path}\n", sha256(text.as_bytes())));
        (self.list.to_owned(), lines.collect())
    }

    /// The step for each file of the old or the new kit that differs from this program's version.
    pub fn steps(&self, project: &Path) -> Result<Vec<(String, Step<'_>)>, String> {
        let (copied, mut steps) = (self.checksums(project)?, Vec::new());
        for path in BTreeSet::from_iter(copied.keys().chain(self.files.keys())) {
            let (old, text) = (copied.get(path).cloned(), self.files.get(path));
            let found = read(&project.join(path))?.map(|bytes| sha256(&bytes));
            let new = text.map(|text| sha256(text.as_bytes()));
            let step = match () {
                () if found == new => continue,
                () if found == old || found.is_none() => text.map_or(Step::Remove, |text| Step::Write(text)),
                // Cargo itself adds what a lock file lacks.
                () if old == new || path.ends_with("Cargo.lock") => Step::Leave,
                () => Step::Conflict,
            };
            steps.push((path.clone(), step));
        }
        Ok(steps)
    }

    /// The checksum of each file when it was copied. Paths outside the kit are ignored. Without a list, each file counts as the author's.
    fn checksums(&self, project: &Path) -> Result<BTreeMap<String, String>, String> {
        let (file, mut checksums) = (project.join(self.list), BTreeMap::new());
        let list = read(&file)?.unwrap_or_default();
        for (line, number) in String::from_utf8_lossy(&list).lines().zip(1..) {
            let Some((checksum, path)) = line.split_once("  ").filter(|(checksum, _)| checksum.len() == 64) else {
                return Err(format!("{}:{number}: found {line:?}, expected a SHA-256 and a path", file.display()));
            };
            let below = Path::new(path).strip_prefix(self.path);
            if below.is_ok_and(|below| below.components().all(|part| part != Component::ParentDir)) {
                checksums.insert(path.to_owned(), checksum.to_owned());
            }
        }
        Ok(checksums)
    }
}

/// `None` if the file is missing.
fn read(file: &Path) -> Result<Option<Vec<u8>>, String> {
    match fs::read(file) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        read => read.map(Some).map_err(|error| format!("{}: {error}", file.display())),
    }
}
