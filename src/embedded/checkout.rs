//! Reads the program's files from a checkout.
//!
//! The build script and the program share this code, so an unchanged checkout has exactly the embedded files.

use std::fs;
use std::path::{Path, PathBuf};

use walkdir::{DirEntry, WalkDir};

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
    let walk = WalkDir::new(folder).min_depth(1).sort_by_file_name();
    let mut files = Vec::new();
    for entry in walk.into_iter().filter_entry(|entry| !is_left_out(entry)) {
        let entry = entry.map_err(|error| describe(&error))?;
        files.extend((!entry.file_type().is_dir()).then(|| entry.into_path()));
    }
    Ok(files)
}

fn describe(error: &walkdir::Error) -> String {
    let cause = error.path().zip(error.io_error());
    cause.map_or(error.to_string(), |(path, cause)| format!("{}: {cause}", path.display()))
}

/// Whether this is a page, a hidden file, the output of a build or a link to a folder. The program writes the texts of
/// tickets, so they are no pages.
pub fn is_left_out(entry: &DirEntry) -> bool {
    let (name, path) = (entry.file_name(), entry.path());
    let name = name.to_string_lossy();
    let is_ticket = || path.parent().is_some_and(|folder| folder.ends_with("defects/tickets"));
    (name.ends_with(".md") && !is_ticket())
        || name.starts_with('.')
        || ["target", "__pycache__"].contains(&&*name)
        || (entry.path_is_symlink() && path.is_dir())
}

/// The folders of a checkout that hold the bundle.
pub const FOLDERS: [&str; 3] = ["scenarios", "src/cores", "src/kits"];
