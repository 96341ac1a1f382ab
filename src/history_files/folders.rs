//! Finds the history in the folder of a simulated run, or of a test of Jepsen or Maelstrom.

use std::io::{Error, ErrorKind};
use std::path::{Path, PathBuf};

use crate::history_files::reading::LoadError;

/// The file of the first name that the folder has, gzipped or not.
pub(crate) fn history_in(folder: &Path) -> Option<PathBuf> {
    NAMES.iter().find_map(|name| file_in(folder, name))
}

/// The file in which Maelstrom keeps the results of its last polls.
pub(super) fn text_in(folder: &Path) -> Option<PathBuf> {
    file_in(folder, TEXT)
}

/// The error for a folder without a history. It names a folder inside that has one.
pub(super) fn no_history(folder: &Path) -> LoadError {
    let children = entries_of(folder);
    let grandchildren = children.iter().flat_map(|child| entries_of(child));
    let found = children.iter().cloned().chain(grandchildren).find(|it| history_in(it).is_some());
    let hint = found.map_or(String::new(), |found| format!("; {} has one", found.display()));
    LoadError::Io(Error::new(ErrorKind::NotFound, format!("the folder has none of {}{hint}", NAMES.join(", "))))
}

fn entries_of(folder: &Path) -> Vec<PathBuf> {
    let mut entries = Vec::from_iter(folder.read_dir().into_iter().flatten().flatten().map(|entry| entry.path()));
    entries.sort();
    entries
}

fn file_in(folder: &Path, name: &str) -> Option<PathBuf> {
    [folder.join(name), folder.join(format!("{name}.gz"))].into_iter().find(|file| file.is_file())
}

/// A test of Jepsen writes several of these. The earlier ones tell more, such as the times.
const NAMES: [&str; 5] = ["history.jsonl", "history.edn", "history.json", TEXT, "jepsen.log"];

const TEXT: &str = "history.txt";
