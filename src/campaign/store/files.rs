//! Writes the files of results, and names them.
#![expect(clippy::disallowed_methods, reason = "results are files")]

use std::fmt;
use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::os::unix::fs::{FileExt, MetadataExt};
use std::path::{Path, PathBuf};

use crate::outcome::core_build::{CoreBuild, StoredBuilds};
use crate::sort::Sort;

/// A result that could not be written.
#[derive(Debug)]
pub struct WriteError {
    path: PathBuf,
    error: std::io::Error,
}

impl fmt::Display for WriteError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot write {}: {}", self.path.display(), self.error)
    }
}

impl std::error::Error for WriteError {}

impl WriteError {
    /// This file or folder could not be written.
    pub fn new(path: &Path, error: std::io::Error) -> WriteError {
        WriteError { path: path.to_owned(), error }
    }
}

/// The builds of cores that a `verdict.json` or `sweep.json` names; none if it cannot be read.
pub(crate) fn builds_in(file: &Path) -> Vec<CoreBuild> {
    keys_in::<StoredBuilds>(file).core_builds
}

/// Some optional keys of a JSON file.
pub(crate) fn keys_in<Keys: serde::de::DeserializeOwned + Default>(file: &Path) -> Keys {
    std::fs::read(file).ok().and_then(|bytes| serde_json::from_slice(&bytes).ok()).unwrap_or_default()
}

/// Writes a file, and the folders above it. It replaces any file, so a path that a user can choose needs `outputs::write`.
pub fn put(path: &Path, bytes: &[u8]) -> Result<(), WriteError> {
    put_in_parts(path, &|file| file.write_all(bytes))
}

/// Creates a folder, and those above it.
pub(crate) fn make_folder(folder: &Path) -> Result<(), WriteError> {
    std::fs::create_dir_all(folder).map_err(|error| WriteError::new(folder, error))
}

/// The paths in a folder, in order; none if it cannot be read.
pub(crate) fn entries(folder: &Path) -> Vec<PathBuf> {
    let mut paths = Vec::from_iter(std::fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path()));
    paths.sort_stable();
    paths
}

/// Removes a file, a link, or a folder with everything in it, if it exists.
pub(crate) fn remove(path: &Path) -> Result<(), WriteError> {
    let removed = match std::fs::symlink_metadata(path) {
        Ok(facts) if facts.is_dir() => std::fs::remove_dir_all(path),
        Ok(_) => std::fs::remove_file(path),
        Err(_) => Ok(()),
    };
    removed.map_err(|error| WriteError::new(path, error))
}

/// `NAME`, `NAME-2`, `NAME-3`, …
pub(crate) fn numbered(name: &str) -> impl Iterator<Item = String> + use<> {
    let name = name.to_owned();
    std::iter::once(name.clone()).chain((2u64..).map(move |number| format!("{name}-{number}")))
}

/// Writes the first of `NAME.json`, `NAME-2.json`, … that the folder lacks, and returns its path.
pub(crate) fn put_new(folder: &Path, name: &str, bytes: &[u8]) -> Result<PathBuf, WriteError> {
    make_folder(folder)?;
    for path in numbered(name).map(|name| folder.join(name + ".json")) {
        match std::fs::File::create_new(&path).and_then(|mut file| file.write_all(bytes)) {
            Err(error) if error.kind() == std::io::ErrorKind::AlreadyExists => {}
            written => return written.map_err(|error| WriteError::new(&path, error)).map(|()| path),
        }
    }
    unreachable!("invariant: the names do not end")
}

/// Like [`put`], for a file that is too large to be kept in memory.
pub(super) fn put_in_parts(
    path: &Path,
    fill: &dyn Fn(&mut BufWriter<File>) -> io::Result<()>,
) -> Result<(), WriteError> {
    let fail = |error| WriteError { path: path.to_owned(), error };
    if let Some(folder) = path.parent() {
        std::fs::create_dir_all(folder).map_err(fail)?;
    }
    let mut file = BufWriter::new(File::create(path).map_err(fail)?);
    fill(&mut file).and_then(|()| file.flush()).map_err(fail)
}

/// Writes a file with holes in place of long runs of zeros, such as the space that a core has reserved.
pub(super) fn put_sparse(path: &Path, bytes: &[u8]) -> Result<(), WriteError> {
    static HOLE: [u8; 1 << 14] = [0; 1 << 14];
    put_in_parts(path, &|file| {
        let mut parts = (0..).step_by(HOLE.len()).zip(bytes.chunks(HOLE.len())).filter(|(_, part)| *part != HOLE);
        parts.try_for_each(|(at, part)| file.get_ref().write_all_at(part, at))?;
        file.get_ref().set_len(bytes.len() as u64)
    })
}

/// Writes a file atomically: a reader sees all of the old text or all of the new one.
pub fn put_at_once(path: &Path, bytes: &[u8]) -> Result<(), WriteError> {
    let fail = |error| WriteError::new(path, error);
    let folder = path.parent().unwrap_or(path);
    std::fs::create_dir_all(folder).map_err(fail)?;
    // A plain temporary file could be read only by its owner.
    let created = tempfile::Builder::new().prefix(".unfinished-").make_in(folder, |name| File::create_new(name));
    let mut unfinished = created.map_err(fail)?;
    unfinished.as_file_mut().write_all(bytes).map_err(fail)?;
    unfinished.persist(path).map(drop).map_err(|unmoved| fail(unmoved.error))
}

/// Whether a file is none of these, by whatever names and links.
pub fn apart(path: &Path, others: &[PathBuf]) -> Result<(), WriteError> {
    match others.iter().find(|other| is_same(path, other)) {
        None => Ok(()),
        Some(other) => {
            let why = format!("it is {}, which is read or written by the same command", other.display());
            Err(WriteError { path: path.to_owned(), error: std::io::Error::other(why) })
        }
    }
}

/// Whether two paths lead to one file. If there is no file yet, whether they would.
pub fn is_same(one: &Path, other: &Path) -> bool {
    let file = |path: &Path| std::fs::metadata(path).ok().map(|facts| (facts.dev(), facts.ino()));
    match (file(one), file(other)) {
        (Some(one), Some(other)) => one == other,
        (None, None) => real_path(one) == real_path(other),
        _ => false,
    }
}

/// The path of a file that may be missing, without symbolic links in the part that exists.
fn real_path(path: &Path) -> PathBuf {
    let absolute = std::path::absolute(path).unwrap_or_else(|_| path.to_owned());
    match (absolute.canonicalize(), absolute.parent(), absolute.file_name()) {
        (Ok(real), _, _) => real,
        (Err(_), Some(folder), Some(name)) => real_path(folder).join(name),
        // It ends with two dots.
        (Err(_), Some(folder), None) => real_path(folder).parent().map_or(absolute.clone(), Path::to_owned),
        _ => absolute,
    }
}

/// The verdict on a run, in the folder of its result.
pub const VERDICT: &str = "verdict.json";

/// The file with the scenario and every draw of the run.
pub const SCENARIO: &str = "scenario.json";

/// The scenario that `shrink` made of a result's run, in its folder.
pub const SMALLER: &str = "smaller.json";

/// The result of `why` for a run, in its folder.
pub(crate) const WHY: &str = "why.json";

/// The page of a result, in its folder.
pub const PAGE: &str = "report.html";

/// The verdict on a result's history alone, in its folder.
pub const LINEARIZABILITY: &str = "linearizability.json";

/// The log lines of another core, and its standard error.
pub(crate) const CORE_LOG: &str = "core.log";

/// The operations of a run's clients.
pub(crate) const HISTORY: &str = "history.jsonl";

/// All events of a run, in a compact format.
pub(crate) const TRACE: &str = "trace.kbed";

/// All events of a run, as JSON.
pub(super) const EVENTS: &str = "events.jsonl";

/// The parameters and the verdict of a run, as text.
pub(super) const SUMMARY: &str = "summary.txt";

/// The folder with the files of each node.
pub(super) const NODES: &str = "nodes";
