//! Reads the program's files from a checkout.
//!
//! The build script and the program share this code, so an unchanged checkout has exactly the embedded files.

use std::path::{Path, PathBuf};
use std::{fs, io};

/// Path and text of the bundle's files in this checkout, in the order of [`FOLDERS`] and then of the paths.
pub fn bundle(root: &Path) -> Result<Vec<(String, String)>, String> {
    let mut files = Vec::new();
    for folder in FOLDERS {
        for path in files_below(&root.join(folder))? {
            let text = read(&path)?;
            let name = path.strip_prefix(root).expect("invariant: the file was found below the root");
            files.push((name.to_string_lossy().into_owned(), text));
        }
    }
    Ok(files)
}

/// The text of a file.
pub fn read(file: &Path) -> Result<String, String> {
    fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))
}

/// The program's files below a folder, sorted by path.
pub fn files_below(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let entries = entries(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let mut files = Vec::new();
    for entry in entries.iter().filter(|entry| !is_left_out(entry)) {
        match entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            true => files.extend(files_below(&entry.path())?),
            false => files.push(entry.path()),
        }
    }
    Ok(files)
}

/// All entries of a folder, sorted by name.
pub fn entries(folder: &Path) -> io::Result<Vec<fs::DirEntry>> {
    let mut entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_by_cached_key(fs::DirEntry::file_name);
    Ok(entries)
}

/// Whether this is a page, a hidden file, the output of a build or a link to a folder. The program writes the texts of
/// tickets, so they are no pages.
pub fn is_left_out(entry: &fs::DirEntry) -> bool {
    let (name, path) = (entry.file_name(), entry.path());
    let name = name.to_string_lossy();
    let is_ticket = || path.parent().is_some_and(|folder| folder.ends_with("defects/tickets"));
    (name.ends_with(".md") && !is_ticket())
        || name.starts_with('.')
        || ["target", "__pycache__"].contains(&&*name)
        || (entry.file_type().is_ok_and(|kind| kind.is_symlink()) && path.is_dir())
}

/// The folders of a checkout that hold the bundle.
pub const FOLDERS: [&str; 3] = ["scenarios", "src/cores", "src/kits"];
